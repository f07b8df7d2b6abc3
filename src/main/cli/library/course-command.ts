/** `quorate course`: checks a course file, and lists its material. */

import { type Course, contentOf } from "../../../application/course/course.ts";
import type { CourseFinding } from "../../../application/course/course-review.ts";
import { registry } from "../../../os/registry.ts";
import { isBuiltIn, review } from "../../course/make-course.ts";
import { describeFileProblem } from "../../run/catalog-folders.ts";
import { readCourseFile, viewCourse } from "../../run/course-catalog.ts";
import { compile } from "../../run/lab-catalog.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { printable, printableJson } from "../format.ts";
import type { Terminal } from "../terminal.ts";

interface CourseFlags {
	readonly json?: boolean;
}

export function addCourseCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("course")
		.argument("<file>", "course file")
		.description("check a course file, and list its lessons, labs and assignments")
		.option("--json", "print JSON")
		.action((file: string, flags: CourseFlags) => finish(courseCommand(file, flags, terminal)));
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

function courseCommand(file: string, { json }: CourseFlags, terminal: Terminal): ExitCode {
	const course = readCourseFile(file, file);
	const { id, title, edition, items } = viewCourse(course, "en");
	const findings = [...findUnusableItems(course), ...review(course)];
	if (json === true) terminal.line(printableJson({ id, title, edition, items, findings }));
	else {
		terminal.line(`${printable(title)}, edition ${edition}`);
		for (const [index, item] of items.entries())
			terminal.line(
				`${index + 1}. ${printable(item.title)} (${isBuiltIn(item) ? "built-in " : ""}${item.kind} ${item.id})`,
			);
		for (const { severity, message } of findings) terminal.line(`${severity}: ${printable(message)}`);
	}
	return findings.some(({ severity }) => severity === "error") ? exitCodes.usage : exitCodes.ok;
}
