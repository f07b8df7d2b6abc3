/**
 * Selects the nodes and links to highlight (with rings) for the selected event, from its causal cone. In a busy cluster
 * nearly everything is in an event's causal past and future, which would make highlighting useless; the cone is then
 * narrowed to the nearest nodes. Pure.
 */
import type { Plan } from "../plan/plan.ts";
import type { CausalCone, ConeMessageSide, ConeSide } from "./causal-cone.ts";

/** `dim`: entirely concurrent. Null: drawn normally, because narrowing excluded it or the cone is empty. */
export type RingSide = ConeSide | "dim" | null;

export interface ConeRings {
	/** One side covers most of the cluster, so only its nearest nodes are highlighted. */
	readonly isNarrowed: boolean;
	ofNode(node: number): RingSide;
	ofLink(link: number): RingSide;
}

/** A side with fewer nodes is never narrowed. */
const narrowingThreshold = 4;
const nearestCountMin = 2;
/** A narrowed side keeps one in this many nodes. */
const nearestDivisor = 8;

export function coneRings(cone: CausalCone, { nodes, links }: Pick<Plan, "nodes" | "links">): ConeRings {
	const nearestCount = Math.max(nearestCountMin, Math.floor(nodes.length / nearestDivisor));
	const narrowedNodes = (side: ConeMessageSide): ReadonlySet<number> | null => {
		const memberCount = [...cone.nodes.values()].filter((nodeSide) => nodeSide === side || nodeSide === "both").length;
		return memberCount < narrowingThreshold || memberCount * 2 <= nodes.length
			? null
			: new Set(cone.nearest[side].slice(0, nearestCount));
	};
	const nearest = { past: narrowedNodes("past"), future: narrowedNodes("future") };
	const ownNode =
		[...cone.nodes.keys()].find((node) => !cone.nearest.past.includes(node) && !cone.nearest.future.includes(node)) ??
		-1;
	const isNear = (side: ConeMessageSide, node: number): boolean =>
		node === ownNode || (nearest[side]?.has(node) ?? true);
	/** The highlight of a node or link, given its side of the cone and its vertices. */
	const ringSide = (side: ConeSide | undefined, vertices: readonly number[]): RingSide => {
		// An event without a node, such as a partition, dims nothing.
		if (side === undefined) return cone.nodes.size === 0 ? null : "dim";
		const isPast = side !== "future" && vertices.every((node) => isNear("past", node));
		const isFuture = side !== "past" && vertices.every((node) => isNear("future", node));
		return isPast && isFuture ? "both" : isPast ? "past" : isFuture ? "future" : null;
	};
	return {
		isNarrowed: nearest.past !== null || nearest.future !== null,
		ofNode: (node) => ringSide(cone.nodes.get(node), [node]),
		ofLink: (link) => {
			const ends = links[link];
			return ringSide(cone.links.get(link), ends === undefined ? [] : [ends.a, ends.b]);
		},
	};
}
