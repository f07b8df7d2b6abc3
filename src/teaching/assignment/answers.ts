/**
 * Derives a student's answers in an assigned lesson from the log of their actions. A "run point" is a simulation run
 * and a time in it. Shared by the hand-in page, the hand-in file and marking. Pure.
 */

import { formatDurationText } from "../../shared/time-text.ts";
import { resolveWork } from "../lesson/editions/resolve-work.ts";
import { answeredProgram, codeStatus, currentCode } from "../lesson/exercise.ts";
import { type BlockOf, type Lesson, lessonLimits } from "../lesson/lesson.ts";
import { type ActionLog, type AnswerInput, languageField } from "../lesson/progress/action-log.ts";
import { deriveProgress } from "../lesson/progress/engine.ts";
import { type BlockWork, emptyBlockWork, isEmptyInput } from "../lesson/progress/lesson-work.ts";
import type { BlockProgress, LessonCase } from "../lesson/progress/progress.ts";
import { canContinueTo, fillPlaceholdersAt, type RunPoint, type Simulated } from "../lesson/progress/simulation.ts";
import { findKind, isQuestion, kindOf } from "../lesson/questions/question-kinds.ts";
import { isRight } from "../lesson/questions/verdict.ts";
import { type GradableBlock, questionsOf } from "./questions.ts";
import { describeCommands } from "./task-text.ts";

export interface LoggedLesson extends Pick<LessonCase, "lesson" | "seed"> {
	readonly log: ActionLog;
}

export interface StudentAnswer extends Pick<BlockProgress, "verdict" | "warning"> {
	/** The question as the student saw it, without its solution. */
	readonly question: GradableBlock;
	/** Null if there is no answer. A draft counts: it is handed in even if the student forgot to submit it. */
	readonly input: AnswerInput | null;
	/** The run point at which the question is asked; values in its text come from there. */
	readonly before: RunPoint | null;
	/** The run point that the answer refers to; for a task, the end of the attempt. */
	readonly point: RunPoint | null;
	/** For an answered task: the commands with their delays, which `input` lacks. */
	readonly script?: string;
	/** For an answered program that is not in JavaScript. */
	readonly language?: "python";
}

/** Written like the task's solution. An attempt can also fail because it stops too early, so its end is given. */
function formatScript(task: BlockOf<"task">, { before, after, verdict }: BlockProgress): string {
	if (before === null || after === null) return "–";
	const commands = after.commands
		.slice(before.commands.length)
		.map(({ atUs, line }) => ({ delayUs: atUs - before.atUs, command: line }));
	const durationUs = after.atUs - before.atUs;
	const ending = isRight(verdict) ? "" : `\nThe attempt ended after ${formatDurationText(durationUs)}.`;
	return `${describeCommands(task, commands) || "No commands."}${ending}`.slice(0, lessonLimits.codeChars);
}

function extractInput(
	lesson: Lesson,
	{ block, answer, before, after, verdict, warning }: BlockProgress,
	work: BlockWork,
): AnswerInput | null {
	if (block.kind === "program")
		return codeStatus(lesson, block, work) === "unchanged"
			? null
			: { chosen: [], text: currentCode(lesson, block, work) };
	if (block.kind === "task") {
		const lines = after?.commands.slice(before?.commands.length).map(({ line }) => line) ?? [];
		return verdict === null && warning === null
			? null
			: { chosen: [], text: lines.join("; ").slice(0, lessonLimits.textChars) || "–" };
	}
	const input = answer ?? work.draft;
	return input === null || isEmptyInput(input) ? null : input;
}

/** One entry for each question that gives points, in the order of the lesson. */
export function* deriveAnswers({ lesson, seed, log }: LoggedLesson): Simulated<readonly StudentAnswer[]> {
	const work = resolveWork(lesson, log);
	const blocks = (yield* deriveProgress({ lesson, seed, isAssigned: true }, work)).flatMap((step) => step.blocks);
	return questionsOf(lesson).map((question) => {
		const progress = blocks.find(({ key }) => key === question.id);
		if (progress === undefined)
			return { question, input: null, before: null, point: null, verdict: null, warning: null };
		const { before, after, verdict, warning } = progress;
		const blockWork = work.blocks.get(question.id) ?? emptyBlockWork;
		const input = extractInput(lesson, progress, blockWork);
		const program = question.kind === "program" && input !== null && answeredProgram(lesson, question, blockWork);
		const point = question.kind === "task" || question.kind === "try" ? after : before;
		return {
			question,
			input,
			before,
			point: warning === "runMissing" || question.kind === "program" ? null : point,
			verdict,
			warning,
			...(question.kind === "task" && input !== null && { script: formatScript(question, progress) }),
			...(program && languageField(program.file)),
		};
	});
}

/** The fewest runs, each given by its end point, that pass through the run points of all answered questions. */
export function findCoveringRuns(answers: readonly StudentAnswer[]): readonly RunPoint[] {
	let runs: readonly RunPoint[] = [];
	for (const { point, input } of answers)
		if (point !== null && input !== null && !runs.some((run) => canContinueTo(point, run)))
			runs = [...runs.filter((run) => !canContinueTo(run, point)), point];
	return runs;
}

/** Formats an answer: Markdown for chosen options and ordered items, otherwise the student's own text. */
export function answerText({ question, input, script }: Pick<StudentAnswer, "question" | "input" | "script">): string {
	if (input === null) return "";
	if (script !== undefined) return script;
	const described = isQuestion(question) ? kindOf(question).describeAnswer?.(question, input) : undefined;
	if (described !== undefined) return described;
	// Error messages refer to the lines of the code.
	return question.kind === "program" ? input.text : input.text.trim();
}

/** The question and the answer with the values that the student saw. */
export function* renderQuestionAndAnswer(
	answer: StudentAnswer,
): Simulated<{ readonly question: string; readonly answer: string }> {
	const { question, before } = answer;
	const text = answerText(answer);
	const asked = yield* fillPlaceholdersAt(question.text, before);
	const problem = isQuestion(question) ? kindOf(question).describeProblem?.(question) : undefined;
	return {
		question: problem === undefined ? asked : `${asked}\n\n${problem}`,
		answer: findKind(question)?.answerForm === "markdown" ? yield* fillPlaceholdersAt(text, before) : text,
	};
}
