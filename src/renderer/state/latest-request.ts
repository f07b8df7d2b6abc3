/**
 * Runs one request at a time. Of the requests made meanwhile, only the latest follows, so the last one is never
 * dropped.
 */
import { reportRejection } from "./ignore-rejection.ts";

export interface LatestRequestOptions<Request> {
	/** Sends the request and applies its response. */
	run(request: Request, signal: AbortSignal): Promise<void>;
	/**
	 * Shows a rejection of `run`; by default `reportRejection`. Not called for an aborted request, nor again while the
	 * following requests fail in the same way.
	 */
	fail?(error: unknown): void;
	/** Pause after each request, given how long the request took. */
	cooldownMs?(durationMs: number): number;
}

export class LatestRequest<Request = void> {
	readonly #options: LatestRequestOptions<Request>;
	#pending: { readonly request: Request } | null = null;
	/** Aborts the request that is in flight or in its cooldown; null when idle. */
	#current: AbortController | null = null;
	#drained = Promise.resolve();
	#isClosed = false;
	#endCooldown: (() => void) | null = null;
	/** The error of the latest request as text; null if it succeeded. */
	#lastFailure: string | null = null;

	constructor(options: LatestRequestOptions<Request>) {
		this.#options = options;
	}

	request(request: Request): void {
		this.#pending = { request };
		if (this.#current === null) this.#drained = this.#drain();
	}

	whenIdle(): Promise<void> {
		return this.#drained;
	}

	/** Aborts the request in flight. A pending request still follows. */
	abort(): void {
		this.#current?.abort();
	}

	/** Aborts the request in flight, and drops a pending one. */
	cancel(): void {
		this.#pending = null;
		this.abort();
	}

	/** Lets a pending request follow at once, if it only waits for the cooldown. */
	endCooldown(): void {
		this.#endCooldown?.();
	}

	close(): void {
		this.#isClosed = true;
		this.abort();
	}

	async #run(request: Request, signal: AbortSignal): Promise<void> {
		try {
			await this.#options.run(request, signal);
			this.#lastFailure = null;
		} catch (error) {
			if (signal.aborted || String(error) === this.#lastFailure) return;
			this.#lastFailure = String(error);
			(this.#options.fail ?? reportRejection)(error);
		}
	}

	async #drain(): Promise<void> {
		while (this.#pending !== null && !this.#isClosed) {
			const { request } = this.#pending;
			const startMs = performance.now();
			this.#pending = null;
			this.#current = new AbortController();
			await this.#run(request, this.#current.signal);
			const waitMs = this.#options.cooldownMs?.(performance.now() - startMs) ?? 0;
			if (waitMs > 0 && !this.#isClosed) await this.#coolDown(waitMs);
		}
		this.#current = null;
	}

	async #coolDown(waitMs: number): Promise<void> {
		const { promise, resolve } = Promise.withResolvers<void>();
		const timer = setTimeout(resolve, waitMs);
		this.#endCooldown = resolve;
		await promise;
		clearTimeout(timer);
		this.#endCooldown = null;
	}
}
