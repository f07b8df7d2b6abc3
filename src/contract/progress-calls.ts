/** Learners and their lesson logs, as the library stores them. See docs/reference/progress-format.md. Pure. */

import {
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
import { assignmentId, assignmentLimits } from "../teaching/assignment/assignment.ts";
import { deadlineSchema } from "../teaching/assignment/deadline.ts";
import { studentSchema } from "../teaching/assignment/hand-in.ts";
import { lessonLimits } from "../teaching/lesson/lesson.ts";
import {
	actionLog,
	codeSyncRequest,
	codeSyncResult,
	logLimits,
	sessionLink,
} from "../teaching/lesson/progress/action-log.ts";
import { bodyCharsMax, unreadableCopies } from "../teaching/platform/copy-text.ts";

export const progressLimits = {
	learners: 10_000,
	nameChars: 60,
	/** Maximum number of assigned works per learner; see `assignedWorkView`. */
	works: 200,
	/** Maximum number of lessons, in a learner's practice and in each assigned work. */
	lessons: 1_000,
	logChars: 4_000_000,
	fileBytes: 16_000_000,
	fileValues: 300_000,
	unreadableFiles: 100,
} as const;

export const learnerId = z.string().regex(/^[a-z0-9-]{1,64}$/);
/** Identifies an assigned work, or the writer of log entries. */
export const hexId = z.string().regex(/^[0-9a-f]{16}$/);
export const lessonKey = text(100);
/** Names of the people who work together as one learner; empty for an anonymous learner. */
export const people = list(text(progressLimits.nameChars).min(1), lessonLimits.people);

/** Trims names, and drops empty and repeated ones. */
export function normaliseNames(names: readonly string[]): readonly string[] {
	const trimmed = names
		.map((name) => name.trim().replaceAll(/\s+/g, " ").slice(0, progressLimits.nameChars))
		.filter((name) => name !== "");
	return [...new Set(trimmed)].slice(0, lessonLimits.people);
}

/** A finished lesson whose exercise now fails its test has `isFailing` in place of `isDone`. */
const lessonProgress = z.strictObject({
	lesson: lessonKey,
	step: z.int(),
	isDone: z.boolean(),
	isFailing: z.literal(true).optional(),
});
export type LessonProgress = Infer<typeof lessonProgress>;

/** One student's work on an assignment. A learner can have several, because the name or number decides the seed. */
export const assignedWorkView = z.strictObject({
	assignment: assignmentId,
	work: hexId,
	student: studentSchema,
	/** The assignment opens with this work. At most one per learner and assignment. */
	isActive: z.boolean(),
	lessons: list(lessonProgress, progressLimits.lessons),
});

export const learnerView = z.strictObject({
	id: learnerId,
	people,
	/** The practice lesson that was changed last. */
	lesson: lessonKey.nullable(),
	savedMs: count,
	lessons: list(lessonProgress, progressLimits.lessons),
	works: list(assignedWorkView, progressLimits.works),
});
export type LearnerView = Infer<typeof learnerView>;

/** Identifies one lesson log. `work` is null for practice, outside any assignment. */
const logKey = z.strictObject({ learner: learnerId, work: hexId.nullable(), lesson: lessonKey });
export type LogKey = Infer<typeof logKey>;

const unreadableFile = z.strictObject({ file: text(1_024), problem: text(4_096) });
export type UnreadableFile = Infer<typeof unreadableFile>;

const assignmentSummary = z.strictObject({
	id: assignmentId,
	title: text(assignmentLimits.titleChars),
	deadline: deadlineSchema.optional(),
	edition: count.optional(),
	lessonCount: count,
	/** The ids of its labs if it has `areSolversOff`; otherwise empty. */
	labsWithoutSolvers: z.array(z.string()),
	/** The same if it has `areSolversOff` or `isSearchOff`. */
	labsWithoutSearch: z.array(z.string()),
	/** The ids of the labs in its lessons that ask for a hidden fault. */
	labsWithHiddenFaults: z.array(z.string()),
});
export type AssignmentSummary = Infer<typeof assignmentSummary>;

/** The last hand-in that was saved of a work. `digest` identifies the work that it contains. */
export const savedHandIn = z.strictObject({ work: hexId, savedMs: count, digest: text(64) });
export type SavedHandIn = Infer<typeof savedHandIn>;

/** The readable part of a hand-in. Questions are Markdown. */
const handInView = z.strictObject({
	title: text(assignmentLimits.titleChars),
	student: studentSchema,
	answers: z.array(z.strictObject({ question: z.string(), answer: z.string() })),
});
export type HandInView = Infer<typeof handInView>;

/** The length of SCORM's longest identifier. */
const platformTextCharsMax = 4_000;

const assignmentRequest = z.strictObject({ assignment: assignmentId });
const learnerRequest = z.strictObject({ learner: learnerId });
const learnerReply = z.strictObject({ learner: learnerView });

const importRequest = z.strictObject({ current: learnerId.nullable() });
const importReply = learnerReply.extend({ assignment: assignmentId.optional() });
/** Identifies the state of a learner's work that an archive contains. */
const archiveStamp = text(64);

/** The calls that concern a learner's sessions, labs and drafts as well as their progress. */
export const learnerCalls = {
	/** Says who is working in this window, which from then on sees only their work and shared work. Null: no name. */
	"progress.selectOwner": { request: z.strictObject({ owner: learnerId.nullable() }), reply: emptyObject },
	/** Ends the learner's runs, and packs their progress, sessions, labs and drafts. */
	"progress.archive": {
		request: learnerRequest.extend({ name: text(255) }),
		reply: z.strictObject({ ticket, stamp: archiveStamp }),
	},
	/** Deletes all that the learner owns, for good. With an archive's `stamp`, it refuses if the work has changed since. */
	"progress.remove": { request: learnerRequest.extend({ stamp: archiveStamp.optional() }), reply: emptyObject },
	/**
	 * Merges an uploaded archive, progress file or hand-in into the library. `current`: the learner who is working in this
	 * window. `assignment`: that of a hand-in.
	 */
	"progress.import": { request: importRequest.extend({ upload: uploadId }), reply: importReply },
	/** Like `progress.import`, for an archive that the host has opened. */
	"progress.importArchive": { request: importRequest.extend({ ticket }), reply: importReply },
	/** Like `progress.import`, for a hand-in among the library's sessions. That session then belongs to its student. */
	"progress.restoreHandIn": { request: importRequest.extend({ session: sessionId }), reply: importReply },
	/** Merges the work of the learner `from` into this one, and removes that learner. */
	"progress.adopt": { request: learnerRequest.extend({ from: learnerId }), reply: learnerReply },
	/** The texts of the notes that a hand-in of the learner would get from these sessions. */
	"progress.readAttachedNotes": {
		request: learnerRequest.extend({ links: list(sessionLink, logLimits.actions) }),
		reply: z.strictObject({ notes: z.array(z.string()) }),
	},
} as const;

export const progressCalls = {
	/** Most recently saved first. `unreadable`: format 1 files in the library that could not be migrated. */
	"progress.list": {
		request: emptyObject,
		reply: z.strictObject({
			learners: list(learnerView, progressLimits.learners),
			unreadable: list(unreadableFile, progressLimits.unreadableFiles),
		}),
	},
	/** Changes nothing if the learner exists. */
	"progress.create": { request: learnerRequest.extend({ people }), reply: learnerReply },
	"progress.rename": { request: learnerRequest.extend({ people }), reply: learnerReply },
	/** Deletes the practice logs. */
	"progress.reset": { request: learnerRequest, reply: learnerReply },
	/** Activates this student's work, and creates it if necessary. Null leaves no work active. Never deletes a log. */
	"progress.selectWork": {
		request: learnerRequest.extend({ assignment: assignmentId, student: studentSchema.nullable() }),
		reply: learnerReply,
	},
	"progress.read": { request: logKey, reply: z.strictObject({ log: actionLog }) },
	/** Replies once the transaction is synced, with the entries of all writers. */
	"progress.append": {
		request: logKey.extend({ writer: hexId, actions: actionLog }),
		reply: learnerReply.extend({ log: actionLog }),
	},
	/** Synchronises the code of a `program` block with its copy for other editors. */
	"progress.syncCode": { request: logKey.extend(codeSyncRequest.shape), reply: codeSyncResult },
	"progress.recordHandIn": { request: learnerRequest.extend({ work: hexId, digest: text(64) }), reply: learnerReply },
	/** Also takes the changes of other editors into the logs, so that these can be compared with the hand-ins. */
	"progress.listHandIns": { request: learnerRequest, reply: z.strictObject({ handIns: z.array(savedHandIn) }) },
	/** Keeps a copy of an uploaded assignment file in the library. */
	"progress.storeAssignment": { request: z.strictObject({ upload: uploadId }), reply: emptyObject },
	"progress.listAssignments": {
		request: emptyObject,
		reply: z.strictObject({ assignments: z.array(assignmentSummary) }),
	},
	/** `json` is null if the library has no readable copy. */
	"progress.readAssignment": {
		request: assignmentRequest,
		reply: z.strictObject({ json: text(assignmentLimits.fileBytes).nullable() }),
	},
	/** Removes the copy, but no work. */
	"progress.removeAssignment": { request: assignmentRequest, reply: emptyObject },
	"progress.export": { request: learnerRequest.extend({ name: text(255) }), reply: z.strictObject({ ticket }) },
	/**
	 * Creates the learner of a learning platform's account, and merges the `body` of the platform's copy, which may be
	 * empty. After a `problem`, that copy must not be overwritten.
	 */
	"progress.joinPlatform": {
		request: z.strictObject({
			course: text(100),
			account: text(platformTextCharsMax),
			name: text(platformTextCharsMax),
			body: text(bodyCharsMax),
		}),
		reply: z.strictObject({ learner: learnerId, problem: z.enum(unreadableCopies).nullable() }),
	},
	/** `body` is empty if there is no work, and null if the work does not fit. Each omission includes the earlier ones. */
	"progress.encodeCopy": {
		request: learnerRequest,
		reply: z.strictObject({
			body: text(bodyCharsMax).nullable(),
			omitted: z.enum(["nothing", "earlierCode", "finishedPractice"]),
		}),
	},
	/** Null if the session is not a hand-in. */
	"progress.readHandIn": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({ handIn: handInView.nullable() }),
	},
} as const;
