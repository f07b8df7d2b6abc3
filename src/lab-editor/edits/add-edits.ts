/**
 * Adds parts, services, parameters, checks and commands, with defaults that work. Each function returns the new entry's
 * path. Pure.
 */

import type { PlainValue } from "../../shared/codec.ts";
import { writtenTimeUs } from "../../shared/command/written-line.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { matching, membersAt, type Vertex } from "../lab-graph.ts";
import type { Catalogue, LabEdit, PartKind } from "../model.ts";
import { clientByDatabase, type PalettePart, paletteParts, webServices } from "../palette/palette.ts";
import { asList, asMap, isSameValue, mapsAt, type RawMap, scenarioKeyOf } from "../raw-data.ts";
import { clusterEntry } from "./cluster-members.ts";
import type { Draft } from "./draft.ts";
import { freeName } from "./free-name.ts";
import { columnAround, roundPoint } from "./node-edits.ts";
import { refuse, refuseMissing } from "./refusal.ts";
import { joinClusters } from "./wiring.ts";

type EditOf<Kind extends LabEdit["kind"]> = Extract<LabEdit, { readonly kind: Kind }>;

const groupSize = 3;

const isGroupPart = (kind: PartKind): boolean => kind === "group" || kind === "program";

function firstFree(nameOf: (number: number) => string, isTaken: (name: string) => boolean): string {
	let number = 1;
	while (isTaken(nameOf(number))) number++;
	return nameOf(number);
}

const numberedFromSecond = (stem: string) => (number: number) => (number === 1 ? stem : `${stem}-${number}`);

/** Avoids the names that a group would get if it grew, and stems whose pattern would select other nodes. */
function newName(vertices: readonly Vertex[], { kind, stem, isNumbered }: PalettePart): string {
	const stems = (number: number): string => (number === 1 ? stem : number === 2 ? "pool" : `pool${number - 1}`);
	if (isGroupPart(kind))
		return `${firstFree(stems, (candidate) => matching(vertices, `${candidate}-*`).length > 0)}-{n}`;
	const otherStems = (number: number): string => (number === 1 ? stem : `${kind}${number === 2 ? "" : number - 1}`);
	const free = firstFree(otherStems, (candidate) => vertices.some(({ template }) => template === `${candidate}-{n}`));
	return firstFree(
		isNumbered ? (number) => `${free}-${number}` : numberedFromSecond(free),
		(name) => matching(vertices, name).length > 0,
	);
}

export function addPart(draft: Draft, { part: kind, position, region }: EditOf<"addPart">, catalogue: Catalogue): Path {
	const part = paletteParts.find((candidate) => candidate.kind === kind) as PalettePart;
	const name = newName(draft.graph.vertices, part);
	const point = position === undefined ? {} : { position: roundPoint(position) };
	if (kind === "region") return draft.insert(["regions"], { name, latency: "500us", ...point });
	const location = region === undefined ? {} : { region };
	if (part.service === undefined) return draft.insert(["switches"], { name, ...location, ...point });
	const isGroup = isGroupPart(kind);
	const place = isGroup && position !== undefined ? { positions: columnAround(position, groupSize) } : point;
	const node = {
		name,
		...(isGroup ? { count: groupSize } : {}),
		role: part.role,
		...location,
		...place,
		services: [clusterEntry(draft, { service: part.service, stem: name }, catalogue) ?? { service: part.service }],
	};
	const path = draft.insert(["nodes"], node as PlainValue);
	joinClusters(draft, path, [part.service], catalogue);
	return path;
}

export function addService(draft: Draft, { path, service }: EditOf<"addService">, catalogue: Catalogue): Path {
	const node = membersAt(draft.graph, path)[0] ?? refuseMissing();
	if (node.kind !== "node") refuse("unsupported", "Only nodes run services. Select a node.");
	if (node.services.includes(service)) refuse("exists", `${node.template} already has the service ${service}.`);
	const listPath = [...path, "services"];
	const rivalIndex = webServices.includes(service)
		? node.services.findIndex((other) => webServices.includes(other))
		: -1;
	// The palette's default gives way; a service that the user has chosen or configured does not.
	if (rivalIndex >= 0 && !isSameValue(draft.get([...listPath, rivalIndex]), { service: "web-server" }))
		refuse(
			"in-use",
			`${node.template} already answers web requests with ${node.services[rivalIndex]}. Remove that service first.`,
		);
	if (rivalIndex >= 0) draft.set([...listPath, rivalIndex, "service"], service);
	const entry = clusterEntry(draft, { service, stem: node.template }, catalogue) ?? { service };
	const servicePath = rivalIndex >= 0 ? [...listPath, rivalIndex] : draft.insert(listPath, entry);
	const hasDatabase = draft.graph.vertices.some(({ services }) => services.some((name) => clientByDatabase.has(name)));
	if (service === "cart-server" && !hasDatabase) draft.set([...servicePath, "config", "carts"], "memory");
	// The default, nearest, works only in regions that are named after real places.
	if (service === "name-service") draft.set([...servicePath, "config", "choose"], "any");
	joinClusters(draft, path, [service], catalogue);
	return path;
}

export function freeKey(draft: Draft, section: string, key: string, stem: string): string {
	return freeName(stem, (name) => mapsAt(draft.data, [section]).some(({ value }) => value[key] === name));
}

export function addParameter(draft: Draft, { parameter }: EditOf<"addParameter">): Path {
	const name = freeKey(draft, "parameters", "name", "number");
	const defaults: RawMap =
		parameter?.type === undefined
			? { name, title: "Number", type: "integer", min: 1, max: 10, default: 3 }
			: { name, title: "Value" };
	return draft.insert(["parameters"], { ...defaults, ...parameter });
}

/** Without a sentence, `followCheckSentences` puts the condition into words. */
export function addCheck(draft: Draft, { expression = "dropped == 0", shows = expression }: EditOf<"addCheck">): Path {
	return draft.insert(["checks"], { id: freeKey(draft, "checks", "id", "check"), expression, shows });
}

/** The list to which commands are added so that the lab, or only its variant, runs them. */
function scenarioPath(draft: Draft, variantId: string): Path {
	if (variantId === "") return [scenarioKeyOf(asMap(draft.data))];
	const { value, path } =
		mapsAt(draft.data, ["variants"]).find((variant) => variant.value.id === variantId) ??
		refuse("not-found", `The lab has no variant ${variantId}.`);
	const replacing = scenarioKeyOf(value);
	const adding = scenarioKeyOf(value, ["addScenario", "addStory"]);
	return [...path, value[replacing] !== undefined && value[adding] === undefined ? replacing : adding];
}

/** A command goes after those with the same time, which is the order in which a run applies it. */
export function addScenario(draft: Draft, { lines, variant = "" }: EditOf<"addScenario">): Path | undefined {
	const path = scenarioPath(draft, variant);
	const timeOf = (line: PlainValue): number => writtenTimeUs(draft.graph.resolve(line)) ?? Number.POSITIVE_INFINITY;
	let added: Path | undefined;
	for (const line of lines) {
		const atUs = timeOf(line);
		added = draft.insert(path, line, asList(draft.get(path)).findLastIndex((other) => timeOf(other) <= atUs) + 1);
	}
	return added;
}
