/**
 * Receives parts. Packets can arrive in any order and more than once, and are written in the right order. After the
 * last one the data is synced, then the description is written and synced. Only then is the part acknowledged.
 *
 * Must not know: the network, who sends.
 */

import type { NodeContext, Signal, Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import { crc32c } from "../checksum.ts";
import { overheadBytes } from "../placement.ts";
import type { LastPacket, WriteRequest, WriteStatus } from "../protocol.ts";
import { type BlockDrive, type StoredCopy, sumsMatch } from "./block-drive.ts";

interface Packet {
	readonly bytes: Uint8Array;
	readonly sums: readonly number[];
}

/** A part that is being received. */
export interface Arrival {
	readonly part: string;
	readonly copy: number;
	readonly drive: BlockDrive;
	readonly reservedBytes: number;
	readonly chunkBytes: number;
	readonly packets: Map<number, Packet>;
	/** Fires once, with the result. */
	readonly end: Signal<WriteStatus>;
	/** Number of packets from the first one on, without a gap. */
	contiguous: number;
	appended: number;
	isAppending: boolean;
	last: LastPacket | null;
	touchedUs: number;
}

export interface ReceiverHost {
	readonly ctx: NodeContext;
	readonly sync: boolean;
	readonly checksums: boolean;
	nextCopy(): number;
	/** The drive with the most free space, if that is enough. */
	driveFor(bytes: number): BlockDrive | undefined;
	/** The copy is on a synced drive. */
	onStored(copy: StoredCopy): void;
}

/** A part is at most as large as a block; its exact size is known only after the last packet. */
const reserveSlackBytes = overheadBytes;

export class WriteReceiver {
	readonly #host: ReceiverHost;
	readonly #arrivals = new Map<string, Arrival>();

	constructor(host: ReceiverHost) {
		this.#host = host;
	}

	get arrivals(): ReadonlyMap<string, Arrival> {
		return this.#arrivals;
	}

	/** Receives a packet. @returns its result; for the last one, the result of the whole part */
	*take(request: WriteRequest): Task<WriteStatus> {
		const { checksums, ctx } = this.#host;
		// A packet that was corrupted on its way is refused now, while the writer still has the data to send elsewhere.
		if (checksums && !sumsMatch(request, request.chunkBytes)) return { kind: "corrupt" };
		const arrival = this.#arrivals.get(request.part) ?? this.#begin(request);
		if (arrival === null) return { kind: "full" };
		arrival.touchedUs = ctx.monoUs();
		if (request.packet >= arrival.contiguous)
			arrival.packets.set(request.packet, { bytes: request.bytes, sums: request.sums });
		while (arrival.packets.has(arrival.contiguous)) arrival.contiguous++;
		if (request.last !== null) arrival.last = request.last;
		if (!arrival.isAppending) ctx.spawn(this.#append(arrival));
		return request.last === null ? { kind: "taken" } : yield* arrival.end.wait();
	}

	/** Cancels parts that have received no packets for some time. */
	sweep(olderThanUs: number): void {
		for (const arrival of [...this.#arrivals.values()])
			if (arrival.touchedUs < olderThanUs && !arrival.isAppending) this.#fail(arrival, { kind: "broken" });
	}

	/** The part is complete on another drive, so an unfinished copy is not needed. */
	abandon(part: string): void {
		const arrival = this.#arrivals.get(part);
		if (arrival !== undefined) this.#fail(arrival, { kind: "broken" });
	}

	/** The drive has failed or was emptied. */
	cancelDrive(drive: BlockDrive): void {
		for (const arrival of [...this.#arrivals.values()])
			if (arrival.drive === drive) this.#fail(arrival, { kind: "broken" });
	}

	#begin({ part, bytes, last, chunkBytes }: WriteRequest): Arrival | null {
		const reservedBytes = (last?.bytes ?? bytes.length) + reserveSlackBytes;
		const drive = this.#host.driveFor(reservedBytes);
		if (drive === undefined) return null;
		drive.reserve(reservedBytes);
		const { ctx } = this.#host;
		const arrival: Arrival = {
			part,
			copy: this.#host.nextCopy(),
			drive,
			reservedBytes,
			chunkBytes,
			packets: new Map(),
			end: ctx.signal<WriteStatus>(),
			contiguous: 0,
			appended: 0,
			isAppending: false,
			last: null,
			touchedUs: ctx.monoUs(),
		};
		this.#arrivals.set(part, arrival);
		return arrival;
	}

	/** One call at a time for each part; it also writes packets that arrive in the meantime. */
	*#append(arrival: Arrival): Task {
		arrival.isAppending = true;
		for (
			let packet = arrival.packets.get(arrival.appended);
			packet !== undefined;
			packet = arrival.packets.get(arrival.appended)
		) {
			const result = yield* arrival.drive.append(arrival.part, arrival.copy, packet);
			if (!result.ok) return this.#fail(arrival, { kind: result.error === "full" ? "full" : "broken" });
			arrival.appended++;
			// Cancelled in the meantime: remove what was just written.
			if (arrival.end.fired) return yield* arrival.drive.remove(arrival.part, arrival.copy);
		}
		if (arrival.last !== null && arrival.appended === arrival.last.packets)
			return yield* this.#finish(arrival, arrival.last);
		arrival.isAppending = false;
	}

	*#finish(arrival: Arrival, { packets, bytes, sum }: LastPacket): Task {
		const { part, copy, drive, chunkBytes } = arrival;
		if (!this.#isWhole(arrival, bytes, sum)) return this.#fail(arrival, { kind: "corrupt" });
		const meta = { copy, bytes, sum, packets, chunkBytes };
		const { sync } = this.#host;
		// Without this sync, a power cut could keep the description and lose the data: the node would report a copy that it
		// cannot read.
		if (sync && !(yield* drive.sync()).ok) return this.#fail(arrival, { kind: "broken" });
		const described = yield* drive.describe(part, meta);
		if (!described.ok) return this.#fail(arrival, { kind: described.error === "full" ? "full" : "broken" });
		// Without this one, a power cut on all nodes could erase every copy of an acknowledged file.
		if (sync && !(yield* drive.sync()).ok) return this.#fail(arrival, { kind: "broken" });
		// The drive was emptied or the part cancelled in the meantime. An acknowledgement would count a copy without data.
		if (!drive.isKnown || arrival.end.fired) {
			this.#fail(arrival, { kind: "broken" });
			return yield* drive.remove(part, copy);
		}
		this.#end(arrival, { kind: "held", drive: drive.index, copy });
		this.#host.onStored({ ...meta, part, drive: drive.index });
	}

	#isWhole({ packets, contiguous }: Arrival, bytes: number, sum: number): boolean {
		if (!this.#host.checksums) return true;
		const whole = new Uint8Array(bytes);
		let at = 0;
		for (let index = 0; index < contiguous; index++) {
			const packet = required(packets.get(index), "a packet before the first gap").bytes;
			if (at + packet.length > bytes) return false;
			whole.set(packet, at);
			at += packet.length;
		}
		return at === bytes && crc32c(whole) === sum;
	}

	#fail(arrival: Arrival, status: WriteStatus): void {
		if (arrival.end.fired) return;
		this.#end(arrival, status);
		this.#host.ctx.spawn(arrival.drive.remove(arrival.part, arrival.copy));
	}

	#end(arrival: Arrival, status: WriteStatus): void {
		if (this.#arrivals.get(arrival.part) === arrival) this.#arrivals.delete(arrival.part);
		arrival.drive.release(arrival.reservedBytes);
		arrival.end.fire(status);
	}
}
