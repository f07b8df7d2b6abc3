/** Fits a corrected lesson to the one that students have: the same runs and labs, and the chosen questions. Pure. */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import { languageOf } from "../../../shared/program/language.ts";
import { inLanguage, labTextOf, type ProgramBlock, programBlocksOf } from "../../lesson/exercise.ts";
import type { Lesson, LessonBlock, LessonStep } from "../../lesson/lesson.ts";
import { isGradable, questionsOf } from "../questions.ts";
import { refuseCorrection } from "./correction.ts";

/** The fields of a block that decide what happens in the student's run; null if it leaves the run alone. */
function runFields(block: LessonBlock): string | null {
	if (!["run", "continue", "wait", "task", "try"].includes(block.kind)) return null;
	const otherFields = ["text", "button", "hints", "feedback", "shows", "solution", "remarks", "deadEnds"];
	return canonicalJson(Object.fromEntries(Object.entries(block).filter(([field]) => !otherFields.includes(field))));
}

const runScript = (steps: readonly LessonStep[]): readonly { readonly step: number; readonly fields: string }[] =>
	steps.flatMap(({ blocks }, step) =>
		blocks.flatMap((block) => runFields(block) ?? []).map((fields) => ({ step, fields })),
	);

/** The number of blocks that act on the run before the question. Its values come from that point of the run. */
export function runPosition({ steps }: Lesson, question: string): number {
	const blocks = steps.flatMap((step) => step.blocks);
	const index = blocks.findIndex((block) => "id" in block && block.id === question);
	return blocks.slice(0, index).filter((block) => runFields(block) !== null).length;
}

/** @returns the index of the step with the last of the former runs @throws QuorateError `usage` */
function requireSameRuns(lesson: Lesson, former: Lesson): number {
	const [script, formerScript] = [runScript(lesson.steps), runScript(former.steps)];
	const changed = formerScript.find(({ fields }, index) => fields !== script[index]?.fields);
	if (changed === undefined) return script[formerScript.length - 1]?.step ?? -1;
	return refuseCorrection(
		`This would change the students' runs, from the step “${former.steps[changed.step]?.heading}” of “${former.title}” on`,
		"Leave the runs, commands and goals as they were; new ones can follow them. To give no points for a task, leave it in the lesson and withdraw it.",
	);
}

/** The exercise as students have it, with the corrected texts. */
function withCorrectedTexts(former: ProgramBlock, corrected: ProgramBlock): ProgramBlock {
	const hintsFor = ({ file }: { readonly file: string }): readonly string[] =>
		inLanguage(corrected, languageOf(file)).hints;
	const levels = former.levels?.map((level) => {
		const { title, text } = corrected.levels?.find(({ id }) => id === level.id) ?? level;
		return { ...level, title, text };
	});
	const alternative = former.alternative && { ...former.alternative, hints: hintsFor(former.alternative) };
	const { text, feedback } = corrected;
	return {
		...former,
		text,
		feedback,
		hints: hintsFor(former),
		...(alternative && { alternative }),
		...(levels && { levels }),
	};
}

/** A new exercise runs in the lab that students already have. @throws QuorateError `usage` */
function requireVariant(block: ProgramBlock, former: Lesson): void {
	const labText = labTextOf(former, block);
	if (block.variant === null || labText === "") return;
	if (!describeLab(labText).variants.some(({ id }) => id === block.variant))
		refuseCorrection(
			`“${block.id}” needs the variant “${block.variant}”, which the lab in this assignment does not have`,
			"An assignment keeps its labs. Make a new assignment for this exercise.",
		);
}

interface FitOptions {
	/** The students' lesson of the last edition. */
	readonly former: Lesson;
	/** The ids of the questions that give points. */
	readonly selected: ReadonlySet<string>;
	/** Whether the assignment leaves out questions of the lesson, and so the steps after its own. */
	readonly isExcerpt: boolean;
}

/**
 * Tasks stay even if they give no points, because the run after them depends on them.
 * @throws QuorateError `usage` if the runs differ
 */
export function fitToEdition(corrected: Lesson, { former, selected, isExcerpt }: FitOptions): Lesson {
	const lastRunStep = requireSameRuns(corrected, former);
	const fit = (block: LessonBlock): readonly LessonBlock[] => {
		if (!isGradable(block) || block.kind === "task" || block.kind === "try") return [block];
		if (!selected.has(block.id)) return [];
		const formerProgram = programBlocksOf(former.steps).find(({ id }) => id === block.id);
		if (formerProgram === undefined && block.kind === "program") requireVariant(block, former);
		if (formerProgram === undefined) return [block];
		if (block.kind !== "program")
			refuseCorrection(`“${block.id}” was an exercise`, "Give the new question another name.");
		return [withCorrectedTexts(formerProgram, block)];
	};
	const isNeeded = ({ heading, blocks }: LessonStep, index: number): boolean =>
		!isExcerpt ||
		index <= Math.max(lastRunStep, former.steps.length - 1) ||
		heading === former.steps.at(-1)?.heading ||
		blocks.some((block) => isGradable(block) && selected.has(block.id));
	const steps = corrected.steps
		.slice(0, corrected.steps.findLastIndex(isNeeded) + 1)
		.map((step) => ({ ...step, blocks: step.blocks.flatMap(fit) }))
		.filter(({ blocks }) => blocks.length > 0);
	const isAllRequired = isExcerpt && former.steps.every(({ isOptional }) => !isOptional);
	// A copy of a built-in lesson gives up the original's place on the start page, which is no change for students.
	const { number, chapter } = former;
	return {
		...corrected,
		number,
		chapter,
		steps: isAllRequired ? steps.map((step) => ({ ...step, isOptional: false })) : steps,
	};
}

/** Whether the corrected lesson has changes to labs or exercises, which the next edition leaves out. */
export function hasIgnoredChanges(corrected: Lesson, fitted: Lesson): boolean {
	const programs = programBlocksOf(fitted.steps).map((block) => canonicalJson(block));
	const isChanged = (block: ProgramBlock): boolean =>
		questionsOf(fitted).some(({ id }) => id === block.id) && !programs.includes(canonicalJson(block));
	const hasChangedLab = Object.entries(corrected.labs ?? {}).some(([id, text]) => (fitted.labs?.[id] ?? text) !== text);
	return hasChangedLab || programBlocksOf(corrected.steps).some(isChanged);
}
