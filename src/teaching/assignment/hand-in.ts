/**
 * Schema of the hand-in record, which turns a session file into a student's submission: the student's identity and, for
 * each lesson, the log of their actions. The legacy format 1 has a list of answers instead of logs. Pure.
 */
import { type Infer, list, text, timeUs, z } from "../../shared/encoding/schema.ts";
import type { SessionFieldKey } from "../../shared/session/session.ts";
import { contentId, edition } from "../lesson/editions/history.ts";
import { lessonLimits } from "../lesson/lesson.ts";
import { actionLog } from "../lesson/progress/action-log.ts";
import { type Assignment, assignmentId, assignmentLimits } from "./assignment.ts";

export const handInField: SessionFieldKey = { subject: "session", of: 0, name: "handIn" };

export const studentSchema = z.strictObject({ name: z.string().min(1).max(200), number: text(60) });

const lessonId = text(63);

const runIndex = z.int().min(0).max(1_023);

const format1Answer = z.strictObject({
	lesson: lessonId,
	question: text(63),
	/** Selected options, or items in the student's order, as indexes into the assignment file's lists. */
	chosen: list(z.int().min(0).max(lessonLimits.options), lessonLimits.options),
	/** A text, a number, or what was selected: `node web-3`, `link web-3 balancer`, `event 812`. */
	text: text(lessonLimits.textChars),
	/** Index in the file of the run that the question is about; null if there was none. */
	run: runIndex.nullable(),
	branch: z.int().min(0).max(4_095),
	/** Time of that run when the answer was given. */
	atUs: timeUs,
});

export const handInHeader = z.strictObject({
	assignment: assignmentId,
	/** The edition of the assignment that the student had. Absent for the first. */
	edition: edition.optional(),
	/** The last of that assignment's `editionIds`. */
	editionId: contentId.optional(),
	title: text(200),
	/** The version of Quorate that created the hand-in. */
	quorate: text(64),
	student: studentSchema,
	/**
	 * Random id, generated when the student starts the assignment. Two hand-ins with the same id are copies of the same
	 * work.
	 */
	work: z.string().regex(/^[0-9a-f]{16}$/),
});
export type HandInHeader = Infer<typeof handInHeader>;
export type HandInEdition = Pick<HandInHeader, "edition" | "editionId">;

export function handInEditionOf({ edition, editionIds }: Assignment): HandInEdition {
	const editionId = editionIds?.at(-1);
	return { ...(edition && { edition }), ...(editionId && { editionId }) };
}

const handInLesson = z.strictObject({
	lesson: lessonId,
	seed: z.int().min(0),
	log: actionLog,
	/**
	 * For each question, the index in the file of the run that shows the answer. Marks do not depend on these recordings.
	 */
	runs: list(z.strictObject({ question: text(63), run: runIndex }), lessonLimits.steps * lessonLimits.blocks),
});

/**
 * Version 3 adds `code` actions, and version 4 their languages. Version 5 adds `edition`, and the stamps of actions.
 * Version 6 adds `editionId`, and version 7 `versions`.
 */
export const handInVersion = 7;

export const handInSchema = z.discriminatedUnion("version", [
	handInHeader.extend({ version: z.literal(1), answers: list(format1Answer, assignmentLimits.parts * 100) }),
	handInHeader.extend({
		version: z.literal([2, 3, 4, 5, 6, handInVersion]),
		/** Those of the student's services and invariants that are above 1. The tests of programs have no recording. */
		versions: z.record(text(200), z.int().min(1)).optional(),
		lessons: list(handInLesson, assignmentLimits.parts),
	}),
]);
export type HandIn = Infer<typeof handInSchema>;

/** A name that is valid on every file system: `Load balancing - Ada Lovelace.quorate`. */
export function handInFileName({ title, student }: Pick<HandIn, "title" | "student">): string {
	const sanitise = (part: string): string =>
		part
			.normalize("NFC")
			.replaceAll(/[^\p{L}\p{N} .,()+@=-]+/gu, " ")
			.replaceAll(/\s+/g, " ")
			.trim()
			.replace(/^[.=+@-]+\s*/, "")
			.slice(0, 45)
			.replace(/[. ]+$/, "");
	const number = student.number === "" ? "" : ` ${student.number}`;
	return `${sanitise(title) || "Assignment"} - ${sanitise(`${student.name}${number}`) || "student"}.quorate`;
}
