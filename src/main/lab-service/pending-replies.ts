/** Promises for replies from another thread, keyed by request id, each with a timeout. */
import { QuorateError } from "../../shared/errors.ts";

export interface Waiting<Value> {
	resolve(value: Value): void;
	reject(error: Error): void;
}

const defaultTimeoutMs = 30_000;
const pendingMax = 256;

export class PendingReplies<Value> {
	readonly #pending = new Map<number, Waiting<Value> & { readonly timer: NodeJS.Timeout }>();
	readonly #timeoutMs: number;

	constructor(timeoutMs = defaultTimeoutMs) {
		this.#timeoutMs = timeoutMs;
	}

	for(id: number): Promise<Value> {
		return new Promise((resolve, reject) => {
			const timer = setTimeout(() => this.refuse(id, new QuorateError("internal", "The run did not answer")), this.#timeoutMs);
			this.#pending.set(id, { resolve, reject, timer });
		});
	}

	get count(): number {
		return this.#pending.size;
	}

	get isFull(): boolean {
		return this.#pending.size >= pendingMax;
	}

	give(id: number, value: Value): void {
		this.#take(id)?.resolve(value);
	}

	refuse(id: number, error: Error): void {
		this.#take(id)?.reject(error);
	}

	refuseAll(error: Error): void {
		for (const id of [...this.#pending.keys()]) this.refuse(id, error);
	}

	#take(id: number): Waiting<Value> | undefined {
		const pending = this.#pending.get(id);
		if (pending !== undefined) clearTimeout(pending.timer);
		this.#pending.delete(id);
		return pending;
	}
}
