/**
 * Limits the memory that a program makes its host retain outside the sandbox. Sizes are fixed estimates, not
 * measurements, so a program stops at the same event under every executor, and long before a thread's heap is full.
 */
import type { NodeContext } from "../../core/node-api.ts";
import type { GuestPort } from "./guest-port.ts";

const nodeBytesMax = 32 * 1_048_576;
/** Shared equally by the program nodes, because all of them can be on one thread. */
const labBytesMax = 256 * 1_048_576;

/** Covers a timer or a call, including its `Cause`. */
export const itemBytes = 1_024;

/** A character can take two bytes, and the host can hold two copies of a text. */
export const itemBytesWith = (text: string): number => itemBytes + 4 * text.length;

const problems = {
	timers: "has too many timers at once. Look for timers that are never cancelled",
	calls: "has too many calls waiting for a reply. Look for a loop that calls without await",
	diskOperations: "has too many disk operations at once. Look for a loop that uses the disk without await",
	unsyncedWrites: "has written too much without a sync. Call node.disk.sync() after writing",
	keys: "has too many keys on the disk. Remove old keys, or store several values under one",
	queuedMessages: "received too many messages before it was ready. Look for a long wait at its start",
} as const;

type BacklogKind = keyof typeof problems;

export class Backlog {
	readonly #guest: Pick<GuestPort, "fail">;
	readonly #bytesMax: number;
	readonly #bytesByKind = new Map<BacklogKind, number>();
	#bytes = 0;

	constructor(ctx: Pick<NodeContext, "nodes">, guest: Pick<GuestPort, "fail">) {
		this.#guest = guest;
		this.#bytesMax = Math.min(
			nodeBytesMax,
			labBytesMax / ctx.nodes.filter(({ program }) => program !== undefined).length,
		);
	}

	/** Past the limit, stops the node with an error that names the largest part of the backlog. */
	add(kind: BacklogKind, bytes: number): void {
		this.#change(kind, bytes);
		if (this.#bytes <= this.#bytesMax) return;
		const [largest] = [...this.#bytesByKind].reduce((left, right) => (right[1] > left[1] ? right : left));
		this.#guest.fail({ message: `the program ${problems[largest]}` });
	}

	/** The timers and calls. */
	get waitingCount(): number {
		return ((this.#bytesByKind.get("timers") ?? 0) + (this.#bytesByKind.get("calls") ?? 0)) / itemBytes;
	}

	remove(kind: BacklogKind, bytes: number): void {
		this.#change(kind, -bytes);
	}

	clear(kind: BacklogKind): void {
		this.remove(kind, this.#bytesByKind.get(kind) ?? 0);
	}

	#change(kind: BacklogKind, deltaBytes: number): void {
		this.#bytes += deltaBytes;
		this.#bytesByKind.set(kind, (this.#bytesByKind.get(kind) ?? 0) + deltaBytes);
	}
}
