/** A run that is killed during recording leaves a file that opens and has at least all events reported as committed. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { recordLengthWord } from "../../../src/shared/events/event-record.ts";
import type { RecordedCommand } from "../../../src/shared/session/session.ts";
import { DirectRecorder } from "../../support/sessions/direct-recorder.ts";
import { playSyntheticRun, syntheticLog, syntheticSession } from "../../support/sessions/synthetic-run.ts";

let folder = "";
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-killed-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/**
 * Starts a recording and kills it once it has committed `committedMin` events.
 * @returns the last committed count that it reported
 */
function recordAndKill(path: string, kind: "direct" | "thread", committedMin: number): Promise<number> {
	return new Promise((resolve, reject) => {
		const child = spawn(
			process.execPath,
			[join(import.meta.dirname, "../../support/sessions/record-until-killed.ts"), path, kind],
			{
				stdio: ["ignore", "pipe", "inherit"],
			},
		);
		let text = "";
		child.stdout.on("data", (chunk: Buffer) => {
			text += chunk.toString();
			if (lastCommitted(text) >= committedMin) child.kill("SIGKILL");
		});
		child.on("error", reject);
		child.on("close", (code, signal) => {
			if (signal === "SIGKILL") resolve(lastCommitted(text));
			else reject(new Error(`the recording ended by itself with code ${code}`));
		});
	});
}

/** Starts a recording and waits for its first commit. */
function startRecording(path: string): Promise<ChildProcess> {
	return new Promise((resolve, reject) => {
		const child = spawn(
			process.execPath,
			[join(import.meta.dirname, "../../support/sessions/record-until-killed.ts"), path, "direct"],
			{
				stdio: ["ignore", "pipe", "inherit"],
			},
		);
		child.stdout.once("data", () => resolve(child));
		child.on("error", reject);
	});
}

function kill(child: ChildProcess): Promise<void> {
	return new Promise((resolve) => {
		child.on("close", () => resolve());
		child.kill("SIGKILL");
	});
}

/** Parses the last complete line; text after the last newline may be a partial number. */
function lastCommitted(text: string): number {
	return Number(
		text
			.slice(0, text.lastIndexOf("\n") + 1)
			.trim()
			.split("\n")
			.at(-1) ?? 0,
	);
}

function recordText(words: Int32Array, start: number): string {
	return words.subarray(start, start + (words[start + recordLengthWord] as number)).join(" ");
}

/** Repeats the run in memory, for comparison. */
function referenceRun(eventCount: number) {
	const log = syntheticLog(syntheticSession());
	const events: string[] = [];
	const commands: RecordedCommand[] = [];
	log.observe({ onEvent: (words, start) => void events.push(recordText(words, start)) });
	playSyntheticRun(log, { eventCount, onCommand: (command) => void commands.push(command) });
	return { events: events.slice(0, eventCount), commands };
}

describe.each(["direct", "thread"] as const)("a run killed with SIGKILL under the %s recorder", (kind) => {
	it("opens with all committed events, which are a prefix of the run", async () => {
		const path = join(folder, "run.quorate");
		const committed = await recordAndKill(path, kind, 20_000);
		const session = openSession(path);
		const head = session.head();
		const expected = referenceRun(head.eventCount);
		const stored = [...session.events()].map(({ words, start }) => recordText(words, start));
		const commands = [...session.commands()];
		session.close();
		expect(head.eventCount).toBeGreaterThanOrEqual(committed);
		expect(head.finished).toBe(false);
		expect(stored.findIndex((event, i) => event !== expected.events[i])).toBe(-1);
		expect(stored.length).toBe(head.eventCount);
		expect(commands).toEqual(expected.commands.slice(0, commands.length));
		expect(expected.commands.length - commands.length).toBeLessThanOrEqual(1);
	});

	it("can be continued, and is a single file afterwards", async () => {
		const path = join(folder, "run.quorate");
		const committed = await recordAndKill(path, kind, 5_000);
		const recorder = new DirectRecorder({ kind: "continue", path, branch: 0 });
		const log = syntheticLog(syntheticSession());
		log.addSink(recorder);
		playSyntheticRun(log, { eventCount: committed + 5_000, onCommand: (command) => recorder.onCommand(command) });
		log.flush();
		recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
		expect(recorder.failure).toBeNull();
		expect(readdirSync(folder)).toEqual(["run.quorate"]);
		const session = openSession(path);
		expect(Buffer.from(session.head().digest).toString("hex")).toBe(log.digest());
		expect([...session.events()].length).toBe(log.eventCount);
		session.close();
	});
});

describe("a session that another process is writing", () => {
	it("rejects a second writer, allows readers, and is unlocked when the writer is killed", async () => {
		const path = join(folder, "run.quorate");
		const child = await startRecording(path);
		try {
			expect(() => SessionWriter.open(path)).toThrowError(expect.objectContaining({ code: "session-locked" }));
			expect(() => new DirectRecorder({ kind: "create", path, session: syntheticSession() })).toThrowError(
				expect.objectContaining({ code: "session-locked" }),
			);
			const session = openSession(path);
			expect([...session.events()].length).toBe(session.head().eventCount);
			session.close();
		} finally {
			await kill(child);
		}
		const writer = SessionWriter.open(path);
		expect(writer.eventCount(0)).toBeGreaterThan(0);
		writer.close();
		expect(readdirSync(folder)).toEqual(["run.quorate"]);
	});
});
