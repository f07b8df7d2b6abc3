/** The runs of a hand-in that the teacher opens while marking. */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { openKey, testLab } from "../../support/hosts/lab-window.ts";
import { SharedComputer } from "../progress/shared-computer.ts";
import { pool } from "./course.ts";

const keyPath = new URL("../../fixtures/assignments/format-9-solvers/one-link.key.json", import.meta.url);
const keyJson = readFileSync(keyPath, "utf8");
const assignment: string = JSON.parse(keyJson).assignment.id;
const note = "The first ping is lost.";

let teacher: SharedComputer;
let hash: string;

beforeEach(async () => {
	const student = new SharedComputer();
	await student.sitDown("Student A");
	await student.explore(note);
	const { file } = await student.handIn();
	await student.close();
	teacher = new SharedComputer();
	await openKey(teacher.client, keyJson);
	const folder = MarkingFolder.in(teacher.lab.folder, assignment);
	const path = `${teacher.lab.folder}/upload`;
	writeFileSync(path, await file.bytes());
	await folder.add(path, { name: "Student A.quorate", download: "1" });
	await folder.mark({ pool, onProgress: () => {}, onBug: (error) => expect.unreachable(String(error)) });
	hash = folder.load().records().results[0]?.hash ?? "";
});
afterEach(() => teacher.close());

async function importRun(run: number): Promise<string> {
	return (await teacher.client.call("marking.importRun", { assignment, hash, run })).session;
}

test("a copy is a private file that no list shows, and is reused after a restart", async () => {
	const sessions = [await importRun(0), await importRun(1)];
	if (process.platform !== "win32")
		for (const session of sessions) expect(statSync(teacher.lab.service.library.pathOf(session)).mode & 0o077).toBe(0);
	expect(await teacher.listSessions()).toEqual([]);
	await teacher.lab.service.close();
	teacher = new SharedComputer(testLab(teacher.lab.folder));
	expect([await importRun(0), await importRun(1)]).toEqual(sessions);
});

test("the teacher finds the run with the student's note", async () => {
	const { runs } = await teacher.client.call("marking.notedRuns", { assignment, hash });
	expect(runs).toEqual([{ run: 1, branch: 0, noteCount: 1 }]);
	expect(await teacher.readNotes(await importRun(1))).toEqual([note]);
});

test("another computer cannot reach a copy that the teacher has open", async () => {
	const guest = teacher.lab.connectClient({ isGuest: true });
	const pushed: unknown[] = [];
	guest.on("run", (push) => pushed.push(push));
	await guest.call("runs.list", {});
	const session = await importRun(1);
	const { run } = await teacher.client.call("runs.open", { session, branch: 0, salvage: false });
	expect((await guest.call("sessions.list", {})).sessions).toEqual([]);
	expect((await guest.call("runs.list", {})).runs).toEqual([]);
	await expect(guest.call("notes.list", { session })).rejects.toMatchObject({ code: "session-not-found" });
	await expect(guest.call("runs.watch", { runId: run.id })).rejects.toMatchObject({ code: "session-not-found" });
	expect(pushed).toEqual([]);
});

test.for([
	["removing the class", () => teacher.client.call("marking.remove", { assignment })],
	["deleting the assignment", () => teacher.client.call("teaching.delete", { id: assignment })],
] as const)("%s deletes the copies, also if they are renamed, in the trash or in use", async ([, remove]) => {
	const { client } = teacher;
	await client.call("sessions.trash", { session: await importRun(0) });
	await client.call("sessions.rename", { session: await importRun(0), to: "Student A again" });
	const session = await importRun(1);
	await client.call("runs.continue", { session, branch: 0, speed: 1, startPaused: true });
	await remove();
	expect([...teacher.findInLibrary("Student A"), ...teacher.findInLibrary(note)]).toEqual([]);
});
