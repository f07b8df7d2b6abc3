/** Judges whether the backends share the requests and do each one once, under the basic and the strict rules. Pure. */
import type { ClusterView, Fact, FaultState, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import type { CitedRequest } from "../../shared/check/violation.ts";
import { isFact } from "../../shared/fact.ts";
import { formatNearestMs } from "../../shared/time-text.ts";
import { type Cite, messagesBefore, requestOf } from "./citing.ts";
import { type Burst, visitEnded, workDone } from "./fact-names.ts";
import { ms } from "./judging.ts";
import { calmSinceUs } from "./strict-rules.ts";

/** With `shareMin`, a balancer that picks one of three backends at random fails about 3 runs in a million. */
export const settledRequests = 42;
const shareMin = 2;
const shareMax = 32;
/** The time that a balancer has to notice a crash or a restart. */
export const noticeUs = 500 * ms;
/**
 * With `shareMin` and `burstRatioMax`, a balancer that picks one of two or three backends at random fails fewer than 3
 * of 10 million bursts.
 */
export const burstSizes = { min: 48, max: 60 } as const;

/** A report follows one request of an unfair burst for each backend. */
const burstCitedMax = 3;

const burstRatioMax = (runningCount: number): number => (runningCount === 1 ? 1 : runningCount === 2 ? 7 / 8 : 3 / 4);

export const backendsOf = (cluster: ClusterView): readonly string[] =>
	cluster.nodesWith("exercise-backend").map(({ name }) => name);

/** The first and the latest backend that worked on each request. */
class Workers {
	readonly #byId = new Map<string, readonly string[]>();

	add(id: string, backend: string): void {
		this.#byId.set(id, [...this.of(id).slice(0, 1), backend]);
	}

	of(id: string): readonly string[] {
		return this.#byId.get(id) ?? [];
	}

	/** @returns null unless the work was done twice */
	describeRepeat(id: string, askedUs: number): string | null {
		const workers = this.of(id);
		return workers.length > 1
			? `request ${id}, sent at ${formatNearestMs(askedUs)}, was worked on by ${workers.join(" and again by ")}`
			: null;
	}
}

/** @returns null if each of the backends got its share */
function describeUnfairShares(
	backends: readonly string[],
	workers: readonly string[],
	countMax: number,
): string | null {
	const shares = backends.map((name) => ({ name, count: workers.filter((worker) => worker === name).length }));
	if (shares.every(({ count }) => count >= shareMin && count <= countMax)) return null;
	const list = shares.map(({ name, count }) => `${name} got ${count}`).join(", ");
	return `${list}. Each must get ${shareMin} to ${countMax}`;
}

export function startSettledShares(cluster: ClusterView, cite: Cite): InvariantFold {
	const workers = new Workers();
	const settledWorkers: string[] = [];
	let settledCount = 0;
	let firstAskedUs = Number.POSITIVE_INFINITY;
	let faults: FaultState | null = null;
	let hasExcused = false;
	const isExcused = (askedUs: number): boolean => {
		const isDisturbed = calmSinceUs(faults, backendsOf(cluster)) + noticeUs > askedUs;
		hasExcused ||= isDisturbed;
		return isDisturbed;
	};
	return {
		onFaults(latest) {
			faults = latest;
		},
		onFact(fact) {
			if (isFact(fact, workDone)) workers.add(fact.value.id, fact.node);
			if (!isFact(fact, visitEnded) || !fact.value.isSettled || fact.value.result === null) return null;
			const askedUs = fact.atUs - fact.value.ageUs;
			firstAskedUs = Math.min(firstAskedUs, askedUs);
			const repeat = workers.describeRepeat(fact.value.id, askedUs);
			if (repeat !== null && !isExcused(askedUs)) {
				cite(requestOf(fact));
				return `${repeat}, although all backends were running`;
			}
			settledWorkers.push(...workers.of(fact.value.id));
			if (++settledCount !== settledRequests) return null;
			const shares = describeUnfairShares(backendsOf(cluster), settledWorkers, shareMax);
			if (shares === null || isExcused(firstAskedUs)) return null;
			return `all backends were running for the ${settledRequests} requests before ${formatNearestMs(fact.atUs)}, but ${shares}`;
		},
		undecided() {
			if (settledCount < settledRequests) return "the requests after the faults have not all been answered";
			return hasExcused ? "a fault has disturbed the requests that should come after the faults" : null;
		},
	};
}

/** Judges every request and every burst for which the balancer has had time to learn which backends are running. */
export class BurstShares implements InvariantFold {
	readonly #cluster: ClusterView;
	readonly #workers = new Workers();
	readonly #cite: Cite;
	/** The requests that have ended, by id. */
	readonly #requests = new Map<string, CitedRequest>();
	/** The ids of the requests that have ended, by the start of their burst. */
	readonly #idsByBurst = new Map<number, string[]>();
	/** When a node last crashed or restarted. */
	#changedUs: number | null = null;
	#isDecided = false;

	constructor(cluster: ClusterView, cite: Cite) {
		this.#cite = cite;
		this.#cluster = cluster;
	}

	onNodeEvent({ node, kind, atUs }: NodeEvent): null {
		const isRestart = kind === "booted" && this.#cluster.bootOf(node)?.incarnation !== 1;
		if (kind === "crashed" || isRestart) this.#changedUs = atUs;
		return null;
	}

	onFact(fact: Fact): string | null {
		if (isFact(fact, workDone)) {
			this.#workers.add(fact.value.id, fact.node);
			return this.#judgeRequest(fact.value.id);
		}
		if (!isFact(fact, visitEnded)) return null;
		const { id, burst } = fact.value;
		this.#requests.set(id, requestOf(fact));
		return this.#judgeRequest(id) ?? (burst === undefined ? null : this.#addToBurst(id, burst));
	}

	/** @returns a clause about the last change; null if the balancer may not have noticed it by then */
	#describeCalm(askedUs: number): string | null {
		if (this.#changedUs === null) return "no backend had crashed";
		return this.#changedUs + noticeUs > askedUs
			? null
			: `no backend had crashed or restarted since ${formatNearestMs(this.#changedUs)}`;
	}

	#judgeRequest(id: string): string | null {
		const request = this.#requests.get(id);
		if (request === undefined) return null;
		const repeat = this.#workers.describeRepeat(id, request.calledUs);
		const calm = repeat === null ? null : this.#describeCalm(request.calledUs);
		if (calm === null) return null;
		this.#cite(request);
		return `${repeat}, although ${calm}`;
	}

	#addToBurst(id: string, { startUs, size }: Burst): string | null {
		const ids = this.#idsByBurst.get(startUs) ?? [];
		this.#idsByBurst.set(startUs, ids);
		if (ids.push(id) !== size) return null;
		this.#isDecided = true;
		const calm = this.#describeCalm(startUs);
		const workers = ids.flatMap((other) => this.#workers.of(other));
		// `balancing.answered` explains a request that no backend got.
		if (calm === null || workers.length < size) return null;
		const running = backendsOf(this.#cluster).filter((name) => this.#cluster.bootOf(name) !== null);
		const shares = describeUnfairShares(running, workers, Math.floor(size * burstRatioMax(running.length)));
		if (shares === null) return null;
		// The health checks show what the balancer knew about the backends when the burst began.
		const before = messagesBefore("", { untilUs: startUs, durationUs: 2 * noticeUs });
		this.#cite(
			{ ...before, type: "health" },
			...ids.slice(0, burstCitedMax).flatMap((first) => this.#requests.get(first) ?? []),
		);
		return `${size} requests came in a burst at ${formatNearestMs(startUs)}, and ${calm}. Of the running backends, ${shares}`;
	}

	undecided(): string | null {
		return this.#isDecided ? null : "no burst of requests has ended";
	}
}
