/**
 * Writes one part to a pipeline of nodes. The first node forwards each packet to the second one, and so on. The results
 * return the same way. If a node does not answer, a new pipeline is made: the nodes that answer and a replacement. It
 * continues with the packets that are missing.
 *
 * A part never changes and has only one writer. So a node with all packets has the correct part, even if the writer had
 * given up on it. There are no generations.
 *
 * @source Shvachko et al. (2010), 3.B; Ghemawat et al., The Google File System (2003), 3.2, for the chain
 */

import type { NodeContext, Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import { chunkSums } from "../blocks/block-drive.ts";
import { choosePlaces, type Taken } from "../placement.ts";
import {
	type HaveReply,
	haveMessage,
	type LastPacket,
	type WriteReply,
	type WriteStatus,
	writeMessage,
} from "../protocol.ts";
import { blocksMax, type Place, plain, type Settings } from "../records.ts";
import type { ClusterView } from "./cluster-view.ts";

export interface PartToWrite {
	readonly part: string;
	readonly bytes: Uint8Array;
	readonly sum: number;
	/** Number of copies to make, and the minimum for success. */
	readonly wanted: number;
	readonly minimum: number;
	/** Locations of other parts of the block. Nodes chosen for this part are added. */
	readonly taken: Map<string, Taken>;
	/** For `spread: even`: how often each node was chosen for this file. Nodes chosen for this part are counted. */
	readonly timesChosen: Map<string, number>;
	readonly deadlineUs: number;
}

export type PartWritten =
	| { readonly ok: true; readonly places: readonly Place[] }
	| { readonly ok: false; readonly error: "full" | "unavailable"; readonly places: readonly Place[] };

interface Packet {
	readonly number: number;
	readonly bytes: Uint8Array;
	readonly sums: readonly number[];
	readonly last: LastPacket | null;
}

/** A packet without an acknowledgement is sent once more before a new pipeline is made. */
const sendsMax = 2;
/** Maximum number of packets in transit. */
const windowPackets = 8;
export const pauseUs = 100_000;
export const pauseTimer = "files.pause";

function packetsOf({ bytes, sum }: PartToWrite, { packetBytes, chunkBytes }: Settings): readonly Packet[] {
	const count = Math.max(1, Math.ceil(bytes.length / packetBytes));
	return Array.from({ length: count }, (_, number) => {
		const own = bytes.slice(number * packetBytes, (number + 1) * packetBytes);
		const last = number === count - 1 ? { packets: count, bytes: bytes.length, sum } : null;
		return { number, bytes: own, sums: chunkSums(own, chunkBytes), last };
	});
}

export class PartWriter {
	readonly #ctx: NodeContext;
	readonly #view: ClusterView;
	readonly #request: PartToWrite;
	readonly #settings: Settings;
	readonly #packets: readonly Packet[];
	readonly #stored = new Map<string, Place>();
	/** Nodes that are not used again, and whether they were full. */
	readonly #excluded = new Map<string, "full" | "other">();

	constructor(ctx: NodeContext, view: ClusterView, settings: Settings, request: PartToWrite) {
		this.#ctx = ctx;
		this.#view = view;
		this.#settings = settings;
		this.#request = request;
		this.#packets = packetsOf(request, settings);
	}

	*write(): Task<PartWritten> {
		const { wanted, minimum, deadlineUs } = this.#request;
		let survivors: readonly string[] = [];
		for (let round = 0; this.#ctx.monoUs() < deadlineUs; round++) {
			const pipeline = [
				...survivors,
				...(yield* this.#choose(wanted - this.#stored.size - survivors.length, round > 0)),
			];
			if (pipeline.length === 0) {
				if (this.#stored.size >= minimum) break;
				// A node with free space may be available again soon.
				if ([...this.#excluded.values()].includes("full")) break;
				this.#excluded.clear();
				yield* this.#ctx.sleep(pauseUs + this.#ctx.random.below(pauseUs), pauseTimer);
				continue;
			}
			survivors = yield* this.#run(pipeline);
			if (this.#stored.size >= wanted) break;
		}
		return this.#result();
	}

	#result(): PartWritten {
		const places = [...this.#stored.values()];
		if (places.length >= this.#request.minimum) return { ok: true, places };
		return { ok: false, places, error: [...this.#excluded.values()].includes("full") ? "full" : "unavailable" };
	}

	*#choose(count: number, isStale: boolean): Task<readonly string[]> {
		if (count <= 0) return [];
		const view = yield* this.#view.get(isStale);
		if (!view.ok || view.value === null) return [];
		const { machines } = view.value;
		const { taken, bytes, timesChosen } = this.#request;
		const { spread } = this.#settings;
		const chosen = choosePlaces({
			machines,
			count,
			bytes: bytes.length,
			spread,
			taken: [...taken.values()],
			excluded: new Set(this.#excluded.keys()),
			nearness: (machine) => (spread === "even" ? (timesChosen.get(machine.name) ?? 0) : this.#view.nearness(machine)),
			below: (below) => this.#ctx.random.below(below),
		});
		for (const { name, region, rack } of chosen) {
			taken.set(name, { name, region, rack });
			timesChosen.set(name, (timesChosen.get(name) ?? 0) + 1);
		}
		if (
			chosen.length < count &&
			machines.some(({ name, state }) => state === "live" && !taken.has(name) && !this.#excluded.has(name))
		)
			this.#noteFull(machines, taken);
		const distance = new Map(chosen.map((machine) => [machine.name, this.#view.nearness(machine)]));
		return chosen.map(({ name }) => name).sort((a, b) => (distance.get(a) as number) - (distance.get(b) as number));
	}

	/** Available nodes that were not chosen have no free space. */
	#noteFull(
		machines: readonly { readonly name: string; readonly state: string }[],
		taken: ReadonlyMap<string, Taken>,
	): void {
		for (const { name, state } of machines)
			if (state === "live" && !taken.has(name) && !this.#excluded.has(name)) this.#excluded.set(name, "full");
	}

	/** Sends the missing packets. @returns the nodes that can continue */
	*#run(pipeline: readonly string[]): Task<readonly string[]> {
		const progress = yield* this.#progressOf(pipeline);
		const responding = pipeline.filter((machine) => progress.has(machine) && !this.#stored.has(machine));
		for (const machine of pipeline) if (!progress.has(machine)) this.#exclude(machine, "other");
		if (responding.length < pipeline.length - this.#storedAmong(pipeline)) return responding;
		if (responding.length === 0) return [];
		const from = Math.min(
			...responding.map((machine) => required(progress.get(machine), "a node's progress")),
			this.#packets.length - 1,
		);
		const failed = yield* this.#send(responding, from);
		return responding.filter((machine) => !failed.has(machine) && !this.#stored.has(machine));
	}

	#storedAmong(pipeline: readonly string[]): number {
		return pipeline.filter((machine) => this.#stored.has(machine)).length;
	}

	/**
	 * Number of packets on each node; nodes without an answer are left out. The first time all have none, and no request
	 * is sent.
	 */
	*#progressOf(pipeline: readonly string[]): Task<ReadonlyMap<string, number>> {
		const progress = new Map<string, number>();
		const isFirst = this.#excluded.size === 0 && this.#stored.size === 0;
		if (isFirst) return new Map(pipeline.map((machine) => [machine, 0]));
		const calls = pipeline.map((machine) =>
			this.#ctx.call<HaveReply>(
				machine,
				haveMessage,
				{ part: this.#request.part },
				{ timeoutUs: this.#settings.hopUs },
			),
		);
		for (const [index, call] of calls.entries()) {
			const reply = yield* call;
			if (!reply.ok) continue;
			progress.set(pipeline[index] as string, reply.body.packets);
			if (reply.body.held !== null) this.#noteStored(pipeline[index] as string, reply.body.held);
		}
		return progress;
	}

	/** @returns the nodes that failed */
	*#send(pipeline: readonly string[], from: number): Task<ReadonlySet<string>> {
		const failed = new Set<string>();
		const todo = this.#packets.slice(from);
		while (todo.length > 0 && failed.size === 0) {
			const batch = todo.splice(0, windowPackets);
			const done = this.#ctx.signal<null>();
			let open = batch.length;
			for (const packet of batch) {
				const sending = this.#sendPacket(pipeline, packet, failed);
				this.#ctx.spawn(
					(function* (): Task {
						yield* sending;
						if (--open === 0) done.fire(null);
					})(),
				);
			}
			yield* done.wait();
		}
		return failed;
	}

	*#sendPacket(pipeline: readonly string[], { number, bytes, sums, last }: Packet, failed: Set<string>): Task {
		const first = required(pipeline[0], "the head of the pipeline");
		const rest = pipeline.slice(1);
		const { hopUs, chunkBytes } = this.#settings;
		const body = plain({ part: this.#request.part, packet: number, bytes, chunkBytes, sums, last, rest, hopUs });
		for (let sends = 1; sends <= sendsMax; sends++) {
			const startedUs = this.#ctx.monoUs();
			const reply = yield* this.#ctx.call<WriteReply>(first, writeMessage, body, {
				timeoutUs: hopUs * pipeline.length,
			});
			if (reply.ok && pipeline.length === 1) this.#view.noteAnswer(first, this.#ctx.monoUs() - startedUs, true);
			const fates: readonly WriteStatus[] = reply.ok ? reply.body.fates : [{ kind: "silent" }];
			const isGood = this.#note(pipeline, fates, sends === sendsMax, failed);
			if (isGood || failed.size > 0) return;
		}
	}

	/** @returns whether all nodes have stored it */
	#note(pipeline: readonly string[], fates: readonly WriteStatus[], isFinal: boolean, failed: Set<string>): boolean {
		let good = 0;
		for (const [index, machine] of pipeline.entries()) {
			const status = fates[index] ?? { kind: "silent" };
			if (status.kind === "taken") good++;
			else if (status.kind === "held") {
				good++;
				this.#noteStored(machine, status);
			} else if (status.kind !== "silent") {
				failed.add(machine);
				this.#exclude(machine, status.kind === "full" ? "full" : "other");
			} else {
				// Nodes after one without an answer may still work, so they are asked before they are replaced.
				if (isFinal) {
					failed.add(machine);
					this.#exclude(machine, "other");
				}
				break;
			}
		}
		return good === pipeline.length;
	}

	#noteStored(machine: string, { drive, copy }: { readonly drive: number; readonly copy: number }): void {
		this.#stored.set(machine, [machine, drive, copy]);
	}

	#exclude(machine: string, reason: "full" | "other"): void {
		this.#excluded.set(machine, reason);
		// Otherwise each of the file's next blocks would wait for this node again.
		this.#request.timesChosen.set(machine, blocksMax);
		if (!this.#stored.has(machine)) this.#request.taken.delete(machine);
	}
}
