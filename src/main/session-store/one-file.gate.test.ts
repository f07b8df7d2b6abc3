/**
 * A session is a single file while it is written, after it is closed, and after a crash once it is opened for writing.
 */

import { once } from "node:events";
import {
	copyFileSync,
	existsSync,
	mkdtempSync,
	readdirSync,
	readFileSync,
	renameSync,
	rmSync,
	statSync,
	truncateSync,
	writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { sqliteError } from "../../../test/support/hosts/sqlite-error.ts";
import { DirectRecorder } from "../../../test/support/sessions/direct-recorder.ts";
import {
	catchQuorateError,
	expectSameEvents,
	play,
	readAll,
	record,
	withIndices,
} from "../../../test/support/sessions/recorded-run.ts";
import { syntheticSession } from "../../../test/support/sessions/synthetic-run.ts";
import { interruptCommit, leaveUnclosed } from "../../../test/support/sessions/unclosed-session.ts";
import { Database } from "../database/database.ts";
import { copySession } from "./copy.ts";
import { openSession } from "./reader.ts";
import { recoverSession } from "./recover-session.ts";
import { isUnclosed } from "./sidecar-files.ts";
import { SessionWriter } from "./writer.ts";

let folder = "";
let path = "";
let copyPath = "";
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-one-file-"));
	path = join(folder, "run.quorate");
	copyPath = join(folder, "copy.quorate");
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

describe("a session that is read during recording", () => {
	it("is complete in one file after each commit, and leaves no sidecar files despite open readers", () => {
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() }, () => 0);
		const idleReader = openSession(path);
		const { events, log } = play(recorder, 20_000);
		recorder.commit();
		const activeReader = openSession(path);
		const iterator = activeReader.events();
		iterator.next();
		copyFileSync(path, copyPath);
		expectSameEvents(readAll(copyPath), withIndices(events));
		expect([existsSync(`${path}-wal`), statSync(`${path}-journal`).size]).toEqual([false, 0]);

		recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
		expect(recorder.failure).toBeNull();
		expect(readdirSync(folder).sort()).toEqual(["copy.quorate", "run.quorate"]);
		expect([...iterator].length).toBe(events.length - 1);
		idleReader.close();
		activeReader.close();
		copyFileSync(path, copyPath);
		expectSameEvents(readAll(copyPath), withIndices(events));
	});
});

describe.runIf(process.platform !== "win32")("a session that is moved externally during recording", () => {
	it("is complete at its new path, and a new file at the old path is untouched", () => {
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() }, () => 0);
		const movedPath = join(folder, "moved.quorate");
		const { events } = play(recorder, 3_000, {
			afterwards: () => {
				recorder.commit();
				renameSync(path, movedPath);
				writeFileSync(path, "My holidays");
			},
		});
		recorder.onNote({ branch: 0, eventIndex: -1, wallMs: 0, text: "later" });
		recorder.close();
		expect(recorder.failure).toBeNull();
		expect(readdirSync(folder).sort()).toEqual(["moved.quorate", "run.quorate"]);
		expect(readFileSync(path, "utf8")).toBe("My holidays");
		expectSameEvents(readAll(movedPath), withIndices(events));
	});
});

describe("another program that holds a read lock", () => {
	it("delays the final commit until the lock is released", async () => {
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() }, () => 0);
		// The writer blocks this thread, so the reader has its own. A waiting writer keeps new readers out, which tells
		// the first one when to let go.
		const script = `const { parentPort, workerData: { sqlite, path } } = require("node:worker_threads");
			const [holder, probe] = [1, 2].map(() => new (require(sqlite))(path, { timeout: 0 }));
			holder.exec("BEGIN; SELECT count(*) FROM blocks");
			parentPort.postMessage("reading");
			try {
				for (;;) probe.exec("SELECT count(*) FROM blocks");
			} catch (error) {
				holder.close();
				probe.close();
				parentPort.postMessage(error.code);
			}`;
		const sqlite = createRequire(import.meta.url).resolve("better-sqlite3");
		const otherReader = new Worker(script, { eval: true, workerData: { sqlite, path } });
		await once(otherReader, "message");
		const { events, log } = play(recorder, 5_000);
		recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
		expect(recorder.failure).toBeNull();
		expectSameEvents(readAll(path), withIndices(events));
		expect(await once(otherReader, "message")).toEqual(["SQLITE_BUSY"]);
	});

	it("delays a commit without losing events", () => {
		const open = vi.spyOn(Database, "open");
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() }, () => 0);
		for (const { value } of open.mock.results) if (value.path === path) value.pragma("busy_timeout = 0");
		open.mockRestore();
		const otherReader = Database.open(path, "read");
		otherReader.execute("BEGIN; SELECT count(*) FROM blocks");
		const { events, log } = play(recorder, 5_000);
		recorder.commit();
		expect([recorder.committedEvents, recorder.failure]).toEqual([0, null]);
		otherReader.execute("COMMIT");
		recorder.commit();
		expect(recorder.committedEvents).toBe(events.length);
		otherReader.execute("BEGIN; SELECT count(*) FROM blocks");
		recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
		expect(recorder.failure).toMatchObject({
			code: "session-locked",
			kept: "The run is saved up to the last successful write.",
		});
		otherReader.close();
		expectSameEvents(readAll(path), withIndices(events));
	});
});

describe("a session that an earlier version did not close", () => {
	it("is read with its WAL file, and a copy without it explains what is missing", () => {
		const { events } = record(path, "full", 3_000);
		leaveUnclosed(path);
		expectSameEvents(readAll(path), withIndices(events));
		copyFileSync(path, copyPath);
		expect(catchQuorateError(() => openSession(copyPath))).toMatchObject({
			code: "session-damaged",
			message: expect.stringMatching(
				/copy\.quorate is incomplete: the latest part of the run is missing\. It was saved in copy\.quorate-wal$/,
			),
			advice: expect.stringMatching(
				/^Copy copy\.quorate-wal into the same folder\. Or open the original file once in Quorate, and copy it again\./,
			),
		});
		const salvaged = openSession(copyPath, { damaged: "prefix" });
		expect(salvaged.damage?.reasons[0]).toMatch(/the latest part of the run is missing/);
		salvaged.close();
	});

	it("is read from a temporary copy if shared memory is unavailable, as on network drives", () => {
		const { events } = record(path, "full", 3_000);
		leaveUnclosed(path);
		const open = Database.open;
		const openSpy = vi.spyOn(Database, "open").mockImplementation((file, mode) => {
			if (mode === "read") throw sqliteError("SQLITE_IOERR_SHMMAP");
			return open(file, mode);
		});
		try {
			expectSameEvents(readAll(path), withIndices(events));
			expect(openSpy).toHaveBeenCalledWith(path, "read");
		} finally {
			openSpy.mockRestore();
		}
		expect(readdirSync(folder).sort()).toEqual(["run.quorate", "run.quorate-wal"]);
	});

	it("becomes one file when it is opened for writing or recovered", () => {
		const { events } = record(path, "full", 3_000);
		for (const recover of [() => SessionWriter.open(path).close(), () => recoverSession(path)]) {
			leaveUnclosed(path);
			expect(isUnclosed(path)).toBe(true);
			recover();
			expect(readdirSync(folder)).toEqual(["run.quorate"]);
			expectSameEvents(readAll(path), withIndices(events));
		}
	});

	it("rolls back an interrupted commit", async () => {
		const { events } = record(path, "full", 10_000);
		interruptCommit(path);
		copyFileSync(path, copyPath);
		expect(catchQuorateError(() => openSession(copyPath))).toMatchObject({
			code: "session-damaged",
			advice: expect.stringContaining("open the original once in Quorate and copy it again"),
		});
		expectSameEvents(readAll(path), withIndices(events));
		rmSync(copyPath);
		await copySession(path, copyPath);
		expectSameEvents(readAll(copyPath), withIndices(events));
		recoverSession(path);
		expect(readdirSync(folder).sort()).toEqual(["copy.quorate", "run.quorate"]);
		expectSameEvents(readAll(path), withIndices(events));
	});

	it("is not recovered while it is being written, or if it is not a session", () => {
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() });
		writeFileSync(`${path}-wal`, "something");
		expect(catchQuorateError(() => recoverSession(path)).code).toBe("session-locked");
		rmSync(`${path}-wal`);
		recorder.close();
		writeFileSync(path, "My holidays");
		writeFileSync(`${path}-wal`, "");
		expect(catchQuorateError(() => recoverSession(path)).code).toBe("session-unsupported");
		expect(readFileSync(path, "utf8")).toBe("My holidays");
	});
});

describe("a partially copied session", () => {
	it("reports how many bytes are missing and what to do", () => {
		record(path, "full", 3_000);
		const { size } = statSync(path);
		const half = Math.floor(size / 2);
		truncateSync(path, half);
		expect(catchQuorateError(() => openSession(path))).toMatchObject({
			code: "session-damaged",
			message: expect.stringContaining(`is incomplete: its end is missing: it has ${half} of ${size} bytes`),
			advice: expect.stringContaining("Copy run.quorate again from the original"),
		});
	});

	it("is rejected wherever it is truncated", () => {
		record(path, "full", 3_000);
		const fileBytes = readFileSync(path);
		const cutOffsets = Array.from({ length: 12 }, (_, i) => Math.floor((fileBytes.length * (i + 1)) / 13));
		for (const bytes of [
			0,
			1,
			15,
			16,
			99,
			100,
			4_095,
			4_096,
			4_097,
			...cutOffsets,
			fileBytes.length - 4_096,
			fileBytes.length - 100,
			fileBytes.length - 1,
		]) {
			writeFileSync(path, fileBytes.subarray(0, bytes));
			expect(
				catchQuorateError(() => openSession(path)),
				`${bytes} bytes`,
			).toMatchObject({
				code: "session-damaged",
				message: expect.stringMatching(
					bytes === 0
						? /is incomplete: it is empty$/
						: /is incomplete: its end is missing: it has \d+ of (at least )?\d+ bytes$/,
				),
				kept: expect.stringContaining("The file was not changed."),
				advice: expect.stringContaining(
					"Copy run.quorate again from the original, and wait until the copy is complete.",
				),
			});
		}
	});
});

describe("sidecar files of a deleted session", () => {
	it("do not block a new session unless they contain events", () => {
		for (const suffix of ["-wal", "-shm"]) writeFileSync(path + suffix, "");
		const journal = new URL("../../../test/fixtures/sessions/format-2/interrupted.journal", import.meta.url);
		writeFileSync(`${path}-journal`, readFileSync(journal));
		SessionWriter.create(path, syntheticSession()).close();
		expect(readdirSync(folder)).toEqual(["run.quorate"]);
		rmSync(path);
		writeFileSync(`${path}-wal`, "events");
		expect(catchQuorateError(() => SessionWriter.create(path, syntheticSession()))).toMatchObject({
			code: "session-exists",
			message: expect.stringContaining("run.quorate-wal already exists. It has the latest part of a session"),
		});
		expect(readFileSync(`${path}-wal`, "utf8")).toBe("events");
	});
});

describe("long names", () => {
	const chineseName = (count: number): string => `${"课".repeat(count)}.quorate`;

	it.runIf(process.platform === "linux")("are accepted up to the file system's limit, and rejected beyond it", () => {
		SessionWriter.create(join(folder, chineseName(79)), syntheticSession()).close();
		for (const name of [chineseName(80), `${"x".repeat(258)}.quorate`]) {
			const path = join(folder, name);
			expect(catchQuorateError(() => SessionWriter.create(path, syntheticSession()))).toMatchObject({
				code: "usage",
				message: expect.stringMatching(/^The name of the file is too long: \d+ bytes, at most 2\d\d are possible/),
			});
		}
		expect(catchQuorateError(() => openSession(join(folder, "x".repeat(300)))).code).toBe("usage");
		// An existing file with a longer name can still be read.
		copyFileSync(join(folder, chineseName(79)), join(folder, chineseName(82)));
		openSession(join(folder, chineseName(82))).close();
	});
});
