/** Selects the drawings and charts of a step, and the state of the run that each of their headings describes. Pure. */
import type { BlockOf } from "../../../teaching/lesson/lesson.ts";
import { type BlockProgress, findOpenBlock, type StepProgress } from "../../../teaching/lesson/progress/progress.ts";
import { canContinueTo, isSameState, type RunPoint } from "../../../teaching/lesson/progress/simulation.ts";
import type { RunState } from "../run/state/run-state.ts";
import { isFaultHidden } from "./hidden-fault.ts";
import { findAnnouncedRun, findOpeningPicture } from "./state/announced-run.ts";
import type { LessonState } from "./state/lesson-state.ts";
import { openBlockIndex } from "./state/step-view.ts";

export interface ShownBlock {
	readonly block: BlockOf<"show">;
	/** Index in the step; -1 for a block of an earlier step. */
	readonly index: number;
	/** The only state over which the heading may be displayed. Null if there is none. */
	readonly describes: RunPoint | null;
}

type Position = Pick<LessonState, "lesson" | "progress" | "step" | "isAssigned">;

const shownMax = 2;

/**
 * A heading describes the run at its position in the lesson. Before the first run, it describes the end of that run.
 * An assignment has no solutions, so after a skipped task the run is not the one that the author described.
 */
function describedPoint({ progress, isAssigned }: Position, show: BlockProgress): RunPoint | null {
	const blocks = progress.flatMap((step) => step.blocks);
	const position = blocks.findIndex(({ key }) => key === show.key);
	const point = blocks.slice(position).find(({ after, status }) => after !== null && status !== "open")?.after ?? null;
	if (point === null || !isAssigned) return point;
	const followsSkippedTask = blocks
		.slice(0, position)
		.some(
			({ block, status, after }) =>
				(block.kind === "wait" || block.kind === "task" || block.kind === "try") &&
				status !== "done" &&
				after !== null &&
				canContinueTo(after, point),
		);
	return followsSkippedTask ? null : point;
}

/** Blocks after the open one are left out, because they would reveal its result. */
function ownBlocks(position: Position, step: StepProgress, blockCount: number): readonly ShownBlock[] {
	return step.blocks
		.slice(0, blockCount)
		.flatMap((show, index) =>
			show.block.kind === "show" ? [{ block: show.block, index, describes: describedPoint(position, show) }] : [],
		);
}

/** After a task, the same drawing under a new heading takes the place of the old one. Charts can differ otherwise. */
const isSameDrawing = ({ block: first }: ShownBlock, { block: second }: ShownBlock): boolean =>
	first.view === second.view && first.view !== "chart";

/** The step's own `show` blocks, or the drawing of the run that it announces, or else the latest earlier one. */
export function shownBlocks(position: Position): readonly ShownBlock[] {
	const { lesson, progress, step } = position;
	const announced = findAnnouncedRun(lesson, step.index);
	// Its highlights could point at the outcome.
	if (announced !== undefined) return [{ block: { ...announced.drawing, highlight: [] }, index: -1, describes: null }];
	const own = ownBlocks(position, step, openBlockIndex(step));
	const current = own.filter((shown, index) => !own.slice(index + 1).some((later) => isSameDrawing(shown, later)));
	if (current.length > 0) return current.slice(-shownMax);
	const earlierSteps = progress.filter(({ index }) => index < step.index);
	const lastIndex = earlierSteps.findLastIndex(({ blocks }) => blocks.some(({ block }) => block.kind === "show"));
	const source = earlierSteps[lastIndex];
	if (source === undefined) return [];
	// The heading of the step after a comparison describes both runs, and the second one is gone.
	const describedTwoRuns = earlierSteps[lastIndex - 1]?.blocks.at(-1)?.block.kind === "compare";
	return ownBlocks(position, source, source.blocks.length)
		.slice(-1)
		.map(({ block, describes }) => ({ block, index: -1, describes: describedTwoRuns ? null : describes }));
}

/** The state on the screen of a run that is at, or on its way to, `target`. */
export function drawnPoint(
	target: RunPoint,
	{ cursorUs, run, shown }: Pick<RunState, "cursorUs" | "run" | "shown">,
): RunPoint {
	if (cursorUs === null) return { ...target, atUs: run.virtualUs };
	// The cursor includes the events at its time, whereas a `RunPoint` excludes them. After a rewind, the later snapshot
	// stays on the screen until the earlier one has been read.
	return { ...target, atUs: Math.max(cursorUs + 1, shown?.view.virtualUs ?? 0) };
}

export const isDescribed = ({ describes }: ShownBlock, drawn: RunPoint): boolean =>
	describes !== null && isSameState(describes, drawn);

/**
 * While a new run plays, the picture with which the next step begins, if this step's pictures were chosen for something
 * else: a chart could stay empty, and the drawing of another lab could lack the run's subject. A chart does not replace
 * a drawing, unless the run has a hidden fault: the drawing's flows would give that away.
 */
export function pictureOfStartingRun(
	state: Position & Pick<LessonState, "activity" | "run">,
): BlockOf<"show"> | undefined {
	const { lesson, step, activity } = state;
	const open = findOpenBlock(step);
	if (activity !== "running" || open?.block.kind !== "run") return undefined;
	const next = findOpeningPicture(lesson, step.index + 1);
	if (next === undefined) return undefined;
	const hasOnlyCharts = shownBlocks(state).every(({ block }) => block.view === "chart");
	const isOtherLab = open.before !== null && open.before.setup.lab !== open.block.lab;
	return hasOnlyCharts || isFaultHidden(state) || (isOtherLab && next.view !== "chart") ? next : undefined;
}
