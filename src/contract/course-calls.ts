/** Calls for a student's installed courses, and for the plans from which a teacher makes course files. Pure. */
import { count, emptyObject, type Infer, text, ticket, uploadId, z } from "../shared/encoding/schema.ts";
import { courseId, courseItem, courseTitle, editionRelations } from "../teaching/course/course.ts";
import { coursePlan, planEdit } from "../teaching/course/course-plan.ts";
import { courseFinding } from "../teaching/course/course-review.ts";
import { rewording } from "../teaching/lesson/editions/next-edition.ts";
import { lessonListing } from "../teaching/lesson/lesson-listing.ts";
import { classEffect } from "./term-calls.ts";

/** A course file beside the program or inside the page, which is not the installed edition. */
const suppliedEdition = z.strictObject({ file: z.string(), edition: count, relation: z.enum(["older", "diverged"]) });
export type SuppliedEdition = Infer<typeof suppliedEdition>;

/** Its ids are those under which the library serves the items. */
const courseView = z.strictObject({
	...coursePlan.shape,
	edition: count,
	/** The lessons that are not built in. */
	lessons: z.array(lessonListing),
	supplied: z.array(suppliedEdition).optional(),
});
export type CourseView = Infer<typeof courseView>;

const ofCourse = z.strictObject({ course: courseId });
const invalid = z.array(z.strictObject({ file: z.string(), problem: z.string() }));
const findings = z.array(courseFinding);
/**
 * The totals that change if assignments get another class list or late rule. A reply with `effects` means that nothing
 * was stored: the call must be repeated with them as `confirmed`.
 */
const classEffects = z.array(classEffect).optional();
const platformOptions = z.strictObject({ reportsCompletion: z.boolean() });

export const courseCalls = {
	"courses.list": {
		request: z.strictObject({ language: text(35) }),
		reply: z.strictObject({ courses: z.array(courseView), invalid }),
	},
	/** Installs an `older` or `diverged` edition only if `isConfirmed`. `formerEdition` is 0 for a new course. */
	"courses.install": {
		request: z.strictObject({ upload: uploadId, isConfirmed: z.boolean() }),
		reply: z.strictObject({
			relation: z.enum(editionRelations),
			isInstalled: z.boolean(),
			title: courseTitle,
			edition: count,
			formerEdition: count,
		}),
	},
	/** Replaces an installed course with one of its `supplied` editions. Keeps all progress. */
	"courses.installSupplied": { request: z.strictObject({ file: text(32_768) }), reply: emptyObject },
	/** Keeps all progress, and the assignments that a learner has begun. */
	"courses.remove": { request: ofCourse, reply: emptyObject },

	/** The plans and the assignments on offer, each with the most recent first. */
	"coursePlans.list": {
		request: emptyObject,
		reply: z.strictObject({
			plans: z.array(coursePlan),
			assignments: z.array(z.strictObject({ item: courseItem, addedMs: z.number() })),
			invalid,
		}),
	},
	/** Creates the plan if it does not exist. */
	"coursePlans.edit": {
		request: z.strictObject({ course: courseId, edit: planEdit, confirmed: classEffects }),
		reply: coursePlan.extend({ effects: classEffects }),
	},
	/** Continues from a course file. Changes nothing if the plan has reached that edition already. */
	"coursePlans.reopen": {
		request: z.strictObject({ upload: uploadId, confirmed: classEffects }),
		reply: z.strictObject({ course: courseId, relation: z.enum(editionRelations), effects: classEffects }),
	},
	/** Puts an uploaded assignment on offer. Those whose keys the library has are on offer anyway. */
	"coursePlans.offerAssignment": {
		request: z.strictObject({ upload: uploadId }),
		reply: z.strictObject({ item: courseItem }),
	},
	/** From here on, `course` can also be an assignment, which then stands for a course with only that item. */
	"coursePlans.check": {
		request: ofCourse,
		reply: z.strictObject({ findings, rewordings: z.array(rewording), libraryLessons: z.array(courseItem) }),
	},
	/** Lists the items that the one-file page cannot run. */
	"coursePlans.checkPage": { request: ofCourse, reply: z.strictObject({ findings }) },
	/** Makes the next edition, or the last one again if nothing has changed. Fails if the check finds an error. */
	"coursePlans.publish": {
		request: z.strictObject({
			course: courseId,
			/** The ids of the rewordings that the teacher has seen, and of those that mean the same. */
			shown: z.array(rewording.shape.id),
			confirmed: z.array(rewording.shape.id),
			/** With this, the file is the one-file page with the course inside, or for a `platform` its SCORM package. */
			page: z.strictObject({ areAnswersOff: z.boolean(), platform: platformOptions.optional() }).optional(),
		}),
		reply: z.strictObject({ ticket, newEdition: count.nullable() }),
	},
	/** Undoes the `publish` that made this edition, if it is still the last one. For a file that was not saved. */
	"coursePlans.takeBack": { request: z.strictObject({ course: courseId, edition: count }), reply: emptyObject },
} as const;
