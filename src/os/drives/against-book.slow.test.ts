/** Compares the lost data, for many drives and seeds, with the expected results. */
import { expect, test } from "vitest";
import {
	expectedLostTogether,
	lossProbability,
	lossTogether,
	meanYearsToLossOfTwo,
} from "../../../test/support/services/drive-formulas.ts";
import { DriveRun, dayUs } from "../../../test/support/services/drive-run.ts";
import { type CodeName, codes } from "./redundancy.ts";

const yearUs = 365 * dayUs;

test("one copy: all stripes on failed drives are lost", () => {
	const story: [number, string][] = [
		[2 * dayUs, "fail drive m2 1"],
		[3 * dayUs, "fail drive m4 3"],
		[3 * dayUs, "fail drive m4 0"],
	];
	const before = new DriveRun({ copies: "1", untilUs: dayUs }).catalogues();
	const dead = before.filter(
		({ machine, drive }) => (machine === "m2" && drive === 1) || (machine === "m4" && (drive === 3 || drive === 0)),
	);
	const units = dead.reduce((sum, drive) => sum + drive.units.size, 0);
	expect(units).toBeGreaterThan(5);
	expect(new DriveRun({ copies: "1", story }).coordinatorState.stripesLost).toBe(units);
});

/**
 * Failures are reported with the next heartbeat, half a period later on average; the transfer takes a second. There are
 * few units per drive, because a request to a failed drive detects the failure earlier, which the Markov chain does not
 * include: for 100 seeds, two copies lose 1.01 times the expected data, three copies 0.84 times.
 */
function lossesIn({
	copies,
	heartbeatDays,
	seeds,
}: {
	copies: "2" | "3" | "6+3";
	heartbeatDays: number;
	seeds: number;
}) {
	const years = 0.5;
	let lost = 0;
	let stripes = 0;
	for (let seed = 1; seed <= seeds; seed++) {
		const run = new DriveRun({
			copies,
			machines: 120,
			drives: 30,
			annualFailures: 1,
			untilUs: years * yearUs,
			seed,
			coordinator: { unitsPerDrive: 1, patience: `${heartbeatDays * 3}d`, sample: "30d" },
			node: { heartbeat: `${heartbeatDays}d`, report: "1000d", unitGigabytes: 1, repairMegabytesPerSecond: 1_000 },
		});
		lost += run.actualCounts().lost;
		stripes += run.coordinatorState.stripes as number;
	}
	const chance = lossProbability(
		{ ...codes[copies], failuresPerYear: 1, repairsPerYear: 365 / (heartbeatDays / 2) },
		years,
	);
	return { lost, expected: stripes * chance };
}

test("two copies: the loss agrees with the Markov chain, within 25 %", () => {
	const { lost, expected } = lossesIn({ copies: "2", heartbeatDays: 8, seeds: 6 });
	expect(expected).toBeGreaterThan(100);
	expect(Math.abs(lost / expected - 1)).toBeLessThan(0.25);
});

test("three copies: the loss agrees with the Markov chain, within a third", () => {
	const { lost, expected } = lossesIn({ copies: "3", heartbeatDays: 36, seeds: 20 });
	expect(expected).toBeGreaterThan(40);
	expect(Math.abs(lost / expected - 1)).toBeLessThan(0.34);
});

test("6+3 without repair: the loss agrees with the probability for nine drives, within 25 %", () => {
	let lost = 0;
	let stripes = 0;
	for (let seed = 1; seed <= 3; seed++) {
		const run = new DriveRun({
			...{ copies: "6+3", machines: 60, drives: 30, annualFailures: 0.5, untilUs: yearUs / 2, seed },
			coordinator: { unitsPerDrive: 1, repair: "off", sample: "30d" },
			node: { heartbeat: "10d", report: "1000d" },
		});
		lost += run.actualCounts().lost;
		stripes += run.coordinatorState.stripes as number;
	}
	const expected = expectedLostTogether({ stripes, ...codes["6+3"], part: 1 - Math.exp(-0.25) });
	expect(expected).toBeGreaterThan(60);
	expect(Math.abs(lost / expected - 1)).toBeLessThan(0.25);
});

/**
 * Each repair sends requests to six drives, so failures are detected early, and less is lost than with the Markov
 * chain.
 */
test("6+3 with repair: some stripes are lost, but no more than with the Markov chain", () => {
	const { lost, expected } = lossesIn({ copies: "6+3", heartbeatDays: 36, seeds: 3 });
	expect(lost).toBeGreaterThan(0);
	expect(lost).toBeLessThan(expected);
});

/** A power failure of all nodes, after which each drive has failed with the same probability. */
function powerCut({
	copies,
	placement,
	part,
	seeds,
}: {
	copies: CodeName;
	placement: string;
	part: number;
	seeds: number;
}) {
	const story: [number, string][] = [
		[2 * dayUs, "crash m*"],
		[2.1 * dayUs, "restart m*"],
	];
	const lost = Array.from({ length: seeds }, (_, seed) => {
		const run = new DriveRun({
			...{ copies, machines: 18, drives: 10, startFailureRatio: part, untilUs: 6 * dayUs, seed: seed + 1, story },
			coordinator: { unitsPerDrive: 4, placement, permutations: 1, repair: "off" },
		});
		expect(run.coordinatorState.stripesLost, `seed ${seed + 1}`).toBe(run.actualCounts().lost);
		return {
			lost: run.actualCounts().lost,
			stripes: run.coordinatorState.stripes as number,
			sets: run.coordinatorState.sets as number,
		};
	});
	const { stripes, sets } = lost[0] as (typeof lost)[number];
	return {
		mean: lost.reduce((sum, run) => sum + run.lost, 0) / seeds,
		often: lost.filter((run) => run.lost > 0).length / seeds,
		stripes,
		sets,
	};
}

test.each([
	["2", "random", 0.1],
	["3", "random", 0.2],
	["6+3", "random", 0.2],
	["3", "copysets", 0.2],
] as const)(
	"a power failure loses the expected number of stripes with %s, %s, if one drive in %d fails: within a third",
	(copies, placement, part) => {
		const { mean, stripes } = powerCut({ copies, placement, part, seeds: 40 });
		const expected = expectedLostTogether({ stripes, ...codes[copies], part });
		expect(expected).toBeGreaterThan(1);
		expect(Math.abs(mean / expected - 1)).toBeLessThan(0.34);
	},
);

test("a power failure loses data rarely with copysets and often with random placement, with the expected probabilities", () => {
	const random = powerCut({ copies: "3", placement: "random", part: 0.1, seeds: 60 });
	const copysets = powerCut({ copies: "3", placement: "copysets", part: 0.1, seeds: 60 });
	// 240 stripes or 60 sets with 0.1^3 each: 21 % and 6 %, within three standard deviations for 60 tries.
	expect([random.stripes, copysets.sets]).toEqual([240, 60]);
	expect(Math.abs(random.often - lossTogether(240, 3, 0.1))).toBeLessThan(0.16);
	expect(Math.abs(copysets.often - lossTogether(60, 3, 0.1))).toBeLessThan(0.092);
	expect(copysets.often).toBeLessThan(random.often);
});

test("the Markov chain agrees with its closed form: 1 / (mean time to a loss)", () => {
	const stripe = { units: 2, needed: 1, failuresPerYear: 0.1, repairsPerYear: 50 };
	expect(lossProbability(stripe, 1) / (1 / meanYearsToLossOfTwo(0.1, 50))).toBeGreaterThan(0.96);
	expect(lossProbability(stripe, 1) / (1 / meanYearsToLossOfTwo(0.1, 50))).toBeLessThan(1.01);
	expect(lossProbability({ units: 1, needed: 1, failuresPerYear: 0.5, repairsPerYear: 50 }, 1)).toBeCloseTo(
		1 - Math.exp(-0.5),
		3,
	);
});
