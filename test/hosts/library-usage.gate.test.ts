/** The library's size, its old runs and its trash. */
import { copyFileSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { nextPush, startRequest, testLab } from "../support/hosts/lab-window.ts";

test("emptying the trash frees its bytes and deletes nothing else", async () => {
	const lab = testLab();
	onTestFinished(() => lab.close());
	const client = lab.connectClient();
	await client.welcome;
	await client.call("sessions.emptyTrash", { sessions: [] });
	expect(await client.call("sessions.usage", {})).toMatchObject({
		sessionBytes: 0,
		markingBytes: 0,
		trashBytes: 0,
		trashedSessions: 0,
	});

	const sizes = {
		"a.quorate": 100,
		"b.quorate": 20,
		"b.quorate-journal": 3,
		"essay.txt": 5_000,
		".trash/essay.txt": 5_000,
		".marking/x/y.quorate": 7,
	};
	for (const [name, bytes] of Object.entries(sizes)) {
		const path = join(lab.folder, name);
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, Buffer.alloc(bytes));
	}
	await client.call("sessions.trash", { session: "b" });
	expect(await client.call("sessions.usage", {})).toMatchObject({
		sessionBytes: 100,
		markingBytes: 7,
		trashBytes: 23,
		trashedSessions: 1,
	});
	const { sessions: shown } = await client.call("sessions.listTrash", {});
	expect(shown).toMatchObject([{ session: expect.stringMatching(/^b \d+$/), bytes: 23 }]);
	await client.call("sessions.emptyTrash", { sessions: shown.map(({ session }) => session) });
	expect(await client.call("sessions.usage", {})).toMatchObject({
		sessionBytes: 100,
		markingBytes: 7,
		trashBytes: 0,
		trashedSessions: 0,
	});
	expect(readdirSync(lab.service.library.trashFolder)).toEqual(["essay.txt"]);
});

test("emptying the trash keeps a session that arrived after the user saw the list", async () => {
	const lab = testLab();
	onTestFinished(() => lab.close());
	const client = lab.connectClient();
	await client.welcome;
	for (const session of ["seen", "late"]) writeFileSync(join(lab.folder, `${session}.quorate`), session);
	await client.call("sessions.trash", { session: "seen" });
	const { sessions: shown } = await client.call("sessions.listTrash", {});
	await client.call("sessions.trash", { session: "late" });
	await client.call("sessions.emptyTrash", { sessions: shown.map(({ session }) => session) });
	expect(readdirSync(lab.service.library.trashFolder)).toEqual([expect.stringMatching(/^late /)]);
});

test("only runs without notes are offered for deletion, and one that gets a note meanwhile stays", async () => {
	const lab = testLab();
	onTestFinished(() => lab.close());
	const client = lab.connectClient();
	await client.welcome;
	const pathOf = (session: string): string => join(lab.folder, `${session}.quorate`);
	const addNote = (session: string) => client.call("notes.add", { session, branch: 0, eventIndex: 0, text: "mine" });
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
	await client.call("runs.start", startRequest("ping", { session: "plain", untilUs: 1_000_000 }));
	await ended;
	for (const copy of ["noted", "noted later", "opened"]) copyFileSync(pathOf("plain"), pathOf(copy));
	writeFileSync(pathOf("damaged"), "no database");
	await addNote("noted");
	await lab.service.openFile(pathOf("opened"));
	await client.call("runs.start", startRequest("ping", { session: "live", startPaused: true }));

	const { sessions } = await client.call("sessions.listPlain", {});
	expect(sessions.map(({ session }) => session).sort()).toEqual(["noted later", "plain"]);
	await addNote("noted later");
	const reply = await client.call("sessions.trashPlain", { sessions });
	expect(reply).toEqual({ moved: 1, isInSystemTrash: false, error: null });
	expect(readdirSync(lab.service.library.trashFolder)).toEqual([expect.stringMatching(/^plain /)]);
});
