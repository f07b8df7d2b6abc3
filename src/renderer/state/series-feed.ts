/**
 * Fetches chart series. Each request scans the whole log, so only one is in flight, with a cooldown after it; the latest pending
 * request wins. No rendering.
 */
import type { SeriesView } from "./contract-types.ts";

export interface SeriesRequest {
	readonly toUs: number;
	/** All events up to `toUs` were committed when the request was made. */
	readonly isCommitted: boolean;
	/** The run has ended. */
	readonly hasEnded: boolean;
}

export interface SeriesFeedDependencies {
	load(toUs: number): Promise<SeriesView | undefined>;
	onSeries(series: SeriesView, request: SeriesRequest): void;
}

export const cooldownMs = 700;

export class SeriesFeed {
	readonly #dependencies: SeriesFeedDependencies;
	#pending: SeriesRequest | null = null;
	#isBusy = false;
	#isClosed = false;
	#cooldownTimer: ReturnType<typeof setTimeout> | undefined;

	constructor(dependencies: SeriesFeedDependencies) {
		this.#dependencies = dependencies;
	}

	request(request: SeriesRequest): void {
		this.#pending = request;
		if (!this.#isBusy) void this.#fetch();
	}

	close(): void {
		this.#isClosed = true;
		clearTimeout(this.#cooldownTimer);
	}

	async #fetch(): Promise<void> {
		const request = this.#pending;
		this.#pending = null;
		this.#isBusy = request !== null && !this.#isClosed;
		if (request === null || this.#isClosed) return;
		const series = await this.#dependencies.load(request.toUs);
		if (this.#isClosed) return;
		if (series !== undefined) this.#dependencies.onSeries(series, request);
		this.#cooldownTimer = setTimeout(() => void this.#fetch(), cooldownMs);
	}
}
