/**
 * Schemas of the stored marking data: received files, automatic results, the roster (class list) and the teacher's
 * marks and decisions. Everything else is derived. A hand-in is a student's submitted file; an attempt is a hand-in
 * together with its sender. Pure.
 */

import { type Infer, list, text, z } from "../../shared/encoding/schema.ts";
import { groupSize } from "../assignment/assignment.ts";
import { markedHandIn } from "../assignment/marked-hand-in.ts";

export const markingLimits = {
	files: 20_000,
	students: 20_000,
	groupSize: 100,
	/** Of one question, with those that were removed. */
	criteria: 20,
	criterionChars: 1_000,
	commentChars: 32_768,
	/** The window sends a table file in a single message. */
	windowFileBytes: 4_000_000,
	pathChars: 1_024,
	nameChars: 200,
	points: 1_000_000,
	days: 1_000,
	graceMinutes: 10_080,
} as const;

export const platforms = ["moodle", "canvas"] as const;
export type Platform = (typeof platforms)[number];

const id = text(200);
const name = text(markingLimits.nameChars);
const points = z.number().min(0).max(markingLimits.points).nullable();

const criterionIndex = z
	.int()
	.min(0)
	.max(markingLimits.criteria - 1);

const criterionPoints = z.number().min(-markingLimits.points).max(markingLimits.points).nullable();
const criterionText = text(markingLimits.criterionChars);

/**
 * The ids of all criteria that a question has ever had. The list only grows, so an index (shown as a letter) always
 * means the same criterion. The first `originalCount` are those of the assignment's first edition.
 */
export const criteriaIndex = z.strictObject({
	ids: list(text(16), markingLimits.criteria),
	originalCount: z.int().min(0),
});
export type CriteriaIndex = Infer<typeof criteriaIndex>;

const account = z.strictObject({ platform: z.enum(platforms), id: text(60) });
export type Account = Infer<typeof account>;
export const accountKey = ({ platform, id }: Account): string => `${platform}-${id}`;

/**
 * The account that uploaded a file, parsed from the file's name. In Moodle it can be a group, whose id is unrelated to
 * participant ids.
 */
const uploader = account.extend({ name });
export type Uploader = Infer<typeof uploader>;

/** A file that is not a hand-in, but may have a student's work. `authors` are the names in its content. */
const otherWork = z.strictObject({
	form: z.enum(["progress", "source", "unknown"]),
	authors: list(z.strictObject({ name, number: name }), markingLimits.students),
});
export type OtherWork = Infer<typeof otherWork>;

export const receivedFile = z.strictObject({
	/** Unique display path, including the names of enclosing archives. It identifies neither a student nor a mark. */
	file: text(markingLimits.pathChars),
	/** Where to read the file: a path on disk (`stored`), then the entry index in each nested archive. */
	source: z.strictObject({ stored: text(4_096), entries: list(z.int().min(0), 16) }),
	uploader: uploader.nullable(),
	/** The time stamp of the platform's archive, in seconds since 1970. Absent for a file outside such an archive. */
	download: z.number().optional(),
	/** The window's newest download that has the file, counted from 1. Derived, like `isReplaced`, and never stored. */
	downloadOrdinal: z.int().min(0).optional(),
	/** True if the window has opened a newer download that replaces this file. */
	isReplaced: z.boolean().optional(),
	content: z.discriminatedUnion("kind", [
		z.strictObject({ kind: z.literal("handIn"), hash: text(64) }),
		z.strictObject({
			kind: z.enum(["skipped", "unreadable"]),
			reason: text(2_000),
			/** Null for a skipped file that cannot have any. Absent in the scans of earlier releases. */
			otherWork: otherWork.nullable().optional(),
		}),
	]),
});
export type ReceivedFile = Infer<typeof receivedFile>;

const student = z.strictObject({ id, name, number: name, account: account.nullable() });
export type Student = Infer<typeof student>;

const rosterEntry = z.strictObject({
	student,
	/** Moodle's name for the student in anonymous marking. */
	alias: name,
	/**
	 * Other cells that can identify the student, such as group, ID number and email address. Unnamed, because their
	 * headings may be translated.
	 */
	labels: list(name, 50),
	/** The status cell of a Moodle worksheet, such as `Submitted for grading - 6 days late`. */
	status: name.optional(),
	/** For a platform's list; in a plain list, the group is the only label. */
	group: name.optional(),
});
export type RosterEntry = Infer<typeof rosterEntry>;
export const groupOf = ({ group, student, labels }: RosterEntry): string =>
	group ?? (student.account === null ? (labels[0] ?? "") : "");
export const roster = list(rosterEntry, markingLimits.students);
export type Roster = Infer<typeof roster>;

/**
 * The automatic result that the teacher saw when overriding it. The override returns for review when the result changes.
 * `digest` covers the rest of what the teacher judged: the model answer of a text, or the file behind a total.
 */
const basis = z.strictObject({
	points,
	pointsMax: z.number().min(0),
	digest: text(16),
	/** The stamps of the criteria that the teacher saw. Absent if these were all original ones. Needs format 6. */
	criteria: list(text(17), markingLimits.criteria).optional(),
});
export type Basis = Infer<typeof basis>;

/**
 * The teacher's points and comment for one answer. `extra` has the cells of columns that the teacher added to the
 * marking spreadsheet, texts.csv.
 */
export const markValue = z.strictObject({
	points,
	comment: z.string(),
	extra: z.array(z.strictObject({ column: z.string(), cell: z.string() })),
	/** The criteria that the answer meets, ascending. They give its points while `points` is null. Needs format 5. */
	ticks: list(criterionIndex, markingLimits.criteria).optional(),
	/** Absent in marks of format 2. */
	basis: basis.optional(),
});
export type MarkValue = Infer<typeof markValue>;
export const emptyMark: MarkValue = { points: null, comment: "", extra: [] };

/** Whether the mark gives points, directly or by ticks. */
export const givesPoints = ({ points, ticks }: MarkValue): boolean => points !== null || ticks !== undefined;

/**
 * The answer that a mark belongs to. `question` is `lesson/question`; `answer` is a digest of the answer that the
 * teacher saw.
 */
const markTarget = z.strictObject({ attempt: id, question: id, answer: id });
export type MarkTarget = Infer<typeof markTarget>;

export const teacherMark = z.strictObject({ target: markTarget, value: markValue, revision: id });
export type TeacherMark = Infer<typeof teacherMark>;

/** Only the fields that differ between `before` and `after` are written, so concurrent edits merge. */
export const markEdit = z.strictObject({ target: markTarget, before: markValue, after: markValue });
export type MarkEdit = Infer<typeof markEdit>;

export const attemptRules = ["best", "latest"] as const;
export type AttemptRule = (typeof attemptRules)[number];

/** A percentage is one of the assignment's maximum. A day counts as soon as it has begun. */
const latePenalty = z.strictObject({
	amount: z.number().min(0).max(markingLimits.points),
	unit: z.enum(["percent", "points"]),
	per: z.enum(["handIn", "day"]),
});
export type LatePenalty = Infer<typeof latePenalty>;

const days = z.number().min(0).max(markingLimits.days);
const graceMinutes = z.number().min(0).max(markingLimits.graceMinutes);

export const lateRule = z.strictObject({ latePenalty: latePenalty.nullable(), graceMinutes });
export type LateRule = Infer<typeof lateRule>;

/** A course's class list. A platform's accounts and lateness describe one assignment, so it has no fields for them. */
export const sharedList = list(z.strictObject({ name, number: name, group: name }), markingLimits.students);
export type SharedList = Infer<typeof sharedList>;

const course = z.strictObject({ id, title: text(1_000) });

/** The class list and the late rule that an assignment gets from its courses, whether or not it has its own. */
export const inheritedClass = z.strictObject({
	list: z.strictObject({ courses: list(course, 1_000), students: sharedList }).nullable(),
	/** `overruled` are further courses of the assignment, with a different rule. */
	lateRule: z.strictObject({ course, rule: lateRule, overruled: list(course, 1_000) }).nullable(),
});
export type InheritedClass = Infer<typeof inheritedClass>;

/** A rule or an override by the teacher. The last one of its kind and subject counts, and null withdraws it. */
export const decision = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("attemptRule"), rule: z.enum(attemptRules) }),
	z.strictObject({ kind: z.literal("latePenalty"), penalty: latePenalty.nullable() }),
	z.strictObject({ kind: z.literal("gracePeriod"), minutes: graceMinutes }),
	z.strictObject({ kind: z.literal("missingWork"), getsZero: z.boolean() }),
	z.strictObject({ kind: z.literal("anonymity"), isOn: z.boolean() }),
	/** Whether feedback has the answers. While it is null, the deadline decides. Needs format 9. */
	z.strictObject({ kind: z.literal("answerRelease"), isReleased: z.boolean().nullable() }),
	z.strictObject({ kind: z.literal("replacedFiles"), areCounted: z.boolean() }),
	z.strictObject({ kind: z.literal("extension"), student, days: z.union([days, z.literal("unlimited")]).nullable() }),
	/** Replaces the platform's lateness. `basis` is a digest of the files and the lateness that the teacher saw. */
	z.strictObject({ kind: z.literal("daysLate"), student, days: days.nullable(), basis: text(16) }),
	z.strictObject({ kind: z.literal("total"), student, points, basis: basis.optional() }),
	/** An empty list of students excludes the attempt. `basis` is a digest of the automatic match. */
	z.strictObject({
		kind: z.literal("authors"),
		attempt: id,
		students: list(student, markingLimits.groupSize).nullable(),
		basis: text(16).optional(),
	}),
	/** The points of one criterion, out of the maximum that its question had then. Needs format 5, or 6 if negative. */
	z.strictObject({
		kind: z.literal("criterion"),
		question: id,
		index: criterionIndex,
		points: criterionPoints,
		pointsMax: z.number().min(0),
	}),
	/**
	 * Rewords a criterion, or adds one with its points. An empty text restores the key's wording, or removes an added
	 * criterion. `before` is the teacher's earlier text. Needs format 6.
	 */
	z.strictObject({
		kind: z.literal("criterionText"),
		question: id,
		id: text(16),
		text: criterionText,
		before: criterionText,
		added: z.strictObject({ points: criterionPoints, pointsMax: z.number().min(0) }).optional(),
	}),
	/** Whether these two students count as partners when one of them names the other. */
	z.strictObject({ kind: z.literal("partners"), students: list(student, 2), isAccepted: z.boolean() }),
	/** Written when the class list changes: the decisions about the student with the id `of` are now about `student`. */
	z.strictObject({ kind: z.literal("successor"), of: id, student }),
]);
export type Decision = Infer<typeof decision>;

export function mapStudents(decision: Decision, change: (student: Student) => Student): Decision {
	if ("student" in decision) return { ...decision, student: change(decision.student) };
	return "students" in decision && decision.students !== null
		? { ...decision, students: decision.students.map(change) }
		: decision;
}

export const markingRecords = z.strictObject({
	files: z.array(receivedFile),
	/** One result per distinct file content. */
	results: z.array(markedHandIn),
	/** The assignment's own list, or else the inherited one. */
	roster: roster.nullable(),
	/** Absent, like `inherited`, on the command line, which knows no courses. */
	hasOwnRoster: z.boolean().optional(),
	inherited: inheritedClass.optional(),
	/** Oldest first, like `decisions`. */
	marks: z.array(teacherMark),
	decisions: z.array(decision),
	/** By `lesson/question`. */
	criteria: z.record(id, criteriaIndex).optional(),
	/** From the key. Absent for an older key, with which a named partner counts without confirmation. */
	groupSize: groupSize.optional(),
});
export type MarkingRecords = Infer<typeof markingRecords>;

/** The effect of a corrected answer key on one student's total. */
export const totalChange = z.strictObject({ student: text(500), before: points, after: points });
export type TotalChange = Infer<typeof totalChange>;

/** Parses `1.5` and `1,5`. @returns undefined if the text is not a valid number of points */
export function parsePoints(typed: string): number | undefined {
	return /^(\d{1,6}([.,]\d+)?|[.,]\d+)$/.test(typed.trim()) ? Number(typed.replace(",", ".")) : undefined;
}
