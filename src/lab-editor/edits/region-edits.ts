/**
 * Moves nodes into and out of regions. Messages take the fastest path, so a direct link would bypass a region's
 * latencies: a node that enters a region gives up its links, and reaches its former neighbours through the region's
 * switch. Pure.
 */
import type { Path } from "../../shared/lab/problems.ts";
import { tryParseDurationUs } from "../../shared/units.ts";
import { gatewayOf, type LabGraph, matching, membersAt, targetsFor, type Vertex } from "../lab-graph.ts";
import { asMap, asText, mapsAt, type RawMap, stringsAt, stringsWithin } from "../raw-data.ts";
import type { Draft } from "./draft.ts";
import { crossRegionLatency, insertLink, regionAccessLatency, toEnd } from "./link-edits.ts";
import { assignRegion, setMemberValue } from "./member-edits.ts";
import { refuse, refuseMissing } from "./refusal.ts";
import { requireFixedMembers } from "./rename-edits.ts";

const plainLinkKeys: readonly string[] = ["between", "latency", "jitter"];

/** A link with losses, a bandwidth or a parameter is part of the experiment, and stays. */
function isPlainLink(link: RawMap): boolean {
	return (
		Object.keys(link).every((key) => plainLinkKeys.includes(key)) &&
		!stringsWithin(link).some(({ value }) => value.includes("${"))
	);
}

const hasVariableSize = (draft: Draft, { path }: Vertex): boolean => typeof draft.get([...path, "count"]) === "string";

/** A vertex that was linked to a moved node, and the settings of that link. */
interface Neighbour {
	readonly name: string;
	readonly link: RawMap;
}

/** Takes the nodes out of the ends of a link entry. `@region` stays, because it follows the nodes' regions. */
function removeFromLink(draft: Draft, path: Path, names: ReadonlySet<string>): void {
	const { vertices } = draft.graph;
	const ends = [0, 1].map((side) =>
		stringsAt(draft.data, [...path, "between", side]).flatMap(({ value: target }) => {
			const selected = matching(vertices, target);
			const kept = selected.filter(({ name }) => !names.has(name));
			return target.startsWith("@") || kept.length === selected.length ? [target] : targetsFor(vertices, kept);
		}),
	);
	const [first = [], second = []] = ends.map((targets) => targets.flatMap((target) => matching(vertices, target)));
	if (first.some((a) => second.some((b) => a !== b))) draft.set([...path, "between"], ends.map(toEnd));
	else draft.remove(path);
}

/** Removes the plain links of the nodes. @returns the other ends of these links */
function detach(draft: Draft, names: ReadonlySet<string>): readonly Neighbour[] {
	const neighbours: Neighbour[] = [];
	for (const { value: link, path } of mapsAt(draft.data, ["links"]).toReversed()) {
		if (!isPlainLink(link)) continue;
		const ends = [0, 1].map((side) => draft.graph.endAt([...path, "between", side]));
		const others = [0, 1].flatMap((side) =>
			ends[side]?.some(({ name }) => names.has(name)) ? (ends[1 - side] ?? []) : [],
		);
		if (others.length === 0) continue;
		neighbours.unshift(...others.filter(({ name }) => !names.has(name)).map(({ name }) => ({ name, link })));
		removeFromLink(draft, path, names);
	}
	return neighbours;
}

/** A link that was slower than the usual one keeps its latency. */
function slowerOf(usual: string, link: RawMap): string {
	const own = asText(link.latency);
	return (tryParseDurationUs(own) ?? 0) > (tryParseDurationUs(usual) ?? 0) ? own : usual;
}

/** Links the region to each neighbour, or to the neighbour's region. */
function linkRegion(draft: Draft, region: string, neighbours: readonly Neighbour[]): void {
	const { graph } = draft;
	const links = new Map<Vertex, RawMap>();
	for (const { name, link } of neighbours) {
		const end = gatewayOf(graph, graph.vertex(name) as Vertex);
		if (end.name === region || links.has(end) || graph.edge(end.name, region) !== undefined) continue;
		const usual = end.region === undefined ? regionAccessLatency : crossRegionLatency;
		const latency = end.region === region ? asText(link.latency) : slowerOf(usual, link);
		links.set(end, { latency, ...(link.jitter === undefined ? {} : { jitter: link.jitter }) });
	}
	for (const ends of Map.groupBy(links.keys(), (end) => `${end.path} ${JSON.stringify(links.get(end))}`).values())
		insertLink(draft, [ends, [graph.vertex(region) as Vertex]], links.get(ends[0] as Vertex));
}

/**
 * The links of a group whose size is a parameter cannot name single members. They are replaced when its last member is
 * in a region.
 */
function nodesToDetach(draft: Draft, moved: readonly Vertex[]): readonly Vertex[] {
	const { graph } = draft;
	return moved.flatMap((node) => {
		if (!hasVariableSize(draft, node)) return [graph.vertex(node.name) as Vertex];
		const members = membersAt(graph, node.path);
		return members.every((member) => gatewayOf(graph, member) !== member) ? members : [];
	});
}

function enterRegion(draft: Draft, before: LabGraph, moved: readonly Vertex[], region: string): void {
	const detached = nodesToDetach(draft, moved);
	const neighbours = detach(draft, new Set(detached.map(({ name }) => name)));
	const oldRegions = moved.map((node) => gatewayOf(before, node)).filter(({ kind }) => kind === "region");
	const regions = [...new Set([region, ...detached.map((node) => node.region as string)])];
	const otherRegions = [...regions, ...oldRegions.map(({ name }) => name)].map((name) => ({ name, link: {} }));
	for (const name of regions) linkRegion(draft, name, [...neighbours, ...otherRegions]);
	for (const { path } of mapsAt(draft.data, ["links"])) {
		const ends = [0, 1].map((side) => draft.graph.endAt([...path, "between", side]).map(({ name }) => name));
		const node = moved.find(({ name }) =>
			[0, 1].some((side) => ends[side]?.includes(name) && ends[1 - side]?.includes(region)),
		);
		if (node !== undefined)
			refuse("exists", `${node.name} has a link to ${region} with its own settings. Delete that link first.`);
	}
}

/** A node that leaves its region keeps a link to it, so that it still reaches the same nodes. */
function keepLinksToRegions(draft: Draft, before: LabGraph, moved: readonly Vertex[]): void {
	for (const [gateway, nodes] of Map.groupBy(moved, (node) => gatewayOf(before, node))) {
		if (gateway.kind !== "region") continue;
		const current = (vertex: Vertex): Vertex => draft.graph.vertex(vertex.name) as Vertex;
		requireFixedMembers(draft, targetsFor(draft.graph.vertices, nodes.map(current)));
		insertLink(draft, [nodes.map(current), [current(gateway)]], { latency: regionAccessLatency });
	}
}

/** @param region undefined takes the nodes and switches out of their regions */
export function setRegion(draft: Draft, names: readonly string[], region: string | undefined): void {
	const before = draft.graph;
	if (region !== undefined && before.vertex(region)?.kind !== "region") refuseMissing();
	const moved = names
		.map((name) => before.vertex(name) ?? refuseMissing())
		.filter((vertex) => vertex.kind !== "region" && vertex.region !== region);
	assignRegion(draft, moved, region);
	const nodes = moved.filter(({ kind }) => kind === "node");
	if (nodes.length === 0) return;
	const hasLatency = region !== undefined && asMap(draft.get(before.vertex(region)?.path ?? [])).latency !== undefined;
	if (hasLatency) enterRegion(draft, before, nodes, region);
	else keepLinksToRegions(draft, before, nodes);
}

/** Like `setRegion` for a whole entry. Its positions go, so that the plan draws it in the region's frame. */
export function setRegionOfEntry(draft: Draft, path: Path, region: string | undefined): void {
	const members = membersAt(draft.graph, path);
	setRegion(
		draft,
		members.map(({ name }) => name),
		region,
	);
	if (draft.graph.vertex(region ?? "")?.position === undefined) return;
	draft.remove([...path, "position"]);
	draft.remove([...path, "positions"]);
	for (const member of members) setMemberValue(draft, member, "position", undefined);
}

/** Connecting an entry that is in no region to a region with a latency puts it there. @returns the region's entry */
export function joinRegion(draft: Draft, between: readonly [string, string]): Path | undefined {
	const { graph } = draft;
	const ends = between.map((name) => graph.vertex(name));
	const node = ends.find((end) => end?.kind === "node");
	const region = ends.find((end) => end?.kind === "region");
	if (node === undefined || region === undefined || draft.get([...region.path, "latency"]) === undefined)
		return undefined;
	const isFree = (member: Vertex): boolean =>
		member.region === undefined && graph.edge(member.name, region.name) === undefined;
	if (!membersAt(graph, node.path).every(isFree)) return undefined;
	setRegionOfEntry(draft, node.path, region.name);
	return region.path;
}
