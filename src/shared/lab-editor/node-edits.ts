/** Removes entries, resizes groups and moves nodes in the drawing. Pure. */
import type { Path } from "../lab/problems.ts";
import { nodesMax } from "../plan/plan.ts";
import type { Draft } from "./draft.ts";
import { isGroupName, type LabGraph, matching, membersAt, toPoint } from "./lab-graph.ts";
import { expandRegionEnds, leaveRegion, pruneLinks } from "./link-edits.ts";
import type { Catalogue, Point } from "./model.ts";
import { asList, asText, mapsAt } from "./raw-data.ts";
import { findReferences, weightKeys } from "./references.ts";
import { refuse, refuseMissing } from "./refusal.ts";
import { parameterUses, renameVertex, requireFreeNames } from "./rename-edits.ts";

/**
 * Drops removed vertices from links, from lists of nodes and from variants' overrides. Commands, checks and single
 * settings keep the name, so that the compiler reports them: only the user knows what they should become.
 */
function pruneReferences(draft: Draft, before: LabGraph, catalogue: Catalogue): void {
	const after = draft.graph;
	const isGone = (target: string): boolean =>
		matching(before.vertices, target).length > 0 && matching(after.vertices, target).length === 0;
	pruneLinks(draft, before);
	for (const { path, target, place } of findReferences(draft.data, catalogue).toReversed()) {
		if (!isGone(target)) continue;
		if (place === "setting" && asList(draft.get(path.slice(0, -1))).length > 1) draft.remove(path);
		else if (place === "override" && !target.startsWith("@")) draft.remove(path.slice(0, -1));
	}
	for (const { path, value } of weightKeys(draft.data, catalogue)) if (isGone(value)) draft.remove(path);
}

export function removeValue(draft: Draft, path: Path, catalogue: Catalogue): void {
	if (path.length === 0) refuseMissing();
	const section = path.length === 2 && draft.get(path) !== undefined ? path[0] : undefined;
	const name = asText(draft.get([...path, "name"]));
	if (section === "parameters") {
		if (parameterUses(draft.data, name).length > 0)
			refuse("in-use", `The lab uses the parameter ${name}. Replace \${${name}} with a value first.`);
		for (const variant of mapsAt(draft.data, ["variants"])) draft.remove([...variant.path, "parameters", name]);
	}
	if (section === "regions") {
		expandRegionEnds(draft, name);
		for (const entry of [...mapsAt(draft.data, ["nodes"]), ...mapsAt(draft.data, ["switches"])])
			if (entry.value.region === name) leaveRegion(draft, entry.path);
	}
	const before = draft.graph;
	draft.remove(path);
	if (section === "nodes" || section === "switches" || section === "regions") pruneReferences(draft, before, catalogue);
}

const rounded = (coordinate: number): number => Math.round(Math.min(1, Math.max(0, coordinate)) * 100) / 100;

export function roundPoint([x, y]: Point): Point {
	if (!Number.isFinite(x + y)) refuse("invalid-value", "This place is outside the drawing.");
	return [rounded(x), rounded(y)];
}

/** A vertical line for a group around a point, within the drawing. */
export function columnAround([x, y]: Point, count: number): { readonly from: Point; readonly to: Point } {
	const half = Math.min(0.4, 0.1 * Math.max(1, count - 1));
	const middle = Math.min(1 - half, Math.max(half, y));
	return { from: roundPoint([x, middle - half]), to: roundPoint([x, middle + half]) };
}

/** @param count a number, or a parameter reference */
export function setCount(draft: Draft, path: Path, count: number | string, catalogue: Catalogue): void {
	if (path[0] !== "nodes" || path.length !== 2 || draft.get(path) === undefined) refuseMissing();
	const before = draft.graph;
	const size = Number(before.resolve(count));
	if (!Number.isInteger(size) || size < 1 || size > nodesMax)
		refuse("invalid-value", "The number of nodes is a whole number from 1 to 1,024.");
	const name = asText(draft.get([...path, "name"]));
	if (isGroupName(name)) {
		requireFreeNames(before, path, name, size);
		draft.set([...path, "count"], count);
		pruneReferences(draft, before, catalogue);
		return;
	}
	if (count === 1) return;
	const stem = name.replace(/-1$/, "");
	const isStemFree = matching(before.vertices, `${stem}-*`).every((vertex) => vertex.name === name);
	draft.set([...path, "count"], count);
	renameVertex(draft, path, `${isStemFree ? stem : name}-{n}`, catalogue);
	const position = toPoint(draft.get([...path, "position"]));
	if (position !== undefined) placeGroup(draft, path, columnAround(position, size));
}

function placeGroup(draft: Draft, path: Path, line: { readonly from: Point; readonly to: Point }): void {
	draft.set([...path, "positions"], line);
	draft.remove([...path, "position"]);
}

export function moveVertex(draft: Draft, name: string, position: Point): void {
	const vertex = draft.graph.vertex(name) ?? refuseMissing();
	const { path } = vertex;
	if (vertex.kind !== "node")
		refuse("unsupported", "Quorate places switches and regions between their nodes. Move the nodes instead.");
	if (vertex.position?.[0] === position[0] && vertex.position[1] === position[1]) return;
	const from = toPoint(draft.get([...path, "positions", "from"]));
	const to = toPoint(draft.get([...path, "positions", "to"]));
	if (from === undefined || to === undefined || vertex.position === undefined) {
		if (isGroupName(vertex.template))
			placeGroup(draft, path, columnAround(position, membersAt(draft.graph, path).length));
		else draft.set([...path, "position"], roundPoint(position));
		return;
	}
	// The group keeps its shape, so it stops when one end reaches the border.
	const old = vertex.position;
	const shift = (axis: 0 | 1): number =>
		Math.min(1 - Math.max(from[axis], to[axis]), Math.max(-Math.min(from[axis], to[axis]), position[axis] - old[axis]));
	const shifted = ([x, y]: Point): Point => roundPoint([x + shift(0), y + shift(1)]);
	placeGroup(draft, path, { from: shifted(from), to: shifted(to) });
}
