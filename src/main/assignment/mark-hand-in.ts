/**
 * Marks one hand-in (the file that a student submits) against the answer key, by replaying its logs of student actions
 * through the lesson engine. Trusts no result stored in the file. Suspicious findings become flags, which are warnings
 * for the teacher. A "run point" is a simulation run and a time in it.
 */

import { deriveAnswers, type StudentAnswer } from "../../application/assignment/answers.ts";
import type { AssignmentKey } from "../../application/assignment/assignment.ts";
import { applyFormat1Rules } from "../../application/assignment/format-1-marks.ts";
import type { HandIn } from "../../application/assignment/hand-in.ts";
import type { Flag, MarkedHandIn } from "../../application/assignment/marked-hand-in.ts";
import { defaultPointsOf, markAnswer, type QuestionMark } from "../../application/assignment/points.ts";
import {
	type GradableBlock,
	isGradable,
	qualifiedQuestionId,
	questionsOf,
} from "../../application/assignment/questions.ts";
import { type AssignedCase, assignCases } from "../../application/assignment/student.ts";
import { expressionsInLesson } from "../../application/lesson/expressions.ts";
import type { Lesson } from "../../application/lesson/lesson.ts";
import { defaultLessonSeed } from "../../application/lesson/simulation.ts";
import type { LessonSimulator } from "../../engine/lesson/lesson-simulator.ts";
import { QuorateError } from "../../shared/errors.ts";
import { openHandIn } from "./hand-in-file.ts";
import { type HandInLog, type HandInSource, readHandInLog } from "./hand-in-logs.ts";
import { type VerifyContext, verifyRun } from "./hand-in-runs.ts";
import { Recordings } from "./recordings.ts";

export interface HandInFile {
	readonly path: string;
	/** Path relative to the folder or archive being marked. */
	readonly file: string;
	/** SHA-256 of the content. */
	readonly hash: string;
	/** The student's id in Moodle or Canvas, if the file name contains it. */
	readonly platformId: string | null;
	/** Student name derived from the file or folder name. */
	readonly name: string;
}

/**
 * @param parts indexes of the assignment's parts to mark; by default, all
 * @throws QuorateError for a bad key or an internal error; a bad hand-in is flagged instead
 */
export function markHandIn(
	{ path, file, hash, platformId, name }: HandInFile,
	answerKey: AssignmentKey,
	simulator: LessonSimulator,
	parts?: readonly number[],
): MarkedHandIn {
	const { session, handIn, flags } = openHandIn(path);
	const unmarked = {
		file,
		hash,
		platformId,
		student: handIn?.student ?? { name: name || "?", number: "" },
		work: handIn?.work ?? "",
		isMarked: false,
		questions: [],
	};
	const recordings = session && new Recordings(path, session);
	try {
		if (recordings === null || handIn === null)
			return { ...unmarked, assignment: handIn?.assignment ?? null, flags: [...flags] };
		if (handIn.assignment !== answerKey.assignment.id) {
			const wrongAssignment: Flag = {
				kind: "assignment",
				reason: `This is a hand-in for another assignment: ${handIn.title}.`,
			};
			return { ...unmarked, assignment: handIn.assignment, flags: [...flags, wrongAssignment] };
		}
		const marked = markLessons({ recordings, handIn }, answerKey, simulator, parts);
		return {
			...unmarked,
			assignment: handIn.assignment,
			isMarked: true,
			flags: firstFlagPerKind([...flags, ...marked.flags]),
			questions: [...marked.questions],
		};
	} finally {
		recordings?.close();
	}
}

/** Keeps the first flag of each kind, which is enough to follow up with the student. */
function firstFlagPerKind(flags: readonly Flag[]): Flag[] {
	return flags.filter(({ kind }, index) => flags.findIndex((other) => other.kind === kind) === index);
}

interface MarksAndFlags {
	readonly questions: readonly QuestionMark[];
	readonly flags: readonly Flag[];
}

function markLessons(
	source: HandInSource,
	answerKey: AssignmentKey,
	simulator: LessonSimulator,
	parts: readonly number[] | undefined,
): MarksAndFlags {
	const lessons = assignCases(answerKey.assignment, source.handIn.student).map(
		(assigned, lessonIndex): MarksAndFlags => {
			if (parts?.includes(lessonIndex) === false) return { questions: [], flags: [] };
			const solved = answerKey.parts[lessonIndex]?.cases[assigned.index];
			if (solved === undefined)
				throw new QuorateError("usage", "The key does not fit its assignment", {
					advice: "Use the key as Quorate has saved it.",
				});
			const firstSolved = answerKey.parts[lessonIndex]?.cases[0] ?? solved;
			const logged = readHandInLog(source, assigned);
			const blockEndsUs = solved.steps.flatMap(({ blocks }) =>
				blocks.flatMap((block) => ("untilUs" in block ? [block.untilUs] : [])),
			);
			return simulator.withStops([...blockEndsUs, ...logged.timesUs], () =>
				markLesson(source, { assigned, solved, firstSolved, logged, points: answerKey.points }, simulator),
			);
		},
	);
	return { questions: lessons.flatMap(({ questions }) => questions), flags: lessons.flatMap(({ flags }) => flags) };
}

interface LessonToMark {
	/** This student's version of the lesson, without solutions, and their seed. */
	readonly assigned: AssignedCase;
	/** The lesson as stored in the answer key, with its solutions. */
	readonly solved: Lesson;
	/** The same for the first case. */
	readonly firstSolved: Lesson;
	readonly logged: HandInLog;
	readonly points: AssignmentKey["points"];
}

function markLesson(
	{ recordings, handIn }: HandInSource,
	{ assigned, solved, firstSolved, logged, points }: LessonToMark,
	simulator: LessonSimulator,
): MarksAndFlags {
	const watch = expressionsToMark(solved);
	// The log is replayed on the lesson without solutions, as the student had it: with solutions, a skipped task would
	// change the run.
	const answers = simulator.run(deriveAnswers(logged), watch);
	const { flags, unusable } = verifyRecordings(answers, logged, { recordings, simulator, watch });
	const questions = answers.flatMap((loggedAnswer): readonly QuestionMark[] => {
		const question = questionsOf(solved).find(({ id }) => id === loggedAnswer.question.id);
		if (question === undefined) return [];
		const runReference = logged.runs.get(question.id);
		// Without a recording, the run that the student saw is known only from a log (format 1 has none), and only if this
		// version of Quorate replays it faithfully.
		const isRunUnknown =
			runReference === undefined
				? loggedAnswer.input !== null && (handIn.version === 1 || unusable.size > 0)
				: unusable.has(question.id);
		const answer = isRunUnknown ? withoutRun(question, loggedAnswer) : loggedAnswer;
		const pointsMax = points[qualifiedQuestionId(solved.id, question.id)] ?? defaultPointsOf(question);
		const firstCase = questionsOf(firstSolved).find(({ id }) => id === question.id);
		const automaticMark = simulator.run(markAnswer(question, answer, { pointsMax, firstCase }), watch);
		const mark = {
			lesson: solved.id,
			...automaticMark,
			run: runReference?.run ?? null,
			branch: runReference?.branch ?? 0,
			atUs: loggedAnswer.point?.atUs ?? 0,
		};
		if (handIn.version !== 1) return [mark];
		const typedText = handIn.answers.find(
			(stored) => stored.lesson === solved.id && stored.question === question.id,
		)?.text;
		return [simulator.run(applyFormat1Rules(mark, { question, typed: typedText, point: answer.point }), watch)];
	});
	const ownSeeds = allowedSeeds(assigned, handIn);
	const foreignSeed = answers.find(({ point }) => point !== null && !ownSeeds.has(point.seed))?.point?.seed;
	if (foreignSeed === undefined) return { questions, flags };
	const reason = `The run of “${solved.title}” is that of another student: its seed is ${foreignSeed}, and this student has ${assigned.seed}.`;
	return { questions, flags: [{ kind: "student", reason }, ...flags] };
}

/**
 * The expressions to evaluate during the run. Each one slows the run down, so those that appear only in the lesson's
 * prose are left out.
 */
function expressionsToMark({ steps }: Lesson): readonly string[] {
	return expressionsInLesson({
		steps: steps.map((step) => ({
			...step,
			heading: "",
			blocks: step.blocks.filter((block) => isGradable(block) || block.kind === "wait"),
		})),
	});
}

/** @returns `unusable`: the questions whose recording this version cannot reproduce */
function verifyRecordings(
	answers: readonly StudentAnswer[],
	{ runs }: HandInLog,
	context: VerifyContext,
): { readonly flags: readonly Flag[]; readonly unusable: ReadonlySet<string> } {
	const claims = answers.flatMap(({ question: { id }, point }) => {
		const runReference = runs.get(id);
		return runReference === undefined || point === null ? [] : [{ ...runReference, point, id }];
	});
	const verifications = [...Map.groupBy(claims, ({ run, branch }) => `${run} ${branch}`).values()].map((group) => ({
		group,
		...verifyRun(group, context),
	}));
	return {
		flags: verifications.flatMap(({ flags }) => flags),
		unusable: new Set(verifications.flatMap(({ group, isUsable }) => (isUsable ? [] : group.map(({ id }) => id)))),
	};
}

/**
 * Strips the run from an answer, so that marking leaves it to the teacher if it depends on the run. A selected node or
 * link needs only the lab.
 */
function withoutRun(question: GradableBlock, answer: StudentAnswer): StudentAnswer {
	const needsOnlyLab = question.kind === "select" && /^\s*(node|link)\s/.test(question.condition);
	return { ...answer, before: null, point: needsOnlyLab ? answer.point : null, verdict: null };
}

/**
 * The seeds that this student's runs can have. In format 1 hand-ins, `try` blocks (reruns with a value that the student
 * enters) used the default seed.
 */
function allowedSeeds({ lesson, seed }: AssignedCase, { version }: HandIn): ReadonlySet<number> {
	const runBlocks = lesson.steps.flatMap(({ blocks }) => blocks.filter((block) => "seed" in block));
	return new Set([
		seed,
		...runBlocks.map((block) => block.seed ?? (version === 1 && block.kind === "try" ? defaultLessonSeed : seed)),
	]);
}
