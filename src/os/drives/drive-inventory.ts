/**
 * The drives of the cluster as the coordinator knows them: node, rack and region of each, which ones failed or are
 * spares, and how full they are. Also chooses a drive that is as far as possible from some others. Pure.
 */
import { assert } from "../../shared/errors.ts";
import type { Spread } from "./config.ts";

export type Member = {
	readonly name: string;
	readonly rack: string;
	readonly region: string;
	readonly drives: number;
	/** The last drives of the node are spares, until they are put in service. */
	readonly spares: number;
};

export interface Chooser {
	/** Uniform whole number, 0 <= result < below. */
	below(below: number): number;
}

/** Number of random tries on one node, before all its drives are checked. */
const drawsMax = 8;

export class DriveInventory {
	readonly members: readonly Member[];
	/** Drives are numbered across all nodes; those of a node have consecutive numbers. */
	readonly count: number;
	readonly spread: Spread;
	readonly #roomUnits: number;
	readonly #first: readonly number[];
	readonly #memberOf: Int32Array;
	readonly #isDead: Uint8Array;
	readonly #isUnusedSpare: Uint8Array;
	readonly #load: Int32Array;
	readonly #isSilent: boolean[];
	/** Number of the rack and region of each node. */
	readonly #rackOf: readonly number[];
	readonly #regionOf: readonly number[];
	#deadCount = 0;
	#fittedCount = 0;

	constructor(
		members: readonly Member[],
		{ spread, roomUnits }: { readonly spread: Spread; readonly roomUnits: number },
	) {
		this.members = members;
		this.spread = spread;
		this.#roomUnits = roomUnits;
		const first: number[] = [];
		let count = 0;
		for (const { drives } of members) {
			first.push(count);
			count += drives;
		}
		this.#first = first;
		this.count = count;
		this.#memberOf = new Int32Array(count);
		for (const [member, { drives }] of members.entries())
			this.#memberOf.fill(member, first[member], (first[member] as number) + drives);
		this.#isDead = new Uint8Array(count);
		this.#isUnusedSpare = new Uint8Array(count);
		for (const [member, { drives, spares }] of members.entries()) {
			const end = (first[member] as number) + drives;
			this.#isUnusedSpare.fill(1, end - Math.min(spares, drives), end);
		}
		this.#load = new Int32Array(count);
		this.#isSilent = members.map(() => false);
		this.#regionOf = numbered(members.map(({ region }) => region));
		// Without a rack, a node counts as its own rack.
		this.#rackOf = numbered(
			members.map(({ region, rack, name }) => (rack === "" ? `node ${name}` : `${region} ${rack}`)),
		);
	}

	/** Number of drives in service when none has failed. */
	get bayCount(): number {
		return this.members.reduce((sum, { drives, spares }) => sum + drives - Math.min(spares, drives), 0);
	}

	/** Number of drives that failed in service. */
	get deadCount(): number {
		return this.#deadCount;
	}

	/** Number of spares that were put in service. */
	get fittedCount(): number {
		return this.#fittedCount;
	}

	get silentCount(): number {
		return this.#isSilent.filter((isSilent) => isSilent).length;
	}

	driveAt(member: number, drive: number): number {
		const { drives } = this.members[member] as Member;
		assert(drive >= 0 && drive < drives, `machine ${member} has a drive ${drive}`);
		return (this.#first[member] as number) + drive;
	}

	memberOf(drive: number): number {
		return this.#memberOf[drive] as number;
	}

	/** The number of the drive on its node. */
	numberOf(drive: number): number {
		return drive - (this.#first[this.memberOf(drive)] as number);
	}

	/** `texas-a-1/17` */
	nameOf(drive: number): string {
		return `${(this.members[this.memberOf(drive)] as Member).name}/${this.numberOf(drive)}`;
	}

	isDead(drive: number): boolean {
		return this.#isDead[drive] === 1;
	}

	/** Spares that fail before they are used are not counted. */
	kill(drive: number): void {
		if (this.isDead(drive)) return;
		this.#isDead[drive] = 1;
		if (this.#isUnusedSpare[drive] === 0) this.#deadCount++;
	}

	/** A spare replaces a failed drive. */
	fit(drive: number): void {
		if (this.#isUnusedSpare[drive] === 0) return;
		this.#isUnusedSpare[drive] = 0;
		this.#fittedCount++;
	}

	isSilent(member: number): boolean {
		return this.#isSilent[member] as boolean;
	}

	setSilent(member: number, isSilent: boolean): void {
		this.#isSilent[member] = isSilent;
	}

	loaded(drive: number, units: number): void {
		(this.#load[drive] as number) += units;
	}

	hasRoom(drive: number): boolean {
		return (
			this.#isDead[drive] === 0 && this.#isUnusedSpare[drive] === 0 && (this.#load[drive] as number) < this.#roomUnits
		);
	}

	/**
	 * Chooses a working drive with free space, as far from the others as possible: in a region with the fewest of them,
	 * there in a rack and then on a node with the fewest. Equal drives are chosen at random.
	 * @returns -1 if there is none
	 */
	choose(others: readonly number[], chooser: Chooser): number {
		const candidates = this.farthest(others, (member) => !this.isSilent(member));
		while (candidates.length > 0) {
			const at = chooser.below(candidates.length);
			const drive = this.#driveOf(candidates[at] as number, others, chooser);
			if (drive >= 0) return drive;
			candidates.splice(at, 1);
		}
		return -1;
	}

	/** Nodes with the fewest of `others`, by region, then by rack, then by node, depending on the spread. */
	farthest(others: readonly number[], isAllowed: (member: number) => boolean): number[] {
		let least = Number.POSITIVE_INFINITY;
		let best: number[] = [];
		for (let member = 0; member < this.members.length; member++) {
			if (!isAllowed(member)) continue;
			const crowd = this.#crowdAt(member, others);
			if (crowd > least) continue;
			if (crowd < least) {
				least = crowd;
				best = [];
			}
			best.push(member);
		}
		return best;
	}

	/** How close the drives of a stripe are to each other, in total; lower is better. */
	crowding(drives: readonly number[]): number {
		return drives.reduce((sum, drive, index) => sum + this.#crowdAt(this.memberOf(drive), drives.slice(0, index)), 0);
	}

	/** One number for region, rack and node, the first one counting most. Stripes have few units. */
	#crowdAt(member: number, others: readonly number[]): number {
		let region = 0;
		let rack = 0;
		let own = 0;
		for (const drive of others) {
			const other = this.#memberOf[drive] as number;
			if (this.#regionOf[other] === this.#regionOf[member]) region++;
			if (this.#rackOf[other] === this.#rackOf[member]) rack++;
			if (other === member) own++;
		}
		const inRack = this.spread === "node" ? 0 : rack;
		const inRegion = this.spread === "region" ? region : 0;
		return (inRegion * 64 + inRack) * 64 + own;
	}

	#driveOf(member: number, others: readonly number[], chooser: Chooser): number {
		const { drives } = this.members[member] as Member;
		const first = this.#first[member] as number;
		const isFit = (drive: number): boolean => this.hasRoom(drive) && !others.includes(drive);
		for (let draw = 0; draw < drawsMax && drives > 0; draw++) {
			const drive = first + chooser.below(drives);
			if (isFit(drive)) return drive;
		}
		for (let drive = first; drive < first + drives; drive++) if (isFit(drive)) return drive;
		return -1;
	}
}

function numbered(names: readonly string[]): readonly number[] {
	const numbers = new Map<string, number>();
	return names.map((name) => {
		const known = numbers.get(name) ?? numbers.size;
		numbers.set(name, known);
		return known;
	});
}
