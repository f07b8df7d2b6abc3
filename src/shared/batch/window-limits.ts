/**
 * The size of a batch in the window, which keeps and draws every result. The command line's limits are higher. Pure.
 */
import { QuorateError } from "../errors.ts";
import { formatThousands } from "../units.ts";
import { combinationCount, runCount, type SweepGrid } from "./sweep-spec.ts";

export const windowLimits = { runs: 20_000, combinations: 500, seeds: 20_000 } as const;

function requireAtMost(batch: "sweep" | "search", count: number, unit: keyof typeof windowLimits): void {
	if (count <= windowLimits[unit]) return;
	throw new QuorateError(
		"usage",
		`This ${batch} has ${formatThousands(count)} ${unit}; the limit in the window is ${formatThousands(windowLimits[unit])}`,
		{
			advice: "Make it smaller, or use the installed Quorate's command line.",
		},
	);
}

/** @throws QuorateError `usage` */
export function requireSweepFitsWindow(grid: SweepGrid): void {
	requireAtMost("sweep", runCount(grid), "runs");
	requireAtMost("sweep", combinationCount(grid), "combinations");
}

/** @throws QuorateError `usage` */
export const requireSearchFitsWindow = (seeds: number): void => requireAtMost("search", seeds, "seeds");
