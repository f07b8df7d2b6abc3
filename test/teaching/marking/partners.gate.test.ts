// Also runs under Wine.
/** Who gets the points of a hand-in. By default a hand-in earns 4 of 10 points; a weak one earns 2. */
import { describe, expect, test } from "vitest";
import { exceedsGroupSize } from "../../../src/teaching/assignment/student.ts";
import { buildHandIn, Course, keyWithGroupSize, moodlePath } from "./course.ts";

const weak = { who: "1" };
const pair = buildHandIn("Mira Holt, Tom Vance", {}, "501");
const miraFolder = moodlePath("Mira Holt", 11);

function openCourse(groupSize: number | undefined, files: { readonly [path: string]: Uint8Array }): Course {
	const course = new Course(files);
	course.write("key.json", keyWithGroupSize(groupSize));
	return course;
}

const writeList = (course: Course, ...rows: readonly string[]): string =>
	course.write("list.csv", ["name,number,group", ...rows].join("\n"));

const writeWorksheet = (course: Course, tomsGroup = "Blue"): string =>
	course.write(
		"sheet.csv",
		`Identifier,Full name,ID number,Group,Grade,Maximum grade,Last modified (grade),Feedback comments
Participant 11,Mira Holt,501,Red,,100.00,-,
Participant 12,Tom Vance,502,${tomsGroup},,100.00,-,`,
	);

const totals = (course: Course): readonly string[] => course.columns(["name", "points"]);

describe("a partner whom nothing confirms", () => {
	test.each([1, 2])("gets no grade until the teacher accepts the group (largest group: %i)", async (groupSize) => {
		const course = openCourse(groupSize, { [miraFolder]: pair });
		const flags = { for: "moodle", fill: writeWorksheet(course) };
		const printed = await course.mark(flags);
		expect(printed).toMatch(/LOOK Mira Holt .*names Tom Vance as a partner.*Unconfirmed partners.*: Tom Vance\./s);
		expect(course.columns(["Grade"])).toEqual(["40", ""]);
		expect(course.pages()).toHaveLength(1);
		expect(await course.mark({ ...flags, accept: ["all"] })).not.toContain("partner");
		expect(course.columns(["Grade"])).toEqual(["40", "40"]);
		expect(await course.mark({ ...flags, reject: ["Tom Vance"] })).not.toContain("partner");
		await course.mark({ ...flags, accept: ["all"] });
		expect(course.columns(["Grade"])).toEqual(["40", ""]);
	});

	test.each(["table", "moodle", "moodle-gradebook", "canvas"])("has no points in the export %s", async (gradebook) => {
		const course = openCourse(2, { [gradebook === "canvas" ? "holtmira_11_9_a.quorate" : miraFolder]: pair });
		const roster = writeList(course, "Mira Holt,501,", "Tom Vance,502,");
		expect(await course.mark({ for: gradebook, roster })).toContain("Unconfirmed partners");
		const rows = course.rows().map((row) => Object.values(row));
		expect(rows.filter((cells) => cells.includes("4")).map((cells) => cells.includes("Mira Holt"))).toEqual([true]);
	});

	test("is explained by the groups on the class list, and a rejection stays in the table", async () => {
		const course = openCourse(2, { [miraFolder]: pair });
		const printed = await course.mark({ roster: writeWorksheet(course) });
		expect(printed).toContain("The class list has them in different groups.");
		await course.mark({ reject: ["Tom Vance"] });
		expect(course.columns(["remarks"])).toEqual(Array(2).fill(expect.stringContaining("You rejected this.")));
	});

	test("keeps the points with an older key, and is flagged", async () => {
		const course = openCourse(undefined, { [miraFolder]: pair });
		const printed = await course.mark({ roster: writeWorksheet(course) });
		expect(printed).toContain("Unconfirmed partners, who still count with this older key: Tom Vance.");
		expect(course.columns(["points", "remarks"])).toEqual(Array(2).fill(expect.stringMatching(/^4\|.*not confirmed/)));
		await course.mark({ accept: ["Mira Holt"] });
		expect(course.columns(["points", "remarks"])).toEqual(["4|", "4|"]);
	});

	test("keeps the points of their own hand-in, also when the teacher accepts the group", async () => {
		const own = buildHandIn("Tom Vance", weak, "502");
		const course = openCourse(2, { a: pair, b: own });
		await course.mark({ roster: writeList(course, "Mira Holt,501,", "Tom Vance,502,"), accept: ["all"] });
		expect(totals(course)).toEqual(["Mira Holt|4", "Tom Vance|2"]);
	});

	test("stays accepted for a later hand-in, and with another kind of class list", async () => {
		const course = openCourse(2, { [miraFolder]: buildHandIn("Mira Holt, Tom Vance", weak, "501") });
		await course.mark({ roster: writeList(course, "Mira Holt,501,", "Tom Vance,502,"), accept: ["502"] });
		course.write(`in/${miraFolder}`, pair);
		await course.mark({ roster: writeWorksheet(course) });
		expect(totals(course)).toEqual(["Mira Holt|4", "Tom Vance|4"]);
	});

	test("has a pseudonym under anonymous marking, by which the teacher accepts the group", async () => {
		const course = openCourse(2, { [moodlePath("Participant", 11)]: pair });
		const printed = await course.mark({ roster: writeList(course, "Mira Holt,501,", "Tom Vance,502,") });
		expect(printed + course.read("marks.csv")).not.toMatch(/Mira|Holt|Tom|Vance/);
		const pseudonym = /Participant 11 names (Student \w+) as a partner/.exec(printed)?.[1] ?? "";
		await course.mark({ accept: [pseudonym] });
		expect(course.columns(["points"])).toEqual(["4", "4"]);
	});

	test("cannot be accepted by the name of a student who is in no such group", async () => {
		const course = openCourse(2, { a: buildHandIn("Mira Holt") });
		await expect(course.mark({ accept: ["Mira Holt"] })).rejects.toThrow("No hand-in has an unconfirmed group");
	});
});

test.each([
	["Tom Vance, Mira Holt", "501", ["Mira Holt|4", "Tom Vance|"]],
	["Tom Vance, Mira Holt", "502, 501", ["Mira Holt|", "Tom Vance|4"]],
	["Tom Vance, Mira Holt", "", ["Mira Holt|", "Tom Vance|4"]],
])("without a platform, the author of “%s” (%s) has the number, or comes first", async (name, number, expected) => {
	const course = openCourse(2, { a: buildHandIn(name, {}, number) });
	await course.mark({ roster: writeList(course, "Mira Holt,501,", "Tom Vance,502,") });
	expect(totals(course)).toEqual(expected);
});

describe("a group on the class list", () => {
	test.each([
		["confirms its members", ["Red", "red", "Blue"], "4"],
		["confirms nobody if it is larger than the assignment allows", ["Red", "Red", "Red"], ""],
		["is not formed by students without a group", ["-", "-", "Blue"], ""],
	])("%s", async (_, [mira, tom, ana], points) => {
		const course = openCourse(2, { [miraFolder]: pair });
		await course.mark({
			roster: writeList(course, `Mira Holt,501,${mira}`, `Tom Vance,502,${tom}`, `Ana Ruiz,503,${ana}`),
		});
		expect(totals(course)).toEqual(["Ana Ruiz|", "Mira Holt|4", `Tom Vance|${points}`]);
	});

	test("still counts after a gradebook without groups has become the class list", async () => {
		const course = openCourse(2, { "holtmira_11_9_a.quorate": pair });
		const gradebook =
			'Student,ID,Section,One link (5)\n    Points Possible,,,10\n"Holt, Mira",11,A,\n"Vance, Tom",12,A,';
		const flags = { for: "canvas", fill: course.write("canvas.csv", gradebook) };
		for (const roster of [{ roster: writeList(course, "Mira Holt,501,Red", "Tom Vance,502,Red") }, {}]) {
			expect(await course.mark({ ...flags, ...roster })).not.toContain("partner");
			expect(course.columns(["One link (5)"])).toEqual(["10", "4", "4"]);
		}
	});

	test("does not cover further names in a hand-in that was edited", async () => {
		const course = openCourse(2, { [miraFolder]: buildHandIn("Mira Holt, Tom Vance, Ana Ruiz") });
		const roster = writeList(course, "Mira Holt,501,Red", "Tom Vance,502,Red", "Ana Ruiz,503,Blue");
		expect(await course.mark({ roster })).toContain("The file has 3 names, but the assignment allows 2 students.");
		expect(totals(course)).toEqual(["Ana Ruiz|", "Mira Holt|4", "Tom Vance|4"]);
	});

	test("confirms the partner of a student who is found by the group's only number", async () => {
		const course = openCourse(2, { a: buildHandIn("Mira Holt, Tom Vance", {}, "502") });
		await course.mark({ roster: writeList(course, "Mira Holt,501,Red", "Thomas Vance,502,Red") });
		expect(totals(course)).toEqual(["Mira Holt|4", "Thomas Vance|4"]);
	});

	test("confirms the partner of an uploader who shortened their own name", async () => {
		const course = openCourse(2, { [miraFolder]: buildHandIn("M. Holt, Tom Vance") });
		await course.mark({ roster: writeWorksheet(course, "Red") });
		expect(totals(course)).toEqual(["Mira Holt|4", "Tom Vance|4"]);
	});
});

test.each(["Vance, Tom", "Vance, Tom, Jr.", "García López, José María", "Tom Vance and Holt"])(
	"in an assignment for one person, “%s” is one person",
	async (name) => {
		expect(exceedsGroupSize({ name, number: "502" }, 1)).toBe(false);
		const course = openCourse(1, { a: buildHandIn(name, {}, "502") });
		await course.mark();
		expect(course.columns(["name", "points", "remarks"])).toEqual([`${name}|4|`]);
	},
);

test.each([
	[1, "Mira Holt, Tom Vance", "501, 502"],
	[1, "Mira Holt, Tom Vance and Ana Ruiz", ""],
	[2, "Mira; Tom & Ana", ""],
])("a largest group of %i is exceeded by “%s” (%s)", (groupSize, name, number) => {
	expect(exceedsGroupSize({ name, number }, groupSize)).toBe(true);
	expect(exceedsGroupSize({ name, number }, 3)).toBe(false);
});

describe.each([1, undefined])("the listed number with the right surname (largest group: %s)", (groupSize) => {
	const list = ["Thomas Vance,502,", "Christina Vance,503,", "Jürgen Müller,504,", "Robert Holt,505,"];
	const markedStudents = async (files: { readonly [path: string]: Uint8Array }): Promise<readonly string[]> => {
		const course = openCourse(groupSize, files);
		await course.mark({ roster: writeList(course, ...list) });
		return course.columns(["name", "points", "status", "remarks"]).filter((row) => row.includes("|marked|"));
	};

	test.each([
		["Tom Vance", "502", "a", "Thomas Vance"],
		["Vance, Tom", "0502", "a", "Thomas Vance"],
		["Juergen Mueller", "504", "a", "Jürgen Müller"],
		["Bob Holt", "505", "a", "Robert Holt"],
		["Tom Vance", "502", moodlePath("Thomas Vance", 12), "Thomas Vance"],
		["Tom Vance", "502", moodlePath("Tom Vance", 12), "Thomas Vance"],
	])("finds “%s” (%s) in %s, with a remark", async (name, number, path, listed) => {
		expect(await markedStudents({ [path]: buildHandIn(name, {}, number) })).toEqual([
			`${listed}|4|marked|Matched by number and surname: “${name}” is ${listed} on the class list.`,
		]);
	});

	test.each([
		["Christina Vance", "502", "a"],
		["Tina Vance", "502", "a"],
		["Chip Vance", "502", "a"],
		["Thomas Okoro", "502", "a"],
		["Tom Vance", "502", moodlePath("Ben Okoro", 13)],
	])("is caught as borrowed by “%s” (%s) in %s", async (name, number, path) => {
		expect(await markedStudents({ [path]: buildHandIn(name, {}, number) })).toEqual([]);
	});

	test("does not replace the hand-in of a student with that of a sibling who is not listed", async () => {
		const files = { a: buildHandIn("Robert Holt", weak, "505"), b: buildHandIn("Mira Holt", {}, "505") };
		expect(await markedStudents(files)).toEqual(["Robert Holt|2|marked|"]);
	});

	test("counts although a classmate names the student, unless that already gave points", async () => {
		const files = {
			[moodlePath("Robert Holt", 15)]: buildHandIn("Robert Holt, Thomas Vance", weak, "505"),
			[moodlePath("Tom Vance", 12)]: buildHandIn("Tom Vance", {}, "502"),
		};
		expect((await markedStudents(files))[1]).toContain(`Thomas Vance|${groupSize === undefined ? 2 : 4}|`);
	});

	test("adds an attempt to a student's own only with a new key", async () => {
		const files = { a: buildHandIn("Thomas Vance", weak, "502"), b: buildHandIn("Tom Vance", {}, "502") };
		expect((await markedStudents(files))[0]).toContain(`Thomas Vance|${groupSize === undefined ? 2 : 4}|`);
	});
});

describe("with a plain class list", () => {
	const rows = ["Mira Holt,501,Red", "Thomas Vance,502,Red", "Ana Ruiz,503,Blue"];

	test.each([
		[1, ""],
		[2, ""],
		[undefined, "4"],
	])("an upload that names only a classmate is flagged (largest group: %s)", async (groupSize, points) => {
		const course = openCourse(groupSize, { [miraFolder]: buildHandIn("Ana Ruiz", {}, "503") });
		expect(await course.mark({ roster: writeList(course, ...rows) })).toContain("Uploaded by Mira Holt");
		const listed = course.rows().filter(({ name, status }) => name === "Ana Ruiz" && status !== "unmatched");
		expect(listed.map((row) => row.points)).toEqual([points]);
	});

	test("a partner's short name gives no new points with an older key", async () => {
		const course = openCourse(undefined, { [miraFolder]: buildHandIn("Mira Holt, Tom Vance", {}, "501, 502") });
		await course.mark({ roster: writeList(course, ...rows) });
		expect(totals(course)).toContain("Thomas Vance|");
	});

	test("two short forms of one name are two attempts", async () => {
		const files = { a: buildHandIn("Tom Vance", weak, "502"), b: buildHandIn("T. Vance", {}, "502") };
		const course = openCourse(1, files);
		await course.mark({ roster: writeList(course, ...rows) });
		expect(totals(course)).toEqual(["Ana Ruiz|", "Mira Holt|", "Thomas Vance|4"]);
	});

	test("the groups outlast a worksheet that puts the whole class into one", async () => {
		const course = openCourse(2, { [miraFolder]: buildHandIn("Mira Holt, Thomas Vance", {}, "501") });
		await course.mark({ roster: writeList(course, ...rows) });
		const students = rows.map(
			(row, index) => `Participant 1${index + 1},${row.replace(/\w+$/, "Default group")},,10,-,`,
		);
		const header = "Identifier,Full name,ID number,Group,Grade,Maximum grade,Last modified (grade),Feedback comments";
		await course.mark({ for: "moodle", fill: course.write("sheet.csv", [header, ...students].join("\n")) });
		expect(course.columns(["Grade"])).toEqual(["4", "4", ""]);
	});
});
