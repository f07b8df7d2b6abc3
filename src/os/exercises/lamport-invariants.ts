/**
 * Judges the exercise on Lamport clocks. It uses only the order that the judge has witnessed, and expects no particular
 * numbers. Pure.
 *
 * @source Lamport: Time, Clocks, and the Ordering of Events in a Distributed System (1978), the Clock Condition
 */
import type { ClusterView, Fact, FaultState, Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { isConfigMap } from "../../shared/lab/settings.ts";
import { formatNearestMs } from "../../shared/time-text.ts";
import { type Cite, citing, requestOf } from "./citing.ts";
import { eventStamped, type StampedEvent, stampMissed } from "./fact-names.ts";
import { ms } from "./judging.ts";
import { calmSinceUs, settledUsOf } from "./strict-rules.ts";

export const lamportJudgeService = "exercise-lamport-judge";
/** After a restart, a program has this long to read its disk. */
const startupUs = 50 * ms;
/** From the reply to `send` until the receiver's report. */
export const reportTimeoutUs = 200 * ms;

type Witnessed = StampedEvent & { readonly askedUs: number; readonly reportedUs: number };

const verbs = { local: "had the local event", send: "sent", receive: "received" } as const;
const eventText = ({ node, kind, event, time, reportedUs }: Witnessed): string =>
	`${node} ${verbs[kind]} ${event} with timestamp ${time} (reported at ${formatNearestMs(reportedUs)})`;

function happenedBefore(first: Witnessed, second: Witnessed): boolean {
	return first.event === second.event
		? first.kind === "send"
		: first.node === second.node && first.reportedUs <= second.askedUs;
}

class ClockCondition implements InvariantFold {
	readonly #cluster: ClusterView;
	readonly #events: Witnessed[] = [];
	readonly #cite: Cite;
	#hasReceive = false;

	constructor(cluster: ClusterView, cite: Cite) {
		this.#cite = cite;
		this.#cluster = cluster;
	}

	onFact(fact: Fact): string | null {
		if (!isFact(fact, eventStamped)) return null;
		const stamped: StampedEvent = fact.value;
		const latest = { ...stamped, askedUs: fact.atUs - fact.value.ageUs, reportedUs: fact.atUs };
		this.#hasReceive ||= latest.kind === "receive";
		let violation: string | null = null;
		// The most recent conflict is the easiest to understand.
		for (const earlier of this.#events) {
			const conflict = this.#conflict(earlier, latest);
			if (conflict === null) continue;
			violation = conflict;
			this.#cite(
				...[latest, earlier].map(({ askedUs, event }) => ({
					client: fact.node,
					calledUs: askedUs,
					token: `"${event}"`,
				})),
			);
		}
		this.#events.push(latest);
		return violation;
	}

	#conflict(earlier: Witnessed, latest: Witnessed): string | null {
		const [first, second] = happenedBefore(latest, earlier) ? [latest, earlier] : [earlier, latest];
		if (!happenedBefore(first, second)) {
			const isTie = first.node === second.node && first.time === second.time;
			return isTie
				? `${eventText(first)}, and ${eventText(second)}. Two events of one node need different timestamps`
				: null;
		}
		if (first.time < second.time) return null;
		const bootUs = this.#cluster.bootOf(second.node)?.atUs ?? 0;
		const restart =
			first.node === second.node && bootUs > first.reportedUs
				? ` ${second.node} restarted at ${formatNearestMs(bootUs)}.`
				: "";
		return `${eventText(first)}.${restart} Then ${eventText(second)}, which must be greater than ${first.time}`;
	}

	/** Keeps the view of the cluster current. */
	onNodeEvent(): null {
		return null;
	}

	undecided(): string | null {
		return this.#hasReceive ? null : "no node has reported a received message";
	}
}

function judgesAndNodes(cluster: ClusterView): readonly string[] {
	return cluster
		.nodesWith(lamportJudgeService)
		.flatMap(({ name, config }) => [name, isConfigMap(config) ? config.nodes : name].flat().map(String));
}

function startStamped(cluster: ClusterView, cite: Cite): InvariantFold {
	const settledUs = settledUsOf(cluster, lamportJudgeService);
	const nodes = judgesAndNodes(cluster);
	let hasStamp = false;
	let faults: FaultState | null = null;
	return {
		onFact(fact) {
			hasStamp ||= isFact(fact, eventStamped);
			if (!isFact(fact, stampMissed)) return null;
			cite(requestOf(fact));
			const { node, ageUs, problem, isExcusable, sender } = fact.value;
			const askedUs = fact.atUs - ageUs;
			if (sender !== undefined)
				return calmSinceUs(faults, [sender, node]) > askedUs
					? null
					: `at ${formatNearestMs(askedUs)}, ${problem} within ${formatNearestMs(reportTimeoutUs)}. Both were running, and no message between them was lost or delayed`;
			const boot = cluster.bootOf(node);
			const wasDown = boot === null || (boot.incarnation > 1 && boot.atUs + startupUs > askedUs);
			if (isExcusable && wasDown) return null;
			// No fault excuses a reply without a timestamp.
			const isTimeout = isExcusable || ageUs >= reportTimeoutUs;
			const calmUs = Math.min(calmSinceUs(faults, nodes), fact.atUs);
			const isExcused = isTimeout && settledUs !== null && calmUs > Math.max(settledUs, askedUs - startupUs);
			return isExcused ? null : `at ${formatNearestMs(askedUs)}, ${problem}`;
		},
		onNodeEvent: () => null,
		onFaults(latest) {
			faults = latest;
		},
		undecided: () => (hasStamp ? null : "no event has got a timestamp"),
	};
}

export const lamportInvariants: readonly Invariant[] = [
	{
		name: "lamport.clockCondition",
		shows: "If one event happened before another, it has the lower timestamp.",
		facts: [eventStamped],
		start: citing((cluster, cite) => new ClockCondition(cluster, cite)),
	},
	{
		name: "lamport.answered",
		shows: "A running node gives each event a timestamp, also during a partition.",
		version: 2,
		facts: [eventStamped, stampMissed],
		start: citing(startStamped),
	},
];
