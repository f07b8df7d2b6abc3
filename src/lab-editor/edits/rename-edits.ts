/** Renames entries. Every reference selects the same things afterwards, or the edit is refused. Pure. */

import type { PlainValue } from "../../shared/codec.ts";
import { tierKeys } from "../../shared/lab/drawing-section.ts";
import { groupNumbers } from "../../shared/lab/group-numbers.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { variantCheckKeys } from "../../shared/lab/schema.ts";
import { id as idSchema, name as nameSchema, nodeName } from "../../shared/lab/values.ts";
import { nodesMax } from "../../shared/plan/plan.ts";
import { isAt, isGroupName, type LabGraph, matching, membersAt, targetsFor, type Vertex } from "../lab-graph.ts";
import type { Catalogue } from "../model.ts";
import { asList, asMap, asText, changeSets, type Located, mapsAt, stringsAt, stringsWithin } from "../raw-data.ts";
import type { Draft } from "./draft.ts";
import { findReferences, type Reference, weightKeys } from "./references.ts";
import { refuse, refuseMissing } from "./refusal.ts";

const nameRule = "A name starts with a letter, and has only letters, digits, - and _.";

/** An entry's change of name. Either name may be that of a group. */
interface Renaming {
	readonly path: Path;
	readonly from: string;
	readonly to: string;
	readonly before: LabGraph;
	readonly after: LabGraph;
}

/**
 * Also maps members beyond the default count, and `web-{n}` or `web-${number}`. A node that becomes a group is its
 * first member.
 */
function mapName({ from, to }: Renaming, name: string): string {
	if (!isGroupName(from)) return name === from ? to.replace("{n}", "1") : name;
	const [prefix = "", suffix = ""] = from.split("{n}");
	const number = name.slice(prefix.length, name.length - suffix.length);
	const isMember = name.startsWith(prefix) && name.endsWith(suffix) && /^(\d+|\{n\}|\$\{[^{}]*\})$/.test(number);
	return isMember ? to.replace("{n}", () => number) : name;
}

function mapTarget(renaming: Renaming, { target, place }: Pick<Reference, "target" | "place">): readonly string[] {
	const { path, from, to, before, after } = renaming;
	const isRegion = path[0] === "regions";
	if (place === "region") return [isRegion && target === from ? to : target];
	if (target.startsWith("@")) return [isRegion && target === `@${from}` ? `@${to}` : target];
	const scope = ({ vertices }: LabGraph): readonly Vertex[] =>
		place === "link" ? vertices : vertices.filter(({ kind }) => kind === "node");
	const selected = matching(scope(before), before.resolve(target));
	// The links and the drawing's hints of a node that becomes a group apply to all members.
	const isForAll = place === "link" || place === "drawing";
	const becomesGroup = !isGroupName(from) && isGroupName(to) && selected.some((vertex) => isAt(vertex, path));
	const isWidened = becomesGroup && ((isForAll && !target.includes("${")) || target.includes("*"));
	if (!target.includes("*") && !isWidened)
		return [selected.some((vertex) => !isAt(vertex, path)) ? target : mapName(renaming, target)];
	const names = new Set(selected.map((vertex) => (isAt(vertex, path) ? mapName(renaming, vertex.name) : vertex.name)));
	const wanted = scope(after).filter((vertex) => names.has(vertex.name) || (isWidened && isAt(vertex, path)));
	const selectedNow = matching(scope(after), after.resolve(target));
	const isUnchanged = selectedNow.length === wanted.length && wanted.every((vertex) => selectedNow.includes(vertex));
	return isUnchanged || wanted.length === 0 ? [target] : targetsFor(scope(after), wanted);
}

/** Listing a group's members by name would break the lab for other values of its count. */
export function requireFixedMembers(draft: Draft, targets: readonly string[]): void {
	for (const target of targets) {
		const vertex = draft.graph.vertex(target);
		if (vertex !== undefined && typeof draft.get([...vertex.path, "count"]) === "string")
			refuse(
				"parameterised",
				`A parameter sets the size of the group ${vertex.template}. Give it a fixed number of nodes first.`,
			);
	}
}

/** The values of the parameters that stand for a name, as in `crash ${victim}`. */
function parameterValues(
	data: PlainValue,
	references: readonly Reference[],
	isRegion: boolean,
): readonly Located<string>[] {
	return mapsAt(data, ["parameters"]).flatMap(({ value, path }) => {
		const name = asText(value.name);
		const isUsed = references.some(({ target, place }) =>
			target === `\${${name}}` ? isRegion || place !== "region" : isRegion && target === `@\${${name}}`,
		);
		if (!isUsed) return [];
		const overrides = changeSets(data).flatMap((variant) =>
			stringsWithin(asMap(variant.value.parameters)[name], [...variant.path, "parameters", name]),
		);
		return [
			...stringsWithin(value.choices, [...path, "choices"]),
			...stringsWithin(value.default, [...path, "default"]),
			...overrides,
		];
	});
}

function refusePattern(pattern: string): never {
	refuse("in-use", `The pattern ${pattern} would select other nodes. Change the pattern first.`);
}

/**
 * Puts several targets in the place of a whole value. A variant's override has one target, so it is repeated for each.
 */
function spread(draft: Draft, { path, place }: Reference, targets: readonly string[]): void {
	const parent = path.slice(0, -1);
	const index = path.at(-1);
	if (place === "override") {
		const override = asMap(draft.get(parent));
		for (const nodes of targets.slice(1).toReversed())
			draft.insert(parent.slice(0, -1), { ...override, nodes }, (parent.at(-1) as number) + 1);
		draft.set(path, targets[0] as string);
	} else if (typeof index !== "number" || ["between", ...tierKeys].includes(String(parent.at(-1))))
		draft.set(path, targets);
	else draft.set(parent, asList(draft.get(parent)).toSpliced(index, 1, ...targets));
}

function mapParameterValue(renaming: Renaming, value: string): string {
	if (!value.includes("*") && !value.startsWith("@")) return mapName(renaming, value);
	const targets = mapTarget(renaming, { target: value, place: "command" });
	return targets.length === 1 ? (targets[0] as string) : refusePattern(value);
}

function updateReferences(draft: Draft, renaming: Renaming, catalogue: Catalogue): void {
	const references = findReferences(draft.data, catalogue);
	const strings = new Map<string, Located<string>>();
	const lists = new Map<Reference, readonly string[]>();
	// Later references first, so that the offsets and list indices of earlier ones stay valid.
	for (const reference of references.toReversed()) {
		const { path, target, from, to, place, allowsMany } = reference;
		const targets = mapTarget(renaming, reference);
		if (targets.length === 1 && targets[0] === target) continue;
		// A hint may name members that other counts lack.
		if (place !== "drawing" && (target.includes("*") || targets.length > 1)) requireFixedMembers(draft, targets);
		// Rewriting `${kind}-*` would drop its parameter.
		if ((targets.length > 1 && !allowsMany) || (target.includes("*") && target.includes("${"))) refusePattern(target);
		const text = strings.get(path.join())?.value ?? asText(draft.get(path));
		if (targets.length > 1 && place !== "command" && place !== "check") lists.set(reference, targets);
		else strings.set(path.join(), { path, value: text.slice(0, from) + targets.join(" ") + text.slice(to) });
	}
	const parameters = parameterValues(draft.data, references, renaming.path[0] === "regions");
	draft.replaceAll([
		...strings.values(),
		...parameters.map(({ path, value }) => ({ path, value: mapParameterValue(renaming, value) })),
	]);
	for (const [reference, targets] of lists) spread(draft, reference, targets);
	for (const { path, value } of weightKeys(draft.data, catalogue)) draft.renameKey(path, mapName(renaming, value));
}

/** Refuses if the entry at `path` cannot have all the names of its vertices. */
export function requireFreeNames(draft: Draft, path: Path, template: string, count: number): void {
	const skipped = asList(draft.get([...path, "skip"])).map((number) => Number(asText(number)));
	for (const number of groupNumbers(Math.min(count, nodesMax), skipped)) {
		const owner = draft.graph.vertex(template.replace("{n}", String(number)));
		if (owner !== undefined && !isAt(owner, path))
			refuse("name-taken", `The name ${owner.name} is in use. Choose another name.`);
	}
}

/** Renames a node, group, switch or region. A node that gets a group's name must have its `count` already. */
export function renameVertex(draft: Draft, path: Path, name: string, catalogue: Catalogue): void {
	const before = draft.graph;
	const from = asText(draft.get([...path, "name"]));
	const count = isGroupName(name) ? Number(before.resolve(draft.get([...path, "count"]))) || 1 : 1;
	if (!(path[0] === "nodes" ? nodeName : nameSchema).safeParse(name).success) refuse("invalid-value", nameRule);
	requireFreeNames(draft, path, name, count);
	// If the old name was a duplicate, references belong to its first owner.
	const ownedName = membersAt(before, path).length > 0;
	draft.set([...path, "name"], name);
	if (ownedName) updateReferences(draft, { path, from, to: name, before, after: draft.graph }, catalogue);
}

function requireUnique(draft: Draft, section: string, key: string, name: string): void {
	if (mapsAt(draft.data, [section]).some(({ value }) => value[key] === name))
		refuse("name-taken", `The name ${name} is in use. Choose another name.`);
}

/** The strings that contain `${name}`. */
export function parameterUses(data: PlainValue, name: string): readonly Located<string>[] {
	return stringsWithin(data).filter(({ path, value }) => path[0] !== "parameters" && value.includes(`\${${name}}`));
}

function renameParameter(draft: Draft, path: Path, from: string, name: string): void {
	if (!nameSchema.safeParse(name).success) refuse("invalid-value", nameRule);
	requireUnique(draft, "parameters", "name", name);
	draft.set([...path, "name"], name);
	draft.replaceAll(
		parameterUses(draft.data, from).map((use) => ({
			path: use.path,
			value: use.value.replaceAll(`\${${from}}`, () => `\${${name}}`),
		})),
	);
	for (const variant of changeSets(draft.data))
		if (Object.hasOwn(asMap(variant.value.parameters), from))
			draft.renameKey([...variant.path, "parameters", from], name);
}

function renameId(draft: Draft, path: Path, from: string, id: string): void {
	if (!idSchema.safeParse(id).success)
		refuse("invalid-value", "An id starts with a letter, and has only lower-case letters, digits and -.");
	requireUnique(draft, path[0] as string, "id", id);
	draft.set([...path, "id"], id);
	if (path[0] !== "checks") return;
	for (const variant of mapsAt(draft.data, ["variants"]))
		for (const key of variantCheckKeys) if (variant.value[key] === from) draft.set([...variant.path, key], id);
	for (const kept of stringsAt(draft.data, ["freePlay", "keepChecks"]))
		if (kept.value === from) draft.set(kept.path, id);
}

/** The key that names the entries of a section. */
export function nameKeyOf(section: string | number | undefined): "name" | "id" | undefined {
	if (section === "checks" || section === "variants") return "id";
	return ["nodes", "switches", "regions", "parameters"].includes(section as string) ? "name" : undefined;
}

export function renameEntry(draft: Draft, path: Path, input: string, catalogue: Catalogue): void {
	const key = nameKeyOf(path[0]);
	if (key === undefined || path.length !== 2 || draft.get(path) === undefined) refuseMissing();
	const from = asText(draft.get([...path, key]));
	const isGroup = isGroupName(from) && draft.get([...path, "count"]) !== undefined;
	const name = isGroup && !isGroupName(input) ? `${input}-{n}` : input;
	if (name === from) return;
	if (key === "id") renameId(draft, path, from, name);
	else if (path[0] === "parameters") renameParameter(draft, path, from, name);
	else if (isGroupName(name) && draft.get([...path, "count"]) === undefined)
		refuse("invalid-value", "Only a group has {n} in its name. Set the number of nodes first.");
	else renameVertex(draft, path, name, catalogue);
}
