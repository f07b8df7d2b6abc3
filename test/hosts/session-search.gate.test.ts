// Also runs under Wine.
/** Finding yesterday's session: the search of the library, and the times in its list. */
import { utimesSync } from "node:fs";
import { afterEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import type { DesktopHost } from "../../src/main/lab-service/transfers/host-capabilities.ts";
import { startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { TempFolder } from "../support/temp-folder.ts";

let lab: TestLab;
afterEach(() => lab.close());

const start = async (client: LabClient, session: string) =>
	(await client.call("runs.start", startRequest("ping", { session, startPaused: true }))).run;
const search = async (client: LabClient, query: string) => (await client.call("sessions.search", { query })).hits;
const addNote = (client: LabClient, session: string, text: string) =>
	client.call("notes.add", { session, branch: 0, eventIndex: -1, text });

test("notes are found as soon as they are written, in live and ended runs, and only by their learner", async () => {
	lab = testLab();
	const [ada, ben] = [lab.connectClient(), lab.connectClient()];
	await ada.call("progress.selectOwner", { owner: "ada" });
	await ben.call("progress.selectOwner", { owner: "ben" });
	const { id: runId } = await start(ada, "first");
	await addNote(ada, "first", "a zebra");
	expect(await search(ada, "zebra")).toMatchObject([{ session: "first", note: { text: "a zebra" } }]);
	await ada.call("runs.stop", { runId });
	expect(await search(ada, "giraffe")).toEqual([]);
	await addNote(ada, "first", "a giraffe");
	expect(await search(ada, "giraffe")).toHaveLength(1);
	for (const query of ["zebra", "first"]) expect(await search(ben, query)).toEqual([]);
});

test("a session is found by the names under which it was saved and exported, also after it is renamed", async () => {
	const folder = new TempFolder();
	const paths = [folder.file("homework.quorate"), folder.file("for the tutor.quorate")];
	const desktop = { showSaveDialog: async () => paths.shift(), onDocumentUsed() {}, onFileSaved() {} };
	lab = testLab(undefined, { desktop: desktop as unknown as DesktopHost });
	const client = lab.connectClient();
	await client.call("runs.stop", { runId: (await start(client, "first")).id });
	await client.call("files.saveSession", { session: "first", isSaveAs: true });
	await client.call("files.save", { ticket: (await client.call("files.session", { session: "first" })).ticket });
	await client.call("sessions.rename", { session: "first", to: "second" });
	expect(await search(client, "homework")).toEqual([{ session: "second", fileName: "homework.quorate" }]);
	expect(await search(client, "tutor")).toEqual([{ session: "second", fileName: "for the tutor.quorate" }]);
	folder.remove();
});

test("sessions that were live at quitting keep the times at which they were last viewed, and that order", async () => {
	lab = testLab();
	const client = lab.connectClient();
	const viewedMs = {
		morning: Date.UTC(2020, 0, 1, 9),
		evening: Date.UTC(2020, 0, 1, 20),
		noon: Date.UTC(2020, 0, 1, 12),
	};
	for (const [session, ms] of Object.entries(viewedMs)) {
		await client.call("sessions.writePosition", { runId: (await start(client, session)).id, atUs: null });
		utimesSync(lab.service.library.viewFilePath("position", session), new Date(ms), new Date(ms));
	}
	await lab.service.close();
	lab = testLab(lab.folder);
	const { sessions } = await lab.connectClient().call("sessions.list", {});
	expect(sessions).toMatchObject(
		(["evening", "noon", "morning"] as const).map((session) => ({ session, viewedMs: viewedMs[session] })),
	);
});
