/** Which nodes of a lab can exchange messages while every link works. Only switches and regions forward. Pure. */

/** The part of a `LabGraph` that decides the paths. */
interface Graph {
	readonly vertices: readonly { readonly name: string }[];
	readonly edges: readonly { readonly between: readonly [string, string] }[];
	vertex(name: string): { readonly kind: string } | undefined;
	edge(a: string, b: string): unknown;
}

export interface Reachability {
	/** True for a node and itself. */
	canReach(from: string, to: string): boolean;
	/** All nodes are on one network of switches, as in most large labs. Saves asking for each pair. */
	readonly isComplete: boolean;
}

/** @returns for a vertex, the name of a representative of its connected component */
export function componentsOf(links: Iterable<readonly [string, string]>): (name: string) => string {
	const parents = new Map<string, string>();
	const rootOf = (name: string): string => {
		let root = name;
		for (let parent = parents.get(root); parent !== undefined; parent = parents.get(root)) root = parent;
		if (root !== name) parents.set(name, root);
		return root;
	};
	for (const [a, b] of links) if (rootOf(a) !== rootOf(b)) parents.set(rootOf(b), rootOf(a));
	return rootOf;
}

const cache = new WeakMap<Graph, Reachability>();

function analyse(graph: Graph): Reachability {
	const forwards = (name: string): boolean => graph.vertex(name)?.kind !== "node";
	const links = graph.edges.map(({ between }) => between);
	const networkOf = componentsOf(links.filter((ends) => ends.every(forwards)));
	const networks = new Map(graph.vertices.map(({ name }) => [name, [] as string[]]));
	for (const [a, b] of links.flatMap((ends) => [ends, [ends[1], ends[0]] as const])) {
		const own = networks.get(a) as string[];
		if (forwards(b) && !own.includes(networkOf(b))) own.push(networkOf(b));
	}
	const shareNetwork = (from: string, to: string): boolean =>
		networks.get(from)?.some((network) => networks.get(to)?.includes(network)) === true;
	const nodes = graph.vertices.filter(({ name }) => !forwards(name)).map(({ name }) => networks.get(name) ?? []);
	const isComplete = nodes[0]?.some((network) => nodes.every((own) => own.includes(network))) === true;
	return {
		isComplete,
		canReach: (from, to) => from === to || shareNetwork(from, to) || graph.edge(from, to) !== undefined,
	};
}

export function reachabilityOf(graph: Graph): Reachability {
	const reachability = cache.get(graph) ?? analyse(graph);
	cache.set(graph, reachability);
	return reachability;
}
