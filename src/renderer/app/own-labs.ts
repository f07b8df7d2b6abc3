/** Uploads a user's lab files to the lab service and polls them for changes, if the browser allows it. No rendering. */
import type { CallRequest } from "../../contract/calls.ts";
import { type OwnLabView, ownLabBytesMax } from "../../contract/own-lab-calls.ts";
import type { RunView } from "../state/contract-types.ts";
import { reportRejection } from "../state/ignore-rejection.ts";
import { strings } from "../strings.ts";
import type { AppController } from "./app-controller.ts";

const labels = strings.ownLabFiles;
const pollIntervalMs = 1_000;

/** The subset of `FileSystemFileHandle` that is used. Some browsers lack that API. */
export interface FileHandle {
	getFile(): Promise<File>;
}

/** @param own the lab that the file replaces, if any */
export async function uploadOwnLab(
	app: AppController,
	file: File,
	own: string | null,
): Promise<OwnLabView | undefined> {
	if (file.size > ownLabBytesMax) {
		app.notify("warning", labels.tooLarge(file.name));
		return undefined;
	}
	const bytes = new Uint8Array(await file.arrayBuffer());
	return (await app.attempt(app.client.call("ownLabs.open", { own, name: file.name, bytes })))?.lab;
}

/** @param handle if given, the file is reloaded when it changes */
export async function openOwnLab(app: AppController, file: File, handle: FileHandle | null): Promise<void> {
	const lab = await uploadOwnLab(app, file, null);
	if (lab === undefined) return;
	app.showOwnLab(lab, { isOpened: true });
	if (handle !== null) pollForChanges(app, lab.own, handle, file.lastModified);
}

/** Starts a run. If it is from a user's lab file, the banner that offered it goes, unless it lists errors. */
export async function startAndDismissBanner(
	app: AppController,
	request: CallRequest<"runs.start">,
): Promise<RunView | undefined> {
	const offered = app.state.ownLabs.find(({ own, problem }) => own === request.sourceId && problem === "");
	const run = await app.start(request);
	// The file may have changed again meanwhile.
	if (run !== undefined && offered !== undefined && app.state.ownLabs.includes(offered)) app.dismissOwnLab(offered.own);
	return run;
}

/** The browser cannot read a folder, or a file that was moved or that an editor is replacing. */
export function ignoreUnreadable(error: unknown): undefined {
	return error instanceof DOMException ? undefined : reportRejection(error);
}

function pollForChanges(app: AppController, own: string, handle: FileHandle, lastModifiedMs: number): void {
	setTimeout(async () => {
		const file = await handle.getFile().catch(ignoreUnreadable);
		const isChanged = file !== undefined && file.lastModified !== lastModifiedMs;
		const lab = isChanged ? await uploadOwnLab(app, file, own).catch(ignoreUnreadable) : undefined;
		if (lab !== undefined) app.showOwnLab(lab, { isOpened: false });
		pollForChanges(app, own, handle, file?.lastModified ?? lastModifiedMs);
	}, pollIntervalMs);
}
