/** Adds the links that give some nodes a path to others, with as few entries as possible. Pure. */
import type { Path } from "../../shared/lab/problems.ts";
import { gatewayOf, type LabGraph, targetsFor, type Vertex } from "../lab-graph.ts";
import { stringsWithin } from "../raw-data.ts";
import { reachabilityOf } from "../reachability.ts";
import type { Draft } from "./draft.ts";
import { insertLink, toEnd } from "./link-edits.ts";
import { refuse, refuseMissing } from "./refusal.ts";

type Names = readonly string[];

/** A node in a region is linked through the region's switch. */
const endsFor = (graph: LabGraph, names: Names): readonly Vertex[] => [
	...new Set(names.map((name) => gatewayOf(graph, graph.vertex(name) ?? refuseMissing()))),
];

/** Extends the only link entry between the two sides to all their pairs, if it joins nothing else. */
function widenLink(draft: Draft, sources: readonly Vertex[], targets: readonly Vertex[]): Path | undefined {
	const { graph } = draft;
	const paths = new Set(sources.flatMap((a) => targets.flatMap((b) => [graph.edge(a.name, b.name)?.path])));
	paths.delete(undefined);
	const [path] = paths;
	if (paths.size !== 1 || path?.[0] !== "links") return undefined;
	if (stringsWithin(draft.get([...path, "between"])).some(({ value }) => /[$@]/.test(value))) return undefined;
	const sides = [
		[sources, targets],
		[targets, sources],
	].find((ends) =>
		ends.every((end, side) => graph.endAt([...path, "between", side]).every((vertex) => end.includes(vertex))),
	);
	if (sides === undefined) return undefined;
	draft.set(
		[...path, "between"],
		sides.map((end) => toEnd(targetsFor(graph.vertices, end))),
	);
	return path;
}

/** Links `source`, and the other sources that lack the same paths. */
function linkMissing(draft: Draft, source: string, from: Names, to: Names): Path | undefined {
	const { graph } = draft;
	const { canReach } = reachabilityOf(graph);
	const missing = to.filter((target) => !canReach(source, target));
	if (missing.length === 0) return undefined;
	const isNewMesh = to.every((target) => target === source || missing.includes(target));
	const targets = endsFor(graph, isNewMesh ? to : missing);
	const isUnlinked = (end: Vertex): boolean => targets.every(({ name }) => graph.edge(end.name, name) === undefined);
	const lacking = from.filter((name) => missing.every((target) => target === name || !canReach(name, target)));
	return insertLink(draft, [endsFor(graph, lacking).filter(isUnlinked), targets]);
}

/** @returns the last link entry that it added or changed */
export function addPaths(draft: Draft, from: Names, to: Names): Path {
	let path = widenLink(draft, endsFor(draft.graph, from), endsFor(draft.graph, to));
	for (const source of from) path = linkMissing(draft, source, from, to) ?? path;
	return path ?? refuse("exists", "These nodes already reach each other.");
}
