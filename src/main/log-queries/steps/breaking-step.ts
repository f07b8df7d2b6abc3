/** Finds the step of a program that a violation was found in. A judge sees it only when the step's message arrives. */
import type { EventPlace } from "../../../contract/step-views.ts";
import type { ViolationPlace } from "../../../shared/check/violation.ts";
import { programNodesOf } from "../../../shared/projection/program-nodes.ts";
import { atUsOf, idOf, kindOf, nodeOf, type OpenLog } from "../../session-store/log-location.ts";
import type { StoredEvent } from "../../session-store/reader.ts";
import { eventAt } from "../causality.ts";
import { findSend } from "../program-calls.ts";

/** The sends of the messages that may have led to the violation at its time. */
function findSends(log: OpenLog, { atUs, eventIndex }: ViolationPlace, programNodes: readonly number[]): StoredEvent[] {
	const evidence = eventIndex === null ? undefined : eventAt(log, eventIndex);
	if (evidence !== undefined && programNodes.includes(nodeOf(evidence)))
		return kindOf(evidence) === idOf.messageSent ? [evidence] : [];
	const latestTriggers = new Map<number, StoredEvent>();
	const range = { branch: log.branch, fromUs: atUs, toUs: atUs, toIndex: eventIndex ?? log.eventCount - 1 };
	for (const event of log.session.events(range)) {
		const isObserver =
			evidence === undefined ? !programNodes.includes(nodeOf(event)) : nodeOf(event) === nodeOf(evidence);
		if (isObserver && (kindOf(event) === idOf.messageDelivered || kindOf(event) === idOf.timerFired))
			latestTriggers.set(nodeOf(event), event);
	}
	const deliveries = [...latestTriggers.values()].filter((event) => kindOf(event) === idOf.messageDelivered);
	return deliveries.flatMap((delivery) => findSend(log, delivery) ?? []);
}

/** @returns the send event in that step. Null if a timer ran out instead, or if several messages may be the cause */
export function findBreakingStep(log: OpenLog, violation: ViolationPlace): EventPlace | null {
	const programNodes = programNodesOf(log.session.plan);
	const [send, other] = findSends(log, violation, programNodes);
	if (send === undefined || other !== undefined || !programNodes.includes(nodeOf(send))) return null;
	return { index: send.index, atUs: atUsOf(send) };
}
