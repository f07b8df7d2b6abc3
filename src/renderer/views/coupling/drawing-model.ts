/**
 * View model for the coupling lesson drawing: workload durations with shared memory ("box") and message passing ("many") on one
 * scale. Pure.
 */
import type { Plan } from "../../../shared/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { type WorkCell, workCells } from "./model.ts";

export type Team = "box" | "many";

export interface WorkTimes {
	readonly work: string;
	/** `ratio` is the bar length, 0..1. */
	readonly rows: readonly (WorkCell & { readonly architecture: Team; readonly ratio: number })[];
	/** Message-passing time divided by shared-memory time; null if unknown or below `slowdownMin`. */
	readonly slowdown: number | null;
}

export interface CouplingModel {
	readonly workers: { readonly [architecture in Team]: number };
	/** Started workloads, and always the first. */
	readonly workloads: readonly WorkTimes[];
}

/** Lessons show only two of the workloads. */
const shownWorkloads: readonly string[] = ["counter", "sum"];
/** A minimum scale keeps compared runs on the same axis. */
const scaleUsMin = 1_200_000;
const slowdownMin = 1.5;

const isDone = ({ state }: WorkCell): boolean => state === "right" || state === "wrong";

export function buildCouplingModel({ plan, facts }: { readonly plan: Plan; readonly facts: readonly FactEntry[] }): CouplingModel {
	const nameOf = ({ name }: FactEntry): string => plan.names[name] ?? "";
	const nodesRunning = (service: string) => plan.nodes.filter(({ services }) => services.some((used) => used.service === service));
	const cells = (["box", "many"] as const).flatMap((architecture) => workCells(facts, nameOf, architecture).map((cell) => ({ ...cell, architecture })));
	const visibleCells = cells.filter(({ work }) => shownWorkloads.includes(work));
	const scaleUs = Math.max(scaleUsMin, ...visibleCells.filter(isDone).map(({ tookUs }) => tookUs));
	const workloads = shownWorkloads.map((work): WorkTimes => {
		const rows = visibleCells.filter((cell) => cell.work === work).map((cell) => ({ ...cell, ratio: isDone(cell) ? cell.tookUs / scaleUs : 0 }));
		const [box, many] = rows;
		const slowdown = box !== undefined && many !== undefined && isDone(box) && isDone(many) && box.tookUs > 0 ? many.tookUs / box.tookUs : 0;
		return { work, rows, slowdown: slowdown >= slowdownMin ? slowdown : null };
	});
	return {
		workers: { box: nodesRunning("coupling-box")[0]?.cores ?? 0, many: nodesRunning("coupling-worker").length },
		workloads: workloads.filter(({ rows }, index) => index === 0 || rows.some(({ state }) => state !== "notBegun")),
	};
}
