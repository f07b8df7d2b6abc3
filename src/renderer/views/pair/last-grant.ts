/** Reads a witness's latest vote from its replies, because it publishes no facts. */
import { type PagedEvent, readEventPage } from "../../../contract/event-page.ts";
import { voteRequestName } from "../../../os/pair/fact-names.ts";
import type { Grant } from "../../../os/pair/view/votes.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { LogQuery } from "../drawing/use-log-query.ts";

const eventsMax = 8;
const filter = { kinds: ["messageSent" as const], messageNames: [voteRequestName], text: null };

/** @param events sent messages of elections, the newest first */
export function findLastGrant(events: readonly PagedEvent[], witnesses: readonly number[]): Grant | undefined {
	const grant = events.find(
		({ node, body }) => witnesses.includes(node) && Object(decodeOrNull(body)).granted === true,
	);
	return grant && { witness: grant.node, server: Number(grant.fields.to), atUs: grant.atUs };
}

export const lastGrantQuery: LogQuery<{ readonly lastGrant: Grant | undefined }> = {
	refreshIntervalMs: 500,
	async read(run, toUs, signal) {
		const nodes = [...nodesWith(run.plan, "pair-witness")];
		if (nodes.length === 0) return { lastGrant: undefined };
		const range = { fromUs: 0, toUs, fromIndex: null, toIndex: null, nodes, backwards: true };
		const page = await run.queryLog("log.events", { ...range, ...filter, limit: eventsMax }, signal);
		return (
			page && {
				lastGrant: findLastGrant(
					readEventPage(page).toSorted((a, b) => b.index - a.index),
					nodes,
				),
			}
		);
	},
};
