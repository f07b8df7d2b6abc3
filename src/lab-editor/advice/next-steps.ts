/**
 * Tells a lab that is unfinished from one that is wrong, and proposes the edit that brings it closer to running. Pure.
 */
import type { NamedNode } from "../../shared/lab/lab-context.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { isProgramReference } from "../../shared/lab/program-references.ts";
import { namesNodes } from "../../shared/lab/service-calls.ts";
import { appliesTo, providerOf, type Requirement, requirementsOf } from "../../shared/lab/service-needs.ts";
import { type LabGraph, readGraph, type Vertex } from "../lab-graph.ts";
import type { Catalogue, LabEdit, LabProblem, Outline, PartKind } from "../model.ts";
import { backendRole, clientByDatabase } from "../palette/palette.ts";
import { asMap, asText, mapsAt, rawAt } from "../raw-data.ts";
import { componentsOf } from "../reachability.ts";
import { findMissingPaths, findPathNeeds, type PathNeed } from "./path-needs.ts";

type Names = readonly string[];

export type NextStep = { readonly edit: LabEdit } & (
	| { readonly kind: "addFirstNode" | "addBalancer" | "addClient" }
	| { readonly kind: "addServer"; readonly node: string }
	/** No node runs `provider`, without which the service at `path` cannot work. */
	| { readonly kind: "addProvider"; readonly node: string; readonly provider: string; readonly path: Path }
	/** `path` is the service that needs the link, if there is one. */
	| { readonly kind: "link"; readonly node: string; readonly to: Names; readonly path?: Path }
);

/**
 * Whether a compiler error only says that something has not been added yet: a node, a link, the server of a client
 * or the helper of a pair's guard.
 * @param path the key or value at which the error is
 */
export function isUnfinished(
	{ data }: Outline,
	catalogue: Catalogue,
	{ path, cause }: { readonly path: Path } & Pick<LabProblem, "cause">,
): boolean {
	if (cause?.code === "no-nodes") return mapsAt(data, ["nodes"]).length === 0;
	if (path[0] !== "nodes") return false;
	if (cause?.code === "node-unconnected" || cause?.code === "helper-missing") return true;
	if (cause?.code !== "setting-unresolved") return false;
	const { service, config } = asMap(rawAt(data, path.slice(0, 4)));
	const setting = catalogue.find(({ name }) => name === service)?.settings?.find(({ key }) => key === cause.key);
	return setting !== undefined && namesNodes(setting) && asMap(config)[setting.key] === undefined;
}

interface Lab {
	readonly graph: LabGraph;
	readonly catalogue: Catalogue;
	readonly nodes: readonly Vertex[];
	readonly serviceNodes: readonly NamedNode[];
	readonly needs: readonly PathNeed[];
	running(service: string): readonly Vertex[];
}

export function serviceNodeOf({ data }: Outline, graph: LabGraph, { name, role, path, number }: Vertex): NamedNode {
	const services = mapsAt(data, [...path, "services"]).map(({ value }) => {
		const resolve = (text: string): string => graph.resolve(text).replaceAll("{n}", String(number));
		const config = Object.entries(asMap(value.config)).map(([key, item]) => [
			key,
			Array.isArray(item) ? item.map((part) => resolve(asText(part))) : resolve(asText(item)),
		]);
		return { service: graph.resolve(value.service), config: Object.fromEntries(config) };
	});
	return { name, role, services };
}

const namesOf = (vertices: readonly Vertex[]): Names => vertices.map(({ name }) => name);
const addPart = (part: PartKind): LabEdit => ({ kind: "addPart", part });

function link(node: string, to: Names): NextStep {
	return { kind: "link", node, to, edit: { kind: "addPaths", from: [node], to } };
}

/** Whether one more node with the service meets the requirement in every configuration. */
const isProvider = ({ atBoot, onlyWith, unless }: Requirement): boolean =>
	atBoot !== "ownNode" && atBoot !== "twoNodes" && onlyWith === undefined && unless === undefined;

function addProvider(node: string, provider: Requirement, path: Path): NextStep {
	const { service } = provider;
	return { kind: "addProvider", node, provider: service, path, edit: { kind: "addServiceNode", service } };
}

function providerSteps({ graph, catalogue, needs, running }: Lab): readonly NextStep[] {
	const isRun = (service: string): boolean => running(service).length > 0;
	const allProviders = catalogue.flatMap((service) => service.needs?.requires?.filter(isProvider) ?? []);
	const missing = new Set(allProviders.filter((each) => !isRun(providerOf(each, isRun))));
	return needs.flatMap(({ node, service, serviceIndex, receivers }): NextStep | readonly NextStep[] => {
		const provider = requirementsOf(catalogue, service).find((each) => missing.has(each));
		// A setting may name a program that stands in for the provider.
		const isNamed = receivers.some((name) => graph.vertex(name)?.services.some(isProgramReference));
		if (provider === undefined || isNamed) return [];
		return addProvider(node, provider, [...(graph.vertex(node) as Vertex).path, "services", serviceIndex, "service"]);
	});
}

/** For the services that only some values of a setting require, such as the witness of a pair's guard. */
function helperSteps({ graph, catalogue, serviceNodes, running }: Lab): readonly NextStep[] {
	const helpers = catalogue.flatMap(({ name, needs }) =>
		(needs?.requires ?? []).filter(({ onlyWith }) => onlyWith !== undefined).map((helper) => ({ name, helper })),
	);
	return helpers.flatMap(({ name, helper }): NextStep | readonly NextStep[] => {
		const needsHelper = ({ service, config }: NamedNode["services"][number]): boolean =>
			service === name && appliesTo(helper, asMap(config));
		const node = serviceNodes.find(({ services }) => services.some(needsHelper));
		if (node === undefined || running(helper.service).length > 0) return [];
		const path = [...(graph.vertex(node.name) as Vertex).path, "services", node.services.findIndex(needsHelper)];
		return addProvider(node.name, helper, path);
	});
}

function serverSteps({ needs, running }: Lab): readonly NextStep[] {
	return needs.flatMap(({ node, service, receivers }): NextStep | readonly NextStep[] => {
		if (receivers.length > 0 || (service !== "crowd" && service !== "balancer")) return [];
		const [server] = service === "crowd" ? [...running("balancer"), ...running("web-server")] : [];
		if (server !== undefined) return link(node, [server.name]);
		// A link turns the palette's client into a client of the database.
		const database = [...clientByDatabase.keys()].map(running).find((servers) => servers.length > 0);
		if (service === "crowd" && database !== undefined) return link(node, namesOf(database));
		return { kind: "addServer", node, edit: addPart("server") };
	});
}

function balancerSteps({ graph, running }: Lab): readonly NextStep[] {
	const servers = running("web-server").filter(({ role }) => role !== backendRole);
	const isUnlinked = ({ name }: Vertex): boolean => !graph.edges.some(({ between }) => between.includes(name));
	const isMissing = servers.length > 1 && running("balancer").length === 0 && servers.some(isUnlinked);
	return isMissing ? [{ kind: "addBalancer", edit: addPart("balancer") }] : [];
}

function pathSteps({ graph, needs, running }: Lab): readonly NextStep[] {
	return findMissingPaths(graph, needs).map(({ path, service, node, unreachable, senders, receivers }) => {
		// A client that was added before the balancer still names a server. The link makes it use the balancer.
		const [balancer] = running("balancer");
		const isBypass = service === "crowd" && running("web-server").some(({ name }) => name === unreachable[0]);
		if (isBypass && balancer !== undefined && graph.edge(node, balancer.name) === undefined)
			return { ...link(node, [balancer.name]), path };
		return { kind: "link", node, to: unreachable, path, edit: { kind: "addPaths", from: senders, to: receivers } };
	});
}

/** Every node needs a path of links to all others, even if they exchange no messages. */
function islandSteps({ graph, nodes, running }: Lab): readonly NextStep[] {
	const componentOf = componentsOf(graph.edges.map(({ between }) => between));
	const [main = [], ...islands] = [...Map.groupBy(nodes, ({ name }) => componentOf(name)).values()].sort(
		(a, b) => b.length - a.length,
	);
	const hub = main.find(({ role }) => role !== "client") ?? main[0];
	const servers = running("web-server").filter((server) => main.includes(server));
	const [first] = servers;
	const isBehindSameBalancer = (server: Vertex): boolean =>
		running("balancer").some(({ name }) =>
			[server, first].every((each) => graph.edge(name, each?.name ?? "") !== undefined),
		);
	const callers = servers.filter((server) => server.template === first?.template || isBehindSameBalancer(server));
	const linkIsland = ({ name, role, services }: Vertex, to: Vertex): NextStep => {
		// The link makes the web servers use such a node.
		const isDependency = role === backendRole || services.includes("cache") || services.includes("db-server");
		return link(name, namesOf(isDependency && callers.length > 0 ? callers : [to]));
	};
	return hub === undefined ? [] : islands.map(([node]) => linkIsland(node as Vertex, hub));
}

const passiveServices: Names = ["balancer", "web-server", "cache", "db-monitor", ...clientByDatabase.keys()];

function clientSteps({ nodes }: Lab): readonly NextStep[] {
	const isPassive = ({ services }: Vertex): boolean =>
		services.length > 0 && services.every((service) => passiveServices.includes(service));
	return nodes.every(isPassive) ? [{ kind: "addClient", edit: addPart("client") }] : [];
}

/** It does no harm, and only the author knows which nodes belong in it, so there is no edit for it. */
export function findEmptyRegion({ vertices }: Outline): string | undefined {
	const used = new Set(vertices.flatMap(({ kind, region }) => (kind === "region" ? [] : [region])));
	return vertices.find(({ kind, name }) => kind === "region" && !used.has(name))?.name;
}

/** The most urgent step comes first. Later ones may become unnecessary through it. */
export function findNextSteps(outline: Outline, catalogue: Catalogue): readonly NextStep[] {
	const graph = readGraph(outline.data);
	const nodes = graph.vertices.filter(({ kind }) => kind === "node");
	if (nodes.length === 0) return [{ kind: "addFirstNode", edit: addPart("server") }];
	const serviceNodes = nodes.map((node) => serviceNodeOf(outline, graph, node));
	const lab: Lab = {
		graph,
		catalogue,
		nodes,
		serviceNodes,
		needs: findPathNeeds(serviceNodes, catalogue),
		running: (service) => nodes.filter(({ services }) => services.includes(service)),
	};
	const finders = [providerSteps, helperSteps, serverSteps, balancerSteps, pathSteps, islandSteps, clientSteps];
	return finders.flatMap((find) => find(lab));
}
