/**
 * The shared topology layout with a lesson's options: larger nodes, and nothing that does not help to follow the
 * lesson. Pure.
 */
import type { Size } from "../../../application/drawing/boxes.ts";
import { layOutTopology, type TopologyLayout } from "../../../application/drawing/topology/topology-layout.ts";
import { spreadRing } from "../../../application/drawing/topology/walkthrough-layout.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";

export interface LessonLayoutOptions {
	/** Names and globs of the nodes to omit. */
	readonly hide?: readonly string[];
	/** Room for captions, in multiples of their font size. */
	readonly noteWidthEm?: number;
	readonly hasLoad?: boolean;
	readonly isWalkthrough?: boolean;
	readonly expanded?: ReadonlySet<number>;
}

/** Without links, this many nodes fit with their names and captions. */
const unlinkedNodesMax = 40;

export function layOutLesson(
	plan: Plan,
	size: Size,
	{ hide = [], isWalkthrough, ...options }: LessonLayoutOptions,
): TopologyLayout {
	const { nodesMatching, neighboursOf, linkBetween } = planIndexOf(plan);
	const hidden = new Set(hide.flatMap((pattern) => nodesMatching(pattern)));
	const firstSwitch = plan.nodes.length;
	// A switch that has all the links tells nothing about the cluster.
	const hasOnlyHub =
		plan.switches.length === 1 &&
		firstSwitch - hidden.size > 2 &&
		neighboursOf(firstSwitch).length === plan.links.length;
	// A switch whose nodes are all hidden is needed only if other switches reach each other through it.
	const isUnused = (vertex: number): boolean => {
		const shown = neighboursOf(vertex).filter((other) => !hidden.has(other));
		const isBypassed = shown.every(
			(a) => a >= firstSwitch && shown.every((b) => a === b || linkBetween(a, b) !== undefined),
		);
		return isBypassed && (shown.length === 0 || shown.length < neighboursOf(vertex).length);
	};
	for (const index of plan.switches.keys())
		if (hasOnlyHub || isUnused(firstSwitch + index)) hidden.add(firstSwitch + index);
	const layout = layOutTopology({
		...options,
		plan,
		size,
		hidden,
		radiusMax: 44,
		adaptsShape: true,
		collapses: !hasOnlyHub || firstSwitch > unlinkedNodesMax,
	});
	return isWalkthrough ? spreadRing(layout) : layout;
}
