/**
 * Chooses the drives for the units of a stripe. With random placement, each stripe has its own drives, so almost any
 * few drives that fail together contain all units of some stripe. With copysets, drives are divided into sets once, and
 * a stripe is stored within one set. Data is lost only if a whole set fails: rarely, but then much of it. Pure.
 *
 * @source Cidon, Rumble, Stutsman, Katti, Ousterhout, Rosenblum: Copysets: Reducing the Frequency of Data Loss in Cloud
 * Storage (USENIX ATC 2013), section 4
 */
import type { Chooser, DriveInventory } from "./drive-inventory.ts";

export interface Placement {
	/** The drives of a new stripe, in the order of its units; null if there is not enough space. */
	place(): readonly number[] | null;
	/** A drive for a missing unit of a stripe whose other units are on `others`; -1 if there is none. */
	replace(others: readonly number[]): number;
	/** Number of copysets; 0: each stripe is placed separately. */
	readonly sets: number;
}

export function randomPlacement(inventory: DriveInventory, units: number, chooser: Chooser): Placement {
	return {
		sets: 0,
		place() {
			const drives: number[] = [];
			while (drives.length < units) {
				const drive = inventory.choose(drives, chooser);
				if (drive < 0) return null;
				drives.push(drive);
			}
			return drives;
		},
		replace: (others) => inventory.choose(others, chooser),
	};
}

/** Maximum number of stored replacements, enough for the sets of any lab. */
const replacementsMax = 100_000;

export function copysetPlacement(
	inventory: DriveInventory,
	units: number,
	permutations: number,
	chooser: Chooser,
): Placement {
	const sets = Array.from({ length: permutations }, () => deal(inventory, units, chooser)).flat();
	/**
	 * Replacements by the remaining drives of a set. All stripes of a set get the same one, so that no new set is
	 * created.
	 */
	const replacements = new Map<string, number>();
	let next = 0;
	return {
		sets: sets.length,
		place() {
			for (let tries = 0; tries < sets.length; tries++) {
				const set = sets[next++ % sets.length] as readonly number[];
				if (set.every((drive) => inventory.hasRoom(drive))) return set;
			}
			return null;
		},
		replace(others) {
			const key = [...others].sort((a, b) => a - b).join();
			const known = replacements.get(key);
			if (known !== undefined && inventory.hasRoom(known) && !inventory.isSilent(inventory.memberOf(known)))
				return known;
			const drive = inventory.choose(others, chooser);
			if (replacements.size >= replacementsMax) replacements.delete(replacements.keys().next().value as string);
			replacements.set(key, drive);
			return drive;
		},
	};
}

/**
 * Divides the drives into sets once; some drives can be left over. For the last sets there are few nodes to choose
 * from. A set that is less spread than the first one is not used.
 */
function deal(inventory: DriveInventory, units: number, chooser: Chooser): number[][] {
	const left = inventory.members.map(({ drives }, member) =>
		shuffled(
			Array.from({ length: drives }, (_, drive) => inventory.driveAt(member, drive)).filter((drive) =>
				inventory.hasRoom(drive),
			),
			chooser,
		),
	);
	let count = inventory.bayCount;
	const sets: number[][] = [];
	while (count >= units) {
		const set: number[] = [];
		while (set.length < units) {
			const candidates = inventory.farthest(set, (member) => (left[member] as number[]).length > 0);
			// Take drives from the nodes with the most left; otherwise the last sets would all be on the same node.
			const most = Math.max(...candidates.map((member) => (left[member] as number[]).length));
			const fullest = candidates.filter((member) => (left[member] as number[]).length === most);
			const member = fullest[chooser.below(fullest.length)] as number;
			set.push((left[member] as number[]).pop() as number);
		}
		count -= units;
		if (sets.length === 0 || inventory.crowding(set) === inventory.crowding(sets[0] as number[])) sets.push(set);
	}
	return shuffled(sets, chooser);
}

function shuffled<Item>(items: Item[], chooser: Chooser): Item[] {
	for (let i = items.length - 1; i > 0; i--) {
		const j = chooser.below(i + 1);
		[items[i], items[j]] = [items[j] as Item, items[i] as Item];
	}
	return items;
}
