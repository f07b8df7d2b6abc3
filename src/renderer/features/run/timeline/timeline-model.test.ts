import { expect, test } from "vitest";
import { syntheticPlan } from "../../../../../test/support/sessions/synthetic-run.ts";
import type { LabClient } from "../../../../contract/client.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { TimelineModel } from "./timeline-model.ts";

test("a log that cannot be read is an error, not an empty timeline", async () => {
	const client = { call: () => Promise.reject(new QuorateError("session-damaged", "Block 3 is damaged")) };
	const changed = Promise.withResolvers<void>();
	const run = { client: client as unknown as LabClient, id: "r1", plan: syntheticPlan() };
	const model = new TimelineModel(run, changed.resolve);
	const scale = { fromUs: 0, toUs: 1_000, widthPx: 500 };
	model.request({ scale, nodes: [0], timeBase: "true", headUs: 1_000, aroundUs: 0, isPlaying: false });
	await changed.promise;
	model.dispose();
	expect(model.error).toMatchObject({ code: "session-damaged", message: "Block 3 is damaged" });
});

test("the event count of an earlier range is not current", async () => {
	const bytes = new Uint8Array(new Uint32Array([1_000_000]).buffer);
	const density = { fromUs: 0, bucketUs: 1_000, buckets: 1, nodes: [0], counts: bytes, lost: bytes };
	const client = { call: () => Promise.resolve(density) } as unknown as LabClient;
	const changed = Promise.withResolvers<void>();
	const model = new TimelineModel({ client, id: "r1", plan: syntheticPlan() }, changed.resolve);
	const scale = { fromUs: 0, toUs: 1_000, widthPx: 500 };
	const request = { scale, nodes: [0], timeBase: "true", headUs: 1_000, aroundUs: 0, isPlaying: false } as const;
	model.request(request);
	await changed.promise;
	expect([model.visible?.eventCount, model.isCountCurrent]).toEqual([1_000_000, true]);
	model.request({ ...request, scale: { ...scale, fromUs: 900 } });
	expect(model.isCountCurrent).toBe(false);
	model.dispose();
});
