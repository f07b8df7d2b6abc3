/**
 * Decides on which cores jobs run. A task goes to a free core beside its block if there is one, and else to any free
 * core. Cores that are left over run backups of stragglers. Pure.
 *
 * @source Dean and Ghemawat, MapReduce (OSDI 2004), sections 3.3 (re-execution), 3.4 (locality) and 3.6 (backup tasks)
 */
import { isAwaited, type JobRecord, programKeyOf, withHandover } from "../records.ts";

export interface PlacementInput {
	/** The unfinished jobs, oldest first. */
	readonly jobs: readonly JobRecord[];
	/** The number of cores of each live node. */
	readonly cores: ReadonlyMap<string, number>;
	/** Nodes with the same value are in the same rack. */
	readonly racks: ReadonlyMap<string, string>;
	/** By id, the jobs that have made no progress for too long, each with the nodes that have had it since. */
	readonly stragglers: ReadonlyMap<string, readonly string[]>;
	/** False: a job stays with a node that is not live. */
	readonly takesOver: boolean;
}

class FreeCores {
	readonly #counts: Map<string, number>;

	constructor({ jobs, cores }: PlacementInput) {
		this.#counts = new Map(cores);
		for (const { owner, helper, wanted } of jobs)
			for (const node of [owner, helper, wanted]) if (this.isLive(node)) this.take(node);
	}

	get nodes(): Iterable<string> {
		return this.#counts.keys();
	}

	isLive(node: string | null): node is string {
		return node !== null && this.#counts.has(node);
	}

	take(node: string): void {
		this.#counts.set(node, (this.#counts.get(node) ?? 0) - 1);
	}

	/** Takes a core of the first candidate with the most free ones. @returns null if no candidate has one */
	takeBest(candidates: Iterable<string>): string | null {
		let best: string | null = null;
		let most = 0;
		for (const node of candidates) {
			const count = this.#counts.get(node) ?? 0;
			if (count <= most) continue;
			best = node;
			most = count;
		}
		if (best !== null) this.take(best);
		return best;
	}
}

const holdersOf = (job: JobRecord): readonly string[] => job.task?.near ?? [];

/**
 * Gives as many tasks as possible a core beside their block. If all holders of a block are busy, a task that was chosen
 * earlier makes room by going to another holder of its own block (an augmenting path).
 */
function matchBesideBlocks(jobs: readonly JobRecord[], free: FreeCores): Map<JobRecord, string> {
	const chosen = new Map<JobRecord, string>();
	function place(job: JobRecord, visited: Set<string>): boolean {
		const holders = holdersOf(job).filter((node) => !visited.has(node));
		for (const node of holders) visited.add(node);
		const node = free.takeBest(holders) ?? makeRoom(holders, visited);
		if (node !== null) chosen.set(job, node);
		return node !== null;
	}
	function makeRoom(nodes: readonly string[], visited: Set<string>): string | null {
		for (const [other, node] of [...chosen]) if (nodes.includes(node) && place(other, visited)) return node;
		return null;
	}
	for (const job of jobs) if (holdersOf(job).length > 0) place(job, new Set());
	return chosen;
}

/** @param owner null: the job waits for a core */
function assign(job: JobRecord, owner: string | null): JobRecord {
	const from = job.owner ?? job.task?.handover?.from;
	const state = owner === null ? "queued" : "running";
	const moves = owner === null ? job.moves : job.moves + 1;
	const handover = from === undefined || from === owner ? null : { from, to: owner, reason: "takeover" as const };
	return withHandover({ ...job, state, owner, helper: null, wanted: null, moves }, handover);
}

function placeWaiting(waiting: readonly JobRecord[], free: FreeCores): readonly JobRecord[] {
	const withBackup = waiting.filter((job) => free.isLive(job.helper));
	const others = waiting.filter((job) => !free.isLive(job.helper));
	const besideBlocks = matchBesideBlocks(others, free);
	const changes = withBackup.map((job) => assign(job, job.helper));
	// Tasks with a block come first. They are short, and a user usually waits for them.
	const ordered = others.toSorted((a, b) => Math.sign(holdersOf(b).length) - Math.sign(holdersOf(a).length));
	let hasFreeCores = true;
	for (const job of ordered) {
		const owner: string | null = besideBlocks.get(job) ?? (hasFreeCores ? free.takeBest(free.nodes) : null);
		if (owner === null) hasFreeCores = false;
		if (owner !== job.owner) changes.push(assign(job, owner));
	}
	return changes;
}

/**
 * Prefers a rack in which the job has not stalled yet, because the nodes of one rack often become slow together. A backup
 * that makes no progress either is replaced.
 */
function backUp(job: JobRecord, from: string, input: PlacementInput, free: FreeCores): readonly JobRecord[] {
	const stalledOn = input.stragglers.get(job.id);
	if (stalledOn === undefined) return [];
	const stalledRacks = stalledOn.map((node) => input.racks.get(node));
	const preferences: readonly ((node: string) => boolean)[] = [
		(node) => !stalledRacks.includes(input.racks.get(node)),
		(node) => !stalledOn.includes(node),
		(node) => node !== job.owner && node !== job.helper,
	];
	for (const isSuitable of preferences) {
		const helper =
			free.takeBest(holdersOf(job).filter(isSuitable)) ?? free.takeBest([...free.nodes].filter(isSuitable));
		if (helper !== null) return [withHandover({ ...job, helper }, { from, to: helper, reason: "backup" })];
	}
	return [];
}

/**
 * A Python program holds a core while it waits for its pool, and a reducer while it waits for mappers. If none of those
 * tasks has a core, it lends one of them its own. Otherwise a few waiting programs could occupy all cores for ever.
 * @param changes the new records so far, by id. The loans are added
 */
function lendCores(jobs: readonly JobRecord[], changes: Map<string, JobRecord>, free: FreeCores): void {
	const ownerOf = (job: JobRecord): string | null => (changes.get(job.id) ?? job).owner;
	for (const [key, processes] of Map.groupBy(jobs, programKeyOf)) {
		if (key === null) continue;
		const tasks = processes.filter(isAwaited);
		const lender = processes
			.filter((job) => !isAwaited(job))
			.map(ownerOf)
			.find((owner) => free.isLive(owner));
		const [first] = tasks;
		if (first !== undefined && lender !== undefined && tasks.every((task) => ownerOf(task) === null))
			changes.set(first.id, assign(first, lender));
	}
}

/** @returns the new records of the jobs that change */
export function planPlacement(input: PlacementInput): readonly JobRecord[] {
	const { jobs, takesOver } = input;
	const free = new FreeCores(input);
	const waiting = jobs.filter(({ owner }) => owner === null || (takesOver && !free.isLive(owner)));
	const assignments = new Map(placeWaiting(waiting, free).map((job) => [job.id, job]));
	lendCores(jobs, assignments, free);
	const backups = jobs.flatMap((job) => (free.isLive(job.owner) ? backUp(job, job.owner, input, free) : []));
	return [...assignments.values(), ...backups];
}
