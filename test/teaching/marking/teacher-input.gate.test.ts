import { readdirSync, readFileSync, renameSync, rmSync, truncateSync, utimesSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { unzipSync, zipSync } from "fflate/browser";
import { describe, expect, test } from "vitest";
import { correctKeyFile, readKeyFile } from "../../../src/main/teaching/marking/key-file.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import {
	escapeCustomCell,
	escapeFormulaCell,
	escapeTextCell,
	unescapeCell,
} from "../../../src/main/teaching/marking/tables.ts";
import { deriveClassResults } from "../../../src/teaching/marking/class-results.ts";
import { emptyMark, type MarkValue } from "../../../src/teaching/marking/records.ts";
import { buildHandIn, Course, key, moodlePath, pool } from "./course.ts";

const sampleHandIn = buildHandIn("Student 1");
const handInPath = moodlePath("Student 1", 1);
const textsPath = "marks/texts.csv";
const options = { pool, onProgress: () => {}, onBug: (error: unknown) => expect.unreachable(String(error)) };
const studentTotals = (folder: MarkingFolder) =>
	deriveClassResults(folder.view().records).students.map(({ points }) => points);

async function createMarkedCourse(content = sampleHandIn): Promise<Course> {
	const course = new Course({ [handInPath]: content });
	await course.mark();
	return course;
}

describe("texts.csv, the spreadsheet in which the teacher marks free-text answers", () => {
	test("keeps points, comments and extra columns when it is saved as Windows-1252, the hand-in moves or --out changes", async () => {
		const course = await createMarkedCourse();
		course.editTexts(() => ({ points: "1,5", comment: " schön -> <b>", notes: "ask" }));
		course.write(textsPath, Buffer.from(course.read(textsPath), "latin1"));
		renameSync(course.file(`in/${handInPath}`), course.file("in/moved"));
		// Earlier releases made a folder for each --out.
		course.write("other/texts.csv", "");
		for (const out of ["other", "marks"]) {
			await course.mark({ out: `${out}.csv` });
			expect(course.columns(["points", "comment", "notes"], `${out}/texts.csv`)).toEqual([
				expect.stringMatching(/^1[.,]5\| schön -> <b>\|ask$/),
			]);
			expect(course.pages(`${out}/feedback`)).toEqual([expect.stringMatching(/5\.5 of 10.* schön -&gt; &lt;b&gt;/s)]);
		}
	});

	test("does not revert newer marks when a stale copy is saved, but clears a mark when the teacher empties its cell", async () => {
		const course = await createMarkedCourse();
		const staleCsv = course.read(textsPath);
		await course.mark({ set: ["Student 1:one-link/why=2"] });
		course.write(textsPath, staleCsv);
		await course.mark();
		expect(course.columns(["points"])).toEqual(["6"]);
		course.editTexts(() => ({ points: "" }));
		await course.mark();
		expect(course.columns(["points"])).toEqual(["4"]);
	});

	test("causes a warning if it has points above the maximum, and an error if it has a date in the points column", async () => {
		const course = await createMarkedCourse();
		course.editTexts(() => ({ points: "15" }));
		expect(await course.mark()).toContain("You gave 15 points");
		expect(course.columns(["points", "left to mark"])).toEqual(["4|1"]);
		course.editTexts(() => ({ points: "01. Mai" }));
		await expect(course.mark()).rejects.toThrow("row 2");
		expect(course.read(textsPath)).toContain("01. Mai");
	});

	test("applies its points to a resubmitted answer only if the text is unchanged", async () => {
		const course = await createMarkedCourse(buildHandIn("Student 1", { who: "1" }));
		course.editTexts(() => ({ points: "2", comment: "Good" }));
		course.write(`in/${handInPath}`, sampleHandIn);
		await course.mark();
		expect(course.columns(["points"])).toEqual(["6"]);
		course.write(`in/${handInPath}`, buildHandIn("Student 1", { why: "Other." }));
		await course.mark();
		expect(course.columns(["points", "comment"], textsPath)).toEqual(["|Good", "2|Good"]);
	});

	test("is used to restore the marks when the database is lost, and a marks.csv that the teacher edited is backed up", async () => {
		const course = await createMarkedCourse();
		await course.mark({ set: ["Student 1:one-link/who=1"] });
		rmSync(course.file(`marking-${key.assignment.id}.db`));
		course.write("marks.csv", "my notes");
		expect(await course.mark()).toContain("is missing");
		expect(course.columns(["points"])).toEqual(["3"]);
		expect(readdirSync(course.file("marks/backups")).map((name) => course.read(`marks/backups/${name}`))).toEqual([
			"my notes",
		]);
	});

	test("is backed up instead of imported if it belongs to another assignment", async () => {
		const course = await createMarkedCourse();
		course.editTexts(() => ({ points: "2", comment: "Last week" }));
		const otherKeyPath = course.write(
			"other.json",
			JSON.stringify({ ...key, assignment: { ...key.assignment, id: "0".repeat(16) } }),
		);
		expect(await course.mark({ key: otherKeyPath })).toMatch(/files of another assignment.*texts\.csv was replaced/s);
		expect(course.rows(textsPath)).toEqual([]);
		expect(readdirSync(course.file("marks/backups")).map((name) => course.read(`marks/backups/${name}`))).toEqual([
			expect.stringContaining("Last week"),
		]);
	});

	test("causes a warning if it is older than a texts.xlsx in the same folder, because Quorate does not read .xlsx files", async () => {
		const course = await createMarkedCourse();
		utimesSync(course.file(textsPath), 1, 1);
		course.write("marks/texts.xlsx", "PK");
		expect(await course.mark()).toContain("texts.xlsx is not read");
	});

	test("escapes cells that a spreadsheet would convert to dates, numbers or booleans", () => {
		const convertibleCells = ["12 Mai", "(5)", "50 €", "falsch", "007", "3.10"];
		for (const escapeCell of [escapeTextCell, escapeCustomCell])
			expect(convertibleCells.map(escapeCell)).toEqual(convertibleCells.map((cell) => `'${cell}`));
		expect([escapeTextCell("2 of 3 causes"), escapeCustomCell("1,5")]).toEqual(["2 of 3 causes", "1,5"]);
	});

	test("escapes formulas so that unescaping returns the original cell", async () => {
		const cells = fc.string({ unit: fc.constantFrom(..."'\"=-+;\n 1a") });
		await fc.assert(
			fc.property(cells, (cell) =>
				[escapeFormulaCell, escapeCustomCell, escapeTextCell].every(
					(escapeCell) => unescapeCell(escapeCell(cell)) === cell,
				),
			),
			{ numRuns: 2_000 },
		);
	});
});

describe("correcting the answer key", () => {
	test.each([
		["who", { answer: "1" }, "2|10"],
		["who", { answer: "1,2", points: "3" }, "5|11"],
		["answers", { answer: "0,5" }, "6|10"],
		["answers", { tolerance: "1000" }, "6|10"],
		["cut", { drop: true }, "2|8"],
	])(
		"a correction of question %s with %j changes the marks and backs up the old key",
		async (question, correction, total) => {
			const course = await createMarkedCourse(buildHandIn("Student 1", { answers: "0.5" }));
			const backup = correctKeyFile(course.file("key.json"), { question: `one-link/${question}`, ...correction });
			expect(await course.mark()).toContain(`CHANGED Student 1: 4 -> ${total[0]} points`);
			expect(course.columns(["points", "of", "remarks"])).toEqual([`${total}|`]);
			expect(readKeyFile(backup ?? "")).toEqual(key);
		},
	);

	test.each([
		["who", "3"],
		["answers", "count nonsense"],
		["answers", "1,000"],
		["order", "1,2"],
		["cut", "x"],
		["whi", "1"],
	])("a correction of question %s to the answer %s is rejected and leaves the key unchanged", (question, answer) => {
		const file = new Course().file("key.json");
		expect(() => correctKeyFile(file, { question: `one-link/${question}`, answer })).toThrow(
			expect.objectContaining({ code: "usage" }),
		);
		expect(readKeyFile(file)).toEqual(key);
	});

	test("feedback pages show the corrected answer, with HTML escaped exactly once", async () => {
		const course = new Course({ a: sampleHandIn });
		correctKeyFile(course.file("key.json"), { question: "one-link/why", answer: "`cut a -> b` <script>x</script>" });
		await course.mark();
		expect(course.pages()[0]).toContain("<code>cut a -&gt; b</code> &lt;script&gt;");
	});
});

test("two windows on one marking folder see each other's marks, key corrections and uploads, even uploads with the same file name", async () => {
	const course = new Course();
	const firstWindow = new MarkingFolder(course.file("window"));
	const secondWindow = new MarkingFolder(course.file("window"));
	firstWindow.open(key);
	for (const [folder, id] of [
		[firstWindow, 1],
		[secondWindow, 2],
	] as const)
		await folder.add(
			course.write(
				"upload",
				zipSync({ [moodlePath(`Student ${id}`, id, "w.zip")]: zipSync({ a: buildHandIn(`Student ${id}`) }) }),
			),
			{ name: "class.zip", download: `download-${id}` },
		);
	expect(firstWindow.view().isComplete).toBe(false);
	await secondWindow.mark(options);
	const [attempt] = firstWindow.load().results().contenders;
	expect(
		await firstWindow.withHandIn(attempt?.result?.hash ?? "", async (file) => readFileSync(file).equals(sampleHandIn)),
	).toBe(true);
	const target = { attempt: attempt?.id ?? "", question: "one-link/why", answer: "" };
	const edit = ({ store }: MarkingFolder, fields: Partial<MarkValue>) =>
		store.write((tables) => tables.edit({ target, before: emptyMark, after: { ...emptyMark, ...fields } }));
	edit(firstWindow, { points: 1, comment: "Left" });
	expect(edit(secondWindow, { comment: "Right" })).toHaveLength(1);
	expect(firstWindow.view()).toMatchObject({
		isComplete: true,
		records: { marks: [{ value: { points: 1, comment: "Left / Right" } }] },
	});
	firstWindow.store.write((tables) =>
		tables.edit({
			target,
			before: { ...emptyMark, comment: "Left / Right" },
			after: { ...emptyMark, comment: "Right" },
		}),
	);
	expect(secondWindow.view().records.marks[0]?.value.comment).toBe("Right");
	firstWindow.correct({ question: "one-link/who", drop: true });
	expect(secondWindow.open(key).relation).toBe("older");
	await secondWindow.mark(options);
	expect(secondWindow.view().changes[0]).toEqual({ student: "Student 1", before: 5, after: 3 });
	firstWindow.correct(null);
	expect(studentTotals(secondWindow)).toEqual([5, 4]);
});

describe("marking folders made by release 892db54", () => {
	const loadReleasedCourse = (): Course =>
		new Course(unzipSync(readFileSync(new URL("../../fixtures/marking/format-1.zip", import.meta.url))));

	test("can be marked again on the command line", async () => {
		const course = loadReleasedCourse();
		const flags = { input: "in/cli/class.zip", key: course.file("in/cli/key.json"), out: "in/cli/marks.csv" };
		// The first merge has only the results that the release saved.
		for (const merge of [true, false, true]) {
			await course.mark({ ...flags, merge });
			expect(course.columns(["points", "remarks"], "in/cli/marks.csv")).toEqual(["5.5|", "4|"]);
			expect(course.columns(["comment"], `in/cli/${textsPath}`)).toEqual(["schön", ""]);
		}
	});

	test.each([false, true])("can be opened in the marking window (results file removed: %s)", async (isRemoved) => {
		const course = loadReleasedCourse();
		if (isRemoved) rmSync(course.file("in/window/marks/results.jsonl"));
		const folder = new MarkingFolder(course.file("in/window"));
		expect(folder.view().isComplete).toBe(false);
		await folder.mark(options);
		expect(studentTotals(folder)).toEqual([5.5, 2]);
		expect(folder.view()).toMatchObject({
			isComplete: true,
			warnings: [],
			records: { marks: [{ value: { comment: "Late" } }, { value: { comment: "- good;\n- short" } }] },
		});
	});
});

test("the teacher's marks and overrides survive a power cut that leaves every output file empty or truncated", async () => {
	const course = await createMarkedCourse();
	course.editTexts(() => ({ points: "1.5", comment: "Good" }));
	await course.mark({ set: ["Student 1:one-link/who=1"] });
	const outputs = () => [course.read("marks.csv"), course.read(textsPath), ...course.pages()];
	const outputsBefore = outputs();
	const files = readdirSync(course.file("marks"), { recursive: true, withFileTypes: true }).filter((entry) =>
		entry.isFile(),
	);
	for (const { parentPath, name } of files) truncateSync(join(parentPath, name), name.includes(".json") ? 100 : 0);
	await course.mark();
	expect(outputs()).toEqual(outputsBefore);
	expect(course.columns(["points"])).toEqual(["4.5"]);
});
