/**
 * Adds a recipe's nodes, links and checks to a lab that may already have other parts, or some of the recipe's members.
 * Pure.
 */
import type { PlainValue } from "../../shared/codec.ts";
import { required } from "../../shared/errors.ts";
import type { Path } from "../../shared/lab/problems.ts";
import type { Member, Recipe, RecipeService } from "../../shared/service/recipe.ts";
import { freeKey } from "../edits/add-edits.ts";
import { clusterEntry } from "../edits/cluster-members.ts";
import type { Draft } from "../edits/draft.ts";
import { connect } from "../edits/link-edits.ts";
import { refuse } from "../edits/refusal.ts";
import { joinClusters, keepBalancersApart, linkAll } from "../edits/wiring.ts";
import { type LabGraph, matching, membersAt, targetsFor, type Vertex } from "../lab-graph.ts";
import type { Catalogue, Point } from "../model.ts";
import { isRawList, isRawMap, mapsAt, type RawMap } from "../raw-data.ts";
import { readyPartsOf } from "./ready-parts.ts";
import { layOut } from "./recipe-layout.ts";

export interface Placement {
	/** Of the main member. */
	readonly position?: Point | undefined;
	readonly region?: string | undefined;
}

/** By stem: the name or pattern of each member. */
type Targets = ReadonlyMap<string, string>;

/** The nodes of the lab that do the member's job. Only its role tells a CDN's balancer from that of a web tier. */
function nodesLike({ vertices }: LabGraph, { role, services: [{ service }] }: Member): readonly Vertex[] {
	return vertices.filter(
		(vertex) => vertex.services.includes(service) && (service !== "balancer" || vertex.role === role),
	);
}

/** `web`, `web2`, `web3`: the patterns of these groups never select each other's nodes. */
function freeStem({ vertices }: LabGraph, stem: string): string {
	for (let number = 1; ; number++) {
		const candidate = number === 1 ? stem : `${stem}${number}`;
		if ([candidate, `${candidate}-*`].every((target) => matching(vertices, target).length === 0)) return candidate;
	}
}

function fillText(text: string, targets: Targets): string {
	return text.replace(/<([a-z-]+)>/g, (_, stem: string) => required(targets.get(stem), `the member ${stem}`));
}

function fill(value: PlainValue, targets: Targets): PlainValue {
	if (typeof value === "string") return fillText(value, targets);
	if (isRawList(value)) return value.map((item) => fill(item, targets));
	if (!isRawMap(value)) return value;
	return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, fill(item, targets)]));
}

function serviceEntry(
	draft: Draft,
	wanted: RecipeService & Pick<Member, "stem">,
	targets: Targets,
	catalogue: Catalogue,
): PlainValue {
	const { service, config, stem } = wanted;
	const entry = clusterEntry(draft, { ...wanted, stem: fillText(`<${stem}>`, targets) }, catalogue);
	return entry ?? (config === undefined ? { service } : { service, config: fill(config, targets) });
}

function missingServices({ vertices }: LabGraph, { services }: Member): readonly RecipeService[] {
	return services.slice(1).filter(({ service }) => !vertices.some((vertex) => vertex.services.includes(service)));
}

function insertMember(draft: Draft, member: Member, targets: Targets, place: RawMap, catalogue: Catalogue): Path {
	const { stem, count, role, hardware } = member;
	const services = [member.services[0], ...missingServices(draft.graph, member)];
	return draft.insert(["nodes"], {
		name: fillText(`<${stem}>`, targets).replace("*", "{n}"),
		...(count === undefined ? {} : { count }),
		role,
		...hardware,
		...place,
		services: services.map((service) => serviceEntry(draft, { ...service, stem }, targets, catalogue)),
	} as PlainValue);
}

/** The first entry of the lab that does the member's job. */
function existingEntry(graph: LabGraph, member: Member): Path {
	return required(nodesLike(graph, member)[0], `a node like ${member.stem}`).path;
}

function targetOf(graph: LabGraph, member: Member, isNew: boolean): string {
	if (isNew) return `${freeStem(graph, member.stem)}${member.count === undefined ? "" : "-*"}`;
	const nodes = membersAt(graph, existingEntry(graph, member));
	return required(member.count === undefined ? nodes[0]?.name : targetsFor(graph.vertices, nodes)[0], "a target");
}

function addChecks(draft: Draft, { checks }: Recipe, targets: Targets): void {
	for (const check of checks) {
		const expression = fillText(check.expression, targets);
		if (mapsAt(draft.data, ["checks"]).some(({ value }) => value.expression === expression)) continue;
		const id = freeKey(draft, "checks", "id", check.id);
		// `followCheckSentences` puts the condition into words.
		draft.insert(["checks"], { id, expression, shows: expression });
	}
}

/**
 * The compiler requires a path of links between any two nodes, so a part that has no link to the rest gets one, between
 * clients if possible. Nodes do not forward, so this link changes no route.
 */
function linkToRest(draft: Draft, before: LabGraph): void {
	const { vertices, edges } = draft.graph;
	const isNew = (name: string): boolean => before.vertex(name) === undefined;
	if (edges.some(({ between: [a, b] }) => isNew(a) !== isNew(b))) return;
	const [oldNode, newNode] = [false, true].map((wanted) => {
		const nodes = vertices.filter(({ kind, name }) => kind === "node" && isNew(name) === wanted);
		return nodes.find(({ role }) => role === "client") ?? nodes[0];
	});
	if (oldNode !== undefined && newNode !== undefined)
		draft.insert(["links"], { between: [oldNode.name, newNode.name], latency: "20ms" });
}

/** Links the new nodes to the new switch, or else to a switch of the older ones. */
function joinHub(
	draft: Draft,
	nodes: readonly Vertex[],
	{ hubName, before }: { readonly hubName: string | undefined; readonly before: LabGraph },
): void {
	const isOldHub = (vertex: Vertex): boolean =>
		vertex.kind === "switch" && nodes.some(({ name }) => before.edge(name, vertex.name) !== undefined);
	const hub = hubName ?? before.vertices.find(isOldHub)?.name;
	if (hub === undefined) return;
	for (const { name } of nodes)
		if (before.vertex(name) === undefined && draft.graph.edge(name, hub) === undefined) connect(draft, [name, hub]);
}

interface Addition {
	readonly recipe: Recipe;
	/** The lab already has the other members. */
	readonly added: readonly Member[];
	/** The member that gets the position and whose path is returned. */
	readonly focus: Member;
}

function addMembers(
	draft: Draft,
	{ recipe, added, focus }: Addition,
	{ position, region }: Placement,
	catalogue: Catalogue,
): Path {
	const before = draft.graph;
	const targets = new Map(
		recipe.members.map((member) => [member.stem, targetOf(before, member, added.includes(member))]),
	);
	const hubName = added.length === recipe.members.length && recipe.hub ? freeStem(before, recipe.hub) : undefined;
	// Without a position, the plan puts the additions to a system beside the nodes that they are linked to.
	const isAddition = position === undefined && !added.some(({ stem }) => stem === recipe.main);
	const places = isAddition ? undefined : layOut(draft, added, { focus, position, hasHub: hubName !== undefined });
	const location = region === undefined ? {} : { region };
	const paths = new Map<string, Path>();
	const changed: Path[] = [];
	for (const member of recipe.members) {
		const isNew = added.includes(member);
		const path = isNew
			? insertMember(draft, member, targets, { ...location, ...places?.get(member) }, catalogue)
			: existingEntry(before, member);
		const missing = missingServices(draft.graph, member);
		for (const service of missing)
			draft.insert([...path, "services"], serviceEntry(draft, { ...service, stem: member.stem }, targets, catalogue));
		if (isNew || missing.length > 0) changed.push(path);
		paths.set(member.stem, path);
	}
	const pathOf = (stem: string): Path => required(paths.get(stem), `the member ${stem}`);
	const nodesOf = (stem: string): readonly Vertex[] => membersAt(draft.graph, pathOf(stem));
	if (hubName !== undefined) draft.insert(["switches"], { name: hubName, ...location, ...places?.get("hub") });
	if (recipe.hub !== undefined || recipe.joinsHub)
		joinHub(
			draft,
			recipe.members.flatMap(({ stem }) => nodesOf(stem)),
			{ hubName, before },
		);
	for (const [a, b] of recipe.links ?? [])
		if (added.some(({ stem }) => stem === a || stem === b)) linkAll(draft, [nodesOf(a), nodesOf(b)]);
	for (const path of changed) joinClusters(draft, path, membersAt(draft.graph, path)[0]?.services ?? [], catalogue);
	linkToRest(draft, before);
	keepBalancersApart(draft, before);
	if (added.some(({ stem }) => stem === recipe.main)) addChecks(draft, recipe, targets);
	return pathOf(focus.stem);
}

/** @returns the path of the main member */
export function addReadyPart(
	draft: Draft,
	{ part, ...placement }: Placement & { readonly part: string },
	catalogue: Catalogue,
): Path {
	const recipe =
		readyPartsOf(catalogue).find(({ id }) => id === part) ?? refuse("not-found", `The palette has no part ${part}.`);
	const added = recipe.members.filter((member) => !member.isShared || nodesLike(draft.graph, member).length === 0);
	const focus = required(
		recipe.members.find(({ stem }) => stem === recipe.main),
		"the main member",
	);
	return addMembers(draft, { recipe, added, focus }, placement, catalogue);
}

/** The main member, if several run the service. */
function memberRunning({ members, main }: Recipe, service: string): Member {
	const running = members.filter(({ services }) => services.some((entry) => entry.service === service));
	return required(running.find(({ stem }) => stem === main) ?? running[0], `a member that runs ${service}`);
}

/** Adds a node or group with the service, and the members of its recipe that the lab lacks. */
export function addServiceNode(
	draft: Draft,
	{ service, ...placement }: Placement & { readonly service: string },
	catalogue: Catalogue,
): Path {
	const recipe =
		catalogue.find(({ name }) => name === service)?.recipe ??
		refuse("unsupported", "Select a node first, or drag the service onto a node.");
	const focus = memberRunning(recipe, service);
	const { graph } = draft;
	const isMissing = (member: Member): boolean => nodesLike(graph, member).length === 0;
	const existing = graph.vertices.find(({ services }) => services.includes(service));
	if (focus.isShared && existing !== undefined)
		refuse("exists", `A lab needs this service only once, and ${existing.name} already runs it.`);
	// The lab's nodes with the same services belong to another system then, such as a shell that runs no job.
	const isNewSystem = recipe.members.some(
		(member) => isMissing(member) && (recipe.isSeparate ? member !== focus : member.stem === recipe.main),
	);
	const added = recipe.members.filter(
		(member) => isMissing(member) || (!member.isShared && (isNewSystem || member === focus)),
	);
	return addMembers(draft, { recipe, added, focus }, placement, catalogue);
}
