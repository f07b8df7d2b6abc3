/**
 * Judges the exercise on load balancing from the visitor's answers, the backends' work, and the true times of their
 * crashes. Pure.
 */
import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { formatNearestMs } from "../../shared/time-text.ts";
import { BurstShares, backendsOf, noticeUs, startSettledShares } from "./balancing-shares.ts";
import { type Cite, citing, requestOf } from "./citing.ts";
import { visitEnded, workDone } from "./fact-names.ts";
import { ms } from "./judging.ts";
import { hasStrictRules } from "./strict-rules.ts";

export const visitorService = "exercise-visitor";
export const balancingJudgeService = "exercise-balancing-judge";
export const workUs = 40 * ms;
export const answerUsMax = 1_000 * ms;
/** A timeout must be longer than the work, so no request that waited for a crashed backend is this fast. */
const directUsMax = 2 * workUs;

function isStrict(cluster: ClusterView): boolean {
	return cluster.nodesWith(balancingJudgeService).length > 0 || hasStrictRules(cluster, visitorService);
}

/** A backend that has been running since `noticeUs` before `askedUs`, or since the start. */
function findKnownBackend(cluster: ClusterView, askedUs: number): string | undefined {
	return backendsOf(cluster).find((name) => {
		const boot = cluster.bootOf(name);
		return boot !== null && (boot.incarnation === 1 || boot.atUs + noticeUs <= askedUs);
	});
}

function startAnswered(cluster: ClusterView, cite: Cite): InvariantFold {
	const idsByResult = new Map<string, readonly string[]>();
	// Two results are equal by chance in about one of 20,000 runs. The basic rules then reject the earlier one.
	const earlierIdsMax = isStrict(cluster) ? 3 : 0;
	return {
		onFact(fact) {
			if (isFact(fact, workDone)) {
				const earlierIds = idsByResult.get(fact.value.result)?.slice(0, earlierIdsMax) ?? [];
				idsByResult.set(fact.value.result, [fact.value.id, ...earlierIds]);
			}
			if (!isFact(fact, visitEnded)) return null;
			cite(requestOf(fact));
			const { id, ageUs, result, problem } = fact.value;
			const askedUs = fact.atUs - ageUs;
			const request = `request ${id}, sent at ${formatNearestMs(askedUs)},`;
			if (result !== null)
				return idsByResult.get(result)?.includes(id) === true
					? null
					: `${request} got the result ${result}, which no backend had computed for this id`;
			const running = findKnownBackend(cluster, askedUs);
			return running === undefined ? null : `${request} ${problem}, although ${running} was running all the time`;
		},
		onNodeEvent: () => null,
		undecided: () => (idsByResult.size > 0 ? null : "no backend has done any work"),
	};
}

class AvoidsCrashed implements InvariantFold {
	readonly #cluster: ClusterView;
	readonly #crashedUs = new Map<string, number>();
	readonly #cite: Cite;
	#isDecided = false;

	constructor(cluster: ClusterView, cite: Cite) {
		this.#cluster = cluster;
		this.#cite = cite;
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
		const down = crashes.filter(([node]) => (this.#cluster.bootOf(node)?.atUs ?? fact.atUs) > askedUs);
		const healthChecks = down.map(([server, calledUs]) => ({
			client: "",
			calledUs,
			server,
			type: "health",
			untilUs: askedUs,
		}));
		this.#cite(requestOf(fact), ...healthChecks);
		// The judge cannot see which of them the request waited for.
		const outages = down.map(([node, atUs]) => `${node} had been down since ${formatNearestMs(atUs)}`);
		const state =
			down.length === 0
				? "All backends were running"
				: `${outages.join(" and ")}, long enough for a health check to notice`;
		return `request ${id}, sent at ${formatNearestMs(askedUs)}, took ${formatNearestMs(ageUs)}; the limit is ${formatNearestMs(directUsMax)}. ${state}`;
	}

	undecided(): string | null {
		if (this.#isDecided) return null;
		return `no request has got a result, except within ${formatNearestMs(noticeUs)} of a crash or restart`;
	}
}

export const balancingInvariants: readonly Invariant[] = [
	{
		name: "balancing.answered",
		shows: "While a backend is running, every request gets its result within 1 s.",
		facts: [workDone, visitEnded],
		start: citing(startAnswered),
	},
	{
		name: "balancing.avoidsCrashed",
		shows: "From 500 ms after a crash, no request waits for the crashed backend.",
		facts: [visitEnded],
		start: citing((cluster, cite) => new AvoidsCrashed(cluster, cite)),
	},
	{
		name: "balancing.shared",
		shows: "Running backends share the requests, and do each one once.",
		version: 2,
		facts: [workDone, visitEnded],
		start: citing((cluster, cite) =>
			isStrict(cluster) ? new BurstShares(cluster, cite) : startSettledShares(cluster, cite),
		),
	},
];
