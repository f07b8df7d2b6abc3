/**
 * Executes the plan of a round. A few copies are made at a time, the most urgent first, with a limit for each node.
 * Each finished copy is added to the record of its block.
 */

import type { NodeContext, Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import type { StoreClient } from "../../database/store-client.ts";
import type { StewardConfig } from "../config.ts";
import { choosePlaces, hasRoom, type Taken } from "../placement.ts";
import {
	type KeepReply,
	type KeepRequest,
	keepMessage,
	type MakeReply,
	type MakeRequest,
	makeMessage,
	type Order,
} from "../protocol.ts";
import { type BlockRecord, goneMax, keys, type Place, partName, plain } from "../records.ts";
import type { LeaderLease } from "./leader-lease.ts";
import { candidateOf, fullness, type KnownMachine, machineNamed } from "./machines.ts";
import type { RepairPlan, RepairTask, ScannedBlock } from "./repair-planner.ts";

export type Machines = ReadonlyMap<string, KnownMachine>;

interface Job {
	readonly part: string;
	readonly machines: readonly string[];
}

const recordUpdateTriesMax = 3;

export class Repairs {
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;
	readonly #lease: LeaderLease;
	readonly #config: StewardConfig;
	readonly #jobs = new Set<Job>();
	#orders = 0;
	/** Number of copies made since this steward started. */
	made = 0;

	constructor(ctx: NodeContext, store: StoreClient, lease: LeaderLease, config: StewardConfig) {
		this.#ctx = ctx;
		this.#store = store;
		this.#lease = lease;
		this.#config = config;
	}

	/** Number of copies that are being made, by part. */
	get inProgress(): ReadonlyMap<string, number> {
		const counts = new Map<string, number>();
		for (const { part } of this.#jobs) counts.set(part, (counts.get(part) ?? 0) + 1);
		return counts;
	}

	order({ incarnation }: KnownMachine): Order {
		return { term: this.#lease.term, number: ++this.#orders, incarnation };
	}

	/** Starts as many repairs as the limits allow; the others follow in the next rounds. */
	begin({ adoptions, repairs }: Pick<RepairPlan, "adoptions" | "repairs">, machines: Machines): void {
		for (const { scanned, shard, machine, copy } of adoptions) {
			const known = machineNamed(machines, machine);
			const part = partName(scanned.block, shard);
			if (!this.inProgress.has(part))
				this.#startJob({ part, machines: [machine] }, this.#keep(known, scanned, shard, copy));
		}
		for (const repair of repairs) {
			if (this.#jobs.size >= this.#config.repairsMax) return;
			this.#beginMake(repair, machines, null);
		}
	}

	/** Moves one copy from the fullest node to the emptiest possible one. @returns whether there was a copy to move */
	rebalance(blocks: readonly ScannedBlock[], machines: Machines, difference: number): boolean {
		const open = [...machines.values()].filter(({ liveness, isDraining }) => liveness === "live" && !isDraining);
		const byFullness = open.sort((a, b) => fullness(b) - fullness(a) || (a.name < b.name ? -1 : 1));
		const [fullest] = byFullness;
		if (fullest === undefined || this.#jobs.size >= this.#config.repairsMax) return false;
		for (const scanned of blocks) {
			for (const [shard, { at, bytes }] of scanned.record.shards.entries()) {
				const replaces = at.find(([name]) => name === fullest.name);
				if (replaces === undefined || this.inProgress.has(partName(scanned.block, shard))) continue;
				const holders = new Set(scanned.record.shards.flatMap((other) => other.at.map(([name]) => name)));
				const target = byFullness.findLast(
					(machine) =>
						machine.region === fullest.region &&
						!holders.has(machine.name) &&
						fullness(fullest) - fullness(machine) > difference,
				);
				if (target === undefined || !hasRoom(candidateOf(target), bytes)) continue;
				if (this.#beginMake({ scanned, shard, faultTolerance: 0, replaces }, machines, target)) return true;
			}
		}
		return false;
	}

	#loadOf(machine: string): number {
		return [...this.#jobs].filter(({ machines }) => machines.includes(machine)).length;
	}

	#isFree(machine: string): boolean {
		return this.#loadOf(machine) < this.#config.repairsEach;
	}

	#startJob(job: Job, task: Task): void {
		const jobs = this.#jobs;
		jobs.add(job);
		this.#ctx.spawn(
			(function* (): Task {
				yield* task;
				jobs.delete(job);
			})(),
		);
	}

	#beginMake({ scanned, shard, replaces }: RepairTask, machines: Machines, chosen: KnownMachine | null): boolean {
		const { block, record } = scanned;
		const part = partName(block, shard);
		const own = required(record.shards[shard], "the shard to repair");
		const target = chosen ?? this.#targetFor(scanned, shard, replaces, machines);
		if (target === null || !this.#isFree(target.name)) return false;
		const sources = this.#sourcesOf(record, shard, target, machines);
		const first = sources.length < record.needed ? undefined : sources[0]?.machines[0];
		if (first === undefined || !this.#isFree(first)) return false;
		const request: MakeRequest = {
			...this.order(target),
			part,
			bytes: own.bytes,
			sum: own.sum,
			chunkBytes: record.chunkBytes,
			sources,
			needed: record.needed,
			bytesPerSecond: this.#config.repairBytesPerSecond,
			waitUs: 2 * this.#config.settings.hopUs,
		};
		this.#startJob(
			{ part, machines: [target.name, first] },
			this.#make(target.name, request, scanned.block, shard, replaces),
		);
		return true;
	}

	#targetFor(
		{ block, record }: ScannedBlock,
		shard: number,
		replaces: Place | null,
		machines: Machines,
	): KnownMachine | null {
		const holders = record.shards.flatMap(({ at }) => at).filter((place) => place !== replaces);
		const placeOf = (name: string): Taken => ({
			name,
			region: machines.get(name)?.region ?? "",
			rack: machines.get(name)?.rack ?? "",
		});
		const remaining = holders.filter(
			([name]) => machines.get(name)?.liveness !== "dead" && !machines.get(name)?.isDraining,
		);
		const pending = [...this.#jobs]
			.filter(({ part }) => part.startsWith(`${block}/`))
			.map((job) => placeOf(job.machines[0] as string));
		// A node that has a copy, or had one that can return, does not get another one.
		const excluded = new Set([...holders.map(([name]) => name), ...(replaces === null ? [] : [replaces[0]])]);
		const [target] = choosePlaces({
			machines: [...machines.values()].map(candidateOf).filter(({ name }) => this.#isFree(name)),
			count: 1,
			bytes: required(record.shards[shard], "the shard to repair").bytes,
			spread: this.#config.settings.spread,
			taken: [...remaining.map(([name]) => placeOf(name)), ...pending],
			excluded,
			nearness: () => 0,
			below: (below) => this.#ctx.random.below(below),
		});
		// The move would end in the same region.
		if (replaces !== null && target?.region === placeOf(replaces[0]).region) return null;
		return target === undefined ? null : machineNamed(machines, target.name);
	}

	/**
	 * For each needed shard, the nodes that have it: first those in the target's region, then those with the least work.
	 */
	#sourcesOf(record: BlockRecord, shard: number, target: KnownMachine, machines: Machines): MakeRequest["sources"] {
		const rank = (name: string): number =>
			(machineNamed(machines, name).region === target.region ? 0 : 1_000) + this.#loadOf(name);
		return record.shards
			.map(({ bytes, sum, at }, index) => {
				const live = at
					.map(([name]) => name)
					.filter((name) => machines.get(name)?.liveness === "live" && name !== target.name);
				return { shard: index, bytes, sum, machines: live.sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1)) };
			})
			.filter((source) => source.machines.length > 0 && (record.needed > 1 || source.shard === shard))
			.sort((a, b) => rank(a.machines[0] as string) - rank(b.machines[0] as string) || a.shard - b.shard);
	}

	*#make(machine: string, request: MakeRequest, block: string, shard: number, replaces: Place | null): Task {
		const paceUs = request.bytesPerSecond === 0 ? 0 : Math.ceil((request.bytes * 1_000_000) / request.bytesPerSecond);
		const timeoutUs = request.waitUs * (2 + request.sources.length) + paceUs;
		const reply = yield* this.#ctx.call<MakeReply>(machine, makeMessage, plain(request), { timeoutUs });
		if (!reply.ok || reply.body.kind !== "held") return;
		const { drive, copy } = reply.body;
		if (yield* this.#addToRecord(block, shard, [machine, drive, copy], replaces)) this.made++;
	}

	*#keep(machine: KnownMachine, { block }: ScannedBlock, shard: number, copy: number): Task {
		const request: KeepRequest = { ...this.order(machine), part: partName(block, shard), copy };
		const reply = yield* this.#ctx.call<KeepReply>(machine.name, keepMessage, request, {
			timeoutUs: 2 * this.#config.settings.hopUs,
		});
		if (reply.ok && reply.body.kept)
			yield* this.#addToRecord(block, shard, [machine.name, reply.body.drive, copy], null);
	}

	/**
	 * Adds a copy to the record of its block, if this steward is still active. The record must be unchanged since it was
	 * read, or this write could undo another repair, or bring back the block of a deleted file.
	 */
	*#addToRecord(block: string, shard: number, place: Place, replaces: Place | null): Task<boolean> {
		const key = keys.blocks + block;
		for (let tries = 0; tries < recordUpdateTriesMax; tries++) {
			const found = yield* this.#store.get(key);
			if (!found.ok || found.value === null) return false;
			const record = withPlace(found.value.value as unknown as BlockRecord, shard, place, replaces);
			const put = yield* this.#store.transact({
				when: [this.#lease.fence, { key, is: "version", version: found.value.version }],
				run: [{ do: "put", key, value: plain(record) }],
				otherwise: [],
			});
			if (!put.ok) return false;
			if (put.value.held) return true;
		}
		return false;
	}
}

function withPlace(record: BlockRecord, shard: number, place: Place, replaces: Place | null): BlockRecord {
	const isReplaced = ([machine, , copy]: Place): boolean =>
		replaces !== null && machine === replaces[0] && copy === replaces[2];
	const shards = record.shards.map((own, index) =>
		index === shard
			? { ...own, at: [...own.at.filter((other) => other[0] !== place[0] && !isReplaced(other)), place] }
			: own,
	);
	const gone =
		replaces === null
			? record.gone
			: [...record.gone, `moved from ${replaces[0]}, drive ${replaces[1]}, to ${place[0]}`].slice(-goneMax);
	return { ...record, shards, gone };
}
