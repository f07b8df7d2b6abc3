/** Schemas of the calls for creating, handing in and marking assignments. Pure. */

import { drawingThemes } from "../drawing/palette.ts";
import {
	bytes,
	count,
	emptyObject,
	type Infer,
	list,
	sessionId,
	text,
	ticket,
	uploadId,
	z,
} from "../shared/encoding/schema.ts";
import { programLanguages } from "../shared/program/language.ts";
import { attachmentNames } from "../shared/session/attachment-text.ts";
import { assignmentId, assignmentLimits, groupSize } from "../teaching/assignment/assignment.ts";
import { correctionChoices, correctionReview } from "../teaching/assignment/correction/correction.ts";
import { deadlineSchema } from "../teaching/assignment/deadline.ts";
import { handInHeader } from "../teaching/assignment/hand-in.ts";
import { lesson, lessonLimits } from "../teaching/lesson/lesson.ts";
import { pictureLimits, picturesSchema } from "../teaching/lesson/pictures/pictures.ts";
import { actionLog } from "../teaching/lesson/progress/action-log.ts";
import { lessonDocument } from "../teaching/lesson-editor/lesson-document.ts";
import { correctableQuestion } from "../teaching/marking/correctable-questions.ts";
import { gradebookNames } from "../teaching/marking/gradebooks.ts";
import { correction } from "../teaching/marking/key-correction.ts";
import { decision, markEdit, markingLimits, markingRecords, totalChange } from "../teaching/marking/records.ts";
import { similarityReport } from "../teaching/marking/similarity/report.ts";

const fileName = text(255);
const generatedFile = z.strictObject({ ticket, name: fileName, bytes: count });
const fileText = text(assignmentLimits.fileBytes);
const languages = list(z.enum(programLanguages), programLanguages.length).min(1);
const messages = z.array(z.string());
const openedMarking = z.strictObject({
	assignment: assignmentId,
	title: text(200),
	records: markingRecords,
	questions: z.array(correctableQuestion),
	/** By lesson id. */
	pictures: z.record(text(63), picturesSchema),
	isCorrected: z.boolean(),
	changes: z.array(totalChange),
	warnings: messages,
	/** False if `marking.run` has work: new files, a new key, or failures to retry. */
	isComplete: z.boolean(),
	deadline: deadlineSchema.optional(),
});
/**
 * Shipped or library lessons by id (`text` is null), or the teacher's own files with their lab and program files. Empty
 * `questions` selects all, but of the optional stages only those in `optionalStages`.
 */
const lessonsToAssign = list(
	z.strictObject({
		lesson: text(63),
		text: text(65_536).nullable(),
		labFiles: z.record(fileName, text(lessonLimits.fileChars)).optional(),
		pictureFiles: z.record(fileName, bytes(pictureLimits.fileBytes)).optional(),
		questions: list(text(63), 200),
		optionalStages: list(text(63), 200).optional(),
	}),
	assignmentLimits.parts,
);
/** Path of a hand-in relative to the selected folder: `group-07/Week 3 - Ada.quorate`. */
const handInPath = z
	.string()
	.min(1)
	.max(1_024)
	.refine(
		(value) => value.split("/").every((part) => !/^\.*$/.test(part) && !/[\\\0]/.test(part)),
		"is no path within a folder",
	);

const lessonIndex = z.int().min(0).max(assignmentLimits.parts);
const correctionRequest = z.strictObject({
	assignment: assignmentId,
	/** Lesson files from outside the library, which take the place of the library's. */
	lessons: lessonsToAssign,
	/** The lessons whose changes in the library are left out. */
	skipped: list(lessonIndex, assignmentLimits.parts),
	/** The lessons whose changes are included although they are `isForOthers`. */
	accepted: list(lessonIndex, assignmentLimits.parts).optional(),
	choices: correctionChoices,
});

const reviewedLesson = z.strictObject({
	title: text(200),
	/** The library's lesson in which the teacher edits it. */
	workingCopy: text(63).nullable(),
	/** False if there is neither a working copy nor a source to make one from. */
	isEditable: z.boolean(),
	/** The working copy differs from the key. */
	hasChanges: z.boolean(),
	/** The other assignments that have the same working copy. */
	sharers: z.array(assignmentId),
	/** The changes may be meant for one of those, and could affect marks here. They are left out unless `accepted`. */
	isForOthers: z.boolean(),
	/** Why the assignment cannot take those changes. */
	problem: z.string().nullable(),
});
export type ReviewedLesson = Infer<typeof reviewedLesson>;

/** `key` is the content id of the corrected key. */
const storedCorrection = z.strictObject({ assignment: assignmentId, key: text(64) });
const ofLesson = z.strictObject({ assignment: assignmentId, part: lessonIndex });

export const assignmentCalls = {
	/**
	 * Creates the file that a student hands in. `missingSessions` counts the sessions explored from these lessons that
	 * are not in this library. `attachmentNames` are the student's own files in the sessions that it contains.
	 */
	"assignments.handIn": {
		request: z.strictObject({
			header: handInHeader.omit({ quorate: true }),
			lessons: list(z.strictObject({ lesson, seed: z.int().min(0), log: actionLog }), assignmentLimits.parts),
		}),
		reply: z.strictObject({ file: generatedFile, missingSessions: count, attachmentNames }),
	},
	/** Lists the marked questions of these lessons, with the `languages` of programs. */
	"assignments.questions": {
		request: z.strictObject({ lessons: lessonsToAssign }),
		reply: z.strictObject({
			lessons: list(
				z.strictObject({
					lesson: text(63),
					title: text(200),
					questions: list(
						z.strictObject({
							question: text(63),
							text: text(20_000),
							defaultPoints: z.number(),
							languages: languages.optional(),
						}),
						200,
					),
					optionalStages: list(z.strictObject({ question: text(63), heading: text(20_000) }), 200),
				}),
				assignmentLimits.parts,
			),
		}),
	},
	/** Creates the assignment in the library. Testing seeds is slow, so `assignmentProgress` pushes report progress. */
	"assignments.make": {
		request: z.strictObject({
			title: z.string().min(1).max(200),
			lessons: lessonsToAssign,
			seeds: z.int().min(1).max(assignmentLimits.seeds),
			points: z.record(text(200), z.number().min(0).max(assignmentLimits.pointsMax)),
			groupSize: groupSize.optional(),
			deadline: deadlineSchema.nullable().optional(),
			areSolversOff: z.boolean().optional(),
			/** For programs; by default, all that each exercise allows. */
			languages: languages.optional(),
		}),
		reply: z.strictObject({ assignment: assignmentId, warnings: messages }),
	},
	/** Describes the assignment as it is, and what the corrected lessons would change. Runs no simulation. */
	"assignments.reviewCorrection": {
		request: correctionRequest,
		reply: z.strictObject({
			title: text(200),
			edition: count,
			deadline: deadlineSchema.nullable(),
			lessons: list(reviewedLesson, assignmentLimits.parts),
			review: correctionReview,
			/** No student can have the assignment, so it has no editions. */
			isDraft: z.boolean(),
			hasHandIns: z.boolean(),
			/** The withdrawn questions that publishing removes from the students' file. */
			leaving: z.array(z.string()),
		}),
	},
	/** Tests and stores the correction with this review. `assignmentProgress` pushes report progress. */
	"assignments.correct": {
		request: correctionRequest.extend({ review: correctionReview, isPublishing: z.boolean().optional() }),
		reply: storedCorrection,
	},
	/** Undoes a correction whose file was not saved. Does nothing if the key has changed since. */
	"assignments.takeBack": { request: storedCorrection, reply: emptyObject },
	/** Call for a draft whose file was made, but not saved. */
	"assignments.keepDraft": { request: z.strictObject({ assignment: assignmentId }), reply: emptyObject },
	/** The key's source of a lesson, or else its present working copy, from which to make a new one. */
	"assignments.readLesson": {
		request: ofLesson.extend({ fromWorkingCopy: z.boolean().optional() }),
		reply: lessonDocument,
	},
	/** Makes a lesson of the library the working copy. */
	"assignments.linkLesson": { request: ofLesson.extend({ lesson: text(63) }), reply: emptyObject },
	/** Opens an assignment of the library for marking, with the hand-ins that were added earlier. */
	"marking.continue": { request: z.strictObject({ assignment: assignmentId }), reply: openedMarking },
	/** Adds an uploaded file to the hand-ins. `download` is a random id, shared by the files that were opened together. */
	"marking.add": {
		request: z.strictObject({ assignment: assignmentId, upload: uploadId, path: handInPath, download: text(64) }),
		reply: emptyObject,
	},
	/** Marks new hand-ins; `assignmentProgress` pushes report progress. */
	"marking.run": { request: z.strictObject({ assignment: assignmentId }), reply: openedMarking },
	/** Stores the teacher's input in one transaction. The reply includes the input of other windows. */
	"marking.save": {
		request: z.strictObject({ assignment: assignmentId, changes: list(z.union([markEdit, decision]), 10_000) }),
		reply: markingRecords.pick({ marks: true, decisions: true, criteria: true }).extend({ conflicts: messages }),
	},
	/** Replaces the roster with the students of a CSV or .xlsx file. `notes` say how the file was understood. */
	"marking.roster": {
		request: z.strictObject({
			assignment: assignmentId,
			table: bytes(markingLimits.windowFileBytes),
		}),
		reply: z.strictObject({ notes: messages, warnings: messages }),
	},
	/** Corrects the stored key; null undoes the last correction. */
	"marking.correct": {
		request: z.strictObject({ assignment: assignmentId, correction: correction.nullable() }),
		reply: emptyObject,
	},
	/** Marks the class with a corrected key, without storing that. Lists the totals that would change. */
	"marking.preview": {
		request: z.strictObject({ assignment: assignmentId, correction }),
		reply: z.strictObject({ changes: z.array(totalChange) }),
	},
	/**
	 * Exports the table or gradebook. `fill` is a downloaded gradebook; if its grade column is ambiguous, the reply asks
	 * for `column`.
	 */
	"marking.table": {
		request: z.strictObject({
			assignment: assignmentId,
			gradebook: z.enum(gradebookNames),
			fill: bytes(markingLimits.windowFileBytes).nullable(),
			column: text(1_024).nullable(),
			overwrite: z.boolean(),
			/** For the plain table only: as an Excel workbook instead of CSV. */
			isWorkbook: z.boolean().optional(),
		}),
		reply: z.discriminatedUnion("kind", [
			z.strictObject({ kind: z.literal("exported"), file: generatedFile, filled: count, warnings: messages }),
			z.strictObject({ kind: z.literal("askColumn"), columns: messages }),
		]),
	},
	/** Whether feedback that is saved now has the answers. `reason` is a sentence for the teacher. */
	"marking.release": {
		request: z.strictObject({ assignment: assignmentId }),
		reply: z.strictObject({ isReleased: z.boolean(), reason: z.string() }),
	},
	/** An archive with a page for each student, the list of all files, the current key, or its file for students. */
	"marking.download": {
		request: z.strictObject({
			assignment: assignmentId,
			kind: z.enum(["feedback", "reconciliation", "key", "assignment"]),
		}),
		reply: z.strictObject({ file: generatedFile }),
	},
	/** The runs of a hand-in that have notes, each with the branch of its first note. */
	"marking.notedRuns": {
		request: z.strictObject({ assignment: assignmentId, hash: text(64) }),
		reply: z.strictObject({ runs: z.array(z.strictObject({ run: count, branch: count, noteCount: count })) }),
	},
	/** Copies one run of a hand-in into the library as a session. */
	"marking.importRun": {
		request: z.strictObject({ assignment: assignmentId, hash: text(64), run: z.int().min(0).max(1_023) }),
		reply: z.strictObject({ session: sessionId }),
	},
	/**
	 * Repeats the run in which a hand-in's program failed, as a session in the library. `question` is `lesson/question`.
	 */
	"marking.failingRun": {
		request: z.strictObject({
			assignment: assignmentId,
			hash: text(64),
			question: text(200),
			level: text(63).optional(),
		}),
		reply: z.strictObject({ session: sessionId }),
	},
	/** Draws a marked design as an SVG document; null if it cannot be drawn. */
	"marking.drawDesign": {
		request: z.strictObject({
			assignment: assignmentId,
			question: text(200),
			design: text(2 * lessonLimits.codeChars),
			theme: z.enum(drawingThemes),
		}),
		reply: z.strictObject({ svg: fileText.nullable() }),
	},
	/** Compares the programs and written answers of the class, on a worker thread. Changes nothing. */
	"marking.similarAnswers": { request: z.strictObject({ assignment: assignmentId }), reply: similarityReport },
	/** Removes all hand-ins and marks of an assignment from this computer. Its key stays. */
	"marking.remove": { request: z.strictObject({ assignment: assignmentId }), reply: emptyObject },
} as const;
