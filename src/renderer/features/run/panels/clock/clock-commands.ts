/** The values of the Clock tool's sliders, and the commands that change them. Pure. */
import { clockErrorUs } from "../../../../../drawing/topology/topology-scene.ts";
import { formatCommand } from "../../../../../shared/command/command-grammar.ts";
import { labDriftPpm } from "../../../../../shared/events/clock-steps.ts";
import { unchangedHardware } from "../../../../../shared/events/snapshot.ts";
import { type ActiveFault, listActiveFaults } from "../../../../../shared/health/active-faults.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import type { NodeRoles } from "../../../../../shared/projection/node-roles.ts";
import { skewText } from "../../../../../shared/time-text.ts";
import type { StateSnapshot } from "../../../../state/contract-types.ts";

export interface ClockSource {
	readonly plan: Plan;
	readonly node: number;
	readonly snapshot: Pick<StateSnapshot, "view" | "clocks">;
	readonly nodeRoles: NodeRoles;
}

const million = 1_000_000;

/** As the drawing shows it: with what a drift has gained, and after any synchronisation. */
export function offsetUsOf({ node, snapshot, nodeRoles }: ClockSource): number {
	return clockErrorUs(node, snapshot.clocks[node]?.skewUs ?? 0, nodeRoles);
}

/** Null while the drift varies by itself. */
export function driftPpmOf({ plan, node, snapshot }: ClockSource): number | null {
	const kind = plan.nodes[node]?.clock.kind;
	const ownPpm = kind === "periodic" || kind === "randomWalk" ? null : labDriftPpm(node, plan);
	return snapshot.view.nodes[node]?.hardware?.driftPpm ?? ownPpm;
}

type Subject = Pick<ClockSource, "plan" | "node">;

/** Going back to such a clock is no repair. */
export function isWrongInLab({ plan, node }: Subject): boolean {
	const clock = plan.nodes[node]?.clock;
	return clock !== undefined && (clock.offsetUs !== 0 || labDriftPpm(node, plan) !== 0);
}

export const jumpLine = ({ plan, node }: Subject, deltaUs: number): string =>
	formatCommand({ kind: "clockStep", nodes: [node], deltaUs }, plan);

export const driftLine = ({ plan, node }: Subject, driftPpm: number): string =>
	formatCommand({ kind: "clockDrift", nodes: [node], driftPpm }, plan);

export const isClockFault = (fault: ActiveFault, node: number): boolean =>
	fault.node === node && (fault.kind === "clockStep" || fault.kind === "clockDrift");

function faultRepairs({ plan, node, snapshot }: ClockSource, kind: ActiveFault["kind"]): readonly string[] {
	return listActiveFaults(snapshot.view, plan)
		.flatMap((fault) => (fault.members.length > 0 ? fault.members : [fault]))
		.flatMap((fault) => (fault.node === node && fault.kind === kind ? (fault.repair?.line ?? []) : []));
}

/** Gives the clock the lab's rate again. */
export const rateRepair = (source: ClockSource): readonly string[] => faultRepairs(source, "clockDrift");

/**
 * Gives the clock the time that it would have without commands, which also takes back what a drift has gained. If the
 * lab or a service moves the clock too, it only undoes the jumps.
 */
export function offsetRepair(source: ClockSource): readonly string[] {
	const { plan, node, snapshot, nodeRoles } = source;
	const clock = plan.nodes[node]?.clock;
	const isSteady = clock?.kind === "perfect" || clock?.kind === "linear";
	if (!isSteady || nodeRoles.clockCorrectionsUs?.has(node)) return faultRepairs(source, "clockStep");
	const labOffsetUs = clock.offsetUs + Math.floor((snapshot.view.virtualUs * labDriftPpm(node, plan)) / million);
	// These end by themselves.
	const { timedClockSteps } = snapshot.view.nodes[node]?.hardware ?? unchangedHardware;
	const errorUs = timedClockSteps.reduce((sumUs, { deltaUs }) => sumUs - deltaUs, offsetUsOf(source) - labOffsetUs);
	return skewText(errorUs) === "" ? faultRepairs(source, "clockStep") : [jumpLine(source, -errorUs)];
}
