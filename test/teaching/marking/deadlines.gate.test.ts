/** Lateness, extensions and several attempts. By default a hand-in earns 4 of 10 points; a weak one earns 2. */
import { zipSync } from "fflate/browser";
import { describe, expect, test } from "vitest";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { deriveClassResults } from "../../../src/teaching/marking/class-results.ts";
import { buildHandIn, Course, key, moodlePath, pool } from "./course.ts";

const strong = (id: number): Uint8Array => buildHandIn(`Student ${id}`);
const weak = (id: number): Uint8Array => buildHandIn(`Student ${id}`, { who: "1" });

function writeWorksheet(course: Course, statuses: readonly string[]): string {
	const rows = statuses.map((status, index) => `Participant ${index + 1},Student ${index + 1},${status},,10.00,-,`);
	const header = "Identifier,Full name,Status,Grade,Maximum grade,Last modified (grade),Feedback comments";
	return course.write("sheet.csv", [header, ...rows].join("\n"));
}

const moodleFiles = (...contents: readonly Uint8Array[]): { [path: string]: Uint8Array } =>
	Object.fromEntries(contents.map((content, index) => [moodlePath(`Student ${index + 1}`, index + 1), content]));

describe("lateness", () => {
	test("from Moodle's worksheet is shown, and costs points only after the teacher sets a penalty", async () => {
		const course = new Course(moodleFiles(strong(1), strong(2), strong(3)));
		const statuses = ["Submitted for grading - 2 days 2 hours late", "Draft (not submitted)", "Submitted for grading"];
		const printed = await course.mark({ roster: writeWorksheet(course, statuses) });
		expect(printed).toMatch(/LATE Student 1: Handed in 2 days 2 hours late\.\n/);
		expect(course.columns(["points", "remarks"])).toEqual([
			"4|Handed in 2 days 2 hours late.",
			expect.stringMatching(/^4\|This is a draft/),
			"4|",
		]);
		await course.mark({ latePenalty: "10%/day" });
		expect(course.columns(["points"])).toEqual(["1", "4", "4"]);
		expect(course.pages()[0]).toContain("Late penalty: 3 points.");
	});

	test.each([
		[{ latePenalty: "25%" }, "1.5"],
		[{ latePenalty: "0,5/day" }, "2.5"],
		[{ latePenalty: "50%/day" }, "0"],
		[{ latePenalty: "1/day", extend: ["Student 1=2"] }, "3"],
		[{ latePenalty: "1/day", extend: ["Student 1=2.5"] }, "4"],
		[{ latePenalty: "1", extend: ["Student 1=unlimited"] }, "4"],
		[{ latePenalty: "1/day", late: ["Student 1=0"] }, "4"],
		[{ latePenalty: "1/day", set: ["Student 1=9"] }, "9"],
	])("of 2 days 2 hours with %j leaves %s points, and the rules are remembered", async (flags, points) => {
		const course = new Course(moodleFiles(strong(1)));
		await course.mark({ roster: writeWorksheet(course, ["Submitted for grading - 2 days 2 hours late"]), ...flags });
		expect(await course.mark()).not.toContain("Review");
		expect(course.columns(["points"])).toEqual([points]);
	});

	test.each([[{}], [{ set: ["Student 2=9"] }]])(
		"that a filled worksheet changes is reported, with %j",
		async (flags) => {
			const course = new Course(moodleFiles(strong(1), strong(2)));
			const onTime = "Submitted for grading";
			await course.mark({ roster: writeWorksheet(course, [`${onTime} - 2 days late`, onTime]), latePenalty: "1/day" });
			const fill = { for: "moodle", fill: writeWorksheet(course, [onTime, onTime]), ...flags };
			expect(await course.mark(fill)).toContain("changes late penalties: Student 1, from 2 to 0 points. Check");
			expect(await course.mark(fill)).not.toContain("changes late penalties");
		},
	);

	test("in Canvas comes from the platform's part of the name, and its unknown length counts as one day", async () => {
		const course = new Course({
			"student1_LATE_1_901_a.zip": zipSync({ "student1_1_999_a.quorate": strong(1) }),
			"student2_2_902_x_LATE_2_903_a.quorate": strong(2),
		});
		expect(await course.mark({ latePenalty: "1/day" })).toContain("Enter the days late");
		expect(course.columns(["points"])).toEqual(["3", "4"]);
		expect(await course.mark({ late: ["Student 1=3"] })).not.toContain("Enter the days late");
		expect(course.columns(["points"])).toEqual(["1", "4"]);
	});

	test("of a partner is that of the student who uploaded the file", async () => {
		const course = new Course({ [moodlePath("Student 1", 1)]: buildHandIn("Student 1, Student 2") });
		const statuses = ["Submitted for grading - 1 hour late", "No submission - Assignment is overdue by: 9 days"];
		await course.mark({ roster: writeWorksheet(course, statuses), latePenalty: "1/day", accept: ["all"] });
		expect(course.columns(["points"])).toEqual(["3", "3"]);
	});

	test("that no platform reports causes a warning once there is a penalty", async () => {
		const course = new Course(moodleFiles(strong(1)));
		expect(await course.mark({ latePenalty: "1" })).toContain("cannot tell whether 1 student handed in late");
		expect(await course.mark({ latePenalty: "none" })).not.toContain("cannot tell");
	});

	test.each(["ten", "150%", "-1", "10%/week"])("a penalty of “%s” is refused", async (latePenalty) => {
		await expect(new Course().mark({ latePenalty })).rejects.toThrow("Expected a late penalty");
	});
});

describe("a grace period", () => {
	test.each([
		["3 mins 5 secs", {}, "4|Handed in 3 mins 5 secs late, within the grace period."],
		["15 mins", {}, "4|Handed in 15 mins late, within the grace period."],
		["15 mins 1 sec", {}, "3|Handed in 15 mins 1 sec late. Late penalty: 1 point."],
		["1 day 2 hours", { grace: "2h" }, "3|Handed in 1 day 2 hours late. Late penalty: 1 point."],
		["1 day 3 hours", { grace: "2h" }, "2|Handed in 1 day 3 hours late. Late penalty: 2 points."],
		["2 days", { extend: ["Student 1=2"] }, "4|Handed in 2 days late, within an extension."],
		[
			"2 days 1 hour",
			{ grace: "1,5h", extend: ["Student 1=2"] },
			"4|Handed in 2 days 1 hour late, within the grace period.",
		],
		["3 mins", { late: ["Student 1=1"] }, "3|Handed in 1 day late. Late penalty: 1 point."],
		["3 mins", { grace: "none" }, "3|Handed in 3 mins late. Late penalty: 1 point."],
	])("for a hand-in that is %s late, with %j, gives %s", async (late, flags, expected) => {
		const course = new Course(moodleFiles(strong(1)));
		const roster = writeWorksheet(course, [`Submitted for grading - ${late} late`]);
		await course.mark({ roster, latePenalty: "1/day", grace: "15min" });
		await course.mark(flags);
		expect(course.columns(["points", "remarks"])).toEqual([expected]);
	});

	test("cannot cover a lateness of unknown length, so the teacher is asked for it", async () => {
		const course = new Course({ "student1_LATE_1_901_a.quorate": strong(1) });
		expect(await course.mark({ latePenalty: "1", grace: "15min" })).toContain("Enter the days late");
		expect(course.columns(["points"])).toEqual(["3"]);
	});

	test.each(["15", "soon", "-5min", "8d", "0 weeks"])("of “%s” is refused", async (grace) => {
		await expect(new Course().mark({ grace })).rejects.toThrow("Expected a grace period");
	});
});

describe("0 points without a submission", () => {
	const [submitted, missing] = ["Submitted for grading", "No submission"];
	const filledWorksheet = (course: Course) => ({
		for: "moodle",
		fill: course.write("again.csv", course.read("marks.csv")),
	});

	test("are given only on request, keep the status, and can be taken back", async () => {
		const course = new Course({ ...moodleFiles(strong(1)), [moodlePath("Student 2", 2)]: "damaged" });
		await course.mark({ roster: writeWorksheet(course, [submitted, submitted, missing]) });
		const before = course.read("marks.csv");
		expect(await course.mark({ missing: "zero" })).toContain("NO SUBMISSION Student 3: 0 points");
		expect(course.columns(["points", "status"])).toEqual(["4|marked", "|unreadable", "0|no submission"]);
		await course.mark({ missing: "blank" });
		expect(course.read("marks.csv")).toBe(before);
	});

	test.each([
		[
			"moodle",
			"Grade",
			"Identifier,Full name,Grade,Maximum grade\nParticipant 1,Student 1,,10\nParticipant 2,Student 2,,10",
		],
		["canvas", "One link", "Student,ID,SIS User ID,Section\nStudent 1,1,101,A\nStudent 2,2,102,A"],
	])("are in the gradebook for %s", async (gradebook, column, list) => {
		const course = new Course({ "a.quorate": strong(1) });
		await course.mark({ missing: "zero", for: gradebook, fill: course.write("list.csv", list) });
		expect(course.columns([column]).slice(-2)).toEqual(["4", "0"]);
		await course.mark({ for: gradebook });
		expect(course.columns([column]).at(-1)).toBe("0");
	});

	test("are in Moodle's gradebook with the student's number and the reason", async () => {
		const course = new Course({ "a.quorate": buildHandIn("Student 1", {}, "101") });
		const roster = course.write("list.csv", "name,number\nStudent 1,101\nStudent 2,102");
		await course.mark({ missing: "zero", for: "moodle-gradebook", roster });
		expect(course.columns(["ID number", "One link", "One link (feedback)"])[1]).toBe(
			"102|0|0 of 10 points<br>No submission.",
		);
	});

	test("give way to a hand-in that arrives later, also in a worksheet that has the 0", async () => {
		const course = new Course(moodleFiles(strong(1)));
		await course.mark({ missing: "zero", for: "moodle", fill: writeWorksheet(course, [submitted, missing]) });
		course.write(`in/${moodlePath("Student 2", 2)}`, weak(2));
		course.write("marks.csv", course.read("marks.csv").replace(`${missing},`, `${submitted} - 1 hour late,`));
		expect(await course.mark({ ...filledWorksheet(course), latePenalty: "1" })).not.toContain("Review");
		expect(course.columns(["Grade"])).toEqual(["4", "1"]);
		expect(course.read("marks.csv")).not.toMatch(/No submission|0 of 10/);
	});

	test("that were uploaded and then taken back cause a warning", async () => {
		const course = new Course(moodleFiles(strong(1)));
		await course.mark({ missing: "zero", for: "moodle", fill: writeWorksheet(course, [submitted, missing]) });
		expect(await course.mark({ ...filledWorksheet(course), missing: "blank" })).toContain("Student 2 keeps “0”");
	});

	test.each([
		["unreadable", "damaged"],
		["unmatched", buildHandIn("Somebody Else")],
	])("wait while an %s file could be the student's", async (_, content) => {
		const course = new Course({ ...moodleFiles(strong(1)), "stray.quorate": content });
		const roster = writeWorksheet(course, [submitted, missing]);
		const pointsOfMissing = () => course.rows().find(({ name }) => name === "Student 2")?.points;
		expect(await course.mark({ roster, missing: "zero" })).toContain("No 0 is given yet: stray.quorate may be");
		expect(pointsOfMissing()).toBe("");
		await course.mark({ assign: ["stray.quorate=nobody"] });
		expect(pointsOfMissing()).toBe("0");
	});

	test("wait for a decision about a partner, and for a file that Moodle lists", async () => {
		const course = new Course({ [moodlePath("Student 1", 1)]: buildHandIn("Student 1, Student 2") });
		await course.mark({ roster: writeWorksheet(course, [submitted, missing, submitted]), missing: "zero" });
		expect(course.columns(["points"])).toEqual(["4", "", ""]);
		await course.mark({ reject: ["all"] });
		expect(course.columns(["points"])).toEqual(["4", "0", ""]);
	});

	test("need a class list", async () => {
		expect(await new Course(moodleFiles(strong(1))).mark({ missing: "zero" })).toContain("Without a class list");
	});
});

describe("several attempts", () => {
	test("with different answers get a remark, which says when the latest is unknown", async () => {
		const course = new Course({
			[moodlePath("Student 1", 1, "a.quorate")]: strong(1),
			[moodlePath("Student 1", 1, "b.quorate")]: weak(1),
		});
		await course.mark();
		expect(course.columns(["points", "remarks"])).toEqual([
			"4|Handed in 2 files with different answers. The best counts.",
		]);
		expect(await course.mark({ attempt: "latest" })).toContain("No platform says which is the latest");
	});

	test("are ordered by Canvas's file ids", async () => {
		const course = new Course({ "student1_1_99_z.quorate": strong(1), "student1_1_100_a.quorate": weak(1) });
		await course.mark({ attempt: "latest" });
		expect(course.columns(["points"])).toEqual(["2"]);
	});

	test("are ordered by the time of the download, never by the times in a student's archive", async () => {
		const download = (content: Uint8Array, mtime: string, innerTime: string): Uint8Array =>
			zipSync({ [moodlePath("Student 1", 1, "a.zip")]: zipSync({ a: content }, { mtime: innerTime }) }, { mtime });
		const course = new Course({
			"a.zip": download(weak(1), "2026-03-09", "2020-01-01"),
			"b.zip": download(strong(1), "2026-03-02", "2030-01-01"),
		});
		await course.mark({ attempt: "latest" });
		expect(course.columns(["points"])).toEqual(["2"]);
	});

	test("are compared after their penalties", async () => {
		const course = new Course({ "student1_1_1_a.quorate": weak(1), "student1_LATE_1_2_a.quorate": strong(1) });
		await course.mark({ latePenalty: "3" });
		expect(course.columns(["points", "file"])).toEqual(["2|student1_1_1_a.quorate"]);
	});
});

describe("a newer download in the window", () => {
	const options = { pool, onProgress: () => {}, onBug: (error: unknown) => expect.unreachable(String(error)) };

	async function openDownloads(...downloads: readonly { [path: string]: Uint8Array }[]) {
		const course = new Course();
		const folder = new MarkingFolder(course.file("window"));
		folder.open(key);
		for (const [index, files] of downloads.entries())
			for (const [name, content] of Object.entries(files))
				await folder.add(course.write("upload", content), { name, download: `download-${index}` });
		await folder.mark(options);
		const results = deriveClassResults(folder.view().records);
		return { ...results, totals: results.students.map(({ student, points }) => `${student.name}: ${points}`) };
	}

	const first = moodleFiles(strong(1), strong(2), strong(3));

	test("of the class replaces changed files, and withdraws those that are missing", async () => {
		const { totals, warnings, files } = await openDownloads(first, moodleFiles(weak(1), strong(2)));
		expect(totals).toEqual(["Student 1: 2", "Student 2: 4"]);
		expect(warnings).toEqual([expect.stringMatching(/^Withdrawn.*: Student 3\.$/)]);
		expect(files.map(({ status }) => status).sort()).toEqual(["marked", "marked", "replaced", "replaced"]);
	});

	test("names an anonymous student who has withdrawn by the participant's number", async () => {
		const anonymous = (...ids: readonly number[]) =>
			Object.fromEntries(ids.map((id) => [moodlePath("Participant", id), strong(id)]));
		const { warnings } = await openDownloads(anonymous(1, 2, 3), anonymous(1, 2));
		expect(warnings).toEqual([expect.stringMatching(/: Participant 3\.$/)]);
	});

	test("of one student leaves the others alone", async () => {
		const { totals, warnings } = await openDownloads(first, moodleFiles(weak(1)));
		expect([totals, warnings]).toEqual([["Student 1: 2", "Student 2: 4", "Student 3: 4"], []]);
	});

	test("is undone by opening the earlier download again", async () => {
		const { totals } = await openDownloads(first, moodleFiles(weak(1), strong(2)), first);
		expect(totals).toEqual(["Student 1: 4", "Student 2: 4", "Student 3: 4"]);
	});

	test("replaces no file that a platform has not named", async () => {
		const { totals } = await openDownloads({ "a.quorate": strong(1) }, { "a.quorate": weak(1) });
		expect(totals.toSorted()).toEqual(["Student 1: 2", "Student 1: 4"]);
	});
});
