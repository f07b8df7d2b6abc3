/**
 * Strongly connected components, without recursion. Pure.
 *
 * @source Tarjan, Depth-First Search and Linear Graph Algorithms (1972)
 */

export const endOfEdges = -1;
export const skippedEdge = -2;

export interface ImplicitGraph {
	readonly nodeCount: number;
	/** Only nodes below this number, and those that they reach, get a component. */
	readonly rootCount: number;
	/** The target of the node's edge with this index, or `skippedEdge`, or `endOfEdges`. */
	successor(node: number, index: number): number;
}

/** @returns for each node a positive number that it shares with exactly the nodes of its component, or else 0 */
export function findComponents(graph: ImplicitGraph): Int32Array {
	const components = new Int32Array(graph.nodeCount);
	const visitOrder = new Int32Array(graph.nodeCount);
	const lowLinks = new Int32Array(graph.nodeCount);
	const nextEdges = new Int32Array(graph.nodeCount);
	const path: number[] = [];
	const unassigned: number[] = [];
	let visitCount = 0;

	function enter(node: number): void {
		visitOrder[node] = ++visitCount;
		lowLinks[node] = visitCount;
		path.push(node);
		unassigned.push(node);
	}

	function leave(node: number): void {
		path.pop();
		const lowLink = lowLinks[node] as number;
		if (lowLink === visitOrder[node]) while (components[node] === 0) components[unassigned.pop() as number] = lowLink;
		else lower(path.at(-1) as number, lowLink);
	}

	function lower(node: number, lowLink: number): void {
		if (lowLink < (lowLinks[node] as number)) lowLinks[node] = lowLink;
	}

	for (let root = 0; root < graph.rootCount; root++) {
		if (visitOrder[root] === 0) enter(root);
		while (path.length > 0) {
			const node = path[path.length - 1] as number;
			const index = nextEdges[node] as number;
			nextEdges[node] = index + 1;
			const target = graph.successor(node, index);
			if (target === skippedEdge) continue;
			if (target === endOfEdges) leave(node);
			else if (visitOrder[target] === 0) enter(target);
			else if (components[target] === 0) lower(node, visitOrder[target] as number);
		}
	}
	return components;
}
