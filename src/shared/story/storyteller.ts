/**
 * What the services of one folder add to a story (story.ts): words for their messages, and the reason why a node cannot
 * go on. A storyteller says only what the log or a node's state shows, and otherwise nothing. Nodes are given by name.
 * Pure.
 */
import type { PlainValue } from "../codec.ts";
import type { Plan } from "../plan/plan.ts";
import type { Logged, LoggedMessage, LoggedSpan, StoryLog } from "./story-log.ts";

/** The result of each service's `inspect()`, by node and service. A node that is down has no entry. */
export type ClusterState = ReadonlyMap<string, { readonly [service: string]: PlainValue | undefined }>;

/**
 * Yields the times at which it needs the nodes' state, after all events of that time. Each comes from a rerun, which an
 * earlier time has to start again, so ask for few, in ascending order. If the run cannot be repeated, it is not resumed.
 */
export type Telling<Result> = Generator<number, Result, ClusterState>;

/** The request that a story follows, or the work that stands in for one. */
export interface StoryRequest {
	/** The `id` of its `WorkKind`, if it has one. */
	readonly workId: string | undefined;
	/** "write", "visit" */
	readonly noun: string;
	/** Null for work that the whole service owes. */
	readonly asker: string | null;
	/** Empty if it has none. */
	readonly key: string;
	readonly beganUs: number;
	/** Null if it had not ended by `Scene.untilUs`. */
	readonly endUs: number | null;
	readonly hasFailed: boolean;
	/** Null for work without a span, or that nothing could ask for. */
	readonly span: LoggedSpan | null;
}

export interface FailedCheck {
	/** The name of the violated invariant; null for any other check. */
	readonly invariant: string | null;
	/** The name of the fact, span, measurement or message that the condition is about; empty if it names none. */
	readonly subject: string;
	/** The first event that violated it; null if the result rests on the absence of events. */
	readonly evidence: (Logged & { readonly node: string }) | null;
}

export interface Scene {
	readonly plan: Plan;
	readonly log: StoryLog;
	/** Null for an outage, and for a request that the user follows. */
	readonly check: FailedCheck | null;
	/** One that failed or was late. Null if none is known, as for most invariants. */
	readonly request: StoryRequest | null;
	/** The request's messages up to `stuckUs`, with their replies. */
	readonly path: readonly LoggedMessage[];
	/** When the request failed, or became overdue if that was much earlier. Without one, when the failure showed. */
	readonly stuckUs: number;
	/** The story's time must not be earlier, because a fault, a repair or the last progress was then. Else 0. */
	readonly sinceUs: number;
	/** Nothing later is known. */
	readonly untilUs: number;
	/** The times of the faults that experiments have blamed; empty if none is known. They select, but prove nothing. */
	readonly causesUs: readonly number[];
	/** The nodes that run a service, in the plan's order. */
	nodesOf(service: string): readonly string[];
}

/** Drawn as a dashed arrow. */
export interface Wait {
	readonly from: string;
	readonly to: string;
	readonly label: string;
	readonly sinceUs: number;
	/** The event with which a fault destroyed what `to` had for `from`. */
	readonly destroyedBy?: Logged | undefined;
}

/** One sentence and its arrows. Repeats are drawn once, and a call brings its reply. */
export interface Passage {
	/** In the present tense, with its full stop. Default: a description of the messages. */
	readonly text?: string;
	readonly messages?: readonly LoggedMessage[];
	readonly waits?: readonly Wait[];
	/** 1 for the second request of a safety failure. */
	readonly strand?: 0 | 1;
}

/** See `StoryReason`. */
export interface NodeReason {
	readonly code: string;
	readonly node: string;
	readonly headline: string;
	readonly detail: string;
	/** The node that `node` waits for, or that refuses it. The service of that one can continue the story. */
	readonly waitsFor?: string;
}

export interface Tale {
	/** One or two, the main one first. Without any, the general reason stays. */
	readonly reasons: readonly NodeReason[];
	/** Replaces the request's path and its sentences. */
	readonly path?: readonly Passage[];
	/** What the path lacks, such as heartbeats, votes or a measurement. The path gets the sentences that it leaves. */
	readonly evidence?: readonly Passage[];
	readonly notes?: readonly { readonly node: string; readonly text: string }[];
	/** Default: from the request, or "Why this check failed". */
	readonly title?: string;
	/** The time of the drawing. Default: the latest of the arrows and of the inspected states. */
	readonly atUs?: number;
}

export interface MessageWords {
	/** Beside the arrow: "write", "vote for me?", "no leader". */
	readonly label: string;
	/** Replaces the label in a timeline, where the timestamps of several messages can be compared. */
	readonly stampedLabel?: string;
	/** The object of "sends": "a write", "a request for a vote". Default: the label in quotation marks. */
	readonly phrase?: string;
	/** A reply that reports an error or says no. */
	readonly isRefusal?: boolean;
	/** Like Raft's replication, it rarely explains a failure. The story of one draws it only if a passage lists it. */
	readonly isRoutine?: boolean;
	/** It copies a client's write, so a timeline draws it with that write even if it is routine. */
	readonly isReplication?: boolean;
	/** It only prepares another exchange, which a crowded timeline prefers. */
	readonly isPreliminary?: boolean;
}

/** @returns null for a bare acknowledgement, which is drawn only if it is lost */
export type MessageWording = (message: LoggedMessage) => MessageWords | null;

/** A whole run, of which a timeline may show only a part. */
export interface ExcerptScene extends Pick<Scene, "plan" | "untilUs"> {
	readonly log: Pick<StoryLog, "messages" | "facts" | "events">;
	/** The times of the first fault and of the first problem; null if there is none. */
	readonly faultUs: number | null;
	readonly problemUs: number | null;
}

export interface Storyteller {
	/** By the name of the message, for calls and replies alike. Others are labelled with their names. */
	readonly messages?: { readonly [name: string]: MessageWording };
	/** For each answer that is sent as a message of its own, such as a vote, the name of the message that it answers. */
	readonly answers?: { readonly [name: string]: string };
	/**
	 * The messages that an exported timeline shows instead of the whole run, if they tell more than the nodes' states.
	 * @returns groups that are drawn whole or not at all, the most important first; none to leave the choice open
	 */
	excerpt?(scene: ExcerptScene): readonly (readonly LoggedMessage[])[];
	/**
	 * The storytellers of a lab are asked in turn until one answers: that of a violated invariant, then those of the nodes
	 * on the path from its far end back, then the rest. So it must check that the failure is its own.
	 */
	explain?(scene: Scene): Telling<Tale | null> | Tale | null;
	/**
	 * Continues a story whose reason `waitsFor` a node of this folder: why does that node not serve at `stuckUs`? Only the
	 * reasons and the evidence of the answer count.
	 */
	explainNode?(scene: Scene, node: string): Pick<Tale, "reasons" | "evidence"> | null;
	/** The name of a span that prepares a request, like opening a session. Once it has worked, it is not drawn. */
	readonly setUpSpan?: string;
	/** The messages that served a request but carry no trace, such as the replication of a write. */
	untraced?(request: LoggedSpan, log: StoryLog): readonly LoggedMessage[];
}
