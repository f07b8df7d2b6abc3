/** View model for the file system: the blocks of its files, and the replicas on each machine. Pure. */

import { asMap } from "../../../shared/encoding/plain-value.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import {
	isWipedSince,
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
	selectRemovedFacts,
	selectTombstones,
	type TypedEntry,
} from "../../../shared/view/members.ts";
import { readNumber } from "../../../shared/view/values.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import {
	blockStated,
	changeBegun,
	copiesFound,
	copyHarmed,
	copyHeld,
	copyMoving,
	drivesStated,
} from "../fact-names.ts";

export const filesFacts = [copyHeld, copiesFound, copyHarmed, drivesStated, copyMoving, blockStated, changeBegun];

export interface Replica {
	/** `CLIENT-SAVE/INDEX`. */
	readonly block: string;
	/** 0 unless the block is erasure-coded. */
	readonly shard: number;
	/** `corrupted`: no program has detected it yet. `destroyed`: by a fault. */
	readonly state: "stored" | "corrupted" | "incoming" | "destroyed";
	readonly drive?: number;
	/** Of a replica that a repair makes or has made: the machines that it asked first. */
	readonly repair?: { readonly from: readonly string[]; readonly endUs?: number } | undefined;
	/** The event that caused its state, or else the one that stored it. */
	readonly event: number;
}

export interface Machine extends Member {
	readonly replicas: readonly Replica[];
	readonly drives: TypedEntry<typeof drivesStated> | undefined;
}

export interface Block {
	readonly id: string;
	readonly path: string;
	/** Within its file, from 1. */
	readonly number: number;
	/** Undefined until the steward has seen the block. */
	readonly health?: TypedEntry<typeof blockStated>;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

export const isOnDisk = ({ state }: Replica): boolean => state === "stored" || state === "corrupted";

const indexIn = (name: string, position: number): number => Number.parseInt(name.split("/")[position] ?? "", 10) || 0;
const addressOf = (part: string) => ({ block: part.split("/", 2).join("/"), shard: indexIn(part, 2) });

/** The blocks of the current version of each file, ordered by path and number. */
export function readBlocks(props: ModelInput, machines: readonly Machine[]): readonly Block[] {
	const entries = selectFacts(props, blockStated);
	// A replaced steward leaves stale facts.
	const steward = entries.at(-1)?.node;
	const known = entries
		.filter(({ node }) => node === steward)
		.map((health) => ({ id: health.key, path: health.value.path, number: indexIn(health.key, 1) + 1, health }));
	const byPath = Map.groupBy<string, Block>(known, ({ path }) => path);
	const stored = [...new Set(machines.flatMap(({ replicas }) => replicas.map(({ block }) => block)))];
	for (const { value: save } of selectFacts(props, changeBegun)) {
		if (byPath.has(save.path)) continue;
		const ids = stored.filter((id) => id.startsWith(`${save.id}/`));
		byPath.set(
			save.path,
			ids.map((id) => ({ id, path: save.path, number: indexIn(id, 1) + 1 })),
		);
	}
	return [...byPath.keys()].sort().flatMap((path) => withoutReplaced(byPath.get(path) ?? []));
}

/**
 * A replaced version stays in the trash for a while, under the same path. A later save of the same client shows that it
 * was replaced. No fact orders the saves of different clients.
 */
function withoutReplaced(blocks: readonly Block[]): readonly Block[] {
	const saves = blocks.map((block) => {
		const [client = "", save] = block.id.split(/[-/]/);
		return { block, client, save: Number(save) };
	});
	const latestSaves = new Map(saves.toSorted((a, b) => a.save - b.save).map(({ client, save }) => [client, save]));
	return saves
		.flatMap(({ block, client, save }) => (save < (latestSaves.get(client) ?? save) ? [] : [block]))
		.sort((a, b) => (a.id < b.id ? -1 : 1));
}

export function readMachines(props: ModelInput): readonly Machine[] {
	const factsByNode = Map.groupBy(props.facts, ({ node }) => node);
	return listMembers(props, "files-blocks").map((member) => {
		const own = { ...props, facts: factsByNode.get(member.node) ?? [] };
		return { ...member, replicas: readReplicas(own), drives: selectFacts(own, drivesStated).at(-1) };
	});
}

/** @param own has the facts of one machine */
function readReplicas(own: ModelInput): readonly Replica[] {
	const harmed = new Map(selectFacts(own, copyHarmed).map((entry) => [entry.key, entry]));
	const repairs = new Map(selectRemovedFacts(own, copyMoving).map((repair) => [repair.entry.key, repair]));
	const wasHarmed = ({ key, value }: FactEntry): boolean =>
		asMap(value).wasHarmed === true || harmed.get(key)?.value.copy === readNumber(value, "copy");
	// Each loop overrides the ones before it, so only the copies that are no longer stored stay destroyed.
	const replicas = new Map<string, Replica>();
	for (const { key, index } of [...selectFacts(own, copyHeld), ...selectTombstones(own, copyHeld).filter(wasHarmed)])
		replicas.set(key, { ...addressOf(key), state: "destroyed", event: index });
	for (const { key, index, value } of selectMemoryFacts(own, copyMoving))
		replicas.set(key, { ...addressOf(key), state: "incoming", repair: { from: value.from }, event: index });
	for (const [part, { copy, drive, event }] of readStoredCopies(own)) {
		const made = repairs.get(part);
		const isRepaired = made !== undefined && made.entry.index < event && event < made.tombstone.index;
		const repair = isRepaired ? { from: made.entry.value.from, endUs: made.tombstone.atUs } : undefined;
		const stored: Replica = { ...addressOf(part), state: "stored", drive, repair, event };
		const harm = harmed.get(part);
		replicas.set(part, harm?.value.copy === copy ? { ...stored, state: "corrupted", event: harm.index } : stored);
	}
	return [...replicas.values()];
}

interface StoredCopy {
	readonly copy: number;
	readonly drive: number;
	readonly event: number;
}

/** By part: a machine's inventory at the last boot plus the copies stored since, without those removed since. */
function readStoredCopies(own: ModelInput): ReadonlyMap<string, StoredCopy> {
	const copies = new Map<string, StoredCopy>();
	const inventory = selectFacts(own, copiesFound).findLast((entry) => !isWipedSince(own, entry));
	const sinceIndex = inventory?.index ?? -1;
	const isCurrent = (entry: FactEntry): boolean => entry.index > sinceIndex && !isWipedSince(own, entry);
	for (const [part, copy, drive] of inventory?.value.copies ?? []) copies.set(part, { copy, drive, event: sinceIndex });
	for (const { key } of selectTombstones(own, copyHeld).filter(isCurrent)) copies.delete(key);
	for (const { key, value, index } of selectFacts(own, copyHeld).filter(isCurrent))
		copies.set(key, { copy: value.copy, drive: value.drive, event: index });
	return copies;
}
