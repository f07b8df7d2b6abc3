/**
 * Fetches chart series. Each request scans the whole log, so only one is in flight, with a cooldown after it; the latest pending
 * request wins. No rendering.
 */
import type { SeriesView } from "./contract-types.ts";

export interface SeriesRequest {
	readonly toUs: number;
	/** All events up to `toUs` were committed when the request was made. */
	readonly isAllInFile: boolean;
	/** The run has ended. */
	readonly isOver: boolean;
}

export interface SeriesFeedDependencies {
	look(toUs: number): Promise<SeriesView | undefined>;
	take(series: SeriesView, request: SeriesRequest): void;
}

export const restMs = 700;

export class SeriesFeed {
	readonly #dependencies: SeriesFeedDependencies;
	#pending: SeriesRequest | null = null;
	#isBusy = false;
	#isClosed = false;
	#cooldownTimer: ReturnType<typeof setTimeout> | undefined;

	constructor(dependencies: SeriesFeedDependencies) {
		this.#dependencies = dependencies;
	}

	want(request: SeriesRequest): void {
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
		const series = await this.#dependencies.look(request.toUs);
		if (this.#isClosed) return;
		if (series !== undefined) this.#dependencies.take(series, request);
		this.#cooldownTimer = setTimeout(() => void this.#fetch(), restMs);
	}
}
