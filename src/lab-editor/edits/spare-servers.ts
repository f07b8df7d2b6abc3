/** Gives the servers behind a balancer spares in free play, for its tile "Add a server". Pure. */
import { isGroupName, type LabGraph, membersAt, reachableNodes, type Vertex } from "../lab-graph.ts";
import { asList } from "../raw-data.ts";
import type { Draft } from "./draft.ts";

const spareCount = 3;
const path = ["card", "spares"];

/** The spares are copies of the first web server that a balancer reaches. */
function firstServer(graph: LabGraph): Vertex | undefined {
	return graph.vertices
		.filter(({ services }) => services.includes("balancer"))
		.flatMap(({ name }) => reachableNodes(graph, name))
		.find(({ role, services }) => role === "web" && services.includes("web-server"));
}

/** Acts only if the edit has changed that server, so that spares which the user has deleted stay away. */
export function provideSpares(draft: Draft, before: LabGraph): void {
	const { graph } = draft;
	const server = firstServer(graph);
	if (server === undefined || server.name === firstServer(before)?.name) return;
	if (asList(draft.get(path)).length > 0 || membersAt(graph, server.path).some(({ isSpare }) => isSpare)) return;
	const nodes = isGroupName(server.template) ? server.template.replace("{n}", "*") : server.name;
	draft.insert(path, { nodes, count: spareCount });
}
