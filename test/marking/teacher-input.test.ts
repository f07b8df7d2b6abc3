import { readdirSync, readFileSync, renameSync, rmSync, truncateSync, utimesSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { unzipSync, zipSync } from "fflate/browser";
import { describe, expect, test } from "vitest";
import { correctKeyFile, readKeyFile } from "../../src/main/marking/key-file.ts";
import { MarkingFolder } from "../../src/main/marking/marking-folder.ts";
import { guardCell, guardOwnCell, guardText, unguard } from "../../src/main/marking/tables.ts";
import { deriveClass } from "../../src/shared/marking/class-results.ts";
import { emptyMark, type MarkValue } from "../../src/shared/marking/records.ts";
import { Course, handIn, key, moodle, pool } from "./course.ts";

const first = handIn("Student 1");
const path = moodle("Student 1", 1);
const texts = "marks/texts.csv";
const options = { pool, onProgress: () => {}, onBug: (error: unknown) => expect.unreachable(String(error)) };
const totals = (folder: MarkingFolder) => deriveClass(folder.view().records).students.map(({ points }) => points);

async function markedCourse(content = first): Promise<Course> {
	const course = new Course({ [path]: content });
	await course.mark();
	return course;
}

describe("texts.csv", () => {
	test("keeps points, comments and extra columns across Windows-1252, a moved file and another --out", async () => {
		const course = await markedCourse();
		course.editTexts(() => ({ points: "1,5", comment: " schön -> <b>", notes: "ask" }));
		course.write(texts, Buffer.from(course.read(texts), "latin1"));
		renameSync(course.file(`in/${path}`), course.file("in/moved"));
		for (const out of ["other", "marks"]) {
			await course.mark({ out: `${out}.csv` });
			expect(course.columns(["points", "comment", "notes"], `${out}/texts.csv`)).toEqual([expect.stringMatching(/^1[.,]5\| schön -> <b>\|ask$/)]);
			expect(course.pages(`${out}/feedback`)).toEqual([expect.stringMatching(/5\.5 of 10.* schön -&gt; &lt;b&gt;/s)]);
		}
	});

	test("reverts nothing when an old copy is saved, but clears a cell that the teacher emptied", async () => {
		const course = await markedCourse();
		const stale = course.read(texts);
		await course.mark({ set: ["Student 1:one-link/why=2"] });
		course.write(texts, stale);
		await course.mark();
		expect(course.columns(["points"])).toEqual(["6"]);
		course.editTexts(() => ({ points: "" }));
		await course.mark();
		expect(course.columns(["points"])).toEqual(["4"]);
	});

	test("reports points above the maximum, and rejects a date", async () => {
		const course = await markedCourse();
		course.editTexts(() => ({ points: "15" }));
		expect(await course.mark()).toContain("You gave 15 points");
		expect(course.columns(["points", "left to mark"])).toEqual(["4|1"]);
		course.editTexts(() => ({ points: "01. Mai" }));
		await expect(course.mark()).rejects.toThrow("row 2");
		expect(course.read(texts)).toContain("01. Mai");
	});

	test("gives points to a resubmitted text only if it is the same", async () => {
		const course = await markedCourse(handIn("Student 1", { who: "1" }));
		course.editTexts(() => ({ points: "2", comment: "Good" }));
		course.write(`in/${path}`, first);
		await course.mark();
		expect(course.columns(["points"])).toEqual(["6"]);
		course.write(`in/${path}`, handIn("Student 1", { why: "Other." }));
		await course.mark();
		expect(course.columns(["points", "comment"], texts)).toEqual(["|Good", "2|Good"]);
	});

	test("restores marks when the database is lost, and an edited marks.csv is backed up", async () => {
		const course = await markedCourse();
		await course.mark({ set: ["Student 1:one-link/who=1"] });
		rmSync(course.file(`marking-${key.assignment.id}.db`));
		course.write("marks.csv", "my notes");
		expect(await course.mark()).toContain("is missing");
		expect(course.columns(["points"])).toEqual(["3"]);
		expect(readdirSync(course.file("marks/backups")).map((name) => course.read(`marks/backups/${name}`))).toEqual(["my notes"]);
	});

	test("of another assignment with the same --out is backed up, not imported", async () => {
		const course = await markedCourse();
		course.editTexts(() => ({ points: "2", comment: "Last week" }));
		const other = course.write("other.json", JSON.stringify({ ...key, assignment: { ...key.assignment, id: "0".repeat(16) } }));
		expect(await course.mark({ key: other })).toMatch(/files of another assignment.*texts\.csv was replaced/s);
		expect(course.rows(texts)).toEqual([]);
		expect(readdirSync(course.file("marks/backups")).map((name) => course.read(`marks/backups/${name}`))).toEqual([expect.stringContaining("Last week")]);
	});

	test("saved in a spreadsheet's own format is reported", async () => {
		const course = await markedCourse();
		utimesSync(course.file(texts), 1, 1);
		course.write("marks/texts.xlsx", "PK");
		expect(await course.mark()).toContain("texts.xlsx is not read");
	});

	test("marks as text what a spreadsheet would convert", () => {
		const converted = ["12 Mai", "(5)", "50 €", "falsch", "007", "3.10"];
		for (const guard of [guardText, guardOwnCell]) expect(converted.map(guard)).toEqual(converted.map((cell) => `'${cell}`));
		expect([guardText("2 of 3 causes"), guardOwnCell("1,5")]).toEqual(["2 of 3 causes", "1,5"]);
	});

	test("has reversible formula guards", () => {
		const cells = fc.string({ unit: fc.constantFrom(..."'\"=-+;\n 1a") });
		fc.assert(
			fc.property(cells, (cell) => [guardCell, guardOwnCell, guardText].every((guard) => unguard(guard(cell)) === cell)),
			{ numRuns: 2_000 },
		);
	});
});

describe("a corrected key", () => {
	test.each([
		["who", { answer: "1" }, "2|10"],
		["who", { answer: "1,2", points: "3" }, "5|11"],
		["answers", { answer: "0,5" }, "6|10"],
		["answers", { tolerance: "1000" }, "6|10"],
		["cut", { drop: true }, "2|8"],
	])("changes %s with %j, and keeps the old key", async (question, correction, total) => {
		const course = await markedCourse(handIn("Student 1", { answers: "0.5" }));
		const backup = correctKeyFile(course.file("key.json"), { question: `one-link/${question}`, ...correction });
		expect(await course.mark()).toContain(`CHANGED Student 1: 4 -> ${total[0]} points`);
		expect(course.columns(["points", "of", "remarks"])).toEqual([`${total}|`]);
		expect(readKeyFile(backup ?? "")).toEqual(key);
	});

	test.each([
		["who", "3"],
		["answers", "count nonsense"],
		["answers", "1,000"],
		["order", "1,2"],
		["cut", "x"],
		["whi", "1"],
	])("rejects %s = %s", (question, answer) => {
		const file = new Course().file("key.json");
		expect(() => correctKeyFile(file, { question: `one-link/${question}`, answer })).toThrow(expect.objectContaining({ code: "usage" }));
		expect(readKeyFile(file)).toEqual(key);
	});

	test("appears on feedback pages escaped once, with HTML as text", async () => {
		const course = new Course({ a: first });
		correctKeyFile(course.file("key.json"), { question: "one-link/why", answer: "`cut a -> b` <script>x</script>" });
		await course.mark();
		expect(course.pages()[0]).toContain("<code>cut a -&gt; b</code> &lt;script&gt;");
	});
});

test("two windows share archives of one name, marks and a corrected key", async () => {
	const course = new Course();
	const [left, right] = [new MarkingFolder(course.file("window")), new MarkingFolder(course.file("window"))];
	left.open(key);
	for (const [folder, id] of [
		[left, 1],
		[right, 2],
	] as const)
		await folder.add(course.write("upload", zipSync({ [moodle(`Student ${id}`, id, "w.zip")]: zipSync({ a: handIn(`Student ${id}`) }) })), "class.zip");
	expect(left.view().isComplete).toBe(false);
	await right.mark(options);
	const [attempt] = left.load().results().contenders;
	expect(await left.withHandIn(attempt?.result?.hash ?? "", async (file) => readFileSync(file).equals(first))).toBe(true);
	const target = { attempt: attempt?.id ?? "", question: "one-link/why", answer: "" };
	const edit = ({ store }: MarkingFolder, fields: Partial<MarkValue>) =>
		store.write((tables) => tables.edit({ target, before: emptyMark, after: { ...emptyMark, ...fields } }));
	edit(left, { points: 1, comment: "Left" });
	expect(edit(right, { comment: "Right" })).toHaveLength(1);
	expect(left.view()).toMatchObject({ isComplete: true, records: { marks: [{ value: { points: 1, comment: "Left / Right" } }] } });
	left.store.write((tables) => tables.edit({ target, before: { ...emptyMark, comment: "Left / Right" }, after: { ...emptyMark, comment: "Right" } }));
	expect(right.view().records.marks[0]?.value.comment).toBe("Right");
	left.correct({ question: "one-link/who", drop: true });
	expect(right.open(key)).toHaveLength(1);
	await right.mark(options);
	expect(right.view().changes[0]).toEqual({ student: "Student 1", before: 5, after: 3 });
	left.correct(null);
	expect(totals(right)).toEqual([5, 4]);
});

describe("marking folders made by release 892db54", () => {
	const released = (): Course => new Course(unzipSync(readFileSync(new URL("format-1.zip", import.meta.url))));

	test("continue on the command line", async () => {
		const course = released();
		for (const merge of [true, false]) {
			await course.mark({ input: "in/cli/class.zip", key: course.file("in/cli/key.json"), out: "in/cli/marks.csv", merge });
			expect(course.columns(["points", "remarks"], "in/cli/marks.csv")).toEqual(["5.5|", "4|"]);
			expect(course.columns(["comment"], `in/cli/${texts}`)).toEqual(["schön", ""]);
		}
	});

	test.each([false, true])("open in the window (results removed: %s)", async (isRemoved) => {
		const course = released();
		if (isRemoved) rmSync(course.file("in/window/marks/results.jsonl"));
		const folder = new MarkingFolder(course.file("in/window"));
		expect(folder.view().isComplete).toBe(false);
		await folder.mark(options);
		expect(totals(folder)).toEqual([5.5, 2]);
		expect(folder.view()).toMatchObject({
			isComplete: true,
			warnings: [],
			records: { marks: [{ value: { comment: "Late" } }, { value: { comment: "- good;\n- short" } }] },
		});
	});
});

test("marks and decisions survive a power cut that leaves every output file empty or torn", async () => {
	const course = await markedCourse();
	course.editTexts(() => ({ points: "1.5", comment: "Good" }));
	await course.mark({ set: ["Student 1:one-link/who=1"] });
	const outputs = () => [course.read("marks.csv"), course.read(texts), ...course.pages()];
	const before = outputs();
	const files = readdirSync(course.file("marks"), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
	for (const { parentPath, name } of files) truncateSync(join(parentPath, name), name.includes(".json") ? 100 : 0);
	await course.mark();
	expect(outputs()).toEqual(before);
	expect(course.columns(["points"])).toEqual(["4.5"]);
});
