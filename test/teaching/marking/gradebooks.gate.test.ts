// Also runs under Wine.
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { readCanvasGradebook, readMoodleWorksheet } from "../../support/teaching/gradebook-readers.ts";
import { buildHandIn, Course, moodlePath, worksheetHeader } from "./course.ts";

const soloHandIn = buildHandIn("Student 1");
const pairHandIn = buildHandIn("Student 1, Student 2");
const worksheet = `${worksheetHeader}
Participant 1,Student 1,Team B,,10.00,-,See me
Participant 2,Student 2,Team B,,10.00,-,
Participant 3,Student 3,Team A,,10.00,-,`;
/**
 * Marks the course's hand-ins and writes the grades into `text`, a gradebook downloaded from a learning platform
 * (Moodle by default). Returns the command's output, in which `LOOK` starts each warning for the teacher.
 */
const fillGradebook = (course: Course, text = worksheet, flags = {}): Promise<string> =>
	course.mark({ for: "moodle", fill: course.write("fill.csv", text), ...flags });

test.each([
	["a group's folder", [moodlePath("Team B", 3)]],
	["one partner's folder", [moodlePath("Student 1", 1)]],
	["a copy for each member", [moodlePath("Team B-Student 1", 1), moodlePath("Team B-Student 2", 2)]],
])("both students of a pair get the points when their hand-in is uploaded as %s", async (_, paths) => {
	const course = new Course(Object.fromEntries(paths.map((path) => [path, pairHandIn])));
	const printed = await fillGradebook(course);
	expect(printed).toContain("NO SUBMISSION Student 3");
	expect(printed).not.toContain("LOOK");
	expect([course.columns(["Grade"]), course.pages().length, course.rows("marks/texts.csv").length]).toEqual([
		["4", "4", ""],
		2,
		1,
	]);
});

test("without a class list, a group's hand-in is left out of the Moodle export, so that the group id is not taken for a participant id", async () => {
	const course = new Course({ [moodlePath("Team B", 3)]: pairHandIn });
	expect(await course.mark({ for: "moodle" })).toMatch(/Unconfirmed partners.*Student 2.*Student 1 is left out/s);
	expect(course.rows()).toEqual([]);
});

test("when two students upload the same file, the copy is flagged, and changing one student's points does not affect the other", async () => {
	const course = new Course({ [moodlePath("Student 1", 1)]: soloHandIn, [moodlePath("Student 3", 3)]: soloHandIn });
	expect(await course.mark({ set: ["Student 3:one-link/who=0"] })).toMatch(
		/LOOK Student 3.*same work as that of Student 1/,
	);
	expect(course.columns(["name", "points"])).toEqual(["Student 1|4", "Student 3|2"]);
});

test("a student who is named as a partner in another hand-in is still graded on their own hand-in", async () => {
	const course = new Course({
		[moodlePath("Student 1", 1)]: buildHandIn("Student 1", { who: "1" }),
		[moodlePath("Student 2", 2)]: pairHandIn,
	});
	expect(await fillGradebook(course)).toContain("Also named in");
	expect(course.columns(["Grade"])).toEqual(["2", "4", ""]);
});

test("when two students share a name, a file earns points only after the teacher assigns it", async () => {
	const course = new Course({ "a.quorate": soloHandIn });
	const worksheetWithDuplicateName = worksheet.replace("Student 3", "Student 1");
	expect(await fillGradebook(course, worksheetWithDuplicateName)).toContain("2 students have this name");
	expect(course.columns(["Grade"])).toEqual(["", "", ""]);
	await fillGradebook(course, worksheetWithDuplicateName, {
		assign: ["in/a.quorate=moodle-3"],
		set: ["Student 2=7,5"],
	});
	await fillGradebook(course, worksheetWithDuplicateName, { out: "other.csv" });
	expect(course.columns(["Grade"], "other.csv")).toEqual(["", "7.5", "4"]);
});

test("filling a worksheet a second time replaces the grade and summary that Quorate wrote, and keeps the teacher's comment", async () => {
	const course = new Course({ [moodlePath("Student 1", 1)]: soloHandIn });
	await fillGradebook(course);
	await fillGradebook(course, course.read("marks.csv"), { set: ["Student 1:one-link/why=1"] });
	expect(course.columns(["Grade", "Feedback comments"])[0]).toMatch(
		/^5\|See me<br>5 of 10 points(<br>Question \d \([^<]+\): \d of 2){5}$/,
	);
});

test.each([
	[
		"Student 1",
		'Identificador,Nome completo,Estado,Avaliação,Nota máxima,Alterável,Atualização,Comentários\nParticipante 1,Student 1,Enviado,,"10,00",Sim,-,',
		"Avaliação",
	],
	["Student 1", "ID,氏名,ステータス,評点,最大評点,最終更新日時,コメント\n参加者1,Student 1,提出,,10.00,-,", "評点"],
	[
		"Teilnehmerin",
		'ID,Status,Bewertung,Bestwertung,Geändert,Kommentar\nTeilnehmer/in1,Abgegeben,,"10,00",-,',
		"Bewertung",
	],
])(
	"grades are written into Moodle worksheets that have translated headers or anonymous participants (%#)",
	async (uploader, text, column) => {
		const course = new Course({ [moodlePath(uploader, 1)]: soloHandIn });
		expect(await fillGradebook(course, text)).not.toContain("LOOK");
		expect(course.columns([column])).toEqual(["4"]);
		expect(course.read("marks.csv")).toContain(",-,4 of 10 points");
	},
);

test("filling a Canvas gradebook keeps EX (excused) and existing points, and fails if several columns match the assignment", async () => {
	const course = new Course({ "student1_1_9_a.quorate": pairHandIn });
	const text =
		"Student,ID,Section,One link (5),One link (6)\n    Points Possible,,,10,20\nStudent 1,1,A,,EX\nStudent 2,2,A,,9";
	const flags = { for: "canvas", column: "One link (6)", accept: ["all"] };
	await expect(fillGradebook(course, text)).rejects.toThrow("no grading worksheet");
	await expect(fillGradebook(course, text, { for: "canvas" })).rejects.toThrow("Several columns");
	expect(await fillGradebook(course, text, flags)).toMatch(/maximum of 20.*keeps “EX”.*keeps “9”/s);
	await fillGradebook(course, text, { ...flags, overwrite: true });
	expect(course.columns([flags.column])).toEqual(["20", "8"]);
	expect(await fillGradebook(course, text.replaceAll("One link", "Essay"), { for: "canvas" })).toContain(
		"It was added",
	);
	expect(course.columns(["One link"])).toEqual(["10", "4", "4"]);
});

test("the Moodle gradebook export has one row per student and escapes formulas", async () => {
	const course = new Course({ a: buildHandIn("=5+5", {}, "41"), b: buildHandIn("=5+5", { who: "1" }, "41") });
	const roster = course.write("list.csv", "name;number\n=5+5;41\nStudent 2;42");
	expect(await course.mark({ for: "moodle-gradebook", roster })).toContain("NO SUBMISSION Student 2");
	expect(course.columns(["ID number", "Full name", "One link"])).toEqual(["41|'=5+5|4"]);
});

test("gradebooks created from scratch have the columns and ids that Canvas and Moodle need to import them", async () => {
	const course = new Course({
		[moodlePath("Student 1", 1)]: soloHandIn,
		"nunezjose_LATE_7_9_a.quorate": buildHandIn("Núñez, José"),
	});
	await course.mark({ for: "canvas" });
	expect([...readCanvasGradebook(course.read("marks.csv"), "One link")]).toEqual([
		["7", { name: "Núñez, José", points: 4 }],
	]);
	await course.mark({ for: "moodle" });
	expect([...readMoodleWorksheet(course.read("marks.csv"))]).toMatchObject([["1", { points: 4 }]]);
});

test("a worksheet with spaces after its separators and an empty last column is filled correctly", async () => {
	const course = new Course({ [moodlePath("Student 1", 1)]: soloHandIn });
	await fillGradebook(
		course,
		'ID, Name, Note, Maximum, Datum, Kommentar, \nTeilnehmer/in1, Student 1, , "10,00", -, gut, ',
	);
	expect(course.columns(["Note", "Kommentar"])[0]).toContain("4|gut<br>4 of 10");
});

test("filling a worksheet warns about students with unreadable or flagged files, and about an old grade whose hand-in was excluded", async () => {
	const course = new Course({
		[moodlePath("Student 1", 1)]: soloHandIn,
		[moodlePath("Student 2", 2)]: "",
		[moodlePath("Student 3", 3, "copy")]: soloHandIn,
	});
	expect(await fillGradebook(course)).toMatch(
		/no file could be marked: Student 2\..*before you upload: Student 1; Student 3\./s,
	);
	expect(await fillGradebook(course, course.read("marks.csv"), { assign: ["copy=nobody"] })).toContain(
		"Student 3 keeps “4” from the file, but has no marked hand-in",
	);
});

test("in a group assignment, feedback paths contain no participant id, because Moodle would interpret it as a group id", async () => {
	const course = new Course({ [moodlePath("Team B", 3)]: pairHandIn });
	await fillGradebook(course, worksheet, { set: ["Student 3=1"] });
	expect(readdirSync(course.file("marks/feedback")).sort()).toEqual([
		"Student 3.html",
		"Team B_3_assignsubmission_file",
	]);
});

test("identical files are flagged as copies even if their paths do not identify an uploader", async () => {
	const course = new Course({
		"one/a.quorate": soloHandIn,
		"two/a.quorate": soloHandIn,
		"upload 2/one/a.quorate": soloHandIn,
	});
	expect(await course.mark()).toContain("): two/a.quorate: identical to one/a.quorate.");
});

test("the Moodle gradebook export warns about student numbers that it cannot verify against a class list", async () => {
	const course = new Course({ a: buildHandIn("=5+5", {}, "41") });
	const exportWithRoster = (rosterCsv: string) =>
		course.mark({ for: "moodle-gradebook", roster: course.write("list.csv", rosterCsv) });
	expect(await course.mark({ for: "moodle-gradebook" })).toContain("as the students typed them");
	expect(await exportWithRoster("name\n=5+5")).toContain("not on the class list: =5+5.");
	expect(await exportWithRoster("name,number\n=5+5,41")).not.toContain("student numbers");
});

// The CSV columns and the file name follow Canvas's lib/gradebook_exporter.rb and lib/content_zipper.rb. Canvas puts
// the id of one group member into the name of a group's file.
test("a group's grades are written into a Canvas gradebook that has separate name columns, a Manual Posting row and decimal commas", async () => {
	const course = new Course({ "teamb_LATE_2_99_a.quorate": pairHandIn });
	const gradebookLines = [
		"LastName;FirstName;ID;SIS User ID;SIS Login ID;Section;Notes;One link (5);Current Score",
		";;;;;;;Manual Posting;",
		"    Points Possible;;;;;;;10,00;(read only)",
		"1;Student;1;41;s1;A;late;;",
		"2;Student;2;42;s2;A;;;",
		"3;Student;3;43;s3;A;;N/A;",
	];
	await fillGradebook(course, `\ufeff${gradebookLines.join("\n")}`, {
		for: "canvas",
		roster: course.write("groups.csv", "name,group_name\nStudent 1,Team B\nStudent 2,Team B"),
		set: ["Student 1:one-link/why=0.5"],
	});
	expect(course.read("marks.csv").replaceAll('"', "").trimEnd().split("\r\n")).toEqual([
		"LastName;FirstName;ID;SIS User ID;SIS Login ID;Section;One link (5)",
		"    Points Possible;;;;;;10,00",
		"1;Student;1;41;s1;A;4,5",
		"2;Student;2;42;s2;A;4,5",
	]);
});

// The CSV columns and the folder names follow Moodle's mod/assign/gradingtable.php and classes/downloader.php. The
// folder name of Moodle's default group contains no id.
test("grades are written into a German Moodle worksheet that has extra columns for groups, marking workflow and online text", async () => {
	const course = new Course({
		"Standardgruppe_assignsubmission_file/a.quorate": soloHandIn,
		[moodlePath("Team B", 1)]: buildHandIn("Student 2"),
	});
	const row = (id: number, group: string) =>
		`Teilnehmer/in${id},Student ${id},4${id},Abgegeben,${group},,,"10,00",Unbewertet,Ja,"Montag, 2. Juni 2025, 09:05",Text,-,`;
	const header =
		"ID,Name,ID-Nummer,Status,Gruppe,Bewerter/in,Bewertung,Bestwertung,Workflow,Änderbar,Abgabe,Texteingabe,Geändert,Kommentar";
	expect(await fillGradebook(course, [header, row(1, "Standardgruppe"), row(2, "Team B")].join("\n"))).not.toContain(
		"LOOK",
	);
	expect(course.columns(["Bewertung", "Texteingabe", "Kommentar"])).toEqual(
		Array(2).fill(expect.stringMatching(/^4\|Text\|4 of 10/)),
	);
});
