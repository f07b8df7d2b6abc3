/** `quorate course`: checks a course file, lists its material, and saves it as a web page or a SCORM package. */

import { compile } from "../../../engine/run/lab-text.ts";
import { registry } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { formatDeadline } from "../../../teaching/assignment/deadline.ts";
import { type Course, contentOf } from "../../../teaching/course/course.ts";
import type { CourseFinding } from "../../../teaching/course/course-review.ts";
import { checkSavedLesson } from "../../../teaching/course/lesson-findings.ts";
import { platformAdvice, platformSettings } from "../../../teaching/course/platform-setup.ts";
import { requireAnswersOn } from "../../catalog/answer-policy.ts";
import { describeFileProblem } from "../../catalog/catalog-folders.ts";
import { readCourseFile, viewCourse } from "../../catalog/course-catalog.ts";
import { requireFileType } from "../../files/file-type.ts";
import { writeOutputFile } from "../../files/output-file.ts";
import { makeCourseDownload, reviewCoursePage } from "../../teaching/course/course-page.ts";
import { isBuiltIn, review } from "../../teaching/course/make-course.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { printable } from "../format.ts";
import { requireNoOverwrite } from "../output-file.ts";
import type { Terminal } from "../terminal.ts";

interface CourseFlags {
	readonly json?: boolean;
	readonly page?: string;
	readonly scorm?: string;
	readonly completion?: boolean;
	readonly withAnswers?: boolean;
	readonly answersOff?: boolean;
	readonly force?: boolean;
}

export function addCourseCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("course")
		.argument("<file>", "course file")
		.description("check a course file, and list its lessons, labs and assignments")
		.option("--page <file>", "save Quorate with this course inside, as one web page")
		.option("--scorm <file>", "save that page as a SCORM 2004 package")
		.option("--completion", "the package tells the platform when a student has finished")
		.option("--with-answers", "include the answers and tools for teachers in the page or package")
		.option("--answers-off", "leave them out, which is the default")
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

function checkFlags({ page, scorm, completion, withAnswers, answersOff }: CourseFlags): void {
	if (page !== undefined && scorm !== undefined) throw new QuorateError("usage", "Use either --page or --scorm");
	if (completion === true && scorm === undefined) throw new QuorateError("usage", "--completion needs --scorm");
	if (withAnswers && answersOff) throw new QuorateError("usage", "Use either --with-answers or --answers-off");
	if ((withAnswers || answersOff) && (page ?? scorm) === undefined)
		throw new QuorateError("usage", `${withAnswers ? "--with-answers" : "--answers-off"} needs --page or --scorm`);
	if (withAnswers) requireAnswersOn();
}

async function savePage(course: Course, path: string, flags: CourseFlags): Promise<void> {
	const { scorm, completion, withAnswers, force } = flags;
	requireFileType(path, scorm === undefined ? "html" : "zip");
	requireNoOverwrite(path, force === true);
	const platform = scorm === undefined ? undefined : { reportsCompletion: completion === true };
	const { bytes } = makeCourseDownload(course, { areAnswersOff: withAnswers !== true, platform });
	await writeOutputFile(path, (sink) => sink.write(bytes));
}

function describePlatformSetup(): string {
	const settings = platformSettings.map(
		([section, label, value, reason]) => `  ${section} > ${label}: ${value}. ${reason}`,
	);
	return ["", platformAdvice.upload, ...settings, ...platformAdvice.notes].join("\n");
}

async function courseCommand(file: string, flags: CourseFlags, terminal: Terminal): Promise<ExitCode> {
	checkFlags(flags);
	const { json, page, scorm } = flags;
	const output = page ?? scorm;
	const course = readCourseFile(file, file);
	const { id, title, edition, items } = viewCourse(course, "en");
	const findings = [...findUnusableItems(course), ...course.lessons.flatMap(checkSavedLesson), ...review(course)];
	const hasErrors = findings.some(({ severity }) => severity === "error");
	if (output !== undefined && !hasErrors) {
		findings.push(...reviewCoursePage(course));
		await savePage(course, output, flags);
	}
	if (json === true) terminal.line(JSON.stringify({ id, title, edition, items, findings }));
	else {
		terminal.line(`${printable(title)}, edition ${edition}`);
		for (const [index, item] of items.entries()) {
			const origin = `${isBuiltIn(item) ? "built-in " : ""}${item.kind} ${item.id}`;
			const opening = item.opens === undefined ? "" : `, opens on ${formatDeadline(item.opens)}`;
			terminal.line(`${index + 1}. ${printable(item.title)} (${origin})${opening}`);
		}
		for (const { severity, message } of findings) terminal.line(`${severity}: ${printable(message)}`);
	}
	const noun = scorm === undefined ? "page" : "package";
	if (output !== undefined) terminal.note(hasErrors ? `The ${noun} was not saved.` : `Saved as ${output}`);
	if (scorm !== undefined && !hasErrors) terminal.note(describePlatformSetup());
	return hasErrors ? exitCodes.usage : exitCodes.ok;
}
