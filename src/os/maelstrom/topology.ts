/**
 * The neighbours that the `topology` message of the broadcast workload suggests. The network itself connects all
 * servers. Pure.
 */

export const topologyNames = ["grid", "line", "total", "tree", "tree2", "tree3", "tree4"] as const;
export type TopologyName = (typeof topologyNames)[number];

/** Below, above, right and left in the smallest square that holds all nodes. */
function gridNeighbours(index: number, count: number): readonly number[] {
	let side = 1;
	while (side * side < count) side++;
	const column = index % side;
	return [index + side, index - side, column + 1 < side ? index + 1 : -1, column > 0 ? index - 1 : -1];
}

/** The parent, then the children. */
function treeNeighbours(index: number, branching: number): readonly number[] {
	return [
		Math.floor((index - 1) / branching),
		...Array.from({ length: branching }, (_, child) => index * branching + child + 1),
	];
}

/** May include positions that do not exist. */
function neighbourIndices(name: TopologyName, index: number, count: number): readonly number[] {
	switch (name) {
		case "grid":
			return gridNeighbours(index, count);
		case "line":
			return [index - 1, index + 1];
		case "total":
			return Array.from({ length: count }, (_, other) => other).filter((other) => other !== index);
		case "tree":
		case "tree2":
			return treeNeighbours(index, 2);
		case "tree3":
			return treeNeighbours(index, 3);
		case "tree4":
			return treeNeighbours(index, 4);
	}
}

export function buildTopology(
	name: TopologyName,
	nodes: readonly string[],
): { readonly [node: string]: readonly string[] } {
	return Object.fromEntries(
		nodes.map((node, index) => [
			node,
			neighbourIndices(name, index, nodes.length).flatMap((other) => nodes[other] ?? []),
		]),
	);
}
