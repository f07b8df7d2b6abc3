import { describe, expect, test } from "vitest";
import type { TinyNode } from "../../../test/support/kernel/tiny-plan.ts";
import { type Config, DatabaseRun, nodeWith } from "../../../test/support/services/database-run.ts";
import { dependencyChanged } from "../common/fact-names.ts";
import { requestMessage } from "../common/http/contract.ts";
import { readWebServerConfig } from "./config.ts";
import { workersChanged } from "./fact-names.ts";

const second = 1_000_000;
const server = (config: Config = {}): TinyNode =>
	nodeWith("web-server", { meanWork: "1ms", shape: "constant", ...config });
const visitors = (config: Config): TinyNode =>
	nodeWith("crowd", { target: "app", shape: "uniform", start: "100ms", timeout: "30s", ...config });

function run(otherNodes: { [node: string]: TinyNode }, scenario: readonly string[] = [], seconds = 5): DatabaseRun {
	return new DatabaseRun({ shards: {}, monitor: null, otherNodes, scenario, seconds });
}

const statusesOf = (ran: DatabaseRun): readonly unknown[] =>
	ran.spans("visit").map(({ attributes }) => attributes.status);
const requestsAt = (ran: DatabaseRun, node: string): number => ran.receivedUs(requestMessage, node).length;
const failing = (node: string): string => `0s fail requests ${node} 100%`;

describe("retries", () => {
	const layers = (config: Config, count: number) => ({
		visitors: visitors({ visitors: count, ratePerSecond: 20 }),
		app: server({ ...config, calls: "middle", callTimeout: "5s" }),
		middle: server({ ...config, calls: "back", callTimeout: "5s" }),
		back: server({ ...config, calls: "last" }),
		last: server(),
	});

	// Google, Site Reliability Engineering (2016), ch. 22.
	test("three layers of four attempts make 64 calls for one visit", () => {
		const ran = run(layers({ retries: 3 }, 1), [failing("last")]);
		expect(["app", "middle", "back", "last"].map((node) => requestsAt(ran, node))).toEqual([1, 4, 16, 64]);
		expect(statusesOf(ran)).toEqual([502]);
	});

	test("a budget lets each layer add its share and ten more", () => {
		const ran = run(layers({ retries: 3, retryRatio: 0.1 }, 100), [failing("last")], 8);
		expect(["app", "middle", "back", "last"].map((node) => requestsAt(ran, node))).toEqual([100, 120, 142, 167]);
	});

	test("the wait before a retry is below a limit that doubles", () => {
		const nodes = { visitors: visitors({ visitors: 1 }), app: server({ calls: "b", retries: 5, backoff: "100ms" }) };
		const timesUs = run({ ...nodes, b: server() }, [failing("b")]).receivedUs(requestMessage, "b");
		const roundTripUs = 4_000;
		const waitsUs = timesUs.slice(1).map((atUs, index) => atUs - (timesUs[index] as number) - roundTripUs);
		expect(waitsUs.map((waitUs, index) => waitUs >= 0 && waitUs < 100_000 * 2 ** index)).toEqual(Array(5).fill(true));
		expect(Math.max(...waitsUs)).toBeGreaterThan(100_000);
	});

	test("a retry goes to the next node of the service", () => {
		const nodes = { visitors: visitors({ visitors: 4, ratePerSecond: 1 }), app: server({ calls: "b-*", retries: 1 }) };
		expect(statusesOf(run({ ...nodes, "b-1": server(), "b-2": server() }, ["0s crash b-1"]))).toEqual(
			Array(4).fill(200),
		);
	});

	test.each([
		{ callIds: "off", sent: 1, status: 504 },
		{ callIds: "on", sent: 2, status: 200 },
	])("a POST that timed out is sent $sent times with call ids $callIds, and runs once", ({ callIds, sent, status }) => {
		const ran = run({
			visitors: visitors({ visitors: 1, idempotentRatio: 0, callIds }),
			app: server({ calls: "bank", retries: 3 }),
			bank: server({ meanWork: "700ms", publish: "on" }),
		});
		expect([requestsAt(ran, "bank"), ...statusesOf(ran)]).toEqual([sent, status]);
		expect(ran.events.facts("web.queue").at(-1)?.body).toMatchObject({ executed: 1 });
	});

	test("a POST that one service has executed is not answered with 503, which clients repeat", () => {
		const nodes = (calls: readonly string[]) => ({
			visitors: visitors({ visitors: 2, idempotentRatio: 0 }),
			app: server({ calls }),
			bank: server(),
			busy: server({ meanWork: "300ms", queueLimit: 0 }),
		});
		expect(statusesOf(run(nodes(["bank", "busy"])))).toEqual([502, 200]);
		expect(statusesOf(run(nodes(["busy", "bank"])))).toEqual([503, 200]);
	});
});

describe("a slow optional service", () => {
	const slowReviews = (config: Config): DatabaseRun =>
		run(
			{
				visitors: visitors({ visitors: 400, ratePerSecond: 50, timeout: "2s" }),
				app: server({ concurrency: 10, optionalCalls: "reviews", ...config }),
				reviews: server({ meanWork: "1s" }),
			},
			[],
			11,
		);
	const failedCount = (ran: DatabaseRun): number => ran.spans("visit").filter(({ isOk }) => !isOk).length;
	const most = (values: readonly number[]): number => Math.max(...values);

	test("occupies all workers, so that visits fail", () => {
		const ran = slowReviews({});
		expect(most(ran.events.facts(workersChanged).map(({ body }) => body.working))).toBe(10);
		expect(failedCount(ran)).toBeGreaterThan(300);
	});

	test("occupies no more workers than a pool without waiting has connections", () => {
		const ran = slowReviews({ pool: 3, poolWait: "0ms" });
		expect(most(ran.events.facts(dependencyChanged).map(({ body }) => body.busy))).toBe(3);
		expect(most(ran.events.facts(workersChanged).map(({ body }) => body.working))).toBe(4);
		expect(failedCount(ran)).toBe(0);
	});

	test("gets its connections in the order of the wait, and all return to the pool", () => {
		const ran = slowReviews({ pool: 3, concurrency: 100, poolWait: "200ms" });
		const last = ran.events.facts(dependencyChanged).at(-1)?.body;
		expect(last).toMatchObject({ busy: 0, waiting: 0, calls: 400, attempts: requestsAt(ran, "reviews") });
		expect(last?.refused).toBe(400 - requestsAt(ran, "reviews"));
	});
});

describe("the circuit breaker", () => {
	const withBreaker = (scenario: readonly string[], ratePerSecond = 10): DatabaseRun =>
		run(
			{
				visitors: visitors({ visitors: 1_000, ratePerSecond }),
				app: server({ calls: "b", breaker: "on" }),
				b: server(),
			},
			scenario,
			15,
		);
	const changesOf = (ran: DatabaseRun) =>
		ran.events.facts(dependencyChanged).filter(({ body }, index, all) => body.breaker !== all[index - 1]?.body.breaker);

	// The defaults of Hystrix.
	test("opens after 20 failures, sends one trial every 5 s, and closes when one succeeds", () => {
		const ran = withBreaker([`${failing("b")} for 9s`]);
		const changes = changesOf(ran);
		expect(changes.map(({ body }) => [body.breaker, body.attempts])).toEqual([
			["closed", 0],
			["open", 20],
			["half-open", 20],
			["open", 21],
			["half-open", 21],
			["closed", 22],
		]);
		expect((changes[2]?.atUs as number) - (changes[1]?.atUs as number)).toBe(5 * second);
		expect(statusesOf(ran).at(-1)).toBe(200);
	});

	test("opens when the failures equal the successes", () => {
		const [, opened] = changesOf(withBreaker(["3s fail requests b 100%"]));
		expect(opened?.body.attempts).toBe(2 * (opened?.body.failed as number));
	});

	test("stays closed with fewer than 20 attempts in 10 s", () => {
		expect(changesOf(withBreaker([failing("b")], 1.5))).toHaveLength(1);
	});
});

test.each([
	{ healthCheck: "shallow", isServed: true },
	{ healthCheck: "deep", isServed: false },
])(
	"without an optional service, a $healthCheck health check keeps the site up: $isServed",
	({ healthCheck, isServed }) => {
		const nodes = {
			visitors: visitors({ target: "front", visitors: 10, ratePerSecond: 10, start: "3s" }),
			front: nodeWith("balancer", { servers: "app" }),
			app: server({ optionalCalls: "reviews", healthCheck }),
			reviews: server(),
		};
		expect(statusesOf(run(nodes, ["1s fail requests reviews 100%"]))).toEqual(Array(10).fill(isServed ? 200 : 503));
	},
);

test("a service that is listed twice is refused", () => {
	expect(() => readWebServerConfig({ calls: ["a"], optionalCalls: ["a"] })).toThrow(/optionalCalls must be/);
});

describe("a call id", () => {
	const order = (target: string): TinyNode => visitors({ target, visitors: 1, idempotentRatio: 0, callIds: "on" });
	const bank = server({ meanWork: "100ms", publish: "on", publishReplies: "on" });
	const idsAtBank = (ran: DatabaseRun): readonly unknown[] => [
		...new Set(ran.events.facts("web.reply", "bank").map(({ body }) => (body as Config).callId)),
	];

	test("arrives unchanged, so that a retry through another server runs once", () => {
		const [app, checkout] = [server({ calls: "checkout-*", retries: 1 }), server({ calls: "bank" })];
		const nodes = { buyer: order("app"), app, "checkout-1": checkout, "checkout-2": checkout, bank };
		const ran = run(nodes, ["150ms crash checkout-1"]);
		expect([requestsAt(ran, "bank"), ...statusesOf(ran)]).toEqual([2, 200]);
		expect(idsAtBank(ran)).toEqual(["1.1"]);
		expect(ran.events.facts("web.queue").at(-1)?.body).toMatchObject({ executed: 1 });
	});

	test.each([
		["a balancer", nodeWith("balancer", { servers: "bank", maxUtilisation: "off" })],
		["an application server", server({ calls: "bank" })],
	])("differs between two crowds that share %s", (_title, app) => {
		const ran = run({ ann: order("app"), bob: order("app"), app, bank });
		expect(idsAtBank(ran)).toEqual(["ann.1.1", "bob.1.1"]);
		expect(ran.events.facts("web.queue").at(-1)?.body).toMatchObject({ executed: 2 });
	});

	test("gives a message in each of two queues an effect of its own", () => {
		const otherNodes = {
			buyer: order("app"),
			app: server({ calls: "mailer", queue: "payments" }),
			mailer: server({ queue: "emails" }),
			payments: nodeWith("queue"),
			emails: nodeWith("queue"),
			payer: nodeWith("queue-worker", { queue: "payments", idempotent: "on" }),
			sender: nodeWith("queue-worker", { queue: "emails", idempotent: "on" }),
		};
		const { events } = new DatabaseRun({ shards: { A: 1 }, otherNodes, seconds: 2 });
		const saves = events.facts("queue.step").filter(({ body }) => (body as Config).step === "saved");
		expect(saves.map(({ node }) => node).sort()).toEqual(["payer", "sender"]);
	});
});
