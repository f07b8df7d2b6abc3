/** UI strings of a `history` question. */

import { pluralise } from "../../../../shared/plural.ts";
import type { HistoryProblem } from "../../../../teaching/lesson/consistency/history-block.ts";

export const historyQuestionStrings = {
	heading: ({ model, client }: HistoryProblem) =>
		({
			linearizable: "Is this history linearizable?",
			sequential: "Is this history sequentially consistent?",
			causal: `Is there a causal order for ${client}?`,
		})[model],
	howTo: "Click a bar to place its moment, then drag it. Or use Tab and the arrow keys.",
	time: "time",
	order: "In the order of the moments",
	unplaced: "not placed",
	position: (position: number, count: number) => `moment ${position} of ${count}`,
	placed: (count: number, all: number) => `You have placed ${count} of ${all} moments.`,
	noOrder: "No such order exists",
	orderExists: "There is such an order. Clear the box, and move the moments.",
	wrongRead: (read: string, value: number) => `${read}, but in your order this read would return ${value}.`,
	ownOrder: (client: string, earlier: string, later: string) =>
		`“${earlier}” must come before “${later}”, because ${client} did them in that order.`,
	cause: (earlier: string, later: string) => `“${earlier}” is a cause of “${later}”, so it must come first.`,
	explained: "In this order, every read returns the latest write.",
	solution: "One order that fits",
	searched(count: number, rule: string): string {
		if (count === 0) return `It is impossible to ${rule}.`;
		if (count === 1) return `There is only one way to ${rule}, and it does not explain all the reads.`;
		return `There are ${pluralise(count, "way")} to ${rule}. Quorate tried each, and none explains all the reads.`;
	},
} as const;
