/** Log queries against an in-process lab service. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { readEventPage } from "../../src/contract/event-page.ts";
import type { Push } from "../../src/contract/pushes.ts";
import { decodeOrNull } from "../../src/shared/events/preview.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { readAllEvents, runToEnd } from "../support/hosts/run-to-end.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
});

afterEach(() => lab.close());

describe("log queries", () => {
	test("report ongoing faults that began before the range", async () => {
		const story = [
			"500ms cut balancer web-1",
			"600ms set link balancer web-2 loss 20%",
			"1s crash web-3",
			"1s slow web-4 8x",
			"1500ms heal balancer web-1",
			"3s pause web-5",
		];
		const { id: runId } = await runToEnd(client, "front-door", { untilUs: 4_000_000, story });
		const queryBands = async (fromUs: number, toUs: number): Promise<readonly string[]> => {
			const { bands } = await client.call("log.density", { runId, fromUs, toUs, buckets: 1, nodes: null });
			return bands.map(({ kind, fromUs: startUs, toUs: endUs }) => `${kind} ${startUs}..${endUs ?? ""}`);
		};
		const ongoing = ["changed 600000..", "down 1000000..", "slow 1000000.."];
		expect(await queryBands(2_000_000, 2_500_000)).toEqual(ongoing);
		expect(await queryBands(0, 4_000_000)).toEqual(["cut 500000..1500000", ...ongoing, "paused 3000000.."]);
	});

	test("tell the story of an outage at its beginning, when no request has failed yet", async () => {
		const { id: runId } = await runToEnd(client, "ping", { untilUs: 5_000_000, story: ["2s crash server-1"] });
		const { health } = await client.call("log.turningPoints", { runId, fromUs: 0, toUs: 5_000_000 });
		const { fromUs, noticedUs } = health.outages[0]!;
		expect(fromUs).toBeLessThan(noticedUs);
		const { story } = await client.call("log.story", { runId, subject: { kind: "outage", fromUs }, atUs: fromUs });
		expect(story).toMatchObject({ atUs: noticedUs, arrows: [{ loss: "nodeDown" }] });
	});

	test("are consistent with the event list", async () => {
		const { id: runId, events: eventCount } = await runToEnd(client, "front-door", {
			untilUs: 4_000_000,
			story: ["2s crash web-3"],
		});
		const events = await readAllEvents(client, runId);
		const sends = events.filter(({ kind }) => kind === "messageSent");
		const filter = {
			runId,
			fromIndex: null,
			toIndex: null,
			fromUs: null,
			toUs: null,
			kinds: null,
			nodes: null,
			text: null,
			limit: 10,
			backwards: true,
		} as const;

		const newest = await client.call("log.events", filter);
		expect(newest.indexes).toEqual(events.slice(-10).map(({ index }) => index));
		expect(newest.nextIndex).toBe(eventCount - 11);
		const searchResult = await client.call("log.events", { ...filter, text: "WEB-3 CRASHED", backwards: false });
		expect(readEventPage(searchResult).map(({ kind }) => kind)).toEqual(["nodeCrashed"]);

		const density = await client.call("log.density", { runId, fromUs: 0, toUs: 4_000_000, buckets: 64, nodes: null });
		const counts = new Uint32Array(density.counts.slice().buffer);
		expect(counts.reduce((sum, value) => sum + value, 0)).toBe(events.filter(({ node }) => node >= 0).length);
		expect(density.faults.map(({ kind }) => kind)).toContain("nodeCrashed");

		const { messages } = await client.call("log.messages", {
			runId,
			fromUs: 0,
			toUs: 1_000_000,
			nodes: null,
			limit: 5_000,
		});
		expect(messages.map(({ sentIndex }) => sentIndex)).toEqual(
			sends.filter(({ atUs }) => atUs <= 1_000_000).map(({ index }) => index),
		);

		const view = await client.call("log.view", { runId, atUs: 2_500_000 });
		expect(view.view.nodes.find(({ name }) => name === "web-3")?.status).toBe("down");
		const before = await client.call("log.view", { runId, atUs: 1_999_999 });
		expect(before.view.nodes.find(({ name }) => name === "web-3")?.status).toBe("up");
		expect(before.flights.filter(({ lostUs }) => lostUs === null).length).toBe(
			sends.filter(({ atUs }) => atUs <= 1_999_999).length -
				events.filter(({ kind, atUs }) => atUs <= 1_999_999 && /^message(Delivered|Dropped)$/.test(kind)).length,
		);

		const delivery = events.find(({ kind }) => kind === "messageDelivered");
		const { neighbours } = await client.call("log.event", { runId, index: delivery?.index ?? -1 });
		expect(neighbours.map(({ relation }) => relation)).toContain("sending");
		const { past, future } = await client.call("log.causality", { runId, index: delivery?.index ?? 0, limit: 1_000 });
		expect(past).toContain(neighbours.find(({ relation }) => relation === "sending")?.index);
		expect(Math.min(...future)).toBeGreaterThan(delivery?.index ?? 0);

		const { traces } = await client.call("log.traces", {
			runId,
			fromUs: 0,
			toUs: 1_000_000,
			order: "latest",
			limit: 10,
		});
		const { spans } = await client.call("log.spans", {
			runId,
			traceNode: traces[0]?.traceNode ?? -1,
			traceSequence: traces[0]?.traceSequence ?? -1,
		});
		expect(spans).toHaveLength(traces[0]?.spans ?? -1);

		const series = await client.call("log.series", { runId, fromUs: 0, toUs: 3_999_999, points: 4, nodes: null });
		const delivered = new Float32Array(series.delivered.slice().buffer);
		expect(delivered.reduce((sum, value) => sum + value, 0)).toBe(
			events.filter(({ kind }) => kind === "messageDelivered").length,
		);

		const clocks = await client.call("log.clocks", { runId, fromUs: 0, toUs: 4_000_000, points: 5, nodes: [0] });
		expect(new Float64Array(clocks.wallUs.slice().buffer)).toHaveLength(5);
	});

	test("return the same facts as the live run", async () => {
		const { run } = await client.call(
			"runs.start",
			startRequest("deadlock", { startPaused: true, untilUs: 4_000_000 }),
		);
		await client.call("runs.watch", { runId: run.id });
		const { plan } = await client.call("runs.describe", { runId: run.id });
		const nameIndexes = plan.names.flatMap((name, index) => (name.startsWith("deadlock.") ? [index] : []));
		const paused = nextPush(client, "paused", ({ reason }) => reason === "until");
		await client.call("runs.runUntil", { runId: run.id, untilUs: 2_000_000, waitFor: null });
		await paused;
		const liveFacts = await client.call("log.facts", { runId: run.id, atUs: null, names: nameIndexes });
		expect(liveFacts).toMatchObject({ atUs: 2_000_000, omitted: 0 });
		expect(liveFacts.entries.length).toBeGreaterThan(0);
		expect((await client.call("log.facts", { runId: run.id, atUs: null, names: [] })).entries).toEqual([]);

		const ended = nextPush(client, "run", (push) => push.run.mode === "ended");
		await client.call("runs.play", { runId: run.id });
		await ended;
		const finalFacts = await client.call("log.facts", { runId: run.id, atUs: null, names: nameIndexes });
		expect(finalFacts.atUs).toBeGreaterThan(2_000_000);
		expect(finalFacts.entries).not.toEqual(liveFacts.entries);
		const pastFacts = await client.call("log.facts", { runId: run.id, atUs: 1_999_999, names: nameIndexes });
		expect(pastFacts.entries).toEqual(liveFacts.entries);
		const published = (await readAllEvents(client, run.id)).filter(
			({ kind, atUs }) => kind === "factStated" && atUs < 2_000_000,
		);
		for (const { index, atUs, value } of liveFacts.entries) {
			const event = published.find((candidate) => candidate.index === index);
			expect([event?.atUs, decodeOrNull(event?.body ?? new Uint8Array())]).toEqual([atUs, value]);
		}
	});

	test("return the same node clocks as the live run", async () => {
		const story = ["1s clock s1 +2s", "1500ms drift s1 500ppm"];
		const { run } = await client.call(
			"runs.start",
			startRequest("clock-sync", { startPaused: true, untilUs: 5_000_000 }),
		);
		const { plan } = await client.call("runs.describe", { runId: run.id });
		const node = plan.nodes[0]?.name ?? "";
		for (const line of story) {
			const [at, ...words] = line.replace("s1", node).split(" ");
			await client.call("runs.command", {
				runId: run.id,
				line: words.join(" "),
				atUs: at === "1s" ? 1_000_000 : 1_500_000,
			});
		}
		await client.call("runs.watch", { runId: run.id });
		const pausedStatus = nextPush(
			client,
			"status",
			(status) => status.run.mode === "paused" && status.run.virtualUs === 2_500_000,
		);
		await client.call("runs.runUntil", { runId: run.id, untilUs: 2_500_000, waitFor: null });
		const { now } = await pausedStatus;
		expect(new Set(now.clocks.map(({ skewUs }) => skewUs)).size).toBeGreaterThan(1);
		expect(Math.abs(now.clocks[0]?.skewUs ?? 0)).toBeGreaterThan(1_000_000);
		const inspected = await client.call("nodes.inspect", { runId: run.id, node: 0, atUs: null });
		expect(inspected).toMatchObject({ atUs: 2_500_000, ...now.clocks[0] });
		const past = await client.call("nodes.inspect", { runId: run.id, node: 0, atUs: 1_200_000 });
		await client.call("runs.stop", { runId: run.id });
		expect((await client.call("log.view", { runId: run.id, atUs: 2_500_000 })).clocks).toEqual(now.clocks);
		expect((await client.call("log.view", { runId: run.id, atUs: 1_200_000 })).clocks[0]).toEqual({
			wallUs: past.wallUs,
			skewUs: past.skewUs,
		});
	});

	test("return the same in-flight messages as the live run", async () => {
		const { run } = await client.call(
			"runs.start",
			startRequest("front-door", { startPaused: true, untilUs: 2_000_000 }),
		);
		await client.call("runs.watch", { runId: run.id });
		const statusWithMessages = nextPush(
			client,
			"status",
			({ run: { virtualUs }, now }) => virtualUs > 500_000 && now.flights.length > 2,
		);
		await client.call("runs.setSpeed", { runId: run.id, speed: 0.5 });
		await client.call("runs.play", { runId: run.id });
		const { now } = await statusWithMessages;
		expect(now.flights.every(({ link, fate, lostUs }) => link >= 0 && fate === "unknown" && lostUs === null)).toBe(
			true,
		);
		await client.call("runs.stop", { runId: run.id });
		const { flights } = await client.call("log.view", { runId: run.id, atUs: now.view.virtualUs - 1 });
		const keyOf = ({ from, to, sequence, copy, name, isReply }: (typeof flights)[number]): string =>
			[from, to, sequence, copy, name, isReply].join();
		expect(flights.map(({ isReply }) => isReply)).toContain(true);
		expect(now.flights.map(keyOf).sort()).toEqual(flights.map(keyOf).sort());
	});

	test("report progress on the first scan of a long log, to the caller only", async () => {
		const { id: runId, events } = await runToEnd(client, "front-door", { untilUs: 8_000_000 });
		expect(events).toBeGreaterThan(33_000); // more than one scan slice
		const other = lab.connectClient();
		await other.welcome;
		const progress: Push<"scanProgress">[] = [];
		const otherProgress: unknown[] = [];
		client.on("scanProgress", (reading) => void progress.push(reading));
		other.on("scanProgress", (reading) => void otherProgress.push(reading));
		const densityQuery = { runId, fromUs: 0, toUs: 8_000_000, buckets: 100, nodes: null };
		// A second query runs concurrently with the scan.
		const [density, view] = await Promise.all([
			client.call("log.density", densityQuery),
			client.call("log.view", { runId, atUs: 1_000_000 }),
		]);
		expect([density.buckets, view.view.virtualUs]).toEqual([100, 1_000_000]);
		expect(progress.at(-1)).toEqual({ runId, done: events, total: events });
		const pushCountBefore = progress.length;
		await client.call("log.density", densityQuery);
		expect([progress.length, otherProgress]).toEqual([pushCountBefore, []]);
	});

	test("reject an invalid range and an unknown run", async () => {
		const { id: runId } = await runToEnd(client, "ping", { untilUs: 1_000_000 });
		await expect(
			client.call("log.density", { runId, fromUs: 5, toUs: 4, buckets: 1, nodes: null }),
		).rejects.toMatchObject({ code: "usage" });
		await expect(client.call("log.view", { runId: "r99", atUs: 0 })).rejects.toMatchObject({ code: "run-not-found" });
	});
});
