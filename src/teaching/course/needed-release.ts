/**
 * Tells a teacher when students cannot use an assignment or a course with release 0.7.0 or 0.8.0.
 * docs/reference/versions.md lists what each release has added. Pure.
 */
import { detachFiles } from "../../shared/program/attached-files.ts";
import type { Assignment } from "../assignment/assignment.ts";
import type { Lesson } from "../lesson/lesson.ts";
import { formatsNeededBy } from "../lesson/needed-formats.ts";
import type { CourseContent, CourseItem } from "./course.ts";

/** The newest one that 0.7.0 reads. */
const oldAssignmentVersion = 11;
/** The newest one that 0.8.0 reads. */
const previousAssignmentVersion = 13;
/** Built-in labs and lessons with the Unix shell, which a course only names. */
const unixIds: readonly string[] = ["one-computer", "one-computer-500", "many-machines", "bring-the-work"];
/** Release 0.8.0 has this shell too, but its runs cannot be repeated for marking. */
const unixShell = /\bunix["']?:/;
/** An experiment's `steps`, and the card's `fix` and `keywords`. */
const newestLabKeys = /^ {4,6}(- )?steps: *(\[|$)|\btext:.*\bsteps:|^ {2}(fix: *(\{|$)|keywords:)/m;
/** The keys and values of lab files that 0.8.0 added. They are matched in the text, so that no lab has to be compiled. */
const newLabFeatures: readonly RegExp[] = [
	// Of a group of nodes, in block and flow style, and of the card. Services have older settings with these names.
	/^ {2,4}(- )?spare: *["']?[\d$]/m,
	/\bcount["']?:[^{}\n]*\bspare["']?:/,
	/^ {2}spares:/m,
	/\b(wiring|blockWork|stepFactor|publishValues)["']?:/,
	/\beffect["']?: *["']?(work|payment)\b/,
	/\bplacement["']?: *["']?(assigned|taken)\b/,
	/\bclock["']?: *["']?(stopwatch|time-of-day|\$\{)/,
	/\bspread["']?: *["']?even\b/,
	/\bcores["']?: *["']?(on|off)\b/,
	/\bdrift\b.*\d%/,
	/\bask \S+ ["']?rate\b/,
];

/** Ascending. Null stands for any earlier one. */
const releases = [null, "0.8.0", "0.9.0"] as const;
type Release = (typeof releases)[number];

const latestOf = (needed: readonly Release[]): Release => releases.findLast((each) => needed.includes(each)) ?? null;

function releaseForLab(labText: string): Release {
	const withoutComments = detachFiles(labText).text.replaceAll(/(^|\s)#.*/g, "");
	if (unixShell.test(withoutComments) || newestLabKeys.test(withoutComments)) return "0.9.0";
	return newLabFeatures.some((feature) => feature.test(withoutComments)) ? "0.8.0" : null;
}

function releaseForLesson(lesson: Lesson): Release {
	const blocks = lesson.steps.flatMap((step) => step.blocks);
	if (blocks.some((block) => "lab" in block && unixIds.includes(block.lab))) return "0.9.0";
	const hasNewFormat = formatsNeededBy(lesson).some(
		({ assignmentVersion }) => assignmentVersion > oldAssignmentVersion,
	);
	return latestOf([hasNewFormat ? "0.8.0" : null, ...Object.values(lesson.labs ?? {}).map(releaseForLab)]);
}

function releaseForAssignment({ version, parts }: Assignment): Release {
	if (version > previousAssignmentVersion) return "0.9.0";
	const ofLessons = parts.flatMap(({ cases }) => cases.map(({ lesson }) => releaseForLesson(lesson)));
	return latestOf([version > oldAssignmentVersion ? "0.8.0" : null, ...ofLessons]);
}

/** Empty, or one sentence. */
export function describeReleaseForAssignment(assignment: Assignment): readonly string[] {
	const release = releaseForAssignment(assignment);
	return release === null ? [] : [`Students need Quorate ${release} or later for this assignment.`];
}

/** A message for each release that some items need, which names them. */
export function describeReleaseForCourse({ items, lessons, labs, assignments }: CourseContent): readonly string[] {
	function releaseFor({ kind, id }: CourseItem): Release {
		const isItem = (each: { readonly id: string }): boolean => each.id === id;
		if (kind === "assignment") return latestOf(assignments.filter(isItem).map(releaseForAssignment));
		if (unixIds.includes(id)) return "0.9.0";
		if (kind === "lesson") return latestOf(lessons.filter(isItem).map(releaseForLesson));
		return latestOf(labs.filter(isItem).map(({ text }) => releaseForLab(text)));
	}
	return [...Map.groupBy(items, releaseFor)].flatMap(([release, needing]) => {
		if (release === null) return [];
		const titles = needing.map(({ title }) => `“${title}”`).join(", ");
		return `Students need Quorate ${release} or later for ${titles}. A web page or package includes it.`;
	});
}
