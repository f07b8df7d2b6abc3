/** Slow start, weights and the panic threshold, with every algorithm. */
import { expect, test } from "vitest";
import { type FrontDoorOptions, FrontDoorRun } from "../../../test/support/services/front-door.ts";
import { algorithms } from "./strategies/index.ts";

const second = 1_000_000;

function run(options: FrontDoorOptions): FrontDoorRun {
	return new FrontDoorRun({
		servers: 4,
		crowd: { visitors: 100_000, ratePerSecond: 200 },
		webServer: { meanWork: "1ms" },
		...options,
	});
}

function requestsTo({ list }: FrontDoorRun, server: string, fromUs: number): number {
	return list
		.of("messageDelivered", server)
		.filter(({ atUs, fields }) => fields.name === "http.request" && atUs >= fromUs).length;
}

test.each(algorithms)("%s: a server in slow start gets its reduced share", (algorithm) => {
	const story = [
		[1 * second, "crash web-4"],
		[4 * second, "restart web-4"],
	] as const;
	const result = run({ balancer: { algorithm, slowStart: "60s", slowStartFrom: 0.1 }, story, untilUs: 11 * second });
	// Of 1,000 requests, with a mean weight of 0.15 beside three servers of weight 1: 48.
	expect(requestsTo(result, "web-4", 6 * second)).toBeGreaterThan(25);
	expect(requestsTo(result, "web-4", 6 * second)).toBeLessThan(60);
});

// Modulo hashing has one slot for each server, and is documented to ignore weights.
test.each(algorithms.filter((algorithm) => algorithm !== "modulo-hash"))(
	"%s: a server of weight 3 gets about half of the requests beside three of weight 1",
	(algorithm) => {
		const result = run({ balancer: { algorithm, weights: { "web-1": 3 } }, untilUs: 3 * second });
		const counts = [1, 2, 3, 4].map((server) => requestsTo(result, `web-${server}`, second));
		const share = (counts[0] as number) / counts.reduce((sum, count) => sum + count, 0);
		expect(Math.abs(share - 0.5)).toBeLessThan(0.1);
	},
);

test.each(algorithms)(
	"%s: with a panic threshold, servers that fail only their health checks still serve",
	(algorithm) => {
		const failures = (panicThreshold: number): number => {
			const balancer = { algorithm, panicThreshold, healthPeriod: "100ms", healthTimeout: "20ms" };
			const story = [[second, "set link balancer web-* latency 15ms"]] as const;
			return run({
				balancer,
				story,
				crowd: { visitors: 100_000, ratePerSecond: 40, retries: 0 },
				untilUs: 3 * second,
			}).visits.filter(({ ok }) => !ok).length;
		};
		expect(failures(0)).toBeGreaterThan(20);
		expect(failures(0.5)).toBe(0);
	},
);

test("the panic ends when enough servers are up again", () => {
	const story = [
		[1 * second, "crash web-2 web-3 web-4"],
		[2 * second, "restart web-2"],
	] as const;
	const result = run({
		balancer: { panicThreshold: 0.5, healthPeriod: "100ms", healthTimeout: "20ms" },
		story,
		untilUs: 3 * second,
	});
	const lines = result.list.of("logLine", "balancer").map(({ body }) => String(body));
	expect(lines.filter((line) => line.includes("panic"))).toEqual([
		"1 of 4 servers are up; panic: requests go to all servers",
		"2 of 4 servers are up; panic is over",
	]);
});
