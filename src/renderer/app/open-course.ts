/** Installs a course file that the user has opened or dropped. */
import type { AppHost } from "../shell/app-host.ts";
import { uploadParts } from "../state/upload.ts";
import { strings } from "../strings.ts";

const labels = strings.course;

export async function openCourse(app: AppHost, file: File, { isConfirmed = false } = {}): Promise<void> {
	const { client } = app;
	const reply = await app.attempt(
		uploadParts(client, file, (upload) => client.call("courses.install", { upload, isConfirmed })),
	);
	if (reply === undefined) return;
	const { isInstalled, relation, title, edition, formerEdition } = reply;
	if (isInstalled) {
		app.goHome();
		app.notify("note", relation === "newer" ? labels.updated(title, edition) : labels.installed(title, edition));
		return;
	}
	const perform = (): void => void openCourse(app, file, { isConfirmed: true });
	const describe = relation === "diverged" ? labels.diverged : labels.older;
	app.notify("warning", describe(title, edition, formerEdition), {
		action: { label: labels.installAnyway, perform },
	});
}
