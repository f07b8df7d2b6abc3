/**
 * Publishes the reports `leader` and `applied`, which a program sends to its judge, as facts for the drawing and the
 * timeline. A malformed report is left to the judge.
 */
import type { NodeContext, PlainValue } from "../../core/node-api.ts";
import { preview } from "../../shared/events/preview.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import { entryReported, leaderReported } from "./fact-names.ts";

const valueCharsMax = 40;

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

export function publishReport(ctx: NodeContext, { type, term, index, value = null }: MaelstromBody): void {
	if (type === "leader" && isCount(term)) ctx.fact(leaderReported, { term });
	if (type === "applied" && isCount(index) && index > 0)
		ctx.fact(entryReported, {
			key: String(index),
			index,
			term: isCount(term) ? term : null,
			value: value === null ? null : preview(value as PlainValue, valueCharsMax).toWellFormed(),
		});
}
