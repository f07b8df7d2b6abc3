/** Chooses where an example goes, so that it works and leaves the rest of the lesson true. Pure. */

import { required } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { BlockOf, LessonBlock } from "../lesson/lesson.ts";
import type { ParsedLesson } from "../lesson/parsing/parse-lesson.ts";
import { isRunBlock, isTaskBlock } from "../lesson/progress/progress.ts";
import { replacesDrawing } from "../lesson/questions/question-kinds.ts";
import { expressionsInLesson } from "../lesson/text/expressions.ts";
import { type ExampleContext, type ExampleKind, exampleGroups, pauseTimeUs, writeExample } from "./examples.ts";
import { type LessonOutline, locateLine } from "./lesson-document.ts";

type Outline = LessonOutline & Pick<ParsedLesson, "claims">;
type RunStart = BlockOf<"run" | "try">;

export interface Insertion {
	/** Null for the end of the file. */
	readonly beforeLine: number | null;
	readonly text: string;
}

const startsRun = (block: LessonBlock): block is RunStart => block.kind === "run" || block.kind === "try";
const isIn = (group: readonly string[], kind: string): boolean => group.includes(kind);
const kindsWithoutRun = [...exampleGroups.plain, "text", "number", "predict", "result", "program"];

/** Whether the steps from `first` on refer to the run of the steps before them. */
function needsEarlierRun({ lesson, claims }: Pick<Outline, "lesson" | "claims">, first: number): boolean {
	const step = lesson.steps[first];
	if (step === undefined) return false;
	const start = step.blocks.findIndex(startsRun);
	const blocks = start < 0 ? step.blocks : step.blocks.slice(0, start);
	if (blocks.some(({ kind }) => !isIn(kindsWithoutRun, kind))) return true;
	if (claims.some((claim) => claim.step === first && claim.block <= blocks.length)) return true;
	if (expressionsInLesson({ steps: [{ ...step, blocks }] }).length > 0) return true;
	return start < 0 && needsEarlierRun({ lesson, claims }, first + 1);
}

/** The first line after the cursor's step at which new steps can begin. */
export function findStepBoundary(outline: Outline, line: number, { changesRun = false } = {}): number | null {
	const first = Math.max(0, locateLine(outline, line).step) + 1;
	// A run's button belongs together with the step that shows its result.
	const isFree = (next: number): boolean =>
		!isRunBlock(outline.lesson.steps[next - 1]?.blocks.at(-1)) && !(changesRun && needsEarlierRun(outline, next));
	return outline.headingLines.find((_, next) => next >= first && isFree(next)) ?? null;
}

function blocksBefore({ lesson, lines }: Outline, line: number | null): readonly LessonBlock[] {
	const starts = lines.flat().filter((start) => line === null || start < line);
	return lesson.steps.flatMap(({ blocks }) => blocks).slice(0, starts.length);
}

interface PlacementRequest extends ExampleContext {
	readonly outline: Outline;
	/** The cursor's line. */
	readonly line: number;
	/** Returns `plan` itself for a run with the same setup. */
	planOf(run: RunStart): Plan;
}

/** After the block under the cursor, but before a button that ends the step. Null if the block cannot stand there. */
function placeInStep(kind: Parameters<typeof writeExample>[0], request: PlacementRequest): Insertion | null {
	const { outline, line } = request;
	const cursor = locateLine(outline, line);
	const step = Math.max(0, cursor.step);
	const { blocks } = required(outline.lesson.steps[step], "a step");
	// A question would hide a drawing below it until it is answered.
	const next = blocks.findIndex((block, index) => (index > cursor.block && block.kind !== "show") || isRunBlock(block));
	const beforeLine = outline.lines[step]?.[next] ?? outline.headingLines[step + 1] ?? null;
	const run = blocksBefore(outline, beforeLine).findLast(startsRun);
	const canObserve = run !== undefined && !blocks.some((block) => block.kind === "program" || replacesDrawing(block));
	if (!isIn(exampleGroups.plain, kind) && !(isIn(exampleGroups.observing, kind) && canObserve)) return null;
	const plan = run === undefined ? request.plan : request.planOf(run);
	return { beforeLine, text: writeExample(kind, { ...request, plan }).join("\n\n") };
}

export function placeExample(kind: Exclude<ExampleKind, "program" | "design">, request: PlacementRequest): Insertion {
	const { outline, line, plan } = request;
	const inStep = placeInStep(kind, request);
	if (inStep !== null) return inStep;
	const beforeLine = findStepBoundary(outline, line, { changesRun: !isIn(["step", "history"], kind) });
	const latest = blocksBefore(outline, beforeLine).findLast((block) => isRunBlock(block) || isTaskBlock(block));
	const hasRun = latest?.kind === "run" && latest.untilUs === pauseTimeUs(plan) && request.planOf(latest) === plan;
	const opening = hasRun ? ["## What happens next?"] : writeExample("run", request);
	const hasHeading = isIn(["step", "history", "run", "try"], kind);
	return { beforeLine, text: [...(hasHeading ? [] : opening), ...writeExample(kind, request)].join("\n\n") };
}
