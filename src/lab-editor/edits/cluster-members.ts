/** Treats a node that joins a cluster like the older members, in its settings and in the lab's commands and checks. Pure. */
import { standingBefore } from "../../shared/command/written-line.ts";
import { selectsNode } from "../../shared/plan/plan-index.ts";
import type { RecipeService } from "../../shared/service/recipe.ts";
import { canLead, clustersOf } from "../clusters.ts";
import { type LabGraph, targetsFor, type Vertex } from "../lab-graph.ts";
import type { Catalogue } from "../model.ts";
import { asMap, asText, type RawMap } from "../raw-data.ts";
import { clusterServices } from "../service-links.ts";
import type { Draft } from "./draft.ts";
import { freeName } from "./free-name.ts";
import { findReferences } from "./references.ts";

/** Leaves room for a number in the name of a shard. */
const stemLengthMax = 16;

/**
 * The service's entry in the other members, with which a new one must agree; undefined if it joins no cluster. A new
 * server joins a lab's only shard. It begins a new one if there are several, or if its recipe names a shard. If that name
 * is missing or taken, the shard is named after `stem`.
 */
export function clusterEntry(
	draft: Draft,
	{ service, config = {}, stem }: RecipeService & { readonly stem: string },
	catalogue: Catalogue,
): RawMap | undefined {
	const description = clusterServices(catalogue).find(({ name }) => name === service);
	if (description === undefined) return undefined;
	const entry = draft.graph.vertices
		.filter(({ services }) => services.includes(service))
		.map(({ path, services }) => asMap(draft.get([...path, "services", services.indexOf(service)])))
		.find(({ judge }) => judge !== true);
	const key = description.needs?.clusterSetting;
	const taken = clustersOf(draft.graph, description);
	if (entry === undefined || key === undefined || (taken.size === 1 && config[key] === undefined)) return entry;
	const wanted = asText(config[key]);
	const name = wanted !== "" && !taken.has(wanted) ? wanted : stem.replace(/-?(\{n\}|\*)/, "").slice(0, stemLengthMax);
	return { ...entry, config: { ...asMap(entry.config), [key]: freeName(name, (other) => taken.has(other)) } };
}

function selectsExactly(pattern: string, { vertices }: LabGraph, members: readonly Vertex[]): boolean {
	return vertices.every((node) => node.kind !== "node" || selectsNode(pattern, node) === members.includes(node));
}

/** Widens each pattern that selected a whole cluster before the edit, so that it also selects the new members. */
export function followClusters(draft: Draft, before: LabGraph, catalogue: Catalogue): void {
	const { graph } = draft;
	const isCandidate = ({ services }: Vertex): boolean =>
		catalogue.some((service) => services.includes(service.name) && canLead(service));
	const clusters = clusterServices(catalogue).flatMap((service) => {
		const now = clustersOf(graph, service);
		return [...clustersOf(before, service)].map(([name, old]) => ({ old, members: now.get(name) }));
	});
	// From the end of each text, so that the other offsets stay valid.
	for (const { path, target, from, to, place, allowsMany } of findReferences(draft.data, catalogue).toReversed()) {
		if ((place !== "command" && place !== "check") || !/.\*|^role:/.test(target)) continue;
		const members = clusters.find(({ old }) => selectsExactly(target, before, old))?.members ?? [];
		const added = members.filter((node) => !selectsNode(target, node));
		if (added.length === 0 || added.length === members.length) continue;
		const text = asText(draft.get(path));
		const replace = (words: string): void => draft.set(path, text.slice(0, from) + words + text.slice(to));
		const role = `role:${added[0]?.role}`;
		// In a command, a standing takes only one pattern.
		const standing = place === "command" ? standingBefore(text, from) : undefined;
		// Existing nodes stay excluded, except from `leader of` and `followers of`, which need the whole cluster.
		if (standing === undefined && added.some(({ name }) => before.vertices.some((old) => old.name === name))) continue;
		if (selectsExactly(role, graph, members)) replace(role);
		else if (standing === undefined && allowsMany) replace([target, ...targetsFor(graph.vertices, added)].join(" "));
		else if (standing === "leader" && graph.vertices.filter(isCandidate).length === members.length) replace("*");
	}
}
