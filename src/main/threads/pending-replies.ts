/**
 * Promises for replies from another thread, keyed by request id, by default with a timeout. `WorkerClient` is built on
 * it. A live run uses it directly, because the cluster thread's replies are part of a stream of other messages.
 */
import { QuorateError } from "../../shared/errors.ts";

export interface Resolvers<Value> {
	resolve(value: Value): void;
	reject(error: Error): void;
}

const defaultTimeoutMs = 30_000;
const pendingMax = 256;

export class PendingReplies<Value> {
	readonly #pending = new Map<number, Resolvers<Value> & { readonly timer: NodeJS.Timeout | undefined }>();
	readonly #timeoutMs: number | null;

	/** @param timeoutMs null to wait until the reply or `rejectAll` */
	constructor(timeoutMs: number | null = defaultTimeoutMs) {
		this.#timeoutMs = timeoutMs;
	}

	waitFor(id: number): Promise<Value> {
		return new Promise((resolve, reject) => {
			const onTimeout = (): void => this.reject(id, new QuorateError("internal", "The run did not answer"));
			const timer = this.#timeoutMs === null ? undefined : setTimeout(onTimeout, this.#timeoutMs);
			this.#pending.set(id, { resolve, reject, timer });
		});
	}

	get count(): number {
		return this.#pending.size;
	}

	get isFull(): boolean {
		return this.#pending.size >= pendingMax;
	}

	resolve(id: number, value: Value): void {
		this.#take(id)?.resolve(value);
	}

	reject(id: number, error: Error): void {
		this.#take(id)?.reject(error);
	}

	rejectAll(error: Error): void {
		for (const id of [...this.#pending.keys()]) this.reject(id, error);
	}

	#take(id: number): Resolvers<Value> | undefined {
		const pending = this.#pending.get(id);
		if (pending !== undefined) clearTimeout(pending.timer);
		this.#pending.delete(id);
		return pending;
	}
}
