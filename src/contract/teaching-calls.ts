/** Calls for the teacher's list of courses and assignments. Pure. */
import { count, emptyObject, type Infer, text, uploadId, z } from "../shared/encoding/schema.ts";
import { assignmentId, assignmentLimits } from "../teaching/assignment/assignment.ts";
import { deadlineSchema } from "../teaching/assignment/deadline.ts";
import { courseId, courseTitle } from "../teaching/course/course.ts";
import { publication } from "../teaching/course/publication.ts";
import { mergeChoices, mergeReview } from "../teaching/marking/merge/merge-review.ts";

export const weeksShiftedMax = 520;
const title = text(assignmentLimits.titleChars);

const teachingItem = z.strictObject({
	kind: z.enum(["course", "assignment"]),
	id: courseId,
	title,
	/** 0 for a course that has never been published. */
	edition: count,
	/** The deadline of an assignment. For a course, its earliest opening date or deadline. */
	date: deadlineSchema.optional(),
	/** Those whose keys the library has: the assignment itself, or those of the course. */
	assignments: z.array(z.strictObject({ id: assignmentId, title })),
	/** For an assignment: the ids of the library's lessons in which it is edited. */
	lessons: z.array(z.string()),
	/** The teacher's last choice, or the default. */
	publication,
	/** From this computer. */
	isPublished: z.boolean(),
	/** For an assignment: it was published, but not as it is stored now. `teaching.listChanged` finds other changes. */
	isAhead: z.boolean(),
	/** No student can have it. */
	isDraft: z.boolean(),
	/** For an assignment: the present key has not been saved to a file, nor opened from one. */
	lacksBackup: z.boolean(),
	canUndoMerge: z.boolean(),
});
export type TeachingItem = Infer<typeof teachingItem>;

const ofItem = z.strictObject({ id: courseId });

export const teachingCalls = {
	/** The courses, then the assignments, each in the order of their titles. */
	"teaching.list": {
		request: emptyObject,
		reply: z.strictObject({
			items: z.array(teachingItem),
			invalid: z.array(z.strictObject({ file: z.string(), problem: z.string() })),
		}),
	},
	/** The ids of the items that have changed since they were published. Parses their lessons, so it is slow. */
	"teaching.listChanged": { request: emptyObject, reply: z.strictObject({ ids: z.array(courseId) }) },
	/**
	 * Puts a backup into the library. One that would change the library's assignment is only reviewed, with `choices`,
	 * until `seenReview` has the id of that review.
	 */
	"teaching.openKey": {
		request: z.strictObject({ upload: uploadId, choices: mergeChoices.optional(), seenReview: text(12).optional() }),
		reply: z.strictObject({
			assignment: assignmentId,
			title,
			outcome: z.enum(["added", "unchanged", "review", "merged"]),
			review: mergeReview,
		}),
	},
	"teaching.undoMerge": { request: ofItem, reply: emptyObject },
	/** Installs the present state in this library, as a student would have it. Makes no edition. */
	"teaching.try": { request: ofItem, reply: emptyObject },
	/** Call when the file for students has been saved. */
	"teaching.recordPublication": { request: ofItem.extend({ publication }), reply: emptyObject },
	/** Call when the key has been saved to a file. */
	"teaching.recordBackup": { request: ofItem, reply: emptyObject },
	/** Copies a course with its assignments, and moves their dates. `assignmentProgress` pushes report progress. */
	"teaching.copyCourse": {
		request: ofItem.extend({ title: courseTitle.min(1), weeks: z.int().min(-weeksShiftedMax).max(weeksShiftedMax) }),
		reply: ofItem,
	},
	/** For an assignment, this includes its key, its hand-ins and their marks. It also leaves its courses. */
	"teaching.delete": { request: ofItem, reply: emptyObject },
} as const;
