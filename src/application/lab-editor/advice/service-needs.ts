/** Finds services that cannot start because the lab lacks a service that they depend on. Pure. */
import type { NodePlan, ServicePlan } from "../../../shared/plan/plan.ts";
import { readGraph } from "../lab-graph.ts";
import { asMap } from "../raw-data.ts";
import type { Trap, TrapContext } from "./traps.ts";

interface Instance {
	readonly node: NodePlan;
	readonly config: ServicePlan["config"];
	/** The nodes of the lab that run a service. */
	running(service: string): readonly NodePlan[];
}

/** @returns what the instance needs and the lab lacks */
type Need = (instance: Instance) => string | undefined;

function anyNode(service: string): Need {
	return ({ running }) => (running(service).length > 0 ? undefined : `a node with the service ${service}`);
}

function otherNode(service: string): Need {
	return ({ node, running }) =>
		running(service).some((other) => other !== node) ? undefined : `another node with the service ${service}`;
}

const store = anyNode("store");
const nameService = anyNode("name-service");

const needs: ReadonlyMap<string, Need> = new Map<string, Need>([
	["audience", nameService],
	[
		"bmc",
		({ node, running }) =>
			running("bmc").indexOf(node) < running("power-supply").length
				? undefined
				: "its own node with the service power-supply",
	],
	[
		"cart-server",
		(instance) =>
			asMap(instance.config).carts === "memory" ? undefined : store(instance)?.concat(", or the setting carts: memory"),
	],
	["edge", otherNode("origin")],
	["files-steward", store],
	["files-user", store],
	["jobs", store],
	[
		"pair",
		(instance) =>
			instance.running("pair").length === 2
				? otherNode("pair-database")(instance)
				: "exactly two nodes with this service",
	],
	["player", nameService],
	["store-load", store],
]);

/** Reports each entry of the file once, also for a group. */
export function findUnmetNeeds({ outline: { data }, plan }: TrapContext): readonly Trap[] {
	const nodesByService = new Map<string, NodePlan[]>();
	for (const node of plan.nodes)
		for (const { service } of node.services)
			nodesByService.set(service, [...(nodesByService.get(service) ?? []), node]);
	const running = (service: string): readonly NodePlan[] => nodesByService.get(service) ?? [];
	const unmet = plan.nodes.flatMap((node) =>
		node.services.flatMap(({ service, config }, index) => {
			const missing = needs.get(service)?.({ node, config, running });
			return missing === undefined
				? []
				: [{ node, index, message: `${service} needs ${missing}; otherwise it stops its node with a program error` }];
		}),
	);
	if (unmet.length === 0) return [];
	const graph = readGraph(data, plan.parameters);
	const traps = unmet.map(({ node, index, message }): Trap => {
		const entry = graph.vertex(node.name)?.path;
		return { path: entry === undefined ? ["nodes"] : [...entry, "services", index, "service"], message };
	});
	return [...new Map(traps.map((trap) => [trap.path.join(), trap])).values()];
}
