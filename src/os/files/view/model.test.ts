/** Tests the file system view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import {
	blockStated,
	changeBegun,
	copiesFound,
	copyHarmed,
	copyHeld,
	copyMoving,
	drivesStated,
} from "../fact-names.ts";
import { readDetails } from "./details.ts";
import { readBlocks, readMachines } from "./model.ts";

const propsFor = factTableBuilder({ m1: ["files-blocks"], k1: [], k2: [] });
type Facts = Parameters<typeof propsFor>[0];

const key = "1-1/00/0";
const held = (copy: number) => ["m1", copyHeld, { key, copy, drive: 0, bytes: 9, isSynced: true }] as const;
const health = (node: string, block: string, state: string) =>
	[node, blockStated, { key: block, path: "a", needed: 1, wanted: 2, standing: 1, state, shards: 1, why: [] }] as const;
const replicasOf = (facts: Facts, down: string[] = []) => readMachines(propsFor(facts, { down }))[0]?.replicas;
const blocksOf = (facts: Facts) => readBlocks(propsFor(facts), readMachines(propsFor(facts)));

test("a replica that a restart did not find is destroyed", () => {
	const found = (copies: [string, number, number][]) => ["m1", copiesFound, { wiped: [false], copies }] as const;
	expect(replicasOf([held(3), found([])])).toMatchObject([{ state: "destroyed" }]);
	expect(replicasOf([held(3), found([[key, 3, 0]])])).toMatchObject([{ block: "1-1/00", state: "stored" }]);
});

test("a corrupted replica links to the corrupting event until it is replaced", () => {
	const harmed = ["m1", copyHarmed, { key, copy: 3 }] as const;
	expect(replicasOf([held(3), harmed])).toMatchObject([{ state: "corrupted", event: 1 }]);
	expect(replicasOf([held(3), harmed, held(4)])).toMatchObject([{ state: "stored", event: 2 }]);
});

test("lists transfers with their sources, unless the target is down", () => {
	const moving = ["m1", copyMoving, { key, from: ["m2"], bytes: 9 }] as const;
	expect(replicasOf([moving])).toMatchObject([{ state: "incoming", repair: { from: ["m2"] } }]);
	expect(replicasOf([moving], ["m1"])).toEqual([]);
});

test("uses the steward that published last", () => {
	const blocks = blocksOf([health("k1", "1-1/00", "thin"), health("k2", "1-1/00", "whole")]);
	expect(blocks.map((block) => block.health?.value.state)).toEqual(["whole"]);
});

test("a lost block of a replaced version is not a block of the file", () => {
	expect(blocksOf([health("k1", "1-1/00", "lost"), health("k1", "1-2/00", "whole")])).toMatchObject([{ id: "1-2/00" }]);
});

test("a file's blocks appear before the steward has seen them", () => {
	const save = ["k1", changeBegun, { call: "1", path: "a", id: "1-1", checksum: 0 }] as const;
	expect(blocksOf([save, held(3)])).toEqual([{ id: "1-1/00", path: "a", number: 1 }]);
});

test("distinguishes a failed drive from an empty one", () => {
	const empty = { used: 0, capacity: 9 };
	const props = propsFor([["m1", drivesStated, { rack: "a", drives: [{ ...empty, isDead: true }, empty] }]]);
	expect(readDetails(props, readMachines(props), 0).map(({ text }) => text)).toEqual(["failed", "0 replicas, 0% full"]);
});
