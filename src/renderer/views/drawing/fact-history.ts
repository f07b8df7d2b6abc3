/** Reads all facts that a run has published, for drawings that show more than the latest values. */
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { readEventPage } from "../../../contract/event-page.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";

type PageQuery = (request: Omit<CallRequest<"log.events">, "runId">) => Promise<CallReply<"log.events"> | undefined>;

const pageFactsMax = 2_000;
const pagesMax = 20;

/**
 * The facts up to `atUs`, oldest first. Of a very long run, only the latest ones.
 * @returns undefined if a query was cancelled or has failed
 */
export async function readFactHistory(query: PageQuery, atUs: number): Promise<readonly FactEntry[] | undefined> {
	const pages: (readonly FactEntry[])[] = [];
	let toIndex: number | null = null;
	do {
		const page = await query({
			fromIndex: null,
			toIndex,
			fromUs: null,
			toUs: atUs,
			kinds: ["factStated"],
			nodes: null,
			text: null,
			limit: pageFactsMax,
			backwards: true,
		});
		if (page === undefined) return undefined;
		pages.unshift(readEntries(page));
		toIndex = page.nextIndex;
	} while (toIndex !== null && pages.length < pagesMax);
	return pages.flat();
}

function readEntries(page: CallReply<"log.events">): readonly FactEntry[] {
	return readEventPage(page).map(({ node, index, atUs, fields, body }) => {
		const value = decodeOrNull(body) ?? null;
		const key = typeof value === "object" && value !== null && "key" in value ? String(value.key) : "";
		return { node, name: Number(fields.name), key, index, atUs, value };
	});
}
