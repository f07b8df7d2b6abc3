/** Saves the file of a `download` line on the user's real computer. Only the log keeps its bytes. No rendering. */
import { readEventPage } from "../../../application/contract/event-page.ts";
import { fileDownloaded } from "../../../os/shell/fact-names.ts";
import type { HistoryEntry } from "../../../os/shell/view/model.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { AppController } from "../../app/app-controller.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { fileStrings as labels } from "./strings.ts";

export interface DownloadSource {
	readonly laptop: number;
	readonly line: Pick<HistoryEntry, "key" | "atUs" | "eventIndex">;
}

/** The laptop publishes the file in the same step as the line's answer, with few facts between them. */
const factsSearchedMax = 16;

async function readDownloadFacts(
	run: RunController,
	{ laptop: node, line: { atUs, eventIndex } }: DownloadSource,
): Promise<readonly FactEntry[] | undefined> {
	const range = { fromIndex: null, toIndex: eventIndex, fromUs: atUs, toUs: null, backwards: true };
	const filter = { kinds: ["factStated" as const], nodes: [node], text: null, limit: factsSearchedMax };
	const page = await run.queryLog("log.events", { ...range, ...filter });
	if (page === undefined) return undefined;
	return readEventPage(page).map(({ index, fields, body }) => ({
		...{ node, name: Number(fields.name), key: "", index, atUs },
		value: decodeOrNull(body) ?? null,
	}));
}

export async function downloadFile(app: AppController, run: RunController, source: DownloadSource): Promise<void> {
	const facts = await readDownloadFacts(run, source);
	if (facts === undefined) return;
	const downloads = selectFacts({ facts, nameOf: ({ name }) => run.plan.names[name] ?? "" }, fileDownloaded);
	const file = downloads.find(({ value }) => value.line === source.line.key)?.value;
	if (file === undefined) return app.notify("warning", labels.missingDownload);
	const request = { name: file.name, mediaType: "application/octet-stream", bytes: file.content } as const;
	const stored = await app.attempt(app.client.call("files.store", request));
	if (stored !== undefined) await app.save(stored.ticket);
}
