/** The lab service's `log.chart` call, which supplies the data for lesson charts. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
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

describe("log.chart", () => {
	test("evaluates each expression separately for each interval", async () => {
		const story = ["1500ms crash web-3", "3s crash web-4"];
		const { id: runId, seed } = await runToEnd(client, "front-door", { untilUs: 4_000_000, story });
		const expressions = ["crashes of web-*", "throughput of visit", "maxUtilisation of web-1", "crashes after 2s"];
		const { series, stepUs } = await client.call("log.chart", {
			runId,
			fromUs: 0,
			toUs: 5_000_000,
			points: 5,
			expressions,
		});
		expect(stepUs).toBe(1_000_000);
		expect(series[0]).toEqual({ unit: "count", numbers: [0, 1, 0, 1, null], problem: "" });
		const runPoint = {
			setup: { lab: "front-door", variant: null, parameters: {}, commands: story },
			seed,
			commands: [],
			atUs: 4_000_000,
		};
		const { values } = await client.call("lessons.simulate", {
			query: { kind: "values", point: runPoint, expressions: ["throughput of visit between 1s and 1999999us"] },
			watch: [],
		});
		expect(series[1]?.numbers[1]).toBeCloseTo(values[0]?.number ?? Number.NaN);
		for (const ratio of series[2]?.numbers.slice(0, 4) ?? []) expect(ratio).toBeGreaterThan(0.2);
		expect(series[3]?.problem).toContain("leave out after");
	});

	test("a rate includes the time between a paused run's last event and the pause", async () => {
		const untilUs = 10_000_000;
		const parameters = { detector: "off", lockOrder: "ascending" };
		const request = startRequest("deadlock", { parameters, scratch: true, startPaused: true });
		const { id: runId } = (await client.call("runs.start", request)).run;
		await client.call("runs.watch", { runId });
		const paused = nextPush(client, "paused", ({ virtualUs }) => virtualUs === untilUs);
		await client.call("runs.runUntil", { runId, untilUs, waitFor: null });
		await paused;
		const events = await readAllEvents(client, runId);
		expect(events.at(-1)?.atUs).toBeLessThan(untilUs / 2);

		const expressions = ["throughput of deadlock.work"];
		const chart = await client.call("log.chart", { runId, fromUs: 0, toUs: 2 * untilUs, points: 2, expressions });
		// Five nodes make 20 transfers each.
		expect(chart.series[0]?.numbers).toEqual([expect.closeTo(10), null]);
		expect(chart.reachUs).toBe(untilUs);
	});
});
