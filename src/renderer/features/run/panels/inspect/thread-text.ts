/** Describes the real thread of a node, or says why it has none. Pure. */

import type { NodeView } from "../../../../../shared/events/snapshot.ts";
import type { RingUsage, ThreadUsage } from "../../../../../shared/thread-usage.ts";
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import { strings } from "../../../../strings.ts";
import type { RunState } from "../../state/run-state.ts";

const labels = strings.inspect.thread;
const kibBytes = 1_024;

export interface ThreadSituation {
	/** Whether the displayed time has threads. */
	readonly phase: "branching" | "notRunning" | "past" | "present";
	/** Why all nodes share one thread; null if each has its own. */
	readonly sharingText: string | null;
}

type ThreadState = Pick<RunState, "run" | "cursorUs" | "busy">;

function phaseOf({ run, cursorUs, busy }: ThreadState): ThreadSituation["phase"] {
	// Branching ends this run before the window has the new one, which is live.
	if (busy !== null && busy !== "reading") return "branching";
	if (run.kind !== "live" || (run.mode !== "running" && run.mode !== "paused")) return "notRunning";
	return cursorUs === null ? "present" : "past";
}

export function threadSituationOf(state: ThreadState, host: { readonly hasNodeThreads: boolean }): ThreadSituation {
	const phase = phaseOf(state);
	const { inlineReason } = state.run;
	if (!host.hasNodeThreads) return { phase, sharingText: strings.host.oneThread };
	return { phase, sharingText: inlineReason === undefined ? null : labels.inlineReasons[inlineReason] };
}

/**
 * The label beside the clock. A crash ends a node's thread, and one waits for each node that is starting.
 * @param nodes in the present
 */
export function summariseThreads(
	{ phase, sharingText }: ThreadSituation,
	nodes: readonly Pick<NodeView, "status">[],
): { readonly text: string; readonly reason: string } {
	if (phase === "notRunning") return { text: labels.count(0), reason: labels.notRunning };
	if (sharingText !== null) return { text: labels.one, reason: sharingText };
	return { text: labels.count(nodes.filter(hasThread).length), reason: labels.ownThreads };
}

export const hasThread = ({ status }: Pick<NodeView, "status">): boolean => status !== "down" && status !== "off";

export interface ThreadText {
	readonly rows: readonly { readonly key: string; readonly value: string }[];
	readonly note: string;
}

function sizeText(bytes: number): string {
	return bytes < kibBytes ? labels.bytes(bytes) : labels.kibibytes(Number((bytes / kibBytes).toFixed(1)));
}

function ringText({ usedBytes, peakBytes, capacityBytes }: RingUsage): string {
	const peakPercent = (100 * peakBytes) / capacityBytes;
	return labels.ringFill({
		used: sizeText(usedBytes),
		capacity: sizeText(capacityBytes),
		peak: sizeText(peakBytes),
		peakShare: peakPercent > 0 && peakPercent < 1 ? labels.underOnePercent : `${Math.floor(peakPercent)}%`,
	});
}

/** @param usage as last measured in the present; null if the node had no thread, undefined while it is loading */
export function describeThread(situation: ThreadSituation, usage: ThreadUsage | null | undefined): ThreadText {
	const { phase, sharingText } = situation;
	if (phase === "branching") return { rows: [], note: strings.run.forking };
	if (phase === "notRunning") return { rows: [], note: labels.notRunning };
	if (phase === "past") return { rows: [], note: sharingText ?? labels.past };
	if (usage === undefined) return { rows: [], note: sharingText ?? labels.loading };
	if (usage === null) return { rows: [], note: sharingText ?? labels.none };
	const { threadId, cpuUs, rings } = usage;
	const cpuText = cpuUs === null ? labels.cpuUnknown : formatShortDuration(cpuUs);
	if (rings === null)
		return {
			rows: [
				{ key: labels.runsOn, value: labels.shared(threadId) },
				{ key: labels.cpu, value: cpuUs === null ? cpuText : labels.sharedCpu(cpuText) },
				{ key: labels.rings, value: labels.noRings },
			],
			note: sharingText ?? "",
		};
	return {
		rows: [
			{ key: labels.runsOn, value: labels.own(threadId) },
			{ key: labels.cpu, value: cpuText },
			{ key: labels.inbox, value: ringText(rings.inbox) },
			{ key: labels.outbox, value: ringText(rings.outbox) },
		],
		note: labels.ringsHint,
	};
}
