/** Decides whether an unsolved attempt at a `wait` or `task` block can still reach its goal. Pure. */

import type { BlockOf } from "../lesson.ts";
import { conditionParts } from "../text/expression-syntax.ts";
import type { DeadEnd } from "./progress.ts";
import { type Simulated, valuesAt } from "./simulation.ts";
import type { TaskAttempt } from "./tasks.ts";

/**
 * Returns the first dead end that the attempt ran into, or null if none is known. Within one turn, the author's
 * explanation takes precedence over a detected one.
 */
export function* findDeadEnd(
	{ condition, deadEnds = [] }: BlockOf<"wait" | "task">,
	{ turnEnds, clock }: Pick<TaskAttempt, "turnEnds" | "clock">,
): Simulated<DeadEnd | null> {
	const goalParts = conditionParts(condition);
	const expressions = [...goalParts, ...deadEnds.flatMap((deadEnd) => conditionParts(deadEnd.condition))];
	for (const point of turnEnds) {
		const values = yield* valuesAt(point, expressions);
		const declared = deadEnds.find((deadEnd) =>
			conditionParts(deadEnd.condition).every((part) => values.get(part)?.number === 1),
		);
		if (declared !== undefined) return { kind: "declared", text: declared.text };
		const failedPart = goalParts.find((part) => values.get(part)?.staysFalse === true);
		if (failedPart !== undefined) return { kind: "failedPart", part: failedPart };
	}
	return clock.isExhausted ? { kind: "exhausted" } : null;
}
