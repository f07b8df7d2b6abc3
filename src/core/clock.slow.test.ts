/** Properties of the clock under random models and commands. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { ClockModel } from "../shared/plan/plan.ts";
import { NodeClock } from "./clock.ts";
import { Philox } from "./random.ts";

const million = 1_000_000;

function createClock(model: ClockModel, bootUs = 0, seed = 1): NodeClock {
	return new NodeClock(model, 0, new Philox(seed), { atUs: bootUs, state: null });
}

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
	test("mono never decreases, and wall minus mono changes only at steps", async () => {
		await fc.assert(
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

	test("simulationUsAtMono returns the earliest time at which mono reaches the target, without side effects", async () => {
		await fc.assert(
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

	test("a reading is the exact sum of its segments, regardless of intermediate reads", async () => {
		await fc.assert(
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

	test("skipping whole periods agrees with stepping through them", async () => {
		await fc.assert(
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

	test("nextChangeUs is the start of the next segment", async () => {
		await fc.assert(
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
