/**
 * View model for the file system: regions, machines, drives and their replicas, transfers in flight, and block health.
 * Pure.
 */

import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { isWipedSince, selectFacts, selectTombstones, type TypedEntry } from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { blockStated, copiesFound, copyHarmed, copyHeld, copyMoving, drivesStated } from "../fact-names.ts";

export const filesFacts = [copyHeld, copiesFound, copyHarmed, drivesStated, copyMoving, blockStated];

const hueCount = 6;

export interface ReplicaChip {
	/** Replica key: `file/block/shard`. */
	readonly part: string;
	/** File letter and block number, plus the shard for erasure-coded blocks. */
	readonly label: string;
	readonly path: string;
	/** -1 if the file is unknown. */
	readonly hue: number;
	/** A bit was flipped and no program has detected it. */
	readonly isCorrupted: boolean;
	/** Indexes of the events that stored and corrupted the replica. */
	readonly eventIndexes: readonly number[];
}

export interface DriveBox {
	readonly usedRatio: number;
	readonly hasFailed: boolean;
	readonly replicas: readonly ReplicaChip[];
}

export interface Transfer {
	readonly part: string;
	readonly label: string;
	readonly path: string;
	readonly hue: number;
	readonly from: readonly string[];
	readonly to: string;
	/** Index of the source event. */
	readonly eventIndex: number;
}

export interface MachineBox {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	/** Indexes of the events that published the drives and the inventory at boot. */
	readonly eventIndexes: readonly number[];
	readonly drives: readonly DriveBox[];
	readonly transfers: readonly Transfer[];
}

export interface RegionBox {
	readonly name: string;
	readonly machines: readonly MachineBox[];
}

export interface BlockRow {
	readonly block: string;
	readonly available: number;
	readonly replicaTarget: number;
	/** As published: "whole" (fully replicated), "thin" (under-replicated) or "lost". */
	readonly state: string;
	readonly reasons: readonly string[];
	readonly eventIndex: number;
}

export interface FileRow {
	readonly path: string;
	/** Short label on the map: `A` to `Z`, then `A2`, `B2`, ... */
	readonly letter: string;
	readonly hue: number;
	readonly blocks: readonly BlockRow[];
	/** The blocks of replaced versions, whose replicas are still on the drives. */
	readonly oldBlocks: readonly string[];
}

export interface FilesMap {
	readonly regions: readonly RegionBox[];
	readonly files: readonly FileRow[];
	readonly transfers: readonly Transfer[];
	/** Missing replicas that the steward (the repair coordinator) still counts as available. */
	readonly undetectedLosses: number;
}

interface StoredReplica {
	readonly copy: number;
	readonly drive: number;
	readonly eventIndex: number;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;
type HealthEntry = TypedEntry<typeof blockStated>;

export function readFilesMap(props: ModelInput): FilesMap {
	const healthEntries = selectFacts(props, blockStated);
	const files = readFiles(healthEntries);
	const fileByBlock = new Map(
		files.flatMap(({ hue, path, letter, blocks, oldBlocks }) =>
			[...blocks.map(({ block }) => block), ...oldBlocks].map((block) => [block, { hue, path, letter }] as const),
		),
	);
	const machines = readMachines(props, healthEntries, fileByBlock);
	const steward = healthEntries.at(-1)?.node;
	const isSeparated = findSeparations(props);
	const reachableMachines = machines.filter(({ node }) => steward === undefined || !isSeparated(steward, node));
	const regions = new Map<string, MachineBox[]>();
	for (const machine of machines) {
		const region = props.plan.regions[props.plan.nodes[machine.node]?.region ?? -1] ?? "";
		regions.set(region, [...(regions.get(region) ?? []), machine]);
	}
	return {
		regions: [...regions].map(([name, boxes]) => ({ name, machines: boxes })),
		files,
		transfers: machines.flatMap(({ transfers }) => transfers),
		undetectedLosses: countUndetectedLosses(reachableMachines, files),
	};
}

/**
 * Over all blocks, sums the replicas that the steward counts minus the intact ones on machines that are up.
 * @param machines those that the steward can reach
 */
function countUndetectedLosses(machines: readonly MachineBox[], files: readonly FileRow[]): number {
	const available = new Map<string, number>();
	const drives = machines.filter(({ status }) => status === "up").flatMap((machine) => machine.drives);
	const replicas = drives.filter(({ hasFailed }) => !hasFailed).flatMap((drive) => drive.replicas);
	for (const { part, isCorrupted } of replicas)
		if (!isCorrupted) available.set(blockIdOf(part), (available.get(blockIdOf(part)) ?? 0) + 1);
	const blocks = files.flatMap((file) => file.blocks).filter(({ state }) => state !== "lost");
	return blocks.reduce((sum, row) => {
		const assumedCount = Math.min(row.available, row.replicaTarget);
		return sum + Math.max(0, assumedCount - (available.get(row.block) ?? 0));
	}, 0);
}

function fileLetter(fileIndex: number): string {
	const letter = String.fromCharCode(65 + (fileIndex % 26));
	return fileIndex < 26 ? letter : `${letter}${Math.floor(fileIndex / 26) + 1}`;
}

/** Uses only the steward that published last, because a replaced steward leaves stale facts. */
function readFiles(healthEntries: readonly HealthEntry[]): readonly FileRow[] {
	const last = healthEntries.reduce<HealthEntry | undefined>(
		(latest, entry) => (latest === undefined || entry.index > latest.index ? entry : latest),
		undefined,
	);
	const byPath = new Map<string, BlockRow[]>();
	for (const { node, key, value, index } of healthEntries) {
		if (node !== last?.node || key === "") continue;
		const row: BlockRow = {
			block: key,
			available: value.standing,
			replicaTarget: value.wanted,
			state: value.state,
			reasons: value.why,
			eventIndex: index,
		};
		byPath.set(value.path, [...(byPath.get(value.path) ?? []), row]);
	}
	const paths = [...byPath.keys()].sort();
	return paths.map((path, fileIndex) => {
		const rows = byPath.get(path) ?? [];
		const replaced = new Set(replacedAmong(rows));
		return {
			path,
			letter: fileLetter(fileIndex),
			hue: fileIndex % hueCount,
			blocks: rows.filter((row) => !replaced.has(row)).sort((a, b) => (a.block < b.block ? -1 : 1)),
			oldBlocks: [...replaced].map(({ block }) => block),
		};
	});
}

/**
 * A replaced version stays in the trash for a while, under the same path. A block is named "CLIENT-SAVE/INDEX", so a
 * later save of the same client shows that it was replaced. No fact orders the saves of different clients.
 */
function replacedAmong(rows: readonly BlockRow[]): readonly BlockRow[] {
	const saves = rows.map((row) => {
		const [client = "", save] = row.block.split(/[-/]/);
		return { row, client, save: Number(save) };
	});
	const latestSaves = new Map(saves.toSorted((a, b) => a.save - b.save).map(({ client, save }) => [client, save]));
	return saves.flatMap(({ row, client, save }) => (save < (latestSaves.get(client) ?? save) ? [row] : []));
}

function blockIdOf(part: string): string {
	return part.slice(0, Math.max(0, part.lastIndexOf("/")));
}

/** `2`, or `2.7` for a shard of an erasure-coded block. */
function blockLabel(part: string, isCoded: boolean): string {
	const [, block = "?", shard = "?"] = part.split("/");
	const number = Number(block) + 1;
	return isCoded ? `${number}.${shard}` : `${number}`;
}

type FileByBlock = ReadonlyMap<string, { readonly hue: number; readonly path: string; readonly letter: string }>;

function readMachines(
	props: ModelInput,
	healthEntries: readonly HealthEntry[],
	fileByBlock: FileByBlock,
): readonly MachineBox[] {
	const { plan, statusOf } = props;
	const published = {
		found: selectFacts(props, copiesFound),
		held: selectFacts(props, copyHeld),
		removed: selectTombstones(props, copyHeld),
		harmed: selectFacts(props, copyHarmed),
		drives: selectFacts(props, drivesStated),
		moving: selectFacts(props, copyMoving),
	};
	const erasureCodedBlocks = new Set(healthEntries.flatMap(({ key, value }) => (value.needed > 1 ? [key] : [])));
	const appearanceOf = (part: string): { label: string; path: string; hue: number } => {
		const { hue = -1, path = "", letter = "" } = fileByBlock.get(blockIdOf(part)) ?? {};
		return { label: `${letter}${blockLabel(part, erasureCodedBlocks.has(blockIdOf(part)))}`, path, hue };
	};
	return plan.nodes.flatMap(({ name, services, disk }, node): MachineBox[] => {
		if (!services.some(({ service }) => service === "files-blocks")) return [];
		const ofNode = <Entry extends FactEntry>(entries: readonly Entry[]): readonly Entry[] =>
			entries.filter((entry) => entry.node === node);
		const isOnDisk = (entry: FactEntry): boolean => !isWipedSince(props, entry);
		const [inventory] = ofNode(published.found);
		const held = readStoredReplicas({
			inventory: inventory !== undefined && isOnDisk(inventory) ? inventory : undefined,
			held: ofNode(published.held).filter(isOnDisk),
			removed: ofNode(published.removed),
		});
		const corrupted = new Map(
			ofNode(published.harmed).map(({ key, value, index }) => [key, { copy: value.copy, index }]),
		);
		const [drivesFact] = ofNode(published.drives);
		const drives = Array.from({ length: disk.drives }, (_, drive): DriveBox => {
			const state = drivesFact?.value.drives[drive];
			const copies = [...held].filter(([, copy]) => copy.drive === drive);
			return {
				hasFailed: state?.isDead === true,
				usedRatio: state === undefined ? 0 : state.used / Math.max(1, state.capacity),
				replicas: copies
					.map(([part, { copy, eventIndex }]): ReplicaChip => {
						const corruption = corrupted.get(part);
						const isCorrupted = corruption?.copy === copy;
						return {
							part,
							...appearanceOf(part),
							isCorrupted,
							eventIndexes: isCorrupted ? [eventIndex, corruption.index] : [eventIndex],
						};
					})
					.sort((a, b) => a.hue - b.hue || (a.part < b.part ? -1 : 1)),
			};
		});
		const status = statusOf(node);
		const transferFacts =
			status === "down" ? [] : ofNode(published.moving).filter(({ index }) => index > (inventory?.index ?? -1));
		const transfers = transferFacts.map(
			({ key, value, index: eventIndex }): Transfer => ({
				part: key,
				...appearanceOf(key),
				from: value.from,
				to: name,
				eventIndex,
			}),
		);
		const eventIndexes = [inventory, drivesFact].flatMap((entry) => entry?.index ?? []);
		return [{ node, name, status, eventIndexes, drives, transfers }];
	});
}

/** A machine's replicas: its inventory at the last boot plus those stored since, without those removed since. */
function readStoredReplicas({
	inventory,
	held,
	removed,
}: {
	readonly inventory: TypedEntry<typeof copiesFound> | undefined;
	readonly held: readonly TypedEntry<typeof copyHeld>[];
	readonly removed: readonly FactEntry[];
}): ReadonlyMap<string, StoredReplica> {
	const copies = new Map<string, StoredReplica>();
	const sinceIndex = inventory?.index ?? -1;
	for (const [part, copy, drive] of inventory?.value.copies ?? [])
		copies.set(part, { copy, drive, eventIndex: sinceIndex });
	for (const { key, index } of removed) if (index > sinceIndex) copies.delete(key);
	const storedSinceBoot = held.filter(({ index }) => index > sinceIndex);
	for (const { key, value, index: eventIndex } of storedSinceBoot)
		copies.set(key, { copy: value.copy, drive: value.drive, eventIndex });
	return copies;
}
