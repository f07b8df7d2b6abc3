import { describe, expect, test } from "vitest";
import { graph, NetworkHarness } from "../../../test/support/kernel/network-harness.ts";
import { linkPlan, physics } from "../../../test/support/kernel/plans.ts";
import { messageBytesMax } from "../../shared/plan/plan.ts";

/** n0 and n1 on one link. */
const twoNodeGraph = (overrides = {}) => graph([linkPlan(0, 1, overrides)]);

describe("routes", () => {
	/** n0 - s0 - s1 - n1 (floors 10 + 10 + 10) beside n0 - n1 (floor 50); vertices: s0 = 2, s1 = 3. */
	const detour = graph(
		[
			linkPlan(0, 1, { floorUs: 50 }),
			linkPlan(0, 2, { floorUs: 10 }),
			linkPlan(2, 3, { floorUs: 10 }),
			linkPlan(3, 1, { floorUs: 10 }),
		],
		{
			switches: 2,
		},
	);

	test("a message takes the live path with the lowest minimum latency, hop by hop", () => {
		const harness = new NetworkHarness(detour);
		harness.send();
		expect(harness.finish()).toEqual(["30 0#1.0 > 1"]);
		expect(harness.lines).toEqual(["10 forwarded 0#1.0 vertex 2 link 2", "20 forwarded 0#1.0 vertex 3 link 3"]);
	});

	test("nodes never forward", () => {
		const line = graph([linkPlan(0, 1), linkPlan(1, 2)], { nodes: 3 });
		const harness = new NetworkHarness(line);
		harness.send({ to: 2 });
		expect(harness.finish()).toEqual([]);
		expect(harness.lines).toEqual(["0 noRoute 0#1.0 link -1"]);
	});

	test("equal-cost paths are resolved by the smaller link index", () => {
		const harness = new NetworkHarness(graph([linkPlan(0, 1, { floorUs: 7 }), linkPlan(0, 1, { floorUs: 7 })]));
		harness.send();
		expect(harness.network.inFlightCount).toBe(1);
		expect(harness.network.inFlight()).toMatchObject([
			{ link: 0, direction: "forward", enteredUs: 0, arrivesUs: 7, sequence: 1, copy: 0, from: 0, to: 1 },
		]);
	});

	test("after a cut, messages are rerouted from their current switch or dropped if no route remains", () => {
		const harness = new NetworkHarness(
			graph(
				[
					linkPlan(0, 2, { floorUs: 10 }),
					linkPlan(2, 1, { floorUs: 10 }),
					linkPlan(2, 3, { floorUs: 20 }),
					linkPlan(3, 1, { floorUs: 20 }),
				],
				{
					switches: 2,
				},
			),
		);
		harness.send();
		harness.apply({ kind: "cut", link: 1, direction: "both" }, 5);
		harness.send({ atUs: 6 });
		harness.apply({ kind: "cut", link: 2, direction: "forward" }, 12);
		expect(harness.finish()).toEqual([]);
		expect(harness.lines).toEqual([
			"10 forwarded 0#1.0 vertex 2 link 2",
			"12 cut 0#1.0 link 2",
			"16 noRoute 0#2.0 link -1",
		]);
	});

	test("changing floorUs reroutes later messages", () => {
		const harness = new NetworkHarness(detour);
		harness.apply({ kind: "setLink", link: 2, direction: "forward", property: "floorUs", value: 31 }, 0);
		harness.send();
		expect(harness.finish()).toEqual(["50 0#1.0 > 1"]);
	});

	test("routes can be asymmetric", () => {
		const oneWay = linkPlan(0, 1, { floorUs: 5 });
		const harness = new NetworkHarness(
			graph([{ ...oneWay, backward: { ...physics, floorUs: 90 } }, linkPlan(0, 1, { floorUs: 20 })]),
		);
		harness.send({ from: 0, to: 1 });
		harness.send({ from: 1, to: 0 });
		expect(harness.finish()).toEqual(["5 0#1.0 > 1", "20 1#2.0 > 0"]);
	});
});

describe("lookahead", () => {
	test("is the smallest floorUs of any direction that is not cut", () => {
		const harness = new NetworkHarness(graph([linkPlan(0, 1, { floorUs: 10 }), linkPlan(0, 1, { floorUs: 30 })]));
		expect(harness.network.lookaheadUs()).toBe(10);
		harness.apply({ kind: "cut", link: 0, direction: "forward" }, 0);
		expect(harness.network.lookaheadUs()).toBe(10);
		harness.apply({ kind: "cut", link: 0, direction: "backward" }, 0);
		expect(harness.network.lookaheadUs()).toBe(30);
		harness.apply({ kind: "setLink", link: 1, direction: "backward", property: "floorUs", value: 2 }, 0);
		expect(harness.network.lookaheadUs()).toBe(2);
		harness.apply({ kind: "cut", link: 1, direction: "both" }, 0);
		expect(harness.network.lookaheadUs()).toBe(Number.POSITIVE_INFINITY);
		harness.apply({ kind: "healAll" }, 0);
		expect(harness.network.lookaheadUs()).toBe(10);
	});
});

describe("arrivals", () => {
	test("a message over the limit is dropped as too large, one at the limit is not", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.send({ bodyBytes: messageBytesMax });
		harness.send({ bodyBytes: messageBytesMax + 1 });
		expect(harness.finish()).toEqual(["1000 0#1.0 > 1"]);
		expect(harness.lines).toEqual(["0 tooLarge 0#2.0 link -1"]);
	});

	test("a drop at a down receiver is logged at the arrival time, in order with other events", () => {
		const harness = new NetworkHarness(
			graph(
				[
					linkPlan(0, 1, { floorUs: 1_000 }),
					linkPlan(0, 4, { floorUs: 999 }),
					linkPlan(4, 2, { floorUs: 999 }),
					linkPlan(0, 3, { floorUs: 1_001, corruptRatio: 1 }),
				],
				{
					nodes: 4,
					switches: 1,
				},
			),
		);
		harness.down.add(1);
		harness.send({ to: 3 });
		harness.send({ to: 1 });
		harness.send({ to: 2 });
		expect(harness.finish()).toEqual(["1998 0#3.0 > 2"]);
		expect(harness.lines).toEqual([
			"999 forwarded 0#3.0 vertex 4 link 2",
			"1000 nodeDown 0#2.0 link -1",
			"1001 corruption 0#1.0 link 3",
		]);
	});

	test("a delivery that its node never handled is logged as nodeDown", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.send();
		harness.network.takeDeliveries(2_000, (_, delivery) => {
			harness.network.returnDelivery(delivery);
			return true;
		});
		expect(harness.network.inFlight()).toEqual([]);
		harness.network.advanceHops(2_000);
		expect(harness.lines).toEqual(["1000 nodeDown 0#1.0 link -1"]);
	});

	test("a corrupt message is dropped where its checksum fails: at the next switch or the receiver", () => {
		const corrupt = linkPlan(0, 2, { corruptRatio: 1 });
		const harness = new NetworkHarness(graph([corrupt, linkPlan(2, 1)], { switches: 1 }));
		harness.send();
		expect(harness.finish()).toEqual([]);
		expect(harness.lines).toEqual(["1000 corruption 0#1.0 link 0"]);
	});
});

describe("one-way cuts and partitions", () => {
	test("a one-way cut drops in-flight and later messages in that direction only", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.send({ from: 0, to: 1 });
		harness.send({ from: 1, to: 0 });
		harness.apply({ kind: "cut", link: 0, direction: "forward" }, 500);
		harness.send({ atUs: 600, from: 0, to: 1 });
		harness.send({ atUs: 600, from: 1, to: 0 });
		expect(harness.finish()).toEqual(["1000 1#2.0 > 0", "1600 1#4.0 > 0"]);
		expect(harness.lines).toEqual(["500 cut 0#1.0 link 0", "600 noRoute 0#3.0 link -1"]);
	});

	test("a cut precedes an arrival at the same time, and a heal precedes a send", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.send();
		harness.apply({ kind: "cut", link: 0, direction: "both" }, 1_000);
		harness.apply({ kind: "heal", link: 0, direction: "both" }, 2_000);
		harness.send({ atUs: 2_000 });
		expect(harness.finish()).toEqual(["3000 0#2.0 > 1"]);
	});

	test("a partition drops in-flight and later messages between its groups on any route", () => {
		const star = graph([linkPlan(0, 3), linkPlan(1, 3), linkPlan(2, 3)], { nodes: 3, switches: 1 });
		const harness = new NetworkHarness(star);
		harness.send({ from: 0, to: 1 });
		harness.apply({ kind: "partition", groups: [[0], [1]] }, 100);
		harness.send({ atUs: 200, from: 0, to: 1 });
		harness.send({ atUs: 200, from: 0, to: 2 });
		harness.send({ atUs: 200, from: 2, to: 1 });
		expect(harness.finish()).toEqual(["2200 2#4.0 > 1", "2200 0#3.0 > 2"]);
		expect(harness.lines.filter((line) => !line.includes("forwarded"))).toEqual([
			"100 partition 0#1.0 link 0",
			"200 partition 0#2.0 link -1",
		]);
	});

	test("a second partition replaces the first, and healing all ends it", () => {
		const harness = new NetworkHarness(graph([linkPlan(0, 1), linkPlan(0, 2)], { nodes: 3 }));
		harness.apply({ kind: "partition", groups: [[0], [1, 2]] }, 0);
		harness.apply({ kind: "partition", groups: [[0], [2]] }, 0);
		harness.send({ to: 1 });
		harness.send({ to: 2 });
		harness.apply({ kind: "healAll" }, 10);
		harness.send({ atUs: 10, to: 2 });
		expect(harness.finish()).toEqual(["1000 0#1.0 > 1", "1010 0#3.0 > 2"]);
		expect(harness.lines).toEqual(["0 partition 0#2.0 link -1"]);
	});

	test("a partition with a node in two groups is rejected, and the previous one remains", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.apply({ kind: "partition", groups: [[0], [1]] }, 0);
		expect(
			harness.apply(
				{
					kind: "partition",
					groups: [[0, 1], [1]],
				},
				0,
			),
		).toBe("n1 stands in two groups; a node can be in one only");
		harness.send();
		expect(harness.lines).toEqual(["0 partition 0#1.0 link -1"]);
	});
});

describe("clogs", () => {
	test("a clog holds in-flight and new messages, and a heal releases them in order", () => {
		const harness = new NetworkHarness(twoNodeGraph({ fifo: false }));
		harness.send({ atUs: 0 });
		harness.send({ atUs: 10 });
		harness.apply({ kind: "hold", link: 0, direction: "forward" }, 700);
		harness.send({ atUs: 800 });
		expect(harness.network.inFlight().map(({ arrivesUs }) => arrivesUs)).toEqual([
			Number.POSITIVE_INFINITY,
			Number.POSITIVE_INFINITY,
			Number.POSITIVE_INFINITY,
		]);
		harness.apply({ kind: "heal", link: 0, direction: "both" }, 5_000);
		expect(harness.finish()).toEqual(["5300 0#1.0 > 1", "5310 0#2.0 > 1", "6000 0#3.0 > 1"]);
		expect(harness.lines).toEqual(["700 held 0#1.0 link 0", "700 held 0#2.0 link 0", "800 held 0#3.0 link 0"]);
	});

	test("held messages arrive strictly after the heal and in order", () => {
		const harness = new NetworkHarness(twoNodeGraph({ fifo: false }));
		for (const atUs of [0, 0, 0]) harness.send({ atUs });
		harness.apply({ kind: "hold", link: 0, direction: "forward" }, 1_000);
		harness.apply({ kind: "heal", link: 0, direction: "forward" }, 1_000);
		expect(harness.finish()).toEqual(["1001 0#1.0 > 1", "1002 0#2.0 > 1", "1003 0#3.0 > 1"]);
	});

	test("messages sent during a clog travel as if sent at the heal, in order, and can be duplicated", () => {
		const harness = new NetworkHarness(
			twoNodeGraph({ fifo: false, duplicateRatio: 0.5, jitter: { kind: "uniform", maxUs: 5_000 } }),
		);
		harness.apply({ kind: "hold", link: 0, direction: "forward" }, 0);
		for (let i = 0; i < 50; i++) harness.send({ atUs: 10 + i });
		harness.apply({ kind: "heal", link: 0, direction: "forward" }, 100);
		harness.finish();
		const originals = harness.arrivals.filter(({ copy }) => copy === 0);
		expect(originals.map(({ sequence }) => sequence)).toEqual(Array.from({ length: 50 }, (_, i) => i + 1));
		expect(originals[0]?.atUs).toBeGreaterThanOrEqual(1_100);
		const firstSeen = [...new Set(harness.arrivals.map(({ sequence }) => sequence))];
		expect(firstSeen).toEqual([...firstSeen].sort((a, b) => a - b));
		expect(harness.arrivals.length).toBeGreaterThan(60);
	});

	test("on a FIFO link, messages sent after the heal arrive after the held ones", () => {
		const harness = new NetworkHarness(twoNodeGraph({ floorUs: 1 }));
		for (let i = 0; i < 3; i++) harness.send();
		harness.apply({ kind: "hold", link: 0, direction: "forward" }, 1);
		harness.apply({ kind: "heal", link: 0, direction: "forward" }, 1);
		harness.send({ atUs: 1 });
		expect(harness.finish()).toEqual(["2 0#1.0 > 1", "3 0#2.0 > 1", "4 0#3.0 > 1", "5 0#4.0 > 1"]);
	});

	test("a message held on two consecutive links incurs the full latency of the second", () => {
		const harness = new NetworkHarness(graph([linkPlan(0, 2), linkPlan(2, 1)], { switches: 1 }));
		harness.send();
		harness.apply({ kind: "hold", link: 0, direction: "both" }, 900);
		harness.apply({ kind: "heal", link: 0, direction: "both" }, 2_000);
		harness.apply({ kind: "hold", link: 1, direction: "both" }, 2_000);
		harness.apply({ kind: "heal", link: 1, direction: "both" }, 3_000);
		expect(harness.finish()).toEqual(["4000 0#1.0 > 1"]);
	});

	test("a heal releases each held message once", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.apply({ kind: "hold", link: 0, direction: "forward" }, 0);
		harness.send();
		harness.apply({ kind: "heal", link: 0, direction: "forward" }, 10);
		harness.apply({ kind: "hold", link: 0, direction: "forward" }, 2_000);
		harness.apply({ kind: "healAll" }, 2_010);
		expect(harness.finish()).toEqual(["1010 0#1.0 > 1"]);
	});

	test("a clogged link stays routable, and cutting it drops the held messages", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.apply({ kind: "hold", link: 0, direction: "both" }, 0);
		harness.send({ atUs: 5 });
		harness.apply({ kind: "cut", link: 0, direction: "both" }, 10);
		harness.apply({ kind: "heal", link: 0, direction: "both" }, 20);
		expect(harness.finish()).toEqual([]);
		expect(harness.lines).toEqual(["5 held 0#1.0 link 0", "10 cut 0#1.0 link 0"]);
	});

	test("a message is held when it reaches a clogged hop", () => {
		const harness = new NetworkHarness(graph([linkPlan(0, 2), linkPlan(2, 1)], { switches: 1 }));
		harness.send();
		harness.apply({ kind: "hold", link: 1, direction: "both" }, 1);
		harness.apply({ kind: "heal", link: 1, direction: "both" }, 4_000);
		expect(harness.finish()).toEqual(["5000 0#1.0 > 1"]);
		expect(harness.lines).toEqual(["1000 forwarded 0#1.0 vertex 2 link 1", "1000 held 0#1.0 link 1"]);
	});
});

describe("drop and delay commands", () => {
	test("drop removes every copy in flight and is rejected if there is none", () => {
		const harness = new NetworkHarness(twoNodeGraph({ duplicateRatio: 1 }));
		harness.send();
		expect(harness.apply({ kind: "drop", from: 0, sequence: 1 }, 10)).toBeNull();
		expect(harness.apply({ kind: "drop", from: 0, sequence: 1 }, 10)).toBe(
			"message 1 of n0 is not on its way: it has arrived, was lost or was never sent",
		);
		expect(harness.finish()).toEqual([]);
		expect(harness.lines).toEqual(["0 duplicated 0#1.1 link 0", "10 command 0#1.0 link 0", "10 command 0#1.1 link 0"]);
	});

	test("delay affects only the given message", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.send({ atUs: 0 });
		harness.send({ atUs: 1 });
		harness.apply({ kind: "delay", from: 0, sequence: 1, byUs: 500 }, 10);
		expect(harness.finish()).toEqual(["1001 0#2.0 > 1", "1500 0#1.0 > 1"]);
	});

	test("the delay of a held message applies after its release", () => {
		const harness = new NetworkHarness(twoNodeGraph({ fifo: false }));
		harness.send({ atUs: 0 });
		harness.apply({ kind: "hold", link: 0, direction: "forward" }, 900);
		harness.send({ atUs: 950 });
		harness.apply({ kind: "delay", from: 0, sequence: 1, byUs: 50 }, 960);
		harness.apply({ kind: "delay", from: 0, sequence: 2, byUs: 70 }, 960);
		harness.apply({ kind: "heal", link: 0, direction: "forward" }, 2_000);
		expect(harness.finish()).toEqual(["2150 0#1.0 > 1", "3070 0#2.0 > 1"]);
	});

	test("a negative or overflowing delay is rejected", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.send();
		expect(harness.apply({ kind: "delay", from: 0, sequence: 1, byUs: -1 }, 1)).toContain("0 at least");
		expect(harness.apply({ kind: "delay", from: 0, sequence: 1, byUs: Number.MAX_SAFE_INTEGER }, 1)).toContain(
			"end of time",
		);
		expect(harness.finish()).toEqual(["1000 0#1.0 > 1"]);
	});
});

describe("settings", () => {
	test.each([
		["floorUs", 0],
		["floorUs", 1.5],
		["jitterUs", -1],
		["lossRatio", 1.01],
		["duplicateRatio", -0.1],
		["corruptRatio", Number.NaN],
		["reorderRatio", 2],
		["bitsPerSecond", -1],
	] as const)("%s cannot be %d", (property, value) => {
		const harness = new NetworkHarness(twoNodeGraph());
		expect(harness.apply({ kind: "setLink", link: 0, direction: "both", property, value }, 0)).toContain(
			`${property} is ${value}`,
		);
		harness.send();
		expect(harness.finish()).toEqual(["1000 0#1.0 > 1"]);
	});

	test("reorderRatio suspends FIFO order until it is reset to 0", () => {
		const harness = new NetworkHarness(twoNodeGraph({ fifo: true }));
		const reorder = (value: number) =>
			({ kind: "setLink", link: 0, direction: "both", property: "reorderRatio", value }) as const;
		harness.apply(reorder(1), 0);
		for (let i = 0; i < 50; i++) harness.send({ atUs: i });
		harness.apply(reorder(0), 50);
		for (let i = 50; i < 100; i++) harness.send({ atUs: i });
		harness.finish();
		const order = harness.arrivals.map(({ sequence }) => sequence);
		expect(order.slice(0, 50)).not.toEqual(Array.from({ length: 50 }, (_, i) => i + 1));
		expect(order.slice(50)).toEqual(Array.from({ length: 50 }, (_, i) => i + 51));
	});

	test("a setting affects only later messages in its direction", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		harness.send({ atUs: 0, from: 0, to: 1 });
		harness.apply({ kind: "setLink", link: 0, direction: "forward", property: "lossRatio", value: 1 }, 10);
		harness.send({ atUs: 10, from: 0, to: 1 });
		harness.send({ atUs: 10, from: 1, to: 0 });
		expect(harness.finish()).toEqual(["1000 0#1.0 > 1", "1010 1#3.0 > 0"]);
		expect(harness.lines).toEqual(["10 loss 0#2.0 link 0"]);
	});

	test("non-network commands are ignored", () => {
		const harness = new NetworkHarness(twoNodeGraph());
		expect(harness.apply({ kind: "crash", nodes: [0] }, 0)).toBeNull();
	});
});
