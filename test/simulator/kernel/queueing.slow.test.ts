/**
 * Compares simulated queues of visitors, balancer and web servers with queueing theory. The formulas get the measured
 * load (busy time ratio): with 30,000 visitors it differs from the target by up to 1%, and near saturation that changes
 * the wait by many percent. The load is checked separately.
 */
import { describe, expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { registry } from "../../../src/os/registry.ts";
import { kindId, offsetOf, readUs, recordAtWord, recordKindWord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { type TinyNode, tinyPlan } from "../../support/kernel/tiny-plan.ts";

const second = 1_000_000;
const linkUs = 500;

const spanId = kindId("spanFinished");

interface Interval {
	readonly startedUs: number;
	readonly finishedUs: number;
}

/** Collects only visit spans and compute intervals, because a run has a million events. */
class IntervalCollector implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([spanId, kindId("computeFinished")]);
	readonly visits: Interval[] = [];
	readonly work: Interval[] = [];

	onEvent(words: Int32Array, start: number): void {
		const isVisit = words[start + recordKindWord] === spanId;
		const startedUs = readUs(words, start + offsetOf(isVisit ? "spanFinished" : "computeFinished", "startedUs"));
		(isVisit ? this.visits : this.work).push({ startedUs, finishedUs: readUs(words, start + recordAtWord) });
	}
}

interface Measurement {
	/** Utilisation of all cores after warm-up. */
	readonly load: number;
	/** Mean response time, excluding link latency. */
	readonly sojournUs: number;
	readonly workUs: number;
}

function measure(
	plan: Plan,
	{ seed, hops, cores }: { readonly seed: number; readonly hops: number; readonly cores: number },
): Measurement {
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const collector = new IntervalCollector();
	kernel.log.observe(collector);
	kernel.advance({ untilUs: plan.untilUs });
	const visits = collector.visits.sort((a, b) => a.startedUs - b.startedUs);
	// Discard the warm-up.
	const steadyStateVisits = visits.slice(Math.floor(visits.length / 5));
	const fromUs = (steadyStateVisits[0] as Interval).startedUs;
	const toUs = (steadyStateVisits.at(-1) as Interval).startedUs;
	const busyUs = collector.work.reduce(
		(sum, interval) => sum + Math.max(0, Math.min(toUs, interval.finishedUs) - Math.max(fromUs, interval.startedUs)),
		0,
	);
	const mean = (list: readonly Interval[]): number =>
		list.reduce((sum, { startedUs, finishedUs }) => sum + finishedUs - startedUs, 0) / list.length;
	return {
		load: busyUs / (cores * (toUs - fromUs)),
		sojournUs: mean(steadyStateVisits) - 2 * hops * linkUs,
		workUs: mean(collector.work),
	};
}

/** Measures a balancer with 100 servers and exponential service times with a mean of 1 s. */
function measureBalancer({
	load,
	visitors,
	balancer,
}: {
	readonly load: number;
	readonly visitors: number;
	readonly balancer: { readonly [key: string]: string };
}): Measurement {
	const servers = 100;
	const names = Array.from({ length: servers }, (_, index) => `web-${index + 1}`);
	const web: TinyNode = { services: [{ service: "web-server", config: { meanWork: "1s", queueLimit: 100_000 } }] };
	// Disable load shedding, health checks, timeouts and slow start, leaving only the algorithm.
	const baseConfig = {
		servers: "web-*",
		maxUtilisation: "off",
		healthPeriod: "1h",
		tryTimeout: "1h",
		slowStart: "0us",
	};
	const crowd = { target: "balancer", visitors, ratePerSecond: load * servers, timeout: "1h", start: "1s" };
	const nodes: { readonly [name: string]: TinyNode } = {
		crowd: { services: [{ service: "crowd", config: crowd }] },
		balancer: { services: [{ service: "balancer", config: { ...baseConfig, ...balancer } }] },
		...Object.fromEntries(names.map((name) => [name, web])),
	};
	const links = [{ a: "crowd", b: "balancer" }, ...names.map((b) => ({ a: "balancer", b }))];
	const untilUs = Math.ceil((visitors / (load * servers) + 60) * second);
	return measure(tinyPlan({ nodes, links, physics: { floorUs: linkUs }, untilUs }, registry), {
		seed: 1,
		hops: 2,
		cores: servers,
	});
}

/**
 * Mean sojourn time, in mean service times, with infinitely many servers when each visitor joins the shorter of two
 * random queues.
 * @source Mitzenmacher, IEEE TPDS 12:10 (2001), the supermarket model: sum over i of load^(2^i - 2)
 */
function supermarketSojourn(load: number): number {
	let sum = 0;
	for (let i = 1; i <= 12; i++) sum += load ** (2 ** i - 2);
	return sum;
}

/**
 * Mean wait in an M/M/c queue, in mean service times.
 * @source Erlang (1917), the formula of delay: B by its recursion, C = B / (1 - load (1 - B)), W = C / (c (1 - load))
 */
function erlangWait(cores: number, load: number): number {
	let blocked = 1;
	for (let k = 1; k <= cores; k++) blocked = (cores * load * blocked) / (k + cores * load * blocked);
	return blocked / (1 - load * (1 - blocked)) / (cores * (1 - load));
}

describe("a hundred servers", () => {
	// At 95% load, 100 servers wait about 2% longer than infinitely many (table 1 of the paper).
	test.each([
		[0.5, 0.02],
		[0.7, 0.02],
		[0.9, 0.03],
		[0.95, 0.04],
	])("with two choices at load %d match the supermarket model within %d", (load, tolerance) => {
		const { sojournUs, load: measuredLoad } = measureBalancer({
			load,
			visitors: 30_000,
			balancer: { algorithm: "power-of-two" },
		});
		expect(Math.abs(measuredLoad - load)).toBeLessThan(0.015);
		expect(Math.abs(sojournUs / second / supermarketSojourn(measuredLoad) - 1)).toBeLessThan(tolerance);
	});

	test("with one choice at load 0.7 have more than twice the sojourn time", () => {
		const { sojournUs, load } = measureBalancer({
			load: 0.7,
			visitors: 15_000,
			balancer: { algorithm: "consistent-hash", hashBy: "visitor", loadFactor: "off" },
		});
		expect(sojournUs / second).toBeGreaterThan(2 * supermarketSojourn(load));
	});
});

describe("one server", () => {
	test.each([
		[1, 0.03],
		[2, 0.03],
		[5, 0.03],
		[10, 0.05],
	])("with %i cores at load 0.8 matches Erlang's C formula within %d", (cores, tolerance) => {
		const visitors = 60_000;
		const nodes = {
			crowd: {
				services: [{ service: "crowd", config: { target: "web", visitors, ratePerSecond: 8 * cores, timeout: "1h" } }],
			},
			web: { cores, services: [{ service: "web-server", config: { meanWork: "100ms", queueLimit: 100_000 } }] },
		};
		const untilUs = Math.ceil((visitors / (8 * cores) + 60) * second);
		const { sojournUs, workUs, load } = measure(tinyPlan({ nodes, physics: { floorUs: linkUs }, untilUs }, registry), {
			seed: 1,
			hops: 1,
			cores,
		});
		expect(Math.abs(load - 0.8)).toBeLessThan(0.015);
		expect(Math.abs((sojournUs - workUs) / workUs / erlangWait(cores, load) - 1)).toBeLessThan(tolerance);
	});
});

test("the formulas give the published values", () => {
	// At load 0.8, M/M/1 waits 4 service times and M/M/2 waits 16/9.
	expect(erlangWait(1, 0.8)).toBeCloseTo(4, 9);
	expect(erlangWait(2, 0.8)).toBeCloseTo(16 / 9, 9);
	// Mitzenmacher's table 1, prediction for two choices.
	expect([0.5, 0.7, 0.9, 0.95].map((load) => supermarketSojourn(load).toFixed(4))).toEqual([
		"1.2657",
		"1.6145",
		"2.6141",
		"3.3830",
	]);
});
