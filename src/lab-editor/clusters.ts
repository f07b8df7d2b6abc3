/** Tells which of a service's nodes belong together, as the servers of one shard do. Pure. */
import { leaderRoleByFact } from "../shared/plan/leader-facts.ts";
import type { LabGraph, Vertex } from "./lab-graph.ts";
import type { ServiceDescription } from "./model.ts";

export const canLead = ({ names = [] }: Pick<ServiceDescription, "names">): boolean =>
	names.some((name) => leaderRoleByFact.has(name));

/** The nodes of a service by their value of its `clusterSetting`. Without that setting, all are under "". */
export function clustersOf(graph: LabGraph, service: ServiceDescription): ReadonlyMap<string, readonly Vertex[]> {
	const setting = service.settings?.find(({ key }) => key === service.needs?.clusterSetting);
	const nameOf = ({ path, services, number }: Vertex): string => {
		if (setting === undefined) return "";
		const given = graph.textAt([...path, "services", services.indexOf(service.name), "config", setting.key]);
		return given.replaceAll("{n}", String(number)) || String(setting.default);
	};
	const nodes = graph.vertices.filter(({ services }) => services.includes(service.name));
	return Map.groupBy(nodes, nameOf);
}
