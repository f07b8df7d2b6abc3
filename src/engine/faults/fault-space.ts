/** The faults that a search may draw, and the interface through which the generators see and steer a run. */

import type { Plan } from "../../shared/plan/plan.ts";
import type { FaultKind, WrittenFault } from "../../shared/search/fault-kinds.ts";
import type { Choices } from "./choices.ts";
import type { Trigger } from "./triggers.ts";

/** Administrative commands for one node, each with its delay after the first. */
export type AdminCommands = (node: string) => readonly (readonly [afterUs: number, line: string])[];

/** With these, delays and aimed restarts also end by `healUs`. */
interface StrictLimits {
	/** Their links and messages get no faults, even if they are in `nodes`. */
	readonly spared: readonly string[];
	/** Whether the longest duration also applies to the faults around an amnesia crash. */
	readonly boundsAmnesia: boolean;
}

export interface FaultSpace {
	readonly plan: Plan;
	/** Targets of faults, including the links between them. */
	readonly nodes: readonly string[];
	/** Nodes and switches that are never crashed, but whose links to `nodes` are fault targets. */
	readonly linkOnlyTargets?: readonly string[];
	/** Links that are exempt from faults. */
	readonly safeLinks?: readonly (readonly [a: string, b: string])[];
	/** A kind that is listed twice is drawn twice as often. */
	readonly kinds: readonly FaultKind[];
	/** For each run. Default: `searchDefaults.faultsMax`. */
	readonly faultsMax?: number;
	/** How many nodes may have their disk wiped. Default: 0. */
	readonly wipesMax?: number;
	/** Nodes whose disk may be wiped. Default: all. */
	readonly wipeable?: readonly string[];
	readonly adminCommands?: readonly AdminCommands[];
	/** Earliest time of a fault. */
	readonly fromUs: number;
	/** The time by which all faults have ended. */
	readonly healUs: number;
	readonly faultDurationUsMax?: number;
	readonly withoutAimedRestarts?: boolean;
	/** Unset for tests, whose faults must stay those that handed-out assignments were marked with. */
	readonly strict?: StrictLimits;
	/** If set, faults begin and end in turns, as in Maelstrom. The kinds can be partition, crash and pause. */
	readonly nemesis?: Nemesis;
}

export interface Nemesis {
	/** The mean time between a fault and its end, and between that and the next fault. */
	readonly intervalUs: number;
	/** The mean time between two requests of all clients together. The first is sent at `fromUs`. */
	readonly requestGapUs: number;
	/** How long a node is still down after its restart. */
	readonly bootDelayUs: number;
}

/** Advances the run until `untilUs` or the first matching trigger. */
export interface Wait {
	readonly untilUs: number;
	readonly matches?: (trigger: Trigger) => boolean;
}

/** Each `yield` advances the run and returns the matching trigger, if any. */
export type FaultSequence = Generator<Wait, void, Trigger | null>;

/** Ends a fault at this time. Only the first call counts. */
export type EndFault = (atUs: number) => void;

export interface RunningCluster {
	readonly space: FaultSpace;
	readonly choices: Choices;
	readonly faultsMax: number;
	/** The time at which a command issued now takes effect. */
	nowUs(): number;
	/** Does nothing after `healUs` or `faultsMax`. */
	inject(fault: WrittenFault): void;
	/** Starts a fault whose duration depends on what happens next. @param recovery the command that undoes `line` */
	begin(fault: { readonly kind: FaultKind; readonly line: string; readonly recovery: string }): EndFault;
	/** Reserves a disk wipe for this node. Returns false if the node is not wipeable or the budget is spent. */
	tryReserveWipe(node: string): boolean;
}

export const durationUsMax = ({ faultDurationUsMax = 400_000 }: Omit<FaultSpace, "plan">): number => faultDurationUsMax;

/** Half of the durations are short. */
export function drawDurationUs({ space, choices }: RunningCluster): number {
	const longUs = durationUsMax(space);
	return Math.min(longUs, 1_000 + choices.below(choices.oneIn(2) ? longUs : longUs / 10));
}

/** The name of a node or switch by its index in links and events; empty for -1. */
export function vertexName({ plan: { nodes, switches } }: FaultSpace, vertex: number): string {
	return (nodes[vertex] ?? switches[vertex - nodes.length])?.name ?? "";
}

export const isSpared = ({ strict }: FaultSpace, name: string): boolean => strict?.spared.includes(name) === true;

function isSafeLink(space: FaultSpace, ends: readonly [string, string]): boolean {
	const { safeLinks = [] } = space;
	return ends.some((end) => isSpared(space, end)) || safeLinks.some(([a, b]) => ends.includes(a) && ends.includes(b));
}

/** Whether a fault may hit a message between these nodes. */
export function isExposed(space: FaultSpace, ends: readonly [string, string]): boolean {
	const { nodes, linkOnlyTargets = [] } = space;
	return (
		ends.some((end) => nodes.includes(end)) &&
		ends.every((end) => nodes.includes(end) || linkOnlyTargets.includes(end)) &&
		!isSafeLink(space, ends)
	);
}

/** The targets with which `name` shares a link that is not exempt from faults. */
export function linkedPeers(space: FaultSpace, name: string): readonly string[] {
	const { plan, nodes, linkOnlyTargets = [] } = space;
	const vertex = [...plan.nodes, ...plan.switches].findIndex((candidate) => candidate.name === name);
	const neighbours = new Set(
		plan.links
			.filter(({ a, b }) => a === vertex || b === vertex)
			.map(({ a, b }) => vertexName(space, a === vertex ? b : a)),
	);
	return [...nodes, ...linkOnlyTargets].filter((other) => neighbours.has(other) && !isSafeLink(space, [name, other]));
}
