// Also runs under Wine.
import { readdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import type { MarkFlags } from "../../../src/main/cli/marking/mark-command.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { leaveUnclosed } from "../../support/sessions/unclosed-session.ts";
import { testNeeding } from "../../support/system-needs.ts";
import { edit } from "../../support/teaching/forged-hand-in.ts";
import { buildHandIn, Course, key, moodlePath, pool } from "./course.ts";

const signedAnswer = "The reply takes time. Regards, Ana Ruiz (770101)";
const ana = buildHandIn("Ana Ruiz", { why: signedAnswer }, "770101");
const ben = buildHandIn("Ben Okoro", { who: "1" }, "770101");
const pair = buildHandIn("Cleo Varga, Dev Patel", {}, "770103, 770104");
const identityPattern = /\b(ana|ben|cleo|dev)\b|ruiz|okoro|varga|patel|moreau|77010/i;

const moodleFiles = {
	[moodlePath("Participant", 1, "One link - Ana Ruiz 770101.quorate")]: ana,
	[moodlePath("Participant", 1, "Ruiz/notes.ruiz")]: "notes",
	[moodlePath("Participant", 2, "Okoro.quorate")]: ben,
	[moodlePath("Participant", 3, "Varga.quorate")]: pair,
	[moodlePath("Participant", 3, "Patel.quorate")]: pair,
	[moodlePath("Participant", 5, "Moreau.quorate")]: "",
	[moodlePath("Participant", 6, "Moreau.quorate")]: ana,
};
const canvasFiles = {
	"anon_a1B2c_901_Ana Ruiz.quorate": ana,
	"LATE_anon_d3E4f_902_Okoro.quorate": ben,
	"anon_g5H6i_903_Varga.quorate": pair,
	"anon_j7K8l_904_Moreau.quorate": "",
};
const names = ["Ana Ruiz", "Ben Okoro", "Cleo Varga", "Dev Patel", "Eli Moreau", "Fay Moreau"];
const table = (header: string, row: (name: string, id: number) => string): string =>
	[header, ...names.map((name, index) => row(name, index + 1))].join("\n");
const anonymousWorksheet = table(
	"Identifier,Status,Grade,Maximum grade,Last modified (grade),Feedback comments",
	(_, id) => `Participant ${id},Submitted for grading,,10.00,-,`,
);
const namedWorksheet = table(
	"Identifier,Full name,ID number,Status,Grade,Maximum grade,Last modified (grade),Feedback comments",
	(name, id) => `Participant ${id},${name},77010${id},Submitted for grading,,10.00,-,`,
);
const canvasGradebook = table(
	"Student,ID,SIS User ID,SIS Login ID,Section,One link (9)\n    Points Possible,,,,,10",
	(name, id) => `${name},${id},77010${id},${name.replace(" ", ".")},Main,`,
);
const plainList = table("name,number", (name, id) => `${name},77010${id}`);

/** The path and the content of every output. The caches of results and files are not read by people. */
function listOutputs(course: Course): readonly string[] {
	const paths = readdirSync(course.file("marks"), { recursive: true, encoding: "utf8" });
	const contents = paths.filter((path) => /\.(csv|html)$/.test(path)).map((path) => course.read(`marks/${path}`));
	return [course.read("marks.csv"), ...paths, ...contents];
}

test.each([
	["Moodle's files alone", moodleFiles, "table", null, ""],
	["Moodle's files alone, as a new worksheet", moodleFiles, "moodle", null, ""],
	["an anonymous worksheet", moodleFiles, "table", "roster", anonymousWorksheet],
	["a filled-in anonymous worksheet", moodleFiles, "moodle", "fill", anonymousWorksheet],
	["a filled-in worksheet with names", moodleFiles, "moodle", "fill", namedWorksheet],
	["a plain class list", moodleFiles, "table", "roster", plainList],
	[
		"an anonymous worksheet and files with names",
		{ [moodlePath("Ana Ruiz", 1)]: ana },
		"table",
		"roster",
		anonymousWorksheet,
	],
	["Canvas's files alone", canvasFiles, "table", null, ""],
	["a filled-in Canvas gradebook", canvasFiles, "canvas", "fill", canvasGradebook],
])("under anonymous marking with %s, no output has a name or a number", async (_, files, format, option, list) => {
	const course = new Course(files);
	const flags: Partial<MarkFlags> = option === null ? {} : { [option]: course.write("list.csv", list) };
	const printed = (await course.mark({ for: format, ...flags })).replaceAll(course.path, "");
	expect(course.read("marks/texts.csv")).toContain("Regards, NAME (NAME)");
	expect([printed, ...listOutputs(course)].flatMap((output) => identityPattern.exec(output)?.input ?? [])).toEqual([]);
});

test("anonymous points and feedback reach the right participants, and hints name participants", async () => {
	const course = new Course(moodleFiles);
	const printed = await course.mark({ for: "moodle", fill: course.write("list.csv", anonymousWorksheet) });
	expect(course.columns(["Grade"])).toEqual(["4", "2", "4", "", "", "4"]);
	expect(printed).toMatch(/Participant 2 .*Participant 1.* typed the same student number/);
	expect(readdirSync(course.file("marks/feedback"))).toContain("Participant 2_2_assignsubmission_file");
	await expect(course.mark({ for: "moodle-gradebook" })).rejects.toThrow("anonymous");
});

test("a copy of a classmate's file stays with its own anonymous account, also with a plain class list", async () => {
	const course = new Course({ [moodlePath("Participant", 1)]: ana, [moodlePath("Participant", 6)]: ana });
	await course.mark({ roster: course.write("list.csv", plainList) });
	expect(course.columns(["name", "points"]).slice(0, 2)).toEqual(["Participant 1|4", "Participant 6|4"]);
});

test("the teacher's points stay when the platform reveals the names, and the answer is complete again", async () => {
	const course = new Course({ [moodlePath("Participant", 1)]: ana, [moodlePath("Participant", 2)]: ben });
	await course.mark({ roster: course.write("list.csv", anonymousWorksheet), set: ["Participant 2=7"] });
	course.editTexts(({ name }) => (name === "Participant 1" ? { points: "1.5" } : {}));
	await course.mark();
	// A new file with the same answer inherits the points by the digest of the real text.
	course.write(`in/${moodlePath("Ana Ruiz", 1)}`, buildHandIn("Ana Ruiz", { why: signedAnswer, who: "1" }, "770101"));
	rmSync(course.file("in/Participant_1_assignsubmission_file"), { recursive: true });
	renameSync(
		course.file("in/Participant_2_assignsubmission_file"),
		course.file("in/Ben Okoro_2_assignsubmission_file"),
	);
	await course.mark({ roster: course.write("list.csv", namedWorksheet) });
	expect(course.columns(["name", "points"]).slice(0, 2)).toEqual(["Ana Ruiz|3.5", "Ben Okoro|7"]);
	expect(course.read("marks/texts.csv")).toContain(signedAnswer);
});

test("a total for an anonymous Canvas student stays when the files get their names", async () => {
	const course = new Course({ "anon_a1B2c_901_a.quorate": ana });
	await course.mark();
	await course.mark({ set: [`${course.rows()[0]?.name}=7`] });
	renameSync(course.file("in/anon_a1B2c_901_a.quorate"), course.file("in/ruizana_51_901_a.quorate"));
	await course.mark();
	expect(course.columns(["name", "points"])).toEqual(["Ana Ruiz|7"]);
});

test("a student on a plain class list is called by the participant number of the upload", async () => {
	const course = new Course({ [moodlePath("Participant", 1)]: ana });
	await course.mark({ roster: course.write("list.csv", "name,number\nAna Ruiz,770101") });
	expect(course.columns(["name", "status"])).toEqual(["Participant 1|marked"]);
});

const namedFile = moodlePath("Participant", 1, "Moreau.quorate");
const overwrite = (content: Uint8Array | string) => (path: string) => writeFileSync(path, content);

function loseWal(path: string): void {
	leaveUnclosed(path);
	rmSync(`${path}-wal`);
	// A run whose header had not yet reached the main file.
	const bytes = readFileSync(path);
	writeFileSync(path, bytes.fill(0, bytes.readUInt16BE(16)));
}

function linkToNothing(path: string): void {
	rmSync(path);
	symlinkSync(`${path}.gone`, path);
}

const nest = (content: Uint8Array, depth: number): Uint8Array =>
	depth === 0 ? content : nest(zipSync({ "Moreau.zip": content }), depth - 1);

function expectNoName(course: Course, printed: string): void {
	const outputs = [printed.replaceAll(course.path, ""), ...listOutputs(course)];
	expect(outputs.filter((output) => identityPattern.test(output))).toEqual([]);
}

async function expectNamelessReason(damage: (path: string) => void, reason: string): Promise<void> {
	const course = new Course({ [namedFile]: ana, [moodlePath("Participant", 2)]: ben });
	damage(course.file(`in/${namedFile}`));
	const printed = await course.mark();
	expect(printed).toContain(reason);
	expectNoName(course, printed);
}

test.each<[string, (path: string) => void, string]>([
	["is empty", overwrite(""), "This file is incomplete: it is empty. Copy it again from the original, and wait"],
	["ends in its header", overwrite(ana.subarray(0, 50)), "it has 50 of at least 4096 bytes. Copy it again from"],
	["lacks its end", overwrite(ana.subarray(0, 9_000)), "The end of the file is missing."],
	["lacks its -wal file", loseWal, "the latest part of the run is missing. Copy its -wal file into the same folder."],
	["is no database", overwrite("text ".repeat(100)), "This file is not a Quorate session file."],
	["is another database", (path) => edit(path, "PRAGMA application_id = 1"), "This file is not a Quorate session"],
	["has zeroed pages", overwrite(Buffer.from(ana).fill(0, 100)), "This file is damaged: a part of it cannot be read."],
	["lacks a table", (path) => edit(path, "DROP TABLE seal"), "This file is damaged: its tables are not those"],
	["has a damaged header", (path) => edit(path, "UPDATE session SET header = '{'"), "the header is no JSON"],
	["has a newer format", (path) => edit(path, "PRAGMA user_version = 99"), "session format 99"],
	["is a damaged archive", overwrite(nest(ana, 1).subarray(0, 100)), "This file cannot be opened."],
	["is nested too deeply", overwrite(nest(ana, 5)), "This file cannot be opened."],
])("anonymous marking explains a file that %s without naming it", (_, damage, reason) =>
	expectNamelessReason(damage, reason),
);

testNeeding("symlinks", "anonymous marking explains a broken link without naming it", () =>
	expectNamelessReason(linkToNothing, "This file cannot be opened."),
);

test("marking with names gives each of two empty files its own name", async () => {
	const files = [moodlePath("Ana Ruiz", 1, "Ruiz.quorate"), moodlePath("Eli Moreau", 2, "Moreau.quorate")];
	const course = new Course(Object.fromEntries(files.map((file) => [file, ""])));
	const printed = await course.mark();
	for (const file of files)
		expect(printed).toContain(`(${file}): This file is incomplete: it is empty. Copy it again from`);
	expect(course.columns(["file"])).toEqual(files);
	expect(course.columns(["remarks"]).join()).not.toMatch(identityPattern);
});

test.each([
	[new QuorateError("session-damaged", "A new wording about Moreau.quorate"), "Marking did not finish."],
	[new QuorateError("too-busy", "It takes longer than 5 min"), "Not marked: It takes longer than 5 min."],
])("anonymous marking quotes no error of a marking thread, except for its limits: %s", async (error, reason) => {
	const course = new Course({ [namedFile]: ana });
	const printed = await course.mark({}, { ...pool, run: () => Promise.reject(error) });
	expect(printed).toContain(reason);
	expectNoName(course, printed);
});

test.each([
	["incomplete", false],
	["incomplete", true],
	["failed", false],
	["failed", true],
])("anonymous marking hides any wording of an earlier release's %s flag (marked: %s)", async (kind, isMarked) => {
	const course = new Course({ [namedFile]: ana, [moodlePath("Participant", 2, "Okoro.rar")]: "rar" });
	await course.mark();
	const reason = "Some wording about Moreau.quorate";
	const cache = `marks/${readdirSync(course.file("marks")).find((name) => name.startsWith("results-"))}`;
	const [fingerprint, digests, result = ""] = course.read(cache).split("\n");
	const earlierResult = JSON.stringify({ ...JSON.parse(result), isMarked, flags: [{ kind, reason }] });
	course.write(cache, [fingerprint, digests, earlierResult].join("\n"));
	const [handIn, archive] = JSON.parse(course.read("marks/files.json"));
	course.write("marks/files.json", JSON.stringify([handIn, { ...archive, content: { kind: "unreadable", reason } }]));
	const printed = await course.mark({ merge: true });
	expect(printed).toContain(kind === "failed" ? "Marking did not finish." : "The file is damaged.");
	expect(printed).toContain("This file cannot be opened.");
	expectNoName(course, printed);
});

test("an error while the window opens an anonymous hand-in cannot name the file", async () => {
	const course = new Course();
	const folder = new MarkingFolder(course.file("window"));
	folder.open(key);
	await folder.add(course.write("upload", ana), { name: namedFile, download: "first" });
	await folder.mark({ pool, onProgress: () => {}, onBug: (error) => expect.unreachable(String(error)) });
	const hash = folder.view().records.results[0]?.hash ?? "";
	await folder.withHandIn(hash, async (path, name) => {
		expect(`${path.replace(course.path, "")} ${name}`).not.toMatch(identityPattern);
		openSession(path).close();
	});
	rmSync(course.file(`window/hand-ins/${namedFile}`));
	await expect(folder.withHandIn(hash, async () => {})).rejects.toThrow(/^file-\w+\.quorate could not be unpacked$/);
});
