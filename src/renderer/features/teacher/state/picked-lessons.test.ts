import { describe, expect, it } from "vitest";
import { addPickedFiles, noPickedLessons, type PickedLessons, removePickedLesson } from "./picked-lessons.ts";

const lesson = (title: string, body = ""): Record<string, string> => ({
	"lesson.md": `---\r\ntitle: ${title}\r\n---\r\n${body}`,
});

function pick(selections: readonly Record<string, string>[], start = noPickedLessons): PickedLessons {
	const toFiles = (selection: Record<string, string>) =>
		Object.entries(selection).map(([fileName, text]) => ({ fileName, text }));
	return selections.reduce((picked, selection) => addPickedFiles(picked, toFiles(selection), []), start);
}

describe("picked lessons", () => {
	it("keeps files of the same name apart for each lesson", () => {
		const { lessons } = pick([
			{ ...lesson("Lock"), "lab.yaml": "lock lab", "judge.js": "lock judge" },
			{ ...lesson('"Queue: part 1"'), "lab.yaml": "queue lab" },
		]);
		expect(lessons.map(({ id, title, labFiles }) => [id, title, labFiles])).toEqual([
			["lesson", "Lock", { "lab.yaml": "lock lab", "judge.js": "lock judge" }],
			["lesson-2", "Queue: part 1", { "lab.yaml": "queue lab" }],
		]);
	});

	it("gives files without a lesson to the latest one, or to the first that follows", () => {
		const { lessons } = pick([{ "lab.yaml": "early" }, lesson("Lock"), lesson("Queue"), { "judge.js": "late" }]);
		expect(lessons.map(({ labFiles }) => labFiles)).toEqual([{ "lab.yaml": "early" }, { "judge.js": "late" }]);
	});

	it("keeps the files of a revised lesson, and forgets those of a removed one", () => {
		const revised = pick([{ ...lesson("Lock"), "lab.yaml": "lab" }, lesson("Lock", "revised")]);
		expect(revised.lessons).toMatchObject([
			{ id: "lesson", text: expect.stringContaining("revised"), labFiles: { "lab.yaml": "lab" } },
		]);
		const { lessons } = pick([{ "judge.js": "judge" }, lesson("Queue")], removePickedLesson(revised, "lesson"));
		expect(lessons.map(({ labFiles }) => labFiles)).toEqual([{ "judge.js": "judge" }]);
	});
});
