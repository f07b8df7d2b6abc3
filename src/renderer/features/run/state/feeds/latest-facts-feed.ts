/**
 * Fetches the latest published facts at the displayed time, for service views. Keeps one request in flight and is
 * throttled below the rate of status pushes. No rendering.
 */

import type { LabClient } from "../../../../../contract/client.ts";
import { statusIntervalMs } from "../../../../../contract/pushes.ts";
import type { Traffic } from "../../../../../shared/events/traffic.ts";
import type { FactEntry } from "../../../../../shared/projection/latest-facts.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { SeekGuard } from "./seek-guard.ts";

const intervalMs = statusIntervalMs * 2;
/** Extra cooldown per entry: several times the cost of parsing and drawing it, so that the page stays responsive. */
const cooldownMsPerEntry = 0.1;

export interface LatestFactsRequest {
	/** Null for the present of a live run. */
	readonly atUs: number | null;
	/** Changes when the present advances, which invalidates the previous response. */
	readonly version: number;
	/** See `RunState`. Without it, `onOutdated` is never called. */
	readonly seekCount?: number;
}

export interface LatestFactsFeedDependencies {
	readonly client: LabClient;
	readonly runId: string;
	/** Indexes into the plan's names. */
	readonly names: readonly number[];
	readonly withTraffic?: boolean;
	/**
	 * @param request the request that `entries` answers
	 * @param readUs the time of `entries`
	 */
	onFacts(entries: readonly FactEntry[], request: LatestFactsRequest, readUs: number, traffic?: Traffic): void;
	/** See `SeekGuard`. */
	onOutdated?(): void;
	fail(error: unknown): void;
}

export class LatestFactsFeed {
	readonly #dependencies: LatestFactsFeedDependencies;
	readonly #requests = new LatestRequest<LatestFactsRequest>({
		run: (request, signal) => this.#fetch(request, signal),
		cooldownMs: (durationMs) => this.#spacingMs - durationMs,
	});
	#latest: LatestFactsRequest | null = null;
	/** Minimum time between the starts of two requests; grows with the size of the last response. */
	#spacingMs = intervalMs;
	readonly #guard = new SeekGuard(() => this.#dependencies.onOutdated?.());

	constructor(dependencies: LatestFactsFeedDependencies) {
		this.#dependencies = dependencies;
	}

	request(request: LatestFactsRequest): void {
		const { names, withTraffic } = this.#dependencies;
		if (names.length === 0 && !withTraffic) return;
		if (this.#latest !== null && isSameRequest(request, this.#latest)) return;
		this.#latest = request;
		this.#guard.onRequest(request.seekCount ?? 0);
		this.#requests.request(request);
	}

	close(): void {
		this.#guard.close();
		this.#requests.close();
	}

	async #fetch(request: LatestFactsRequest, signal: AbortSignal): Promise<void> {
		const { client, runId, names, withTraffic, onFacts, fail } = this.#dependencies;
		const atUs = request.atUs === null ? null : Math.round(request.atUs);
		const reply = await client
			.call("log.facts", { runId, atUs, names: [...names], ...(withTraffic && { withTraffic }) }, { signal })
			.catch((error: unknown) => {
				if (!signal.aborted) fail(error);
			});
		if (reply === undefined || signal.aborted) return;
		this.#spacingMs = intervalMs + reply.entries.length * cooldownMsPerEntry;
		if (this.#guard.onAnswer(request.seekCount ?? 0)) onFacts(reply.entries, request, reply.atUs, reply.traffic);
	}
}

export function isSameRequest(request: LatestFactsRequest, other: LatestFactsRequest): boolean {
	return request.atUs === other.atUs && request.version === other.version && request.seekCount === other.seekCount;
}
