/** `quorate course`: checks a course file, lists its material, and saves it as a web page. */

import { formatDeadline } from "../../../application/assignment/deadline.ts";
import { type Course, contentOf } from "../../../application/course/course.ts";
import type { CourseFinding } from "../../../application/course/course-review.ts";
import { checkSavedLesson } from "../../../application/course/lesson-findings.ts";
import { compile } from "../../../engine/run/lab-text.ts";
import { registry } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { makeCoursePage, reviewCoursePage } from "../../course/course-page.ts";
import { isBuiltIn, review } from "../../course/make-course.ts";
import { requireFileType } from "../../files/file-type.ts";
import { writeOutputFile } from "../../files/output-file.ts";
import { areAnswersOff } from "../../run/answer-policy.ts";
import { describeFileProblem } from "../../run/catalog-folders.ts";
import { readCourseFile, viewCourse } from "../../run/course-catalog.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { printable, printableJson } from "../format.ts";
import { requireNoOverwrite } from "../output-file.ts";
import type { Terminal } from "../terminal.ts";

interface CourseFlags {
	readonly json?: boolean;
	readonly page?: string;
	readonly answersOff?: boolean;
	readonly force?: boolean;
}

export function addCourseCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("course")
		.argument("<file>", "course file")
		.description("check a course file, and list its lessons, labs and assignments")
		.option("--page <file>", "save Quorate with this course inside, as one web page")
		.option("--answers-off", "turn off the answers and tools for teachers in that page")
		.option("--force", "replace an existing file")
		.option("--json", "print JSON")
		.action(async (file: string, flags: CourseFlags) => finish(await courseCommand(file, flags, terminal)));
}

function findUnusableItems(course: Course): readonly CourseFinding[] {
	const messages = course.items
		.filter((item) => contentOf(course, item).length === 0 && !isBuiltIn(item))
		.map(({ kind, id }) => `The ${kind} ${id} is neither in the file nor in this version of Quorate.`);
	for (const lab of course.labs) {
		try {
			compile({ ...lab, fileName: lab.id }, registry, {});
		} catch (error) {
			messages.push(describeFileProblem(error));
		}
	}
	return messages.map((message) => ({ severity: "error", message }));
}

async function savePage(course: Course, path: string, { answersOff, force }: CourseFlags): Promise<void> {
	requireFileType(path, "html");
	requireNoOverwrite(path, force === true);
	const page = makeCoursePage(course, { areAnswersOff: answersOff === true || areAnswersOff() });
	await writeOutputFile(path, (sink) => sink.write(page));
}

async function courseCommand(file: string, flags: CourseFlags, terminal: Terminal): Promise<ExitCode> {
	const { json, page, answersOff } = flags;
	if (answersOff === true && page === undefined) throw new QuorateError("usage", "--answers-off needs --page");
	const course = readCourseFile(file, file);
	const { id, title, edition, items } = viewCourse(course, "en");
	const findings = [...findUnusableItems(course), ...course.lessons.flatMap(checkSavedLesson), ...review(course)];
	const hasErrors = findings.some(({ severity }) => severity === "error");
	if (page !== undefined && !hasErrors) {
		findings.push(...reviewCoursePage(course));
		await savePage(course, page, flags);
	}
	if (json === true) terminal.line(printableJson({ id, title, edition, items, findings }));
	else {
		terminal.line(`${printable(title)}, edition ${edition}`);
		for (const [index, item] of items.entries()) {
			const origin = `${isBuiltIn(item) ? "built-in " : ""}${item.kind} ${item.id}`;
			const opening = item.opens === undefined ? "" : `, opens on ${formatDeadline(item.opens)}`;
			terminal.line(`${index + 1}. ${printable(item.title)} (${origin})${opening}`);
		}
		for (const { severity, message } of findings) terminal.line(`${severity}: ${printable(message)}`);
	}
	if (page !== undefined) terminal.note(hasErrors ? "The page was not saved." : `Saved as ${page}`);
	return hasErrors ? exitCodes.usage : exitCodes.ok;
}
