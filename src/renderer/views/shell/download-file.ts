/** Saves the file of a `download` line on the user's real computer. Only the log keeps its bytes. No rendering. */
import { fileDownloaded } from "../../../os/shell/fact-names.ts";
import type { HistoryEntry } from "../../../os/shell/view/model.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { AppController } from "../../app/app-controller.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { readFactsBefore } from "./read-facts.ts";
import { fileStrings as labels } from "./strings.ts";

export interface DownloadSource {
	readonly laptop: number;
	readonly line: Pick<HistoryEntry, "key" | "atUs" | "eventIndex">;
}

export async function downloadFile(app: AppController, run: RunController, source: DownloadSource): Promise<void> {
	const { atUs, eventIndex } = source.line;
	const facts = await readFactsBefore(run, { node: source.laptop, atUs, index: eventIndex });
	if (facts === undefined) return;
	const downloads = selectFacts(facts, fileDownloaded);
	const file = downloads.find(({ value }) => value.line === source.line.key)?.value;
	if (file === undefined) return app.notify("warning", labels.missingDownload);
	const request = { name: file.name, mediaType: "application/octet-stream", bytes: file.content } as const;
	const stored = await app.attempt(app.client.call("files.store", request));
	if (stored !== undefined) await app.save(stored.ticket);
}
