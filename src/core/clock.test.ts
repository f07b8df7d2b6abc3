import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { ClockModel } from "../shared/plan/plan.ts";
import { usMax } from "../shared/units.ts";
import { NodeClock } from "./clock.ts";
import { Philox } from "./random.ts";

const million = 1_000_000;
const centuryUs = 3_155_760_000 * million;

function createClock(model: ClockModel, bootUs = 0, seed = 1): NodeClock {
	return new NodeClock(model, 0, new Philox(seed), { atUs: bootUs, state: null });
}

describe("models", () => {
	test("a perfect clock follows simulation time: mono from boot, wall plus its offset", () => {
		const clock = createClock({ kind: "perfect", offsetUs: 500 }, 1_000);
		expect([clock.monoUs(1_000), clock.wallUs(1_000)]).toEqual([0, 1_500]);
		expect([clock.monoUs(3_000), clock.wallUs(3_000)]).toEqual([2_000, 3_500]);
		expect(clock.simulationUsAtMono(2_000)).toBe(3_000);
		expect(clock.nextChangeUs(3_000)).toBe(Number.POSITIVE_INFINITY);
	});

	test("a linear clock drifts from time 0 on the wall clock and from boot on the monotonic clock", () => {
		const clock = createClock({ kind: "linear", offsetUs: 0, driftPpm: 200 }, 10 * million);
		expect(clock.wallUs(10 * million)).toBe(10_002_000);
		expect(clock.monoUs(11 * million)).toBe(1_000_200);
	});

	test("timer deadlines are exact on a nearly stopped clock", () => {
		const clock = createClock({ kind: "linear", offsetUs: 0, driftPpm: -999_999 });
		expect(clock.monoUs(5 * million - 1)).toBe(4);
		expect(clock.simulationUsAtMono(5)).toBe(5 * million);
		expect(clock.simulationUsAtMono(usMax)).toBe(Number.POSITIVE_INFINITY);
	});

	test("a periodic clock has zero skew after each period and maximum skew at half a period", () => {
		const clock = createClock({ kind: "periodic", offsetUs: 0, amplitudePpm: 1_600, periodUs: 32 * million });
		// Half a period at an average of half the amplitude.
		expect(clock.wallUs(16 * million)).toBe(16 * million + 12_800);
		expect(clock.wallUs(32 * million)).toBe(32 * million);
		expect(clock.wallUs(48 * million)).toBe(48 * million + 12_800);
		expect(clock.nextChangeUs(48 * million)).toBe(49 * million);
	});

	test("a step model moves the wall clock at its time and leaves mono unchanged", () => {
		const clock = createClock({ kind: "step", offsetUs: 0, stepUs: -300, atUs: 1_000 });
		expect([clock.wallUs(999), clock.wallUs(1_000), clock.monoUs(1_000)]).toEqual([999, 700, 1_000]);
	});

	test("a strobe model toggles its offset every period", () => {
		const clock = createClock({ kind: "strobe", offsetUs: 0, amplitudeUs: 50, periodUs: 100 });
		expect([0, 99, 100, 199, 200, 300].map((atUs) => clock.wallUs(atUs) - atUs)).toEqual([0, 0, 50, 50, 0, 50]);
	});

	test("a random walk starts at zero, changes by at most one step per period and stays within its limit", () => {
		const clock = createClock({ kind: "randomWalk", offsetUs: 0, stepPpm: 30, limitPpm: 100, periodUs: million });
		const readings = Array.from({ length: 5_001 }, (_, second) => clock.monoUs(second * million) as number);
		const drifts = readings.slice(1).map((reading, i) => reading - (readings[i] as number) - million);
		expect(drifts[0]).toBe(0);
		for (let i = 1; i < drifts.length; i++)
			expect(Math.abs((drifts[i] as number) - (drifts[i - 1] as number))).toBeLessThanOrEqual(30);
		expect(Math.max(...drifts)).toBe(100);
		expect(Math.min(...drifts)).toBe(-100);
	});

	test("a random walk depends on the node and the seed", () => {
		const model: ClockModel = { kind: "randomWalk", offsetUs: 0, stepPpm: 50, limitPpm: 500, periodUs: million };
		const readWallUs = (node: number, seed: number): number =>
			new NodeClock(model, node, new Philox(seed), { atUs: 0, state: null }).wallUs(1_000 * million);
		expect(readWallUs(1, 1)).toBe(readWallUs(1, 1));
		expect(readWallUs(1, 1)).not.toBe(readWallUs(2, 1));
		expect(readWallUs(1, 1)).not.toBe(readWallUs(1, 2));
	});

	test.each<ClockModel>([
		{ kind: "linear", offsetUs: 0, driftPpm: -1_000_000 },
		{ kind: "linear", offsetUs: 0, driftPpm: 1_000_001 },
		{ kind: "linear", offsetUs: 0, driftPpm: 0.5 },
		{ kind: "periodic", offsetUs: 0, amplitudePpm: 1_000_000, periodUs: 100 },
		{ kind: "periodic", offsetUs: 0, amplitudePpm: 1, periodUs: 0 },
		{ kind: "randomWalk", offsetUs: 0, stepPpm: 1, limitPpm: 1_000_000, periodUs: 1 },
		{ kind: "randomWalk", offsetUs: 0, stepPpm: -1, limitPpm: 1, periodUs: 1 },
		{ kind: "strobe", offsetUs: 0, amplitudeUs: 1, periodUs: 0 },
	])("rejects the invalid model %j", (model) => {
		expect(() => createClock(model)).toThrow("invariant");
	});
});

describe("commands and reboots", () => {
	test("a step command moves the wall clock but not mono", () => {
		const clock = createClock({ kind: "perfect", offsetUs: 0 });
		clock.step(2 * million);
		clock.step(-500);
		expect([clock.wallUs(1_000), clock.monoUs(1_000)]).toEqual([2_000_500, 1_000]);
	});

	test("setDrift replaces the model's drift without a jump", () => {
		const clock = createClock({ kind: "linear", offsetUs: 0, driftPpm: 1_000 });
		clock.setDrift(-500_000, 10 * million);
		expect(clock.monoUs(10 * million)).toBe(10_010_000);
		expect(clock.monoUs(12 * million)).toBe(11_010_000);
		expect(clock.simulationUsAtMono(11_010_000)).toBe(12 * million);
		clock.setDrift(0, 12 * million);
		expect(clock.monoUs(13 * million)).toBe(12_010_000);
	});

	test("setDrift overrides all later segments of the model", () => {
		for (const model of [
			{ kind: "periodic", offsetUs: 0, amplitudePpm: 5_000, periodUs: million },
			{ kind: "randomWalk", offsetUs: 0, stepPpm: 5_000, limitPpm: 50_000, periodUs: million },
		] as const) {
			const clock = createClock(model);
			clock.setDrift(100, 0);
			expect(clock.nextChangeUs(0)).toBe(Number.POSITIVE_INFINITY);
			expect(clock.monoUs(50 * million)).toBe(50_005_000);
		}
	});

	test("the wall clock continues across a reboot and mono restarts at 0", () => {
		const model: ClockModel = { kind: "randomWalk", offsetUs: 77, stepPpm: 500, limitPpm: 5_000, periodUs: 300_000 };
		const philox = new Philox(3);
		const first = new NodeClock(model, 4, philox, { atUs: 0, state: null });
		const reference = new NodeClock(model, 4, philox, { atUs: 0, state: null });
		for (const clock of [first, reference]) clock.step(1_234);
		const second = new NodeClock(model, 4, philox, { atUs: 7_654_321, state: first.state(5_000_000) });
		expect(second.monoUs(7_654_321)).toBe(0);
		expect(second.wallUs(9_999_999)).toBe(reference.wallUs(9_999_999));
		for (const clock of [second, reference]) clock.setDrift(-123, 10_000_001);
		const third = new NodeClock(model, 4, philox, { atUs: 20_000_000, state: second.state(15_000_000) });
		expect(third.wallUs(33_333_333)).toBe(reference.wallUs(33_333_333));
	});

	test("reading before the last drift change throws", () => {
		const clock = createClock({ kind: "perfect", offsetUs: 0 });
		clock.setDrift(5, 1_000);
		expect(() => clock.monoUs(999)).toThrow("back in time");
	});
});

describe("very long runs", () => {
	test("285 years of drift are exact to the microsecond", () => {
		for (const driftPpm of [-999_999, -7, -1]) {
			const clock = createClock({ kind: "linear", offsetUs: 0, driftPpm });
			const expected = (BigInt(usMax) * BigInt(million + driftPpm)) / BigInt(million);
			expect(BigInt(clock.monoUs(usMax))).toBe(expected);
		}
	});

	test.each<ClockModel>([
		{ kind: "perfect", offsetUs: 0 },
		{ kind: "linear", offsetUs: 0, driftPpm: 7 },
		{ kind: "linear", offsetUs: 0, driftPpm: -7 },
		{ kind: "periodic", offsetUs: 0, amplitudePpm: 7, periodUs: million },
		{ kind: "randomWalk", offsetUs: 0, stepPpm: 1, limitPpm: 7, periodUs: million },
	])("%j returns Infinity for readings beyond usMax", (model) => {
		const clock = createClock(model, 5 * million);
		expect(clock.simulationUsAtMono(usMax)).toBe(Number.POSITIVE_INFINITY);
		expect(clock.simulationUsAtMono(Number.POSITIVE_INFINITY)).toBe(Number.POSITIVE_INFINITY);
	});

	test("a distant deadline on a slow clock is exact up to usMax and Infinity beyond it", () => {
		const clock = createClock({ kind: "perfect", offsetUs: 0 });
		clock.setDrift(-500_000, usMax - 4 * million - 1);
		const monoUs = usMax - 4 * million - 1;
		expect(clock.simulationUsAtMono(monoUs + 2 * million)).toBe(usMax - 1);
		expect(clock.simulationUsAtMono(monoUs + 2 * million + 1)).toBe(Number.POSITIVE_INFINITY);
	});

	test("a periodic clock resolves deadlines just below usMax", () => {
		const clock = createClock({ kind: "periodic", offsetUs: 0, amplitudePpm: 1_600, periodUs: 32 * million });
		const lastUs = clock.simulationUsAtMono(usMax - 20_000);
		expect(lastUs).toBeLessThanOrEqual(usMax);
		expect(clock.monoUs(lastUs)).toBe(usMax - 20_000);
	});

	test("a periodic clock skips centuries quickly and exactly", () => {
		const clock = createClock({ kind: "periodic", offsetUs: 0, amplitudePpm: 1_600, periodUs: 32 * million });
		const periodBoundaryUs = Math.floor((2 * centuryUs) / (32 * million)) * 32 * million;
		expect(clock.wallUs(periodBoundaryUs)).toBe(periodBoundaryUs);
		expect(clock.wallUs(periodBoundaryUs + 16 * million)).toBe(periodBoundaryUs + 16 * million + 12_800);
		expect(clock.simulationUsAtMono(periodBoundaryUs + centuryUs)).toBeGreaterThan(periodBoundaryUs);
	});

	test("a random walk returns an earlier retry time when the look-ahead limit is reached", () => {
		const clock = createClock({ kind: "randomWalk", offsetUs: 0, stepPpm: 10, limitPpm: 1_000, periodUs: 1_000 });
		const retryAtUs = clock.simulationUsAtMono(1_200 * million);
		expect(retryAtUs).toBeGreaterThan(900 * million);
		expect(clock.monoUs(retryAtUs)).toBeLessThan(1_200 * million);
		const exactUs = clock.simulationUsAtMono(1_200 * million);
		expect(clock.monoUs(exactUs - 1)).toBe(1_200 * million - 1);
		expect(clock.monoUs(exactUs)).toBe(1_200 * million);
	});
});

const driftPpm = fc.oneof(
	fc.integer({ min: -999_999, max: 1_000_000 }),
	fc.integer({ min: -300, max: 300 }),
	fc.constantFrom(-999_999, -1, 0, 1),
);
const periodUs = fc.oneof(fc.integer({ min: 1, max: 100 }), fc.integer({ min: 1_000, max: 10 * million }));

const model: fc.Arbitrary<ClockModel> = fc
	.tuple(
		fc.integer({ min: -million, max: million }),
		fc.oneof(
			fc.constant({ kind: "perfect" as const }),
			driftPpm.map((ppm) => ({ kind: "linear" as const, driftPpm: ppm })),
			fc.record({
				kind: fc.constant("periodic" as const),
				amplitudePpm: fc.integer({ min: -999_999, max: 999_999 }),
				periodUs,
			}),
			fc.record({
				kind: fc.constant("step" as const),
				stepUs: fc.integer({ min: -million, max: million }),
				atUs: fc.nat(5 * million),
			}),
			fc.record({
				kind: fc.constant("strobe" as const),
				amplitudeUs: fc.integer({ min: -million, max: million }),
				periodUs,
			}),
			fc.record({
				kind: fc.constant("randomWalk" as const),
				stepPpm: fc.nat(400_000),
				limitPpm: fc.nat(999_999),
				periodUs: fc.integer({ min: 5_000, max: 3 * million }),
			}),
		),
	)
	.map(([offsetUs, rest]) => ({ offsetUs, ...rest }));

/** Non-decreasing times, with gaps from 0 to seconds. */
const sortedTimes = fc
	.array(fc.oneof(fc.nat(3), fc.nat(50_000), fc.nat(2 * million)), { minLength: 2, maxLength: 30 })
	.map((gaps) => {
		let atUs = 0;
		return gaps.map((gap) => {
			atUs += gap;
			return atUs;
		});
	});

const driftOverrideArbitrary = fc.option(fc.tuple(fc.nat(29), driftPpm), { nil: null });

/** Reference oscillator: sums every segment with bigints. */
function referenceOscillator(
	atUs: number,
	driftAt: (segmentStartUs: number) => { ppm: number; endUs: number },
): bigint {
	let millionths = 0n;
	let startUs = 0;
	while (startUs < atUs) {
		const { ppm, endUs } = driftAt(startUs);
		const untilUs = Math.min(endUs, atUs);
		millionths += BigInt(untilUs - startUs) * BigInt(million + ppm);
		startUs = untilUs;
	}
	return millionths / BigInt(million);
}

describe("properties", () => {
	test("mono never decreases, and wall minus mono changes only at steps", () => {
		fc.assert(
			fc.property(model, sortedTimes, driftOverrideArbitrary, (anyModel, times, driftOverride) => {
				const clock = createClock(anyModel, times[0]);
				let previous = { monoUs: 0, gapUs: null as number | null };
				const stepAt = (atUs: number): number => {
					if (anyModel.kind === "step") return atUs >= anyModel.atUs ? anyModel.stepUs : 0;
					if (anyModel.kind === "strobe")
						return Math.floor(atUs / anyModel.periodUs) % 2 === 1 ? anyModel.amplitudeUs : 0;
					return 0;
				};
				times.forEach((atUs, index) => {
					if (driftOverride !== null && driftOverride[0] === index) clock.setDrift(driftOverride[1], atUs);
					const monoUs = clock.monoUs(atUs);
					const gapUs = clock.wallUs(atUs) - monoUs - stepAt(atUs);
					expect(monoUs).toBeGreaterThanOrEqual(previous.monoUs);
					if (previous.gapUs !== null) expect(gapUs).toBe(previous.gapUs);
					previous = { monoUs, gapUs };
				});
			}),
			{ seed: 5, numRuns: 500 },
		);
	});

	test("simulationUsAtMono returns the earliest time at which mono reaches the target, without side effects", () => {
		fc.assert(
			fc.property(
				model,
				sortedTimes,
				driftOverrideArbitrary,
				fc.nat(5 * million),
				(anyModel, times, driftOverride, aheadUs) => {
					const createTestClock = (): NodeClock => createClock(anyModel, times[0]);
					const clock = createTestClock();
					const referenceClock = createTestClock();
					times.forEach((atUs, index) => {
						if (driftOverride !== null && driftOverride[0] === index)
							for (const target of [clock, referenceClock]) target.setDrift(driftOverride[1], atUs);
						const nowMonoUs = clock.monoUs(atUs);
						const targetUs = nowMonoUs + 1 + (aheadUs % (index * 50_000 + 1));
						const reachedUs = clock.simulationUsAtMono(targetUs);
						if (index === times.length - 1 && reachedUs !== Number.POSITIVE_INFINITY) {
							expect(reachedUs).toBeGreaterThan(atUs);
							expect(clock.monoUs(reachedUs - 1)).toBeLessThan(targetUs);
							expect(clock.monoUs(reachedUs)).toBeGreaterThanOrEqual(targetUs);
						} else expect(clock.monoUs(atUs)).toBe(referenceClock.monoUs(atUs));
					});
				},
			),
			{ seed: 6, numRuns: 500 },
		);
	});

	test("a reading is the exact sum of its segments, regardless of intermediate reads", () => {
		fc.assert(
			fc.property(fc.integer({ min: -999_999, max: 999_999 }), periodUs, sortedTimes, (amplitudePpm, period, times) => {
				const anyModel: ClockModel = { kind: "periodic", offsetUs: 0, amplitudePpm, periodUs: period };
				const lastUs = (times.at(-1) as number) % 30_000;
				// A separate clock supplies the drift segments.
				const segmentSource = createClock(anyModel);
				const driftAt = (atUs: number): { ppm: number; endUs: number } => ({
					ppm: segmentSource.state(atUs).segment.driftPpm,
					endUs: segmentSource.nextChangeUs(atUs),
				});
				const expected = referenceOscillator(lastUs, driftAt);
				const direct = createClock(anyModel);
				expect(BigInt(direct.wallUs(lastUs))).toBe(expected);
				const stepwise = createClock(anyModel);
				for (const atUs of times) if (atUs < lastUs) stepwise.wallUs(atUs);
				expect(BigInt(stepwise.wallUs(lastUs))).toBe(expected);
			}),
			{ seed: 7, numRuns: 60 },
		);
	});

	test("skipping whole periods agrees with stepping through them", () => {
		fc.assert(
			fc.property(
				fc.integer({ min: -999_999, max: 999_999 }),
				fc.integer({ min: 1, max: 3_000 }),
				fc.nat(100_000),
				fc.nat(10_000),
				(amplitudePpm, period, distanceUs, startUs) => {
					const anyModel: ClockModel = { kind: "periodic", offsetUs: 0, amplitudePpm, periodUs: period };
					const skippingClock = createClock(anyModel, startUs);
					const steppingClock = createClock(anyModel, startUs);
					for (let atUs = startUs; atUs < startUs + distanceUs; atUs += Math.max(1, Math.floor(period / 3)))
						steppingClock.monoUs(atUs);
					expect(skippingClock.monoUs(startUs + distanceUs)).toBe(steppingClock.monoUs(startUs + distanceUs));
					expect(skippingClock.state(startUs + distanceUs)).toEqual(steppingClock.state(startUs + distanceUs));
				},
			),
			{ seed: 8, numRuns: 50 },
		);
	});

	test("nextChangeUs is the start of the next segment", () => {
		fc.assert(
			fc.property(model, sortedTimes, (anyModel, times) => {
				const clock = createClock(anyModel);
				for (const atUs of times) {
					const endUs = clock.nextChangeUs(atUs);
					expect(endUs).toBeGreaterThan(atUs);
					if (endUs === Number.POSITIVE_INFINITY) continue;
					const { segment } = clock.state(Math.max(atUs, endUs - 1));
					expect(clock.state(endUs).segment.index).toBeGreaterThan(segment.index);
					return;
				}
			}),
			{ seed: 9, numRuns: 200 },
		);
	});
});
