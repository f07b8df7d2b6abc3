/** The room for blocks: a shelf on each machine, and one that counts the copies of the whole lab. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { instancesOf, nodesWith, runsAny } from "../../../shared/view/plan-nodes.ts";
import { plannedSaves } from "../../../shared/view/planned-saves.ts";
import type { ShelfPlace } from "../../../shared/view/shelves.ts";
import { readNumber, readString } from "../../../shared/view/values.ts";
import { filesShelfStrings as labels } from "./strings.ts";

export const summaryPlace = "file-copies";
export const blocksPlace = (node: number): string => placeId("blocks", node);

const blocksMax = 6;
const codedBlocksMax = 3;
export const copiesMax = 9;
const nameCharsMax = 12;
const code = { dataShards: 6, shards: 9 } as const;
const defaults = { fileBytes: 24_576, blockBytes: 16_384, copies: 3 } as const;

export interface BlockGrid {
	readonly blockCount: number;
	/** Of each block: its copies, or its shards. */
	readonly copyCount: number;
	readonly isCoded: boolean;
	/** The lab's only file, if that is a single block. Tokens then have room for a name. */
	readonly wholeFile: string | undefined;
}

/** What a block has if the steward's settings decide. */
export interface Redundancy {
	readonly isCoded: boolean;
	/** The copies or shards that it should have, and those that a read needs. */
	readonly wantedCount: number;
	readonly neededCount: number;
}

export function planRedundancy(plan: Plan): Redundancy {
	const config = instancesOf(plan, "files-steward")[0]?.config;
	if (readString(config, "layout") === "code")
		return { isCoded: true, wantedCount: code.shards, neededCount: code.dataShards };
	return { isCoded: false, wantedCount: readNumber(config, "copies", defaults.copies), neededCount: 1 };
}

/** Undefined if the lab has no file system, or one that only keeps the checkpoints of jobs. */
export function planGrid(plan: Plan): BlockGrid | undefined {
	if (!runsAny(plan, "files-blocks")) return undefined;
	const saves = plannedSaves(plan);
	if (saves.length === 0 && runsAny(plan, "jobs")) return undefined;
	const config = instancesOf(plan, "files-steward")[0]?.config;
	const usual = planRedundancy(plan);
	const copies = saves[0]?.copies ?? (usual.isCoded ? "coded" : usual.wantedCount);
	const isCoded = copies === "coded";
	const blockBytes =
		Math.max(1, readNumber(config, "blockBytes", defaults.blockBytes)) * (isCoded ? code.dataShards : 1);
	const count = saves.reduce((sum, { bytes = defaults.fileBytes }) => sum + Math.ceil(bytes / blockBytes), 0);
	return {
		blockCount: Math.min(count === 0 ? blocksMax : count, isCoded ? codedBlocksMax : blocksMax),
		copyCount: isCoded ? code.shards : Math.min(copies, copiesMax),
		isCoded,
		wholeFile: count === 1 && !isCoded ? saves[0]?.name.slice(0, nameCharsMax) : undefined,
	};
}

export function outline(plan: Plan): ServiceOutline {
	const grid = planGrid(plan);
	if (grid === undefined) return {};
	const { blockCount, copyCount, isCoded, wholeFile } = grid;
	const look = { sample: wholeFile ?? (isCoded ? "1a" : "9"), showsGaps: true, noun: labels.noun(isCoded) };
	const summary: ShelfPlace = {
		...look,
		id: summaryPlace,
		owner: "lab",
		nodes: [],
		slots: blockCount * copyCount,
		rowNames: Array.from({ length: isCoded ? blockCount : copyCount }, (_, row) => labels.row(row + 1, isCoded)),
		title: labels.noFile,
		hasNote: true,
	};
	const ofMachines = nodesWith(plan, "files-blocks").map(
		(node): ShelfPlace => ({ ...look, id: blocksPlace(node), owner: "node", nodes: [node], slots: blockCount }),
	);
	return { shelves: [summary, ...ofMachines] };
}
