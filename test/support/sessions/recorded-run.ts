/** Records synthetic runs into sessions, and keeps a copy of every event for comparison. */
import { expect } from "vitest";
import type { EventLog } from "../../../src/core/event-log.ts";
import { type EventQuery, openSession, type Session } from "../../../src/main/session-store/reader.ts";
import type { SessionRecorder } from "../../../src/main/session-store/recording.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { readUs, recordAtWord, recordLengthWord } from "../../../src/shared/events/event-record.ts";
import type { RecordedCommand, SessionDetail } from "../../../src/shared/session/session.ts";
import { DirectRecorder } from "./direct-recorder.ts";
import { playSyntheticRun, syntheticLog, syntheticSession } from "./synthetic-run.ts";

export function recordText(words: Int32Array, start: number): string {
	return words.subarray(start, start + (words[start + recordLengthWord] as number)).join(" ");
}

export interface PlayedRun {
	readonly log: EventLog;
	/** Every event as text, including those that the session does not store. */
	readonly events: readonly string[];
	readonly timesUs: readonly number[];
	readonly commands: readonly RecordedCommand[];
}

/** Plays a synthetic run into a recorder and returns a copy of its events. */
export function play(
	recorder: SessionRecorder,
	eventCount: number,
	options: { readonly seed?: number; readonly afterwards?: (log: EventLog) => void } = {},
): PlayedRun {
	const log = syntheticLog(syntheticSession());
	const events: string[] = [];
	const timesUs: number[] = [];
	const commands: RecordedCommand[] = [];
	log.addSink(recorder);
	log.observe({
		onEvent: (words, start) => {
			events.push(recordText(words, start));
			timesUs.push(readUs(words, start + recordAtWord));
		},
	});
	playSyntheticRun(log, {
		...(options.seed === undefined ? {} : { seed: options.seed }),
		eventCount,
		onCommand: (command) => {
			commands.push(command);
			recorder.onCommand(command);
		},
	});
	options.afterwards?.(log);
	log.flush();
	return { log, events, timesUs, commands };
}

export const verdicts = [{ id: "calm", ok: true, evidence: [1, 2] }];

export function record(path: string, detail: SessionDetail, eventCount: number): PlayedRun {
	const recorder = new DirectRecorder({ kind: "create", path, session: syntheticSession({ detail }) });
	const played = play(recorder, eventCount);
	recorder.close({ untilUs: played.log.lastUs + 5, finished: true, verdicts });
	expect(recorder.failure).toBeNull();
	return played;
}

/** Index and text of each event that matches the query. */
export function read(session: Session, query: EventQuery = {}): [number, string][] {
	return [...session.events(query)].map(({ index, words, start }) => [index, recordText(words, start)]);
}

export function readAll(path: string, query: EventQuery = {}): [number, string][] {
	const session = openSession(path);
	try {
		return read(session, query);
	} finally {
		session.close();
	}
}

export function catchQuorateError(action: () => unknown): QuorateError {
	try {
		action();
	} catch (error) {
		if (error instanceof QuorateError) return error;
		throw error;
	}
	throw new Error("expected a QuorateError, but nothing was thrown");
}

/** Reports only the first difference, because a diff of thousands of events is unreadable. */
export function expectSameEvents(actual: readonly [number, string][], expected: readonly [number, string][]): void {
	expect(actual.findIndex(([index, text], i) => index !== expected[i]?.[0] || text !== expected[i]?.[1])).toBe(-1);
	expect(actual.length).toBe(expected.length);
}

export const withIndices = (events: readonly string[]): [number, string][] =>
	events.map((text, index) => [index, text]);
