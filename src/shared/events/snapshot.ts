/**
 * The state of a run at one time, as plain data that can be posted to a window. Every value is derived from the log,
 * never from kernel state. Pure.
 */

import type { DropReason, EventKind } from "./event-schema.ts";
import type { NodeFaults } from "./node-faults.ts";

export const nodeStatuses = ["down", "booting", "up", "paused"] as const;
export type NodeStatusView = (typeof nodeStatuses)[number];

export const linkStatuses = ["up", "cut", "clogged"] as const;
export type LinkStatusView = (typeof linkStatuses)[number];

export interface NodeView {
	readonly name: string;
	readonly role: string;
	readonly status: NodeStatusView;
	/** Counts boots; 0 before the first. */
	readonly incarnation: number;
	/** CPU work takes factorMilli / 1000 times as long. */
	readonly factorMilli: number;
	/** Absent until a command changes one of them. */
	readonly faults?: NodeFaults;
	/** Busy core-time over available core-time in the last whole second, 0..1. */
	readonly utilisationRatio: number;
	/** Mean wait for a core, over the work that finished in the last whole second. */
	readonly cpuWaitUs: number;
	readonly messagesIn: number;
	readonly messagesOut: number;
	/** In the last whole second. */
	readonly messagesInPerSecond: number;
	readonly messagesOutPerSecond: number;
	readonly crashes: number;
	/** Empty if there has been no error. */
	readonly lastError: string;
	/** Simulation time of `lastError`, or -1. */
	readonly lastErrorUs: number;
}

export interface LinkView {
	readonly name: string;
	readonly forward: LinkStatusView;
	readonly backward: LinkStatusView;
	/** Number of messages lost on this link. */
	readonly dropped: number;
	/** Properties changed by commands, such as `lossRatio 0.1`. */
	readonly changes: readonly string[];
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
