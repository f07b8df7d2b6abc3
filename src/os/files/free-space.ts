/** How much the drives can store, and how much more still fits by the rules of placement. Pure. */
import { allShards, dataShards } from "./erasure/reed-solomon.ts";
import { overheadBytes } from "./placement.ts";
import type { MachineRecord, Settings, TrashRecord } from "./records.ts";

type Layout = Pick<Settings, "copies" | "spare">;
type Drives = readonly Pick<MachineRecord["drives"][number], "free">[];

/** A block server reserves the overhead once for the part, and keeps as much free besides. */
const slackBytes = 2 * overheadBytes;

/** The bytes on the drives for each byte of a file. */
const storedRatio = ({ copies }: Layout): number => copies || allShards / dataShards;

/** The number of machines that must store a part of each block before a save succeeds. */
export const machinesNeeded = ({ copies, spare }: Layout): number =>
	copies === 0 ? Math.min(allShards, dataShards + spare) : Math.min(copies, 1 + spare);

/** Whether a machine cannot store even one more byte. */
export const isFull = (drives: Drives): boolean => drives.every(({ free }) => free <= slackBytes);

/** The most that `count` different machines can each be given of something that may be divided in any way. */
function shareOf(rooms: readonly number[], count: number): number {
	const sorted = rooms.toSorted((a, b) => b - a);
	// The largest ones cannot use all their room, so the others are the limit.
	const limits = Array.from(
		{ length: count },
		(_, largest) => sorted.slice(largest).reduce((sum, room) => sum + room, 0) / (count - largest),
	);
	return Math.min(...limits);
}

/** @returns the bytes of files that still fit on these machines */
function freeBytesOf(machines: readonly Drives[], settings: Layout & Pick<Settings, "blockBytes">): number {
	const { blockBytes, copies } = settings;
	const needed = machinesNeeded(settings);
	const dataParts = copies === 0 ? dataShards : 1;
	const rooms = machines.map((drives) => drives.map(({ free }) => Math.max(0, free - slackBytes)));
	const slots = rooms.map((drives) => drives.reduce((sum, room) => sum + Math.floor(room / blockBytes), 0));
	const blockCount = Math.floor(shareOf(slots, needed));
	// Without room for a whole block, only one smaller file is sure to fit.
	if (blockCount === 0)
		return dataParts * (rooms.map((drives) => Math.max(0, ...drives)).sort((a, b) => b - a)[needed - 1] ?? 0);
	const slotCount = slots.reduce((sum, count) => sum + count, 0);
	return Math.floor(blockBytes * Math.min(blockCount * dataParts, slotCount / storedRatio(settings)));
}

/** In bytes of files, not of their copies. */
export interface Space {
	readonly sizeBytes: number;
	readonly usedBytes: number;
	/** Less than the rest of the size, if removed files or other data are still on the drives. */
	readonly freeBytes: number;
	/** The number of machines that cannot store anything more. */
	readonly fullCount: number;
	/** Removed files still take a noticeable part of the unused space. */
	readonly isFreeing: boolean;
}

interface SpaceRecords {
	/** Those that accept copies. */
	readonly machines: readonly Pick<MachineRecord, "drives">[];
	readonly settings: Layout & Pick<Settings, "blockBytes">;
	readonly usedBytes: number;
	readonly trash: readonly Pick<TrashRecord, "blocks">[];
}

/** Every changed file leaves a few blocks in the trash, which is not worth a mention on a disk with much room. */
const noticeableRatio = 1 / 16;

export function measureSpace({ machines, settings, usedBytes, trash }: SpaceRecords): Space {
	const working = machines
		.map(({ drives }) => drives.filter(({ capacity }) => capacity > 0))
		.filter((drives) => drives.length > 0);
	const sizeBytes = Math.floor(working.flat().reduce((sum, { capacity }) => sum + capacity, 0) / storedRatio(settings));
	const blockBytes = settings.blockBytes * (settings.copies === 0 ? dataShards : 1);
	// The last block of a file can have any size.
	const trashBytesMin = trash.reduce((sum, { blocks }) => sum + Math.max(0, blocks - 1) * blockBytes, 0);
	const trashBytesMax = trash.reduce((sum, { blocks }) => sum + blocks * blockBytes, 0);
	const unusedBytes = sizeBytes - usedBytes;
	// The machines' records lag by a few seconds, so they may lack the latest files.
	const freeBytes = Math.max(0, Math.min(unusedBytes - trashBytesMin, freeBytesOf(working, settings)));
	const heldBytes = Math.min(trashBytesMax, unusedBytes - freeBytes);
	return {
		sizeBytes,
		usedBytes,
		freeBytes,
		fullCount: working.filter(isFull).length,
		isFreeing: heldBytes > unusedBytes * noticeableRatio,
	};
}
