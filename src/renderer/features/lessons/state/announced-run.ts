/** Recognises a step that is only about the run which it starts. The run before it could contradict its text. Pure. */
import type { BlockOf, Lesson } from "../../../../teaching/lesson/lesson.ts";
import { isRunBlock } from "../../../../teaching/lesson/progress/progress.ts";

export interface AnnouncedRun {
	readonly run: BlockOf<"run">;
	readonly drawing: BlockOf<"show">;
}

/** The drawing or chart with which a step begins. One that follows a question could reveal its answer. */
export function findOpeningPicture({ steps }: Pick<Lesson, "steps">, stepIndex: number): BlockOf<"show"> | undefined {
	const first = steps[stepIndex]?.blocks.find((block) => block.kind === "show" || "id" in block);
	return first?.kind === "show" ? first : undefined;
}

/** Defined if the step has only text before its `::run`, and the next step begins with a drawing of that run. */
export function findAnnouncedRun(lesson: Pick<Lesson, "steps">, stepIndex: number): AnnouncedRun | undefined {
	const blocks = lesson.steps[stepIndex]?.blocks ?? [];
	const run = blocks.at(-1);
	const hasOnlyText = blocks.slice(0, -1).every(({ kind }) => kind === "text" || kind === "note");
	// After a button, the text may be about the result, which no other step shows.
	const followsRun = isRunBlock(lesson.steps[stepIndex - 1]?.blocks.at(-1));
	if (run?.kind !== "run" || !hasOnlyText || followsRun) return undefined;
	const drawing = findOpeningPicture(lesson, stepIndex + 1);
	return drawing === undefined || drawing.view === "chart" ? undefined : { run, drawing };
}
