/**
 * Compares the records of all blocks with the reports of nodes, and decides what to repair. Depends only on its input.
 * Pure.
 *
 * A copy counts as existing if it is in the record and no report contradicts this. It counts as confirmed if its node
 * is available and has reported it. Copies are made if too few exist, and removed only if enough are confirmed.
 */
import { regionShare } from "../placement.ts";
import { type BlockRecord, goneMax, type Place, parsePart, partName, type ShardRecord } from "../records.ts";
import { fullness, type KnownMachine, lossKey, machineNamed } from "./machines.ts";

export interface ScannedBlock {
	readonly block: string;
	readonly version: number;
	readonly record: BlockRecord;
}

export interface PlannerInput {
	readonly blocks: readonly ScannedBlock[];
	/** Files that are being written. */
	readonly opens: ReadonlySet<string>;
	/** Whether blocks and opens are complete, so that all other parts are no longer needed. */
	readonly isComplete: boolean;
	readonly machines: ReadonlyMap<string, KnownMachine>;
	/** Number of copies that are being made, by part. */
	readonly inProgress: ReadonlyMap<string, number>;
	readonly isSpread: boolean;
}

export interface RepairTask {
	readonly scanned: ScannedBlock;
	readonly shard: number;
	/** Number of different shards (or copies) that can still be destroyed without loss; the smallest first. */
	readonly faultTolerance: number;
	/** For a move: the copy to remove from the record as soon as the new one exists. */
	readonly replaces: Place | null;
}

export interface Health {
	readonly block: string;
	readonly record: BlockRecord;
	/** Number of listed copies that exist as far as the reports show, without those on dead nodes. */
	readonly available: number;
	readonly missing: number;
	readonly isLost: boolean;
}

export interface RepairPlan {
	/** Outdated records, each with its new content. */
	readonly recordUpdates: readonly ScannedBlock[];
	/** Good copies that are needed but not in a record. */
	readonly adoptions: readonly {
		readonly scanned: ScannedBlock;
		readonly shard: number;
		readonly machine: string;
		readonly copy: number;
	}[];
	readonly repairs: readonly RepairTask[];
	readonly deletions: ReadonlyMap<string, readonly (readonly [part: string, copy: number])[]>;
	readonly blockHealth: readonly Health[];
}

interface ShardView {
	readonly listed: readonly Place[];
	readonly vanished: readonly { readonly place: Place; readonly why: string }[];
	/** Without nodes that are being emptied. */
	readonly confirmed: readonly Place[];
	readonly presumed: readonly Place[];
	readonly leaving: readonly Place[];
	readonly unreachable: readonly Place[];
	readonly unlisted: readonly (readonly [machine: string, copy: number])[];
	/** Complete copies that are in no record, on any node that has ever reported them, even if it does not answer now. */
	readonly elsewhere: readonly Place[];
}

function reported(
	machine: KnownMachine | undefined,
	part: string,
): { readonly copy: number; readonly drive: number; readonly isPartial: boolean } | undefined {
	return machine?.report?.copies.get(part);
}

function whyVanished(machine: KnownMachine | undefined, part: string, copy: number): string | null {
	if (machine === undefined) return "the node does not exist";
	const { report, liveness } = machine;
	// Only a report made after the copy was begun can show that it is gone. An older one would make a fresh copy look
	// lost.
	if (report === null || liveness === "dead" || copy >= report.next || reported(machine, part)?.copy === copy)
		return null;
	return report.losses.get(lossKey(part, copy)) ?? "it was missing after a restart of its node";
}

function viewShard(
	shard: ShardRecord,
	part: string,
	machines: ReadonlyMap<string, KnownMachine>,
	holders: readonly string[],
): ShardView {
	const view = {
		listed: shard.at,
		vanished: [] as { place: Place; why: string }[],
		confirmed: [] as Place[],
		presumed: [] as Place[],
		leaving: [] as Place[],
		unreachable: [] as Place[],
		unlisted: [] as (readonly [string, number])[],
		elsewhere: [] as Place[],
	};
	for (const place of shard.at) {
		const [name, , copy] = place;
		const machine = machines.get(name);
		const why = whyVanished(machine, part, copy);
		if (why !== null) view.vanished.push({ place, why });
		else if (machine?.liveness === "dead") view.unreachable.push(place);
		else if (machine?.isDraining) view.leaving.push(place);
		else if (machine?.liveness === "live" && reported(machine, part)?.copy === copy) view.confirmed.push(place);
		else view.presumed.push(place);
	}
	for (const name of holders) {
		const machine = machineNamed(machines, name);
		const found = reported(machine, part);
		if (found === undefined || found.isPartial || shard.at.some(([at, , copy]) => at === name && copy === found.copy))
			continue;
		view.elsewhere.push([name, found.drive, found.copy]);
		if (machine.liveness === "live") view.unlisted.push([name, found.copy]);
	}
	return view;
}

/** The copy to remove if there are too many: on the fullest node of the region with the most copies. */
function victimOf(places: readonly Place[], machines: ReadonlyMap<string, KnownMachine>): Place {
	const regionOf = ([name]: Place): string => machineNamed(machines, name).region;
	const regionCount = (place: Place): number => places.filter((other) => regionOf(other) === regionOf(place)).length;
	const full = ([name]: Place): number => fullness(machineNamed(machines, name));
	return [...places].sort(
		(a, b) => regionCount(b) - regionCount(a) || full(b) - full(a) || (a[0] < b[0] ? -1 : 1),
	)[0] as Place;
}

function without(places: readonly Place[], gone: readonly Place[]): readonly Place[] {
	return places.filter((place) => !gone.includes(place));
}

/**
 * Copies to remove from the record: those that no longer exist; and if enough are confirmed, also unavailable and
 * surplus ones. If unconfirmed copies counted, a good copy could be given up in favour of one on a node that has just
 * failed. Until then a dead node's copy stays, since it may be the last one and the node may return.
 */
function copiesToDelist(
	view: ShardView,
	wanted: number,
	machines: ReadonlyMap<string, KnownMachine>,
): readonly { readonly place: Place; readonly why: string }[] {
	if (view.confirmed.length < wanted) return view.vanished;
	let kept = view.confirmed;
	const surplus: { place: Place; why: string }[] = [];
	while (kept.length > wanted) {
		const place = victimOf(kept, machines);
		kept = without(kept, [place]);
		surplus.push({ place, why: "there was one copy too many" });
	}
	return [
		...view.vanished,
		...view.unreachable.map((place) => ({ place, why: "its node did not answer for too long" })),
		...view.leaving.map((place) => ({ place, why: "its node is being emptied" })),
		...surplus,
	];
}

function planBlock(
	scanned: ScannedBlock,
	input: PlannerInput,
	holdersOf: ReadonlyMap<string, readonly string[]>,
	plan: PlanBuilder,
): void {
	const { block, record } = scanned;
	const { machines, inProgress } = input;
	const views = record.shards.map((shard, index) =>
		viewShard(shard, partName(block, index), machines, holdersOf.get(partName(block, index)) ?? []),
	);
	const availableIn = (view: ShardView): number => view.confirmed.length + view.presumed.length;
	const availableShards = views.filter((view) => availableIn(view) + view.leaving.length > 0).length;
	const gone: string[] = [];
	let missing = 0;
	let isChanged = false;
	const shards = record.shards.map((shard, index) => {
		const view = views[index] as ShardView;
		const part = partName(block, index);
		const adopted = view.unlisted.slice(0, Math.max(0, record.wanted - availableIn(view)));
		for (const [machine, copy] of adopted) plan.adoptions.push({ scanned, shard: index, machine, copy });
		if (view.confirmed.length >= record.wanted)
			for (const [machine, copy] of view.unlisted) addDeletion(plan, machine, part, copy);
		const lacking = record.wanted - availableIn(view);
		missing += Math.max(0, lacking);
		const faultTolerance =
			record.needed === 1 ? availableIn(view) + view.leaving.length - 1 : availableShards - record.needed;
		for (let more = lacking - adopted.length - (inProgress.get(part) ?? 0); more > 0; more--)
			plan.repairs.push({ scanned, shard: index, faultTolerance, replaces: null });
		const delisted = copiesToDelist(view, record.wanted, machines);
		gone.push(
			...delisted.map(
				({ place: [machine, drive], why }) =>
					`${record.needed > 1 ? `shard ${index}` : "a copy"} at ${machine}, drive ${drive}: ${why}`,
			),
		);
		const left = without(
			shard.at,
			delisted.map(({ place }) => place),
		);
		// The writer may not know all copies that it made. So before a shard counts as missing, any reported copy is used.
		const at = left.length === 0 && view.elsewhere.length > 0 ? view.elsewhere : left;
		isChanged ||= delisted.length > 0 || at !== left;
		return { ...shard, at };
	});
	if (isChanged)
		plan.recordUpdates.push({
			...scanned,
			record: { ...record, shards, gone: [...record.gone, ...gone].slice(-goneMax) },
		});
	const listed = shards.filter(({ at }) => at.length > 0).length;
	const available = views.reduce((sum, view) => sum + availableIn(view) + view.leaving.length, 0);
	plan.blockHealth.push({ block, record, available, missing, isLost: listed < record.needed });
	if (missing === 0 && !isChanged && input.isSpread) plan.repairs.push(...misplaced(scanned, views, input));
}

/** A block with too many copies in one region and too few in another. One move at a time. */
function misplaced(
	scanned: ScannedBlock,
	views: readonly ShardView[],
	{ machines, inProgress }: PlannerInput,
): readonly RepairTask[] {
	const { block, record } = scanned;
	if (record.shards.some((_, index) => (inProgress.get(partName(block, index)) ?? 0) > 0)) return [];
	const open = new Set(
		[...machines.values()]
			.filter(({ liveness, isDraining }) => liveness === "live" && !isDraining)
			.map(({ region }) => region),
	);
	const places = views.flatMap((view, shard) =>
		view.confirmed.map((place) => ({ place, shard, region: machineNamed(machines, place[0]).region })),
	);
	if (places.length < record.wanted * record.shards.length) return [];
	const share = regionShare(places.length, open.size);
	const countIn = (region: string): number => places.filter((place) => place.region === region).length;
	const crowded = places.find(({ region }) => countIn(region) > share);
	if (crowded === undefined || ![...open].some((region) => countIn(region) < share)) return [];
	return [{ scanned, shard: crowded.shard, faultTolerance: Number.MAX_SAFE_INTEGER, replaces: crowded.place }];
}

interface PlanBuilder {
	readonly recordUpdates: ScannedBlock[];
	readonly adoptions: { scanned: ScannedBlock; shard: number; machine: string; copy: number }[];
	readonly repairs: RepairTask[];
	readonly deletions: Map<string, (readonly [string, number])[]>;
	readonly blockHealth: Health[];
}

function addDeletion(plan: PlanBuilder, machine: string, part: string, copy: number): void {
	const deletions = plan.deletions.get(machine) ?? [];
	deletions.push([part, copy]);
	plan.deletions.set(machine, deletions);
}

/** Removes copies that are in no record and belong to no file that is being written. */
function deleteOrphans({ blocks, opens, machines }: PlannerInput, plan: PlanBuilder): void {
	const known = new Set(blocks.map(({ block }) => block));
	for (const { name, liveness, report } of machines.values()) {
		if (liveness !== "live" || report === null) continue;
		for (const [part, { copy, isPartial }] of report.copies) {
			const address = parsePart(part);
			if (address === null || (!known.has(address.block) && !opens.has(address.fileId) && !isPartial))
				addDeletion(plan, name, part, copy);
		}
	}
}

export function planRepairs(input: PlannerInput): RepairPlan {
	const plan: PlanBuilder = { recordUpdates: [], adoptions: [], repairs: [], deletions: new Map(), blockHealth: [] };
	const holdersOf = new Map<string, string[]>();
	for (const { name, report } of input.machines.values()) {
		for (const part of report?.copies.keys() ?? []) {
			const holders = holdersOf.get(part);
			if (holders === undefined) holdersOf.set(part, [name]);
			else holders.push(name);
		}
	}
	for (const scanned of input.blocks) planBlock(scanned, input, holdersOf, plan);
	// With an incomplete list of open files, the copies of a save in progress would look like orphans.
	if (input.isComplete) deleteOrphans(input, plan);
	plan.repairs.sort((a, b) => a.faultTolerance - b.faultTolerance || (a.scanned.block < b.scanned.block ? -1 : 1));
	return plan;
}
