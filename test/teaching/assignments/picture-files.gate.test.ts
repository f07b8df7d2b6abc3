// Also runs under Wine.
/** How a lesson's pictures are found, checked and stored, whatever their names. */
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { encode } from "fast-png";
import { strFromU8, unzipSync } from "fflate";
import { afterEach, beforeEach, expect, test } from "vitest";
import { updateLesson } from "../../../src/main/lab-service/editor/lesson-files.ts";
import { loadAssignedLessons } from "../../../src/main/lab-service/marking/assignments.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import {
	parseWithLabs,
	readLesson,
	readListedLessonText,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readDocument } from "../../../src/main/teaching/lesson-catalog/lesson-documents.ts";
import { exportLessons } from "../../../src/main/teaching/lesson-export/export-lessons.ts";
import { courseJson } from "../../../src/teaching/course/course.ts";
import { loadPictures } from "../../../src/teaching/lesson/pictures/load-pictures.ts";
import { base64Of, picturesSchema, textsIn, toDataUrl } from "../../../src/teaching/lesson/pictures/pictures.ts";
import { allTokensOf } from "../../../src/teaching/lesson/text/markdown-tokens.ts";
import { testNeeding } from "../../support/system-needs.ts";
import { trustingTester } from "../../support/teaching/assignment.ts";
import { CourseAuthor } from "../../support/teaching/course.ts";
import { brokenSvgs, displayedSvgs } from "../../support/teaching/svg-samples.ts";
import { TempFolder } from "../../support/temp-folder.ts";

let folder: TempFolder;
let author: CourseAuthor;
beforeEach(() => {
	folder = new TempFolder();
	author = new CourseAuthor(folder.file("teacher"));
});
afterEach(() => folder.remove());

const png = (width = 1): Uint8Array => encode({ width, height: 1, channels: 1, data: new Uint8Array(width) });
const pathOf = (name: string): string => folder.file(`teacher/lessons/board/${name}`);
const lessonWith = (text: string): string =>
	`---\ntitle: Board\nsummary: S\nlab: ping\n---\n\n## Look\n\n:::choice{#q}\n${text}\n\n- [x] yes\n- [ ] no\n:::\n`;
const warningsOf = ({ warnings }: ReturnType<typeof readLesson>) => warnings.map(({ message }) => message);
const library = () => ({ folder: author.library }) as Parameters<typeof updateLesson>[0];

function addLesson(text: string, names: readonly string[]): ReturnType<typeof readLesson> {
	author.addLesson("board", lessonWith(text));
	for (const [index, name] of names.entries()) {
		mkdirSync(dirname(pathOf(name)), { recursive: true });
		writeFileSync(pathOf(name), png(index + 1));
	}
	return readLesson("board", "en", author);
}

/** The pictures of a lesson's texts, looked up as release 0.6.0 does. */
function displayedBy060(content: unknown, pictures: unknown): readonly (string | undefined)[] {
	const stored = picturesSchema.parse(pictures);
	return textsIn(content)
		.flatMap(allTokensOf)
		.flatMap((token) => (token.type === "image" ? [stored[decodeURIComponent(token.href).replace(/^\.\//, "")]] : []));
}

test.each([
	["Screenshot at 9.41.07\u202fAM.png", "<Screenshot at 9.41.07\u202fAM.png>"],
	["Screenshot at 9.41.07\u202fAM.png", "<Screenshot at 9.41.07 AM.png>"],
	["Screenshot at 9.41.07\u202fAM.png", "Screenshot%20at%209.41.07%E2%80%AFAM.png"],
	["Capture d’e\u0301cran.png", "<Capture d'écran.png>"],
	["Übung/Größe.png", "U\u0308bung/Gro\u0308ße.png"],
	["图片/环 😀.png", "<图片/环 😀.png>"],
	["می\u200cشود.png", "می\u200cشود.png"],
	["ring [v2] (1) & more #3.png", "<ring [v2] (1) & more #3.png>"],
	["ring(1.png", "ring\\(1.png"],
	["ring_1.png", "ring\\_1.png"],
	["100%.png", "100%.png"],
	["my%20ring.png", "my%20ring.png"],
	["Images/RING.PNG", "images/ring.png"],
	["images/a.png", './images/a.png "Title"'],
	["images/week 1/a.png", "<.\\images\\week 1\\a.png>"],
	["at 12_30.png", "<at 12:30.png>"],
	[`${"long".repeat(30)}.png`, `${"long".repeat(30)}.png`],
])("the file %j is found as %j, and the editor saves no copy of it", async (name, address) => {
	const parsed = addLesson(`![A ring](${address})`, [name]);
	expect(warningsOf(parsed)).toEqual([]);
	expect(displayedBy060(parsed.lesson.steps, parsed.lesson.pictures)).toEqual([toDataUrl(png())]);
	const { files, base } = readDocument({ kind: "library", id: "board", library: author.library });
	const before = readdirSync(pathOf("."), { recursive: true });
	expect(files).toHaveLength(1);
	await updateLesson(library(), base!, { [files[0]!.name]: png(9) });
	expect(readdirSync(pathOf("."), { recursive: true })).toEqual(before);
	expect(Object.values(readLesson("board", "en", author).lesson.pictures!)).toEqual([toDataUrl(png(9))]);
});

test("namesakes in different folders reach assignments, courses and exports", async () => {
	const parsed = addLesson("![A](a.png) ![B](b/a.png) ![C](c/a.png)", ["a.png", "b/a.png", "c/a.png"]);
	const urls = [1, 2, 3].map((width) => toDataUrl(png(width)));
	const lessons = [{ text: readListedLessonText("board", "en", author), isOpen: false, questions: [] }];
	const [part] = (await makeAssignment({ title: "T", seeds: 1, points: {}, lessons }, trustingTester)).assignment.parts;
	expect(displayedBy060(part?.cases, part?.pictures)).toEqual(urls);
	const documents = [
		courseJson(author.publish()),
		strFromU8(exportLessons([parsed], "page")),
		strFromU8(exportLessons([parsed], "moodle")),
		Object.values(unzipSync(exportLessons([parsed], "qti")))
			.map((file) => Buffer.from(file).toString("base64"))
			.join(),
	];
	for (const document of documents) for (const url of urls) expect(document).toContain(base64Of(url));
});

test("addresses that earlier releases resolve, and those in code, stay as they are written", () => {
	const text = "![A](./a%20b.png) ![B](<e\u0301.png>) `![C](c/a.png)`";
	const { lesson } = addLesson(text, ["a b.png", "e\u0301.png", "c/a.png"]);
	expect(lesson.steps[0]?.blocks[0]).toMatchObject({ text });
});

testNeeding("junctions", "a linked subfolder is neither read nor written", async () => {
	addLesson("![A](images/a.png)", ["../../outside/a.png"]);
	symlinkSync(folder.file("teacher/outside"), pathOf("images"), "junction");
	expect(warningsOf(readLesson("board", "en", author))).toEqual([expect.stringMatching(/no file images\/a.png/)]);
	const saving = updateLesson(library(), { lesson: "board", versions: {} }, { "images/b.png": png() });
	await expect(saving).rejects.toThrow(/images is a link/);
});

test("a picked picture is found without its folder, unless it has a namesake", () => {
	const text = lessonWith("![A](<images/at 9 AM.png>) ![B](b/x.png) ![C](c/x.png)");
	const pictureFiles = { "at 9\u202fAM.png": png(), "x.png": png(2) };
	const [picked] = loadAssignedLessons([{ lesson: "own", text, pictureFiles, questions: [] }], author.library);
	const parsed = parseWithLabs(picked!.text);
	expect(Object.values(parsed.lesson.pictures!)).toEqual([toDataUrl(png())]);
	expect(warningsOf(parsed)).toEqual(Array(2).fill(expect.stringMatching(/b\/x.png and c\/x.png have the same/)));
});

const problemOf = (svg: string | Buffer) =>
	loadPictures("![A](a.svg)", { "a.svg": Buffer.from(svg) }).problems.get("a.svg");

test.each(Object.entries(displayedSvgs))("an SVG with %s is accepted", (_, svg) => {
	expect(problemOf(svg)).toBeUndefined();
});

test.each(Object.entries(brokenSvgs))("an SVG with %s is reported", (_, svg) => {
	expect(problemOf(svg)).toMatch(/^a.svg (is not valid XML|is not UTF-8|needs xmlns)/);
});

test("a saved file with a broken SVG is still valid", () => {
	const url = toDataUrl(Buffer.from(brokenSvgs["an entity of HTML"]!));
	expect(picturesSchema.safeParse({ "a.svg": url }).success).toBe(true);
});
