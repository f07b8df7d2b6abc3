/**
 * View model for the coupling lesson drawing: workload durations with shared memory ("box") and message passing
 * ("many") on one scale. Pure.
 */

import type { DiagramArrow } from "../../../drawing/event-timeline/timeline-types.ts";
import { readWorkloadRuns, type WorkloadRun } from "../../../os/coupling/view/model.ts";
import { isInMemory } from "../../../shared/view/members.ts";
import { hasArrived } from "../../../shared/view/messages.ts";
import type { ViewProps } from "../../../shared/view/view.ts";

export type Architecture = "box" | "many";

export interface WorkloadTimes {
	readonly workload: string;
	/** `ratio` is the bar length, 0..1. */
	readonly rows: readonly (WorkloadRun & { readonly architecture: Architecture; readonly ratio: number })[];
	/** Message-passing time divided by shared-memory time; null if unknown or below `slowdownMin`. */
	readonly slowdown: number | null;
}

export interface CouplingModel {
	readonly workers: { readonly [architecture in Architecture]: number };
	/** One-way latency between the nodes. */
	readonly latencyUs: number;
	/** The latency is too long for one building. */
	readonly areFarApart: boolean;
	/** The end of the time axis. */
	readonly scaleUs: number;
	/** The threads' counter, which they publish only at the end. Null while they count, and after a crash. */
	readonly sharedCounter: number | null;
	/** Started workloads, and always the first. */
	readonly workloads: readonly WorkloadTimes[];
}

/** Lessons show only two of the workloads. */
const shownWorkloads: readonly string[] = ["counter", "sum"];
/** The time axis is short, or grows in long steps, so that compared runs have the same. */
const scale = { shortUs: 100_000, stepUs: 1_200_000 };
const slowdownMin = 1.5;
/** Light in a cable needs this long for 200 km. */
const farLatencyUsMin = 1_000;

const isDone = ({ state }: WorkloadRun): boolean => state === "right" || state === "wrong";

export function buildCouplingModel(props: Omit<ViewProps, "command" | "atUs">): CouplingModel {
	const { plan } = props;
	const nodesRunning = (service: string) =>
		plan.nodes.filter(({ services }) => services.some((used) => used.service === service));
	const cells = (["box", "many"] as const).flatMap((architecture) =>
		readWorkloadRuns(props, architecture).map((cell) => ({ ...cell, architecture })),
	);
	const visibleCells = cells.filter(({ workload }) => shownWorkloads.includes(workload));
	const longestUs = Math.max(0, ...visibleCells.filter(isDone).map(({ durationUs }) => durationUs));
	const scaleUs = longestUs <= scale.shortUs ? scale.shortUs : Math.ceil(longestUs / scale.stepUs) * scale.stepUs;
	const workloads = shownWorkloads.map((workload): WorkloadTimes => {
		const rows = visibleCells
			.filter((cell) => cell.workload === workload)
			.map((cell) => ({ ...cell, ratio: isDone(cell) ? cell.durationUs / scaleUs : 0 }));
		const [box, many] = rows;
		const slowdown =
			box !== undefined && many !== undefined && isDone(box) && isDone(many) && box.durationUs > 0
				? many.durationUs / box.durationUs
				: 0;
		return { workload, rows, slowdown: slowdown >= slowdownMin ? slowdown : null };
	});
	const latencyUs = plan.links[0]?.forward.floorUs ?? 0;
	return {
		workers: { box: nodesRunning("coupling-box")[0]?.cores ?? 0, many: nodesRunning("coupling-worker").length },
		latencyUs,
		areFarApart: latencyUs >= farLatencyUsMin,
		scaleUs,
		sharedCounter: readSharedCounter(props),
		workloads: workloads.filter(({ rows }, index) => index === 0 || rows.some(({ state }) => state !== "notBegun")),
	};
}

function readSharedCounter(props: Omit<ViewProps, "command" | "atUs">): number | null {
	const run = readWorkloadRuns(props, "box").find(({ workload }) => workload === "counter");
	const fact = props.facts.find(({ index }) => index === run?.eventIndex);
	if (run === undefined || fact === undefined) return 0;
	return isDone(run) && isInMemory(props, fact) ? run.actual : null;
}

/**
 * The coordinator's counter, which it publishes only at the end: one for each addition that has arrived. Null unless
 * all workers alternate between an addition and its answer, because a repeated addition does not count.
 */
export function readCounter(
	{ names }: ViewProps["plan"],
	messages: readonly DiagramArrow[],
	atUs: number,
): number | null {
	const additions = messages.filter(({ name }) => names[name] === "coupling.add");
	const byWorker = Map.groupBy(additions, ({ from, to, isReply }) => (isReply ? to : from));
	const isInTurn = (exchange: readonly DiagramArrow[]): boolean =>
		exchange.every(({ isReply = false, fate }, position) => isReply === (position % 2 === 1) && fate !== "lost");
	if (![...byWorker.values()].every(isInTurn)) return null;
	return additions.filter((message) => !message.isReply && hasArrived(message, atUs)).length;
}
