/**
 * Derives the display state of nodes and links from the projection. The state selects label, tone and icon together, so
 * that nothing is conveyed by colour alone. Pure.
 */

import type { LinkView, NodeView } from "../shared/events/snapshot.ts";
import type { Tone } from "../shared/view/view.ts";

/** Each state has its own icon and label. */
export const nodeStates = [
	"up",
	"leader",
	"slow",
	"draining",
	"drained",
	"paused",
	"suspected",
	"consideredDead",
	"booting",
	"off",
	"down",
] as const;
export type NodeState = (typeof nodeStates)[number];

export const nodeTones: { readonly [state in NodeState]: Tone } = {
	up: "good",
	leader: "accent",
	slow: "warning",
	draining: "accent",
	drained: "bad",
	paused: "quiet",
	suspected: "warning",
	consideredDead: "warning",
	booting: "quiet",
	off: "quiet",
	down: "bad",
};

export interface Roles {
	readonly isLeader: boolean;
	readonly isSuspected: boolean;
	/** Those who suspect it even consider it dead. */
	readonly isDead?: boolean;
}

/** Returns the state with the highest priority: a node that is down is not also shown as slow. */
export function nodeStateOf(node: NodeView, { isLeader, isSuspected, isDead }: Roles): NodeState {
	switch (node.status) {
		case "down":
			return "down";
		case "booting":
			return "booting";
		case "off":
			return "off";
		case "paused":
			return "paused";
		case "up":
			if (isSuspected) return isDead ? "consideredDead" : "suspected";
			if (node.drain !== undefined) return node.drain;
			if (node.factorMilli > 1_000) return "slow";
			return isLeader ? "leader" : "up";
	}
}

export type LinkState = "up" | "changed" | "oneWay" | "clogged" | "cut" | "blocked" | "lossy";

export const linkTones: { readonly [state in LinkState]: Tone } = {
	up: "good",
	changed: "warning",
	oneWay: "bad",
	clogged: "warning",
	cut: "bad",
	blocked: "bad",
	lossy: "bad",
};

/** Sums up both directions. Messages can cross both ways exactly in the states `up` and `changed`. */
export function linkStateOf({
	forward,
	backward,
	changes,
}: Pick<LinkView, "forward" | "backward" | "changes">): LinkState {
	if (forward === "cut" && backward === "cut") return "cut";
	if (forward === "blocked" || backward === "blocked") return "blocked";
	if (forward === "cut" || backward === "cut") return "oneWay";
	if (forward === "clogged" || backward === "clogged") return "clogged";
	if (forward === "lossy" || backward === "lossy") return "lossy";
	return changes.length > 0 ? "changed" : "up";
}

/** Load above this is shown in red; every load bar marks it with a line. */
export const loadLimitRatio = 0.8;
export const loadWarningRatio = loadLimitRatio * 0.75;

export function loadTone(utilisationRatio: number): Tone {
	return utilisationRatio > loadLimitRatio ? "bad" : utilisationRatio > loadWarningRatio ? "warning" : "good";
}

/** Shorter CPU waits count as no queue. */
const queueWaitUsMin = 1_000;

/** Estimates the queue length as arrival rate times waiting time. @source Little (1961) */
export function estimateQueueLength({ cpuWaitUs, messagesInPerSecond }: NodeView): number {
	return cpuWaitUs < queueWaitUsMin ? 0 : Math.max(1, Math.round((messagesInPerSecond * cpuWaitUs) / 1_000_000));
}

export type NodeShape = "circle" | "diamond" | "square" | "hexagon" | "cylinder" | "octagon";

/** Unknown roles are drawn as squares, like servers. */
export function shapeForRole(role: string): NodeShape {
	if (/client|crowd|user|load/.test(role)) return "circle";
	if (/balancer|proxy|gateway|front|^door$/.test(role)) return "diamond";
	if (/store|disk|database|replica|raft|voter/.test(role)) return "cylinder";
	if (/switch|router/.test(role)) return "octagon";
	if (/monitor|watch|name|dns|coordinator/.test(role)) return "hexagon";
	return "square";
}
