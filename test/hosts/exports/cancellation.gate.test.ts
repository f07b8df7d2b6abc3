/**
 * An export can be cancelled at any yield point (`sink.rest`): it stops reading, closes its iterators and leaves no new
 * file. The tests count yield points instead of waiting.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { exportFormats, exportSession } from "../../../src/main/export/export.ts";
import { progressSource } from "../../../src/main/export/progress-source.ts";
import { writeOutputFile } from "../../../src/main/files/output-file.ts";
import type { EventQuery, Session } from "../../../src/main/session-store/reader.ts";
import { exportText } from "../../support/exports/export-helpers.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { playSyntheticRun } from "../../support/sessions/synthetic-run.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-called-off-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const run = new MemorySource();
beforeAll(() => {
	playSyntheticRun(run.log, { eventCount: 6_000 });
	run.noteList = [{ id: 1, branch: 0, eventIndex: 5, wallMs: 0, text: "a note" }];
});

/** Counts the events read and the open iterators. */
class CountingLog extends MemorySource {
	eventsRead = 0;
	/** Without the lookups of one event, and the bounded searches for a timeline's messages. */
	readInPasses = 0;
	openIterators = 0;

	override *events(query: EventQuery = {}): ReturnType<MemorySource["events"]> {
		const isPass = query.fromUs === undefined && query.toIndex !== (query.fromIndex ?? 0);
		this.openIterators++;
		try {
			for (const event of run.events(query)) {
				this.eventsRead++;
				if (isPass) this.readInPasses++;
				yield event;
			}
		} finally {
			this.openIterators--;
		}
	}

	override head(): ReturnType<MemorySource["head"]> {
		return run.head();
	}

	override notes(): ReturnType<MemorySource["notes"]> {
		return run.notes();
	}

	guide(): string {
		return "";
	}
}

class CancelledError extends Error {}

interface ExportAttempt {
	/** Yield points reached before the export finished or was cancelled. */
	readonly yieldCount: number;
	readonly isCancelled: boolean;
	readonly readAtCancel: number;
	readonly log: CountingLog;
}

/** @param cancelAt the yield point at which to cancel, counted from 1 */
async function attemptExport(
	format: (typeof exportFormats)[number],
	path: string,
	cancelAt: number,
): Promise<ExportAttempt> {
	const log = new CountingLog();
	let yieldCount = 0;
	let readAtCancel = -1;
	const onYield = (): void => {
		if (++yieldCount !== cancelAt) return;
		readAtCancel = log.eventsRead;
		throw new CancelledError();
	};
	const isCancelled = await writeOutputFile(path, (sink) => exportSession(log, format, sink), { onYield }).then(
		() => false,
		(error: unknown) => {
			if (error instanceof CancelledError) return true;
			throw error;
		},
	);
	return { yieldCount, isCancelled, readAtCancel, log };
}

/** Samples 1 to `count`: all steps if there are few, otherwise the first, the last and some in between. */
function sampleSteps(count: number): readonly number[] {
	const all = Array.from({ length: count }, (_, i) => i + 1);
	return count <= 12 ? all : all.filter((step) => step <= 3 || step > count - 3 || step % Math.ceil(count / 6) === 0);
}

describe("a cancelled export", () => {
	test.each(exportFormats)("leaves no file, partial file or open iterator at any yield point: %s", async (format) => {
		const path = join(folder, `${format}.out`);
		const { yieldCount } = await attemptExport(format, path, Number.POSITIVE_INFINITY);
		expect(readdirSync(folder)).toEqual([`${format}.out`]);
		rmSync(path);
		expect(yieldCount).toBeGreaterThan(3);
		for (const step of sampleSteps(yieldCount)) {
			const { isCancelled, readAtCancel, log } = await attemptExport(format, path, step);
			expect([step, isCancelled, log.eventsRead - readAtCancel, log.openIterators, readdirSync(folder)]).toEqual([
				step,
				true,
				0,
				0,
				[],
			]);
		}
	});

	test.each(exportFormats)("leaves an existing file unchanged: %s", async (format) => {
		const path = join(folder, `${format}.out`);
		writeFileSync(path, "older");
		await attemptExport(format, path, 2);
		expect([readdirSync(folder), readFileSync(path, "utf8")]).toEqual([[`${format}.out`], "older"]);
		rmSync(path);
	});
});

describe("export progress", () => {
	test.each(exportFormats)(
		"of %s starts at 0, never decreases, stays below the total and tracks the events read",
		async (format) => {
			const log = new CountingLog();
			const eventCount = log.head().eventCount;
			const reports: (readonly [done: number, read: number])[] = [];
			let totalEvents = 0;
			const onProgress = (done: number, total: number): void => {
				reports.push([done, log.readInPasses]);
				totalEvents = total;
			};
			const source = progressSource({ session: log as unknown as Session, branch: 0, eventCount, format, onProgress });
			await exportSession(source, format, { write: () => {} });
			const done = reports.map(([reported]) => reported);
			expect(done[0]).toBe(0);
			expect(done).toEqual(done.toSorted((a, b) => a - b));
			expect(done.at(-1)).toBeLessThan(totalEvents);
			// Progress equals the events read, except that a pass that ends early is counted in full when the next one
			// starts.
			for (const [reported, read] of reports) expect(Math.abs(reported - read)).toBeLessThanOrEqual(eventCount * 2);
			expect(log.readInPasses).toBeLessThanOrEqual(totalEvents);
			expect(log.eventsRead - log.readInPasses).toBeLessThan(2 * eventCount);
			expect(totalEvents - log.readInPasses).toBeLessThanOrEqual(eventCount);
		},
	);
});

describe("a ShiViz export of a time range", () => {
	test("reads only that range and equals the result of a full scan", async () => {
		const lastUs = run.log.lastUs;
		for (const fromUs of [1, Math.floor(lastUs / 3), Math.floor(lastUs / 2), lastUs - 500]) {
			const filter = { fromUs, toUs: lastUs - 100, nodes: new Set([0, 1]) };
			const log = new CountingLog();
			const rangeExport = await exportText(log, "shiviz", { filter });
			const unindexedLog = Object.assign(new CountingLog(), { events: () => run.events() });
			expect(rangeExport).toBe(await exportText(unindexedLog, "shiviz", { filter }));
			const eventsInRange = [...run.events({ fromUs, toUs: filter.toUs })].length;
			expect(log.eventsRead).toBe(eventsInRange);
		}
	});
});
