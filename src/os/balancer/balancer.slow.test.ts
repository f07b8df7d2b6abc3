import { describe, expect, test } from "vitest";
import {
	type FrontDoorOptions,
	type FrontDoorRun,
	runFrontDoor,
	serverNames,
} from "../../../test/support/services/front-door.ts";
import type { PlainValue } from "../../core/node-api.ts";
import { algorithms } from "./strategies/index.ts";

const second = 1_000_000;
const servers = serverNames();

/** web-3 crashes at 2 s. */
const crashing: FrontDoorOptions = {
	crowd: { visitors: 2_000, ratePerSecond: 400, timeout: "2s" },
	balancer: { healthPeriod: "200ms", healthTimeout: "100ms", healthFailures: 2, tryTimeout: "300ms", slowStart: "3s" },
	story: [[2 * second, "crash web-3"]],
	untilUs: 8 * second,
};
const detectionUs = 2 * 200_000 + 100_000;

const overloaded: FrontDoorOptions = { crowd: { visitors: 9_000, ratePerSecond: 1_500 }, untilUs: 8 * second };

function badVisits(run: FrontDoorRun): string[] {
	return run.visits.filter(({ ok }) => !ok).map(({ outcome, status, method }) => `${method} ${status} ${outcome}`);
}

describe("a healthy cluster", () => {
	test.each(algorithms)("with %s answers every visitor, and the inspector agrees with the log", (algorithm) => {
		const run = runFrontDoor({ balancer: { algorithm } });
		expect(run.visits).toHaveLength(1_000);
		expect(badVisits(run)).toEqual([]);
		expect(run.inspect("crowd", "crowd")).toMatchObject({ come: 1_000, ok: 1_000, waiting: 0 });
		expect(run.inspect("balancer", "balancer")).toMatchObject({
			algorithm,
			requests: 1_000,
			answered: 1_000,
			retried: 0,
			refused: 0,
		});
		for (const server of servers) {
			const sent = run.requestsTo(server).length;
			expect(run.inspect("balancer", "balancer").servers).toMatchObject({
				[server]: { state: "up", sent, answered: sent, outstanding: 0 },
			});
			expect(run.inspect(server, "web-server")).toMatchObject({ served: sent, working: 0, waiting: 0 });
		}
	});

	test("reports the real CPU time", () => {
		const run = runFrontDoor({});
		for (const server of servers) {
			const spentUs = run.list
				.of("computeFinished", server)
				.reduce((sum, { atUs, fields }) => sum + atUs - (fields.startedUs as number), 0);
			const { cpuUs, healthChecks } = run.inspect(server, "web-server") as { cpuUs: number; healthChecks: number };
			expect(cpuUs).toBeGreaterThanOrEqual(spentUs);
			// If a request waits for a health check of 50 us, this wait counts as CPU time.
			expect(cpuUs).toBeLessThanOrEqual(spentUs + 50 * healthChecks);
		}
	});

	test("gives servers shares according to their weights", () => {
		const run = runFrontDoor({
			servers: 2,
			crowd: { visitors: 600, ratePerSecond: 100 },
			balancer: { algorithm: "weighted", weights: { "web-1": 2 }, maxUtilisation: "off" },
		});
		expect(servers.slice(0, 2).map((server) => run.requestsTo(server).length)).toEqual([400, 200]);
	});

	test("sends all requests for a path to the same server with `hashBy: path`", () => {
		const run = runFrontDoor({
			crowd: { ratePerSecond: 20, visitors: 150, paths: { "/a": 1, "/b": 1 } },
			balancer: { algorithm: "consistent-hash", hashBy: "path", loadFactor: "off", maxUtilisation: "off" },
		});
		const homes = new Set(
			run.requestsTo(undefined).map(({ body, fields }) => `${(body as { path: string }).path} ${fields.to}`),
		);
		expect(homes.size).toBe(2);
	});

	test("is not changed by the inspector", () => {
		const door: FrontDoorOptions = { ...crashing, untilUs: 4 * second };
		const onSample: FrontDoorOptions["onSample"] = (kernel) =>
			kernel.plan.nodes.forEach((_, node) => void kernel.inspect(node));
		expect(runFrontDoor({ ...door, onSample }).kernel.log.digest()).toBe(runFrontDoor(door).kernel.log.digest());
	});

	test("answers the commands of a user", () => {
		const run = runFrontDoor({ story: [[second, "ask balancer servers"]], untilUs: 2 * second });
		expect(run.list.of("answered", "balancer")[0]?.body).toMatch(/^web-1 up, \d+ outstanding\nweb-2 up/);
	});
});

describe("a server that crashes", () => {
	const runs = [1, 2, 3].flatMap((seed) => algorithms.map((algorithm) => ({ seed, algorithm })));

	test.each(runs)(
		"gets no more requests after the maximum time of its health checks ($algorithm, seed $seed)",
		({ seed, algorithm }) => {
			const run = runFrontDoor({ ...crashing, seed, balancer: { ...crashing.balancer, algorithm } });
			expect(run.requestsTo("web-3", 2 * second).length).toBeGreaterThan(0);
			expect(run.requestsTo("web-3", 2 * second + detectionUs)).toEqual([]);
			expect(run.lines("balancer")).toContain("web-3 is down: 2 health checks in a row failed");
			expect(badVisits(run)).toEqual([]);
			expect(run.visits).toHaveLength(2_000);
		},
	);

	test("delays no visitor after it is known to be down, even with a long timeout", () => {
		const run = runFrontDoor({
			...crashing,
			crowd: { ...crashing.crowd, timeout: "20s" },
			balancer: { ...crashing.balancer, tryTimeout: "20s" },
		});
		expect(badVisits(run)).toEqual([]);
		const slowest = Math.max(...run.visits.map(({ latencyUs }) => latencyUs));
		expect(slowest).toBeGreaterThan(100_000);
		expect(slowest).toBeLessThan(detectionUs + 200_000);
		expect(run.inspect("balancer", "balancer").servers).toMatchObject({ "web-3": { timedOut: 0, outstanding: 0 } });
	});

	test("gets a limited number of requests before the crash is detected", () => {
		const run = runFrontDoor({
			...crashing,
			balancer: { healthPeriod: "1min", tryTimeout: "10s", outstandingWork: "40ms" },
		});
		const stuck = run.requestsTo("web-3", 2 * second).length;
		expect(stuck).toBeGreaterThan(0);
		expect(stuck).toBeLessThanOrEqual(40);
	});

	test("causes errors only for requests that must not be repeated, and these are sent once", () => {
		const run = runFrontDoor({ ...crashing, crowd: { ...crashing.crowd, idempotentRatio: 0.5 } });
		const failed = run.visits.filter(({ ok }) => !ok);
		expect(failed.length).toBeGreaterThan(0);
		for (const { method, status } of failed) {
			expect(method).toBe("POST");
			expect([502, 504]).toContain(status);
		}
		const posts = run.requestsTo(undefined).filter(({ body }) => (body as { method?: string }).method === "POST");
		const visitors = posts.map(({ body }) => (body as { visitor: number }).visitor);
		expect(new Set(visitors).size).toBe(visitors.length);
		expect(run.visits).toHaveLength(2_000);
	});

	test.each(algorithms)("has its requests repeated at other servers (%s)", (algorithm) => {
		const run = runFrontDoor({ ...crashing, balancer: { ...crashing.balancer, algorithm } });
		const tries = new Map<number, unknown[]>();
		for (const { body, fields } of run.requestsTo(undefined)) {
			const { visitor } = body as { visitor: number };
			tries.set(visitor, [...(tries.get(visitor) ?? []), fields.to]);
		}
		const repeated = [...tries.values()].filter((tried) => tried.length > 1);
		expect(repeated.length).toBeGreaterThan(0);
		for (const tried of repeated) expect(new Set(tried).size).toBe(tried.length);
	});

	test("has its repeated requests in the trace of the visit", () => {
		const run = runFrontDoor(crashing);
		const visits = new Map(
			run.list
				.of("messageSent", "crowd")
				.map(({ body, fields }) => [(body as { visitor: number }).visitor, fields.traceSequence]),
		);
		const retries = run.list.of("spanFinished", "balancer").filter(({ fields }) => fields.name === "balancer.retry");
		expect(retries.length).toBeGreaterThan(0);
		for (const { body, fields } of run.requestsTo(undefined)) {
			expect(fields.traceNode).toBe("crowd");
			expect(fields.traceSequence).toBe(visits.get((body as { visitor: number }).visitor));
		}
	});

	test("gets a growing share during the slow start, and finally the same share as the others", () => {
		const run = runFrontDoor({
			crowd: { visitors: 20_000, ratePerSecond: 850, timeout: "4s" },
			balancer: { ...crashing.balancer, slowStart: "4s", algorithm: "least-connections" },
			story: [
				[second, "crash web-3"],
				[3 * second, "restart web-3"],
			],
			untilUs: 10 * second,
		});
		const upUs =
			run.list.of("logLine", "balancer").find(({ body }) => body === "web-3 is up again; slow start over 4s")?.atUs ??
			0;
		expect(upUs).toBeGreaterThan(3 * second);
		expect(upUs).toBeLessThan(4 * second);
		const shares = [0, 1, 2, 3, 4].map((after) => {
			const fromUs = upUs + after * second;
			const toUs = upUs + (after + 1) * second;
			return run.requestsTo("web-3", fromUs, toUs).length / run.requestsTo("web-1", fromUs, toUs).length;
		});
		expect(shares[0]).toBeLessThan(0.4);
		for (let after = 1; after < 4; after++) expect(shares[after]).toBeGreaterThan(shares[after - 1] as number);
		expect(shares[4]).toBeGreaterThan(0.9);
	});
});

describe("an overloaded cluster", () => {
	const shapes = [1, 2].flatMap((seed) => ["constant", "exponential", "heavy"].map((shape) => ({ seed, shape })));

	test.each(shapes)(
		"keeps every server at or below 80 % in every second and refuses further requests ($shape work, seed $seed)",
		({ shape, seed }) => {
			const run = runFrontDoor({ ...overloaded, seed, webServer: { shape } });
			for (const server of servers) {
				expect(run.maxUtilisation(server)).toBeLessThanOrEqual(0.8);
				expect(run.maxUtilisation(server)).toBeGreaterThan(0.65);
			}
			const rejected = run.visits.filter(({ outcome }) => outcome === "rejected");
			expect(rejected.length).toBeGreaterThan(1_000);
			expect(rejected.every(({ status }) => status === 503)).toBe(true);
			expect(run.visits.every(({ ok, outcome }) => ok || outcome === "rejected")).toBe(true);
			expect(run.inspect("crowd", "crowd")).toMatchObject({ rejected: rejected.length, timedOut: 0, failed: 0 });
		},
	);

	test("includes health checks: expensive ones leave less for visitors", () => {
		// One worker on two cores, so that checks find a free core and no request's cost includes them.
		const webServer = { healthWork: "40ms", concurrency: 1, shape: "constant" };
		const run = runFrontDoor({
			...overloaded,
			cores: 2,
			webServer,
			balancer: { healthPeriod: "200ms", maxUtilisation: 0.4 },
		});
		for (const server of servers) expect(run.maxUtilisation(server)).toBeLessThanOrEqual(0.4);
	});

	test("exceeds 80 % at once without admission control", () => {
		const run = runFrontDoor({ ...overloaded, balancer: { maxUtilisation: "off" } });
		expect(Math.max(...servers.map((server) => run.maxUtilisation(server)))).toBeGreaterThan(0.95);
	});

	test("respects the limit with several cores, and with a server that is four times slower", () => {
		const story = [[2 * second, "slow web-1 4x"] as const];
		const run = runFrontDoor({
			servers: 2,
			cores: 4,
			crowd: { visitors: 9_000, ratePerSecond: 2_500 },
			story,
			untilUs: 5 * second,
		});
		expect(run.maxUtilisation("web-1")).toBeLessThanOrEqual(0.8);
		expect(run.maxUtilisation("web-2")).toBeLessThanOrEqual(0.8);
		expect(run.maxUtilisation("web-2")).toBeGreaterThan(0.65);
	});

	test("answers 503 with a time to try again after the maximum wait in the queue", () => {
		const run = runFrontDoor({ ...overloaded, balancer: { queueTimeout: "300ms" } });
		const answers = run.list
			.of("messageSent", "balancer")
			.filter(({ body, fields }) => fields.to === "crowd" && (body as { status: number }).status === 503);
		expect(answers.length).toBeGreaterThan(0);
		for (const { body } of answers) {
			const { retryAfterUs } = body as { retryAfterUs: number };
			expect(retryAfterUs).toBeGreaterThanOrEqual(100_000);
			expect(retryAfterUs).toBeLessThanOrEqual(10_000_000);
		}
		expect(Math.max(...run.visits.map(({ latencyUs }) => latencyUs))).toBeLessThan(500_000);
	});

	test("answers 503 at once if the queue is full", () => {
		const run = runFrontDoor({ ...overloaded, balancer: { queueLimit: 0 } });
		const rejected = run.visits.filter(({ outcome }) => outcome === "rejected");
		expect(rejected.length).toBeGreaterThan(1_000);
		expect(Math.max(...rejected.map(({ latencyUs }) => latencyUs))).toBeLessThan(10_000);
	});

	test("answers requests in the order of their arrival", () => {
		const run = runFrontDoor({ ...overloaded, physics: { jitter: { kind: "constant", us: 0 }, fifo: true } });
		const visitors = run.requestsTo(undefined).map(({ body }) => (body as { visitor: number }).visitor);
		expect(visitors).toEqual([...visitors].sort((a, b) => a - b));
	});
});

describe("bad links", () => {
	test("that lose messages cause delays, but no errors", () => {
		const run = runFrontDoor({
			crowd: { timeout: "5s" },
			balancer: { tryTimeout: "200ms", retries: 5 },
			serverPhysics: { lossRatio: 0.03 },
		});
		expect(badVisits(run)).toEqual([]);
		expect(run.inspect("balancer", "balancer").retried).toBeGreaterThan(20);
	});

	test("that duplicate messages cause no additional work", () => {
		const run = runFrontDoor({ crowd: { visitors: 300 }, physics: { duplicateRatio: 0.3 } });
		expect(badVisits(run)).toEqual([]);
		expect(run.requestsTo(undefined)).toHaveLength(300);
		const served = servers.reduce((sum, server) => sum + (run.inspect(server, "web-server").served as number), 0);
		expect(served).toBe(300);
	});

	test("that are all cut cause errors, and no more retries than the budget allows", () => {
		const run = runFrontDoor({
			crowd: { visitors: 3_000, ratePerSecond: 1_000, timeout: "10s" },
			balancer: { maxUtilisation: "off", healthPeriod: "1min", tryTimeout: "100ms", retries: 50, retryRatio: 0.1 },
			story: servers.map((server) => [100_000, `cut balancer ${server}`] as const),
			untilUs: 6 * second,
		});
		expect(run.inspect("balancer", "balancer").retried).toBeLessThanOrEqual(100 + 0.1 * 3_000);
		expect(run.inspect("balancer", "balancer").retried).toBeGreaterThan(200);
		expect(run.visits).toHaveLength(3_000);
		expect(new Set(badVisits(run))).toEqual(new Set(["GET 504 failed"]));
	});

	test("to all servers that are down cause answers with 503", () => {
		const run = runFrontDoor({
			crowd: { visitors: 600, ratePerSecond: 200 },
			balancer: crashing.balancer as { readonly [key: string]: PlainValue },
			story: servers.map((server) => [second, `crash ${server}`] as const),
			untilUs: 6 * second,
		});
		const late = run.visits.filter(({ startedUs }) => startedUs > 2 * second);
		expect(late.length).toBeGreaterThan(100);
		expect(late.every(({ outcome }) => outcome === "rejected")).toBe(true);
	});
});

test("a balancer continues after a crash, with empty memory", () => {
	const story = [
		[second, "crash balancer"],
		[2 * second, "restart balancer"],
	] as const;
	const run = runFrontDoor({
		crowd: { visitors: 2_000, ratePerSecond: 400, timeout: "500ms" },
		story,
		untilUs: 8 * second,
	});
	const after = run.visits.filter(({ startedUs }) => startedUs > 3 * second);
	expect(after.length).toBeGreaterThan(500);
	expect(after.every(({ ok }) => ok)).toBe(true);
});

test("the error for a balancer without servers contains the wrong pattern", () => {
	const run = runFrontDoor({ balancer: { servers: "db-*" }, untilUs: second });
	expect(run.list.of("nodeCrashed", "balancer")[0]?.body).toContain('servers "db-*" matches no other node');
});
