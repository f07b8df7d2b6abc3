/** The story of a query that fails or is slow: it needs an answer for every part of the index. Pure. */
import { listText } from "../../shared/overview/turning-point-text.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Storyteller } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { fieldsOf, reasonAt } from "../common/story.ts";
import { querySpan } from "./front.ts";
import { partMessage } from "./protocol.ts";

const answeredUsOf = (tries: readonly LoggedMessage[]): number =>
	Math.min(...tries.map(({ reply }) => (reply?.fate === "delivered" ? reply.endUs : null) ?? Number.POSITIVE_INFINITY));

export const searchStoryteller: Storyteller = {
	messages: {
		[partMessage]: ({ isReply }) => (isReply ? { label: "results" } : { label: "query", phrase: "the query" }),
	},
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
