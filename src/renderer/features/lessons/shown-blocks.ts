/** Selects the drawings and charts of a step: its own `show` blocks, or else the latest earlier one. Pure. */
import type { BlockOf, LessonStep } from "../../../shared/lesson/lesson.ts";
import { isRunBlock } from "../../../shared/lesson/progress.ts";

export interface ShownBlock {
	readonly block: BlockOf<"show">;
	/** Index in the step; -1 for a block of an earlier step. */
	readonly index: number;
	/** The run has advanced since the block's step, so its heading may no longer be true. */
	readonly isStale: boolean;
}

const shownMax = 2;

/** @param openIndex index of the step's open block; later blocks would reveal its result */
export function shownBlocks(steps: readonly LessonStep[], step: number, openIndex: number): readonly ShownBlock[] {
	const ownBlocks = (steps[step]?.blocks ?? [])
		.slice(0, openIndex + 1)
		.flatMap((block, index) => (block.kind === "show" ? [{ block, index, isStale: false }] : []));
	if (ownBlocks.length > 0) return ownBlocks.slice(-shownMax);
	// A heading describes the run at the end of its own step, so only later steps make it stale.
	let laterRunCount = 0;
	for (const { blocks } of steps.slice(0, Math.max(0, step)).reverse()) {
		const lastShow = blocks.findLast((block) => block.kind === "show");
		if (lastShow !== undefined) return [{ block: lastShow, index: -1, isStale: laterRunCount > 0 }];
		laterRunCount += blocks.filter((block) => isRunBlock(block) || block.kind === "try").length;
	}
	return [];
}
