/** Photos, screenshots and drawings on their way from a lesson's folder to students. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { updateLesson } from "../../../src/main/lab-service/editor/lesson-files.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { readLesson, readListedLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readDocument } from "../../../src/main/teaching/lesson-catalog/lesson-documents.ts";
import { courseJson } from "../../../src/teaching/course/course.ts";
import { base64Of, pictureLimits } from "../../../src/teaching/lesson/pictures/pictures.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { trustingTester } from "../../support/teaching/assignment.ts";
import { CourseAuthor } from "../../support/teaching/course.ts";
import {
	describePicture,
	jpegSegment,
	place,
	pngChunk,
	quarters,
	uprightQuarters,
	withMetadata,
} from "../../support/teaching/pictures.ts";
import { TempFolder } from "../../support/temp-folder.ts";

let folder: TempFolder;
let author: CourseAuthor;
beforeEach(() => {
	folder = new TempFolder();
	author = new CourseAuthor(folder.file("teacher"));
});
afterEach(() => folder.remove());

const pathOf = (name: string): string => folder.file(`teacher/lessons/board/${name}`);
const question = (id: string, text: string): string => `:::choice{#${id}}\n${text}\n\n- [x] yes\n- [ ] no\n:::\n`;
const head = "---\ntitle: Board\nsummary: S\nlab: ping\n---\n\n## Look\n\n";

function take(files: { readonly [name: string]: Uint8Array }) {
	const names = Object.keys(files);
	author.addLesson("board", head + question("q", names.map((name) => `![A picture](${name})`).join(" ")));
	for (const name of names) writeFileSync(pathOf(name), files[name]!);
	const { lesson, warnings } = readLesson("board", "en", author);
	const pictures = names.map((name) => Buffer.from(base64Of(lesson.pictures?.[name] ?? ""), "base64"));
	for (const picture of pictures) expect(picture.includes(place)).toBe(false);
	return { pictures, warnings: warnings.map(({ message }) => message) };
}

const small = (format: "JPEG" | "PNG" | "WEBP"): Buffer => quarters({ width: 64, height: 32, format });
const photo = withMetadata(quarters({ width: 4_000, height: 3_000, format: "JPEG", noise: 40 }), 6);
const gif = Buffer.from("R0lGODlhAQABAIAAAP///wAAACH5BAEAAAAALAAAAAABAAEAAAICRAEAOw==", "base64");
const svg = (content: string): Buffer =>
	Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"${content}<text>Größe</text></svg>`);

test("a small picture loses its metadata, and keeps every byte of its pixels and its colour profile", () => {
	const [jpeg, png, webp] = [small("JPEG"), small("PNG"), small("WEBP")];
	const profiled = Buffer.concat([
		jpeg.subarray(0, 2),
		jpegSegment(0xe2, Buffer.from("ICC_PROFILE\0")),
		jpeg.subarray(2),
	]);
	const comment = Buffer.from(`\x21\xfe\x12${place}\0\x3b`, "latin1");
	const embed = (picture: Buffer): string => `><image href="data:image/jpeg;base64,${picture.toString("base64")}"/>`;
	const { pictures, warnings } = take({
		"a.jpg": withMetadata(profiled),
		"b.png": withMetadata(png),
		"c.webp": withMetadata(webp),
		"d.gif": Buffer.concat([gif.subarray(0, -1), comment]),
		"e.svg": svg(` content="&lt;mxfile ${place}"${embed(withMetadata(jpeg))}<metadata id="m">${place}</metadata>`),
	});
	expect(warnings).toEqual([]);
	const significantBits = png.indexOf("sBIT") - 4;
	const barePng = Buffer.concat([png.subarray(0, significantBits), png.subarray(significantBits + 16)]);
	expect(pictures).toEqual([profiled, barePng, webp, gif, svg(embed(jpeg))]);
});

test.each(["JPEG", "PNG", "WEBP"] as const)("a %s is upright with each orientation", (format) => {
	const files = uprightQuarters.map((_, index) => [`p${index}.jpg`, withMetadata(small(format), index + 1)]);
	const { pictures } = take(Object.fromEntries(files));
	expect(pictures.map(describePicture)).toEqual(
		uprightQuarters.map((look, index) => `${index < 4 ? "64×32" : "32×64"} ${look}`),
	);
	expect(pictures.filter((picture) => /exif/i.test(picture.toString("latin1")))).toEqual([]);
});

test("a photo is shrunk, and a screenshot keeps its size and is drawn on white", () => {
	const screenshot = quarters({ width: 2_880, height: 1_800, format: "PNG", noise: 4 });
	const wide = quarters({ width: 8_192, height: 200, format: "PNG" });
	expect(Math.min(photo.length, screenshot.length)).toBeGreaterThan(2 * pictureLimits.fileBytes);
	const { pictures } = take({ "a.jpg": photo, "b.png": screenshot, "c.png": wide });
	expect(pictures.map(describePicture)).toEqual(["1225×1633 BRWG", "2880×1800 RGBW", "4096×100 RGBW"]);
	expect(pictures[2]?.includes("IHDR")).toBe(true);
});

test("pictures that fit only one by one share the lesson's room", () => {
	const picture = quarters({ width: 700, height: 600, format: "PNG", noise: 60 });
	expect(picture.length / pictureLimits.fileBytes).toSatisfy((share: number) => share > 0.7 && share < 1);
	const { pictures, warnings } = take({ "a.png": picture, "b.png": picture, "c.png": picture, "d.gif": gif });
	expect(warnings).toEqual([]);
	expect(pictures.slice(0, 3).map(describePicture)).toEqual(Array(3).fill("700×600 RGBW"));
});

test("each unusable file gets its reason, and the lesson opens", () => {
	const huge = Buffer.from(small("PNG"));
	huge.writeUInt32BE(3_000_000, 16);
	const heic = Buffer.from("\0\0\0\x18ftypheic\0\0\0\0mif1heic", "latin1");
	const png = small("PNG");
	const frames = pngChunk("acTL", Buffer.of(0, 0, 0, 2, 0, 0, 0, 0));
	const animation = Buffer.concat([
		png.subarray(0, 33),
		frames,
		pngChunk("fdAT", Buffer.alloc(2_000_000)),
		png.subarray(33),
	]);
	const truncated = [small("JPEG"), png, small("WEBP"), gif, svg(">"), photo].map((bytes) => bytes.subarray(0, -25));
	const files = [huge, heic, animation, ...truncated].map((bytes, index) => [`p${index}.png`, bytes]);
	const reasons = [/limit is 65 megapixels/, /HEIC/, /larger than 1 MB/, ...truncated.map(() => /incomplete/), /HEIC/];
	const { warnings } = take({ ...Object.fromEntries(files), "IMG_1.HEIC": heic });
	expect(warnings).toEqual(reasons.map((reason) => expect.stringMatching(reason)));
});

test("a photo makes no new edition, and the editor leaves its original alone", async () => {
	const [picture] = take({ "a.jpg": photo }).pictures;
	expect([author.publish().edition, author.publish().edition]).toEqual([1, 1]);
	// Other metadata makes it another file for the cache.
	writeFileSync(pathOf("a.jpg"), Buffer.concat([photo, Buffer.from("more")]));
	expect(author.publish().edition).toBe(1);
	const { files, base } = readDocument({ kind: "library", id: "board", library: author.library });
	expect(picture?.equals(files[0]!.bytes)).toBe(true);
	const library = { folder: author.library } as Parameters<typeof updateLesson>[0];
	expect((await updateLesson(library, base!, { "a.jpg": picture! })).conflicts).toEqual([]);
	expect(readFileSync(pathOf("a.jpg")).length).toBe(photo.length + 4);
});

test("the editor replaces a picture that had metadata without a conflict", async () => {
	take({ "a.jpg": withMetadata(small("JPEG")) });
	const { base } = readDocument({ kind: "library", id: "board", library: author.library });
	const library = { folder: author.library } as Parameters<typeof updateLesson>[0];
	expect((await updateLesson(library, base!, { "a.jpg": gif })).conflicts).toEqual([]);
	expect(readFileSync(pathOf("a.jpg"))).toEqual(gif);
});

test.each(["gone.png", "https://example.org/a.png", "my ring.png"])(
	"an assignment is refused if its part of the lesson shows %s",
	async (address) => {
		author.addLesson(
			"board",
			head + question("first", "Type `![a](b.png)`") + question("second", `![A ring](${address})`),
		);
		const text = readListedLessonText("board", "en", author);
		const assign = (questions: readonly string[]) =>
			makeAssignment(
				{ title: "T", seeds: 1, points: {}, lessons: [{ text, isOpen: false, questions }] },
				trustingTester,
			);
		await expect(assign([])).rejects.toThrow(/“Board”, at !\[A ring\]/);
		expect((await assign(["first"])).parts).toHaveLength(1);
	},
);

test("a course has its lessons' warnings, and is not saved without a picture", () => {
	take({ "a.gif": gif });
	author.write("lessons/board", { "lesson.de.md": `${head}Es sind $n^2$.\n` });
	expect(author.check()).toEqual([expect.stringMatching(/^warning: .*\(de\), line 9: the dollar/)]);
	author.publish();
	rmSync(pathOf("a.gif"));
	expect(author.check().map((finding) => finding.split(":")[0])).toEqual(["error", "warning"]);
	expect(() => author.publish()).toThrow(/no file a.gif/);
});

test("a saved course that lacks a picture still works, with warnings", async () => {
	author.addLesson("board", `${head}It is $n^2$.\n`);
	writeFileSync(folder.file("old.course.json"), courseJson(author.publish()).replace("It is", "![A ring](ring.png)"));
	const { out, code } = await runCli(["course", folder.file("old.course.json")]);
	expect(out).toMatch(/warning: .*ring.png is missing\nwarning: .*dollar signs/);
	expect(code).toBe(0);
});
