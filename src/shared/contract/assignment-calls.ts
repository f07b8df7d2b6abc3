/** Assignments in the window: handing in, making them, and marking. Pure. */
import { assignmentId, assignmentLimits } from "../assignment/assignment.ts";
import { handInHeader } from "../assignment/hand-in.ts";
import { actionLog } from "../lesson/action-log.ts";
import { lesson } from "../lesson/lesson.ts";
import { gradebookNames } from "../marking/gradebooks.ts";
import { keyCorrection, keyQuestion } from "../marking/key-correction.ts";
import { decision, markEdit, markingRecords, totalChange } from "../marking/records.ts";
import { count, emptyObject, list, sessionId, text, ticket, uploadId, z } from "./schema.ts";

const name = text(255);
const file = z.strictObject({ ticket, name, bytes: count });
const fileText = text(assignmentLimits.fileBytes);
const messages = z.array(z.string());
const openedMarking = z.strictObject({
	assignment: assignmentId,
	title: text(200),
	records: markingRecords,
	questions: z.array(keyQuestion),
	isCorrected: z.boolean(),
	changes: z.array(totalChange),
	warnings: messages,
	/** False if `marking.run` has work: new files, a new key, or failures to retry. */
	isComplete: z.boolean(),
});
/** Each is one of the program, by its id, or a file of the teacher's. No questions: all of them. */
const lessonsToAssign = list(
	z.strictObject({ lesson: text(63), text: text(65_536).nullable(), labFiles: z.record(name, text(65_536)).optional(), questions: list(text(63), 200) }),
	assignmentLimits.parts,
);
/** Of a hand-in within what was chosen: `group-07/Week 3 - Ada.quorate`. */
const path = z
	.string()
	.min(1)
	.max(1_024)
	.refine((written) => written.split("/").every((part) => !/^\.*$/.test(part) && !/[\\\0]/.test(part)), "is no path within a folder");

export const assignmentCalls = {
	/** Makes the one file that a student hands in. `missingSessions` were explored from these lessons, but are not in this library. */
	"assignments.handIn": {
		request: z.strictObject({
			header: handInHeader.omit({ quorate: true }),
			lessons: list(z.strictObject({ lesson, seed: z.int().min(0), log: actionLog }), assignmentLimits.parts),
		}),
		reply: z.strictObject({ file, missingSessions: count }),
	},
	/** What gives points in these lessons. */
	"assignments.questions": {
		request: z.strictObject({ lessons: lessonsToAssign }),
		reply: z.strictObject({
			lessons: list(
				z.strictObject({ lesson: text(63), title: text(200), questions: list(z.strictObject({ question: text(63), text: text(20_000) }), 200) }),
				assignmentLimits.parts,
			),
		}),
	},
	/** Tests seeds, which takes a while; `making` tells how far it is. */
	"assignments.make": {
		request: z.strictObject({
			title: z.string().min(1).max(200),
			lessons: lessonsToAssign,
			seeds: z.int().min(1).max(assignmentLimits.seeds),
			points: z.record(text(200), z.number().min(0).max(assignmentLimits.pointsMax)),
		}),
		reply: z.strictObject({ assignment: file, key: file }),
	},
	/** With the key. Hand-ins that were added before are there again. */
	"marking.open": { request: z.strictObject({ key: fileText }), reply: openedMarking },
	/** Assignments whose keys were opened on this computer, the last one first. */
	"marking.list": {
		request: emptyObject,
		reply: z.strictObject({ assignments: list(z.strictObject({ assignment: assignmentId, title: text(200) }), 10_000) }),
	},
	/** Opens one of them again. */
	"marking.continue": { request: z.strictObject({ assignment: assignmentId }), reply: openedMarking },
	/** Takes in a file that was uploaded. */
	"marking.add": { request: z.strictObject({ assignment: assignmentId, upload: uploadId, path }), reply: emptyObject },
	/** Marks what is new; `making` tells how far it is. */
	"marking.run": { request: z.strictObject({ assignment: assignmentId }), reply: openedMarking },
	/** Stores the teacher's input in one transaction. The reply includes the input of other windows. */
	"marking.save": {
		request: z.strictObject({ assignment: assignmentId, changes: list(z.union([markEdit, decision]), 10_000) }),
		reply: markingRecords.pick({ marks: true, decisions: true }).extend({ conflicts: messages }),
	},
	/** Replaces the roster with the students of a CSV table. */
	"marking.roster": { request: z.strictObject({ assignment: assignmentId, table: fileText }), reply: emptyObject },
	/** Corrects the stored key; null undoes the last correction. */
	"marking.correct": { request: z.strictObject({ assignment: assignmentId, correction: keyCorrection.nullable() }), reply: emptyObject },
	/** The table or gradebook. `fill` is a downloaded one; if its grade column is not certain, the reply asks for `column`. */
	"marking.table": {
		request: z.strictObject({
			assignment: assignmentId,
			gradebook: z.enum(gradebookNames),
			fill: fileText.nullable(),
			column: text(1_024).nullable(),
			overwrite: z.boolean(),
		}),
		reply: z.discriminatedUnion("kind", [
			z.strictObject({ kind: z.literal("exported"), file, filled: count, warnings: messages }),
			z.strictObject({ kind: z.literal("askColumn"), columns: messages }),
		]),
	},
	/** An archive with a page for each student, the list of all files, or the current key. */
	"marking.download": {
		request: z.strictObject({ assignment: assignmentId, kind: z.enum(["feedback", "reconciliation", "key"]) }),
		reply: z.strictObject({ file }),
	},
	/** A copy of a hand-in in the library, with the wanted one of its runs. */
	"marking.look": {
		request: z.strictObject({ assignment: assignmentId, hash: text(64), run: z.int().min(0).max(1_023) }),
		reply: z.strictObject({ session: sessionId }),
	},
	/** Removes all hand-ins and marks of an assignment from this computer. */
	"marking.remove": { request: z.strictObject({ assignment: assignmentId }), reply: emptyObject },
} as const;
