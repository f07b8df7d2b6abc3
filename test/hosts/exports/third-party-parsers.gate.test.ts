// Also runs under Wine.
/** The jsonl and trace exports, checked with third-party parsers. */
import { parseChunked } from "@discoveryjs/json-ext";
import { buildModel, type EventModel, type ThreadModel } from "@tracerbench/trace-model";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
	exportEvents,
	exportText,
	type JsonlEvent,
	recordFaultySession,
	withSession,
} from "../../support/exports/export-helpers.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
let path = "";
let lines: readonly JsonlEvent[] = [];

beforeAll(async () => {
	path = await recordFaultySession(folder);
	lines = await withSession(path, (session) => exportEvents(session));
});

describe("jsonl", () => {
	test("is read by a streaming JSON Lines parser from arbitrary chunks", async () => {
		const bytes = new TextEncoder().encode(await withSession(path, (session) => exportText(session, "jsonl")));
		const chunks = function* (): Generator<Uint8Array> {
			for (let offset = 0; offset < bytes.length; offset += 977) yield bytes.subarray(offset, offset + 977);
		};
		const [metadata, ...rows] = await parseChunked(chunks, { mode: "jsonl" });
		expect(rows).toEqual(lines);
		expect(metadata).toMatchObject({ quorate: { lab: "front-door", seed: 1 } });
		expect(lines.length).toBeGreaterThan(1_000);
	});
});

/** Flow event fields that the parser's types lack. */
type FlowFields = { readonly bind_id?: string; readonly flow_in?: boolean; readonly flow_out?: boolean };

describe("trace", () => {
	const parseTrace = async () =>
		buildModel(JSON.parse(await withSession(path, (session) => exportText(session, "trace"))));
	const slicesOf = ({ events }: ThreadModel): readonly EventModel[] => events.filter((event) => event.isComplete());

	test("has one process for the network and one per node, in order, with named threads", async () => {
		const { processes } = await parseTrace();
		expect(processes.map(({ name }) => name)).toEqual([
			"network",
			"crowd",
			"balancer",
			"web-1",
			"web-2",
			"web-3",
			"web-4",
			"web-5",
		]);
		for (const { name, threads } of processes)
			for (const thread of threads) if (slicesOf(thread).length > 0) expect(thread.name, name).not.toBe("");
	});

	test("has properly nested slices", async () => {
		const { processes } = await parseTrace();
		let sliceCount = 0;
		for (const thread of processes.flatMap(({ threads }) => threads)) {
			for (const slice of slicesOf(thread)) {
				sliceCount++;
				const { parent } = slice;
				if (parent === undefined) continue;
				expect(slice.start).toBeGreaterThanOrEqual(parent.start);
				expect(slice.end).toBeLessThanOrEqual(parent.end);
			}
		}
		expect(sliceCount).toBeGreaterThan(500);
	});

	test("has one flow per delivered message, and no flow ends before it starts", async () => {
		const { processes } = await parseTrace();
		const slices = processes
			.flatMap(({ threads }) => threads.flatMap(slicesOf))
			.map((slice) => ({ slice, ...(slice.traceEvent as FlowFields) }));
		const networkPid = processes.find(({ name }) => name === "network")?.id;
		const flowStarts = new Map(
			slices.flatMap(({ slice, bind_id, flow_out }) => (flow_out === true ? [[bind_id, slice.start] as const] : [])),
		);
		let deliveredCount = 0;
		for (const { slice, bind_id, flow_in } of slices) {
			if (flow_in !== true) continue;
			// Flows of lost messages end in the network process.
			if (slice.pid !== networkPid) deliveredCount++;
			expect(flowStarts.get(bind_id)).toBeLessThanOrEqual(slice.start);
		}
		expect(deliveredCount).toBe(lines.filter(({ kind }) => kind === "messageDelivered").length);
	});

	test("lasts as long as the run", async () => {
		const model = await parseTrace();
		expect(model.end).toBeGreaterThanOrEqual(Math.max(...lines.map(({ atUs }) => atUs)));
		// Message slices have a small nonzero duration.
		expect(model.end).toBeLessThanOrEqual(Math.max(...lines.map(({ atUs }) => atUs)) + 10);
	});
});
