import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { emptyCluster } from "../../../test/support/kernel/empty-cluster.ts";
import { runService, type ServiceRun, type ServiceRunOptions } from "../../../test/support/services/service-run.ts";
import type { FactValue } from "../../shared/fact.ts";
import type { ClockModel } from "../../shared/plan/plan.ts";
import { readTimeConfig } from "./config.ts";
import { berkeleyMeanUs, ClockFilter, cristian, ntpSample } from "./estimates.ts";
import { clockSet } from "./fact-names.ts";
import { timeInvariants } from "./invariants.ts";
import { timeSyncDefinition } from "./time-sync.ts";

const minUs = 1_000;
/** True latency in both directions, and the difference `offsetUs` of the clocks. */
const exchanges = fc.record({
	there: fc.integer({ min: minUs, max: 90_000 }),
	back: fc.integer({ min: minUs, max: 90_000 }),
	offsetUs: fc.integer({ min: -5_000_000, max: 5_000_000 }),
});

describe("estimates", () => {
	test("the error of Cristian's algorithm is at most half the round trip minus the minimum latency", async () => {
		await fc.assert(
			fc.property(exchanges, ({ there, back, offsetUs }) => {
				const serverUs = 10_000_000 + there + offsetUs;
				const estimate = cristian(
					{ askedUs: 10_000_000, receivedUs: serverUs, sentUs: serverUs, answeredUs: 10_000_000 + there + back },
					minUs,
				);
				expect(Math.abs(estimate.offsetUs - offsetUs)).toBeLessThanOrEqual(estimate.boundUs);
				expect(estimate.boundUs).toBe(Math.ceil((there + back) / 2) - minUs);
			}),
			{ seed: 1, numRuns: 2_000 },
		);
	});

	test("this error is reached if only one direction was delayed", () => {
		const serverUs = 10_000 + minUs;
		const estimate = cristian(
			{ askedUs: 10_000, receivedUs: serverUs, sentUs: serverUs, answeredUs: 10_000 + minUs + 9_000 },
			minUs,
		);
		expect(Math.abs(estimate.offsetUs)).toBe(estimate.boundUs);
	});

	test("the error of NTP is at most half the delay, without the time at the server", async () => {
		await fc.assert(
			fc.property(exchanges, fc.nat(500_000), ({ there, back, offsetUs }, atServerUs) => {
				const receivedUs = 10_000_000 + there + offsetUs;
				const sentUs = receivedUs + atServerUs;
				const sample = ntpSample({
					askedUs: 10_000_000,
					receivedUs,
					sentUs,
					answeredUs: 10_000_000 + there + atServerUs + back,
				});
				expect(sample.delayUs).toBe(there + back);
				expect(Math.abs(sample.offsetUs - offsetUs)).toBeLessThanOrEqual(sample.boundUs);
			}),
			{ seed: 1, numRuns: 2_000 },
		);
	});

	test("the clock filter uses the fastest of the last eight samples", () => {
		const filter = new ClockFilter();
		const sample = (delayUs: number) => ({ offsetUs: 0, delayUs, boundUs: delayUs / 2, takenUs: 0 });
		expect(filter.add(sample(50)).delayUs).toBe(50);
		expect(filter.add(sample(20)).delayUs).toBe(20);
		for (let count = 0; count < 7; count++) expect(filter.add(sample(90)).delayUs).toBe(20);
		expect(filter.add(sample(91)).delayUs).toBe(90);
	});

	test("Berkeley's mean excludes very wrong clocks and includes the master's", () => {
		expect(berkeleyMeanUs([300, -600], 1_000)).toBe(-100);
		expect(berkeleyMeanUs([300, -600, 90_000_000], 1_000)).toBe(-100);
		expect(berkeleyMeanUs([], 1_000)).toBe(0);
	});
});

test("a bound allows for the drift of clocks during the round trip, and for no more", () => {
	const judge = (wrongUs: number): string | null | undefined => {
		const set: FactValue<typeof clockSet> = {
			timeUs: wrongUs,
			boundUs: 29_474,
			limitUs: 0,
			isSettled: false,
			correctionUs: 0,
			roundTripUs: 68_948,
			minDelayUs: 5_000,
		};
		return timeInvariants[0]?.start(emptyCluster).onFact({ node: "n2", name: clockSet, value: set, atUs: 0 });
	};
	expect([judge(29_480), judge(29_511)]).toEqual([null, null]);
	expect(judge(29_512)).toContain("its bound was 29.474ms");
});

const seeds = [1, 2, 3, 4, 5];
const offset = (offsetUs: number, driftPpm: number): { clock: ClockModel } => ({
	clock: { kind: "linear", offsetUs, driftPpm },
});
const nodes = { n2: offset(3_000_000, 50), n3: offset(-2_000_000, -100), n4: offset(250_000, 20) };
const jittery = { floorUs: 5_000, jitter: { kind: "exponential", meanUs: 15_000 } } as const;

function run(options: Partial<ServiceRunOptions>): ServiceRun {
	return runService({
		definition: timeSyncDefinition,
		count: 4,
		nodes,
		physics: jittery,
		untilUs: 30_000_000,
		...options,
	});
}

/** How wrong a member's clock was when it was last set. */
function lastErrorUs(result: ServiceRun, node: string): number {
	const last = result.facts(clockSet, node).at(-1);
	if (last === undefined) throw new Error(`${node} never set its clock`);
	return last.body.timeUs - last.atUs;
}

describe("with varying latency", () => {
	test.each(["cristian", "ntp"])("%s: the error of each clock is within its bound", (algorithm) => {
		for (const seed of seeds) {
			const result = run({ seed, config: { algorithm, minDelay: "5ms", limit: "200ms" } });
			expect(result.exceptions).toEqual([]);
			expect(result.facts(clockSet).length).toBeGreaterThan(10);
			expect(result.violationOf("time.boundKept")).toBeNull();
			expect(result.violationOf("time.skewLimited")).toBeNull();
		}
	});

	test("a wrong clock of the server is followed, within the bound", () => {
		const result = run({ nodes: { ...nodes, n1: { clock: { kind: "perfect", offsetUs: 7_000_000 } } } });
		expect(result.violationOf("time.boundKept")).toBeNull();
		expect(Math.abs(lastErrorUs(result, "n3") - 7_000_000)).toBeLessThan(100_000);
	});

	test("Berkeley: clocks approach their mean, without the very wrong one", () => {
		for (const seed of seeds) {
			const sane = { n2: offset(400_000, 50), n3: offset(-300_000, -100), n4: offset(3_600_000_000, 0) };
			const result = run({ seed, nodes: sane, config: { algorithm: "berkeley", limit: "60ms" } });
			expect(result.violationOf("time.skewLimited")).toBeNull();
			expect(Math.abs(lastErrorUs(result, "n4"))).toBeLessThan(500_000);
		}
	});

	test.each([
		["a period that is shorter than a round", { period: "20ms" }, 0],
		["duplicated corrections", { period: "200ms" }, 1],
	])("Berkeley keeps the clocks together with %s", (_, config, duplicateRatio) => {
		const result = runService({
			definition: timeSyncDefinition,
			count: 4,
			nodes: { n2: nodes.n2 },
			config: { algorithm: "berkeley", settle: "1s", tolerance: "10s", ...config },
			physics: { floorUs: 20_000, duplicateRatio },
			untilUs: 2_000_000,
		});
		expect([result.exceptions, result.violationOf("time.skewLimited")]).toEqual([[], null]);
	});

	test("Berkeley needs 3(N-1) messages per round, Cristian 2 per reading", () => {
		const berkeley = run({ config: { algorithm: "berkeley", timeout: "900ms" }, untilUs: 10_900_000 });
		expect(berkeley.sent("time.ask").length + berkeley.sent("time.adjust").length).toBe(10 * 3 * 3);
		const single = run({ count: 2, nodes: {}, untilUs: 10_900_000 });
		expect(single.sent("time.ask")).toHaveLength(10 * 2);
	});
});

describe("each rule is needed", () => {
	test("ignoring the latency violates the bound", () => {
		for (const seed of seeds)
			expect(
				run({ seed, config: { minDelay: "5ms", mistake: "ignore-travel" } }).violationOf("time.boundKept"),
			).not.toBeNull();
	});

	test("a wrong minimum latency violates the bound", () => {
		for (const seed of seeds)
			expect(run({ seed, config: { minDelay: "14ms" } }).violationOf("time.boundKept")).not.toBeNull();
	});

	test("without the filter, clocks change more", () => {
		const limits = { algorithm: "ntp", limit: "25ms", settle: "10s" };
		for (const seed of seeds) {
			expect(run({ seed, config: { ...limits, mistake: "no-filter" } }).violationOf("time.skewLimited")).not.toBeNull();
			expect(run({ seed, config: limits }).violationOf("time.skewLimited")).toBeNull();
		}
	});

	test("without the tolerance, one very wrong clock changes all others", () => {
		const mad = { n4: offset(3_600_000_000, 0) };
		const result = run({ nodes: mad, config: { algorithm: "berkeley", mistake: "no-tolerance" } });
		expect(lastErrorUs(result, "n2")).toBeGreaterThan(500_000_000);
	});
});

test("an invalid configuration is refused with what was expected", () => {
	expect(() => readTimeConfig({ algorithm: "ptp" })).toThrow(
		"time-sync: algorithm must be one of cristian, berkeley, ntp",
	);
});

describe("NTP uses the best of the last eight samples", () => {
	const ntp = (options: Partial<ServiceRunOptions>): ServiceRun => run({ config: { algorithm: "ntp" }, ...options });

	test.each(["n2", "n1"])("so a jump of the clock of %s is followed at the next synchronisation", (node) => {
		for (const seed of seeds) {
			const result = ntp({ seed, story: [[4_500_000, `clock ${node} +1h`]], untilUs: 5_500_000 });
			expect(Math.abs(lastErrorUs(result, "n2") - (node === "n1" ? 3_600_000_000 : 0))).toBeLessThan(100_000);
			expect(result.facts(clockSet, "n2").at(-1)?.atUs).toBeGreaterThan(5_000_000);
			expect(result.violationOf("time.boundKept")).toBeNull();
		}
	});

	test("so the next best one is used when the best one expires", () => {
		for (const seed of seeds) {
			const timesUs = ntp({ seed, untilUs: 60_000_000 })
				.facts(clockSet, "n2")
				.map(({ atUs }) => atUs);
			expect(Math.max(...timesUs.slice(1).map((atUs, index) => atUs - (timesUs[index] as number)))).toBeLessThan(
				8_500_000,
			);
		}
	});
});
