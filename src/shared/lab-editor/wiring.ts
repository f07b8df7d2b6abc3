/**
 * Completes the settings that follow from the drawing, so that a lab built by mouse runs without typing. A setting that
 * works is never replaced. Pure.
 */
import type { Path } from "../lab/problems.ts";
import type { Draft } from "./draft.ts";
import { type LabGraph, membersAt, reachableNodes, type Vertex } from "./lab-graph.ts";
import { connect } from "./link-edits.ts";
import { clusterServices, serverSettings } from "./palette.ts";
import { asMap, asText, mapsAt, stringsAt } from "./raw-data.ts";

interface Instance {
	/** The first node of the entry. */
	readonly node: Vertex;
	readonly service: string;
	readonly configPath: Path;
}

function instancesOf(draft: Draft): readonly Instance[] {
	return mapsAt(draft.data, ["nodes"]).flatMap(({ path }) => {
		const [node] = membersAt(draft.graph, path);
		if (node === undefined) return [];
		return mapsAt(draft.data, [...path, "services"]).map((entry) => ({
			node,
			service: asText(entry.value.service),
			configPath: [...entry.path, "config"],
		}));
	});
}

/** Gives a client a server if it has none, or if it cannot reach its server but can reach another. */
function chooseServer(draft: Draft, { node, service, configPath }: Instance): void {
	const setting = serverSettings.get(service);
	if (setting === undefined) return;
	const path = [...configPath, setting.key];
	const current = asText(draft.get(path));
	const reachable = reachableNodes(draft.graph, node.name);
	if (current.includes("{") || reachable.some(({ name }) => name === current)) return;
	const bestOf = (nodes: readonly Vertex[]): Vertex | undefined =>
		setting.services.flatMap((wanted) =>
			nodes.filter((other) => other.template !== node.template && other.services.includes(wanted)),
		)[0];
	const server = bestOf(reachable) ?? (current === "" ? bestOf(draft.graph.vertices) : undefined);
	if (server !== undefined) draft.set(path, server.name);
}

/**
 * In a lab without web servers, the palette's unchanged client becomes a client of the carts, or of a database that it
 * reaches.
 */
function adaptClient(draft: Draft, { node, service, configPath }: Instance): void {
	const isDefault =
		service === "crowd" &&
		node.role === "client" &&
		Object.keys(asMap(draft.get(configPath))).every((key) => key === "target");
	const isChecked = mapsAt(draft.data, ["checks"]).some(({ value }) => /\bvisit\b/.test(asText(value.expression)));
	const runs = (nodes: readonly Vertex[], wanted: string): boolean =>
		nodes.some(({ services }) => services.includes(wanted));
	const { vertices } = draft.graph;
	if (!isDefault || isChecked || node.services.length > 1 || runs(vertices, "web-server")) return;
	const servicePath = [...configPath.slice(0, -1), "service"];
	if (runs(vertices, "cart-server")) draft.set(servicePath, "shoppers");
	else if (!runs(vertices, "balancer") && runs(reachableNodes(draft.graph, node.name), "store")) {
		draft.set(servicePath, "store-load");
		draft.remove(configPath);
	}
}

/** Makes a monitor ping the nodes that it could not reach before, and makes these answer. */
function monitorNewNeighbours(draft: Draft, { node, configPath }: Instance, before: LabGraph): void {
	if (node.role !== "monitor" || asMap(draft.get(configPath)).peer !== undefined) return;
	const peers = stringsAt(draft.data, [...configPath, "peers"]).map(({ value }) => value);
	const known = new Set([...peers, ...reachableNodes(before, node.name).map(({ name }) => name)]);
	const added = reachableNodes(draft.graph, node.name).filter(
		({ name, template }) => !known.has(name) && template !== node.template,
	);
	if (added.length === 0) return;
	draft.set([...configPath, "peers"], [...peers, ...added.map(({ name }) => name)]);
	const silent = added.filter(({ services }) => !services.includes("echo") && !services.includes("ping"));
	for (const path of new Set(silent.map((peer) => peer.path))) draft.insert([...path, "services"], { service: "echo" });
}

/** @param before the graph before the edit */
export function completeSettings(draft: Draft, before: LabGraph): void {
	for (const instance of instancesOf(draft)) adaptClient(draft, instance);
	for (const instance of instancesOf(draft)) {
		if (instance.service === "ping") monitorNewNeighbours(draft, instance, before);
		else chooseServer(draft, instance);
	}
}

/** Links the nodes of the entry at `path` to the other members of their clusters. */
export function joinClusters(draft: Draft, path: Path, services: readonly string[]): void {
	const [node] = membersAt(draft.graph, path);
	if (node === undefined) return;
	const clusters = services.filter((service) => clusterServices.includes(service));
	const members = draft.graph.vertices.filter(
		(other) => other.name !== node.name && other.services.some((service) => clusters.includes(service)),
	);
	for (const member of members)
		if (!reachableNodes(draft.graph, node.name).some(({ name }) => name === member.name))
			connect(draft, [node.name, member.name]);
}
