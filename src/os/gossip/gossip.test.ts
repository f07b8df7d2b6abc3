import { describe, expect, test } from "vitest";
import { runService, type ServiceRun, type ServiceRunOptions } from "../../../test/support/services/service-run.ts";
import { Philox, purposes, wordToIntBelow } from "../../core/random.ts";
import { readGossipConfig } from "./config.ts";
import { expectedSpread, lnOf, pushRounds } from "./formulas.ts";
import { gossipDefinition } from "./gossip.ts";
import { type GossipMode, Spreader } from "./spreading.ts";

/** Members that all call each other at the same time in each round. */
function spread(members: number, mode: GossipMode, philox: Philox, interest = 0) {
	const all = Array.from({ length: members }, () => new Spreader({ mode, interest }));
	all[0]?.learn();
	let draws = 0;
	let told = 0;
	let round = 0;
	/** The round in which the last member learned the rumour. */
	let lastRound = 0;
	let knowing = 1;
	const isOver = (): boolean => (interest === 0 ? knowing === members : !all.some(({ isInterested }) => isInterested));
	for (; round < 200 && !isOver(); round++) {
		// All members call before any call is answered.
		const calls = all.map((member) => member.call());
		for (const [me, kind] of calls.entries()) {
			if (kind === null) continue;
			if (kind === "rumour") told++;
			philox.draw(purposes.program, me, ++draws, members);
			const other = (me + 1 + wordToIntBelow(philox.w0, members - 1)) % members;
			const answer = all[other]?.receive(kind) ?? null;
			if (answer !== null) all[me]?.receive(answer);
		}
		const knowingNow = all.filter(({ knows }) => knows).length;
		if (knowingNow > knowing) lastRound = round + 1;
		knowing = knowingNow;
	}
	return { rounds: round, knowing, told, lastRound };
}

function meanRounds(members: number, mode: GossipMode, runs: number): number {
	let sum = 0;
	for (let seed = 1; seed <= runs; seed++) {
		const { rounds, knowing } = spread(members, mode, new Philox(seed));
		expect(knowing).toBe(members);
		sum += rounds;
	}
	return sum / runs;
}

/** @source Demers and others (1987), 1.3 (push and pull) and 1.4 (feedback and counter) */
describe("a call between two members", () => {
	/** @returns whether each of them knows the rumour afterwards, and the messages in order */
	function call(mode: GossipMode, callerKnows: boolean, calledKnows: boolean) {
		const [caller, called] = [callerKnows, calledKnows].map((knows) => {
			const member = new Spreader({ mode, interest: 0 });
			if (knows) member.learn();
			return member;
		}) as [Spreader, Spreader];
		const said = caller.call();
		called.call();
		const answer = said === null ? null : called.receive(said);
		if (answer !== null) caller.receive(answer);
		return [caller.knows, called.knows, said, answer];
	}

	test("push: only a member that knows the rumour calls, and sends it", () => {
		expect(call("push", true, false)).toEqual([true, true, "rumour", null]);
		expect(call("push", false, true)).toEqual([false, true, null, null]);
	});

	test("pull: only a member that does not know the rumour calls, and receives it", () => {
		expect(call("pull", true, false)).toEqual([true, false, null, null]);
		expect(call("pull", false, true)).toEqual([true, true, "question", "rumour"]);
		expect(call("pull", false, false)).toEqual([false, false, "question", null]);
	});

	test("push-pull: the member that knows the rumour sends it to the other", () => {
		expect(call("push-pull", true, false)).toEqual([true, true, "rumour", null]);
		expect(call("push-pull", false, true)).toEqual([true, true, "question", "rumour"]);
	});

	/** A member that calls, and functions to call one that knows the rumour already and one that does not. */
	function teller(interest: number) {
		const member = new Spreader({ mode: "push", interest });
		member.learn();
		const tell = (isKnown: boolean): void => {
			const other = new Spreader({ mode: "push", interest });
			if (isKnown) other.learn();
			other.call();
			const said = member.call();
			const answer = said === null ? null : other.receive(said);
			if (answer !== null) member.receive(answer);
		};
		return { member, tell };
	}

	test("with an interest of 2, a member stops after two calls in a row to members that knew the rumour already", () => {
		const { member, tell } = teller(2);
		for (const isInterested of [true, true, false]) {
			expect(member.isInterested).toBe(isInterested);
			tell(true);
		}
		expect(member.call()).toBeNull();
	});

	test("a call to a member that did not know the rumour renews its interest", () => {
		const { member, tell } = teller(2);
		for (const isKnown of [true, false, true]) tell(isKnown);
		expect(member.isInterested).toBe(true);
		tell(true);
		expect(member.isInterested).toBe(false);
	});

	test("what a member learns in a round, it forwards in the next one", () => {
		const member = new Spreader({ mode: "push-pull", interest: 0 });
		member.call();
		member.receive("rumour");
		expect(member.receive("question")).toBeNull();
		member.call();
		expect(member.receive("question")).toBe("rumour");
	});
});

describe("rounds until all members know the rumour", () => {
	test.each([32, 128, 512])("push, %i members: log2 n + ln n, within 1.5 rounds", (members) => {
		expect(Math.abs(meanRounds(members, "push", 60) - pushRounds(members))).toBeLessThan(1.5);
	});

	/**
	 * By pull the number of members that know the rumour is a Markov chain: each of the others asks one of them with the
	 * probability k/(n-1). So the mean is exact, also for small groups.
	 */
	function pullRounds(members: number): number {
		const expected = new Float64Array(members + 1);
		for (let know = members - 1; know >= 1; know--) {
			const dark = members - know;
			const hit = know / (members - 1);
			let none = 0;
			let sum = 1;
			let chance = (1 - hit) ** dark;
			for (let learn = 0; learn <= dark; learn++) {
				if (learn === 0) none = chance;
				else sum += chance * (expected[know + learn] as number);
				// The next term of the binomial distribution: one more member that does not learn the rumour.
				chance *= hit === 1 ? 0 : ((dark - learn) / (learn + 1)) * (hit / (1 - hit));
			}
			expected[know] = hit === 1 ? 1 : sum / (1 - none);
		}
		return expected[1] as number;
	}

	test.each([16, 64, 256])("pull, %i members: the mean of the Markov chain, within half a round", (members) => {
		expect(Math.abs(meanRounds(members, "pull", 80) - pullRounds(members))).toBeLessThan(0.5);
	});

	/**
	 * @source Karp, Schindelhauer, Shenker, Vocking: Randomized Rumor Spreading (FOCS 2000): log3 n, plus a few rounds
	 */
	test.each([64, 256, 1_024])("push-pull, %i members: from log3 n to log3 n + log2 log2 n + 2", (members) => {
		const log3 = Math.log(members) / Math.log(3);
		const loglog = Math.log2(Math.log2(members));
		const mean = meanRounds(members, "push-pull", 30);
		expect(mean).toBeGreaterThan(log3);
		expect(mean).toBeLessThan(log3 + loglog + 2);
	});

	test("push-pull needs fewer rounds than push or pull alone", () => {
		const [push, pull, both] = (["push", "pull", "push-pull"] as const).map((mode) => meanRounds(256, mode, 30)) as [
			number,
			number,
			number,
		];
		expect(both).toBeLessThan(push);
		expect(both).toBeLessThan(pull);
	});
});

/**
 * Push with feedback and a counter among 1,000 members: share of members that never learn the rumour (s), mean number
 * of rumours sent by each member (m), and the round in which the last one learns it.
 * @source Demers and others (1987), table 1
 */
describe.each([
	{ interest: 1, residue: 0.18, traffic: 1.7, last: 16.8 },
	{ interest: 2, residue: 0.037, traffic: 3.3, last: 16.9 },
	{ interest: 3, residue: 0.011, traffic: 4.5, last: 17.4 },
	{ interest: 4, residue: 0.0036, traffic: 5.6, last: 17.5 },
	{ interest: 5, residue: 0.0012, traffic: 6.7, last: 17.7 },
])("members that stop after $interest useless calls", ({ interest, residue, traffic, last }) => {
	const members = 1_000;
	const runs = Array.from({ length: 100 }, (_, seed) => spread(members, "push", new Philox(seed + 1), interest));

	/** Within four standard errors of the mean of these runs, plus the rounding of the published figures. */
	function expectMean(values: readonly number[], published: number, digit: number): void {
		const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
		const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (values.length - 1);
		expect(Math.abs(mean - published)).toBeLessThan(4 * Math.sqrt(variance / values.length) + digit / 2);
	}

	test(`leave a share of ${residue} without the rumour, with ${traffic} rumours per member, the last in round ${last}`, () => {
		expectMean(
			runs.map(({ knowing }) => 1 - knowing / members),
			residue,
			residue > 0.1 ? 0.01 : residue > 0.01 ? 0.001 : 0.0001,
		);
		expectMean(
			runs.map(({ told }) => told / members),
			traffic,
			0.1,
		);
		expectMean(
			runs.map(({ lastRound }) => lastRound),
			last,
			0.1,
		);
	});

	test("leave as many members out as the same number of random rumours: s = e^-m (section 1.4)", () => {
		const rumours = runs.reduce((sum, { told }) => sum + told / members, 0) / runs.length;
		expectMean(
			runs.map(({ knowing }) => 1 - knowing / members),
			Math.exp(-rumours),
			0,
		);
	});
});

test("logarithms as sums: ln 2, ln 1000", () => {
	expect(lnOf(2)).toBeCloseTo(Math.log(2), 3);
	expect(lnOf(1_000)).toBeCloseTo(Math.log(1_000), 9);
});

const seeds = [1, 2, 3, 4, 5];

function run(options: Partial<ServiceRunOptions>): ServiceRun {
	return runService({
		definition: gossipDefinition,
		count: 24,
		physics: { jitter: { kind: "uniform", maxUs: 5_000 } },
		untilUs: 6_000_000,
		...options,
	});
}

describe.each(["push", "pull", "push-pull"])("%s, on nodes", (mode) => {
	test("all members learn the rumour, although a tenth of all messages is lost and two members crash", () => {
		const story: [number, string][] = [
			[200_000, "crash n5"],
			[200_000, "crash n9"],
			[1_500_000, "restart n5"],
			[1_500_000, "restart n9"],
		];
		for (const seed of seeds) {
			const result = run({ seed, config: { mode }, physics: { lossRatio: 0.1 }, story });
			expect(result.exceptions).toEqual([]);
			expect(result.violationOf("gossip.everyoneLearns")).toBeNull();
		}
	});
});

test("push needs about log2 n + ln n rounds on nodes too", () => {
	const last = seeds.map((seed) =>
		Math.max(...run({ seed, config: { mode: "push" } }).measured("gossip.learnedInRound")),
	);
	const mean = last.reduce((sum, round) => sum + round, 0) / last.length;
	expect(Math.abs(mean - pushRounds(24))).toBeLessThan(2.5);
});

test("push-pull on nodes is not faster than its model", () => {
	const count = 64;
	const runs = Array.from({ length: 12 }, (_, index) =>
		run({ count, seed: index + 1, config: { mode: "push-pull" }, untilUs: 1_500_000 }),
	);
	const learned = runs.map((result) => result.measured("gossip.learnedInRound"));
	for (const [round, expected] of expectedSpread("push-pull", count, 100).entries()) {
		const knowing = learned.map((rounds) => rounds.filter((learnedIn) => learnedIn <= round).length);
		const mean = knowing.reduce((sum, knows) => sum + knows, 0) / knowing.length;
		const variance = knowing.reduce((sum, knows) => sum + (knows - mean) ** 2, 0) / (knowing.length - 1);
		expect(mean, `round ${round}`).toBeLessThan(expected + 3 * Math.sqrt(variance / knowing.length) + 0.5);
	}
});

test("if members stop too soon, some do not learn the rumour", () => {
	for (const seed of seeds)
		expect(run({ seed, config: { mode: "push", interest: 1 } }).violationOf("gossip.everyoneLearns")).not.toBeNull();
});

test("an invalid configuration is refused with what was expected", () => {
	expect(() => readGossipConfig({ mode: "shout" })).toThrow("gossip: mode must be one of push, pull, push-pull");
});

describe("the expected curve", () => {
	test("ends within two rounds of the expected number by push, and push-pull is the fastest", () => {
		for (const members of [32, 128, 512]) {
			const [push, pull, both] = (["push", "pull", "push-pull"] as const).map((mode) =>
				expectedSpread(mode, members, 100),
			) as [number[], number[], number[]];
			expect(Math.abs(push.length - 1 - pushRounds(members))).toBeLessThan(2);
			expect(both.length).toBeLessThan(Math.min(push.length, pull.length));
		}
	});

	test("begins with 1, doubles at first, never decreases, and ends with all members", () => {
		const curve = expectedSpread("push", 1_000, 100);
		expect(curve[0]).toBe(1);
		expect(curve[1]).toBeCloseTo(2, 9);
		for (const [round, count] of curve.entries()) expect(count).toBeGreaterThanOrEqual(curve[round - 1] ?? 0);
		expect(curve.at(-1)).toBeLessThanOrEqual(1_000);
	});
});
