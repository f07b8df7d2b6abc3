/**
 * What a state timeline draws: the states of the nodes over a range of a run, the work, and a few messages. Readers of
 * a log fill it in, and the layout knows no service. Plain, bounded data.
 */
import type { Period } from "../../shared/health/health.ts";
import type { TurningPoint } from "../../shared/narration/turning-point.ts";
import type { Activity } from "../../shared/view/view.ts";
import type { Band } from "../bands.ts";

export interface TimeSpan {
	readonly fromUs: number;
	readonly toUs: number;
}

/** The state of a node from `atUs` until its next change. Its faults are bands, and are not repeated here. */
export interface NodeChange {
	readonly atUs: number;
	/** Its caption, or what its program shows. Empty if it has none. */
	readonly text: string;
	/** See `Caption.summary`. */
	readonly summary?: string;
	readonly activity?: Activity;
	readonly isTroubled?: true;
	readonly isOverloaded?: true;
	/** It acts as the leader, the primary or the active server. */
	readonly isLeading?: true;
	/** While it leads: "term 2" or "epoch 3". */
	readonly term?: string;
	/** It is among the nodes of `Captions.fill`, such as those that know a rumour. */
	readonly isFilled?: true;
	/** Numbers the words of a program in the order of their first use in the run. Absent for the initial word. */
	readonly shade?: number;
}

export interface NodeHistory {
	/** Its requests are counted in the rows of work, so it needs no lane of its own. */
	readonly isClient: boolean;
	/** Ascending. The first is at or before the start of the range. Empty if the session has no facts. */
	readonly changes: readonly NodeChange[];
	/** Only a spare has it. Null if it is still off at the end of the branch. */
	readonly switchedOnUs?: number | null;
}

/** A period in which a service's conclusion was a problem: "there is no leader". */
export interface ClusterProblem extends TimeSpan {
	readonly text: string;
}

/** The units of work that ended in the range, by step. Steps begin at multiples of `stepUs`. */
export interface WorkHistory {
	/** Plurals: "orders". */
	readonly nouns: readonly string[];
	/** The start of the first step. */
	readonly fromUs: number;
	readonly stepUs: number;
	readonly served: readonly number[];
	readonly failed: readonly number[];
	/** Work that was neither served nor failed, if its kind has a word for that: "aborted". */
	readonly voided: { readonly text: string; readonly counts: readonly number[] } | null;
	/** Disjoint and ascending: when work was waiting that became late. */
	readonly waits: readonly TimeSpan[];
}

export interface FailedCheck {
	/** The end of the run, if no earlier event decided it. */
	readonly atUs: number;
	/** What happened: "a confirmed order was lost". */
	readonly text: string;
}

export interface TimelinePoint extends TurningPoint {
	/** That of its occurrences. Points with one topic are repeats. */
	readonly topic: string;
	/** `text` without its detail, period or check. If it covers several times, it ends with the last. */
	readonly sentence: string;
}

/** A fault or repair that the user gave. */
export interface UserAction extends Pick<TurningPoint, "atUs" | "nodes" | "label"> {
	readonly isRepair: boolean;
}

/** One message, or several that left together on the same way and had the same fate. */
export interface TimelineArrow {
	/** Log index of the first send. */
	readonly index: number;
	readonly count: number;
	readonly from: number;
	readonly to: number;
	readonly sentUs: number;
	/** When it arrived or was lost; null if the log does not say. */
	readonly endUs: number | null;
	readonly fate: "delivered" | "lostOnTheWay" | "lostAtReceiver" | "inTransit";
	readonly kind: "message" | "reply" | "refusal";
	/** It belongs to the second request of a story, or to the second of two rivals. */
	readonly strand?: 1;
	readonly label: string;
}

/** The messages of a short range, or of one request. */
export interface CloseUp {
	/** `excerpt`: the reader chose the range, because the states of the whole run tell nothing. */
	readonly subject: "range" | "request" | "excerpt";
	/** Not empty. */
	readonly arrows: readonly TimelineArrow[];
	/** The messages of the range that no arrow stands for, the commonest first. Unread ones have an empty label. */
	readonly omitted: readonly { readonly label: string; readonly count: number }[];
}

export interface StateTimelineData extends TimeSpan {
	/** The time that the branch has reached. */
	readonly headUs: number;
	/** By node index. */
	readonly nodes: readonly NodeHistory[];
	/** Disjoint and ascending. */
	readonly problems: readonly ClusterProblem[];
	/** The faults that overlap the range. */
	readonly bands: readonly Band[];
	readonly bandsOmitted: number;
	/** Repeating the run for what its programs show would take too much. */
	readonly omitsProgramStates?: true;
	/** Null if the run has had no work. */
	readonly work: WorkHistory | null;
	/** Those that overlap the range. */
	readonly outages: readonly Period[];
	/** Those in the range, ascending. */
	readonly failedChecks: readonly FailedCheck[];
	/** Those in the range. The layout chooses among them. */
	readonly points: readonly TimelinePoint[];
	/** Those in the range, ascending. Only the window draws them. */
	readonly actions?: readonly UserAction[];
	/** Null if the range has too many messages to draw, or only routine ones. */
	readonly closeUp: CloseUp | null;
}
