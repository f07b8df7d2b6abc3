/** Finds the nodes and links of a lab that no request will reach while nothing fails, and says why. Pure. */
import type { NamedNode } from "../../shared/lab/lab-context.ts";
import { listNames } from "../../shared/lab/service-calls.ts";
import { Routing } from "../../shared/network/routing.ts";
import { tryParseDurationUs } from "../../shared/units.ts";
import { type Edge, type LabGraph, pairKey, readGraph } from "../lab-graph.ts";
import type { Catalogue, Outline } from "../model.ts";
import { componentsOf, reachabilityOf } from "../reachability.ts";
import { serviceNodeOf } from "./next-steps.ts";
import { addresses, followRequests, hasOnlyReaders, type RequestFlow, runs } from "./request-flow.ts";

export type IdleCause =
	/** No service of one end can use a service of the other. */
	| "mismatch"
	/** The ends could work together, but no setting says so. */
	| "not-configured"
	/** The nodes that would send get no request themselves. */
	| "idle-sender"
	| "no-path"
	| "faster-path"
	| "dead-end";

export interface IdleReason {
	readonly cause: IdleCause;
	/** For students. */
	readonly text: string;
}

export interface IdleParts {
	ofNode(name: string): IdleReason | undefined;
	ofLink(a: string, b: string): IdleReason | undefined;
}

interface Lab {
	readonly graph: LabGraph;
	readonly catalogue: Catalogue;
	readonly nodes: ReadonlyMap<string, NamedNode>;
	readonly flow: RequestFlow;
}

const raftAdvice = "Web servers cannot use a Raft database. Use the part “Database” instead.";

/** The links on the routes of the requests and of their replies. */
function findUsedLinks({ graph, flow, nodes }: Lab): ReadonlySet<Edge> {
	const indices = new Map(graph.vertices.map(({ name }, index) => [name, index]));
	const directions = graph.edges.flatMap((edge) => {
		const [a, b] = edge.between.map((name) => indices.get(name)) as [number, number];
		return [
			{ edge, from: a, to: b, floorUs: tryParseDurationUs(edge.latency) || 1, isRoutable: true },
			{ edge, from: b, to: a, floorUs: tryParseDurationUs(edge.latencyBack) || 1, isRoutable: true },
		];
	});
	const routing = new Routing(directions, nodes.size, indices.size);
	const isUsed = new Uint8Array(directions.length);
	const walk = (from: number, to: number): void => {
		for (let vertex = from; vertex !== to;) {
			const index = routing.nextEdge(vertex, to);
			isUsed[index] = 1;
			vertex = directions[index]?.to ?? to;
		}
	};
	for (const { node, receivers } of flow.senders) {
		const from = indices.get(node) as number;
		for (const receiver of receivers) {
			walk(from, indices.get(receiver) as number);
			walk(indices.get(receiver) as number, from);
		}
	}
	return new Set(directions.filter((_, index) => isUsed[index] === 1).map(({ edge }) => edge));
}

function canUse({ catalogue }: Lab, sender: NamedNode, receiver: NamedNode): boolean {
	const declared = (node: NamedNode): Catalogue => catalogue.filter(({ name }) => runs(node, name));
	return declared(sender).some((own) => declared(receiver).some((other) => addresses(own, other)));
}

const names = (needs: RequestFlow["needs"], from: string, to: string): boolean =>
	needs.some(({ node, receivers }) => node === from && receivers.includes(to));

function explainPair(lab: Lab, [a, b]: readonly [string, string]): IdleReason {
	const { flow, nodes } = lab;
	const [first, second] = [nodes.get(a), nodes.get(b)] as [NamedNode, NamedNode];
	const directions = [
		[first, second],
		[second, first],
	] as const;
	if (names(flow.senders, a, b) || names(flow.senders, b, a)) return fasterPath;
	const [sender, receiver] = directions.find(([from, to]) => names(flow.needs, from.name, to.name)) ?? [];
	if (sender !== undefined && receiver !== undefined) {
		if (runs(receiver, "queue") && flow.reached.has(sender.name) && hasOnlyReaders([...nodes.values()]))
			return {
				cause: "not-configured",
				text: `Only a POST goes to ${receiver.name}. Lower the visitors’ “Share of GET requests”.`,
			};
		return { cause: "idle-sender", text: `${sender.name} gets no requests, so it sends none to ${receiver.name}.` };
	}
	// Of a balancer and a server, each could call the other, but the balancer is meant.
	const [user, used] =
		directions
			.filter(([from, to]) => canUse(lab, from, to))
			.toSorted(([x], [y]) => Number(runs(x, "web-server")) - Number(runs(y, "web-server")))[0] ?? [];
	if (user !== undefined && used !== undefined)
		return { cause: "not-configured", text: `The settings of ${user.name} do not tell it to use ${used.name}.` };
	const isRaft = directions.some(([from, to]) => runs(from, "web-server") && runs(to, "store"));
	return {
		cause: "mismatch",
		text: `${a} and ${b} cannot work together. ${isRaft ? raftAdvice : "Neither can use the other."}`,
	};
}

const fasterPath: IdleReason = {
	cause: "faster-path",
	text: "Messages take another path, which is at least as fast. They use this link only if that path fails.",
};

/** For a link with a switch or a region at one end. */
function explainTrunk({ graph, flow, nodes }: Lab, edge: Edge): IdleReason {
	const others = graph.edges.filter((other) => other !== edge).map(({ between }) => between);
	const networkOf = componentsOf(others.filter((ends) => ends.every((end) => !nodes.has(end))));
	const [left, right] = edge.between.map((end) => {
		const isBehind = (vertex: string): boolean => !nodes.has(vertex) && networkOf(vertex) === networkOf(end);
		return new Set(nodes.has(end) ? [end] : others.flatMap((ends) => (ends.some(isBehind) ? ends : [])));
	}) as [Set<string>, Set<string>];
	const isAcross = (a: string, b: string): boolean =>
		a !== b && ((left.has(a) && right.has(b)) || (left.has(b) && right.has(a)));
	if (flow.senders.some(({ node, receivers }) => receivers.some((receiver) => isAcross(node, receiver))))
		return fasterPath;
	return { cause: "dead-end", text: "No node on one side of this link sends requests to a node on the other side." };
}

function explainNode(lab: Lab, name: string): IdleReason {
	const { graph, flow, nodes } = lab;
	const { canReach } = reachabilityOf(graph);
	const services = nodes.get(name)?.services ?? [];
	// The members of a cluster name each other.
	const isPeer = (service: string): boolean =>
		services.some((own) => own.service === service && service !== "web-server");
	const callers = flow.needs
		.filter(({ service, receivers }) => !isPeer(service) && service !== "db-monitor" && receivers.includes(name))
		.map(({ node }) => node);
	const cutOff = callers.filter((caller) => !canReach(caller, name));
	if (cutOff.length > 0) return { cause: "no-path", text: `There is no path from ${listNames(cutOff)} to ${name}.` };
	if (callers[0] !== undefined) return explainPair(lab, [callers[0], name]);
	// A web server is the most likely user.
	const reasons = [...nodes.values()]
		.filter((other) => flow.reached.has(other.name) && canReach(other.name, name))
		.sort((a, b) => Number(runs(b, "web-server")) - Number(runs(a, "web-server")))
		.map((other) => explainPair(lab, [other.name, name]));
	return (
		reasons.find(({ cause }) => cause === "not-configured") ??
		reasons[0] ?? { cause: "not-configured", text: `No node sends requests to ${name}.` }
	);
}

function analyse(outline: Outline, catalogue: Catalogue): IdleParts {
	const graph = readGraph(outline.data);
	const list = graph.vertices.filter(({ kind }) => kind === "node").map((node) => serviceNodeOf(outline, graph, node));
	const nodes = new Map(list.map((node) => [node.name, node]));
	const flow = followRequests(list, catalogue, reachabilityOf(graph).canReach);
	const lab: Lab = { graph, catalogue, nodes, flow };
	const linked = new Set(graph.edges.flatMap(({ between }) => between));
	const used = findUsedLinks(lab);
	const reasons = new Map<string, IdleReason>();
	// A lab without a client is unfinished, so only parts that can never work together are marked in it.
	const explain = (key: string, find: () => IdleReason): IdleReason | undefined => {
		const reason = reasons.get(key) ?? find();
		reasons.set(key, reason);
		return flow.hasSource || reason.cause === "mismatch" ? reason : undefined;
	};
	const ofNode = (name: string): IdleReason | undefined =>
		nodes.has(name) && linked.has(name) && !flow.reached.has(name)
			? explain(name, () => explainNode(lab, name))
			: undefined;
	return {
		ofNode,
		ofLink(a, b) {
			const edge = graph.edge(a, b);
			if (edge === undefined || used.has(edge)) return undefined;
			return explain(pairKey(a, b), () =>
				nodes.has(a) && nodes.has(b)
					? explainPair(lab, edge.between)
					: (ofNode(a) ?? ofNode(b) ?? explainTrunk(lab, edge)),
			);
		},
	};
}

const cache = new WeakMap<Outline, IdleParts>();

/** Parameters have their default values. A node without links is only unfinished. */
export function findIdleParts(outline: Outline, catalogue: Catalogue): IdleParts {
	const parts = cache.get(outline) ?? analyse(outline, catalogue);
	cache.set(outline, parts);
	return parts;
}
