/** The contents of the pages that the command line saves with a run or a course inside. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { unzipSync } from "fflate";
import { afterAll, beforeAll, expect, test } from "vitest";
import { builtInNeeds, lessonNeeds } from "../../../src/contract/material-needs.ts";
import { compile } from "../../../src/engine/run/lab-text.ts";
import { labTemplates } from "../../../src/lab-editor/palette/templates.ts";
import { labIds, readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { makeReplay } from "../../../src/main/export/replay.ts";
import { newSession } from "../../../src/main/run/options.ts";
import { planNeeds } from "../../../src/main/run/plan-needs.ts";
import { areAnswersWithheld } from "../../../src/main/run/stories.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { shippedLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { registry } from "../../../src/os/registry.ts";
import { personField } from "../../../src/shared/session/session.ts";
import { courseJson } from "../../../src/teaching/course/course.ts";
import { buildPageFirst } from "../../browser/one-file/page-fixture.ts";
import { withSession } from "../../support/exports/export-helpers.ts";
import { record, runCli } from "../../support/hosts/command-line.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { CourseAuthor, courseFixture, quizLesson } from "../../support/teaching/course.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const handIn = folder.file("SECRET-FILE.quorate");
const other = folder.file("other.quorate");
buildPageFirst();
afterAll(() => folder.remove());
beforeAll(async () => {
	await record(handIn, ["ping"]);
	await record(other, ["misbehaving", "--until", "10ms"]);
	const source = openSession(other);
	SessionWriter.copyRun(handIn, source);
	source.close();
	const writer = SessionWriter.open(handIn);
	const place = { branch: 0, eventIndex: -1, wallMs: 0 };
	writer.annotations.setField(personField, "SECRET-NAME");
	writer.annotations.addAnswer({ ...place, question: "Why?", answer: "SECRET-ANSWER" });
	writer.annotations.addNote({ ...place, text: "SECRET-NOTE" });
	writer.close();
});

/** The index, then each file. */
function payloadOf(page: Uint8Array): readonly Buffer[] {
	const [, text = ""] = /id="quorate-payload"[^>]*>([\w+/= ]+)</.exec(Buffer.from(page).toString()) ?? [];
	return text.split(" ").map((part) => Buffer.from(part, "base64"));
}

const exportReplay = (session: string, ...flags: string[]) =>
	runCli(["export", session, "--format", "replay", "--out", `${session}.html`, ...flags]);

test.each([false, true])("a replay has one verifiable run, and no names or answers (notes: %s)", async (hasNotes) => {
	const session = openSession(handIn);
	const payload = payloadOf(await makeReplay(session, { branch: 0, hasNotes }).finally(() => session.close()));
	expect(payload.join().match(/SECRET-[A-Z]{4}|misbehaving/g)).toEqual(hasNotes ? ["SECRET-NOTE"] : null);
	const copy = folder.file(`${hasNotes}.quorate`);
	writeFileSync(copy, payload[1] as Buffer);
	expect(await runCli(["verify", copy])).toMatchObject({ code: 0 });
});

test("a replay opens at the given time, and by default at the end", async () => {
	const session = openSession(handIn);
	const openedUs = async (atUs?: number): Promise<number> =>
		JSON.parse(String(payloadOf(await makeReplay(session, { branch: 0, atUs, hasNotes: false }))[2])).atUs;
	const { untilUs } = session.head(0);
	expect(untilUs).toBeGreaterThan(1);
	expect([await openedUs(), await openedUs(0), await openedUs(1)]).toEqual([untilUs, 0, 1]);
	session.close();
});

test("the export names what the page lacks, and rejects filters", async () => {
	expect(await exportReplay(other, "--to", "1ms")).toMatchObject({
		code: 2,
		err: expect.stringContaining("whole run"),
	});
	expect(await exportReplay(other)).toMatchObject({ code: 0, err: expect.stringMatching(/needs a thread.*Saved/s) });
});

test.each([
	["--branch", "3", /Branch not found/],
	["--at", "soon", /soon/],
])("%s %s is refused", async (flag, value, message) => {
	expect(await exportReplay(other, flag, value)).toMatchObject({ code: 2, err: expect.stringMatching(message) });
});

test("a run with a hidden fault is refused", async () => {
	const session = folder.file("hidden.quorate");
	await record(session, ["ping", "--at", "100ms to 200ms crash one of server-*"]);
	expect(await exportReplay(session)).toMatchObject({ code: 2, err: expect.stringContaining("hidden fault") });
	expect(existsSync(`${session}.html`)).toBe(false);
});

test("the replay of a lesson's session withholds causes and stories, as the session does", async () => {
	const [lesson, copy] = [folder.file("lesson.quorate"), folder.file("lesson-copy.quorate")];
	const { plan, labText } = await withSession(handIn, async (session) => session);
	const options = { plan, labText, seed: 1, detail: "full", executor: "inline", createdMs: 0 } as const;
	SessionWriter.create(lesson, newSession({ ...options, lessonTitle: "Lost messages" })).close();
	const page = await withSession(lesson, (session) => makeReplay(session, { branch: 0, hasNotes: false }));
	writeFileSync(copy, payloadOf(page)[1] as Buffer);
	expect(await withSession(copy, async (session) => areAnswersWithheld(session))).toBe(true);
});

test("a course page warns of each item that it cannot run, and turns answers off on request", async () => {
	const author = new CourseAuthor(folder.file("library"));
	const python = labTemplates.find(({ id }) => id === "python-program");
	author.write("labs/python-program", { "lab.yaml": python?.text ?? "", ...Object.fromEntries(python?.files ?? []) });
	author.add("lab", "python-program");
	author.add("lesson", "misbehaving");
	author.addLesson("quiz", quizLesson);
	const [file, page] = [folder.file("a.course.json"), folder.file("course.html")];
	writeFileSync(file, courseJson(author.publish()));
	const save = (...flags: string[]) => runCli(["course", file, "--page", page, ...flags]);
	expect((await save()).out.match(/^warning: [^,]*/gm)).toEqual([
		"warning: The lab “Python program” needs Python",
		"warning: The lesson “misbehaving” needs a thread for each node",
	]);
	expect(await save("--with-answers")).toMatchObject({ code: 2 });
	expect(String(payloadOf(readFileSync(page))[0])).toContain("answers-off");
	await save("--with-answers", "--force");
	expect(String(payloadOf(readFileSync(page))[0])).not.toContain("answers-off");
});

test("a package has the files of the course's page and no key, and its editions share their names", async () => {
	const author = new CourseAuthor(folder.file("package-library"));
	author.addLesson("quiz", quizLesson);
	author.addAssignment((await makeTestAssignment({ seeds: 1 })).assignment);
	const [file, page, zip] = [folder.file("b.course.json"), folder.file("b.html"), folder.file("b.zip")];
	async function savePackage(...flags: string[]) {
		writeFileSync(file, courseJson(author.publish()));
		const result = await runCli(["course", file, "--scorm", zip, "--force", ...flags]);
		const entries = unzipSync(readFileSync(zip));
		const [index, ...files] = payloadOf(entries[`quorate-course-${author.course}.html`] ?? new Uint8Array());
		return {
			...result,
			manifest: entries["imsmanifest.xml"],
			index: JSON.parse(String(index)),
			files: files.map(String),
		};
	}
	const first = await savePackage("--json");
	await runCli(["course", file, "--page", page, "--answers-off"]);
	expect(first.files).toEqual(payloadOf(readFileSync(page)).slice(1).map(String));
	expect(first.files.join()).not.toMatch(/secret|quorate-key|Because the answer/);
	expect(first.index.names).toEqual([`${author.course}.course.json`, expect.stringContaining("answers-off")]);
	expect(first.index.course).toEqual({ id: author.course, platform: { reportsCompletion: false } });
	expect(JSON.parse(first.out)).toMatchObject({ edition: 1 });
	expect(first.err).toContain("Attempts management > Number of attempts: 1 attempt.");

	author.add("lesson", "misbehaving");
	const second = await savePackage("--completion");
	expect(second.out).toMatch(/edition 2.*needs a thread for each node/s);
	expect(second.index.course.platform).toEqual({ reportsCompletion: true });
	expect(second.manifest).toEqual(first.manifest);
});

test.each([
	["--completion --page out.html", "--completion needs --scorm"],
	["--answers-off", "--answers-off needs --page"],
	["--with-answers", "--with-answers needs --page"],
	["--page out.html --with-answers --answers-off", "either --with-answers or --answers-off"],
	["--page out.html --scorm out.zip", "either --page or --scorm"],
	["--scorm out.html", "ends in .zip"],
])("quorate course refuses %s", async (line, message) => {
	const flags = line.split(" ").map((word) => (word.startsWith("out.") ? folder.file(word) : word));
	const result = await runCli(["course", courseFixture, ...flags]);
	expect(result).toMatchObject({ code: 2, err: expect.stringContaining(message) });
	expect(existsSync(folder.file("out.html"))).toBe(false);
});

test("the declared needs of built-in labs and lessons are their real ones", () => {
	for (const id of labIds()) expect(planNeeds(compile(readLab(id), registry, {}).plan), id).toEqual(builtInNeeds(id));
	for (const lesson of shippedLessons()) expect(lessonNeeds(lesson), lesson.id).toEqual(builtInNeeds(lesson.id));
});
