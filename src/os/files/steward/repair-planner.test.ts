/** Which repairs follow from the records and reports. */
import { describe, expect, test } from "vitest";
import type { BlockRecord, Place } from "../records.ts";
import type { KnownMachine } from "./machines.ts";
import { type PlannerInput, planRepairs, type RepairPlan, type ScannedBlock } from "./repair-planner.ts";

interface Reported {
	/** Part to copy number. */
	readonly holds?: { readonly [part: string]: number };
	readonly lost?: { readonly [partAtCopy: string]: string };
	readonly liveness?: KnownMachine["liveness"];
	readonly isDraining?: boolean;
	readonly region?: string;
	readonly hasReported?: boolean;
}

function machine(
	name: string,
	{ holds = {}, lost = {}, liveness = "live", isDraining = false, region = name, hasReported = true }: Reported,
): KnownMachine {
	const copies = new Map(Object.entries(holds).map(([part, copy]) => [part, { copy, drive: 0, isPartial: false }]));
	const report = hasReported ? { next: 100, copies, losses: new Map(Object.entries(lost)) } : null;
	return { name, region, rack: "", incarnation: 1, liveness, isDraining, drives: [{ used: 0, capacity: 100 }], report };
}

/** A copied block, in the record on these nodes with copy number 7. */
function copied(block: string, at: readonly string[], wanted = 3): ScannedBlock {
	const places = at.map((name): Place => [name, 0, 7]);
	const record: BlockRecord = {
		path: "a",
		bytes: 9,
		needed: 1,
		wanted,
		chunkBytes: 9,
		shards: [{ bytes: 9, sum: 0, at: places }],
		gone: [],
	};
	return { block, version: 1, record };
}

function planFor(
	blocks: readonly ScannedBlock[],
	machines: { readonly [name: string]: Reported },
	more: Partial<PlannerInput> = {},
): RepairPlan {
	const known = new Map(Object.entries(machines).map(([name, reported]) => [name, machine(name, reported)]));
	return planRepairs({
		blocks,
		opens: new Set(),
		isComplete: true,
		machines: known,
		inProgress: new Map(),
		isSpread: true,
		...more,
	});
}

const has = (block: string, copy = 7): Reported => ({ holds: { [`${block}/0`]: copy } });
const partsOf = (found: RepairPlan): readonly string[] =>
	found.repairs.map(({ scanned, faultTolerance }) => `${scanned.block} ${faultTolerance}`);

describe("a block", () => {
	test("with all copies needs no repair", () => {
		const found = planFor([copied("1-1/00", ["x", "y", "z"])], {
			x: has("1-1/00"),
			y: has("1-1/00"),
			z: has("1-1/00"),
		});
		expect([found.repairs, found.recordUpdates, found.adoptions, [...found.deletions]]).toEqual([[], [], [], []]);
		expect(found.blockHealth[0]).toMatchObject({ available: 3, missing: 0, isLost: false });
	});

	test("with the fewest remaining copies comes first", () => {
		const dead = { liveness: "dead" } as const;
		const found = planFor(
			[copied("1-1/00", ["x", "y", "z"]), copied("1-2/00", ["x", "y"], 2), copied("1-3/00", ["x", "y", "z"])],
			{
				x: dead,
				y: { holds: { "1-1/00/0": 7, "1-2/00/0": 7, "1-3/00/0": 7 } },
				z: { holds: { "1-1/00/0": 7 }, lost: { "1-3/00/0@7": "rot" } },
			},
		);
		expect(partsOf(found)).toEqual(["1-2/00 0", "1-3/00 0", "1-3/00 0", "1-1/00 1"]);
	});

	test("is not repaired twice at the same time", () => {
		const found = planFor(
			[copied("1-1/00", ["x", "y", "z"])],
			{ x: { liveness: "dead" }, y: has("1-1/00"), z: has("1-1/00") },
			{ inProgress: new Map([["1-1/00/0", 1]]) },
		);
		expect(found.repairs).toEqual([]);
	});

	test("is not considered incomplete because a node has not reported since its restart, or because its report is older than the copy", () => {
		const found = planFor([copied("1-1/00", ["x", "y", "z"])], {
			x: { hasReported: false },
			y: has("1-1/00"),
			z: { hasReported: false },
		});
		expect([found.repairs, found.recordUpdates]).toEqual([[], []]);
		const young = planFor(
			[
				{
					...copied("1-1/00", []),
					record: { ...copied("1-1/00", []).record, wanted: 1, shards: [{ bytes: 9, sum: 0, at: [["x", 0, 100]] }] },
				},
			],
			{ x: {} },
		);
		expect([young.repairs, young.recordUpdates]).toEqual([[], []]);
	});

	test("has the reason in its record that the node of a lost copy has reported", () => {
		const found = planFor([copied("1-1/00", ["x", "y", "z"])], {
			x: { lost: { "1-1/00/0@7": "the drive failed" } },
			y: has("1-1/00"),
			z: {},
		});
		expect(found.recordUpdates[0]?.record.gone).toEqual([
			"a copy at x, drive 0: the drive failed",
			"a copy at z, drive 0: it was missing after a restart of its node",
		]);
		expect(found.recordUpdates[0]?.record.shards[0]?.at).toEqual([["y", 0, 7]]);
	});

	test("is lost without any copy, but not if its nodes only do not answer", () => {
		expect(planFor([copied("1-1/00", ["x"], 1)], { x: {} }).blockHealth[0]?.isLost).toBe(true);
		expect(planFor([copied("1-1/00", ["x"], 1)], { x: { liveness: "dead" } }).blockHealth[0]?.isLost).toBe(false);
	});
});

test("a block is not lost if another copy was reported, even by a node that does not answer now", () => {
	const gone = { lost: { "1-1/00/0@7": "rot" } };
	const silent = { ...has("1-1/00", 9), liveness: "silent" } as const;
	const found = planFor([copied("1-1/00", ["x", "y"])], { x: gone, y: gone, z: silent });
	expect(found.recordUpdates[0]?.record.shards[0]?.at).toEqual([["z", 0, 9]]);
	expect(found.blockHealth[0]?.isLost).toBe(false);
	expect(planFor([copied("1-1/00", ["x", "y"])], { x: gone, y: gone, z: {} }).blockHealth[0]?.isLost).toBe(true);
});

describe("a copy", () => {
	test("that is in no record is kept if one is missing, and removed only if enough others are confirmed", () => {
		const block = copied("1-1/00", ["x", "y"], 3);
		const kept = planFor([block], { x: has("1-1/00"), y: has("1-1/00"), z: has("1-1/00", 9) });
		expect(kept.adoptions.map((keep) => [keep.machine, keep.copy])).toEqual([["z", 9]]);
		expect([...kept.deletions]).toEqual([]);
		const full = { ...block, record: { ...block.record, wanted: 2 } };
		expect([...planFor([full], { x: has("1-1/00"), y: has("1-1/00"), z: has("1-1/00", 9) }).deletions]).toEqual([
			["z", [["1-1/00/0", 9]]],
		]);
		expect([
			...planFor([full], { x: has("1-1/00"), y: { liveness: "silent" }, z: has("1-1/00", 9) }).deletions,
		]).toEqual([]);
	});

	test("on a node that is being emptied counts until there are others, and is then removed", () => {
		const block = copied("1-1/00", ["x", "y", "z"]);
		const going = { ...has("1-1/00"), isDraining: true };
		const before = planFor([block], { x: going, y: has("1-1/00"), z: has("1-1/00"), w: {} });
		expect([partsOf(before), before.recordUpdates]).toEqual([["1-1/00 2"], []]);
		const listed = copied("1-1/00", ["x", "y", "z", "w"]);
		const after = planFor([listed], { x: going, y: has("1-1/00"), z: has("1-1/00"), w: has("1-1/00") });
		expect(after.recordUpdates[0]?.record.shards[0]?.at.map(([name]) => name)).toEqual(["y", "z", "w"]);
	});

	test("of an unknown file is removed, but not of one that is being written", () => {
		const orphan = { x: has("2-1/00") };
		expect([...planFor([], orphan).deletions]).toEqual([["x", [["2-1/00/0", 7]]]]);
		expect([...planFor([], orphan, { opens: new Set(["2-1"]) }).deletions]).toEqual([]);
		expect([...planFor([], orphan, { isComplete: false }).deletions]).toEqual([]);
	});

	test("moves to a region with too few copies, if no repair is needed", () => {
		const here = (copy: number): Reported => ({ ...has("1-1/00", copy), region: "texas" });
		const machines = { x: here(7), y: here(7), z: { ...has("1-1/00"), region: "ireland" }, w: { region: "tokyo" } };
		const block = copied("1-1/00", ["x", "y", "z"]);
		expect(planFor([block], machines).repairs).toMatchObject([{ shard: 0, replaces: ["x", 0, 7] }]);
		expect(planFor([block], machines, { isSpread: false }).repairs).toEqual([]);
	});
});

test("a coded block without three shards needs three repairs, and tolerates no further loss", () => {
	const shards = Array.from({ length: 9 }, (_, shard) => ({ bytes: 9, sum: 0, at: [[`m${shard}`, 0, 7] as const] }));
	const block: ScannedBlock = {
		block: "1-1/00",
		version: 1,
		record: { path: "a", bytes: 50, needed: 6, wanted: 1, chunkBytes: 9, shards, gone: [] },
	};
	const machines = Object.fromEntries(
		shards.map((_, shard) => [
			`m${shard}`,
			shard < 3 ? ({ liveness: "dead" } as const) : { holds: { [`1-1/00/${shard}`]: 7 } },
		]),
	);
	const found = planFor([block], machines);
	expect(found.repairs.map(({ shard, faultTolerance }) => [shard, faultTolerance])).toEqual([
		[0, 0],
		[1, 0],
		[2, 0],
	]);
	expect(found.blockHealth[0]).toMatchObject({ isLost: false, missing: 3 });
});
