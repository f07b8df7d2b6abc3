/**
 * The state of a run at one time, as plain data that can be posted to a window. Every value is derived from the log,
 * never from kernel state. Pure.
 */

import { usPerSecond } from "../units.ts";
import type { DropReason, EventKind } from "./event-schema.ts";
import type { NodeFaults } from "./node-faults.ts";

/** `off`: a spare that has not been switched on yet, which is no fault. A node never returns to it. */
export const nodeStatuses = ["down", "booting", "up", "paused", "off"] as const;
export type NodeStatusView = (typeof nodeStatuses)[number];

/** `forward` leads from a link's end `a` to its end `b`. */
export const linkDirections = ["forward", "backward"] as const;
export type LinkSide = (typeof linkDirections)[number];

/** What `cut`, `hold` and `heal` have made of a link direction. */
export type LinkFault = "up" | "cut" | "clogged";

/**
 * A message can cross a link direction exactly when it is `up`. `blocked`: a partition separates all nodes that would
 * use it. `lossy`: it loses or corrupts every message. A link to a node that is down is `up`, because messages cross it
 * and are lost at the node.
 */
export const linkStatuses = ["up", "cut", "clogged", "blocked", "lossy"] as const;
export type LinkStatusView = (typeof linkStatuses)[number];

/** How a node's clock and drives differ from the lab. */
export interface HardwareView {
	/** Sum of the clock steps without a duration. */
	readonly clockStepUs: number;
	/** The clock steps that end by themselves. */
	readonly timedClockSteps: readonly { readonly deltaUs: number; readonly untilUs: number }[];
	/** The part of all these steps that clock synchronisation has corrected since the node started. */
	readonly correctedStepUs: number;
	/** Null until a command sets it. */
	readonly driftPpm: number | null;
	readonly failedDrives: number;
	/** When the node's disks were wiped for the first and the last time; absent if never. */
	readonly wiped?: { readonly firstUs: number; readonly lastUs: number };
}

export const unchangedHardware: HardwareView = {
	clockStepUs: 0,
	timedClockSteps: [],
	correctedStepUs: 0,
	driftPpm: null,
	failedDrives: 0,
};

/** How far the steps put the node's clock ahead at present. */
export function uncorrectedStepUs({ clockStepUs, timedClockSteps, correctedStepUs }: HardwareView): number {
	return timedClockSteps.reduce((sumUs, { deltaUs }) => sumUs + deltaUs, clockStepUs) - correctedStepUs;
}

/** What a node did in `ratePeriodAt(virtualUs)`. */
export interface NodeRates {
	/**
	 * False, and the numbers are 0, while the node is not up, and until it has started before the end of the period and
	 * not crashed since its beginning.
	 */
	readonly hasRates: boolean;
	/** Core-time of finished work over available core-time, 0..1. */
	readonly utilisationRatio: number;
	/** Mean wait for a core, over the work that finished. */
	readonly cpuWaitUs: number;
	readonly messagesInPerSecond: number;
	readonly messagesOutPerSecond: number;
}

/** The last whole second, which loads and rates cover; null during the first second. */
export function ratePeriodAt(virtualUs: number): { readonly fromUs: number; readonly toUs: number } | null {
	const toUs = Math.floor(virtualUs / usPerSecond) * usPerSecond;
	return toUs === 0 ? null : { fromUs: toUs - usPerSecond, toUs };
}

/** `draining`: a web server asks for no new requests. `drained`: and no balancer waits for its answer any more. */
export type DrainState = "draining" | "drained";

/** What a balancer believes about one of its servers. It does not use one that is `draining`, whatever its health. */
export interface ServerBelief {
	readonly server: number;
	readonly state: "up" | "down" | "draining";
}

/** A client's requests. The rates cover `ratePeriodAt(virtualUs)`. */
export interface ClientRequests {
	readonly waiting: number;
	/** One of them has waited so long that the run has an outage. */
	readonly isOverdue: boolean;
	readonly succeededPerSecond: number;
	readonly failedPerSecond: number;
}

export interface NodeView extends NodeRates {
	readonly name: string;
	readonly role: string;
	readonly status: NodeStatusView;
	/** Counts boots; 0 before the first. */
	readonly incarnation: number;
	/** Time of the latest boot; absent until the second one. */
	readonly restartedUs?: number;
	/** Time of the latest crash; absent unless the node is down. */
	readonly downSinceUs?: number;
	/** CPU work takes factorMilli / 1000 times as long. */
	readonly factorMilli: number;
	/** Absent until a command changes one of them. */
	readonly faults?: NodeFaults;
	/** Absent until the clock or a drive changes. */
	readonly hardware?: HardwareView;
	/** None of its services can answer with an error. */
	readonly ignoresErrorRate?: true;
	readonly drain?: DrainState;
	/** A crowd's visitors a second; absent until a command sets them. */
	readonly visitorRate?: number;
	/** Of a balancer, from its first verdict on a server until it crashes. */
	readonly beliefs?: readonly ServerBelief[];
	/** The requests in a balancer's queue; absent if there are none. */
	readonly queued?: number;
	/** Absent until the node makes a request as a client. */
	readonly requests?: ClientRequests;
	readonly messagesIn: number;
	readonly messagesOut: number;
	readonly crashes: number;
	/** Why it is down, if its own program is the cause. */
	readonly programFailure?: ProgramFailure;
	/** Empty if there has been no error. */
	readonly lastError: string;
	/** Simulation time of `lastError`, or -1. */
	readonly lastErrorUs: number;
}

/** Values that `set link` has given to a direction, in the units of `LinkModel`. */
export interface LinkOverrides {
	readonly floorUs?: number;
	readonly jitterUs?: number;
	readonly lossRatio?: number;
	readonly duplicateRatio?: number;
	readonly corruptRatio?: number;
	readonly reorderRatio?: number;
	readonly bitsPerSecond?: number;
	readonly filter?: number;
}

/** The way that messages take because a link direction is cut. */
export interface Detour {
	/** The cut direction. */
	readonly direction: LinkSide;
	/** The vertices from a sending node to a receiving node. An example, if several pairs of nodes are affected. */
	readonly route: readonly number[];
	/** Number of (sender, receiver) pairs whose messages go round. */
	readonly pairCount: number;
}

export interface LinkView {
	readonly name: string;
	readonly forward: LinkStatusView;
	readonly backward: LinkStatusView;
	/** Present while a partition blocks the link, even if it is also cut: the faults that outlast the partition. */
	readonly underPartition?: Readonly<Record<LinkSide, LinkFault>>;
	/** Present while the link is cut and messages go round it. */
	readonly detours?: readonly Detour[];
	/** Number of messages lost on this link, or never sent because it was cut or blocked. */
	readonly dropped: number;
	/** Absent if there are none. `currentLinkModel` applies them to the lab's values. */
	readonly overrides?: Readonly<Record<LinkSide, LinkOverrides>>;
	/** The overrides as text, such as `lossRatio 0.1` or `floorUs forward 30000`. */
	readonly changes: readonly string[];
}

/** The direction's own fault, which healing the link ends and healing the partition does not. */
export function linkFaultOf(view: Pick<LinkView, LinkSide | "underPartition">, direction: LinkSide): LinkFault {
	const status = view.underPartition?.[direction] ?? view[direction];
	return status === "cut" || status === "clogged" ? status : "up";
}

/** A fault, a repair or another control event. */
export interface FaultView {
	/** Event index in the log. */
	readonly index: number;
	readonly atUs: number;
	readonly kind: EventKind;
	readonly text: string;
}

export interface MessageCounts {
	readonly sent: number;
	readonly delivered: number;
	readonly dropped: { readonly [reason in DropReason]?: number };
	readonly duplicated: number;
}

export function countLost({ dropped }: MessageCounts): number {
	return Object.values(dropped).reduce((sum, count) => sum + count, 0);
}

/**
 * The messages and duplicates that are neither delivered nor lost yet. That includes those that a link holds, and those
 * that wait for a paused receiver.
 */
export function countInTransit(messages: MessageCounts): number {
	// A forged log can deliver more than it sends.
	return Math.max(0, messages.sent + messages.duplicated - messages.delivered - countLost(messages));
}

/** Why a message in transit does not get on: its link holds it until a `heal`, or its receiver is paused. */
export const flightWaits = ["heal", "resume"] as const;
export type FlightWait = (typeof flightWaits)[number];

export interface ProjectionSnapshot {
	/** Simulation time of the snapshot. */
	readonly virtualUs: number;
	/** Number of events so far. */
	readonly events: number;
	readonly messages: MessageCounts;
	readonly nodes: readonly NodeView[];
	readonly links: readonly LinkView[];
	/** The groups of node indices; null if there is no partition. */
	readonly partition: readonly (readonly number[])[] | null;
	/** The most recent faults, oldest first. */
	readonly faults: readonly FaultView[];
	readonly commandsApplied: number;
	readonly commandsRefused: number;
}

export const programFailures = ["exception", "hung", "outOfMemory"] as const;
export type ProgramFailure = (typeof programFailures)[number];
