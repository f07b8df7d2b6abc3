/** Judges the exercise on broadcast, from the history of requests and the true faults. Pure. */
import type { FaultState, Invariant, InvariantFold } from "../../core/node-api.ts";
import { formatNearestMs } from "../../shared/time-text.ts";
import { historyFacts } from "../maelstrom/fact-names.ts";
import { History, isAnswer, type Operation, problemText } from "../maelstrom/history.ts";
import { workloadInvariants } from "../maelstrom/invariants.ts";
import { elementsRead, SetChecker } from "../maelstrom/set-checker.ts";
import { ms } from "./judging.ts";

/** How long two nodes must be connected to have exchanged their messages. */
export const deliveryUs = 3_000 * ms;

interface Period {
	readonly fromUs: number;
	readonly toUs: number;
}

interface FaultChange {
	readonly atUs: number;
	readonly faults: FaultState;
}

/** The periods in which two nodes were connected without a break. The last one may end at Infinity. */
function listConnections(changes: readonly FaultChange[], [a, b]: readonly [string, string]): readonly Period[] {
	const periods: Period[] = [];
	let fromUs: number | null = 0;
	for (const { atUs, faults } of changes) {
		const areRunning = [a, b].every((node) => !faults.stopped.has(node) && !faults.off.has(node));
		const isConnected = areRunning && !faults.separates(a, b) && !faults.hasOtherFaults;
		if (fromUs !== null && (!isConnected || faults.messageFaultUs > fromUs)) {
			periods.push({ fromUs, toUs: atUs });
			fromUs = null;
		}
		if (isConnected) fromUs ??= Math.max(atUs, faults.messageFaultUs);
	}
	return fromUs === null ? periods : [...periods, { fromUs, toUs: Number.POSITIVE_INFINITY }];
}

/** @returns why the read had to contain the broadcast's message, or null if it need not */
function explainMissing(read: Operation, broadcast: Operation, changes: readonly FaultChange[]): string | null {
	const period = listConnections(changes, [read.server, broadcast.server])
		.map(({ fromUs, toUs }) => ({
			fromUs: Math.max(fromUs, broadcast.completedUs),
			toUs: Math.min(toUs, read.calledUs),
		}))
		.find(({ fromUs, toUs }) => toUs - fromUs >= deliveryUs);
	if (period === undefined) return null;
	const missing = `at ${formatNearestMs(read.calledUs)}, ${read.server} did not have ${broadcast.request.message}`;
	const acknowledged = `acknowledged at ${formatNearestMs(broadcast.completedUs)}`;
	if (read.server === broadcast.server) return `${missing}, which it had ${acknowledged}`;
	const connection = `connected from ${formatNearestMs(period.fromUs)} until ${formatNearestMs(period.toUs)}`;
	return `${missing}, which ${broadcast.server} had ${acknowledged}. The two had been ${connection}`;
}

function startDelivered(): InvariantFold {
	const history = new History();
	const origins = new SetChecker();
	const acknowledged: Operation[] = [];
	const changes: FaultChange[] = [];
	let hasRead = false;
	let missed: readonly Operation[] = [];
	return {
		onFaults(faults, atUs) {
			changes.push({ atUs, faults });
		},
		onFact(fact) {
			const operation = history.add(fact);
			if (operation === null) return null;
			const invention = origins.onOperation(operation);
			if (invention !== null || operation.outcome?.kind !== "ok") return invention;
			if (operation.request.type === "broadcast") {
				acknowledged.push(operation);
				return null;
			}
			hasRead = true;
			const messages = new Set<unknown>(elementsRead(operation));
			for (const broadcast of acknowledged) {
				const violation = messages.has(broadcast.request.message)
					? null
					: explainMissing(operation, broadcast, changes);
				if (violation === null) continue;
				missed = [broadcast];
				return violation;
			}
			return null;
		},
		requests: () => [...origins.cited(), ...missed, ...history.latest],
		undecided: () => (hasRead ? null : "no read has succeeded"),
	};
}

function startAnswered(): InvariantFold {
	const history = new History();
	return {
		onFact(fact) {
			const operation = history.add(fact);
			return operation === null || operation.outcome === null || isAnswer(operation) ? null : problemText(operation);
		},
		requests: () => history.latest,
	};
}

export const broadcastInvariants: readonly Invariant[] = [
	workloadInvariants.validReplies,
	{
		name: "broadcast.answered",
		shows: "Every request is answered within 200 ms, also during a partition.",
		facts: historyFacts,
		start: startAnswered,
	},
	{
		name: "broadcast.delivered",
		shows: "Nodes that are connected for 3 s have each other's acknowledged messages, and no node makes one up.",
		facts: historyFacts,
		start: startDelivered,
	},
];
