import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { DirectRecorder } from "../../../test/support/sessions/direct-recorder.ts";
import {
	catchQuorateError,
	expectSameEvents,
	type PlayedRun,
	play,
	read,
	readAll,
	record,
	recordText,
	verdicts,
	withIndices,
} from "../../../test/support/sessions/recorded-run.ts";
import {
	logEvent,
	playSyntheticRun,
	syntheticLog,
	syntheticSession,
} from "../../../test/support/sessions/synthetic-run.ts";
import { sessionDetails, storedKinds } from "../../shared/session/session.ts";
import { Database } from "../database/database.ts";
import { openSession } from "./reader.ts";
import type { RecordingTarget } from "./recording.ts";
import { SessionWriter } from "./writer.ts";

let folder = "";
let path = "";
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-store-"));
	path = join(folder, "run.quorate");
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

describe("a session", () => {
	it.each(sessionDetails)("at detail %s reads back exactly the stored events", (detail) => {
		const { events, log, commands } = record(path, detail, 5_000);
		const stored = storedKinds(detail);
		const session = openSession(path);
		expectSameEvents(
			read(session),
			withIndices(events).filter(([, text]) => stored[Number(text.split(" ")[0])] === 1),
		);
		expect(Buffer.from(session.head().digest).toString("hex")).toBe(log.digest());
		expect(session.head()).toMatchObject({
			eventCount: events.length,
			untilUs: log.lastUs + 5,
			finished: true,
			verdicts,
		});
		expect([...session.commands()]).toEqual(commands);
		expect(session.header).toEqual(syntheticSession({ detail }).header);
		expect(session.labText).toBe(syntheticSession().labText);
		session.close();
		expect(readdirSync(folder)).toEqual(["run.quorate"]);
	});

	it("finds events by index and by time, with inclusive bounds", () => {
		const { events, timesUs } = record(path, "full", 5_000);
		const all = withIndices(events);
		expectSameEvents(readAll(path, { fromIndex: 1_023, toIndex: 2_048 }), all.slice(1_023, 2_049));
		const fromUs = timesUs[3_000] as number;
		const toUs = timesUs[4_000] as number;
		expectSameEvents(
			readAll(path, { fromUs, toUs }),
			all.filter(([index]) => (timesUs[index] as number) >= fromUs && (timesUs[index] as number) <= toUs),
		);
		const blockEndUs = timesUs[1_023] as number;
		expectSameEvents(
			readAll(path, { fromUs: blockEndUs, toUs: blockEndUs }),
			all.filter(([index]) => timesUs[index] === blockEndUs),
		);
		expectSameEvents(readAll(path, { fromUs: (timesUs.at(-1) as number) + 1 }), []);
		expectSameEvents(
			readAll(path, { toUs: 0 }),
			all.filter(([index]) => timesUs[index] === 0),
		);
	});

	it("lists its blocks with their digests", () => {
		const { log, events } = record(path, "summary", 3_000);
		const session = openSession(path);
		const blocks = [...session.blocks()];
		session.close();
		expect(blocks.map(({ firstIndex, eventCount }) => [firstIndex, eventCount])).toEqual([
			[0, 1_024],
			[1_024, 1_024],
			[2_048, events.length - 2_048],
		]);
		expect(Buffer.from(blocks.at(-1)?.digest ?? []).toString("hex")).toBe(log.digest());
	});

	it("splits a block of huge messages into parts of bounded size", () => {
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() });
		const { events } = play(recorder, 100, {
			afterwards: (log) => {
				for (let i = 0; i < 20; i++)
					logEvent(
						log,
						"linkChanged",
						{ atUs: log.lastUs, node: -1 },
						{ link: 0, direction: 0 },
						new Uint8Array(1_000_000).fill(i),
					);
			},
		});
		recorder.close();
		expectSameEvents(readAll(path), withIndices(events));
		const database = Database.open(path, "read");
		// four messages per part
		expect(database.prepare("SELECT count(*) AS parts, max(raw_bytes) < 5000000 AS bounded FROM parts").get()).toEqual({
			parts: 5,
			bounded: 1,
		});
		database.close();
	});

	it("stores and removes notes", () => {
		record(path, "full", 100);
		const writer = SessionWriter.open(path);
		const first = { branch: 0, eventIndex: 3, wallMs: 12, text: "look here" };
		writer.annotations.addNote(first);
		writer.annotations.addNote({ branch: 0, eventIndex: -1, wallMs: 13, text: "and here" });
		writer.annotations.changeNote({ ...first, newText: null });
		writer.close();
		const session = openSession(path);
		expect([...session.notes()]).toEqual([{ id: 2, branch: 0, eventIndex: -1, wallMs: 13, text: "and here" }]);
		expect(session.head()).toMatchObject({ finished: true, verdicts });
		session.close();
	});
});

describe("writing to a session", () => {
	it("continues a replayed run from the middle of a block", () => {
		record(path, "full", 2_500);
		const recorder = new DirectRecorder({ kind: "continue", path, branch: 0 });
		const { events, log, commands } = play(recorder, 6_000);
		recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
		expect(recorder.failure).toBeNull();
		expectSameEvents(readAll(path), withIndices(events));
		const session = openSession(path);
		expect([...session.commands()]).toEqual(commands);
		expect(session.head().verdicts).toEqual([]);
		session.close();
	});

	it.each([
		["in a full block", 2_500],
		["in the partial last block", 900],
	])("rejects a replay that differs %s, and keeps the stored run", (_, eventCount) => {
		const { events } = record(path, "full", eventCount);
		const recorder = new DirectRecorder({ kind: "continue", path, branch: 0 });
		const { log } = play(recorder, 6_000, { seed: 8 });
		recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
		expect(recorder.failure).toMatchObject({ code: "verify-differs", message: expect.stringContaining("events 0 to") });
		expectSameEvents(readAll(path), withIndices(events));
	});

	it("stores branches without changing their parent", () => {
		const main = record(path, "full", 5_000);
		const fork = (parent: number, forkIndex: number, name: string, logLineCount: number): PlayedRun => {
			const recorder = new DirectRecorder({
				kind: "fork",
				path,
				branch: { parent, forkIndex, forkUs: main.timesUs[forkIndex] as number, name },
			});
			const played = play(recorder, forkIndex, {
				afterwards: (log) => {
					for (let i = 0; i < logLineCount; i++)
						logEvent(log, "logLine", { atUs: log.lastUs, node: 0 }, { level: 1 }, `${name} ${i}`);
				},
			});
			recorder.close({ untilUs: played.log.lastUs, finished: true, verdicts: [] });
			expect(recorder.failure).toBeNull();
			return played;
		};
		const first = fork(0, 3_000, "what if", 1_500);
		const second = fork(0, 1_024, "or else", 10);
		fork(0, 1_024, "", 10);
		const session = openSession(path);
		expect(session.branches.map(({ branch, parent, forkIndex, name }) => [branch, parent, forkIndex, name])).toEqual([
			[0, -1, 0, "trunk"],
			[1, 0, 3_000, "what if"],
			[2, 0, 1_024, "or else"],
			[3, 0, 1_024, "branch 3"],
		]);
		expectSameEvents(read(session), withIndices(main.events));
		expectSameEvents(read(session, { branch: 1 }), withIndices(first.events));
		expectSameEvents(read(session, { branch: 2, fromIndex: 500 }), withIndices(second.events).slice(500));
		expect([...session.commands(1)]).toEqual(first.commands);
		expect(Buffer.from(session.head(1).digest).toString("hex")).toBe(first.log.digest());
		session.close();
	});

	it("lets any number of readers see the last commit", () => {
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() }, () => 0);
		const earlyReader = openSession(path);
		const { events } = play(recorder, 3_000);
		recorder.commit();
		const lateReader = openSession(path);
		expect(read(earlyReader)).toEqual([]);
		expectSameEvents(read(lateReader), withIndices(events));
		recorder.close({ untilUs: 1, finished: true, verdicts: [] });
		expectSameEvents(read(lateReader), withIndices(events));
		earlyReader.close();
		lateReader.close();
		expectSameEvents(readAll(path), withIndices(events));
	});

	it("gives a reader the snapshot from when it opened the file", () => {
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() }, () => 0);
		const { events } = play(recorder, 1_500, { afterwards: (log) => void log.flush() });
		recorder.commit();
		const session = openSession(path);
		const before = [session.branches, [...session.blocks()]];
		play(recorder, 4_000);
		recorder.commit();
		expect([session.branches, [...session.blocks()]]).toEqual(before);
		expectSameEvents(read(session), withIndices(events));
		session.close();
		recorder.close();
	});

	it("commits automatically after half a second", () => {
		let nowMs = 0;
		const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession() }, () => nowMs);
		const committed: number[] = [];
		const log = syntheticLog(syntheticSession());
		log.addSink(recorder);
		log.addSink({
			onBlock: () => {
				committed.push(recorder.committedEvents);
				nowMs += 200;
			},
		});
		playSyntheticRun(log, { eventCount: 8_192 });
		recorder.close();
		// Blocks arrive at 0, 200, 400 and 600 ms, so the fourth triggers the commit.
		expect(committed.slice(0, 8)).toEqual([0, 0, 0, 4_096, 4_096, 4_096, 4_096, 8_192]);
	});

	it("allows only one writer", () => {
		record(path, "full", 100);
		const writer = SessionWriter.open(path);
		expect(catchQuorateError(() => SessionWriter.open(path)).code).toBe("session-locked");
		expect(catchQuorateError(() => SessionWriter.create(path, syntheticSession())).code).toBe("session-locked");
		writer.close();
		SessionWriter.open(path).close();
	});
});

describe("a full disk", () => {
	it.each([60_000, 200_000])(
		"at %i bytes stops the recording but not the run, and committed events stay readable",
		(bytesMax) => {
			const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession(), bytesMax });
			let committedEvents = 0;
			const log = syntheticLog(syntheticSession());
			const events: string[] = [];
			log.addSink(recorder);
			log.observe({ onEvent: (words, start) => void events.push(recordText(words, start)) });
			playSyntheticRun(log, {
				eventCount: 20_000,
				onCommand: (command) => {
					recorder.onCommand(command);
					log.flush();
					recorder.commit();
					committedEvents = recorder.committedEvents;
				},
			});
			expect(recorder.failure).toMatchObject({ code: "disk-full" });
			recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
			expectSameEvents(readAll(path), withIndices(events.slice(0, committedEvents)));
			expect(committedEvents).toBeGreaterThan(0);
			expect(events.length).toBeGreaterThan(19_999);
			expect(readdirSync(folder)).toEqual(["run.quorate"]);
		},
	);

	it("during creation leaves no partial file", () => {
		const target: RecordingTarget = { kind: "create", path, session: syntheticSession(), bytesMax: 8_192 };
		expect(catchQuorateError(() => new DirectRecorder(target)).code).toBe("disk-full");
		expect(readdirSync(folder)).toEqual([]);
	});
});
