/**
 * Marks one hand-in (the file that a student submits) against the answer key, by replaying its logs of student actions
 * through the lesson engine. Trusts no result stored in the file. Suspicious findings become flags, which are warnings
 * for the teacher. A "run point" is a simulation run and a time in it.
 */

import type { LessonSimulator } from "../../../engine/lesson/lesson-simulator.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { deriveAnswers, type StudentAnswer } from "../../../teaching/assignment/answers.ts";
import { type AssignmentKey, editionOf } from "../../../teaching/assignment/assignment.ts";
import {
	editionsOfCase,
	type NumberedCase,
	wasAddedAfter,
} from "../../../teaching/assignment/correction/case-editions.ts";
import { chooseMarks } from "../../../teaching/assignment/correction/choose-marks.ts";
import { applyFormat1Rules } from "../../../teaching/assignment/format-1-marks.ts";
import type { HandIn } from "../../../teaching/assignment/hand-in.ts";
import { editionIdOf, findSharedEdition } from "../../../teaching/assignment/lineage.ts";
import type { Flag, MarkedHandIn } from "../../../teaching/assignment/marked-hand-in.ts";
import { defaultPointsOf, markAnswer, type QuestionMark } from "../../../teaching/assignment/points.ts";
import {
	findQuestion,
	type GradableBlock,
	isGradable,
	needsOnlyLab,
	qualifiedQuestionId,
} from "../../../teaching/assignment/questions.ts";
import { type AssignedCase, assignCases } from "../../../teaching/assignment/student.ts";
import { resolveWork } from "../../../teaching/lesson/editions/resolve-work.ts";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import { defaultLessonSeed } from "../../../teaching/lesson/progress/simulation.ts";
import { expressionsInLesson } from "../../../teaching/lesson/text/expressions.ts";
import { findChangedAnswers, otherVersionsOf } from "./changed-versions.ts";
import { firstFlagPerKind, flagChangedAnswers } from "./flags.ts";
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
		if (findSharedEdition(answerKey, handIn) === undefined) {
			const reason =
				editionOf(handIn) > editionOf(answerKey.assignment)
					? `Not marked: this is a hand-in for edition ${handIn.edition} of the assignment, and your key is of edition ${editionOf(answerKey.assignment)}. Open the newest key.`
					: `Not marked: this is a hand-in for an edition ${handIn.edition} that was made on another computer. Open the key of that edition too.`;
			return { ...unmarked, assignment: handIn.assignment, flags: [...flags, { kind: "version", reason }] };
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
	const lessons = assignCases(answerKey.assignment, source.handIn.student).flatMap((assigned, part) =>
		parts?.includes(part) === false ? [] : markPart(source, { answerKey, part, assigned }, simulator),
	);
	return { questions: lessons.flatMap(({ questions }) => questions), flags: lessons.flatMap(({ flags }) => flags) };
}

interface PartToMark {
	readonly answerKey: AssignmentKey;
	readonly part: number;
	/** This student's version of the lesson, without solutions, and their seed. */
	readonly assigned: AssignedCase;
}

function markPart(
	source: HandInSource,
	{ answerKey, part, assigned }: PartToMark,
	simulator: LessonSimulator,
): MarksAndFlags {
	const editions = editionsOfCase(answerKey, { part, index: assigned.index });
	const firstCases = editionsOfCase(answerKey, { part, index: 0 });
	const [present] = editions;
	if (present === undefined)
		throw new QuorateError("usage", "The key does not fit its assignment", {
			advice: "Use the key as Quorate has saved it.",
		});
	const pointsMaxOf = (question: GradableBlock): number =>
		answerKey.points[qualifiedQuestionId(present.solved.id, question.id)] ??
		defaultPointsOf(findQuestion(present.solved, question.id) ?? question);
	const edition = required(findSharedEdition(answerKey, source.handIn), "a known edition");
	const editionId = editionIdOf(source.handIn);
	const parallel = edition === editionOf(source.handIn) ? null : { editionId, sharedEdition: edition };
	// The recordings were made for the questions as the student had them.
	const isOwn = (candidate: NumberedCase): boolean =>
		candidate.kind === "parallel"
			? candidate.editionIds.includes(editionId)
			: parallel === null && candidate.edition >= edition;
	const own = editions.findLast(isOwn) ?? present;
	const ownLog = readHandInLog(source, { ...assigned, lesson: own.asked });
	const blockEndsUs = present.solved.steps.flatMap(({ blocks }) =>
		blocks.flatMap((block) => ("untilUs" in block ? [block.untilUs] : [])),
	);
	return simulator.withStops([...blockEndsUs, ...ownLog.timesUs], () => {
		const { flags, ...verified } = verifyLesson(source, { assigned, solved: own.solved, logged: ownLog }, simulator);
		const mark = (position: number, solved: Lesson): readonly QuestionMark[] => {
			const marked = required(editions[position], "an edition");
			const logged = marked === own ? ownLog : readHandInLog(source, { ...assigned, lesson: marked.asked });
			const firstSolved = firstCases[position]?.solved ?? solved;
			return markLesson(source, { solved, firstSolved, logged, ...verified, pointsMaxOf }, simulator);
		};
		const { formerAnswers } = resolveWork(present.asked, ownLog.log);
		const applyKey = (chosen: QuestionMark): QuestionMark => {
			if (answerKey.fullPoints?.includes(qualifiedQuestionId(chosen.lesson, chosen.question)))
				return withFullPoints(chosen);
			if (chosen.state !== "none") return chosen;
			const waiting = { ...chosen, state: "toMark", points: null } as const;
			const unplaced = source.handIn.editionId === undefined ? undefined : formerAnswers.get(chosen.question);
			if (unplaced !== undefined) return { ...waiting, answer: unplaced.text, isFromUnknownEdition: true };
			return wasAddedAfter(answerKey.assignment, { ...chosen, edition }) ? { ...waiting, isUnseen: true } : chosen;
		};
		return { questions: chooseMarks({ editions, log: ownLog.log, parallel, mark }).map(applyKey), flags };
	});
}

function withFullPoints(mark: QuestionMark): QuestionMark {
	const { needsDecision: _, hasVersionMismatch: __, otherVersions: ___, ...rest } = mark;
	return { ...rest, state: "right", points: mark.pointsMax, hasFullPoints: true };
}

interface SolvedLog {
	/** The lesson as stored in the answer key, with its solutions. */
	readonly solved: Lesson;
	readonly logged: HandInLog;
}

interface Verification {
	readonly flags: readonly Flag[];
	/** The questions whose recording this version cannot reproduce. */
	readonly unusable: ReadonlySet<string>;
	/** The questions whose result another version of a check or service may have changed. */
	readonly changed: ReadonlySet<string>;
}

function verifyLesson(
	{ recordings, handIn }: HandInSource,
	{ assigned, solved, logged }: SolvedLog & { readonly assigned: AssignedCase },
	simulator: LessonSimulator,
): Verification {
	const watch = expressionsToMark(solved);
	const answers = simulator.run(deriveAnswers(logged), watch);
	const context = { recordings, simulator, watch };
	const changes = findChangedAnswers(answers, { ...context, handIn, solved, logged });
	const changed = new Set(changes.keys());
	// A changed goal can be reached at another time, which must not look like an edited recording.
	const comparable = answers.filter(({ question }) => !changed.has(question.id));
	const { flags: recordingFlags, unusable } = verifyRecordings(comparable, logged, context);
	const flags = [...recordingFlags, ...flagChangedAnswers(solved.id, changes)];
	const ownSeeds = allowedSeeds(assigned, handIn);
	const foreignSeed = answers.find(({ point }) => point !== null && !ownSeeds.has(point.seed))?.point?.seed;
	if (foreignSeed === undefined) return { flags, unusable, changed };
	const reason = `The run of “${solved.title}” is that of another student: its seed is ${foreignSeed}, and this student has ${assigned.seed}.`;
	return { flags: [{ kind: "student", reason }, ...flags], unusable, changed };
}

interface LessonToMark extends SolvedLog, Omit<Verification, "flags"> {
	/** Like `solved`, for the first case. */
	readonly firstSolved: Lesson;
	pointsMaxOf(question: GradableBlock): number;
}

function markLesson(
	source: HandInSource,
	{ solved, firstSolved, logged, unusable, changed, pointsMaxOf }: LessonToMark,
	simulator: LessonSimulator,
): readonly QuestionMark[] {
	const { handIn } = source;
	const watch = expressionsToMark(solved);
	// The log is replayed on the lesson without solutions, as the student had it: with solutions, a skipped task would
	// change the run.
	return simulator.run(deriveAnswers(logged), watch).flatMap((loggedAnswer): readonly QuestionMark[] => {
		const question = findQuestion(solved, loggedAnswer.question.id);
		if (question === undefined) return [];
		const runReference = logged.runs.get(question.id);
		// Without a recording, the run that the student saw is known only from a log (format 1 has none), and only if this
		// version of Quorate replays it faithfully.
		const isRunUnknown =
			runReference === undefined
				? loggedAnswer.input !== null && (handIn.version === 1 || unusable.size > 0)
				: unusable.has(question.id);
		const isChanged = changed.has(question.id);
		const answer = isRunUnknown || isChanged ? withoutRun(question, loggedAnswer) : loggedAnswer;
		const pointsMax = pointsMaxOf(question);
		const firstCase = findQuestion(firstSolved, question.id);
		const automaticMark = simulator.run(markAnswer(question, answer, { pointsMax, firstCase }), watch);
		const isAboutRun = question.kind !== "write" && question.kind !== "program";
		const hasVersionMismatch = isChanged || (isRunUnknown && isAboutRun && automaticMark.state === "toMark");
		const otherVersions = question.kind === "program" && answer.input !== null && otherVersionsOf(source);
		const mark = {
			lesson: solved.id,
			...automaticMark,
			run: runReference?.run ?? null,
			branch: runReference?.branch ?? 0,
			atUs: loggedAnswer.point?.atUs ?? 0,
			...(hasVersionMismatch && { hasVersionMismatch }),
			...(otherVersions && { otherVersions }),
		};
		if (handIn.version !== 1) return [mark];
		const typedText = handIn.answers.find(
			(stored) => stored.lesson === solved.id && stored.question === question.id,
		)?.text;
		return [simulator.run(applyFormat1Rules(mark, { question, typed: typedText, point: answer.point }), watch)];
	});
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

function verifyRecordings(
	answers: readonly StudentAnswer[],
	{ runs }: HandInLog,
	context: VerifyContext,
): Omit<Verification, "changed"> {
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
	return { ...answer, before: null, point: needsOnlyLab(question) ? answer.point : null, verdict: null };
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
