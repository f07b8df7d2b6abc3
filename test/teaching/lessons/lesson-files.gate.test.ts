// Also runs under Wine.
/** Tests reading lesson files as teachers write them: with typos, with trailing spaces, or with a custom lab file. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { workerTasks } from "../../../src/main/teaching/assignment/worker-tasks.ts";
import { lessonIds, lessonsFolder, readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { parseLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";
import { createHandIn, inlineTester, pingLesson } from "../../support/teaching/assignment.ts";
import { readLessonFile } from "../../support/teaching/read-lesson-file.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

function writeLesson(text: string): string {
	writeFileSync(folder.file("lesson.md"), text);
	return folder.file("lesson.md");
}

test("a lesson that names an unknown view is rejected, and the error suggests the closest view", () => {
	expect(() => readLessonFile(writeLesson(`${pingLesson}\n::show[Logs]{view=rafft}\n`))).toThrow(
		/unknown view "rafft".*raft/,
	);
});

test.each([" \n", "  \t\r\n", "\u00a0\n"])(
	"a lesson parses to the same result when every line ends with %j",
	(lineEnd) => {
		for (const id of lessonIds().filter((_, index) => index % 10 === 0)) {
			const text = readFileSync(`${lessonsFolder()}/${id}/lesson.md`, "utf8");
			const parse = (source: string) => parseLesson({ text: source, fileName: id, id, language: "en" });
			expect(parse(text.replaceAll("\n", lineEnd))).toEqual(parse(text));
		}
	},
);

test("two trailing spaces within a paragraph are preserved as a Markdown line break", () => {
	const { lesson } = readLessonFile(writeLesson(`${pingLesson}\nOne\nTwo\n`.replaceAll("\n", "  \n")));
	expect(lesson.steps.at(-1)?.blocks.at(-1)).toEqual({ kind: "text", text: "One  \nTwo" });
});

test("a lab file in the lesson's folder is embedded in the assignment and used for marking", async () => {
	writeFileSync(folder.file("ping.yaml"), readLab("ping").text.replaceAll("server-1", "host-1"));
	const text = {
		...readLessonText(
			writeLesson(pingLesson.replace("lab: ping", "lab: ./ping.yaml").replaceAll("server-1", "host-1")),
		),
		id: "one-link",
	};
	rmSync(folder.file("ping.yaml"));
	const key = await makeAssignment(
		{ title: "Own lab", seeds: 1, points: {}, lessons: [{ text, isOpen: false, questions: [] }] },
		inlineTester,
	);
	const path = createHandIn({
		folder: folder.path,
		key,
		student: { name: "Student A", number: "" },
		answers: { cut: "cut client-1 host-1" },
	});
	const { flags, questions } = workerTasks.markHandIn({
		file: { path, file: "a", hash: "", platformId: null, name: "" },
		key,
	});
	expect([flags, questions.at(-1)?.state]).toEqual([[], "right"]);
});

test.each([
	["missing.yaml", "expected the file missing.yaml beside the lesson"],
	["../other/lab.yaml", "or a file beside the lesson"],
])("a lesson that refers to the lab file %s is rejected", (lab, message) => {
	expect(() => readLessonFile(writeLesson(pingLesson.replace("lab: ping", `lab: ${lab}`)))).toThrow(message);
});
