/** A node's outstanding calls. Each completes exactly once: by a reply, a timeout or cancellation. */
import type { Call, CallResult } from "../node-api.ts";
import type { LocalEvent, LocalEventTarget } from "./local-events.ts";
import type { Machine } from "./machine.ts";
import type { ReceivedMessage } from "./received-message.ts";
import { Suspension } from "./tasks.ts";

/** An outstanding call: both the suspension that its task waits on and the target of its timeout. */
class PendingCall extends Suspension<CallResult> implements Call, LocalEventTarget {
	readonly sequence: number;
	timeout: LocalEvent | null = null;
	readonly #calls: PendingCalls;

	constructor(calls: PendingCalls, sequence: number) {
		super("reply");
		this.#calls = calls;
		this.sequence = sequence;
	}

	/** Called when the timeout fires. */
	onDue(): void {
		this.#calls.expire(this);
	}

	cancel(): void {
		this.#calls.cancel(this);
	}
}

/** A call that has already failed with `tooLarge`. */
export class OversizedCall extends Suspension<CallResult> implements Call {
	constructor() {
		super("reply");
		this.setResult({ ok: false, error: "tooLarge" });
	}

	cancel(): void {}
}

const timedOut: CallResult = { ok: false, error: "timeout" };
const cancelled: CallResult = { ok: false, error: "cancelled" };

/** A power of two. */
const slotCount = 1_024;

/**
 * Pending calls by message sequence number. Numbers are consecutive and most calls are short, so a direct-mapped array
 * holds nearly all of them; a call evicted from its slot moves to a map.
 */
class CallTable {
	readonly #recent = new Array<PendingCall | null>(slotCount).fill(null);
	readonly #older = new Map<number, PendingCall>();

	add(call: PendingCall): void {
		const slot = call.sequence & (slotCount - 1);
		const evicted = this.#recent[slot];
		if (evicted) this.#older.set(evicted.sequence, evicted);
		this.#recent[slot] = call;
	}

	/** Removes and returns a call; null if it is not pending. */
	take(sequence: number): PendingCall | null {
		const slot = sequence & (slotCount - 1);
		const call = this.#recent[slot];
		if (call?.sequence === sequence) {
			this.#recent[slot] = null;
			return call;
		}
		const older = this.#older.get(sequence);
		if (older === undefined) return null;
		this.#older.delete(sequence);
		return older;
	}
}

export class PendingCalls {
	readonly #machine: Machine;
	readonly #pending = new CallTable();

	constructor(machine: Machine) {
		this.#machine = machine;
	}

	/** @param sequence sequence number of the request message */
	open(sequence: number): PendingCall {
		const call = new PendingCall(this, sequence);
		this.#pending.add(call);
		return call;
	}

	/**
	 * Starts the timeout; call when the request leaves the node.
	 * @param nameIndex the timer's index into the plan's names
	 */
	startTimeout(call: PendingCall, nameIndex: number, timeoutUs: number): void {
		if (!call.done) call.timeout = this.#machine.scheduleTimeout(timeoutUs, nameIndex, call);
	}

	/** Completes a call with its reply. Late and duplicate replies are ignored. */
	onReply(message: ReceivedMessage, inReplyTo: number): void {
		const call = this.#pending.take(inReplyTo);
		if (call === null) return;
		this.#cancelTimeout(call);
		this.#machine.tasks.settle(call, { ok: true, from: message.from, body: message.body });
	}

	expire(call: PendingCall): void {
		this.#pending.take(call.sequence);
		this.#machine.tasks.settle(call, timedOut);
	}

	cancel(call: PendingCall): void {
		if (call.done) return;
		this.#pending.take(call.sequence);
		this.#cancelTimeout(call);
		this.#machine.tasks.settleLater(call, cancelled);
	}

	#cancelTimeout({ timeout }: PendingCall): void {
		if (timeout !== null) this.#machine.events.cancel(timeout);
	}
}
