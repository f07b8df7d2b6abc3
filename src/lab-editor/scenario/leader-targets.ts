/** Finds the sets of nodes that elect a leader, and words them as targets of a command. Pure. */
import { selectNodes } from "../../shared/check/check-nodes.ts";
import type { PlainValue } from "../../shared/codec.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { canLead, clustersOf } from "../clusters.ts";
import { isGroupName, type LabGraph, matching, type Vertex } from "../lab-graph.ts";
import type { Catalogue, ServiceDescription } from "../model.ts";
import { mapsAt, stringsWithin } from "../raw-data.ts";

export interface LeaderTarget {
	readonly standing: "leader" | "followers";
	/** The candidates, such as `db-*`. */
	readonly pattern: string;
}

interface LabParts {
	readonly data: PlainValue;
	readonly graph: LabGraph;
	readonly plan: Plan;
}

/** Except for shards, nodes of a service belong together if the settings of one name the other, or if none names any. */
function findClusters(description: ServiceDescription, { data, graph }: LabParts): readonly (readonly Vertex[])[] {
	const { name: service, needs } = description;
	if (needs?.clusterSetting !== undefined) return [...clustersOf(graph, description).values()];
	const nodes = graph.vertices.filter(({ services }) => services.includes(service));
	let clusters: readonly (readonly Vertex[])[] = [];
	for (const [path, members] of Map.groupBy(nodes, (node) => node.path)) {
		const config = mapsAt(data, [...path, "services"]).find(({ value }) => value.service === service)?.value.config;
		const named = stringsWithin(config).flatMap(({ value }) => matching(nodes, graph.resolve(value)));
		const related = new Set([...members, ...(named.length === 0 ? nodes : named)]);
		const joined = clusters.filter((cluster) => cluster.some((node) => related.has(node)));
		clusters = [
			...clusters.filter((cluster) => !joined.includes(cluster)),
			[...new Set([...joined.flat(), ...related])],
		];
	}
	return clusters;
}

/** Words that may select a cluster, the most telling first. A single name would leave out nodes that are added later. */
function patternsFor({ name, template, role, region }: Vertex): readonly string[] {
	const stems = [...name.matchAll(/-|\d+$/g)].map(({ 0: match, index }) =>
		name.slice(0, index + Number(match === "-")),
	);
	const ofRegion = region === undefined ? [] : [`@${region}`];
	return [
		...(isGroupName(template) ? [template.replace("{n}", "*")] : []),
		...stems.toReversed().map((stem) => `${stem}*`),
		`role:${role}`,
		...ofRegion,
		"*",
		name,
	];
}

/**
 * The leader of each cluster, and its followers. A wider pattern is good enough for the leader if its other nodes cannot
 * lead, but the followers need one that selects exactly the cluster.
 */
export function findLeaderTargets(lab: LabParts, catalogue: Catalogue): readonly LeaderTarget[] {
	const clusters = catalogue.filter(canLead).flatMap((service) => findClusters(service, lab));
	const candidates = new Set(clusters.flat().map(({ name }) => name));
	const targets = clusters.flatMap((cluster): readonly LeaderTarget[] => {
		const members = new Set(cluster.map(({ name }) => name));
		const isCluster = (names: readonly string[]): boolean =>
			names.length === members.size && names.every((name) => members.has(name));
		const namesOf = (pattern: string): readonly string[] =>
			selectNodes(lab.plan, pattern).map((node) => lab.plan.nodes[node]?.name ?? "");
		const patterns = patternsFor(cluster[0] as Vertex);
		const exact = patterns.find((pattern) => isCluster(namesOf(pattern)));
		const pattern = exact ?? patterns.find((wider) => isCluster(namesOf(wider).filter((name) => candidates.has(name))));
		if (pattern === undefined) return [];
		const leader = { standing: "leader", pattern } as const;
		return exact === undefined || members.size === 1 ? [leader] : [leader, { standing: "followers", pattern }];
	});
	return [...new Map(targets.map((target) => [`${target.standing} ${target.pattern}`, target])).values()];
}
