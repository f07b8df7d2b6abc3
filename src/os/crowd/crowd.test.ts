import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { registryOf, service, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import type { Message, NodeContext, PlainValue } from "../../core/node-api.ts";
import { registry } from "../registry.ts";

/** Answers the n-th request with the n-th status, then with 200; 0: no answer. */
const scripted = service("scripted", ["http.request"], (ctx: NodeContext, config: never) => {
	const statuses = [...(config as readonly number[])];
	return {
		on: {
			"http.request"(message: Message) {
				const status = statuses.shift() ?? 200;
				if (status !== 0) ctx.reply(message, status === 503 ? { status, retryAfterUs: 50_000 } : { status });
			},
		},
	};
});

const own = registryOf(scripted, ...registry.values());

function runCrowd(
	crowd: { readonly [key: string]: PlainValue },
	statuses: readonly number[] = [],
	options: { story?: [number, string][]; untilUs?: number; seed?: number } = {},
) {
	const nodes = {
		crowd: {
			services: [
				{ service: "crowd", config: { target: "server", visitors: 1, ratePerSecond: 10, timeout: "200ms", ...crowd } },
			],
		},
		server: { services: [{ service: "scripted", config: statuses }] },
	};
	const plan = tinyPlan({ nodes, untilUs: options.untilUs ?? 5_000_000, story: options.story ?? [] }, own);
	const kernel = new Kernel({ plan, seed: options.seed ?? 1, executor: new InlineExecutor(own) });
	const list = new EventList(plan);
	kernel.log.observe(list);
	kernel.advance({ untilUs: plan.untilUs });
	const visits = list.of("spanFinished").filter(({ fields }) => fields.name === "visit");
	const requests = list.of("messageSent", "crowd");
	return { list, visits, requests, state: kernel.inspect(0)?.crowd };
}

test.each([
	[200, "ok", { status: 200 }, "ok"],
	[302, "ok", { status: 302 }, "ok"],
	[503, "error", { status: 503, outcome: "rejected", method: "GET", tries: 1 }, "rejected"],
	[500, "error", { status: 500, outcome: "failed", method: "GET", tries: 1 }, "failed"],
	[404, "error", { status: 404, outcome: "failed", method: "GET", tries: 1 }, "failed"],
	[0, "error", { status: 0, outcome: "timeout", method: "GET", tries: 1 }, "timedOut"],
])("a visit with the answer %i ends with span status %s and the reason", (status, spanStatus, attributes, counter) => {
	const { visits, state } = runCrowd({}, [status]);
	expect(visits.map(({ body, fields }) => [fields.status, body])).toEqual([[spanStatus, attributes]]);
	expect(state).toMatchObject({ come: 1, waiting: 0, [counter]: 1 });
});

test("a rejected visitor with retries tries again after Retry-After, and succeeds", () => {
	const { visits, requests } = runCrowd({ retries: 2 }, [503, 503]);
	expect(visits.map(({ fields }) => fields.status)).toEqual(["ok"]);
	expect(requests).toHaveLength(3);
	const gaps = requests.slice(1).map(({ atUs }, index) => atUs - (requests[index]?.atUs ?? 0));
	for (const gapUs of gaps) expect(gapUs).toBeGreaterThanOrEqual(50_000);
});

test("a visitor without an answer repeats only idempotent requests", () => {
	expect(runCrowd({ retries: 2 }, [0, 0]).requests).toHaveLength(3);
	expect(runCrowd({ retries: 2, idempotentRatio: 0 }, [0, 0]).requests).toHaveLength(1);
});

test("a failed request is not repeated", () => {
	expect(runCrowd({ retries: 2 }, [500]).requests).toHaveLength(1);
});

test("the configured number of visitors arrives, numbered from 1", () => {
	const { requests, list } = runCrowd({ visitors: 100, ratePerSecond: 100 });
	expect(requests.map(({ body }) => (body as { visitor: number }).visitor)).toEqual(
		Array.from({ length: 100 }, (_, index) => index + 1),
	);
	const lastTimerUs = list.of("timerFired", "crowd").at(-1)?.atUs ?? 0;
	expect(lastTimerUs).toBeLessThan(3_000_000);
});

test("one arrival timer runs at a time", () => {
	const { list } = runCrowd({ visitors: 50, ratePerSecond: 100 });
	expect(list.of("timerFired", "crowd").filter(({ fields }) => fields.name === "crowd.arrival")).toHaveLength(50);
});

test("no visitor arrives before the start", () => {
	const { requests } = runCrowd({ visitors: 20, ratePerSecond: 100, start: "2s" });
	expect(requests[0]?.atUs).toBeGreaterThan(2_000_000);
});

test("every visit is a separate trace, even if visitors arrive at the same time", () => {
	const { requests } = runCrowd({ visitors: 200, ratePerSecond: 1_000_000 });
	expect(new Set(requests.map(({ fields }) => fields.traceSequence)).size).toBe(200);
});

test("paths, methods and CPU times have the configured distribution", () => {
	const { requests } = runCrowd({
		visitors: 2_000,
		ratePerSecond: 2_000,
		paths: { "/a": 3, "/b": 1 },
		idempotentRatio: 0.75,
		meanWork: "4ms",
		workShape: "uniform",
	});
	const bodies = requests.map(({ body }) => body as { path: string; method?: string; workUs: number });
	expect(bodies.filter(({ path }) => path === "/a").length / 2_000).toBeCloseTo(0.75, 1);
	expect(bodies.filter(({ method }) => method === undefined).length / 2_000).toBeCloseTo(0.75, 1);
	expect(bodies.reduce((sum, { workUs }) => sum + workUs, 0) / 2_000 / 4_000).toBeCloseTo(1, 1);
});

test("a crowd continues at its normal rate after a pause", () => {
	const story: [number, string][] = [
		[1_000_000, "pause crowd"],
		[3_000_000, "resume crowd"],
	];
	const { requests } = runCrowd({ visitors: 400, ratePerSecond: 100 }, [], { story });
	const afterwards = requests.filter(({ atUs }) => atUs >= 3_000_000 && atUs < 3_500_000).length;
	expect(afterwards).toBeGreaterThan(25);
	expect(afterwards).toBeLessThan(80);
});

test("the error for an unknown target contains its name", () => {
	const { list } = runCrowd({ target: "nobody" });
	expect(list.of("nodeCrashed", "crowd")[0]?.body).toContain('crowd: target "nobody" is no other node of this lab');
});

test("a web server answers 503 if its queue is full", () => {
	const nodes = {
		crowd: {
			services: [
				{
					service: "crowd",
					config: { target: "web", visitors: 100, shape: "uniform", ratePerSecond: 1_000, meanWork: "10ms" },
				},
			],
		},
		web: { services: [{ service: "web-server", config: { concurrency: 1, queueLimit: 5 } }] },
	};
	const plan = tinyPlan({ nodes, untilUs: 3_000_000 }, registry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	kernel.advance({ untilUs: 3_000_000 });
	// Visitors arrive from 1 to 100 ms; answers are sent at 11, 21, ... 91 ms, and 6 requests are in the server at the
	// end.
	expect(kernel.inspect(0)?.crowd).toMatchObject({ ok: 15, rejected: 85 });
	expect(kernel.inspect(1)?.["web-server"]).toMatchObject({ served: 15, refused: 85, cpuUs: 150_000 });
});

const sentBetween = (requests: readonly { readonly atUs: number }[], fromUs: number, toUs: number): number =>
	requests.filter(({ atUs }) => atUs >= fromUs && atUs < toUs).length;

test.each(["uniform", "poisson", "wave", "burst"])(
	"rate changes the mean of %s arrivals at once, up and down",
	(shape) => {
		const periods = { wave: { wavePeriod: "1s" }, burst: { burstPeriod: "1s", burstLength: "200ms" } }[shape];
		const story: [number, string][] = [
			[1_300_000, 'ask crowd "rate 1000"'],
			[3_300_000, 'ask crowd "rate 0"'],
			[4_300_000, 'ask crowd "rate 300"'],
		];
		// At this rate, the pending arrival is far beyond the end of the run.
		const crowd = { endless: "on", ratePerSecond: 0.001, shape, ...periods };
		const { requests, state } = runCrowd(crowd, [], { story, untilUs: 6_300_000 });
		expect(sentBetween(requests, 1_300_000, 3_300_000) / 2_000).toBeCloseTo(1, 1);
		expect(sentBetween(requests, 3_300_001, 4_300_000)).toBe(0);
		expect(Math.abs(sentBetween(requests, 4_300_000, 6_300_000) - 600)).toBeLessThan(75);
		expect(state).toMatchObject({ ratePerSecond: 300 });
	},
);

test("bursts keep their times when the rate changes", () => {
	const crowd = { endless: "on", shape: "burst", burstPeriod: "1s", burstLength: "200ms", burstFactor: 16 };
	const { requests } = runCrowd(crowd, [], { story: [[1_500_000, 'ask crowd "rate 1000"']], untilUs: 3_000_000 });
	expect(sentBetween(requests, 2_800_000, 3_000_000) / sentBetween(requests, 2_000_000, 3_000_000)).toBeCloseTo(0.8, 1);
});

test("a rate that is set before the start does not bring the start forward", () => {
	const crowd = { endless: "on", shape: "uniform", start: "2s" };
	const { requests } = runCrowd(crowd, [], { story: [[1_000_000, 'ask crowd "rate 100"']], untilUs: 2_100_000 });
	expect(requests[0]?.atUs).toBe(2_010_000);
});

test("a crowd restarts with the rate of the lab", () => {
	const story: [number, string][] = [
		[1_000_000, 'ask crowd "rate 500"'],
		[2_000_000, "crash crowd for 500ms"],
	];
	const { requests, state } = runCrowd({ endless: "on", shape: "uniform" }, [], { story, untilUs: 4_000_000 });
	expect(sentBetween(requests, 3_000_000, 4_000_000)).toBe(10);
	expect(state).toMatchObject({ ratePerSecond: 10 });
});

test.each(["rate", "rate -1", "rate many", "rate 1 2", "rate 1000001", "rate 0.0001"])("%s is refused", (request) => {
	const { list, state } = runCrowd({}, [], { story: [[1_000, `ask crowd "${request}"`]], untilUs: 2_000 });
	expect(list.of("answered")[0]?.body).toContain("rate takes a number");
	expect(state).toMatchObject({ ratePerSecond: 10 });
});
