/** Keeps the dependencies of a web server in step with the caches, databases, queues and backends on the plan. Pure. */
import type { Path } from "../../shared/lab/problems.ts";
import { selectsNode } from "../../shared/plan/plan-index.ts";
import { type LabGraph, membersAt, targetsFor, type Vertex } from "../lab-graph.ts";
import { backendRole } from "../palette/palette.ts";
import { stringsAt } from "../raw-data.ts";
import { reachabilityOf } from "../reachability.ts";
import type { Draft } from "./draft.ts";
import { toEnd } from "./link-edits.ts";

type Pair = readonly [Vertex, Vertex];

export const isNewlyLinked = (graph: LabGraph, before: LabGraph, [a, b]: Pair): boolean =>
	graph.edge(a.name, b.name) !== undefined && before.edge(a.name, b.name) === undefined;

/** Also through switches and regions. */
export const isNewlyReached = (graph: LabGraph, before: LabGraph, [a, b]: Pair): boolean =>
	reachabilityOf(graph).canReach(a.name, b.name) && !reachabilityOf(before).canReach(a.name, b.name);

/** Of two backends, the one that was in use calls the other, or else the earlier one. */
function isCalledBy(backend: Vertex, caller: Vertex, before: LabGraph): boolean {
	if (backend.role !== backendRole || !backend.services.includes("web-server")) return false;
	if (caller.role !== backendRole) return true;
	const wasLinked = ({ name }: Vertex): boolean => before.edges.some(({ between }) => between.includes(name));
	if (wasLinked(caller) !== wasLinked(backend)) return wasLinked(caller);
	return Number(caller.path[1]) < Number(backend.path[1]);
}

/** @param configPath of the service `web-server` on `node` */
export function addNewDependencies(draft: Draft, node: Vertex, configPath: Path, before: LabGraph): void {
	const { graph } = draft;
	const listed = (key: string): readonly string[] =>
		stringsAt(draft.data, [...configPath, key]).map(({ value }) => value);
	const addGroup = (key: string, other: Vertex, known: readonly string[]): void => {
		if (known.some((target) => selectsNode(graph.resolve(target), other))) return;
		const group = targetsFor(graph.vertices, membersAt(graph, other.path));
		draft.set([...configPath, key], toEnd([...listed(key), ...group]));
	};
	// The link may be for another service of the node. An echo only answers a monitor.
	if (node.services.some((service) => service !== "web-server" && service !== "echo")) return;
	const members = membersAt(graph, node.path);
	const fronts = graph.vertices.filter(({ role, services }) => role !== backendRole && services.includes("web-server"));
	for (const other of graph.vertices) {
		if (other.template === node.template) continue;
		const isLinked = members.some((member) => isNewlyLinked(graph, before, [member, other]));
		if (!isLinked && !members.some((member) => isNewlyReached(graph, before, [member, other]))) continue;
		// Backends that share a switch with the web servers serve these, not each other.
		const isSibling =
			!isLinked &&
			node.role === backendRole &&
			fronts.some(({ name }) => reachabilityOf(graph).canReach(name, other.name));
		const runs = (service: string): boolean => other.services.includes(service);
		const hasNoDatabase = (draft.get([...configPath, "database"]) ?? "none") === "none";
		if ((runs("cache") || runs("db-server")) && hasNoDatabase) draft.set([...configPath, "database"], "primary");
		if (runs("cache")) addGroup("cache", other, listed("cache"));
		if (runs("queue") && draft.get([...configPath, "queue"]) === undefined)
			draft.set([...configPath, "queue"], other.name);
		if (!isSibling && isCalledBy(other, node, before))
			addGroup("calls", other, [...listed("calls"), ...listed("optionalCalls")]);
	}
}

/** A server works without any of its dependencies, so a setting that names only removed nodes is cleared. */
export function dropRemovedDependencies(draft: Draft, configPath: Path, before: LabGraph): void {
	const { graph } = draft;
	const selects = ({ vertices, resolve }: LabGraph, key: string): boolean =>
		stringsAt(draft.data, [...configPath, key]).some(({ value }) =>
			vertices.some((vertex) => selectsNode(resolve(value), vertex)),
		);
	for (const key of ["calls", "optionalCalls", "cache", "queue"])
		if (selects(before, key) && !selects(graph, key)) draft.remove([...configPath, key]);
	const hasDatabase = ({ vertices }: LabGraph): boolean =>
		vertices.some(({ services }) => services.includes("db-server"));
	// A cache needs a database, so the next step then offers a new one.
	if (hasDatabase(before) && !hasDatabase(graph) && draft.get([...configPath, "cache"]) === undefined)
		draft.remove([...configPath, "database"]);
}
