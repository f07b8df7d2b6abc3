/** The nodes and the period to which a check applies, as phrases for a sentence about its result. Pure. */
import {
	type AnchorKeyword,
	type CheckInterval,
	isSameEvent,
	type NodeFilter,
	type TimePoint,
} from "../check/check.ts";
import { listText } from "../narration/turning-point-text.ts";
import type { Plan } from "../plan/plan.ts";
import { formatDurationText } from "../time-text.ts";
import { factText } from "./finding-text.ts";

const anchorNouns: { readonly [word in AnchorKeyword]: string } = {
	crash: "the crash",
	restart: "the restart",
	boot: "the start",
	pause: "the pause",
	resume: "the end of the pause",
	cut: "the cut of a link",
	partition: "the partition",
	heal: "the healing of the network",
};

/** " at web-1 and web-2"; empty for all nodes. */
export function nodesPhrase(preposition: string, nodes: NodeFilter, plan: Plan): string {
	if (nodes === null || nodes.length === 0 || nodes.length === plan.nodes.length) return "";
	return ` ${preposition} ${listText(plan.nodes.flatMap(({ name }, index) => (nodes.includes(index) ? [name] : [])))}`;
}

function eventText(point: Extract<TimePoint, { kind: "event" }>, plan: Plan): string {
	if (point.word === "fact") return `the fact ${factText(point, plan)}`;
	if (point.isOfLeader === true) return `${anchorNouns[point.word]} of the leader`;
	// An event at any one of several nodes starts the period, so a list of them would mislead.
	const isOneNode = point.nodes?.length === 1;
	return `${anchorNouns[point.word]}${isOneNode ? nodesPhrase("of", point.nodes, plan) : ""}`;
}

function pointText(point: TimePoint, plan: Plan): string {
	if (point.kind === "at") return formatDurationText(point.us);
	if (point.kind === "end") return "the end";
	const event = eventText(point, plan);
	return point.offsetUs === 0 ? event : `${formatDurationText(point.offsetUs)} after ${event}`;
}

const isStart = (point: TimePoint): boolean => point.kind === "at" && point.us === 0;

/** " after the crash of web-1", to follow a duration that is counted from the period's start; empty for the run's. */
export function originPhrase({ from }: CheckInterval, plan: Plan): string {
	return isStart(from) ? "" : ` after ${pointText(from, plan)}`;
}

/** " between 5 s and 11 s"; empty for the whole run. */
export function periodPhrase({ from, to }: CheckInterval, plan: Plan): string {
	if (isStart(from)) return to.kind === "end" ? "" : ` before ${pointText(to, plan)}`;
	const start = pointText(from, plan);
	// "failed after 2 s" would read as a duration.
	if (to.kind === "end") return from.kind === "event" && from.offsetUs === 0 ? ` after ${start}` : ` from ${start} on`;
	if (from.kind === "event" && to.kind === "event" && isSameEvent(from, to) && from.offsetUs === 0)
		return ` within ${formatDurationText(to.offsetUs)} of ${start}`;
	return ` between ${start} and ${pointText(to, plan)}`;
}
