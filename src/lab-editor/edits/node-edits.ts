/** Removes entries, resizes groups and moves nodes in the drawing. Pure. */
import { withoutGroupMember } from "../../shared/command/written-line.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { nodesMax } from "../../shared/plan/plan.ts";
import { isGroupName, type LabGraph, matching, membersAt, toPoint, type Vertex } from "../lab-graph.ts";
import type { Catalogue, LabEdit, Point } from "../model.ts";
import { asList, asText, changeSets, mapsAt, stringsAt } from "../raw-data.ts";
import type { Draft } from "./draft.ts";
import { removeHint, removeTiers } from "./drawing-edits.ts";
import { expandRegionEnds, pruneLinks } from "./link-edits.ts";
import { assignRegion, memberEntry, removeMemberEntry, setMemberValue } from "./member-edits.ts";
import { findReferences, type Reference, weightKeys } from "./references.ts";
import { refuse, refuseMissing } from "./refusal.ts";
import { parameterUses, renameVertex, requireFreeNames } from "./rename-edits.ts";

/** Takes a target out of a group of a partition, unless it is the group's last. */
function leavePartitionGroup(draft: Draft, reference: Reference): void {
	const line = withoutGroupMember(asText(draft.get(reference.path)), reference);
	if (line !== null) draft.set(reference.path, line);
}

/**
 * Drops removed vertices from links, lists of nodes, partitions and variants' overrides. Other commands, checks and single
 * settings keep the name, so that the compiler reports them: only the user knows what they should become.
 */
function pruneReferences(draft: Draft, before: LabGraph, catalogue: Catalogue): void {
	const after = draft.graph;
	const isGone = (target: string): boolean =>
		matching(before.vertices, target).length > 0 && matching(after.vertices, target).length === 0;
	pruneLinks(draft, before);
	for (const reference of findReferences(draft.data, catalogue).toReversed()) {
		const { path, target, place } = reference;
		if (!isGone(target)) continue;
		if (place === "setting" && asList(draft.get(path.slice(0, -1))).length > 1) draft.remove(path);
		else if (place === "override" && !target.startsWith("@")) draft.remove(path.slice(0, -1));
		else if (place === "drawing") removeHint(draft, path);
		else if (place === "command") leavePartitionGroup(draft, reference);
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
		for (const variant of changeSets(draft.data)) draft.remove([...variant.path, "parameters", name]);
	}
	if (section === "checks") {
		const id = draft.get([...path, "id"]);
		const kept = stringsAt(draft.data, ["freePlay", "keepChecks"]).find(({ value }) => value === id);
		if (kept !== undefined) draft.remove(kept.path);
	}
	if (section === "regions") {
		expandRegionEnds(draft, name);
		const members = draft.graph.vertices.filter(({ kind, region }) => kind !== "region" && region === name);
		assignRegion(draft, members, undefined);
		// Members beyond a group's present count can name the region too.
		for (const { path: use, place, target } of findReferences(draft.data, catalogue).toReversed()) {
			if (place === "region" && target === name) draft.remove(use);
			if (place === "drawing" && target === `@${name}`) removeHint(draft, use);
		}
	}
	const before = draft.graph;
	draft.remove(path);
	if (section === "nodes" || section === "switches" || section === "regions") pruneReferences(draft, before, catalogue);
}

/** Lowers the default of a parameter that sets nothing but the size of one group. */
function lowerCountParameter(draft: Draft, { path, template }: Vertex, count: number): void {
	const reference = draft.get([...path, "count"]);
	const parameter = mapsAt(draft.data, ["parameters"]).find(({ value }) => reference === `\${${asText(value.name)}}`);
	const name = asText(parameter?.value.name);
	if (parameter?.value.type !== "integer" || parameterUses(draft.data, name).length > 1)
		refuse("parameterised", `A parameter sets the size of ${template} and other values. Change the parameter instead.`);
	draft.set([...parameter.path, "default"], count);
	if (Number(parameter.value.min) > count) draft.set([...parameter.path, "min"], count);
}

/** A number of spares that a parameter sets stays as it is. */
function limitSpares(draft: Draft, path: Path, countMax: number): void {
	const count = draft.get([...path, "spare"]);
	if (typeof count !== "number" || count <= countMax) return;
	if (countMax === 0) draft.remove([...path, "spare"]);
	else draft.set([...path, "spare"], countMax);
}

/** Removes one node, switch or region. The other members of a group keep their names. */
export function removeVertex(draft: Draft, name: string, catalogue: Catalogue): void {
	const before = draft.graph;
	const vertex = before.vertex(name) ?? refuseMissing();
	const { path, number } = vertex;
	const members = membersAt(before, path);
	if (members.length === 1) {
		removeValue(draft, path, catalogue);
		return;
	}
	const hasFixedSize = !asText(draft.get([...path, "count"])).includes("${");
	if (hasFixedSize) draft.set([...path, "count"], members.length - 1);
	else lowerCountParameter(draft, vertex, members.length - 1);
	if (vertex.isSpare) limitSpares(draft, path, members.filter(({ isSpare }) => isSpare).length - 1);
	if (vertex !== members.at(-1)) draft.insert([...path, "skip"], number);
	removeMemberEntry(draft, vertex);
	pruneReferences(draft, before, catalogue);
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
		requireFreeNames(draft, path, name, size);
		draft.set([...path, "count"], count);
		limitSpares(draft, path, size);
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

/** Shifts the position or line that the members of an entry share. */
function shiftEntry(draft: Draft, path: Path, shifted: (point: Point) => Point): void {
	for (const keys of [["position"], ["positions", "from"], ["positions", "to"]]) {
		const point = toPoint(draft.get([...path, ...keys]));
		if (point !== undefined) draft.set([...path, ...keys], shifted(point));
	}
}

/** Moves a node with the members of its group that are in its region. They keep their shape. */
function moveGroup(draft: Draft, vertex: Vertex, position: Point): void {
	const { path, position: old } = vertex;
	const { graph } = draft;
	const members = membersAt(graph, path).filter(({ region }) => region === vertex.region);
	if (
		old === undefined ||
		(draft.get([...path, "positions"]) === undefined && draft.get([...path, "members"]) === undefined)
	) {
		placeGroup(draft, path, columnAround(position, members.length));
		return;
	}
	// The group stops when one member reaches the border.
	const shift = (axis: 0 | 1): number => {
		const coordinates = members.flatMap((member) => member.position?.[axis] ?? []);
		return Math.min(1 - Math.max(...coordinates), Math.max(-Math.min(...coordinates), position[axis] - old[axis]));
	};
	const shifted = ([x, y]: Point): Point => roundPoint([x + shift(0), y + shift(1)]);
	const isInGroupRegion = (graph.resolve(draft.get([...path, "region"])) || undefined) === vertex.region;
	if (isInGroupRegion) shiftEntry(draft, path, shifted);
	for (const member of members)
		if (member.position !== undefined && (!isInGroupRegion || memberEntry(draft, member)?.value.position !== undefined))
			setMemberValue(draft, member, "position", shifted(member.position));
}

function moveMember(draft: Draft, vertex: Vertex, position: Point): void {
	setMemberValue(draft, vertex, "position", roundPoint(position));
	if (membersAt(draft.graph, vertex.path).some(({ hasGroupPosition }) => hasGroupPosition)) return;
	// Members that are added later then appear beside the others, not on a line that all have left.
	draft.remove([...vertex.path, "positions"]);
	draft.remove([...vertex.path, "position"]);
}

export function moveVertex(
	draft: Draft,
	{ name, position, isAlone = false }: Extract<LabEdit, { readonly kind: "move" }>,
): void {
	const vertex = draft.graph.vertex(name) ?? refuseMissing();
	if (!isAlone && vertex.position?.[0] === position[0] && vertex.position[1] === position[1]) return;
	removeTiers(draft);
	if (!isGroupName(vertex.template)) {
		draft.set([...vertex.path, "position"], roundPoint(position));
		draft.remove([...vertex.path, "positions"]);
	} else if (isAlone) moveMember(draft, vertex, position);
	else moveGroup(draft, vertex, position);
}
