/** Tests reading and exporting a lesson with a `program` block. */
import { afterAll, expect, test } from "vitest";
import { loadAssignedLessons } from "../../../src/main/lab-service/marking/assignments.ts";
import {
	listLessons,
	parseWithLabs,
	readNamedLessonText,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readExercise } from "../../../src/main/teaching/lesson-catalog/lesson-exercise.ts";
import { exportLessons } from "../../../src/main/teaching/lesson-export/export-lessons.ts";
import { detachFiles } from "../../../src/shared/program/attached-files.ts";
import { programBlocksOf } from "../../../src/teaching/lesson/exercise.ts";
import { fillPlaceholders } from "../../../src/teaching/lesson/text/lesson-text.ts";
import { counterCode, exerciseFiles, writeExercise } from "../../support/teaching/exercise.ts";
import { readLessonFile } from "../../support/teaching/read-lesson-file.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const library = new TempFolder();
afterAll(() => library.remove());

const write = (changes: Parameters<typeof writeExercise>[1] = {}): string =>
	writeExercise(library.file("lessons"), changes);
const editLesson = (original: string, replacement: string) => ({
	"lesson.md": exerciseFiles["lesson.md"].replace(original, replacement),
});

test("the lesson carries its lab with the starter code and the judge, but not the solution", () => {
	const { lesson, solutions } = readLessonFile(write());
	expect(programBlocksOf(lesson.steps)).toMatchObject([
		{ id: "counter", lab: "lab-yaml", file: "counter.js", hints: ["Use the disk."], feedback: "Well done." },
	]);
	expect([...detachFiles(lesson.labs?.["lab-yaml"] ?? "").files.keys()]).toEqual(["counter.js", "judge.js"]);
	expect(JSON.stringify(lesson)).not.toContain("secret");
	expect(solutions.get("counter")?.[0]?.code).toBe(counterCode.solution);
});

test("files that are picked in the window give the same lesson as its folder", () => {
	const { "lesson.md": text, ...labFiles } = exerciseFiles;
	const [picked] = loadAssignedLessons([{ lesson: "rising", text, labFiles, questions: [] }], library.path);
	expect(picked && parseWithLabs(picked.text)).toEqual(readLessonFile(write()));
});

test("picked programs that differ only in their folder are refused", () => {
	const { "lesson.md": text, ...files } = exerciseFiles;
	const labFiles = {
		...files,
		"judge.js": `import "./util.js";\nimport "./lib/util.js";\n${files["judge.js"]}`,
		"util.js": "",
	};
	expect(() => loadAssignedLessons([{ lesson: "rising", text, labFiles, questions: [] }], library.path)).toThrow(
		/same name.*lib\/util.js/,
	);
});

test("the folder of a lesson stands for its file", () => {
	const path = write();
	expect(readNamedLessonText(library.file("lessons/rising"), library.path)).toEqual(
		readNamedLessonText(path, library.path),
	);
	expect(() => readNamedLessonText(library.file("lessons"), library.path)).toThrow("it is a folder");
});

test("an exercise that was saved as UTF-16 with CRLF has the same starter code and solution", () => {
	const resave = (text: string): Uint8Array => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");
	const path = write(Object.fromEntries(Object.entries(exerciseFiles).map(([name, text]) => [name, resave(text)])));
	expect([readExercise(path, library.path).starter, readLessonFile(path).solutions.get("counter")?.[0]?.code]).toEqual([
		counterCode.starter,
		counterCode.solution,
	]);
});

test.each([
	[
		editLesson("file=counter.js", "file=countr.js"),
		/lesson.md:9:\d+: the lab runs no file countr.js; did you mean counter.js\?$/m,
	],
	[editLesson("solution.js", "missing.js"), "expected the file missing.js beside the lesson"],
	[editLesson("solution.js", "Judge.js"), "so students would get it"],
	[editLesson("solution.js", "../solution.js"), "expected a file beside the lesson"],
	[editLesson("lab: lab.yaml", "lab: ping"), "an exercise needs a lab of your own"],
	[editLesson("## Afterwards", "::run[Start]{until=1s}\n\n## Afterwards"), ":::program or :::design has no other"],
	[editLesson("That is all.", "That is {crashes}."), "there is no value before the first run"],
	[{ "counter.js": counterCode.broken }, /counter.js:3/],
])("an invalid exercise is rejected with its cause (%#)", (changes, message) => {
	expect(() => readLessonFile(write(changes))).toThrow(message);
});

test("braces in the code of an exercise are shown as typed", () => {
	const code = "```js\nreturn { value: 1 };\n\n// {a} `b`\n```";
	const { lesson } = readLessonFile(write(editLesson("That is all.", code)));
	const texts = lesson.steps.flatMap(({ blocks }) =>
		blocks.flatMap((block) => ("text" in block ? [fillPlaceholders(block.text, () => "?")] : [])),
	);
	expect(texts).toEqual(["Answer `next` with `{ value }`.", code]);
});

test("an exercise is found by its name in the library, and is listed as an exercise", () => {
	write();
	expect(readExercise("rising", library.path)).toMatchObject({
		file: "counter.js",
		description: "Answer `next` with `{ value }`.",
	});
	expect(listLessons("en", { folder: library.file("none"), library: library.path }).lessons[0]).toMatchObject({
		id: "rising",
		isOwn: true,
		isExercise: true,
	});
	expect(() => readExercise("risin", library.path)).toThrow(/Exercise not found.*rising/);
	expect(() => readExercise("rising#other", library.path)).toThrow("rising#counter");
	expect(() => readExercise("quorum", library.path)).toThrow("has no program to write");
});

test("the teacher page names the program's file, and a question bank refuses a lesson with only a program", () => {
	const parsed = readLessonFile(write());
	const page = new TextDecoder().decode(exportLessons([parsed], "page"));
	expect(page).toContain("<code>{ value }</code>");
	expect(page).toContain("<code>counter.js</code>");
	expect(() => exportLessons([parsed], "moodle")).toThrow("no question to export");
});
