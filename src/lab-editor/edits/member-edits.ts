/** Writes the regions and positions that single members of a group have of their own. Pure. */
import type { PlainValue } from "../../shared/codec.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { membersAt, type Vertex } from "../lab-graph.ts";
import { asList, type Located, mapsAt, type RawMap } from "../raw-data.ts";
import type { Draft } from "./draft.ts";

/** The member's item in its group's `members`. */
export function memberEntry(draft: Draft, { path, number }: Vertex): Located<RawMap> | undefined {
	return mapsAt(draft.data, [...path, "members"]).find(({ value }) => value.number === number);
}

/** Removes the member's item, and `members` with its last item. */
export function removeMemberEntry(draft: Draft, vertex: Vertex): void {
	const entry = memberEntry(draft, vertex);
	const listPath = [...vertex.path, "members"];
	if (entry !== undefined) draft.remove(asList(draft.get(listPath)).length === 1 ? listPath : entry.path);
}

/** @param value undefined makes the member follow its group again */
export function setMemberValue(
	draft: Draft,
	vertex: Vertex,
	key: "region" | "position",
	value: PlainValue | undefined,
): void {
	const entry = memberEntry(draft, vertex);
	const listPath = [...vertex.path, "members"];
	if (value === undefined) {
		if (entry?.value[key] === undefined) return;
		if (Object.keys(entry.value).every((other) => other === key || other === "number"))
			removeMemberEntry(draft, vertex);
		else draft.remove([...entry.path, key]);
	} else if (entry !== undefined) draft.set([...entry.path, key], value);
	else {
		const index = mapsAt(draft.data, listPath).filter((other) => Number(other.value.number) < vertex.number).length;
		draft.insert(listPath, { number: vertex.number, [key]: value }, index);
	}
}

/** The node's own `latency` was that of the link to its old region, so it goes too. */
function setEntryRegion(draft: Draft, path: Path, region: string | undefined): void {
	draft.remove([...path, "latency"]);
	if (region === undefined) draft.remove([...path, "region"]);
	else draft.set([...path, "region"], region);
}

/**
 * Puts nodes and switches into a region, or into none, and changes no link entry. A group keeps its own region while a
 * member is in it, because added members start there.
 */
export function assignRegion(draft: Draft, vertices: readonly Vertex[], region: string | undefined): void {
	const { graph } = draft;
	const names = new Set(vertices.map(({ name }) => name));
	const regionOf = (member: Vertex): string | undefined => (names.has(member.name) ? region : member.region);
	for (const path of new Set(vertices.map((vertex) => vertex.path))) {
		const members = membersAt(graph, path);
		const byRegion = Map.groupBy(members, regionOf);
		let groupRegion = graph.resolve(draft.get([...path, "region"])) || undefined;
		if (!byRegion.has(groupRegion)) {
			groupRegion = [...byRegion].sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
			setEntryRegion(draft, path, groupRegion);
		}
		for (const member of members) {
			const own = regionOf(member) === groupRegion ? undefined : (regionOf(member) ?? null);
			// An unmoved member keeps its spelling, which may be a parameter.
			if (own === undefined || names.has(member.name) || memberEntry(draft, member)?.value.region === undefined)
				setMemberValue(draft, member, "region", own);
		}
	}
}
