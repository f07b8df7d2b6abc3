/**
 * Where the copies of single blocks are. No fact says so, so it is read from the messages that store, restore and
 * delete them, and from the faults of drives. Pure.
 */
import type { PagedEvent } from "../../../contract/event-page.ts";
import type { BlockCopy } from "../../../os/drives/view/lesson.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";

/** A copy is a unit of a stripe: its number is the stripe's times the units per stripe, plus its index. */
export interface CopyChange {
	readonly isStored: boolean;
	readonly node: number;
	/** Null for all drives of the node. */
	readonly drive: number | null;
	/** Null for all units there. */
	readonly units: readonly number[] | null;
}

export const copyMessages = ["drives.store", "drives.rebuilt", "drives.drop"] as const;
export const copyFaults = ["driveFailed", "diskWiped"] as const;

const numberOrNull = (value: unknown): number | null => (typeof value === "number" ? value : null);
const numbersIn = (value: unknown): readonly number[] => [value].flat().filter((item) => typeof item === "number");

export function readCopyChanges(event: PagedEvent, names: readonly string[]): readonly CopyChange[] {
	const { kind, node, fields } = event;
	if (kind === "driveFailed" || kind === "diskWiped")
		return [{ isStored: false, node, drive: numberOrNull(fields.drive), units: null }];
	const body = kind === "messageSent" ? decodeOrNull(event.body) : null;
	const name = names[Number(fields.name)];
	const to = Number(fields.to);
	if (name === "drives.store" && Array.isArray(body))
		return body
			.filter((entry) => Array.isArray(entry))
			.map(([drive, units]) => ({ isStored: true, node: to, drive: numberOrNull(drive), units: numbersIn(units) }));
	const { ok, drive, unit, units }: Readonly<Record<string, unknown>> = Object(body);
	if (name === "drives.rebuilt" && ok)
		return [{ isStored: true, node, drive: numberOrNull(drive), units: numbersIn(unit) }];
	return name === "drives.drop"
		? [{ isStored: false, node: to, drive: numberOrNull(drive), units: numbersIn(units) }]
		: [];
}

/**
 * Counts the blocks by their copies that can be read: element `n` is the number of blocks with `n` of them.
 * @returns an empty list until the blocks are stored
 */
export function countBlocksByCopies(
	changes: readonly CopyChange[],
	{ unitsPerBlock, isDown }: { readonly unitsPerBlock: number; isDown(node: number): boolean },
): readonly number[] {
	const drivesByNode = new Map<number, Map<number | null, Set<number>>>();
	const blocks = new Set<number>();
	for (const { isStored, node, drive, units } of changes) {
		const drives = drivesByNode.get(node) ?? new Map<number | null, Set<number>>();
		drivesByNode.set(node, drives);
		if (isStored && !drives.has(drive)) drives.set(drive, new Set());
		for (const held of drive === null ? drives.values() : [drives.get(drive)]) {
			if (units === null) held?.clear();
			for (const unit of units ?? []) {
				if (isStored) held?.add(unit);
				else held?.delete(unit);
				blocks.add(Math.floor(unit / unitsPerBlock));
			}
		}
	}
	// A unit can be on two drives, if its node came back after a repair.
	const readable = new Set(
		[...drivesByNode].flatMap(([node, drives]) =>
			isDown(node) ? [] : [...drives.values()].flatMap((held) => [...held]),
		),
	);
	const counts = blocks.size === 0 ? [] : Array<number>(unitsPerBlock + 1).fill(0);
	for (const block of blocks) {
		let copyCount = 0;
		for (let index = 0; index < unitsPerBlock; index++) if (readable.has(block * unitsPerBlock + index)) copyCount++;
		counts[copyCount] = (counts[copyCount] as number) + 1;
	}
	return counts;
}

/** @returns every copy that these blocks have had, oldest first */
export function followBlocks(
	changes: readonly CopyChange[],
	{ blocks, unitsPerBlock }: { readonly blocks: ReadonlySet<number>; readonly unitsPerBlock: number },
): readonly BlockCopy[] {
	const copies = new Map<string, BlockCopy & { readonly unit: number }>();
	for (const { isStored, node, drive, units } of changes) {
		for (const unit of isStored ? (units ?? []) : []) {
			const block = Math.floor(unit / unitsPerBlock);
			if (blocks.has(block)) copies.set(`${unit} ${node} ${drive}`, { block, unit, node, drive, isLost: false });
		}
		for (const [key, copy] of isStored ? [] : copies)
			if (copy.node === node && (drive ?? copy.drive) === copy.drive && (units?.includes(copy.unit) ?? true))
				copies.set(key, { ...copy, isLost: true });
	}
	return [...copies.values()];
}
