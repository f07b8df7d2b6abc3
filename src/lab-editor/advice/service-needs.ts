/** Finds services that cannot start because the lab lacks something that they depend on. Pure. */
import { required } from "../../shared/errors.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { appliesTo, providerOf, type Requirement } from "../../shared/lab/service-needs.ts";
import { formatCondition } from "../../shared/lab/settings.ts";
import type { NodePlan } from "../../shared/plan/plan.ts";
import { type LabGraph, readGraph } from "../lab-graph.ts";
import { asMap } from "../raw-data.ts";
import type { Trap, TrapContext } from "./traps.ts";

interface Instance {
	readonly node: NodePlan;
	readonly service: string;
	/** The nodes of the lab that run a service. */
	running(service: string): readonly NodePlan[];
}

/** @returns the nodes that the instance needs at boot and the lab lacks */
function describeMissingNodes(requirement: Requirement, { node, service: own, running }: Instance): string | undefined {
	const { service, orElse, atBoot } = requirement;
	const nodes = running(providerOf(requirement, (each) => running(each).length > 0));
	const name = service === own ? "this service" : `the service ${service}${orElse ? ` or ${orElse}` : ""}`;
	switch (atBoot) {
		case undefined:
			return undefined;
		case "anyNode":
			return nodes.length > 0 ? undefined : `a node with ${name}`;
		case "otherNode":
			return nodes.some((other) => other !== node) ? undefined : `another node with ${name}`;
		case "ownNode":
			return running(own).indexOf(node) < nodes.length ? undefined : `its own node with ${name}`;
		case "twoNodes":
			return nodes.length === 2 ? undefined : `exactly two nodes with ${name}`;
	}
}

function describeFirstUnmet(requirements: readonly Requirement[], instance: Instance): string | undefined {
	for (const requirement of requirements) {
		const missing = describeMissingNodes(requirement, instance);
		if (missing === undefined) continue;
		const { unless } = requirement;
		return unless === undefined ? missing : `${missing}, or the setting ${formatCondition(unless)}`;
	}
	return undefined;
}

/** The name of a node's service in the file. */
export function servicePath(graph: LabGraph, node: string, serviceIndex: number): Path {
	const entry = graph.vertex(node)?.path;
	return entry === undefined ? ["nodes"] : [...entry, "services", serviceIndex, "service"];
}

/** Reports each entry of the file once, also for a group. */
export function findUnmetNeeds({ outline: { data }, plan, services }: TrapContext): readonly Trap[] {
	const nodesByService = new Map<string, NodePlan[]>();
	for (const node of plan.nodes)
		for (const { service } of node.services)
			nodesByService.set(service, [...(nodesByService.get(service) ?? []), node]);
	const running = (service: string): readonly NodePlan[] => nodesByService.get(service) ?? [];
	const declarations = new Map(services.map((declaration) => [declaration.name, declaration]));
	const unmet = plan.nodes.flatMap((node) =>
		node.services.flatMap(({ service, config }, index) => {
			const declaration = required(declarations.get(service), "a service of a compiled lab");
			const { requires = [], needsDrive = false } = declaration.needs ?? {};
			const requirements = requires.filter((each) => appliesTo(each, asMap(config)));
			const missing =
				describeFirstUnmet(requirements, { node, service, running }) ??
				(needsDrive && node.disk.drives === 0 ? "a drive" : undefined) ??
				declaration.findUnmetNeed?.(config, node.name, plan);
			return missing === undefined ? [] : [{ node, index, service, missing }];
		}),
	);
	if (unmet.length === 0) return [];
	const graph = readGraph(data, plan.parameters);
	const traps = unmet.map(
		({ node, index, service, missing }): Trap => ({
			path: servicePath(graph, node.name, index),
			message: `${service} needs ${missing}; otherwise it stops its node with a program error`,
			cause: { code: "need-unmet", missing },
		}),
	);
	return [...new Map(traps.map((trap) => [trap.path.join(), trap])).values()];
}
