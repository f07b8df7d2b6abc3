import { expect, test } from "vitest";
import { measureSpace, type Space } from "./free-space.ts";

const blockBytes = 16_384;
const capacity = 101 * blockBytes;

/** @param freeBlocks of each machine's drive, besides the room that a block server keeps free */
function spaceOf(freeBlocks: readonly number[], { copies = 3, usedBytes = 0, trashBlocks = 0 } = {}): Space {
	const machines = freeBlocks.map((blocks) => ({ drives: [{ free: blocks * blockBytes + 2_048, capacity }] }));
	const trash = [{ blocks: trashBlocks }];
	return measureSpace({ machines, settings: { copies, spare: 1, blockBytes }, usedBytes, trash });
}

test.each([
	["each block needs room for its three copies", [30, 30, 30, 30], 3, 40],
	["one machine with room is not enough for a save", [100, 0, 0, 0], 3, 0],
	["the second copies limit what an empty machine can take", [100, 2, 3, 0], 3, 5],
	["single copies can all go to one machine", [100, 0, 0, 0], 1, 100],
	["one small file fits where no whole block does", [0.5, 0.25, 0.125, 0], 3, 0.25],
	["a coded block needs seven machines", [9, 9, 9, 9, 9, 9, 0, 0, 0], 0, 0],
	["a coded block takes half as much again", [10, 10, 10, 10, 10, 10, 10, 10, 10], 0, 60],
])("%s", (_title, freeBlocks, copies, blocks) => {
	expect(spaceOf(freeBlocks, { copies }).freeBytes).toBe(blocks * blockBytes);
});

test("files and removed files count before the machines have reported them", () => {
	const space = spaceOf([100, 100, 100], { usedBytes: 11 * blockBytes, trashBlocks: 31 });
	expect(space).toMatchObject({ freeBytes: 60 * blockBytes, isFreeing: true, fullCount: 0 });
});

test("a few removed blocks are mentioned only if the disk is nearly full", () => {
	expect(spaceOf([98, 98, 98], { trashBlocks: 2 }).isFreeing).toBe(false);
	expect(spaceOf([0, 0, 0], { usedBytes: 98 * blockBytes, trashBlocks: 2 })).toMatchObject({
		isFreeing: true,
		fullCount: 3,
	});
});
