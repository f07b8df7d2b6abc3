/**
 * Fetches the latest published facts at the displayed time, for service views. Keeps one request in flight and is throttled below
 * the rate of status pushes. No rendering.
 */
import type { LabClient } from "../../shared/contract/client.ts";
import { statusIntervalMs } from "../../shared/contract/pushes.ts";
import type { FactEntry } from "../../shared/projection/latest-facts.ts";
import { ignoreRejection } from "./ignore-rejection.ts";

const intervalMs = statusIntervalMs * 2;
/** Extra cooldown per entry: several times the cost of parsing and drawing it, so that the page stays responsive. */
const cooldownMsPerEntry = 0.1;

export interface LatestFactsRequest {
	/** Null for the present of a live run. */
	readonly atUs: number | null;
	/** Changes when the present advances, which invalidates the previous response. */
	readonly version: number;
}

export interface LatestFactsFeedDependencies {
	readonly client: LabClient;
	readonly run: string;
	/** Indexes into the plan's names. */
	readonly names: readonly number[];
	/** @param request the request that `entries` answers */
	onFacts(entries: readonly FactEntry[], request: LatestFactsRequest): void;
}

export class LatestFactsFeed {
	readonly #dependencies: LatestFactsFeedDependencies;
	#request: LatestFactsRequest | null = null;
	#lastAnswered: LatestFactsRequest | null = null;
	#isBusy = false;
	#isClosed = false;
	#requestedAtMs = Number.NEGATIVE_INFINITY;
	/** Minimum time between requests; grows with the size of the last response. */
	#cooldownMs = intervalMs;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(dependencies: LatestFactsFeedDependencies) {
		this.#dependencies = dependencies;
	}

	request(request: LatestFactsRequest): void {
		this.#request = request;
		this.#fetch();
	}

	close(): void {
		this.#isClosed = true;
		clearTimeout(this.#timer);
	}

	#fetch(): void {
		const request = this.#request;
		const { client, run, names, onFacts } = this.#dependencies;
		if (this.#isClosed || this.#isBusy || request === null || names.length === 0 || (this.#lastAnswered !== null && isSameRequest(request, this.#lastAnswered)))
			return;
		const waitMs = this.#requestedAtMs + this.#cooldownMs - performance.now();
		clearTimeout(this.#timer);
		if (waitMs > 0) {
			this.#timer = setTimeout(() => this.#fetch(), waitMs);
			return;
		}
		this.#isBusy = true;
		this.#requestedAtMs = performance.now();
		client
			.call("log.board", { run, atUs: request.atUs === null ? null : Math.round(request.atUs), names: [...names] })
			.then(({ entries }) => {
				this.#lastAnswered = request;
				this.#cooldownMs = intervalMs + entries.length * cooldownMsPerEntry;
				if (!this.#isClosed) onFacts(entries, request);
			})
			.catch(ignoreRejection) // nothing is committed yet; retried later
			.finally(() => {
				this.#isBusy = false;
				this.#timer = setTimeout(() => this.#fetch(), this.#cooldownMs);
			});
	}
}

export function isSameRequest(request: LatestFactsRequest, other: LatestFactsRequest): boolean {
	return request.atUs === other.atUs && request.version === other.version;
}
