/**
 * A run has one partition, which each command replaces. These functions derive the next one, so that cutting off or
 * reconnecting some nodes changes nothing between the others. The last side is the rest of the cluster. Pure.
 */

type Nodes = readonly number[];
export type Sides = readonly Nodes[];

const ascending = (nodes: Nodes): Nodes => nodes.toSorted((a, b) => a - b);

/** The sides within `nodes`; null if one of them has no side, and must go on reaching several. */
function sidesAmong(nodes: Nodes, sides: Sides): Sides | null {
	const members = new Set(nodes);
	const parts = sides.map((side) => side.filter((node) => members.has(node))).filter(({ length }) => length > 0);
	if (parts.length <= 1) return [nodes];
	return parts.flat().length === nodes.length ? parts : null;
}

/** Whether every side is either wholly inside or wholly outside `nodes`, and each of these has a side. */
function hasOwnSides(nodes: ReadonlySet<number>, sides: Sides): boolean {
	const own = sides.filter((side) => side.some((node) => nodes.has(node))).flat();
	return own.length === nodes.size && own.every((node) => nodes.has(node));
}

/** `inexpressible`: a node without a side reaches all nodes, so it cannot lose only these. */
export type CutOffObstacle = "everything" | "already" | "inexpressible";

export function cutOff(nodes: Nodes, sides: Sides, nodeCount: number): Sides | CutOffObstacle {
	const members = new Set(nodes);
	const others = Array.from({ length: nodeCount }, (_, node) => node).filter((node) => !members.has(node));
	if (others.length === 0) return "everything";
	if (hasOwnSides(members, sides) && sides.flat().length === nodeCount) return "already";
	const inside = sidesAmong(ascending(nodes), sides);
	const outside = sidesAmong(others, sides);
	return inside === null || outside === null ? "inexpressible" : [...inside, ...outside];
}

/**
 * Joins each side that has only these nodes to the rest, or to another cut-off group that it is part of.
 * @param groups the nodes of all groups of the lab, which may overlap
 * @returns null if nothing changes; one side if the partition is over
 */
export function reconnect(nodes: Nodes, sides: Sides, groups: readonly Nodes[]): Sides | null {
	const members = new Set(nodes);
	const isInside = (part: Nodes): boolean => part.every((node) => members.has(node));
	const outside = sides.filter((side) => !isInside(side));
	const separate = groups
		.filter((group) => !isInside(group))
		.map((group) => new Set(group))
		.filter((group) => hasOwnSides(group, sides));
	const isIn = (side: Nodes, group: ReadonlySet<number>): boolean => side.some((node) => group.has(node));
	// Once all other regions are cut off, the remaining one looks cut off too.
	const chosen = separate.filter((group) => !isIn(sides.at(-1) ?? [], group));
	const homeOf = (side: Nodes): Nodes | undefined => {
		const alike = (kept: typeof separate): Sides =>
			outside.filter((other) => kept.every((group) => isIn(side, group) === isIn(other, group)));
		// A side of one node was probably cut off on purpose.
		const bySize = alike(separate)
			.filter(({ length }) => length > 1)
			.sort((a, b) => a.length - b.length);
		return bySize.at(-1) ?? alike(chosen).at(-1);
	};
	const homes = new Map(sides.map((side) => [side, (isInside(side) ? homeOf(side) : undefined) ?? side]));
	const joined = sides
		.map((home) => ascending(sides.filter((side) => homes.get(side) === home).flat()))
		.filter(({ length }) => length > 0);
	return joined.length === sides.length ? null : joined;
}
