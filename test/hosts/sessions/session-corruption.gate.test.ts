/**
 * Random corruption of a session file. Each damaged file must be rejected with a reason or read with identical content.
 * Opening it must never crash, return wrong data or modify the file.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Philox } from "../../../src/core/random.ts";
import { type OpenOptions, openSession } from "../../../src/main/session-store/reader.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { DirectRecorder } from "../../support/sessions/direct-recorder.ts";
import { playSyntheticRun, syntheticLog, syntheticSession } from "../../support/sessions/synthetic-run.ts";
import { leaveUnclosed } from "../../support/sessions/unclosed-session.ts";

const eventCount = 2_500;
const corruptionSeed = 20_260_101;

let folder = "";
/** A cleanly closed file. `killed` is the file and WAL that an earlier version leaves without closing. */
let closedFile: Buffer;
let killed: { readonly file: Buffer; readonly journal: Buffer };
let expected: Content;

interface Content {
	readonly events: readonly string[];
	/** All other readable content, as JSON. */
	readonly rest: string;
}

beforeAll(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-corruption-"));
	const path = join(folder, "run.quorate");
	const session = syntheticSession();
	const recorder = new DirectRecorder({ kind: "create", path, session }, () => 0);
	const log = syntheticLog(session);
	log.addSink(recorder);
	playSyntheticRun(log, {
		eventCount,
		onCommand: (command) => {
			recorder.onCommand(command);
			log.flush();
			recorder.commit();
		},
	});
	log.flush();
	recorder.close({ untilUs: log.lastUs + 1, finished: true, verdicts: [{ id: "calm", ok: true, evidence: [3] }] });
	expect(recorder.failure).toBeNull();
	closedFile = readFileSync(path);
	expected = readContent(path);
	expect(expected.events.length).toBe(log.eventCount);
	leaveUnclosed(path);
	killed = { file: readFileSync(path), journal: readFileSync(`${path}-wal`) };
	for (const name of readdirSync(folder)) rmSync(join(folder, name));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function readContent(path: string, options: OpenOptions = {}): Content {
	const session = openSession(path, options);
	try {
		const events: string[] = [];
		for (const { index, words, start } of session.events()) {
			events.push(
				`${index} ${Buffer.from(words.buffer, words.byteOffset + start * 4, (words[start + 1] as number) * 4).toString("base64")}`,
			);
		}
		const { header, plan, labText, branches } = session;
		return {
			events,
			rest: JSON.stringify([header, plan, labText, branches, [...session.commands()], [...session.notes()]]),
		};
	} finally {
		session.close();
	}
}

function isTruncated(trial: number): boolean {
	return trial % 4 === 0;
}

/** Flips one to three bits, or truncates. */
function corrupt(bytes: Buffer, random: Philox, trial: number): Buffer {
	random.draw(1, trial, 0, 0);
	if (isTruncated(trial)) return Buffer.from(bytes.subarray(0, random.w0 % bytes.length));
	const flips = 1 + (random.w1 % 3);
	const changed = Buffer.from(bytes);
	for (let flip = 0; flip < flips; flip++) {
		random.draw(2, trial, flip, 0);
		const offset = random.w0 % changed.length;
		changed[offset] = (changed[offset] as number) ^ (1 << (random.w1 % 8));
	}
	return changed;
}

/** @returns the content, or the expected kind of error; any other error is rethrown */
function tryRead(path: string, options?: OpenOptions): Content | QuorateError {
	try {
		return readContent(path, options);
	} catch (error) {
		if (
			error instanceof QuorateError &&
			["session-damaged", "session-unsupported"].includes(error.code) &&
			error.message.length > 20
		)
			return error;
		throw error;
	}
}

function expectPrefix(result: Content, label: string): void {
	expect(result.events, label).toEqual(expected.events.slice(0, result.events.length));
}

describe("a corrupted session", () => {
	it("is rejected with a reason or read unchanged, and never modified, in 1,000 trials", () => {
		const random = new Philox(corruptionSeed);
		const path = join(folder, "damaged.quorate");
		const tally = { refused: 0, unharmed: 0 };
		for (let trial = 0; trial < 1_000; trial++) {
			const bytes = corrupt(closedFile, random, trial);
			writeFileSync(path, bytes);
			const result = tryRead(path);
			if (result instanceof QuorateError) tally.refused++;
			else {
				tally.unharmed++;
				expect(result, `corruption ${trial} of seed ${corruptionSeed}`).toEqual(expected);
			}
			expect(readFileSync(path).equals(bytes)).toBe(true);
			for (const name of readdirSync(folder)) if (name !== "damaged.quorate") rmSync(join(folder, name));
		}
		// Both outcomes must occur: most bytes matter, but some pages are empty.
		expect(tally.refused).toBeGreaterThan(500);
		expect(tally.unharmed).toBeGreaterThan(10);
	});

	it("yields only an intact prefix of its events when salvaged", () => {
		const random = new Philox(corruptionSeed + 1);
		const path = join(folder, "damaged.quorate");
		const salvaged = { cutOff: 0, altered: 0 };
		for (let trial = 0; trial < 200; trial++) {
			writeFileSync(path, corrupt(closedFile, random, trial));
			const result = tryRead(path, { damaged: "prefix" });
			if (result instanceof QuorateError) continue;
			expectPrefix(result, `corruption ${trial} of seed ${corruptionSeed + 1}`);
			if (result.events.length > 0 && result.events.length < expected.events.length)
				salvaged[isTruncated(trial) ? "cutOff" : "altered"]++;
		}
		expect(salvaged.cutOff).toBeGreaterThan(5);
		expect(salvaged.altered).toBeGreaterThan(20);
	});

	it("of a killed run is rejected or read up to a commit, whether the file or the WAL is damaged", () => {
		const random = new Philox(corruptionSeed + 2);
		const path = join(folder, "killed.quorate");
		let truncatedCount = 0;
		for (let trial = 0; trial < 200; trial++) {
			const hitsJournal = trial % 8 < 4 ? trial % 2 === 0 : trial % 2 === 1;
			writeFileSync(path, hitsJournal ? killed.file : corrupt(killed.file, random, trial));
			writeFileSync(`${path}-wal`, hitsJournal ? corrupt(killed.journal, random, trial) : killed.journal);
			rmSync(`${path}-shm`, { force: true });
			const result = tryRead(path);
			if (result instanceof QuorateError) continue;
			expectPrefix(result, `corruption ${trial} of seed ${corruptionSeed + 2}`);
			if (result.events.length < expected.events.length) truncatedCount++;
		}
		expect(truncatedCount).toBeGreaterThan(10);
	});
});
