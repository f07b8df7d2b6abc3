/** Reads the facts with the bytes of a file. They are too large to poll, so they come from the log. No rendering. */
import { readEventPage } from "../../../contract/event-page.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";

/** The laptop publishes a file in the same step as the fact that announces it, with few facts between them. */
const factsSearchedMax = 16;

/** @returns undefined if the query has failed, or was cancelled */
export async function readFactsBefore(
	run: RunController,
	{ node, atUs, index: toIndex }: Pick<FactEntry, "node" | "atUs" | "index">,
	signal?: AbortSignal,
): Promise<Pick<ViewProps, "facts" | "nameOf"> | undefined> {
	const range = { fromIndex: null, toIndex, fromUs: atUs, toUs: null, backwards: true };
	const filter = { kinds: ["factStated" as const], nodes: [node], text: null, limit: factsSearchedMax };
	const page = await run.queryLog("log.events", { ...range, ...filter }, signal);
	if (page === undefined) return undefined;
	const facts = readEventPage(page).map(({ index, fields, body }) => ({
		...{ node, name: Number(fields.name), key: "", index, atUs },
		value: decodeOrNull(body) ?? null,
	}));
	return { facts, nameOf: ({ name }) => run.plan.names[name] ?? "" };
}
