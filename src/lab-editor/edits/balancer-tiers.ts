/** Derives the servers of balancers that are linked to each other from the drawing. Pure. */
import { type LabGraph, reachableNodes, type Vertex } from "../lab-graph.ts";

const isBalancer = ({ services }: Vertex): boolean => services.includes("balancer");

/**
 * A link has no direction, so the tiers are counted from the servers. A balancer uses those of the tier below its own.
 * @returns by name, only the balancers that can reach both another balancer and a lower tier
 */
export function findLowerTiers(
	graph: LabGraph,
	serverServices: readonly string[],
): ReadonlyMap<string, readonly Vertex[]> {
	const neighbours = new Map(graph.vertices.filter(isBalancer).map((node) => [node, reachableNodes(graph, node.name)]));
	const lowerTiers = new Map<string, readonly Vertex[]>();
	let tier = graph.vertices.filter(({ services }) => services.some((service) => serverServices.includes(service)));
	while (tier.length > 0) {
		const lower = new Set(tier);
		tier = [];
		for (const [balancer, reachable] of neighbours) {
			const servers = reachable.filter((node) => lower.has(node));
			if (servers.length === 0) continue;
			if (reachable.some(isBalancer)) lowerTiers.set(balancer.name, servers);
			neighbours.delete(balancer);
			tier.push(balancer);
		}
	}
	return lowerTiers;
}
