import { copyFileSync, existsSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
});

afterEach(() => lab.close());

/** @returns the id of the finished run */
async function recordRun(session: string): Promise<string> {
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
	await client.call("runs.start", startRequest("ping", { session, untilUs: 1_000_000 }));
	return (await ended).run.id;
}

const queryView = (runId: string) => client.call("log.view", { runId, atUs: 500_000 });

describe("external changes to session files", () => {
	test("a paused run, which sends no status, still reports that its file is gone", async () => {
		const { run } = await client.call("runs.start", startRequest("ping", { session: "paused", startPaused: true }));
		await Promise.all([nextPush(client, "status"), client.call("runs.watch", { runId: run.id })]);
		const notice = nextPush(client, "notice");
		rmSync(lab.service.library.pathOf("paused"));
		expect(await notice).toMatchObject({ runId: run.id, error: { code: "session-not-found" } });
	});

	test("queries on a removed session fail, and other sessions are unaffected", async () => {
		const removedRun = await recordRun("gone");
		const intactRun = await recordRun("kept");
		rmSync(lab.service.library.pathOf("gone"));
		await expect(queryView(removedRun)).rejects.toMatchObject({ code: "session-not-found" });
		expect((await queryView(intactRun)).view.events).toBeGreaterThan(0);
		expect((await client.call("sessions.list", {})).sessions.map(({ session }) => session)).toEqual(["kept"]);
	});

	test("a session replaced by an invalid file is rejected, listed with its problem and left untouched", async () => {
		const run = await recordRun("swapped");
		const path = lab.service.library.pathOf("swapped");
		renameSync(path, `${path}.away`);
		writeFileSync(path, "not a session at all");
		await expect(queryView(run)).rejects.toMatchObject({ code: "session-unsupported" });
		expect((await client.call("sessions.list", {})).sessions).toMatchObject([
			{ session: "swapped", content: null, problem: { code: "session-unsupported" } },
		]);
		expect(existsSync(path)).toBe(true);
	});

	test.runIf(process.platform !== "win32")(
		"moving the file of a live run is reported, and the run can be forked to a new file",
		async () => {
			const { run } = await client.call(
				"runs.start",
				startRequest("front-door", { speed: 1, session: "taken", untilUs: 600_000_000 }),
			);
			await client.call("runs.watch", { runId: run.id });
			const pendingPush = nextPush(client, "notice", (notice) => notice.runId === run.id);
			await nextPush(client, "status", (status) => status.run.committedEvents > 100);
			const path = lab.service.library.pathOf("taken");
			// The service has recorded the file's identity by the first status pushes.
			renameSync(path, `${path}.away`);
			expect(await pendingPush).toMatchObject({ tone: "fault", error: { code: "session-not-found" } });
			const { run: fork } = await client.call("runs.fork", {
				runId: run.id,
				atUs: 100_000,
				commands: [],
				untilUs: null,
				separate: true,
				speed: 1,
				startPaused: true,
			});
			expect(fork.session).toBe("taken branch");
			const { run: originalRun } = await client.call("runs.stop", { runId: run.id });
			expect(originalRun).toMatchObject({ mode: "ended", finished: false });
			await expect(queryView(run.id)).rejects.toMatchObject({ code: "session-not-found" });
		},
	);

	test.runIf(process.platform !== "win32").each<[string, (path: string) => void]>([
		["removed", (path) => rmSync(path)],
		[
			"replaced by another session",
			(path) => {
				renameSync(path, `${path}.away`);
				copyFileSync(lab.service.library.pathOf("other"), path);
			},
		],
		[
			"replaced by an invalid file",
			(path) => {
				renameSync(path, `${path}.away`);
				writeFileSync(path, "not a session at all");
			},
		],
	])("a live run whose file is %s reports it once, continues, and leaves the path untouched", async (_, changeFile) => {
		await recordRun("other");
		const { run } = await client.call(
			"runs.start",
			startRequest("front-door", { speed: 1, session: "taken", untilUs: 600_000_000 }),
		);
		await client.call("runs.watch", { runId: run.id });
		const notices: (string | undefined)[] = [];
		client.on("notice", ({ error }) => void notices.push(error?.code));
		await nextPush(client, "status", (status) => status.run.committedEvents > 100);
		const path = lab.service.library.pathOf("taken");
		const pendingPush = nextPush(client, "notice", (notice) => notice.runId === run.id);
		changeFile(path);
		const bytesAtPath = existsSync(path) ? readFileSync(path) : null;
		await pendingPush;
		const { run: before } = await nextPush(client, "status");
		await nextPush(client, "status", (status) => status.run.events > before.events && status.run.mode === "running");
		await client.call("runs.stop", { runId: run.id });
		expect(notices).toEqual(["session-not-found"]);
		await expect(queryView(run.id)).rejects.toMatchObject({
			code: bytesAtPath?.length === 20 ? "session-unsupported" : "session-not-found",
		});
		expect(existsSync(path) ? readFileSync(path) : null).toEqual(bytesAtPath);
	});

	test("a different session at the same path is not mistaken for the original", async () => {
		const library = lab.service.library;
		const first = await recordRun("first");
		const second = await recordRun("second");
		await queryView(first);
		const { run: live } = await client.call("runs.start", startRequest("ping", { startPaused: true, session: "live" }));
		for (const name of ["first", "live"]) rmSync(library.pathOf(name));
		for (const name of ["first", "live", "c1", "c2", "c3", "c4", "c5", "c6"])
			copyFileSync(library.pathOf("second"), library.pathOf(name));
		// The reader caches the old file. Opening six others evicts it, so that the reader opens the new one.
		for (let i = 1; i <= 6; i++)
			await queryView((await client.call("runs.open", { session: `c${i}`, branch: 0, salvage: false })).run.id);
		for (const run of [first, live.id])
			await expect(queryView(run)).rejects.toMatchObject({ code: "session-not-found" });
		expect((await queryView(second)).view.events).toBeGreaterThan(0);
		const { run: opened } = await client.call("runs.open", { session: "first", branch: 0, salvage: false });
		expect(opened.id).not.toBe(first);
		expect((await queryView(opened.id)).view.events).toBeGreaterThan(0);
	});

	test("open runs follow a renamed session", async () => {
		const run = await recordRun("before");
		const pendingPush = nextPush(client, "run", (push) => push.run.session === "after");
		await client.call("sessions.rename", { session: "before", to: "after" });
		expect((await pendingPush).run.id).toBe(run);
		expect((await queryView(run)).view.events).toBeGreaterThan(0);
		expect((await client.call("runs.open", { session: "after", branch: 0, salvage: false })).run.id).toBe(run);
	});

	test("a downloaded session is a snapshot that is independent of the original", async () => {
		await recordRun("lent");
		const { ticket, bytes } = await client.call("files.session", { session: "lent" });
		const { path } = lab.service.files.get(ticket);
		await client.call("notes.add", { session: "lent", branch: 0, eventIndex: 0, text: "written later" });
		rmSync(lab.service.library.pathOf("lent"));
		expect(statSync(path).size).toBe(bytes);
		const session = openSession(path);
		expect([[...session.notes()], session.damage, session.head().finished]).toEqual([[], null, true]);
		session.close();
	});

	test("a library that cannot be created is reported, and no run starts", async () => {
		const file = join(lab.folder, "a-file");
		writeFileSync(file, "");
		const other = testLab(join(file, "library"));
		const window = other.connectClient();
		await window.welcome;
		await expect(window.call("runs.start", startRequest("ping"))).rejects.toMatchObject({
			code: "not-here",
			kept: "Quorate was not started.",
		});
		expect((await window.call("runs.list", {})).runs).toEqual([]);
		await other.service.close();
	});
});

describe("window connections", () => {
	test("a reloaded page can watch a running run again", async () => {
		const { run } = await client.call("runs.start", startRequest("front-door", { speed: 1, untilUs: 60_000_000 }));
		await client.call("runs.watch", { runId: run.id });
		const before = await nextPush(client, "status");
		client.close();
		const reloadedClient = lab.connectClient();
		await reloadedClient.welcome;
		await reloadedClient.call("runs.watch", { runId: run.id });
		const after = await nextPush(reloadedClient, "status", ({ now }) => now.view.virtualUs > before.now.view.virtualUs);
		expect(after.run).toMatchObject({ id: run.id, mode: "running" });
	});

	test("an upload is private to its window and must match its declared size", async () => {
		const { upload } = await client.call("uploads.begin", { name: "a.quorate", bytes: 10 });
		const other = lab.connectClient();
		await other.welcome;
		await expect(other.call("uploads.part", { upload, part: new Uint8Array(1) })).rejects.toMatchObject({
			code: "request-invalid",
		});
		await expect(client.call("uploads.part", { upload, part: new Uint8Array(11) })).rejects.toMatchObject({
			code: "request-invalid",
		});
		await expect(client.call("uploads.end", { upload })).rejects.toMatchObject({ code: "request-invalid" });
	});
});

test("an internal error is logged with its stack, and the window is given the log's path", async () => {
	const brokenLab = testLab(undefined, { download: () => Promise.reject(new TypeError("the dialog is undefined")) });
	const window = brokenLab.connectClient();
	const { ticket } = await window.call("files.store", {
		name: "a.txt",
		mediaType: "text/plain",
		bytes: new Uint8Array(1),
	});
	const logPath = join(brokenLab.folder, "quorate-errors.log");
	await expect(window.call("files.save", { ticket })).rejects.toMatchObject({
		code: "internal",
		advice: expect.stringContaining(logPath),
	});
	expect(readFileSync(logPath, "utf8")).toMatch(/TypeError: the dialog is undefined\n {4}at /);
	await brokenLab.close();
});
