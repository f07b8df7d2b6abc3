/** Finds the blocks of one step that compete for the place of its drawing. Pure. */
import type { LessonBlock } from "../lesson.ts";
import { replacesDrawing } from "../questions/question-kinds.ts";

/** The editor takes the place of the lesson's drawing, which these blocks need. */
const kindsWithDrawing: readonly LessonBlock["kind"][] = [
	"run",
	"continue",
	"compare",
	"show",
	"select",
	"wait",
	"task",
	"try",
	"program",
];

/** Programs and some questions take the drawing's place, so their step can have no other block that needs it. */
export function findDrawingConflict(blocks: readonly LessonBlock[], added: LessonBlock): string | undefined {
	const conflicting = [...blocks, added].filter(
		(block) => kindsWithDrawing.includes(block.kind) || replacesDrawing(block),
	);
	if (!conflicting.includes(added) || conflicting.length === 1) return undefined;
	if (conflicting.some(({ kind }) => kind === "program"))
		return "a step with :::program or :::design has no other program, run, drawing or task";
	const kind = conflicting.find(replacesDrawing)?.kind;
	return kind && `a step with :::${kind} has no other ${kind}, run, drawing or task`;
}
