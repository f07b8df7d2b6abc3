/** Calls for a course's class list, late rule and table of marks. Pure. */
import { bytes, count, emptyObject, type Infer, text, ticket, z } from "../shared/encoding/schema.ts";
import { assignmentId } from "../teaching/assignment/assignment.ts";
import { courseId, courseTitle } from "../teaching/course/course.ts";
import { classSettings } from "../teaching/marking/course-class.ts";
import { markingLimits, sharedList, totalChange } from "../teaching/marking/records.ts";
import { termTable } from "../teaching/marking/term-table.ts";

const ofCourse = z.strictObject({ course: courseId });

/** An absent field stays as it is, so that one window cannot undo the other change of another. */
const classEdit = classSettings.partial();
export type ClassEdit = Infer<typeof classEdit>;

/** The totals that change in one assignment. An anonymous one has only their count. */
export const classEffect = z.strictObject({
	assignment: assignmentId,
	title: z.string(),
	count,
	changes: z.array(totalChange),
});
export type ClassEffect = Infer<typeof classEffect>;

export const termCalls = {
	/** Derives the table from the stored results of the course's assignments. Marks nothing, and stores nothing. */
	"teaching.term": {
		request: ofCourse,
		reply: z.strictObject({ title: courseTitle, settings: classSettings, table: termTable }),
	},
	"teaching.exportTerm": {
		request: ofCourse.extend({ format: z.enum(["csv", "xlsx"]) }),
		reply: z.strictObject({ ticket }),
	},
	/** Reads a CSV or .xlsx file as the course's next class list, without storing it. */
	"teaching.readClassList": {
		request: ofCourse.extend({ table: bytes(markingLimits.windowFileBytes), name: text(255) }),
		reply: z.strictObject({ students: sharedList, notes: z.array(z.string()), warnings: z.array(z.string()) }),
	},
	"teaching.previewClass": {
		request: ofCourse.extend({ edit: classEdit }),
		reply: z.strictObject({ effects: z.array(classEffect) }),
	},
	"teaching.editClass": { request: ofCourse.extend({ edit: classEdit }), reply: emptyObject },
	/** Removes the assignment's own class list, if its course has one. */
	"teaching.useCourseList": { request: z.strictObject({ assignment: assignmentId }), reply: emptyObject },
} as const;
