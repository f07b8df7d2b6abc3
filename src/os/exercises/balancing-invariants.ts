/**
 * Judges the exercise on load balancing from the visitor's answers, the backends' work, and the true times of their
 * crashes. Pure.
 */
import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { timeText } from "../common/time-text.ts";
import { visitEnded, workDone } from "./fact-names.ts";
import { ms } from "./judging.ts";

export const workUs = 40 * ms;
export const answerUsMax = 1_000 * ms;
/** With `shareMin`, a balancer that picks one of three backends at random fails about 3 runs in a million. */
export const settledRequests = 42;
const shareMin = 2;
const shareMax = 32;
/** The time that a balancer has to notice a crash or a restart. */
const noticeUs = 500 * ms;
/** A timeout must be longer than the work, so no request that waited for a crashed backend is this fast. */
const directUsMax = 2 * workUs;

const backendsOf = (cluster: ClusterView): readonly string[] =>
	cluster.nodesWith("exercise-backend").map(({ name }) => name);

/** A backend that has been running since `noticeUs` before `askedUs`, or since the start. */
function findKnownBackend(cluster: ClusterView, askedUs: number): string | undefined {
	return backendsOf(cluster).find((name) => {
		const boot = cluster.bootOf(name);
		return boot !== null && (boot.incarnation === 1 || boot.atUs + noticeUs <= askedUs);
	});
}

function startAnswered(cluster: ClusterView): InvariantFold {
	const idByResult = new Map<string, string>();
	return {
		onFact(fact) {
			if (isFact(fact, workDone)) idByResult.set(fact.value.result, fact.value.id);
			if (!isFact(fact, visitEnded)) return null;
			const { id, ageUs, result, problem } = fact.value;
			const askedUs = fact.atUs - ageUs;
			const request = `request ${id}, sent at ${timeText(askedUs)},`;
			if (result !== null)
				return idByResult.get(result) === id
					? null
					: `${request} got the result ${result}, which no backend had computed for this id`;
			const running = findKnownBackend(cluster, askedUs);
			return running === undefined ? null : `${request} ${problem}, although ${running} was running all the time`;
		},
		onNodeEvent: () => null,
		undecided: () => (idByResult.size > 0 ? null : "no backend has done any work"),
	};
}

class AvoidsCrashed implements InvariantFold {
	readonly #cluster: ClusterView;
	readonly #crashedUs = new Map<string, number>();
	#isDecided = false;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
	}

	onNodeEvent({ node, kind, atUs }: NodeEvent): null {
		if (kind === "crashed") this.#crashedUs.set(node, atUs);
		return null;
	}

	onFact(fact: Fact): string | null {
		if (!isFact(fact, visitEnded) || fact.value.result === null) return null;
		const { id, ageUs } = fact.value;
		const askedUs = fact.atUs - ageUs;
		const crashes = [...this.#crashedUs];
		if (crashes.some(([, atUs]) => atUs + noticeUs > askedUs) || findKnownBackend(this.#cluster, askedUs) === undefined)
			return null;
		this.#isDecided = true;
		if (ageUs <= directUsMax) return null;
		const down = crashes.find(([node]) => (this.#cluster.bootOf(node)?.atUs ?? fact.atUs) > askedUs);
		const state =
			down === undefined
				? "All backends were running"
				: `${down[0]} had been down since ${timeText(down[1])}, long enough for a health check to notice`;
		return `request ${id}, sent at ${timeText(askedUs)}, took ${timeText(ageUs)}; the limit is ${timeText(directUsMax)}. ${state}`;
	}

	undecided(): string | null {
		return this.#isDecided ? null : "no request has been answered away from a crash";
	}
}

function startShared(cluster: ClusterView): InvariantFold {
	const workersById = new Map<string, string[]>();
	const settledWorkers: string[] = [];
	let settledCount = 0;
	return {
		onFact(fact) {
			if (isFact(fact, workDone))
				workersById.set(fact.value.id, [...(workersById.get(fact.value.id) ?? []).slice(0, 1), fact.node]);
			if (!isFact(fact, visitEnded) || !fact.value.isSettled || fact.value.result === null) return null;
			const workers = workersById.get(fact.value.id) ?? [];
			const request = `request ${fact.value.id}, sent at ${timeText(fact.atUs - fact.value.ageUs)},`;
			if (workers.length > 1)
				return `${request} was worked on by ${workers.join(" and again by ")}, although all backends were running`;
			settledWorkers.push(...workers);
			if (++settledCount !== settledRequests) return null;
			const shares = backendsOf(cluster).map((name) => ({
				name,
				count: settledWorkers.filter((worker) => worker === name).length,
			}));
			if (shares.every(({ count }) => count >= shareMin && count <= shareMax)) return null;
			const list = shares.map(({ name, count }) => `${name} got ${count}`).join(", ");
			return `all backends were running for the ${settledRequests} requests before ${timeText(fact.atUs)}, but ${list}. Each must get ${shareMin} to ${shareMax}`;
		},
		undecided: () =>
			settledCount >= settledRequests ? null : "the requests after the faults have not all been answered",
	};
}

export const balancingInvariants: readonly Invariant[] = [
	{
		name: "balancing.answered",
		shows: "While a backend is running, every request gets its result within 1 s.",
		facts: [workDone, visitEnded],
		start: startAnswered,
	},
	{
		name: "balancing.avoidsCrashed",
		shows: "From 500 ms after a crash, no request waits for the crashed backend.",
		facts: [visitEnded],
		start: (cluster) => new AvoidsCrashed(cluster),
	},
	{
		name: "balancing.shared",
		shows: "Running backends share the requests, and do each one once.",
		facts: [workDone, visitEnded],
		start: startShared,
	},
];
