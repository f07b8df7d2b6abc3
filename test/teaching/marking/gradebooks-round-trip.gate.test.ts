// Also runs under Wine.
import { describe, expect, test } from "vitest";
import { gradescopeSchema, readCanvasGradebook } from "../../support/teaching/gradebook-readers.ts";
import { buildHandIn, Course, moodlePath } from "./course.ts";

const handIn = buildHandIn("Student 1");
const header = "Identifier,Full name,Grade,Maximum grade,Grade can be changed,Last modified (grade),Feedback comments";
const worksheet = ({ grade = "", maximum = "10.00", isChangeable = "Yes", modified = "-" } = {}): string =>
	`${header}\nParticipant 1,Student 1,${grade},"${maximum}",${isChangeable},"${modified}",`;
const fill = (course: Course, text: string, flags = {}): Promise<string> =>
	course.mark({ for: "moodle", fill: course.write("fill.csv", text), ...flags });
const createCourse = (): Course => new Course({ [moodlePath("Student 1", 1)]: handIn });

describe("a file for Canvas", () => {
	const gradebook = (maximum: string): string =>
		[
			"Student,ID,SIS User ID,SIS Login ID,Section,Notes,Essay (8),One link (9),Final Score,Override Score",
			`    Points Possible,,,,,,10.00,"${maximum}",(read only),`,
			"Student 1,1,41,s1,A,ill,7,,70,75",
			"Student 2,2,42,s2,A,,8,,80,",
			"Student 3,3,43,s3,A,,9,5,90,",
		].join("\n");
	const fillCanvas = async (maximum: string): Promise<{ readonly printed: string; readonly text: string }> => {
		const course = new Course({ "student1_1_9_a.quorate": handIn });
		const printed = await fill(course, gradebook(maximum), { for: "canvas" });
		return { printed, text: course.read("marks.csv") };
	};

	test("names a student whose total was set above the maximum", async () => {
		const course = new Course({ "student1_1_9_a.quorate": handIn });
		const printed = await fill(course, gradebook("10.00"), { for: "canvas", set: ["Student 1=50"] });
		expect(printed).toContain("Read the flags before you upload: Student 1.");
	});

	// Canvas imports each cell that differs from its gradebook, and an empty one deletes a grade.
	test("has no cell that could undo a newer grade: no other column, and no other student", async () => {
		expect((await fillCanvas("10.00")).text.trimEnd().split("\r\n")).toEqual([
			"Student,ID,SIS User ID,SIS Login ID,Section,One link (9)",
			"    Points Possible,,,,,10.00",
			"Student 1,1,41,s1,A,4",
		]);
	});

	test.each([
		["25.00", 10, "scaled from a maximum of 10 to the file's maximum of 25"],
		["1,000.00", 400, "maximum of 1000"],
		["0.00", 4, "not scaled"],
	])("with a maximum of %s has %d points", async (maximum, points, warning) => {
		const { printed, text } = await fillCanvas(maximum);
		expect(readCanvasGradebook(text, "One link").get("1")?.points).toBe(points);
		expect(printed).toContain(warning);
	});

	test.each(["1052.0", '"1,052"'])("has the id 1052 where a spreadsheet wrote %s", async (id) => {
		const course = new Course({ "student1_1052_9_a.quorate": handIn });
		await fill(course, gradebook("10").replace("Student 1,1,", `Student 1,${id},`), { for: "canvas" });
		expect([...readCanvasGradebook(course.read("marks.csv"), "One link").keys()]).toEqual(["1052"]);
	});

	test("is refused if Canvas would not import the column", async () => {
		await expect(fillCanvas("(read only)")).rejects.toThrow("read only");
	});
});

describe("a worksheet for Moodle", () => {
	test("gets scaled points with two decimals, which a later export may replace", async () => {
		const course = createCourse();
		await fill(course, worksheet({ maximum: "33,33" }));
		expect(course.columns(["Grade"])).toEqual(["13,33"]);
		await fill(course, worksheet({ maximum: "33.33", grade: "13.33" }), { set: ["Student 1=10"] });
		expect(course.columns(["Grade"])).toEqual(["33.33"]);
	});

	test("causes a warning when it is filled in again, but not after a new download", async () => {
		const course = createCourse();
		expect(await fill(course, worksheet())).not.toContain("skips");
		expect(await fill(course, worksheet(), { set: ["Student 1=6"] })).toMatch(/skips 1 row.*Allow updating records/);
		expect(await fill(course, worksheet({ grade: "4.00", modified: "Monday, 2 June 2025, 9:05 AM" }))).not.toMatch(
			/\bskips?\b/,
		);
		expect(await fill(course, worksheet())).toContain("skips 1 row");
	});

	test("causes a warning if Moodle cannot read its dates", async () => {
		expect(await fill(createCourse(), worksheet({ modified: "Montag, 2. Juni 2025, 09:05" }))).toContain(
			"only English dates",
		);
	});

	test.each([
		["is locked", worksheet({ isChangeable: "No" }), [], "locked in Moodle"],
		[
			"is locked, in German",
			"ID,Name,Note,Maximum,Änderbar,Geändert,Kommentar\nTeilnehmer/in1,Student 1,,10,Nein,-,",
			[],
			"locked",
		],
		["is above the maximum", worksheet(), ["Student 1=11"], "skips a grade above the maximum of 10"],
	])("gets neither grade nor comment if the grade %s", async (_, text, set, warning) => {
		const course = createCourse();
		expect(await fill(course, text, { set })).toContain(warning);
		expect(course.read("marks.csv")).toBe(`${text.replaceAll('"', "").replace("\n", "\r\n")}\r\n`);
	});
});

test.each(["Submitted for grading - 1 day 2 hours late", "Zur Bewertung abgegeben - 1 Tag 2 Stunden zu spät"])(
	"the status “%s” and its penalty appear in the table, the page and once in the comment",
	async (status) => {
		const course = createCourse();
		const text = `Identifier,Full name,Status,Grade,Maximum grade,Last modified (grade),Feedback comments\nParticipant 1,Student 1,${status},,10,-,`;
		await fill(course, text, { latePenalty: "10%/day" });
		await fill(course, course.read("marks.csv").replace("2 points.", "2 points. Ask earlier."));
		expect(course.columns(["Grade", "Feedback comments"])).toEqual([
			expect.stringMatching(
				/^2\|2 of 10 points.*Question 5 \(Cut the link\.\): 2 of 2<br>Handed in [^<.]*\. Late penalty: 2 points\. Ask earlier\.$/,
			),
		]);
		await course.mark();
		for (const output of [course.read("marks.csv"), ...course.pages()])
			expect(output).toContain("Late penalty: 2 points.");
	},
);

describe("feedback without the answers", () => {
	test.each(["moodle", "moodle-gradebook", "gradescope"])(
		"is the same, with --for %s, for different answers and comments that give the same total",
		async (format) => {
			const outputs = [];
			for (const answers of [
				{ who: "1", why: "First text" },
				{ cut: "crash server-1", why: "Second text" },
			]) {
				const course = new Course({ [moodlePath("Student 1", 1)]: buildHandIn("Student 1", answers) });
				await course.mark();
				course.editTexts(() => ({ points: "1", comment: `Not ${answers.why}` }));
				const out = format === "gradescope" ? "marks.json" : "marks.csv";
				await course.mark({ for: format, out, withoutAnswers: true });
				outputs.push([course.read(out), ...course.pages()].join("\n"));
			}
			expect(outputs[0]).toBe(outputs[1]);
			expect(outputs[0]).toMatch(/(3 of 10 points|"score": 3).*Your total follows later.*Why does client-1 wait/s);
			expect(outputs[0]).not.toMatch(/answer takes time|server-1|Not right/);
			if (format === "gradescope") gradescopeSchema.parse(JSON.parse(outputs[0]?.split("<!doctype")[0] ?? ""));
		},
	);

	test("replaces a full summary in the worksheet and is replaced by one, and the teacher's comment stays", async () => {
		const course = createCourse();
		await fill(course, `${worksheet()}See me`);
		const full = course.columns(["Feedback comments"]);
		await fill(course, course.read("marks.csv"), { withoutAnswers: true });
		expect(course.columns(["Feedback comments"])).toEqual([
			"See me<br>4 of 10 points (1 answer not marked yet)<br>Question 4 (Why does client-1 wait?): not marked yet<br>More feedback follows later.",
		]);
		await fill(course, course.read("marks.csv"));
		expect(course.columns(["Feedback comments"])).toEqual(full);
	});
});
