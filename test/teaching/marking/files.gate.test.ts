// Also runs under Wine.
import { readdirSync } from "node:fs";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { QuorateError } from "../../../src/shared/errors.ts";
import { parseUploader } from "../../../src/teaching/marking/platform-names.ts";
import { buildHandIn, Course, moodlePath, pool } from "./course.ts";

const sampleHandIn = buildHandIn("Student 1");

test("every file gets a status based on its content, including files in nested archives", async () => {
	const course = new Course();
	const entries = {
		[moodlePath("Student 1", 1, "w.zip")]: zipSync({
			"why?.txt": sampleHandIn,
			"../weak": buildHandIn("Student 1", { who: "1" }),
		}),
		[moodlePath("Student 2", 2, "w.zip")]: Buffer.from("broken"),
		[moodlePath("Student 3", 3, "essay.docx")]: zipSync({ "[Content_Types].xml": Buffer.from("x") }),
		[moodlePath("Student 4", 4, "deep.zip")]: [1, 2, 3, 4].reduce((inner) => zipSync({ "a.zip": inner }), sampleHandIn),
		"__MACOSX/._a.quorate": Buffer.from("x"),
	};
	course.write("class.zip", zipSync(entries));
	expect(await course.mark({ input: "class.zip" })).toContain(
		"6 files (1 marked, 1 superseded, 2 unreadable, 2 skipped)",
	);
	expect(course.columns(["name", "points", "status"])).toEqual([
		"Student 1|4|marked",
		...[2, 3, 4].map((id) => `Student ${id}||unreadable`),
	]);
	expect(course.pages()[0]).toContain("4 of 10 points");
});

test("a junk file is no student, but an unreadable one holds back the 0 of its possible author", async () => {
	const course = new Course({ "a.quorate": sampleHandIn, "junk.quorate": "junk", "old.tar": "junk", "a.txt": "junk" });
	const roster = course.write("list.csv", "name\nStudent 1\nStudent 2");
	const printed = await course.mark({ roster, missing: "zero" });
	expect(printed).toContain("2 students (1 marked, 1 no submission)");
	expect(printed).toContain("4 files (1 marked, 2 unreadable, 1 skipped)");
	expect(course.columns(["name", "points"])).toContain("Student 2|");
	expect(await course.mark({ set: ["junk.quorate=1"] })).toContain("3 students (");
});

test("UTF-8 entry names are read correctly even if the ZIP archive's UTF-8 flag is not set", async () => {
	const archive = Buffer.from(zipSync({ "Élève.quorate": sampleHandIn }));
	archive.writeUInt16LE(0, archive.lastIndexOf("PK\u0001\u0002") + 8);
	const course = new Course({ "a.zip": archive });
	await course.mark();
	expect(course.columns(["file"])).toEqual(["a.zip/Élève.quorate"]);
});

test("an archive with too many entries is rejected without affecting other files", async () => {
	const archive = Buffer.from(zipSync({ a: sampleHandIn }));
	archive.writeUInt16LE(21_000, archive.length - 12);
	const course = new Course({ "big.zip": archive, "a.quorate": sampleHandIn });
	await expect(course.mark({ input: "in/big.zip" })).rejects.toThrow("21000 entries, and the limit is 20000");
	expect(readdirSync(course.file("marks"))).toEqual([]);
	expect(await course.mark()).toContain("2 files (1 marked, 1 unreadable)");
});

test("a hand-in that hit a resource limit is retried in the next run, but a marked hand-in is not marked again", async () => {
	const course = new Course({ "a.quorate": sampleHandIn });
	let callCount = 0;
	const overloadedPool = {
		...pool,
		run: () => Promise.reject(new QuorateError("too-busy", `Too slow ${++callCount}`)),
	};
	expect(await course.mark({}, overloadedPool)).toContain("Too slow 1");
	await course.mark();
	await course.mark({}, overloadedPool);
	expect([callCount, course.columns(["points"]), course.pages().length]).toEqual([1, ["4"], 1]);
});

test("merging reports when one part of a split marking job is missing, and marking a folder without hand-ins is rejected", async () => {
	const course = new Course({
		"a.quorate": sampleHandIn,
		"b.quorate": buildHandIn("Student 2"),
		"other/notes.txt": "x",
	});
	await course.mark({ part: "1/2" });
	expect(await course.mark({ merge: true })).toMatch(/WAITING b\.quorate.*1 marked, 1 waiting.*a part is missing/s);
	await expect(course.mark({ input: "in/other" })).rejects.toThrow("No hand-ins");
});

test.each([
	["Student 1_12_assignsubmission_file_/x.quorate", "12"],
	["Student 1_12_assignsubmission_file_x_13_assignsubmission_file_.quorate", "12"],
	["student_LATE_7_99_a_1_2_.quorate", "7"],
	["student_7_text.html", "7"],
	["anon_12345_99_a.quorate", undefined],
	["week_3_2024_class/a.quorate", undefined],
])("the uploader id parsed from the path %s is %s", (path, id) => expect(parseUploader(path)?.id).toBe(id));

test("when the input folder contains the output, the hand-ins are marked and Quorate's own files are ignored", async () => {
	const course = new Course({ "a.quorate": sampleHandIn });
	for (let run = 0; run < 2; run++)
		expect(await course.mark({ input: ".", out: "in.csv" })).toContain("1 file (1 marked)");
});

test.each(["key.json", "in/a.quorate"])(
	"an --out path that would overwrite the input file %s is rejected",
	async (out) => {
		const course = new Course({ "a.quorate": sampleHandIn });
		await expect(course.mark({ input: "in/a.quorate", out })).rejects.toThrow("would replace");
	},
);

test("a student's archive that declares too large an unpacked size is rejected before it is unpacked", async () => {
	const archive = Buffer.from(zipSync({ a: sampleHandIn, b: sampleHandIn }));
	for (const searchMethod of ["indexOf", "lastIndexOf"] as const)
		archive.writeUInt32LE(2 ** 30, archive[searchMethod]("PK\u0001\u0002") + 24);
	const course = new Course({
		[moodlePath("Student 1", 1)]: sampleHandIn,
		[moodlePath("Student 2", 2, "big.zip")]: archive,
	});
	expect(await course.mark()).toMatch(/Student 2.*unpacks to 2147483648 bytes, and the limit is 1073741824/);
	expect(course.columns(["points"])).toEqual(["4", ""]);
});

test("the share of right answers counts the students who skipped a question, and says so", async () => {
	const course = new Course({ "a.quorate": sampleHandIn, "b.quorate": buildHandIn("Student 2", { who: "" }) });
	expect(await course.mark()).toMatch(/who handed in:.*who: 1 of 2, 1 skipped\n.*why: 0 of 2, 2 to mark\n/s);
});
