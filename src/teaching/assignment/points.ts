/**
 * Marks one answer: computes its credit (the fraction that is correct) and converts that to points. Free-text (`write`)
 * answers are left to the teacher. A `RunPoint` is unrelated to points: it is the simulation run and time that an
 * answer refers to. Pure.
 */

import { parseDelayedCommand } from "../../shared/command/delayed-command.ts";
import { required } from "../../shared/errors.ts";
import type { SessionHeader } from "../../shared/session/session.ts";
import { splitPoints } from "../lesson/criterion-points.ts";
import { isDesign } from "../lesson/exercise.ts";
import type { BlockOf } from "../lesson/lesson.ts";
import type { Level } from "../lesson/level.ts";
import type { AnswerInput } from "../lesson/progress/action-log.ts";
import { fillPlaceholdersAt, type Simulated } from "../lesson/progress/simulation.ts";
import { solutionAt } from "../lesson/progress/tasks.ts";
import { checkAnswer } from "../lesson/questions/check-answer.ts";
import { isQuestion, kindOf } from "../lesson/questions/question-kinds.ts";
import type { Verdict } from "../lesson/questions/verdict.ts";
import { renderQuestionAndAnswer, type StudentAnswer } from "./answers.ts";
import { assignmentLimits } from "./assignment.ts";
import { criterionIds, roundPoints, shareCriteriaPoints, sumPositive } from "./key-criteria.ts";
import { levelPoints } from "./level-credit.ts";
import type { GradableBlock } from "./questions.ts";
import { describeCommands } from "./task-text.ts";

/** `none`: unanswered. `toMark`: the teacher has to mark the answer. */
export const markStates = ["right", "partly", "wrong", "none", "toMark"] as const;
export type MarkState = (typeof markStates)[number];

export interface QuestionMark {
	readonly lesson: string;
	readonly question: string;
	readonly kind: GradableBlock["kind"];
	/** The question text. Markdown, like `answer` and `expected`. */
	readonly asked: string;
	readonly answer: string;
	/** For a task: its commands without delays. Stored marks of the teacher identify the answer by this text. */
	readonly untimedAnswer?: string | undefined;
	/** The language of the program in `answer`; absent for JavaScript. */
	readonly language?: "python" | undefined;
	/** Set for a `program` question that is a design task. `answer` is then a lab file. */
	readonly isDesign?: true | undefined;
	readonly expected: string;
	/** Marking criteria for a free-text answer. */
	readonly criteria: readonly string[];
	/** One entry for each criterion. Absent without criteria, and in the results of releases up to 0.5.0. */
	readonly criteriaDetails?: readonly { readonly id: string; readonly points: number }[] | undefined;
	readonly state: MarkState;
	/** Null if the teacher has to mark the answer. */
	readonly points: number | null;
	readonly pointsMax: number;
	/** Index of the recorded run, in the student's file, that the question is about; null if there is none. */
	readonly run: number | null;
	readonly branch: number;
	readonly atUs: number;
	/** For a program, once it is tested with the key's seeds. */
	readonly test?: ProgramTest | undefined;
	/** The edition whose question the answer is marked against, if a later edition has changed it. */
	readonly askedIn?: number | undefined;
	/** The answer or wording has changed, and the points depend on a decision that the teacher has not made. */
	readonly needsDecision?: true | undefined;
	/** What the key gives, if an earlier release has misread a corrected answer and saved other `points`. */
	readonly proposedPoints?: number | undefined;
	/** The student answered in an edition that the key does not know, so the teacher decides. */
	readonly isFromUnknownEdition?: true | undefined;
	/** Everybody gets full points for the question. */
	readonly hasFullPoints?: true | undefined;
	/** The question was added after the hand-in's edition, so the teacher decides. */
	readonly isUnseen?: true | undefined;
	/** The student's version of Quorate may have given the answer another result, so the teacher decides. */
	readonly hasVersionMismatch?: true | undefined;
	/** For a program until it is tested: the student's versions, unless they are the present ones. Never stored. */
	readonly otherVersions?: Pick<SessionHeader, "engineVersion" | "serviceVersions"> | undefined;
}

/** The outcome of one test of a student's program. The texts are plain, and can contain text that it produced. */
export interface TestOutcome {
	readonly summary: string;
	readonly explanation: string;
	/** The seed and the shrunk faults, as scenario lines, of a run in which a check failed. */
	readonly failure: { readonly seed: number; readonly commands: readonly string[] } | null;
	/** A line for each fault that the failure needs, the scenario's included, and notes on them. */
	readonly cause?: { readonly faults: readonly string[]; readonly notes: readonly string[] } | undefined;
}

export interface MarkedLevel extends TestOutcome, Pick<Level, "id" | "title" | "weight"> {
	readonly isPassed: boolean;
}

/** The outcome of the full test. */
export interface ProgramTest extends TestOutcome {
	/** Absent if the exercise has none, or the test did not finish. The last level is the full test. */
	readonly levels?: readonly MarkedLevel[] | undefined;
	/** Only for a design, and not if it was refused. */
	readonly design?: { readonly cost: number; readonly budget: number } | undefined;
}

/** The design is not a valid lab, or breaks a rule of its task, so it was never run. */
export const isRefusedDesign = ({ isDesign, test }: QuestionMark): boolean =>
	isDesign === true && test?.levels !== undefined && test.design === undefined;

const plainQuestionPoints = 2;

/** What a question is worth unless the teacher gives it other points. */
export function defaultPointsOf(question: GradableBlock): number {
	const stated = question.kind === "write" ? roundPoints(sumPositive(question.criteriaPoints)) : 0;
	return stated === 0 ? plainQuestionPoints : Math.min(stated, assignmentLimits.pointsMax);
}

function pointsForState({ state, test }: QuestionMark, pointsMax: number): number | null {
	switch (state) {
		case "right":
			return pointsMax;
		case "partly":
			return levelPoints(required(test?.levels, "the levels of a partly right program"), pointsMax);
		case "wrong":
		case "none":
			return 0;
		case "toMark":
			return null;
	}
}

/** Computes the points for another maximum from the mark's state. Of the partly right answers, only programs can. */
export function withPointsMax(mark: QuestionMark, pointsMax: number): QuestionMark {
	return { ...mark, pointsMax, points: pointsForState(mark, pointsMax) };
}

const verdictToCredit = (verdict: Verdict | null): number | undefined =>
	verdict === null || "problem" in verdict ? undefined : Number(verdict.isRight);

/** Credit for an answer, from 0 to 1; undefined if the teacher has to decide. */
function* computeCredit(
	question: GradableBlock,
	{ question: displayedQuestion, point, verdict }: StudentAnswer,
	answer: AnswerInput,
): Simulated<number | undefined> {
	// A program is tested afterwards, once for all students with the same code.
	if (question.kind === "program") return undefined;
	if (!isQuestion(question)) return verdictToCredit(verdict);
	const asked =
		isQuestion(displayedQuestion) && displayedQuestion.kind === question.kind ? displayedQuestion : undefined;
	const { credit } = kindOf(question);
	if (credit !== undefined) return credit(question, answer, asked);
	return verdictToCredit(yield* checkAnswer(question, answer, point));
}

/** Rounds down to half points. Only a fully correct answer gets the maximum. */
function creditToPoints(credit: number, pointsMax: number): number {
	return credit === 1 ? pointsMax : Math.min(Math.floor(credit * pointsMax * 2) / 2, Math.max(0, pointsMax - 0.5));
}

function* formatExpectedAnswer(question: GradableBlock, { point, before }: StudentAnswer): Simulated<string> {
	if (isQuestion(question)) {
		const { run, describeSolution } = kindOf(question);
		const solution = run === undefined ? describeSolution(question) : yield* run.describeSolution(question, point);
		return yield* fillPlaceholdersAt(solution, before);
	}
	switch (question.kind) {
		case "task":
			return describeCommands(question, (yield* solutionAt(question, before)).map(parseDelayedCommand));
		case "try":
			return `${question.solution} ${question.unit}`.trim();
		case "program":
			return "";
	}
}

function* describeCriteria(
	question: BlockOf<"write">,
	{ before }: StudentAnswer,
	{ pointsMax, firstCase = question }: Scoring,
): Simulated<Pick<QuestionMark, "criteria" | "criteriaDetails">> {
	const criteria: string[] = [];
	for (const text of question.criteria)
		criteria.push(yield* fillPlaceholdersAt(question.criteriaPoints ? splitPoints(text).text : text, before));
	const ids = criterionIds(firstCase.kind === "write" ? firstCase.criteria : question.criteria);
	const criteriaDetails = shareCriteriaPoints(question, pointsMax).map((points, index) => ({
		id: ids[index] ?? "",
		points,
	}));
	return { criteria, ...(criteria.length > 0 && { criteriaDetails }) };
}

interface Scoring {
	readonly pointsMax: number;
	/** The question in the lesson's first case. Its texts identify the criteria, whatever numbers a student has. */
	readonly firstCase: GradableBlock | undefined;
}

/** @param question the version from the answer key, with its solution */
export function* markAnswer(
	question: GradableBlock,
	studentAnswer: StudentAnswer,
	scoring: Scoring,
): Simulated<Omit<QuestionMark, "lesson" | "run" | "branch">> {
	const { pointsMax } = scoring;
	const { input, point, language } = studentAnswer;
	const credit = input === null ? 0 : yield* computeCredit(question, studentAnswer, input);
	const state: MarkState =
		input === null
			? "none"
			: credit === undefined
				? "toMark"
				: credit === 1
					? "right"
					: credit === 0
						? "wrong"
						: "partly";
	const rendered = yield* renderQuestionAndAnswer(studentAnswer);
	return {
		question: question.id,
		kind: question.kind,
		asked: rendered.question,
		answer: rendered.answer,
		...(question.kind === "task" && input !== null && { untimedAnswer: input.text.trim() }),
		...(language !== undefined && { language }),
		...(question.kind === "program" && isDesign(question) && { isDesign: true }),
		expected: yield* formatExpectedAnswer(question, studentAnswer),
		...(question.kind === "write" ? yield* describeCriteria(question, studentAnswer, scoring) : { criteria: [] }),
		state,
		points: credit === undefined ? null : creditToPoints(credit, pointsMax),
		pointsMax,
		atUs: point?.atUs ?? 0,
	};
}
