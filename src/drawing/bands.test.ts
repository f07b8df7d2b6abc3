import { expect, test } from "vitest";
import { encode } from "../shared/codec.ts";
import type { EventKind } from "../shared/events/event-schema.ts";
import type { LinkModel, Plan } from "../shared/plan/plan.ts";
import { type Band, BandFold } from "./bands.ts";

const linkModel = {
	floorUs: 500,
	jitter: { kind: "constant", us: 0 },
	lossRatio: 0,
	bitsPerSecond: 0,
} as unknown as LinkModel;
const plan = {
	nodes: ["a", "b", "c"].map((name) => ({ name, clock: { kind: "linear", driftPpm: 20 } })),
	links: [
		{ name: "a-b", a: 0, b: 1, forward: linkModel, backward: linkModel },
		{ name: "b-c", a: 1, b: 2, forward: linkModel, backward: linkModel },
	],
} as unknown as Plan;

type EventSpec = readonly [
	atUs: number,
	kind: EventKind,
	details?: { readonly node?: number; readonly body?: unknown; readonly [field: string]: unknown },
];

function foldEvents(...events: readonly EventSpec[]): BandFold {
	const fold = new BandFold(plan);
	events.forEach(([atUs, kind, { node = -1, body, ...fields } = {}], index) => {
		fold.take(
			{
				kind,
				node,
				atUs,
				fields: fields as { [field: string]: number | string },
				body: body === undefined ? new Uint8Array(0) : encode(body as never),
			},
			index,
		);
	});
	return fold;
}

const summarise = ({ kind, node, link, direction, detail, fromUs, toUs }: Band): string =>
	`${kind} ${node >= 0 ? `node ${node}` : link >= 0 ? `link ${link} ${direction}` : "all"}${detail === "" ? "" : ` ${detail}`} ${fromUs}..${toUs ?? ""}`;
const summariseBands = (...events: readonly EventSpec[]): readonly string[] =>
	foldEvents(...events).bands.map(summarise);

test("a node is down from its crash until it boots, or indefinitely", () => {
	expect(
		summariseBands(
			[0, "nodeBooted", { node: 2 }],
			[6, "nodeCrashed", { node: 2 }],
			[8, "nodeCrashed", { node: 1 }],
			[11, "nodeRestarting", { node: 2 }],
			[12, "nodeBooted", { node: 2 }],
		),
	).toEqual(["down node 2 6..12", "down node 1 8.."]);
});

test("a crash ends a pause, and a slow band lasts until normal speed is restored", () => {
	expect(
		summariseBands(
			[1, "nodeSlowed", { node: 0, factorMilli: 20_000 }],
			[10, "nodePaused", { node: 0 }],
			[12, "nodeCrashed", { node: 0 }],
			[13, "nodeSlowed", { node: 0, factorMilli: 2_500 }],
			[20, "nodeSlowed", { node: 0, factorMilli: 1_000 }],
		),
	).toEqual(["slow node 0 20× 1..13", "paused node 0 10..12", "down node 0 12..", "slow node 0 2.5× 13..20"]);
});

test("a jump band shows the sum of the steps, until they are undone or have made up for a drift", () => {
	const step = (atUs: number, deltaUs: number): EventSpec => [atUs, "clockStepped", { node: 1, deltaUs }];
	expect(summariseBands(step(3, 2_000_000), step(5, -3_000_000), step(9, 1_000_000))).toEqual([
		"jump node 1 +2 s 3..5",
		"jump node 1 −1 s 5..9",
	]);
	const drift = (atUs: number, driftPpm: number): EventSpec => [atUs, "clockDriftChanged", { node: 1, driftPpm }];
	expect(summariseBands(drift(0, 500_020), drift(4_000, 20), step(5_000, -2_000))).toEqual([
		"drift node 1 +50.002% 0..4000",
	]);
});

test("a drift band lasts until the planned drift is restored", () => {
	const drift = (atUs: number, driftPpm: number): EventSpec => [atUs, "clockDriftChanged", { node: 1, driftPpm }];
	expect(summariseBands(drift(3, -500), drift(5, 300), drift(9, 20))).toEqual([
		"drift node 1 −500 ppm 3..5",
		"drift node 1 +300 ppm 5..9",
	]);
});

test("a new partition ends the previous band and has its own groups", () => {
	const fold = foldEvents(
		[1, "networkPartitioned", { body: [[0], [1, 2]] }],
		[5, "networkPartitioned", { body: [[0, 1], [2]] }],
		[9, "networkHealed"],
	);
	expect(fold.bands.map(summarise)).toEqual(["partition all 1..5", "partition all 5..9"]);
	expect(fold.bands.map(({ groups }) => groups)).toEqual([
		[[0], [1, 2]],
		[[0, 1], [2]],
	]);
});

test("a link cut in both directions is one band; healing one direction starts a new band for the other", () => {
	const link = (atUs: number, kind: EventKind, direction: string): EventSpec => [atUs, kind, { link: 1, direction }];
	expect(
		summariseBands(link(2, "linkCut", "both"), link(6, "linkHealed", "forward"), link(9, "linkHealed", "both")),
	).toEqual(["cut link 1 both 2..6", "cut link 1 backward 6..9"]);
	expect(
		summariseBands(link(2, "linkCut", "forward"), link(4, "linkClogged", "backward"), link(5, "linkClogged", "both")),
	).toEqual(["cut link 1 forward 2..5", "clogged link 1 backward 4..5", "clogged link 1 both 5.."]);
});

test("healing everything ends cuts, clogs and partitions, but not property changes", () => {
	const events: readonly EventSpec[] = [
		[1, "linkCut", { link: 0, direction: "both" }],
		[2, "linkClogged", { link: 1, direction: "forward" }],
		[3, "linkChanged", { link: 0, direction: "both", body: { property: "lossRatio", value: 0.05 } }],
		[4, "networkPartitioned", { body: [[0], [1]] }],
		[8, "networkHealed"],
	];
	expect(summariseBands(...events)).toEqual([
		"cut link 0 both 1..8",
		"clogged link 1 forward 2..8",
		"changed link 0 both loss 5% 3..",
		"partition all 4..8",
	]);
});

test("each changed link property has its own band until the planned value is restored", () => {
	const set = (atUs: number, property: string, value: number, direction = "both"): EventSpec => [
		atUs,
		"linkChanged",
		{ link: 0, direction, body: { property, value } },
	];
	expect(
		summariseBands(
			set(1, "floorUs", 80_000),
			set(2, "jitterUs", 5_000, "forward"),
			set(4, "floorUs", 500),
			set(6, "jitterUs", 0),
		),
	).toEqual(["changed link 0 both latency 80 ms 1..4", "changed link 0 forward jitter up to 5 ms 2..6"]);
	expect(summariseBands(set(1, "nonsense", 3))).toEqual([]);
});

test("a repeated fault yields one band, and an immediately reverted fault yields none", () => {
	const cut: EventSpec = [3, "linkCut", { link: 0, direction: "both" }];
	expect(summariseBands(cut, [4, "linkCut", { link: 0, direction: "both" }])).toEqual(["cut link 0 both 3.."]);
	expect(summariseBands(cut, [3, "linkHealed", { link: 0, direction: "both" }])).toEqual([]);
});

test("events with invalid nodes, links or groups are ignored", () => {
	expect(
		summariseBands(
			[1, "nodeCrashed", { node: 9 }],
			[2, "linkCut", { link: 7, direction: "both" }],
			[3, "linkChanged", { link: 0, direction: "both", body: 7 }],
		),
	).toEqual([]);
	expect(foldEvents([1, "networkPartitioned", { body: [[0, 99, "x"], 5] }]).bands[0]?.groups).toEqual([[0], []]);
	expect(foldEvents([1, "networkPartitioned", { body: "no groups" }]).bands[0]?.groups).toEqual([]);
});

test("a range query returns overlapping bands, the longest if there are too many", () => {
	const crash = (node: number, fromUs: number, toUs: number): readonly EventSpec[] => [
		[fromUs, "nodeCrashed", { node }],
		[toUs, "nodeBooted", { node }],
	];
	const fold = foldEvents(...crash(0, 10, 100), ...crash(1, 110, 120), ...crash(2, 130, 190), [
		200,
		"nodePaused",
		{ node: 0 },
	]);
	expect(fold.within(50, 125, 9)).toMatchObject({ bands: [{ node: 0 }, { node: 1 }], omitted: 0 });
	expect(fold.within(0, 300, 2).bands.map(summarise)).toEqual(["down node 0 10..100", "paused node 0 200.."]);
	expect(fold.within(0, 300, 2).omitted).toBe(2);
});
