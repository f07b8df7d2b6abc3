import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { readLessonFile } from "../../../../test/support/teaching/read-lesson-file.ts";
import { listLessons, readLesson } from "./lesson-catalog.ts";

let folder: string;

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-lessons-"));
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

const lessonText = (title: string, frontMatter = ""): string => `---
title: ${title}
summary: A sentence.
lab: ping
${frontMatter}---

## A step

:::choice{#easy}
Yes?

- [x] Yes
- [ ] No
:::
`;

function write(path: string, content: string | Uint8Array): string {
	const fullPath = join(folder, path);
	mkdirSync(join(fullPath, ".."), { recursive: true });
	writeFileSync(fullPath, content);
	return fullPath;
}

describe("lesson catalog", () => {
	test("lists lessons by number, in the requested language or else in English", () => {
		write("b/lesson.md", lessonText("Second", "number: 2\n"));
		write("b/lesson.de.md", lessonText("Zweite", "number: 2\n"));
		write("a/lesson.md", lessonText("Without a number"));
		write("c/lesson.md", lessonText("First", "number: 1\n"));
		const titles = (language: string) =>
			listLessons(language, { folder }).lessons.map((lesson) => `${lesson.language} ${lesson.title}`);
		expect(titles("en")).toEqual(["en First", "en Second", "en Without a number"]);
		expect(titles("de-AT")).toEqual(["en First", "de Zweite", "en Without a number"]);
		expect(listLessons("en", { folder }).lessons.map(({ lab }) => lab)).toEqual(["ping", "ping", "ping"]);
		expect(readLesson("b", "de", { folder }).lesson.title).toBe("Zweite");
	});

	test("reports an invalid lesson and still lists the others", () => {
		write("good/lesson.md", lessonText("Good"));
		write("bad/lesson.md", lessonText("Bad", "minuets: 5\n"));
		const { lessons, invalid } = listLessons("en", { folder });
		expect(lessons.map(({ id }) => id)).toEqual(["good"]);
		expect(invalid).toEqual([
			{
				file: join("resources", "lessons", "bad", "lesson.md"),
				problem: expect.stringContaining('5:1: unknown key "minuets"; did you mean minutes?'),
			},
		]);
	});

	test("resolves a review question from an earlier lesson", () => {
		write("old/lesson.md", lessonText("Old"));
		write("new/lesson.md", lessonText("New", "repeats: old easy\n"));
		expect(readLesson("new", "en", { folder }).lesson.earlier).toMatchObject({
			lesson: "old",
			title: "Old",
			question: { kind: "choice", id: "easy" },
		});
		write("new/lesson.md", lessonText("New", "repeats: old esay\n"));
		expect(() => readLesson("new", "en", { folder })).toThrow(
			"old has no question esay that can be asked without a run; did you mean easy?",
		);
		expect(() => readLesson("odl", "en", { folder })).toThrow('Lesson not found: "odl"; did you mean old?');
	});
});

test("a lesson file can be UTF-16, and a binary or missing file is rejected", () => {
	const utf16 = new Uint8Array(
		new Uint16Array([...`\ufeff${lessonText("Größe")}`].map((character) => character.charCodeAt(0))).buffer,
	);
	expect(readLessonFile(write("mine/lesson.md", utf16)).lesson).toMatchObject({ id: "mine", title: "Größe" });
	expect(() => readLessonFile(write("x.md", new Uint8Array([0x50, 0x4b, 3, 4, 0])))).toThrow(
		"a word processor document",
	);
	expect(() => readLessonFile(join(folder, "none.md"))).toThrow("cannot be read");
});
