/** Which repairs follow from the records and reports. */
import { describe, expect, test } from "vitest";
import type { BlockRecord, Place } from "../records.ts";
import type { KnownMachine } from "./machines.ts";
import { planRepairs, type ScannedBlock, type Survey, type SurveyInput } from "./repair-planner.ts";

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

function look(
	blocks: readonly ScannedBlock[],
	machines: { readonly [name: string]: Reported },
	more: Partial<SurveyInput> = {},
): Survey {
	const known = new Map(Object.entries(machines).map(([name, reported]) => [name, machine(name, reported)]));
	return planRepairs({
		blocks,
		opens: new Set(),
		isComplete: true,
		machines: known,
		underWay: new Map(),
		isSpread: true,
		...more,
	});
}

const has = (block: string, copy = 7): Reported => ({ holds: { [`${block}/0`]: copy } });
const partsOf = (found: Survey): readonly string[] =>
	found.needs.map(({ scanned, slack }) => `${scanned.block} ${slack}`);

describe("a block", () => {
	test("with all copies needs no repair", () => {
		const found = look([copied("1-1/00", ["x", "y", "z"])], { x: has("1-1/00"), y: has("1-1/00"), z: has("1-1/00") });
		expect([found.needs, found.relists, found.keeps, [...found.drops]]).toEqual([[], [], [], []]);
		expect(found.healths[0]).toMatchObject({ standing: 3, missing: 0, isLost: false });
	});

	test("with the fewest remaining copies comes first", () => {
		const dead = { liveness: "dead" } as const;
		const found = look(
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
		const found = look(
			[copied("1-1/00", ["x", "y", "z"])],
			{ x: { liveness: "dead" }, y: has("1-1/00"), z: has("1-1/00") },
			{ underWay: new Map([["1-1/00/0", 1]]) },
		);
		expect(found.needs).toEqual([]);
	});

	test("is not considered incomplete because a node has not reported since its restart, or because its report is older than the copy", () => {
		const found = look([copied("1-1/00", ["x", "y", "z"])], {
			x: { hasReported: false },
			y: has("1-1/00"),
			z: { hasReported: false },
		});
		expect([found.needs, found.relists]).toEqual([[], []]);
		const young = look(
			[
				{
					...copied("1-1/00", []),
					record: { ...copied("1-1/00", []).record, wanted: 1, shards: [{ bytes: 9, sum: 0, at: [["x", 0, 100]] }] },
				},
			],
			{ x: {} },
		);
		expect([young.needs, young.relists]).toEqual([[], []]);
	});

	test("has the reason in its record that the node of a lost copy has reported", () => {
		const found = look([copied("1-1/00", ["x", "y", "z"])], {
			x: { lost: { "1-1/00/0@7": "the drive failed" } },
			y: has("1-1/00"),
			z: {},
		});
		expect(found.relists[0]?.record.gone).toEqual([
			"a copy at x, drive 0: the drive failed",
			"a copy at z, drive 0: it was missing after a restart of its node",
		]);
		expect(found.relists[0]?.record.shards[0]?.at).toEqual([["y", 0, 7]]);
	});

	test("is lost without any copy, but not if its nodes only do not answer", () => {
		expect(look([copied("1-1/00", ["x"], 1)], { x: {} }).healths[0]?.isLost).toBe(true);
		expect(look([copied("1-1/00", ["x"], 1)], { x: { liveness: "dead" } }).healths[0]?.isLost).toBe(false);
	});
});

test("a block is not lost if another copy was reported, even by a node that does not answer now", () => {
	const gone = { lost: { "1-1/00/0@7": "rot" } };
	const silent = { ...has("1-1/00", 9), liveness: "silent" } as const;
	const found = look([copied("1-1/00", ["x", "y"])], { x: gone, y: gone, z: silent });
	expect(found.relists[0]?.record.shards[0]?.at).toEqual([["z", 0, 9]]);
	expect(found.healths[0]?.isLost).toBe(false);
	expect(look([copied("1-1/00", ["x", "y"])], { x: gone, y: gone, z: {} }).healths[0]?.isLost).toBe(true);
});

describe("a copy", () => {
	test("that is in no record is kept if one is missing, and removed only if enough others are confirmed", () => {
		const block = copied("1-1/00", ["x", "y"], 3);
		const kept = look([block], { x: has("1-1/00"), y: has("1-1/00"), z: has("1-1/00", 9) });
		expect(kept.keeps.map((keep) => [keep.machine, keep.copy])).toEqual([["z", 9]]);
		expect([...kept.drops]).toEqual([]);
		const full = { ...block, record: { ...block.record, wanted: 2 } };
		expect([...look([full], { x: has("1-1/00"), y: has("1-1/00"), z: has("1-1/00", 9) }).drops]).toEqual([
			["z", [["1-1/00/0", 9]]],
		]);
		expect([...look([full], { x: has("1-1/00"), y: { liveness: "silent" }, z: has("1-1/00", 9) }).drops]).toEqual([]);
	});

	test("on a node that is being emptied counts until there are others, and is then removed", () => {
		const block = copied("1-1/00", ["x", "y", "z"]);
		const going = { ...has("1-1/00"), isDraining: true };
		const before = look([block], { x: going, y: has("1-1/00"), z: has("1-1/00"), w: {} });
		expect([partsOf(before), before.relists]).toEqual([["1-1/00 2"], []]);
		const listed = copied("1-1/00", ["x", "y", "z", "w"]);
		const after = look([listed], { x: going, y: has("1-1/00"), z: has("1-1/00"), w: has("1-1/00") });
		expect(after.relists[0]?.record.shards[0]?.at.map(([name]) => name)).toEqual(["y", "z", "w"]);
	});

	test("of an unknown file is removed, but not of one that is being written", () => {
		const orphan = { x: has("2-1/00") };
		expect([...look([], orphan).drops]).toEqual([["x", [["2-1/00/0", 7]]]]);
		expect([...look([], orphan, { opens: new Set(["2-1"]) }).drops]).toEqual([]);
		expect([...look([], orphan, { isComplete: false }).drops]).toEqual([]);
	});

	test("moves to a region with too few copies, if no repair is needed", () => {
		const here = (copy: number): Reported => ({ ...has("1-1/00", copy), region: "texas" });
		const machines = { x: here(7), y: here(7), z: { ...has("1-1/00"), region: "ireland" }, w: { region: "tokyo" } };
		const block = copied("1-1/00", ["x", "y", "z"]);
		expect(look([block], machines).needs).toMatchObject([{ shard: 0, instead: ["x", 0, 7] }]);
		expect(look([block], machines, { isSpread: false }).needs).toEqual([]);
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
	const found = look([block], machines);
	expect(found.needs.map(({ shard, slack }) => [shard, slack])).toEqual([
		[0, 0],
		[1, 0],
		[2, 0],
	]);
	expect(found.healths[0]).toMatchObject({ isLost: false, missing: 3 });
});
