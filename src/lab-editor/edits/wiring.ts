/**
 * Completes the settings that follow from the drawing, so that a lab built by mouse runs without typing. A setting that
 * works is never replaced. Pure.
 */
import { required } from "../../shared/errors.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { type Requirement, requirementsOf } from "../../shared/lab/service-needs.ts";
import { selectsMany } from "../../shared/lab/settings.ts";
import { selectsNode } from "../../shared/plan/plan-index.ts";
import { type LabGraph, membersAt, reachableNodes, targetsFor, type Vertex } from "../lab-graph.ts";
import type { Catalogue } from "../model.ts";
import { clientByDatabase } from "../palette/palette.ts";
import { asMap, asText, mapsAt, type RawMap, stringsAt } from "../raw-data.ts";
import { reachabilityOf } from "../reachability.ts";
import { findServiceLinks, isLinkEnd } from "../service-links.ts";
import { findLowerTiers } from "./balancer-tiers.ts";
import { addNewDependencies, dropRemovedDependencies, isNewlyLinked, isNewlyReached } from "./dependency-links.ts";
import type { Draft } from "./draft.ts";
import { connect } from "./link-edits.ts";
import { provideSpares } from "./spare-servers.ts";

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
function chooseServer(draft: Draft, { node, service, configPath }: Instance, catalogue: Catalogue): void {
	const setting = catalogue.find(({ name }) => name === service)?.serverSetting;
	if (setting === undefined) return;
	const path = [...configPath, setting.key];
	if (selectsMany(draft.get(path))) return;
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
	const [, client] =
		[...clientByDatabase].find(([server]) => runs(reachableNodes(draft.graph, node.name), server)) ?? [];
	if (runs(vertices, "cart-server")) draft.set(servicePath, "shoppers");
	else if (!runs(vertices, "balancer") && client !== undefined) {
		draft.set(servicePath, client);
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

const balancedServices: readonly string[] = ["web-server", "cart-server", "edge"];

/** By the service that has a list of `servers`: the services that belong on it. */
const listedServices: ReadonlyMap<string, readonly string[]> = new Map([
	["balancer", balancedServices],
	["search", ["search-server"]],
]);

/** The other nodes that a list of names, patterns and roles selects. */
function selectedBy({ vertices, resolve }: LabGraph, targets: readonly string[], self: Vertex): readonly Vertex[] {
	return vertices.filter(
		(node) => node.name !== self.name && targets.some((target) => selectsNode(resolve(target), node)),
	);
}

/** Adds the servers that were just linked to a node to its own list, if it has one. */
function listNewServers(draft: Draft, { node, service, configPath }: Instance, before: LabGraph): void {
	const wanted = listedServices.get(service);
	const path = [...configPath, "servers"];
	const listed = stringsAt(draft.data, path).map(({ value }) => value);
	if (wanted === undefined || listed.length === 0) return;
	const { graph } = draft;
	const selected = selectedBy(graph, listed, node);
	// A switch may also lead to backends, and to the servers of another balancer.
	const isUnclaimed = (server: Vertex): boolean =>
		server.role === selected[0]?.role &&
		!graph.vertices.some(
			(other) => other.services.includes(service) && reachabilityOf(before).canReach(other.name, server.name),
		);
	const added = graph.vertices.filter(
		(server) =>
			server.services.some((other) => wanted.includes(other)) &&
			!selected.includes(server) &&
			(isNewlyLinked(graph, before, [node, server]) ||
				(isNewlyReached(graph, before, [node, server]) && isUnclaimed(server))),
	);
	if (added.length > 0) draft.set(path, [...listed, ...targetsFor(graph.vertices, added)]);
}

/**
 * The servers of a balancer in tiers follow the drawing, in whatever order it is drawn, until the user names others.
 * The default stays for as long as it works.
 */
function followTiers(draft: Draft, { node, configPath }: Instance, before: LabGraph): void {
	const { graph } = draft;
	const path = [...configPath, "servers"];
	const servers = findLowerTiers(graph, balancedServices).get(node.name);
	// The members of a group share their settings, but can have different links.
	if (servers === undefined || membersAt(graph, node.path).length > 1) return;
	const namesOf = (nodes: readonly Vertex[] = []): string => nodes.map(({ name }) => name).join();
	const listed = stringsAt(draft.data, path).map(({ value }) => value);
	const selected = selectedBy(graph, listed.length > 0 ? listed : ["role:web"], node);
	const reachable = reachableNodes(graph, node.name);
	const isReplaceable =
		listed.length > 0
			? namesOf(selectedBy(before, listed, node)) === namesOf(findLowerTiers(before, balancedServices).get(node.name))
			: selected.length === 0 || selected.some((server) => !reachable.includes(server));
	if (isReplaceable && namesOf(selected) !== namesOf(servers)) draft.set(path, targetsFor(graph.vertices, servers));
}

/** A pair without a guard uses its new witness or power switch, and a pair that loses it does without. */
function followGuardHelpers(
	draft: Draft,
	{ configPath }: Instance,
	before: LabGraph,
	requirements: readonly Requirement[],
): void {
	const path = [...configPath, "guard"];
	for (const { service: helper, onlyWith } of requirements) {
		if (onlyWith?.key !== "guard") continue;
		const [wasThere, isThere] = [before, draft.graph].map(({ vertices }) =>
			vertices.some(({ services }) => services.includes(helper)),
		);
		const guard = asText(draft.get(path)) || "none";
		if (isThere && !wasThere && guard === "none") draft.set(path, required(onlyWith.choices[0], "the preferred guard"));
		if (wasThere && !isThere && onlyWith.choices.includes(guard)) draft.set(path, "none");
	}
}

/** A web server can need any server of the database, so new ones on either side get their links. */
function linkToDatabase(draft: Draft, { node, configPath }: Instance, before: LabGraph): void {
	if (!["primary", "replica"].includes(asText(draft.get([...configPath, "database"])))) return;
	const isNew = ({ name }: Vertex): boolean => before.vertex(name) === undefined;
	const servers = draft.graph.vertices.filter(({ services }) => services.includes("db-server"));
	linkAll(draft, [membersAt(draft.graph, node.path), isNew(node) ? servers : servers.filter(isNew)]);
}

/** @param before the graph before the edit */
export function completeSettings(draft: Draft, before: LabGraph, catalogue: Catalogue): void {
	for (const instance of instancesOf(draft)) adaptClient(draft, instance);
	for (const instance of instancesOf(draft)) {
		if (instance.service === "ping") monitorNewNeighbours(draft, instance, before);
		else chooseServer(draft, instance, catalogue);
		if (instance.service === "balancer") followTiers(draft, instance, before);
	}
	adoptNewNeighbours(draft, before);
	updateGuards(draft, before, catalogue);
}

/** Makes servers and balancers use the nodes that the edit has brought within their reach. */
export function adoptNewNeighbours(draft: Draft, before: LabGraph): void {
	for (const instance of instancesOf(draft)) {
		if (instance.service === "web-server") {
			addNewDependencies(draft, instance.node, instance.configPath, before);
			linkToDatabase(draft, instance, before);
		}
		listNewServers(draft, instance, before);
	}
	provideSpares(draft, before);
}

function updateGuards(draft: Draft, before: LabGraph, catalogue: Catalogue): void {
	const requirements = requirementsOf(catalogue, "pair");
	for (const instance of instancesOf(draft))
		if (instance.service === "pair") followGuardHelpers(draft, instance, before, requirements);
}

/** The only settings that follow a removal. */
export function followRemoval(draft: Draft, before: LabGraph, catalogue: Catalogue): void {
	updateGuards(draft, before, catalogue);
	for (const { service, configPath } of instancesOf(draft))
		if (service === "web-server") dropRemovedDependencies(draft, configPath, before);
	provideSpares(draft, before);
}

/** By default a balancer uses every node with the role web. Keeps it from using those of a part that was just added. */
export function keepBalancersApart(draft: Draft, before: LabGraph): void {
	const isWeb = ({ role }: Vertex): boolean => role === "web";
	const own = before.vertices.filter(isWeb);
	for (const { node, service, configPath } of instancesOf(draft)) {
		const path = [...configPath, "servers"];
		if (service !== "balancer" || draft.get(path) !== undefined || own.length === 0) continue;
		const reachable = reachableNodes(draft.graph, node.name);
		const isForeign = (vertex: Vertex): boolean =>
			before.vertex(vertex.name) === undefined && !reachable.includes(vertex);
		if (draft.graph.vertices.filter(isWeb).some(isForeign)) draft.set(path, targetsFor(draft.graph.vertices, own));
	}
}

/** Links each node of one end to those of the other that it cannot reach yet. */
export function linkAll(
	draft: Draft,
	[first, second]: readonly [readonly Vertex[], readonly Vertex[]],
	settings: RawMap = {},
): void {
	for (const { name } of first) {
		const reachedNames = (): ReadonlySet<string> =>
			new Set([name, ...reachableNodes(draft.graph, name).map((other) => other.name)]);
		let reached = reachedNames();
		for (const other of second) {
			if (reached.has(other.name)) continue;
			const link = connect(draft, [name, other.name]);
			for (const [key, value] of Object.entries(settings)) draft.set([...link, key], value);
			reached = reachedNames();
		}
	}
}

/** Links the nodes of the entry at `path` to all nodes that these of its services, or its role, work with. */
export function joinClusters(draft: Draft, path: Path, services: readonly string[], catalogue: Catalogue): void {
	const { graph } = draft;
	const nodes = membersAt(graph, path);
	for (const { between, settings } of findServiceLinks(catalogue)) {
		const own = (end: string): readonly Vertex[] => nodes.filter((node) => isLinkEnd({ ...node, services }, end));
		const all = (end: string): readonly Vertex[] => graph.vertices.filter((vertex) => isLinkEnd(vertex, end));
		const [a, b] = between;
		linkAll(draft, [own(a), all(b)], settings);
		if (a !== b && own(b).length > 0) linkAll(draft, [all(a), own(b)], settings);
	}
}
