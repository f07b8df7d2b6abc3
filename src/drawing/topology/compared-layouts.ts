/**
 * Lays out two labs for a comparison: at one scale, in one orientation, and with nothing folded that can differ. Like
 * every layout, it reads only the plans. Pure.
 */
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import type { LabOutline } from "../../shared/view/outline.ts";
import type { Size } from "../geometry/boxes.ts";
import type { FlowLayoutRequest } from "./flow-layout/flow-layout.ts";
import type { TopologyLayout } from "./topology-layout.ts";

type SharedLayoutOptions = Pick<FlowLayoutRequest, "size" | "pinned" | "keepsTokens" | "radiusMax" | "manner">;
export type LayOutSide = (options: SharedLayoutOptions) => TopologyLayout;

/** Each round only enlarges the canvas or shrinks the style, so the layouts agree long before. */
const roundsMax = 8;

/** The vertex of `to` with the same name; undefined if there is none. */
export function counterpartOf(
	vertex: number,
	{ from, to }: { readonly from: Plan; readonly to: Plan },
): number | undefined {
	const name = (from.nodes[vertex] ?? from.switches[vertex - from.nodes.length])?.name;
	return name === undefined ? undefined : planIndexOf(to).vertexOf(name);
}

/** The members of the folded groups in which a node has other settings than in `other`, or is missing there. */
export function findDifferingFolds(plan: Plan, { groups }: LabOutline, other: Plan): readonly number[] {
	const differs = (node: number): boolean => {
		const otherNode = counterpartOf(node, { from: plan, to: other });
		const counterpart = otherNode === undefined ? undefined : other.nodes[otherNode];
		return canonicalJson(plan.nodes[node]?.services ?? null) !== canonicalJson(counterpart?.services ?? null);
	};
	return groups.flatMap(({ isFolded, nodes }) => (isFolded && nodes.some(differs) ? nodes : []));
}

const mannerKey = ({ size, style, kind, axis, followsPositions }: TopologyLayout): string =>
	[size.width, size.height, style.radius, style.fontPx, axis, kind !== "wiring" && followsPositions].join();

function optionsLike({ size, style, axis, followsPositions }: TopologyLayout): SharedLayoutOptions {
	const manner = axis && { axis, followsPositions, style };
	return { size, keepsTokens: true, radiusMax: style.radius, manner };
}

/** The size of a symbol once the drawing fits the stage. */
function shownRadiusPx({ size, style }: TopologyLayout, stage: Size): number {
	return style.radius * Math.min(stage.width / size.width, stage.height / size.height);
}

/** The lab that needs more room sets the manner. The content of any shelf can differ, so none becomes a bar. */
export function layOutCompared(
	sides: readonly [left: LayOutSide, right: LayOutSide],
	stage: Size,
): readonly [left: TopologyLayout, right: TopologyLayout] {
	const free = { size: stage, keepsTokens: true };
	const layouts: [TopologyLayout, TopologyLayout] = [sides[0](free), sides[1](free)];
	let follower: 0 | 1 = shownRadiusPx(layouts[0], stage) > shownRadiusPx(layouts[1], stage) ? 0 : 1;
	for (let round = 0; round < roundsMax && mannerKey(layouts[0]) !== mannerKey(layouts[1]); round++) {
		const leader: 0 | 1 = follower === 0 ? 1 : 0;
		layouts[follower] = sides[follower](optionsLike(layouts[leader]));
		follower = leader;
	}
	return layouts;
}
