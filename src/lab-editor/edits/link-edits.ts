/** Adds and removes links between drawn vertices. One link entry can stand for many pairs. Pure. */
import type { PlainValue } from "../../shared/codec.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { type LabGraph, matching, membersAt, targetsFor, type Vertex } from "../lab-graph.ts";
import { asMap, type RawMap, stringsAt, stringsWithin } from "../raw-data.ts";
import type { Draft } from "./draft.ts";
import { assignRegion } from "./member-edits.ts";
import { linkEntries } from "./references.ts";
import { refuse, refuseMissing } from "./refusal.ts";
import { requireFixedMembers } from "./rename-edits.ts";

type Ends = readonly [readonly Vertex[], readonly Vertex[]];

export const crossRegionLatency = "40ms";
/** Between a region and a node outside all regions, so that two such links are as slow as one between regions. */
export const regionAccessLatency = "20ms";

export const toEnd = (targets: readonly string[]): PlainValue =>
	targets.length === 1 ? (targets[0] as string) : targets;

function verticesOf({ graph }: Draft, [a, b]: readonly [string, string]): readonly [Vertex, Vertex] {
	return [graph.vertex(a) ?? refuseMissing(), graph.vertex(b) ?? refuseMissing()];
}

function defaultLatency(a: Vertex, b: Vertex): string {
	if (a.region !== undefined && b.region !== undefined && a.region !== b.region) return crossRegionLatency;
	if ((a.kind === "region" || b.kind === "region") && a.region !== b.region) return regionAccessLatency;
	return a.role === "client" || b.role === "client" ? "20ms" : "1ms";
}

/** Adds one entry for all pairs of the two ends, which must not be empty. @returns its path */
export function insertLink(draft: Draft, ends: Ends, settings?: RawMap): Path {
	const between = ends.map((end) => toEnd(targetsFor(draft.graph.vertices, end)));
	const a = ends[0][0] as Vertex;
	const b = ends[1].find(({ name }) => name !== a.name) ?? a;
	return draft.insert(["links"], { between, ...(settings ?? { latency: defaultLatency(a, b) }) });
}

/**
 * Links two vertices, and the other members of their groups unless some of these are linked already.
 * @returns the link's entry
 */
export function connect(draft: Draft, between: readonly [string, string]): Path {
	const { graph } = draft;
	const [a, b] = verticesOf(draft, between);
	if (a === b) refuse("invalid-value", "A link needs two different ends. Select another node.");
	if (graph.edge(a.name, b.name) !== undefined) refuse("exists", `${a.name} and ${b.name} already have a link.`);
	const groups: Ends = [membersAt(graph, a.path), membersAt(graph, b.path)];
	const isPartlyLinked = groups[0].some((x) => groups[1].some((y) => graph.edge(x.name, y.name) !== undefined));
	return insertLink(draft, isPartlyLinked ? [[a], [b]] : groups);
}

/** Splits the pairs of two ends, except that of `a` (in the first end) and `b`, into ends that share no pair. */
function withoutPair([first, second]: Ends, a: Vertex, b: Vertex): readonly Ends[] {
	const isSymmetric = first.includes(b) && second.includes(a);
	const others = first.filter((vertex) => vertex !== a && !(isSymmetric && vertex === b));
	const partnersOf = (vertex: Vertex): readonly Vertex[] =>
		second.filter(
			(partner) => partner !== a && partner !== b && !(others.includes(partner) && second.includes(vertex)),
		);
	const parts: readonly Ends[] = [
		[others, second],
		[[a], partnersOf(a)],
		[isSymmetric ? [b] : [], partnersOf(b)],
	];
	return parts.filter(hasPairs);
}

const hasPairs = ([first, second]: Ends): boolean => first.some((x) => second.some((y) => x !== y));
const endsAt = (graph: LabGraph, link: Path): Ends => [
	graph.endAt([...link, "between", 0]),
	graph.endAt([...link, "between", 1]),
];

export function disconnect(draft: Draft, between: readonly [string, string]): void {
	const { graph } = draft;
	const edge = graph.edge(...between) ?? refuse("not-found", `${between[0]} and ${between[1]} have no link.`);
	const [a, b] = verticesOf(draft, edge.between);
	const { path } = edge;
	if (path[0] === "regions") {
		assignRegion(draft, [a], undefined);
		return;
	}
	const ends = endsAt(graph, path);
	const parts = withoutPair(ends, a, b);
	const link = asMap(draft.get(path));
	if (parts.length > 0 && stringsWithin(link.between).some(({ value }) => value.includes("${")))
		refuse("parameterised", "A parameter sets the ends of this link. Change the link in the text.");
	if (
		parts.length > 0 &&
		(link.forward ?? link.backward) !== undefined &&
		ends[0].some((vertex) => ends[1].includes(vertex))
	)
		refuse("unsupported", "This link joins several pairs, with other values in each direction. Change it in the text.");
	const written = parts.map((part) =>
		part.map((end, side) => {
			if (end.length === ends[side]?.length) return draft.get([...path, "between", side]) as PlainValue;
			const targets = targetsFor(graph.vertices, end);
			requireFixedMembers(draft, targets);
			return toEnd(targets);
		}),
	);
	const [kept, ...added] = written;
	if (kept === undefined) draft.remove(path);
	else draft.set([...path, "between"], kept);
	for (const pair of added.toReversed()) draft.insert(["links"], { ...link, between: pair }, (path[1] as number) + 1);
}

/** Replaces `@region` in link ends by the region's nodes, so that the links outlive the region. */
export function expandRegionEnds(draft: Draft, region: string): void {
	const { vertices } = draft.graph;
	const members = targetsFor(vertices, matching(vertices, `@${region}`));
	for (const { path } of linkEntries(draft.data)) {
		for (const side of [0, 1]) {
			const targets = stringsAt(draft.data, [...path, "between", side]).map(({ value }) => value);
			if (members.length > 0 && targets.includes(`@${region}`))
				draft.set(
					[...path, "between", side],
					toEnd(targets.flatMap((target) => (target === `@${region}` ? members : [target]))),
				);
		}
	}
}

/** Removes the link ends and links that selected only vertices which have been removed since `before`. */
export function pruneLinks(draft: Draft, before: LabGraph): void {
	for (const { path } of linkEntries(draft.data).toReversed()) {
		const { graph } = draft;
		const targets = [0, 1].map((side) => stringsAt(draft.data, [...path, "between", side]));
		const selectedBefore = targets.map((end) =>
			end.flatMap(({ value }) => matching(before.vertices, before.resolve(value))),
		);
		if (targets.flat().some(({ value }) => value.includes("${")) || !hasPairs(selectedBefore as unknown as Ends))
			continue;
		const isGone = (target: string): boolean =>
			matching(before.vertices, target).length > 0 && matching(graph.vertices, target).length === 0;
		if (!hasPairs(endsAt(graph, path))) draft.remove(path);
		else for (const target of targets.flat().toReversed()) if (isGone(target.value)) draft.remove(target.path);
	}
}
