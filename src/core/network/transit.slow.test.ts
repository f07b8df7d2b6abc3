/** Properties of a link under random models and schedules. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { graph, NetworkHarness } from "../../../test/support/kernel/network-harness.ts";
import { linkPlan } from "../../../test/support/kernel/plans.ts";
import type { LinkModel } from "../../shared/plan/plan.ts";
import { heldMessagesMax } from "./transit.ts";

const twoNodeGraph = (overrides: Partial<LinkModel> = {}) => graph([linkPlan(0, 1, overrides)]);

/** Sends `count` messages, one every `everyUs`, and runs to the end. */
function sendMany(harness: NetworkHarness, count: number, everyUs: number): NetworkHarness {
	for (let i = 0; i < count; i++) harness.send({ atUs: i * everyUs });
	harness.finish();
	return harness;
}

function countEvents(harness: NetworkHarness, eventName: string): number {
	return harness.lines.filter((line) => line.includes(` ${eventName} `)).length;
}

const seed = 20_240_601;

const jitter = fc.oneof(
	fc.record({ kind: fc.constant("uniform" as const), maxUs: fc.integer({ min: 0, max: 3_000 }) }),
	fc.record({ kind: fc.constant("exponential" as const), meanUs: fc.integer({ min: 0, max: 3_000 }) }),
	fc.record({
		kind: fc.constant("lognormal" as const),
		medianUs: fc.integer({ min: 0, max: 3_000 }),
		sigma: fc.double({ min: 0, max: 2, noNaN: true }),
	}),
);

const anyLinkModel = fc.record({
	floorUs: fc.integer({ min: 1, max: 2_000 }),
	jitter,
	lossRatio: fc.constantFrom(0, 0.1),
	duplicateRatio: fc.constantFrom(0, 0.3),
	corruptRatio: fc.constantFrom(0, 0.1),
	reorderRatio: fc.constantFrom(0, 0.3),
	reorderUs: fc.integer({ min: 0, max: 2_000 }),
	fifo: fc.boolean(),
	bitsPerSecond: fc.constantFrom(0, 1_000_000, 77_777_777),
	queueBytes: fc.constantFrom(1_000, 1_000_000),
});

const sendSchedule = fc.array(
	fc.record({ gapUs: fc.integer({ min: 0, max: 300 }), from: fc.integer({ min: 0, max: 1 }) }),
	{ minLength: 1, maxLength: 60 },
);

describe("properties", () => {
	test("inFlight(limit) is a prefix of the full list, and inFlightCount is its length", async () => {
		await fc.assert(
			fc.property(
				fc.array(fc.tuple(fc.nat(500), fc.nat(3)), { minLength: 1, maxLength: 60 }),
				fc.nat(70),
				fc.boolean(),
				(sends, limit, clogged) => {
					const harness = new NetworkHarness(
						twoNodeGraph({ fifo: false, duplicateRatio: 0.3, jitter: { kind: "uniform", maxUs: 5 } }),
					);
					if (clogged) harness.apply({ kind: "hold", link: 0, direction: "backward" }, 0);
					for (const [atUs, from] of sends.sort(([a], [b]) => a - b))
						harness.send({ atUs, from: from % 2, to: 1 - (from % 2) });
					const all = harness.network.inFlight();
					expect(harness.network.inFlightCount).toBe(all.length);
					expect(harness.network.inFlight(limit)).toEqual(all.slice(0, limit));
				},
			),
			{ seed: 5, numRuns: 200 },
		);
	});

	test("a clogged direction holds heldMessagesMax messages and drops the rest as queueFull", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.apply({ kind: "hold", link: 0, direction: "both" }, 0);
		for (let i = 0; i < heldMessagesMax + 3; i++) harness.send({ atUs: 1 });
		expect(countEvents(harness, "held")).toBe(heldMessagesMax);
		expect(harness.lines.filter((line) => line.includes("queueFull"))).toHaveLength(3);
		harness.apply({ kind: "heal", link: 0, direction: "both" }, 10);
		harness.finish();
		expect(harness.arrivals).toHaveLength(heldMessagesMax);
	});

	test("a FIFO direction preserves order under any link model and clog", async () => {
		await fc.assert(
			fc.property(
				anyLinkModel,
				sendSchedule,
				fc.integer({ min: 0, max: 5_000 }),
				fc.integer({ min: 0, max: 5_000 }),
				(overrides, sends, clogUs, spanUs) => {
					const harness = new NetworkHarness(twoNodeGraph({ ...overrides, fifo: true, duplicateRatio: 0 }));
					const commands = [
						{ atUs: clogUs, command: { kind: "hold", link: 0, direction: "both" } as const },
						{ atUs: clogUs + spanUs, command: { kind: "heal", link: 0, direction: "both" } as const },
					];
					let atUs = 0;
					for (const { gapUs, from } of sends) {
						atUs += gapUs;
						while (commands[0] !== undefined && commands[0].atUs <= atUs)
							harness.apply(commands[0].command, (commands.shift() as (typeof commands)[0]).atUs);
						harness.send({ atUs, from, to: 1 - from });
					}
					for (const { atUs: commandUs, command } of commands) harness.apply(command, commandUs);
					harness.finish();
					for (const to of [0, 1]) {
						const arrivals = harness.arrivals.filter((arrival) => arrival.to === to);
						for (let i = 1; i < arrivals.length; i++) {
							expect(arrivals[i]?.sequence).toBeGreaterThan(arrivals[i - 1]?.sequence as number);
							expect(arrivals[i]?.atUs).toBeGreaterThan(arrivals[i - 1]?.atUs as number);
						}
					}
				},
			),
			{ seed, numRuns: 200 },
		);
	});

	test("every copy is delivered or dropped exactly once, never faster than floorUs, and logged in time order", async () => {
		await fc.assert(
			fc.property(anyLinkModel, anyLinkModel, sendSchedule, fc.boolean(), (first, second, sends, exploreRaces) => {
				const plan = graph(
					[
						{ name: "a", a: 0, b: 2, forward: first, backward: second },
						{ name: "b", a: 2, b: 1, forward: second, backward: first },
					],
					{ switches: 1 },
				);
				const harness = new NetworkHarness(plan, { exploreRaces });
				const sentUs: number[] = [];
				for (const { gapUs, from } of sends) {
					sentUs.push((sentUs.at(-1) ?? 0) + gapUs);
					harness.send({ atUs: sentUs.at(-1) as number, from, to: 1 - from });
				}
				harness.finish();
				const duplicated = countEvents(harness, "duplicated");
				const dropped = ["loss", "corruption", "queueFull"].reduce(
					(sum, eventName) => sum + countEvents(harness, eventName),
					0,
				);
				expect(harness.arrivals.length + dropped).toBe(sends.length + duplicated);
				expect(new Set(harness.arrivals.map(({ sequence, copy }) => `${sequence}.${copy}`)).size).toBe(
					harness.arrivals.length,
				);
				for (const { atUs, sequence } of harness.arrivals)
					expect(atUs - (sentUs[sequence - 1] as number)).toBeGreaterThanOrEqual(first.floorUs + second.floorUs);
				const times = harness.lines.map((line) => Number(line.split(" ")[0]));
				expect(times).toEqual([...times].sort((a, b) => a - b));
			}),
			{ seed, numRuns: 200 },
		);
	});

	test("omitting one message does not change the outcome of any other", async () => {
		await fc.assert(
			fc.property(anyLinkModel, sendSchedule, fc.integer({ min: 0, max: 59 }), (overrides, sends, omitted) => {
				// Without FIFO and a bandwidth limit, messages could interact only through their draws.
				const independentModel = { ...overrides, fifo: false, bitsPerSecond: 0 };
				const run = (omit: number) => {
					const harness = new NetworkHarness(twoNodeGraph(independentModel));
					let atUs = 0;
					sends.forEach(({ gapUs, from }, index) => {
						atUs += gapUs;
						if (index !== omit) harness.send({ atUs, from, to: 1 - from, sequence: index + 1 });
					});
					return [...harness.finish(), ...harness.lines].filter((line) => !line.includes(`#${omitted + 1}.`));
				};
				expect(run(omitted)).toEqual(run(-1));
			}),
			{ seed, numRuns: 200 },
		);
	});

	test("faults on one link do not change the outcomes on another", () => {
		const twoLinks = graph(
			[
				linkPlan(0, 1, { lossRatio: 0.3, fifo: false, jitter: { kind: "uniform", maxUs: 500 } }),
				linkPlan(0, 2, { lossRatio: 0.1 }),
			],
			{
				nodes: 3,
			},
		);
		const run = (hasFault: boolean): string[] => {
			const harness = new NetworkHarness(twoLinks);
			if (hasFault)
				harness.apply({ kind: "setLink", link: 1, direction: "both", property: "lossRatio", value: 0.9 }, 0);
			for (let i = 0; i < 200; i++) harness.send({ atUs: i * 10, to: 1 + (i % 2) });
			return [...harness.finish(), ...harness.lines].filter((line) => line.endsWith("> 1") || line.endsWith("link 0"));
		};
		expect(run(true)).toEqual(run(false));
	});

	test("window boundaries do not affect the result", async () => {
		await fc.assert(
			fc.property(
				anyLinkModel,
				sendSchedule,
				fc.array(fc.integer({ min: 1, max: 20_000 }), { maxLength: 20 }),
				(overrides, sends, stops) => {
					const plan = graph([linkPlan(0, 2, overrides), linkPlan(2, 1, overrides)], { switches: 1 });
					const run = (windowEnds: readonly number[]): string[] => {
						const harness = new NetworkHarness(plan);
						let atUs = 0;
						for (const { gapUs, from } of sends) {
							atUs += gapUs;
							harness.send({ atUs, from, to: 1 - from });
						}
						for (const endUs of windowEnds) if (endUs > atUs) harness.runTo(endUs);
						return [...harness.finish(), ...harness.lines];
					};
					expect(run([...stops].sort((a, b) => a - b))).toEqual(run([]));
				},
			),
			{ seed, numRuns: 100 },
		);
	});

	test("the same seed repeats the result and another seed changes it", () => {
		const plan = twoNodeGraph({
			lossRatio: 0.3,
			duplicateRatio: 0.3,
			fifo: false,
			jitter: { kind: "exponential", meanUs: 400 },
		});
		const run = (runSeed: number): string => {
			const harness = sendMany(new NetworkHarness(plan, { seed: runSeed }), 200, 10);
			return JSON.stringify([harness.arrivals, harness.lines]);
		};
		expect(run(1)).toBe(run(1));
		expect(run(1)).not.toBe(run(2));
	});

	test("exploreRaces reorders only simultaneous arrivals, depending on the seed", () => {
		const star = graph(
			[0, 1, 2, 3, 4, 5].map((node) => linkPlan(node, 6)),
			{ nodes: 7 },
		);
		const run = (exploreRaces: boolean, runSeed: number) => {
			const harness = new NetworkHarness(star, { exploreRaces, seed: runSeed });
			for (let round = 0; round < 4; round++)
				for (let from = 0; from < 6; from++) harness.send({ atUs: round * 100, from, to: 6 });
			harness.finish();
			return harness.arrivals;
		};
		const defaultOrder = run(false, 1);
		expect(defaultOrder.map(({ sequence }) => sequence)).toEqual(Array.from({ length: 24 }, (_, i) => i + 1));
		expect(run(true, 1)).not.toEqual(defaultOrder);
		expect(run(true, 1)).not.toEqual(run(true, 2));
		expect(run(true, 1).sort((a, b) => a.sequence - b.sequence)).toEqual(defaultOrder);
	});
});
