/** The story of a query that fails or is slow: it needs an answer for every part of the index. Pure. */
import { groupBy } from "../../shared/group-by.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { ExcerptScene, Storyteller } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { fieldsOf, reasonAt, upTo } from "../common/story.ts";
import { querySpan } from "./front.ts";
import { partMessage } from "./protocol.ts";

const answeredUsOf = (tries: readonly LoggedMessage[]): number =>
	Math.min(...tries.map(({ reply }) => (reply?.fate === "delivered" ? reply.endUs : null) ?? Number.POSITIVE_INFINITY));

/** The excerpt takes one of the queries up to this time. */
const openingUs = 500_000;
const quickPartsShown = 4;

/** The slowest part of an early query, beside a few of its quick parts. */
function excerptSlowQuery({ log, faultUs, problemUs }: ExcerptScene): readonly (readonly LoggedMessage[])[] {
	if (faultUs !== null) return [];
	const calls = log.messages(upTo(openingUs), partMessage).filter(({ isReply }) => !isReply);
	const parts = groupBy(calls, (call) => `${call.spanId} ${fieldsOf(call).part}`)
		.map((tries) => ({
			tries,
			query: tries[0]?.spanId,
			tookUs: answeredUsOf(tries) - (tries[0] as LoggedMessage).atUs,
		}))
		.filter(({ tookUs }) => Number.isFinite(tookUs))
		.sort((a, b) => a.tookUs - b.tookUs);
	const slowest = parts.find(({ tries }) => answeredUsOf(tries) === problemUs) ?? parts.at(-1);
	if (slowest === undefined) return [];
	const quick = parts.filter(({ query }) => query === slowest.query).slice(0, quickPartsShown);
	return [slowest, ...quick].map(({ tries }) => tries.flatMap((call) => (call.reply ? [call, call.reply] : call)));
}

export const searchStoryteller: Storyteller = {
	messages: {
		[partMessage]: ({ isReply }) => (isReply ? { label: "results" } : { label: "query", phrase: "the query" }),
	},
	excerpt: excerptSlowQuery,
	explain({ request, path, stuckUs: atUs }) {
		if (request?.span?.name !== querySpan) return null;
		const { node, atUs: beganUs, endUs, status } = request.span;
		const calls = path.filter(({ name, isReply }) => name === partMessage && !isReply);
		const parts = [...Map.groupBy(calls, (call) => fieldsOf(call).part).values()];
		const slowest = parts.toSorted((a, b) => Math.sign(answeredUsOf(b) - answeredUsOf(a)) || 0)[0];
		const answered = parts.filter((tries) => tries !== slowest && answeredUsOf(tries) <= atUs);
		const isSlow = status === "ok" && endUs !== null && endUs <= atUs;
		if (slowest === undefined || (!isSlow && answeredUsOf(slowest) <= atUs)) return null;
		const servers = listText(slowest.map(({ to }) => to));
		const needs = `it needs all ${pluralise(parts.length, "part")} of the index`;
		const took = formatAccountDuration(atUs - beganUs);
		const reason = isSlow
			? reasonAt(
					node,
					"search.slowest",
					`${node} waits for the slowest server:`,
					`${needs}, and the last takes ${took}.`,
				)
			: reasonAt(node, "search.partMissing", `${node} cannot answer:`, `${needs}, and one is missing from ${servers}.`);
		const quick = answered.filter((tries) => !isSlow || 2 * (answeredUsOf(tries) - beganUs) < atUs - beganUs);
		const within = formatAccountDuration(Math.max(beganUs, ...quick.map(answeredUsOf)) - beganUs);
		const text = `${node} asks every server, and has ${pluralise(quick.length, "part")} after ${within}.`;
		const others = { text, messages: quick.flat().filter((call) => answeredUsOf([call]) <= atUs) };
		const late = { messages: slowest, ...(isSlow && { text: `The last part is that of ${slowest[0]?.to}.` }) };
		return { reasons: [reason], path: quick.length === 0 ? [late] : [others, late], atUs };
	},
};
