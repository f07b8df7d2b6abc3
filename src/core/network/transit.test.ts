import { describe, expect, test } from "vitest";
import { graph, NetworkHarness } from "../../../test/support/kernel/network-harness.ts";
import { linkPlan, physics } from "../../../test/support/kernel/plans.ts";
import type { LinkModel } from "../../shared/plan/plan.ts";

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

/**
 * Five standard deviations of a binomial count. Correct code exceeds it for about one seed in two million, and the
 * seeds are fixed.
 */
function fiveSigma(count: number, ratio: number): number {
	return 5 * Math.sqrt(count * ratio * (1 - ratio));
}

describe("random faults", () => {
	const count = 40_000;

	test.each([
		["loss", "lossRatio"],
		["corruption", "corruptRatio"],
		["duplicated", "duplicateRatio"],
	] as const)("%s occurs at the rate given by %s", (eventName, property) => {
		for (const ratio of [0.01, 0.3]) {
			const harness = sendMany(new NetworkHarness(twoNodeGraph({ [property]: ratio }), { seed: 7 }), count, 10);
			expect(Math.abs(countEvents(harness, eventName) - count * ratio)).toBeLessThan(fiveSigma(count, ratio));
		}
	});

	test("a fraction reorderRatio of messages is delayed by 1 to reorderUs", () => {
		const harness = sendMany(
			new NetworkHarness(twoNodeGraph({ fifo: false, reorderRatio: 0.2, reorderUs: 500 }), { seed: 7 }),
			count,
			10,
		);
		const extraDelaysUs = harness.arrivals
			.map(({ atUs, sequence }) => atUs - 1_000 - (sequence - 1) * 10)
			.filter((us) => us !== 0);
		expect(Math.abs(extraDelaysUs.length - count * 0.2)).toBeLessThan(fiveSigma(count, 0.2));
		expect(Math.min(...extraDelaysUs)).toBe(1);
		expect(Math.max(...extraDelaysUs)).toBe(500);
		const mean = extraDelaysUs.reduce((sum, us) => sum + us, 0) / extraDelaysUs.length;
		expect(Math.abs(mean - 250.5)).toBeLessThan((5 * 500) / Math.sqrt(12 * extraDelaysUs.length));
	});

	test("the reordering delay defaults to at most floorUs", () => {
		const harness = sendMany(
			new NetworkHarness(twoNodeGraph({ fifo: false, reorderRatio: 1 }), { seed: 3 }),
			5_000,
			10,
		);
		const extraDelaysUs = harness.arrivals.map(({ atUs, sequence }) => atUs - 1_000 - (sequence - 1) * 10);
		expect(Math.min(...extraDelaysUs)).toBeGreaterThanOrEqual(1);
		expect(Math.max(...extraDelaysUs)).toBeGreaterThan(990);
		expect(Math.max(...extraDelaysUs)).toBeLessThanOrEqual(1_000);
	});

	test("a fault never occurs at ratio 0 and always at ratio 1", () => {
		expect(sendMany(new NetworkHarness(twoNodeGraph({ lossRatio: 1 })), 2_000, 1).arrivals).toEqual([]);
		expect(sendMany(new NetworkHarness(twoNodeGraph()), 2_000, 1).lines).toEqual([]);
		const duplicated = sendMany(new NetworkHarness(twoNodeGraph({ duplicateRatio: 1 })), 2_000, 1);
		expect(duplicated.arrivals.length).toBe(4_000);
	});

	test("duplication and corruption are independent", () => {
		const harness = sendMany(
			new NetworkHarness(twoNodeGraph({ fifo: false, duplicateRatio: 0.5, corruptRatio: 0.5 }), { seed: 11 }),
			count,
			10,
		);
		const corrupt = new Set(
			harness.lines.filter((line) => line.includes("corruption")).map((line) => line.split(" ")[2]),
		);
		const duplicated = harness.lines
			.filter((line) => line.includes("duplicated"))
			.map((line) => line.split(" ")[2]?.replace(".1", ""));
		const originalsCorrupt = duplicated.filter((original) => corrupt.has(`${original}.0`)).length;
		const duplicatesCorrupt = duplicated.filter((original) => corrupt.has(`${original}.1`)).length;
		const bothCorrupt = duplicated.filter(
			(original) => corrupt.has(`${original}.0`) && corrupt.has(`${original}.1`),
		).length;
		expect(Math.abs(originalsCorrupt - duplicated.length / 2)).toBeLessThan(fiveSigma(duplicated.length, 0.5));
		expect(Math.abs(duplicatesCorrupt - duplicated.length / 2)).toBeLessThan(fiveSigma(duplicated.length, 0.5));
		expect(Math.abs(bothCorrupt - duplicated.length / 4)).toBeLessThan(fiveSigma(duplicated.length, 0.25));
	});

	test("corruption is independent of loss", () => {
		const harness = sendMany(
			new NetworkHarness(twoNodeGraph({ fifo: false, lossRatio: 0.4, corruptRatio: 0.4 }), { seed: 13 }),
			count,
			10,
		);
		const arrived = count - countEvents(harness, "loss");
		expect(Math.abs(countEvents(harness, "corruption") - arrived * 0.4)).toBeLessThan(fiveSigma(arrived, 0.4));
	});

	test("draws are independent per link and per message sent at the same time", () => {
		const harness = new NetworkHarness(
			graph([linkPlan(0, 2, { lossRatio: 0.5 }), linkPlan(2, 1, { lossRatio: 0.5 })], { switches: 1 }),
			{ seed: 17 },
		);
		sendMany(harness, 10_000, 0);
		expect(Math.abs(harness.arrivals.length - 2_500)).toBeLessThan(fiveSigma(10_000, 0.25));
	});

	test("a message's outcome does not depend on its send time", () => {
		const lostMessageIds = (startUs: number): (string | undefined)[] => {
			const harness = new NetworkHarness(twoNodeGraph({ lossRatio: 0.5 }), { seed: 19 });
			for (let i = 0; i < 100; i++) harness.send({ atUs: startUs + i });
			return harness.lines.map((line) => line.split(" ")[2]);
		};
		expect(lostMessageIds(0)).toEqual(lostMessageIds(123_456));
	});

	test("latency is floorUs plus a jitter drawn from the link's distribution", () => {
		const harness = sendMany(
			new NetworkHarness(twoNodeGraph({ fifo: false, jitter: { kind: "uniform", maxUs: 99 } }), { seed: 5 }),
			count,
			10,
		);
		const jitters = harness.arrivals.map(({ atUs, sequence }) => atUs - 1_000 - (sequence - 1) * 10);
		expect(Math.min(...jitters)).toBe(0);
		expect(Math.max(...jitters)).toBe(99);
		const mean = jitters.reduce((sum, us) => sum + us, 0) / count;
		expect(Math.abs(mean - 49.5)).toBeLessThan((5 * 100) / Math.sqrt(12 * count));
	});
});

describe("duplicates", () => {
	test("every copy on a path of duplicating links has a unique number", () => {
		const links = [linkPlan(0, 2), linkPlan(2, 3), linkPlan(3, 4), linkPlan(4, 1)].map((link) => ({
			...link,
			forward: { ...physics, duplicateRatio: 1 },
		}));
		const harness = new NetworkHarness(graph(links, { switches: 3 }));
		harness.send();
		harness.finish();
		expect(harness.arrivals.map(({ copy }) => copy).sort((a, b) => a - b)).toEqual(
			Array.from({ length: 16 }, (_, i) => i),
		);
	});

	test("a message is not duplicated after 30 hops", () => {
		const line = Array.from({ length: 32 }, (_, i) =>
			linkPlan(i === 0 ? 0 : i + 1, i === 31 ? 1 : i + 2, { duplicateRatio: i === 31 ? 1 : 0 }),
		);
		const harness = new NetworkHarness(graph(line, { switches: 31 }));
		harness.send();
		expect(harness.finish()).toEqual(["32000 0#1.0 > 1"]);
	});

	test("with exploreRaces, a duplicate may precede its original at the same time", () => {
		const harness = new NetworkHarness(twoNodeGraph({ fifo: false, duplicateRatio: 1 }), { exploreRaces: true });
		for (let i = 0; i < 40; i++) harness.send({ atUs: i });
		harness.finish();
		const firstCopies = new Map(harness.arrivals.toReversed().map(({ sequence, copy }) => [sequence, copy]));
		const copiesFirst = [...firstCopies.values()].filter((copy) => copy === 1).length;
		expect(copiesFirst).toBeGreaterThan(5);
		expect(copiesFirst).toBeLessThan(35);
	});
});

describe("bandwidth", () => {
	test("simultaneous messages are serialised at the link's bit rate", () => {
		// 36 + 64 bytes at 8 Mbit/s: 100 us each.
		const harness = new NetworkHarness(twoNodeGraph({ bitsPerSecond: 8_000_000, queueBytes: 1_000_000 }));
		for (let i = 0; i < 5; i++) harness.send({ atUs: 50 });
		harness.finish();
		expect(harness.arrivals.map(({ atUs }) => atUs)).toEqual([1_150, 1_250, 1_350, 1_450, 1_550]);
	});

	test("transmission times accumulate no rounding error", () => {
		// 100 bytes at 3 Mbit/s: 266 2/3 us each.
		const harness = new NetworkHarness(twoNodeGraph({ bitsPerSecond: 3_000_000, queueBytes: 10_000_000 }));
		for (let i = 0; i < 3_750; i++) harness.send();
		harness.finish();
		expect(harness.arrivals.slice(0, 3).map(({ atUs }) => atUs)).toEqual([1_267, 1_534, 1_800]);
		expect(harness.arrivals.at(-1)?.atUs).toBe(1_001_000);
	});

	test("an idle link accepts any size, and a full queue drops messages", () => {
		const harness = new NetworkHarness(twoNodeGraph({ bitsPerSecond: 8_000_000, queueBytes: 250 }));
		for (let i = 0; i < 4; i++) harness.send(); // backlog in bytes: 100, 200, then 300 exceeds the limit of 250
		harness.send({ atUs: 50 }); // 150 + 100 bytes fit exactly
		harness.send({ atUs: 100 }); // 200 + 100 bytes do not fit
		harness.send({ atUs: 1_000, bodyBytes: 5_000 });
		harness.finish();
		expect(harness.lines).toEqual([
			"0 queueFull 0#3.0 link 0",
			"0 queueFull 0#4.0 link 0",
			"100 queueFull 0#6.0 link 0",
		]);
		expect(harness.arrivals.map(({ sequence }) => sequence)).toEqual([1, 2, 5, 7]);
	});

	test("all senders share a link's bandwidth", () => {
		const plan = graph(
			[linkPlan(0, 3), linkPlan(1, 3), linkPlan(3, 2, { bitsPerSecond: 8_000_000, queueBytes: 10_000 })],
			{ nodes: 3, switches: 1 },
		);
		const harness = new NetworkHarness(plan);
		harness.send({ from: 0, to: 2 });
		harness.send({ from: 1, to: 2 });
		harness.finish();
		expect(harness.arrivals.map(({ atUs, from }) => [atUs, from])).toEqual([
			[2_100, 0],
			[2_200, 1],
		]);
	});

	test("a new rate affects only later messages", () => {
		const harness = new NetworkHarness(twoNodeGraph({ bitsPerSecond: 8_000_000, queueBytes: 10_000 }));
		harness.send();
		harness.apply({ kind: "setLink", link: 0, direction: "both", property: "bitsPerSecond", value: 800_000 }, 10);
		harness.send({ atUs: 10 });
		harness.finish();
		expect(harness.arrivals.map(({ atUs }) => atUs)).toEqual([1_100, 2_100]);
	});

	test("a new rate does not let a message overtake one being transmitted", () => {
		// 100 bytes at 3 Mbit/s: until 266 2/3 us; the next starts at 267.
		const harness = new NetworkHarness(twoNodeGraph({ bitsPerSecond: 3_000_000, queueBytes: 10_000 }));
		harness.send();
		harness.apply({ kind: "setLink", link: 0, direction: "both", property: "bitsPerSecond", value: 8_000_000 }, 10);
		harness.send({ atUs: 10 });
		harness.finish();
		expect(harness.arrivals.map(({ atUs }) => atUs)).toEqual([1_267, 1_367]);
	});

	test("a cut clears the transmit queue", () => {
		const harness = new NetworkHarness(twoNodeGraph({ bitsPerSecond: 8_000, queueBytes: 10_000 }));
		harness.send();
		harness.apply({ kind: "cut", link: 0, direction: "both" }, 10);
		harness.apply({ kind: "heal", link: 0, direction: "both" }, 20);
		harness.send({ atUs: 20 });
		harness.finish();
		expect(harness.arrivals.map(({ atUs }) => atUs)).toEqual([101_020]);
	});

	test("a clog pauses transmission and a heal resumes it", () => {
		const harness = new NetworkHarness(twoNodeGraph({ bitsPerSecond: 8_000_000, queueBytes: 10_000 }));
		harness.send();
		harness.send();
		harness.apply({ kind: "hold", link: 0, direction: "both" }, 30);
		harness.apply({ kind: "heal", link: 0, direction: "both" }, 1_030);
		harness.send({ atUs: 1_030 });
		harness.finish();
		expect(harness.arrivals.map(({ atUs }) => atUs)).toEqual([2_100, 2_200, 2_300]);
	});
});
