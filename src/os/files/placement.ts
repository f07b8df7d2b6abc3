/**
 * Chooses nodes for the copies (or shards) of a block: in as many regions as possible, within them in as many racks, on
 * nodes with free space; the first one near the writer. Pure; the random source is injected.
 *
 * @source Shvachko et al., The Hadoop Distributed File System (2010), 5.1, with regions instead of its remote rack
 */
import type { MachineRecord, Spread } from "./records.ts";

export interface Candidate extends MachineRecord {
	readonly name: string;
}

/** The node of another copy of the block. */
export type Taken = Pick<Candidate, "name" | "region" | "rack">;

export interface PlacementRequest {
	readonly machines: readonly Candidate[];
	readonly count: number;
	/** Space for each copy. */
	readonly bytes: number;
	readonly spread: Spread;
	readonly taken: readonly Taken[];
	/** Nodes that must not be chosen. */
	readonly excluded: ReadonlySet<string>;
	/** Smaller is nearer to the writer. */
	nearness(machine: Candidate): number;
	/** Uniform, 0 <= result < below. */
	below(below: number): number;
}

/** Additional space for directory entries, checksums and the description. */
export const overheadBytes = 1_024;

function roomOn({ drives }: Pick<MachineRecord, "drives">): number {
	return drives.reduce((most, { free }) => Math.max(most, free), 0);
}

export function hasRoom(machine: Pick<MachineRecord, "drives">, bytes: number): boolean {
	return roomOn(machine) >= bytes + overheadBytes;
}

function countOf(taken: readonly Taken[], matches: (place: Taken) => boolean): number {
	return taken.reduce((count, place) => count + (matches(place) ? 1 : 0), 0);
}

/** Compares the numbers one after the other. */
function compare(a: readonly number[], b: readonly number[]): number {
	for (const [index, value] of a.entries()) {
		const difference = value - (b[index] as number);
		if (difference !== 0) return difference;
	}
	return 0;
}

function nextPlace(request: PlacementRequest, taken: readonly Taken[]): Candidate | undefined {
	const { machines, bytes, excluded, spread, nearness, below } = request;
	const isTaken = new Set(taken.map(({ name }) => name));
	const ranked = machines
		.filter(
			(machine) =>
				machine.state === "live" &&
				!excluded.has(machine.name) &&
				!isTaken.has(machine.name) &&
				hasRoom(machine, bytes),
		)
		.map((machine) => {
			const near = nearness(machine);
			// Nodes of a rack or a region fail together, so one fire would destroy all copies that were placed there.
			const inRegion = countOf(taken, ({ region }) => region === machine.region);
			const inRack = countOf(taken, ({ region, rack }) => region === machine.region && rack === machine.rack);
			return { machine, rank: spread === "nearest" ? [near] : [inRegion, inRack, near] };
		})
		.sort((a, b) => compare(a.rank, b.rank));
	const [first] = ranked;
	if (first === undefined) return undefined;
	const equals = ranked.filter(({ rank }) => compare(rank, first.rank) === 0).map(({ machine }) => machine);
	// Of two random nodes, the one with more free space. This is balanced in the long run, without sending everything to
	// the emptiest node.
	const one = equals[below(equals.length)] as Candidate;
	const other = equals[below(equals.length)] as Candidate;
	return roomOn(other) > roomOn(one) ? other : one;
}

/** @returns up to `count` different nodes, in order of preference */
export function choosePlaces(request: PlacementRequest): readonly Candidate[] {
	const chosen: Candidate[] = [];
	while (chosen.length < request.count) {
		const next = nextPlace(request, [...request.taken, ...chosen]);
		if (next === undefined) break;
		chosen.push(next);
	}
	return chosen;
}

/** Maximum number of copies of a block in a region, if other regions have fewer. */
export function regionShare(copies: number, regions: number): number {
	return Math.ceil(copies / Math.max(1, regions));
}
