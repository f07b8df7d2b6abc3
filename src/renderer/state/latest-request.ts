/**
 * Runs one request at a time. Of the requests made meanwhile, only the latest follows, so the last one is never
 * dropped.
 */
import { ignoreRejection } from "./ignore-rejection.ts";

export interface LatestRequestOptions<Request> {
	/** Sends the request and applies its response. Rejections go to `ignoreRejection`, which reports bugs. */
	run(request: Request, signal: AbortSignal): Promise<void>;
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

	close(): void {
		this.#isClosed = true;
		this.abort();
	}

	async #drain(): Promise<void> {
		while (this.#pending !== null && !this.#isClosed) {
			const { request } = this.#pending;
			const startMs = performance.now();
			this.#pending = null;
			this.#current = new AbortController();
			await this.#options.run(request, this.#current.signal).catch(ignoreRejection);
			const waitMs = this.#options.cooldownMs?.(performance.now() - startMs) ?? 0;
			if (waitMs > 0 && !this.#isClosed) await new Promise((resolve) => setTimeout(resolve, waitMs));
		}
		this.#current = null;
	}
}
