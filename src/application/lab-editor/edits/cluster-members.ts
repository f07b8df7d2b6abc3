/** Treats a node that joins a cluster like the older members, in its settings and in the lab's commands and checks. Pure. */
import { standingBefore } from "../../../shared/command/written-line.ts";
import { leaderRoleByFact } from "../../../shared/plan/leader-facts.ts";
import { selectsNode } from "../../../shared/plan/plan-index.ts";
import { type LabGraph, targetsFor, type Vertex } from "../lab-graph.ts";
import type { Catalogue } from "../model.ts";
import { asMap, asText, type RawMap } from "../raw-data.ts";
import { clusterServices } from "../service-links.ts";
import type { Draft } from "./draft.ts";
import { findReferences } from "./references.ts";

/** The service's entry in the other members, with which a new one must agree; undefined if it joins no cluster. */
export function clusterEntry(draft: Draft, service: string, catalogue: Catalogue): RawMap | undefined {
	if (!clusterServices(catalogue).includes(service)) return undefined;
	return draft.graph.vertices
		.filter(({ services }) => services.includes(service))
		.map(({ path, services }) => asMap(draft.get([...path, "services", services.indexOf(service)])))
		.find((entry) => entry.judge !== true);
}

function selectsExactly(pattern: string, { vertices }: LabGraph, service: string): boolean {
	return vertices.every(
		(node) => node.kind !== "node" || selectsNode(pattern, node) === node.services.includes(service),
	);
}

/** Widens each pattern that selected a whole cluster before the edit, so that it also selects the new members. */
export function followClusters(draft: Draft, before: LabGraph, catalogue: Catalogue): void {
	const { graph } = draft;
	const canLead = ({ services }: Vertex): boolean =>
		catalogue.some(
			({ name, names = [] }) => services.includes(name) && names.some((fact) => leaderRoleByFact.has(fact)),
		);
	// From the end of each text, so that the other offsets stay valid.
	for (const { path, target, from, to, place, allowsMany } of findReferences(draft.data, catalogue).toReversed()) {
		if ((place !== "command" && place !== "check") || !/.\*|^role:/.test(target)) continue;
		const service = clusterServices(catalogue).find((name) => selectsExactly(target, before, name));
		const members = graph.vertices.filter(({ services }) => service !== undefined && services.includes(service));
		const added = members.filter((node) => !selectsNode(target, node));
		if (service === undefined || added.length === 0 || added.length === members.length) continue;
		const text = asText(draft.get(path));
		const replace = (words: string): void => draft.set(path, text.slice(0, from) + words + text.slice(to));
		const role = `role:${added[0]?.role}`;
		// In a command, a standing takes only one pattern.
		const standing = place === "command" ? standingBefore(text, from) : undefined;
		// Existing nodes stay excluded, except from `leader of` and `followers of`, which need the whole cluster.
		if (standing === undefined && added.some(({ name }) => before.vertices.some((old) => old.name === name))) continue;
		if (selectsExactly(role, graph, service)) replace(role);
		else if (standing === undefined && allowsMany) replace([target, ...targetsFor(graph.vertices, added)].join(" "));
		else if (standing === "leader" && graph.vertices.filter(canLead).length === members.length) replace("*");
	}
}
