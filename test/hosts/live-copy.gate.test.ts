/** A copy of a live session is a valid session that holds a prefix of the run. */
import { readFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { uploadPartBytesMax } from "../../src/contract/file-calls.ts";
import { openSession, type Session } from "../../src/main/session-store/reader.ts";
import { recordLengthWord } from "../../src/shared/events/event-record.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
});

afterEach(() => lab.close());

interface SessionSummary {
	readonly events: number;
	readonly digest: string;
	readonly finished: boolean;
	readonly commands: readonly string[];
}

function withSession<Result>(path: string, read: (session: Session) => Result): Result {
	const session = openSession(path); // throws if the file is damaged
	try {
		return read(session);
	} finally {
		session.close();
	}
}

const summarise = (path: string): SessionSummary =>
	withSession(path, (session) => {
		const { eventCount, digest, finished } = session.head();
		return {
			events: eventCount,
			digest: Buffer.from(digest).toString("hex"),
			finished,
			commands: [...session.commands(0)].map(({ line }) => line),
		};
	});

/** The raw records of the events up to `toIndex`. */
const readRecords = (path: string, toIndex: number): readonly string[] =>
	withSession(path, (session) =>
		[...session.events({ branch: 0, toIndex })].map(({ words, start }) =>
			words.subarray(start, start + (words[start + recordLengthWord] as number)).join(" "),
		),
	);

/** Starts a long run and resolves once more than `eventCount` events are committed. */
async function startLongRun(eventCount: number): Promise<{ readonly id: string; readonly session: string }> {
	const { run } = await client.call(
		"runs.start",
		startRequest("front-door", { speed: 20, session: "lesson", untilUs: 600_000_000 }),
	);
	await client.call("runs.watch", { runId: run.id });
	await nextPush(client, "status", (status) => status.run.committedEvents > eventCount);
	return run;
}

async function copySession(session: string): Promise<string> {
	return lab.service.files.get((await client.call("files.session", { session })).ticket).path;
}

test("copies of a live run are valid prefixes of it and do not disturb it", async () => {
	const { id: runId, session } = await startLongRun(1_500);
	const copies: string[] = [];
	for (let i = 0; i < 3; i++) {
		const path = await copySession(session);
		copies.push(path);
		const { events } = summarise(path);
		// The run continues past the copy.
		const { run: laterRun } = await nextPush(client, "status", (status) => status.run.committedEvents > events + 500);
		expect(laterRun).toMatchObject({ kind: "live", mode: "running", error: null });
	}
	const { session: duplicate } = await client.call("sessions.duplicate", { session });
	copies.push(lab.service.library.pathOf(duplicate));
	const { run: ended } = await client.call("runs.stop", { runId });
	const eventCounts = copies.map((path) => summarise(path).events);
	expect(eventCounts).toEqual([...eventCounts].sort((a, b) => a - b));
	expect(eventCounts[0]).toBeGreaterThan(1_500);
	expect(eventCounts.at(-1)).toBeLessThanOrEqual(ended.events);
	const original = lab.service.library.pathOf(session);
	for (const path of copies) {
		const { events, finished } = summarise(path);
		expect(finished).toBe(false);
		expect(readRecords(path, events - 1)).toEqual(readRecords(original, events - 1));
	}
});

test("a copy of a live run can be uploaded, verified and continued", async () => {
	const { id: runId, session } = await startLongRun(1_500);
	await client.call("runs.command", { runId, line: "crash web-3", atUs: null });
	const lastCommand = await client.call("runs.command", { runId, line: "crash web-2", atUs: null });
	await nextPush(
		client,
		"status",
		(status) =>
			status.run.committedEvents === status.run.events || status.now.view.virtualUs > lastCommand.atUs + 20_000_000,
	);
	const bytes = new Uint8Array(readFileSync(await copySession(session)));
	// The original would otherwise occupy a core until the end of the test.
	await client.call("runs.pause", { runId });
	const { upload } = await client.call("uploads.begin", { name: "homework.quorate", bytes: bytes.length });
	for (let at = 0; at < bytes.length; at += uploadPartBytesMax)
		await client.call("uploads.part", { upload, part: bytes.slice(at, at + uploadPartBytesMax) });
	const { session: homework } = await client.call("uploads.end", { upload });
	const verified = nextPush(client, "job", ({ job }) => job.state !== "running");
	await client.call("jobs.verify", { session: homework, branch: null });
	expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });
	expect(summarise(lab.service.library.pathOf(homework)).commands).toEqual(
		expect.arrayContaining(["crash web-3", "crash web-2"]),
	);
	const { run: continued } = await client.call("runs.continue", {
		session: homework,
		branch: 0,
		speed: "max",
		startPaused: true,
	});
	expect(continued).toMatchObject({ kind: "live", session: homework, branch: 0 });
	expect((await client.call("runs.list", {})).runs.filter(({ kind }) => kind === "live")).toHaveLength(2);
});

test("a copy of a paused run has all its events", async () => {
	const { id: runId, session } = await startLongRun(500);
	const paused = nextPush(
		client,
		"status",
		(status) => status.run.mode === "paused" && status.run.committedEvents === status.run.events,
	);
	await client.call("runs.pause", { runId });
	const { run: pausedRun } = await paused;
	expect(summarise(await copySession(session)).events).toBe(pausedRun.events);
});

test("a copy is unchanged after the original is stopped and trashed", async () => {
	const { id: runId, session } = await startLongRun(500);
	const path = await copySession(session);
	const before = summarise(path);
	await client.call("runs.stop", { runId });
	await client.call("sessions.trash", { session });
	expect(summarise(path)).toEqual(before);
});
