/** Records a watchdog decision, so that a replay stops the node at the same handler. Users cannot give it. Pure. */
import type { Cursor } from "../../text/scanner.ts";
import { int32Max, nodeName, takeNode } from "../command-targets.ts";
import type { CommandDescriptor } from "../descriptor.ts";

/** Crashes `node` instead of running handler number `step`. */
export interface WatchdogHalt {
	readonly node: number;
	readonly incarnation: number;
	/** Counted from 1 across all incarnations of the node. */
	readonly step: number;
	readonly reason: "hung" | "outOfMemory";
}

function takeNumberAfter(cursor: Cursor, word: string): number {
	if (!cursor.takeWord(word)) cursor.fail(cursor.peek(), word);
	return cursor.expectQuantity(
		(text) => (/^\d{1,10}$/.test(text) && Number(text) <= int32Max ? Number(text) : undefined),
		"a number",
	);
}

export const halt: CommandDescriptor<"none", WatchdogHalt> = {
	target: "none",
	help: "Repeats the watchdog's stop of a node that hung or ran out of memory.",
	grammar: {
		verb: "halt",
		examples: ["web-3 incarnation 1 step 17 hung"],
		parse(cursor: Cursor, plan) {
			const node = takeNode(cursor, plan);
			const incarnation = takeNumberAfter(cursor, "incarnation");
			const step = takeNumberAfter(cursor, "step");
			const token = cursor.expectWord("hung or outOfMemory");
			const reason = token.text;
			if (reason !== "hung" && reason !== "outOfMemory") cursor.fail(token, "hung or outOfMemory");
			return { node, incarnation, step, reason };
		},
		format: ({ node, incarnation, step, reason }, plan) =>
			`${nodeName(node, plan)} incarnation ${incarnation} step ${step} ${reason}`,
		complete: () => [],
	},
	inverse: null,
	describe: () => null,
	events: {},
	menu: null,
};
