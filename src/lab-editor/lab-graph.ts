/**
 * Expands a lab's groups, regions and link patterns with every parameter at its default. Unlike the compiler it accepts
 * any data, because a lab under construction has unlinked nodes and invalid values. Pure.
 */
import type { PlainValue } from "../shared/codec.ts";
import { groupNumbers } from "../shared/lab/group-numbers.ts";
import { referencePattern } from "../shared/lab/parameters.ts";
import type { Path } from "../shared/lab/problems.ts";
import { entriesMax } from "../shared/lab/schema.ts";
import { nodesMax } from "../shared/plan/plan.ts";
import { globMatches } from "../shared/plan/plan-index.ts";
import type { OutlineEdge, OutlineVertex, Point } from "./model.ts";
import { asList, asMap, asText, type Located, mapsAt, type RawMap, rawAt, stringsAt } from "./raw-data.ts";
import { reachabilityOf } from "./reachability.ts";

export interface Vertex extends Omit<OutlineVertex, "entry"> {
	/** The entry's path; the members of a group share one array. */
	readonly path: Path;
	/** The entry's name, such as `web-{n}`. */
	readonly template: string;
	/** What `{n}` stands for; 1 outside a group. */
	readonly number: number;
	readonly services: readonly string[];
}

export interface Edge extends Omit<OutlineEdge, "entry"> {
	readonly path: Path;
}

export interface LabGraph {
	/** Nodes, then regions, then switches, as in a plan. */
	readonly vertices: readonly Vertex[];
	readonly edges: readonly Edge[];
	vertex(name: string): Vertex | undefined;
	edge(a: string, b: string): Edge | undefined;
	/** A scalar as text, with parameters at their defaults. */
	resolve(value: PlainValue | undefined): string;
	/** The scalar at `path`, resolved. */
	textAt(path: Path): string;
	/** The vertices of the link end at `path`. */
	endAt(path: Path): readonly Vertex[];
}

/** Bounds the work for a file whose patterns match too many pairs. */
const pairsMax = 50_000;

export const isGroupName = (template: string): boolean => template.includes("{n}");
export const pairKey = (a: string, b: string): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

/** The vertices that a name, a pattern or a `@region` selects. */
export function matching(vertices: readonly Vertex[], target: string): readonly Vertex[] {
	if (target.startsWith("@"))
		return vertices.filter(({ kind, region }) => kind === "node" && region === target.slice(1));
	return vertices.filter(({ name }) => globMatches(target, name));
}

export function toPoint(value: PlainValue | undefined): Point | undefined {
	const [x, y] = asList(value);
	return typeof x === "number" && typeof y === "number" ? [x, y] : undefined;
}

function memberPosition(entry: RawMap, index: number, count: number): Point | undefined {
	const from = toPoint(asMap(entry.positions).from);
	const to = toPoint(asMap(entry.positions).to);
	if (from === undefined || to === undefined) return toPoint(entry.position);
	const fraction = count === 1 ? 0.5 : index / (count - 1);
	return [from[0] + (to[0] - from[0]) * fraction, from[1] + (to[1] - from[1]) * fraction];
}

function readVertices(data: PlainValue, resolve: LabGraph["resolve"]): ReadonlyMap<string, Vertex> {
	const vertices = new Map<string, Vertex>();
	const add = (kind: Vertex["kind"], { value, path }: Located<RawMap>, limit: number): void => {
		const template = resolve(value.name);
		const count = isGroupName(template)
			? Math.min(nodesMax, Math.max(1, Math.floor(Number(resolve(value.count))) || 1))
			: 1;
		const members = new Map(
			asList(isGroupName(template) ? value.members : undefined).map((member) => [
				Number(resolve(asMap(member).number)),
				asMap(member),
			]),
		);
		const skipped = asList(value.skip).map((number) => Number(resolve(number)));
		const role = kind === "node" ? resolve(value.role) || "node" : kind;
		const services = asList(value.services).map((entry) => resolve(asMap(entry).service));
		for (const [index, number] of groupNumbers(Math.min(count, limit - vertices.size), skipped).entries()) {
			const name = template.replace("{n}", String(number));
			const own = members.get(number) ?? {};
			const region =
				kind === "region" ? template : resolve(own.region === undefined ? value.region : own.region) || undefined;
			const ownPosition = toPoint(own.position);
			const position = ownPosition ?? memberPosition(value, index, count);
			if (name !== "" && !vertices.has(name))
				vertices.set(name, {
					name,
					kind,
					role,
					region,
					position,
					...(index >= count - Number(resolve(value.spare)) && { isSpare: true }),
					hasGroupPosition: isGroupName(template) && position !== ownPosition,
					path,
					template,
					number,
					services,
				});
		}
	};
	const verticesMax = nodesMax + entriesMax.regions + entriesMax.switches;
	for (const entry of mapsAt(data, ["nodes"])) add("node", entry, nodesMax);
	for (const entry of mapsAt(data, ["regions"])) add("region", entry, verticesMax);
	for (const entry of mapsAt(data, ["switches"])) add("switch", entry, verticesMax);
	return vertices;
}

function readEdges(
	data: PlainValue,
	{ vertices, vertex, resolve, endAt }: Omit<LabGraph, "edges" | "edge">,
): ReadonlyMap<string, Edge> {
	const edges = new Map<string, Edge>();
	const entryOf = ({ path }: Vertex): RawMap => asMap(asList(asMap(data)[path[0] as string])[path[1] as number]);
	for (const node of vertices) {
		const region = node.kind === "node" ? vertex(node.region ?? "") : undefined;
		const own = asList(entryOf(node).members).find((member) => asMap(member).number === node.number);
		const ownLatency = asMap(own).region === undefined ? entryOf(node).latency : undefined;
		const latency = region?.kind === "region" ? resolve(ownLatency ?? entryOf(region).latency) : "";
		if (region !== undefined && latency !== "")
			edges.set(pairKey(node.name, region.name), {
				between: [node.name, region.name],
				latency,
				latencyBack: latency,
				path: region.path,
			});
	}
	let pairCount = 0;
	for (const { value, path } of mapsAt(data, ["links"])) {
		const latency = resolve(asMap(value.forward).latency ?? value.latency);
		const latencyBack = resolve(asMap(value.backward).latency ?? value.latency);
		const secondEnd = endAt([...path, "between", 1]);
		for (const { name: a } of endAt([...path, "between", 0])) {
			for (const { name: b } of secondEnd) {
				if (++pairCount > pairsMax) return edges;
				if (a !== b && !edges.has(pairKey(a, b)))
					edges.set(pairKey(a, b), { between: [a, b], latency, latencyBack, path });
			}
		}
	}
	return edges;
}

/** @param values replace the defaults of parameters */
export function readGraph(data: PlainValue, values: RawMap = {}): LabGraph {
	const defaults = new Map(
		mapsAt(data, ["parameters"]).map(({ value }) => [
			asText(value.name),
			asText(rawAt(values, [asText(value.name)]) ?? value.default),
		]),
	);
	const resolve = (value: PlainValue | undefined): string =>
		asText(value).replace(referencePattern, (text, name: string) => defaults.get(name) ?? text);
	const byName = readVertices(data, resolve);
	const vertices = [...byName.values()];
	const endAt = (path: Path): readonly Vertex[] => [
		...new Set(stringsAt(data, path).flatMap(({ value }) => matching(vertices, resolve(value)))),
	];
	const textAt = (path: Path): string => resolve(rawAt(data, path));
	const base = { vertices, resolve, textAt, endAt, vertex: (name: string) => byName.get(name) };
	const edges = readEdges(data, base);
	return { ...base, edges: [...edges.values()], edge: (a, b) => edges.get(pairKey(a, b)) };
}

export const isAt = (vertex: Vertex, path: Path): boolean =>
	path.length === 2 && vertex.path[0] === path[0] && vertex.path[1] === path[1];

/** The vertices of the entry at `path`. */
export function membersAt({ vertices }: LabGraph, path: Path): readonly Vertex[] {
	return vertices.filter((vertex) => isAt(vertex, path));
}

/**
 * Targets that select exactly `wanted` among `vertices`: a pattern for each whole group if one fits, otherwise names.
 */
export function targetsFor(vertices: readonly Vertex[], wanted: readonly Vertex[]): readonly string[] {
	return [...Map.groupBy(wanted, ({ template }) => template)].flatMap(([template, members]) => {
		const pattern = template.replace("{n}", "*");
		return matching(vertices, pattern).length === members.length ? [pattern] : members.map(({ name }) => name);
	});
}

/** The region through which a node is linked to other nodes; the vertex itself if it has no link to a region of its own. */
export function gatewayOf(graph: LabGraph, vertex: Vertex): Vertex {
	const isLinked = vertex.kind === "node" && graph.edge(vertex.name, vertex.region ?? "")?.path[0] === "regions";
	return isLinked ? (graph.vertex(vertex.region ?? "") as Vertex) : vertex;
}

/** The nodes to which a node can send messages. Only switches and regions forward. */
export function reachableNodes(graph: LabGraph, name: string): readonly Vertex[] {
	const { canReach } = reachabilityOf(graph);
	return graph.vertices.filter(
		(vertex) => vertex.kind === "node" && vertex.name !== name && canReach(name, vertex.name),
	);
}
