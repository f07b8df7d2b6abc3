/** Describes the real thread of a node, or says why it has none. Pure. */

import type { RingUsage, ThreadUsage } from "../../../../../shared/thread-usage.ts";
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import { strings } from "../../../../strings.ts";
import type { RunState } from "../../state/run-state.ts";

const labels = strings.inspect.thread;
const kibBytes = 1_024;

/** Whether the displayed time has threads, and who decided how the nodes share them. */
export type ThreadSituation = "branching" | "notRunning" | "past" | "fallback" | "present";

export function threadSituationOf({
	run,
	cursorUs,
	busy,
}: Pick<RunState, "run" | "cursorUs" | "busy">): ThreadSituation {
	// Branching ends this run before the window has the new one, which is live.
	if (busy !== null && busy !== "reading") return "branching";
	if (run.kind !== "live" || (run.mode !== "running" && run.mode !== "paused")) return "notRunning";
	if (cursorUs !== null) return "past";
	return run.isExecutorFallback === true ? "fallback" : "present";
}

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
	if (situation === "branching") return { rows: [], note: strings.run.forking };
	if (situation === "notRunning" || situation === "past") return { rows: [], note: labels[situation] };
	if (usage === undefined) return { rows: [], note: labels.loading };
	if (usage === null) return { rows: [], note: labels.none };
	const { threadId, cpuUs, rings } = usage;
	const cpuText = cpuUs === null ? labels.cpuUnknown : formatShortDuration(cpuUs);
	if (rings === null)
		return {
			rows: [
				{ key: labels.runsOn, value: labels.shared(threadId) },
				{ key: labels.cpu, value: cpuUs === null ? cpuText : labels.sharedCpu(cpuText) },
				{ key: labels.rings, value: labels.noRings },
			],
			note: situation === "fallback" ? strings.run.oneThreadReason : labels.inlineReason,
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
