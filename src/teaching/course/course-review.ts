/**
 * Finds answers that a course gives away, and changes that affect saved answers. Questions are
 * compared by what they ask, so renaming a lesson or a question hides nothing. Pure.
 */

import { type Infer, text, z } from "../../shared/encoding/schema.ts";
import type { Assignment } from "../assignment/assignment.ts";
import { isGradable, questionsOf } from "../assignment/questions.ts";
import { optionTexts } from "../lesson/editions/layout.ts";
import type { Lesson, LessonBlock } from "../lesson/lesson.ts";
import { hiddenNameOf } from "../lesson/pictures/hidden-names.ts";
import { withAddresses } from "../lesson/pictures/load-pictures.ts";
import type { Course, CourseContent } from "./course.ts";
import { describeLostWork, describeMisplacedOptions, pairEditions } from "./lesson-editions.ts";

/** An error prevents saving. */
export const courseFinding = z.strictObject({ severity: z.enum(["error", "warning"]), message: text(65_536) });
export type CourseFinding = Infer<typeof courseFinding>;

const warning = (message: string): CourseFinding => ({ severity: "warning", message });
const blocksOf = ({ steps }: Lesson): readonly LessonBlock[] => steps.flatMap(({ blocks }) => blocks);
const normalise = (markdown: string): string =>
	withAddresses(markdown, hiddenNameOf)
		.toLowerCase()
		.replace(/[\s*_`]+/g, "");

/** Uses only what `withoutAnswers` keeps. Exercises often share their text, so their labs distinguish them. */
function fingerprint({ labs = {} }: Lesson, block: LessonBlock & { readonly text: string }): string {
	const lab = block.kind === "program" ? labs[block.lab] : "";
	return JSON.stringify([normalise(block.text), optionTexts(block).map(normalise).toSorted(), lab]);
}

/** Includes predictions, which reveal the answer to a graded question with the same options. */
function answeredIn(lesson: Lesson): readonly string[] {
	return blocksOf(lesson).flatMap((block) => {
		if (block.kind === "program" && block.alternative !== undefined)
			return [fingerprint(lesson, block), fingerprint(lesson, { ...block, lab: block.alternative.lab })];
		return isGradable(block) || block.kind === "predict" ? [fingerprint(lesson, block)] : [];
	});
}

/** The name of the first graded question that has one of the fingerprints. */
const findAsked = (assigned: Lesson, fingerprints: readonly string[]): string | undefined =>
	questionsOf(assigned).find((block) => fingerprints.includes(fingerprint(assigned, block)))?.id;

/** Counts the graded questions that built-in lessons answer. The solutions of exercises are not shipped. */
export function countPublicAnswers(assigned: Lesson, builtIn: readonly Lesson[]): number {
	const answered = new Set(builtIn.flatMap(answeredIn));
	const questions = questionsOf(assigned).filter(({ kind }) => kind !== "program");
	return questions.filter((block) => answered.has(fingerprint(assigned, block))).length;
}

/** How a practice lesson reveals answers of an assigned one, as the start of a sentence. */
function describeLeak(
	{ practice, assigned }: { readonly practice: Lesson; readonly assigned: Lesson },
	builtIn: readonly Lesson[],
): string | undefined {
	const subject = `The practice lesson “${practice.title}”`;
	if (practice.id === assigned.id) return `${subject} is also in`;
	const shared = findAsked(assigned, answeredIn(practice));
	if (shared !== undefined) return `${subject} has the same question as “${shared}” in`;
	const { earlier } = practice;
	if (earlier === null || builtIn.some(({ id }) => id === earlier.lesson)) return undefined;
	const isAsked = findAsked(assigned, [fingerprint(practice, earlier.question)]) !== undefined;
	return isAsked || earlier.lesson === assigned.id ? `${subject} repeats a question of a lesson in` : undefined;
}

export interface ReviewContext {
	readonly builtIn: readonly Lesson[];
	readonly previous: Course | undefined;
}

function reviewAssignment(
	{ title, parts }: Assignment,
	lessons: readonly Lesson[],
	{ builtIn, previous }: ReviewContext,
): readonly CourseFinding[] {
	const publicQuestions = builtIn.flatMap(answeredIn);
	const isBuiltIn = (lesson: Lesson): boolean =>
		builtIn.some(({ id }) => id === lesson.id) &&
		questionsOf(lesson).every(
			(block) => block.kind === "program" || publicQuestions.includes(fingerprint(lesson, block)),
		);
	const cases = parts.flatMap((part) => part.cases.map(({ lesson }) => lesson));
	const ownCases = cases.filter((lesson) => !isBuiltIn(lesson));
	const leaksOf = (practice: Lesson): readonly string[] =>
		ownCases.flatMap((assigned) => describeLeak({ practice, assigned }, builtIn) ?? []).slice(0, 1);

	const findings = lessons.flatMap(leaksOf).map(
		(leak): CourseFinding => ({
			severity: "error",
			message: `${leak} the assignment “${title}”. Practice lessons contain their answers, so remove one of the two.`,
		}),
	);
	const released = previous?.lessons.find((practice) => leaksOf(practice).length > 0);
	if (findings.length === 0 && released !== undefined)
		findings.push(warning(`The last edition had answers to “${title}”, in the lesson “${released.title}”.`));
	if (cases.some((assigned) => findAsked(assigned, publicQuestions) !== undefined))
		findings.push(warning(`The assignment “${title}” has questions from built-in lessons, whose answers are public.`));
	return findings;
}

export function reviewCourse(course: CourseContent, context: ReviewContext): readonly CourseFinding[] {
	const { lessons, assignments } = course;
	const { previous } = context;
	const findings = [
		...assignments.flatMap((assignment) => reviewAssignment(assignment, lessons, context)),
		...pairEditions(lessons, previous).flatMap(describeLostWork).map(warning),
		...describeMisplacedOptions(lessons, previous).map(warning),
	];
	return [...new Map(findings.map((finding) => [finding.message, finding])).values()];
}
