/** Schema of the automatic marks of one hand-in (a student's submitted file), before the teacher adds any. Pure. */
import { type Infer, list, text, z } from "../../shared/encoding/schema.ts";
import { lessonLimits } from "../lesson/lesson.ts";
import { levelFields, levelLimits } from "../lesson/level.ts";
import { codeLanguage } from "../lesson/progress/action-log.ts";
import { assignmentId } from "./assignment.ts";
import { studentSchema } from "./hand-in.ts";
import { markStates, type QuestionMark } from "./points.ts";
import { markedKinds } from "./questions.ts";

/**
 * A flag is a warning for the teacher. Its kind names what is wrong: edited `events` or `commands`, answers that fail
 * their checksum (`seal`), an `incomplete` file, another `student`'s run, another `assignment` or `version`, or marking
 * `failed`.
 */
const flagKinds = ["events", "seal", "commands", "incomplete", "student", "assignment", "version", "failed"] as const;

const flag = z.strictObject({
	kind: z.enum(flagKinds),
	/** Only for `incomplete` and `failed` may it quote an error, and so name a file. */
	reason: text(2_000),
	/** For those two kinds: the reason in anonymous marking. Absent in results of earlier releases. */
	anonymousReason: text(2_000).optional(),
});
export type Flag = Infer<typeof flag>;

/** Whether marking the same file again can succeed: with higher limits, another key or a newer release. */
export const isTemporaryFlag = ({ kind }: Flag): boolean => kind === "failed" || kind === "version";

/** Null for the kinds whose reason is about the content of the file alone. */
const defaultAnonymousReasons: { readonly [kind in Flag["kind"]]: string | null } = {
	incomplete: "The file is damaged. Ask for the file again.",
	failed: "Marking did not finish. It is tried again the next time.",
	events: null,
	seal: null,
	commands: null,
	student: null,
	assignment: null,
	version: null,
};

/** Errors name the file on disk, which can even be another student's copy. No part of their text is passed on. */
export function toAnonymousFlag({ kind, reason, anonymousReason }: Flag): Flag {
	return { kind, reason: anonymousReason ?? defaultAnonymousReasons[kind] ?? reason };
}

const markdown = text(20_000);

export const programTestLimits = { textChars: 4_096, commands: 1_000 } as const;
const testText = text(programTestLimits.textChars);
const testOutcome = z.strictObject({
	summary: testText,
	explanation: testText,
	failure: z.strictObject({ seed: z.int().min(0), commands: list(testText, programTestLimits.commands) }).nullable(),
	/** See `TestVerdict.cause`. Results of earlier releases have only the added faults, in `failure`. */
	cause: z.strictObject({ faults: list(testText, programTestLimits.commands), notes: list(testText, 10) }).optional(),
});
const markedLevel = testOutcome.extend({ ...levelFields, isPassed: z.boolean() });
const programTest = testOutcome.extend({
	levels: list(markedLevel, levelLimits.levels).optional(),
	design: z.strictObject({ cost: z.number().min(0), budget: z.number().min(0) }).optional(),
});

/** See `QuestionMark` for the fields. */
const questionMark = z.strictObject({
	lesson: text(63),
	question: text(63),
	kind: z.enum(markedKinds),
	asked: markdown,
	answer: text(lessonLimits.codeChars),
	untimedAnswer: text(lessonLimits.textChars).optional(),
	language: codeLanguage,
	isDesign: z.literal(true).optional(),
	expected: markdown,
	criteria: list(markdown, 10),
	criteriaDetails: list(z.strictObject({ id: text(16), points: z.number() }), 10).optional(),
	state: z.enum(markStates),
	points: z.number().min(0).nullable(),
	pointsMax: z.number().min(0),
	run: z.int().min(0).nullable(),
	/** Absent in results from earlier versions. */
	branch: z.int().min(0).default(0),
	atUs: z.int().min(0),
	test: programTest.optional(),
	askedIn: z.int().min(1).optional(),
	needsDecision: z.literal(true).optional(),
	proposedPoints: z.number().min(0).optional(),
	isFromUnknownEdition: z.literal(true).optional(),
	hasFullPoints: z.literal(true).optional(),
	isUnseen: z.literal(true).optional(),
	hasVersionMismatch: z.literal(true).optional(),
});

export const markedHandIn = z.strictObject({
	/** Path relative to the marked folder, with `/` separators. */
	file: text(1_024),
	/** SHA-256 of the file, so that a changed file is marked again. */
	hash: text(64),
	/** The student's id on the learning platform; null if the file name does not contain it. */
	platformId: text(60).nullable(),
	/** From the hand-in, or from the file name if the hand-in is unreadable. */
	student: studentSchema,
	assignment: assignmentId.nullable(),
	/** Copy of `HandInHeader.work`: a random id that identifies copies of the same hand-in. */
	work: text(16),
	/** False if nothing could be marked. The hand-in then has no total, which differs from 0. */
	isMarked: z.boolean(),
	flags: list(flag, 20),
	questions: list(questionMark, 2_000),
});
export type MarkedHandIn = Infer<typeof markedHandIn>;

/** Whether only a limit or another version of Quorate kept the answer from being marked, so that it is tried again. */
export const isWaitingMark = ({ kind, points }: QuestionMark, { flags }: Pick<MarkedHandIn, "flags">): boolean =>
	points === null && kind !== "write" && flags.some(isTemporaryFlag);

export const isFinalResult = (result: MarkedHandIn): boolean =>
	result.isMarked && !result.questions.some((mark) => isWaitingMark(mark, result));

export interface Total {
	/** Null if the hand-in could not be marked. */
	readonly points: number | null;
	readonly pointsMax: number;
	/** Number of answers that the teacher still has to mark. */
	readonly toMark: number;
}

export function computeTotal({ isMarked, questions }: Pick<MarkedHandIn, "isMarked" | "questions">): Total {
	// Rounded, because 0.1 + 0.2 is not 0.3 in binary.
	const sum = (numbers: readonly number[]): number =>
		Number(numbers.reduce((total, number) => total + number, 0).toFixed(6));
	return {
		points: isMarked ? sum(questions.map(({ points }) => points ?? 0)) : null,
		pointsMax: sum(questions.map(({ pointsMax }) => pointsMax)),
		toMark: questions.filter(({ points }) => points === null).length,
	};
}
