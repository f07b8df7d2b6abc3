import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { DirectRecorder } from "../../../test/support/sessions/direct-recorder.ts";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { readEventPage } from "../../contract/event-page.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { registry } from "../../os/registry.ts";
import { QuorateError } from "../../shared/errors.ts";
import { newSession, prepareLab } from "../run/options.ts";
import type { LogLocation } from "../session-store/log-location.ts";
import { Session } from "../session-store/reader.ts";
import { LogReader, type QueryName, type QueryParams, type QueryResult } from "./log-reader.ts";
import type { QueryHooks } from "./query-hooks.ts";

let folder = "";
let location: LogLocation;
let eventCount = 0;
const recordingFolder = new TempFolder();
const recordingPath = recordingFolder.file("run.quorate");
beforeAll(() => {
	eventCount = record(recordingPath, []);
});
afterAll(() => recordingFolder.remove());
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-reader-"));
	const path = join(folder, "run.quorate");
	copyFileSync(recordingPath, path);
	location = { path, branch: 0, salvage: false, committedEvents: eventCount };
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** @returns the event count */
function record(path: string, story: readonly string[]): number {
	const { plan, lab } = prepareLab({ lab: "front-door", untilUs: 2_000_000, story }, registry);
	const session = newSession({ plan, seed: 7, labText: lab.text, detail: "full", executor: "inline", createdMs: 0 });
	const recorder = new DirectRecorder({ kind: "create", path, session });
	const kernel = new Kernel({ plan, seed: 7, executor: new InlineExecutor(registry) });
	kernel.log.addSink(recorder);
	kernel.advance({ untilUs: plan.untilUs });
	kernel.flush();
	recorder.close({ untilUs: plan.untilUs, finished: true, verdicts: [] });
	kernel.close();
	return kernel.log.eventCount;
}

const range = { fromUs: 0, toUs: 2_000_000 };
const pageRequest = {
	fromIndex: 0,
	toIndex: null,
	fromUs: null,
	toUs: null,
	kinds: null,
	nodes: null,
	text: null,
	limit: 10,
	backwards: false,
};
const noProgress = (): never => expect.unreachable("unexpected progress report");
const noYield = (): Promise<void> => Promise.reject(new Error("unexpected yield"));
const unslicedHooks: QueryHooks = { onProgress: noProgress, yieldControl: noYield };

/** Queries a reader that reads the whole log in one slice. */
const queryUnsliced = <Name extends QueryName>(query: Name, params: QueryParams<Name>): Promise<QueryResult<Name>> =>
	new LogReader({ registry, sliceEvents: 1_000_000 }).handle(query, params, unslicedHooks);

test("a first read is sliced, lets other queries interleave, and matches an unsliced read", async () => {
	const progress: (readonly [done: number, total: number])[] = [];
	let yieldCount = 0;
	const reader = new LogReader({ registry, sliceEvents: 1_000 });
	const yieldControl = async (): Promise<void> => {
		yieldCount++;
		expect(await reader.handle("log.events", { location, request: pageRequest }, unslicedHooks)).toMatchObject({
			nextIndex: 10,
		});
	};
	const request = { ...range, buckets: 50, nodes: null };
	const sliced = await reader.handle(
		"log.density",
		{ location, request },
		{ onProgress: (done, total) => void progress.push([done, total]), yieldControl },
	);
	expect(eventCount).toBeGreaterThan(3_000);
	const sliceCount = Math.ceil(eventCount / 1_000);
	expect(progress).toEqual(
		Array.from({ length: sliceCount }, (_, slice) => [Math.min(eventCount, (slice + 1) * 1_000), eventCount]),
	);
	expect(yieldCount).toBe(progress.length - 1);
	expect(sliced).toEqual(await queryUnsliced("log.density", { location, request }));
	// The index is cached, so a second query does not yield.
	await reader.handle("log.density", { location, request }, unslicedHooks);
});

/** Every query whose first scan may cover the whole log. */
const scanRequests = {
	"log.density": { ...range, buckets: 50, nodes: null },
	"log.view": { atUs: 1_999_999 },
	"log.facts": { atUs: null, names: [0, 1, 2] },
	"log.requests": { requests: [{ client: "client-1", calledUs: 0 }], untilUs: null, observed: "" },
	"log.traces": { ...range, order: "latest", limit: 500 },
	"log.story": { subject: { kind: "message", from: 0, sequence: 1 }, atUs: 1_000_000_000 },
	"log.spans": { traceNode: 0, traceSequence: -1 },
	"log.series": { ...range, points: 20, nodes: null },
	"log.events": { ...pageRequest, kinds: ["nodeCrashed" as const] },
	// Scans back to the first event and forward to the last.
	"log.causality": { index: 3_000, limit: 20_000 },
	"log.messages": { ...range, nodes: null, limit: 5_000 },
	"log.xray": { ...range, traceNode: 0, traceSequence: -1 },
} as const;
type ScanQuery = keyof typeof scanRequests;
const queries = Object.keys(scanRequests) as ScanQuery[];
const paramsOf = (query: ScanQuery): QueryParams<ScanQuery> =>
	({ location, request: scanRequests[query] }) as unknown as QueryParams<ScanQuery>;

describe.each(queries)("%s", (query) => {
	test("gives the unsliced result, even if the file is closed between slices", async () => {
		const sliceEvents = 500;
		for (const isClosed of [false, true]) {
			const reader = new LogReader({ registry, sliceEvents });
			let yieldCount = 0;
			const yieldControl = async (): Promise<void> => {
				yieldCount++;
				// Closes the file and drops its cached indexes.
				if (isClosed) await reader.handle("forget", { path: location.path }, unslicedHooks);
			};
			const sliced = await reader.handle(query, paramsOf(query), { onProgress: () => {}, yieldControl });
			expect(sliced).toEqual(await queryUnsliced(query, paramsOf(query)));
			expect([
				yieldCount >= Math.floor(eventCount / sliceEvents) - 1,
				yieldCount <= Math.ceil(eventCount / sliceEvents),
			]).toEqual([true, true]);
		}
	});

	test("stops when cancelled", async () => {
		const reader = new LogReader({ registry, sliceEvents: 500 });
		const eventsSpy = vi.spyOn(Session.prototype, "events");
		let yieldCount = 0;
		const yieldControl = (): Promise<void> =>
			++yieldCount < 2 ? Promise.resolve() : Promise.reject(new QuorateError("cancelled", "Cancelled"));
		await expect(reader.handle(query, paramsOf(query), { onProgress: () => {}, yieldControl })).rejects.toMatchObject({
			code: "cancelled",
		});
		// One read per slice, or per block when scanning backwards, plus the lookup of the first or last event.
		expect(eventsSpy.mock.calls.length).toBeLessThanOrEqual(5);
		expect(yieldCount).toBe(2);
		eventsSpy.mockRestore();
	});
});

test("concurrent queries for different times each get their own result", async () => {
	const reader = new LogReader({ registry, sliceEvents: 400 });
	const timesUs = [1_900_000, 400_000, 1_200_000, 1_999_999];
	const yieldControl = (): Promise<void> => new Promise(setImmediate);
	const results = await Promise.all(
		timesUs.map((atUs) =>
			reader.handle("log.view", { location, request: { atUs } }, { onProgress: () => {}, yieldControl }),
		),
	);
	for (const [i, atUs] of timesUs.entries())
		expect(results[i]).toEqual(await queryUnsliced("log.view", { location, request: { atUs } }));
});

test("a backward page is the same when sliced", async () => {
	const request = { ...pageRequest, fromIndex: null, backwards: true, text: "web-3", limit: 50 };
	let yieldCount = 0;
	const yieldControl = async (): Promise<void> => void yieldCount++;
	const sliced = await new LogReader({ registry, sliceEvents: 800 }).handle(
		"log.events",
		{ location, request },
		{ onProgress: () => {}, yieldControl },
	);
	expect(sliced).toEqual(await queryUnsliced("log.events", { location, request }));
	// Text search costs more per event, so its slices are shorter.
	expect(yieldCount).toBeGreaterThan(2);
});

test("a filter of message names keeps those messages, and the events that are not messages", async () => {
	const names = prepareLab({ lab: "front-door" }, registry).plan.names;
	const request = { ...pageRequest, limit: 2_000 };
	const all = readEventPage(await queryUnsliced("log.events", { location, request }));
	const name = all.find(({ kind }) => kind === "messageSent")?.fields.name;
	const filter = { toIndex: all.at(-1)?.index ?? 0, messageNames: [names[Number(name)] ?? ""] };
	const { indexes } = await queryUnsliced("log.events", { location, request: { ...request, ...filter } });
	const expected = all.filter(({ kind, fields }) => kind !== "messageSent" || fields.name === name);
	expect(indexes).toEqual(expected.map(({ index }) => index));
	expect(expected.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["messageSent", "messageDelivered"]));
	expect(expected.length).toBeLessThan(all.length);
});

describe("log comparison", () => {
	test("gives the unsliced result for equal and for differing logs", async () => {
		const other = join(folder, "other.quorate");
		for (const command of [null, "1500ms crash web-3"]) {
			rmSync(other, { force: true });
			const otherCount = record(other, command === null ? [] : [command]);
			const params = { location, other: { ...location, path: other, committedEvents: otherCount } };
			let yieldCount = 0;
			const yieldControl = async (): Promise<void> => void yieldCount++;
			const sliced = await new LogReader({ registry, sliceEvents: 256 }).handle("log.compare", params, {
				onProgress: noProgress,
				yieldControl,
			});
			expect(sliced).toEqual(await queryUnsliced("log.compare", params));
			expect(sliced.event === null).toBe(command === null);
			// One block per slice.
			expect(yieldCount).toBeGreaterThanOrEqual(Math.floor(sliced.sameEvents / 1_024) - 1);
		}
	});

	test("stops when cancelled", async () => {
		const yieldControl = (): Promise<void> => Promise.reject(new QuorateError("cancelled", "Cancelled"));
		const blocksSpy = vi.spyOn(Session.prototype, "blocks");
		await expect(
			new LogReader({ registry, sliceEvents: 256 }).handle(
				"log.compare",
				{ location, other: location },
				{ onProgress: noProgress, yieldControl },
			),
		).rejects.toMatchObject({
			code: "cancelled",
		});
		expect(blocksSpy).toHaveBeenCalledTimes(2);
		blocksSpy.mockRestore();
	});
});
