/**
 * Selects the nodes and links to highlight for the selected event. In a busy cluster nearly everything is in an event's causal past
 * and future, which would make highlighting useless; then only the nearest nodes are highlighted. Pure.
 */
import type { Plan } from "../plan.ts";
import type { CausalCone, ConeMessageSide, ConeSide } from "./causal-cone.ts";

/** `dim`: entirely concurrent. Null: drawn normally, because it is in a narrowed-out part of the cone or the cone is empty. */
export type RingSide = ConeSide | "dim" | null;

export interface ConeRings {
	/** One side covers most of the cluster, so only its nearest nodes are highlighted. */
	readonly isNarrowed: boolean;
	ofNode(node: number): RingSide;
	ofLink(link: number): RingSide;
}

/** A side with fewer nodes is never narrowed. */
const busyNodesMin = 4;
const nearestMin = 2;
/** A narrowed side keeps one in this many nodes. */
const nearestShare = 8;

export function coneRings(cone: CausalCone, { nodes, links }: Pick<Plan, "nodes" | "links">): ConeRings {
	const count = Math.max(nearestMin, Math.floor(nodes.length / nearestShare));
	const narrowedNodes = (side: ConeMessageSide): ReadonlySet<number> | null => {
		const members = [...cone.nodes.values()].filter((nodeSide) => nodeSide === side || nodeSide === "both").length;
		return members < busyNodesMin || members * 2 <= nodes.length ? null : new Set(cone.nearest[side].slice(0, count));
	};
	const nearest = { past: narrowedNodes("past"), future: narrowedNodes("future") };
	const ownNode = [...cone.nodes.keys()].find((node) => !cone.nearest.past.includes(node) && !cone.nearest.future.includes(node)) ?? -1;
	const isNear = (side: ConeMessageSide, node: number): boolean => node === ownNode || (nearest[side]?.has(node) ?? true);
	/** The highlight of a node or link, given its side of the cone and its vertices. */
	const ring = (side: ConeSide | undefined, ends: readonly number[]): RingSide => {
		// An event without a node, such as a partition, dims nothing.
		if (side === undefined) return cone.nodes.size === 0 ? null : "dim";
		const isPast = side !== "future" && ends.every((node) => isNear("past", node));
		const isFuture = side !== "past" && ends.every((node) => isNear("future", node));
		return isPast && isFuture ? "both" : isPast ? "past" : isFuture ? "future" : null;
	};
	return {
		isNarrowed: nearest.past !== null || nearest.future !== null,
		ofNode: (node) => ring(cone.nodes.get(node), [node]),
		ofLink: (link) => {
			const ends = links[link];
			return ring(cone.links.get(link), ends === undefined ? [] : [ends.a, ends.b]);
		},
	};
}
