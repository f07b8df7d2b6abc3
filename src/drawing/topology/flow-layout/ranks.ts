/** Sorts the parts of a drawing into tiers, from the clients to the data. Dagre ranks and orders them. Pure. */
import { Graph, layout } from "@dagrejs/dagre";
import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { Calls } from "../../../shared/view/outline.ts";
import type { Point } from "../../geometry/points.ts";

export interface Ranked {
	readonly nodes: readonly number[];
}

/** The calls between parts, as pairs of their indices, each once. */
export function callsBetween(
	parts: readonly Ranked[],
	calls: readonly Calls[],
): readonly (readonly [number, number])[] {
	const partOf = new Map(parts.flatMap(({ nodes }, part) => nodes.map((node) => [node, part] as const)));
	const partsOf = (nodes: readonly number[]): Set<number> => new Set(nodes.flatMap((node) => partOf.get(node) ?? []));
	const pairs = new Map<string, readonly [number, number]>();
	for (const { from, to } of calls) {
		const receivers = partsOf(to);
		for (const a of partsOf(from)) for (const b of receivers) if (a !== b) pairs.set(`${a} ${b}`, [a, b]);
	}
	return [...pairs.values()];
}

/** Parts that call each other are peers, and neither comes first. Parts without any call join the last tier. */
export function rankInTiers<Part extends Ranked>(parts: readonly Part[], calls: readonly Calls[]): readonly Part[][] {
	const all = callsBetween(parts, calls);
	const keys = new Set(all.map(([a, b]) => `${a} ${b}`));
	const pairs = all.filter(([a, b]) => !keys.has(`${b} ${a}`));
	if (pairs.length === 0) return parts.length === 0 ? [] : [[...parts]];
	const neighboursOf = (part: number): string =>
		pairs
			.flatMap(([a, b]) => (a === part ? `to ${b}` : b === part ? `from ${a}` : []))
			.sort()
			.join();
	// Dagre gets parts with the same neighbours as one, so that web-1 to web-5 keep their order.
	const called = [...parts.keys()].filter((part) => neighboursOf(part) !== "");
	const classes = groupBy(called, neighboursOf);
	const classOf = (part: number): string => String(classes.findIndex((members) => members.includes(part)));
	const graph = new Graph().setGraph({});
	for (const [index, members] of classes.entries()) graph.setNode(String(index), { width: members.length, height: 1 });
	for (const [a, b] of pairs) graph.setEdge(classOf(a), classOf(b), {});
	layout(graph);
	const placed = classes.map((members, index) => ({
		members,
		index,
		at: required<Point>(graph.node(String(index)), "a ranked class"),
	}));
	placed.sort((a, b) => a.at.y - b.at.y || a.at.x - b.at.x);
	const tiers = groupBy(placed, ({ at }) => at.y);
	// The mirror image has as few crossings, and may be nearer to the order of the lab.
	const ascent = tiers.reduce((sum, tier) => sum + (tier.at(-1)?.index ?? 0) - (tier[0]?.index ?? 0), 0);
	const ordered = tiers.map((tier) => (ascent < 0 ? tier.toReversed() : tier).flatMap(({ members }) => members));
	ordered.at(-1)?.push(...[...parts.keys()].filter((part) => !called.includes(part)));
	return ordered.map((tier) => tier.map((part) => required(parts[part], "a part")));
}
