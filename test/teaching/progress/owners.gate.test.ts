/** The rules for owned sessions and archives, one at a time. two-learners.gate.test.ts combines them at random. */
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { Database } from "../../../src/main/database/database.ts";
import { uploadFile } from "../../../src/renderer/state/upload.ts";
import { nextPush, testLab } from "../../support/hosts/lab-window.ts";
import { documentWith, SharedComputer } from "./shared-computer.ts";

const fixturePath = (path: string): URL => new URL(`../../fixtures/${path}`, import.meta.url);
const sampleBytes = readFileSync(fixturePath("sessions/892db54/commit.quorate"));
const sample = new File([sampleBytes], "class.quorate");
const contentOf = async (file: File): Promise<string> => Buffer.from(await file.arrayBuffer()).toString("latin1");

let computer: SharedComputer;
let systemTrash: string[];
beforeEach(() => {
	systemTrash = [];
	const trashFile = async (path: string): Promise<void> => {
		systemTrash.push(path);
		rmSync(path);
	};
	computer = new SharedComputer(testLab(undefined, { trashFile }));
});
afterEach(async () => {
	await computer.close();
	expect(computer.tab.errors).toEqual([]);
});

function anotherComputer(): SharedComputer {
	const other = new SharedComputer();
	onTestFinished(() => other.close());
	return other;
}

function addEarlierSession(on: SharedComputer, session: string): void {
	writeFileSync(join(on.lab.folder, `${session}.quorate`), sampleBytes);
}

async function openWithNote(on: SharedComputer, note: string): Promise<string> {
	const session = await uploadFile(on.client, sample);
	await on.addNote(session, note);
	return session;
}

test("sessions without a name or of an earlier release stay visible to all, also after finishing", async () => {
	addEarlierSession(computer, "earlier");
	await uploadFile(computer.client, sample);
	await computer.sitDown("Student A");
	const { session: copy } = await computer.client.call("sessions.duplicate", { session: "earlier" });
	expect((await computer.listSessions()).toSorted()).toEqual(["class", "earlier", copy]);
	await computer.finish();
	expect((await computer.listSessions()).toSorted()).toEqual(["class", "earlier"]);
});

test("another learner cannot reach a session by its name or its path, and the file names nobody", async () => {
	await computer.sitDown("Student A");
	const { id } = computer.learner;
	const session = await openWithNote(computer, "A's note");
	await computer.sitDown("Student B");
	const { client, lab } = computer;
	const attempts = [
		client.call("runs.open", { session, branch: 0, salvage: false }),
		client.call("runs.rerun", { session, branch: 0 }),
		client.call("notes.list", { session }),
		client.call("files.session", { session }),
		client.call("sessions.duplicate", { session }),
		client.call("sessions.trash", { session }),
		lab.service.openFile(join(lab.folder, `${session}.quorate`), computer.learner.id),
	];
	for (const outcome of await Promise.allSettled(attempts))
		expect(outcome).toMatchObject({ reason: { message: "This session was saved under another name than yours" } });
	expect(computer.findInLibrary(id)).not.toContain(`${session}.quorate`);
});

test("a learner's deleted session avoids the system's trash, and only they see it in the library's", async () => {
	addEarlierSession(computer, "earlier");
	await computer.sitDown("Student A");
	for (const session of [await openWithNote(computer, "A's note"), "earlier"])
		await computer.client.call("sessions.trash", { session });
	expect(systemTrash).toEqual([join(computer.lab.folder, "earlier.quorate")]);
	expect(await computer.client.call("sessions.usage", {})).toMatchObject({ trashedSessions: 1 });
	await computer.sitDown("Student B");
	expect(await computer.client.call("sessions.usage", {})).toMatchObject({ trashedSessions: 0 });
	await computer.sitDown("Student A");
	await computer.finish();
	expect(systemTrash).toHaveLength(1);
	expect(computer.findInLibrary("A's note")).toEqual([]);
});

test("a sweep, its commands and its job reach only its learner, and finishing deletes them", async () => {
	const { client, lab } = computer;
	const otherWindow = new SharedComputer(lab);
	await otherWindow.sitDown("Student B");
	await computer.sitDown("Student A");
	const { id: runId } = await computer.startRun("the same lab");
	const finished = nextPush(client, "job", ({ job }) => job.state !== "running");
	const spec = { variant: "", firstSeed: 1, seeds: 1, settings: [], untilUs: null, exploreRaces: false, measures: [] };
	await client.call("sweeps.start", { runId, spec: { ...spec, story: ["1234ms crash server-1"] } });
	expect((await finished).job).toMatchObject({ state: "done" });
	expect(computer.findInLibrary("1234ms")).toHaveLength(1);
	expect(await otherWindow.readScreens()).not.toContain("sweep");
	const other = await otherWindow.startRun("the same lab");
	expect(await otherWindow.client.call("sweeps.read", { runId: other.id, known: null })).toMatchObject({ sweep: null });
	await computer.finish();
	await computer.endAllRuns();
	expect(computer.findInLibrary("1234ms")).toEqual([]);
});

test("a hand-in has its student's renamed session, and not a classmate's with the first name", async () => {
	await computer.sitDown("Student A");
	const session = await computer.explore("A's note");
	await computer.client.call("sessions.rename", { session, to: "renamed" });
	expect(await contentOf((await computer.handIn()).file)).toContain("A's note");

	const other = anotherComputer();
	await other.sitDown("Student B");
	const classmates = await other.explore("B's note");
	if (classmates !== session) await other.client.call("sessions.rename", { session: classmates, to: session });
	await other.learners.importFile(await computer.saveProgress());
	const { file, missingSessions } = await other.handIn();
	expect(missingSessions).toBe(1);
	expect(await contentOf(file)).not.toContain("B's note");
});

test("a link of an earlier release finds its session, unless a classmate attached that session first", async () => {
	addEarlierSession(computer, "explored");
	await computer.sitDown("Student B");
	await computer.logStore.append([{ kind: "attach", session: "explored" }]);
	await computer.addNote("explored", "B's note");
	expect(await contentOf((await computer.handIn()).file)).toContain("B's note");

	const other = anotherComputer();
	await other.sitDown("Student A");
	await other.logStore.append([{ kind: "attach", session: "explored" }]);
	const progress = await other.saveProgress();
	await computer.learners.importFile(progress);
	const { file, missingSessions } = await computer.handIn();
	expect(missingSessions).toBe(1);
	expect(await contentOf(file)).not.toContain("B's note");
});

test("a hand-in that its student continues with becomes theirs", async () => {
	const other = anotherComputer();
	await other.sitDown("Student A");
	const session = await uploadFile(computer.client, (await other.handIn()).file);
	await computer.learners.importFile({ session });
	await computer.finish();
	expect(computer.findInLibrary("Student A")).toEqual([]);
});

test.each([
	["an archive", (from: SharedComputer) => from.archive().then(({ file }) => file), 2],
	["a progress file", (from: SharedComputer) => from.saveProgress(), 1],
])("%s joins a student who has typed their name again, so finishing leaves nothing", async (_, save, sessionCount) => {
	const school = anotherComputer();
	const work = async (on: SharedComputer, name: string, place: string): Promise<void> => {
		await on.sitDown(name);
		await on.logStore.append([{ kind: "code", block: place, text: `// secret at ${place}` }]);
		await openWithNote(on, `secret at ${place}`);
	};
	await work(school, "Student A", "school");
	await work(computer, "student a", "home");
	await computer.learners.importFile(await save(school));
	expect(computer.learners.store.get().all).toHaveLength(1);
	expect(await computer.logStore.append([])).toMatchObject([{ block: "school" }, { block: "home" }]);
	expect(await computer.listSessions()).toHaveLength(sessionCount);

	await school.learners.importFile(await computer.finish());
	expect(["secret", "Student A"].flatMap((text) => computer.findInLibrary(text))).toEqual([]);
	expect(school.learners.store.get().all).toHaveLength(1);
	expect(await school.logStore.append([])).toHaveLength(2);
});

test("a file also joins two learners that a computer already has, with their sessions, code and hand-ins", async () => {
	await computer.sitDown("Student A");
	const session = await openWithNote(computer, "secret");
	const request = { block: "node", file: "node.js", starter: "// start", create: true };
	const path = (await computer.logStore.syncCode?.(request))?.path ?? "";
	const { id: first, works } = computer.learner;
	await computer.learners.recordHandIn({ learner: first, work: works[0]?.work ?? "", digest: "saved" });
	const file = await computer.saveProgress();
	writeFileSync(path, "// secret from another editor");
	writeFileSync(join(path, "../ideas.txt"), "secret ideas");

	const { id } = computer.learners.begin(["Student A"]);
	await computer.learners.importFile(file);
	expect(computer.learners.store.get().all).toMatchObject([{ id }]);
	expect(await computer.listSessions()).toEqual([session]);
	expect(await computer.logStore.append([])).toMatchObject([{ text: "// secret from another editor" }]);
	expect((await computer.client.call("progress.listHandIns", { learner: id })).handIns).toMatchObject([
		{ digest: "saved" },
	]);
	expect(computer.findInLibrary("secret ideas")).toHaveLength(1);
	await computer.finish();
	expect(["secret", "Student A", first].flatMap((text) => computer.findInLibrary(text))).toEqual([]);
});

test.each([
	["Student A", "41", 1],
	["Student A", "", 1],
	["Student A", "42", 2],
	["Student B", "", 2],
])(
	"the file of Student A with number 41, opened as %s with number %j, leaves %i learners",
	async (name, number, count) => {
		const assignment = "0123456789abcdef";
		const school = anotherComputer();
		await school.learners.beginAssignedWork(assignment, { name: "Student A", number: "41" });
		await computer.learners.beginAssignedWork(assignment, { name, number });
		await computer.learners.importFile(await school.saveProgress());
		expect(computer.learners.store.get().all).toHaveLength(count);
		expect(computer.learner.people).toEqual(["Student A"]);
	},
);

test("an owner record of format 1 keeps its session private", async () => {
	const { owner } = JSON.parse(readFileSync(fixturePath("library/owner-1.json"), "utf8"));
	addEarlierSession(computer, "private");
	cpSync(fixturePath("library/owner-1.json"), join(computer.lab.folder, ".owners", "sessions", "private.json"));
	expect(await computer.listSessions()).toEqual([]);
	await computer.client.call("progress.selectOwner", { owner });
	expect(await computer.listSessions()).toEqual(["private"]);
});

test("saving an archive removes nothing, and work after it is not removed with its stamp", async () => {
	await computer.sitDown("Student A");
	const session = await openWithNote(computer, "first");
	const changes = [
		() => computer.addNote(session, "second"),
		() => computer.logStore.append([{ kind: "code", block: "node", text: "// more" }]),
		() => computer.client.call("editor.save", { document: documentWith("own lab"), newName: "own" }),
	];
	for (const change of changes) {
		const { stamp } = await computer.archive();
		await change();
		await expect(computer.learners.remove(computer.learner.id, stamp)).rejects.toThrow("has changed since you saved");
	}
	expect((await computer.readNotes(session)).slice(-2)).toEqual(["first", "second"]);
});

test("finishing deletes the error log, a killed process's leftovers, and a session that cannot be read", async () => {
	await computer.sitDown("Student A");
	const { folder } = computer.lab;
	const session = await openWithNote(computer, "secret");
	writeFileSync(join(folder, `${session}.quorate`), "a damaged secret");
	await computer.client.call("errors.report", { stack: "secret" });
	mkdirSync(join(folder, ".scratch"), { recursive: true });
	writeFileSync(join(folder, ".scratch", "scratch-0123456789abcdef.quorate"), "secret");
	expect(computer.findInLibrary("secret")).toHaveLength(3);
	expect(await contentOf(await computer.finish())).toContain("a damaged secret");
	expect(computer.findInLibrary("secret")).toEqual([]);
});

test("an archive replaces an earlier state of a session, leaves a later one, and keeps both after two changes", async () => {
	const home = anotherComputer();
	const notesAtHome = async (): Promise<readonly string[]> => {
		const notes = await Promise.all((await home.listSessions()).map((name) => home.readNotes(name)));
		return notes.map((texts) => texts.filter((text) => text.startsWith("note")).join()).sort();
	};
	await computer.sitDown("Student A");
	const session = await openWithNote(computer, "note 1");
	const first = await computer.finish();
	await home.learners.importFile(first);
	await computer.learners.importFile(first);
	await computer.addNote(session, "note 2");
	const second = (await computer.archive()).file;
	for (const file of [second, first, second]) {
		await home.learners.importFile(file);
		expect(await notesAtHome()).toEqual(["note 1,note 2"]);
	}
	await home.addNote(session, "note at home");
	await computer.addNote(session, "note at school");
	await home.learners.importFile(await computer.finish());
	expect(await notesAtHome()).toEqual(["note 1,note 2,note at home", "note 1,note 2,note at school"]);
});

test("a damaged, hostile or newer archive is refused, and changes nothing", async () => {
	const other = anotherComputer();
	await other.sitDown("Student A");
	await openWithNote(other, "A's note");
	await other.client.call("editor.save", { document: documentWith("own lab"), newName: "own" });
	const bytes = Buffer.from(await (await other.finish()).arrayBuffer());
	const edited = (sql: string): Buffer => {
		const path = join(other.lab.folder, "edited");
		writeFileSync(path, bytes);
		const database = Database.open(path, "write");
		database.execute(sql);
		database.close();
		return readFileSync(path);
	};
	const damaged = [
		bytes.subarray(0, 10),
		bytes.subarray(0, bytes.length / 2),
		Buffer.from(bytes.toString("latin1").replace("A's note", "B's note"), "latin1"),
		edited("DELETE FROM files WHERE id = (SELECT max(id) FROM files)"),
		edited("UPDATE files SET entry = replace(entry, 'lab.yaml', '../../../escaped')"),
		edited(`UPDATE files SET entry = replace(entry, '"class"', '"../escaped"')`),
		edited("ALTER TABLE chunks RENAME TO other; CREATE VIEW chunks AS SELECT * FROM other"),
	];
	for (const content of damaged)
		await expect(computer.learners.importFile(new File([new Uint8Array(content)], "a.qarchive"))).rejects.toThrow(
			"incomplete or damaged",
		);
	const newer = new File([new Uint8Array(edited("PRAGMA user_version = 2"))], "a.qarchive");
	await expect(computer.learners.importFile(newer)).rejects.toMatchObject({ code: "session-unsupported" });
	expect(computer.findInLibrary("A's note")).toEqual([]);
	expect(existsSync(join(computer.lab.folder, ".progress.db"))).toBe(false);
});

test("the host opens an archive of format 1, whose progress of format 7 finds its session", async () => {
	const { archive: ticket = "" } = await computer.lab.service.openFile(
		fileURLToPath(fixturePath("progress/format-1.qarchive")),
	);
	await computer.learners.importFile({ ticket });
	expect(computer.learner.people).toEqual(["Student A"]);
	expect(JSON.parse(await (await computer.saveProgress()).text())).toMatchObject({ version: 7 });
	expect(await contentOf((await computer.handIn()).file)).toContain("The first ping is lost.");
	expect((await computer.client.call("drafts.list", {})).drafts).toMatchObject([{ title: "Draft" }]);
	expect(readFileSync(join(computer.lab.folder, "labs", "own", "lab.yaml"), "utf8")).toContain("A copy of ping.");
});
