/**
 * Finds the nodes to which each built-in service sends messages, from its settings and declared needs, and those to
 * which its node has no path. What a program sends is unknown. Pure.
 */

import type { NamedNode } from "../../shared/lab/lab-context.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { findCalls, listNames, namedNodes, withDefaults } from "../../shared/lab/service-calls.ts";
import { appliesTo, everyNode, providerOf, type Receivers } from "../../shared/lab/service-needs.ts";
import { type LabGraph, readGraph } from "../lab-graph.ts";
import type { ServiceDescription } from "../model.ts";
import type { RawMap } from "../raw-data.ts";
import { reachabilityOf } from "../reachability.ts";
import type { Trap, TrapContext } from "./traps.ts";

type Declarations = readonly Pick<ServiceDescription, "name" | "settings" | "needs">[];
type Names = readonly string[];

interface Sender {
	readonly node: string;
	readonly service: string;
	/** With the declared defaults. */
	readonly config: RawMap;
}

interface Lab {
	/** The nodes that run a service, in the lab's order. */
	running(service: string): Names;
	/** The nodes that the `servers` setting of every instance of a service selects. */
	serversOf(service: string): Names;
}

function findReceivers(receivers: Receivers, sender: Sender, { running, serversOf }: Lab): Names {
	const { onlyBeside } = receivers;
	const service = providerOf(receivers, (name) => running(name).length > 0);
	if (!appliesTo(receivers, sender.config) || (onlyBeside !== undefined && running(onlyBeside).length === 0)) return [];
	const all = running(service);
	switch (receivers.nodes ?? "all") {
		case "all":
			return all;
		case "first":
			return all.slice(0, 1);
		case "next": {
			const next = (all.indexOf(sender.node) + 1) % all.length;
			return all.slice(next, next + 1);
		}
		case "own":
			return all.filter((_, index) => running(sender.service)[index] === sender.node);
		case "servers":
			return serversOf(service);
	}
}

/** A judge only reads the facts of the nodes that it names. */
const isJudge = (service: string): boolean => service.endsWith("-judge");

/** The receivers of one service on one node. */
export interface PathNeed {
	readonly node: string;
	readonly service: string;
	/** Index into the node's services. */
	readonly serviceIndex: number;
	readonly receivers: Names;
}

export function findPathNeeds(nodes: readonly NamedNode[], declarations: Declarations): readonly PathNeed[] {
	const declarationsByName = new Map(declarations.map((declaration) => [declaration.name, declaration]));
	const instances = nodes.flatMap(({ name: node, services }) =>
		services.map(({ service, config }, serviceIndex) => {
			const { settings = [], needs: { sendsTo = [] } = {} } = declarationsByName.get(service) ?? {};
			return { node, service, serviceIndex, settings, sendsTo, config: withDefaults(settings, config) };
		}),
	);
	const byService = Map.groupBy(instances, ({ service }) => service);
	const nodesByService = new Map([...byService].map(([service, all]) => [service, all.map(({ node }) => node)]));
	const allNodes = nodes.map(({ name }) => name);
	const running = (service: string): Names => (service === everyNode ? allNodes : (nodesByService.get(service) ?? []));
	const namedBy = ({ node, settings, config }: (typeof instances)[number]): Names =>
		namedNodes(nodes, node, settings, config).map(({ name }) => name);
	const serversOf = (service: string): Names => [...new Set(byService.get(service)?.flatMap(namedBy))];
	return instances.map((instance) => {
		const { node, service, serviceIndex, sendsTo, config } = instance;
		const named = isJudge(service) ? [] : namedBy(instance);
		const found = ([] as Names).concat(
			...sendsTo.map((receivers) => findReceivers(receivers, { node, service, config }, { running, serversOf })),
		);
		return { node, service, serviceIndex, receivers: named.length === 0 ? found : [...named, ...found] };
	});
}

/** The missing paths of one service of an entry. */
export interface MissingPaths {
	/** The name of the service in the file. */
	readonly path: Path;
	readonly service: string;
	/** The first node that lacks a path, and the receivers that it cannot reach. */
	readonly node: string;
	readonly unreachable: Names;
	/** The entry's nodes that need the same receivers, and these receivers. */
	readonly senders: Names;
	readonly receivers: Names;
}

export function findMissingPaths(graph: LabGraph, needs: readonly PathNeed[]): readonly MissingPaths[] {
	const { canReach, isComplete } = reachabilityOf(graph);
	if (isComplete) return [];
	const entryOf = (node: string): Path => graph.vertex(node)?.path ?? ["nodes"];
	const byEntry = Map.groupBy(needs, ({ node, serviceIndex }) => `${entryOf(node)} ${serviceIndex}`);
	return [...byEntry.values()].flatMap((group) => {
		const need = group.find(({ node, receivers }) => receivers.some((receiver) => !canReach(node, receiver)));
		if (need === undefined) return [];
		const { node, service, serviceIndex } = need;
		const unreachable = [...new Set(need.receivers.filter((receiver) => !canReach(node, receiver)))];
		// Whole groups keep a link right when their size changes.
		const entries = new Set(unreachable.map(entryOf));
		const receivers = [...new Set(need.receivers)].filter((receiver) => entries.has(entryOf(receiver)));
		const key = need.receivers.join();
		const senders = group.filter((other) => other.receivers.join() === key).map((other) => other.node);
		return [
			{ path: [...entryOf(node), "services", serviceIndex, "service"], service, node, unreachable, senders, receivers },
		];
	});
}

export function findUnreachableReceivers({ outline, plan, services }: TrapContext): readonly Trap[] {
	const graph = readGraph(outline.data, plan.parameters);
	// The graph of a lab with a huge number of links is incomplete.
	if (graph.edges.length !== plan.links.length) return [];
	// The compiler warns of these, and a link would not help.
	const unserved = findCalls(plan.nodes, services).filter((call) => call.unserved.length > 0);
	const needs = findPathNeeds(plan.nodes, services).filter(
		({ node, service }) => !unserved.some((call) => call.node === node && call.caller === service),
	);
	return findMissingPaths(graph, needs).map(({ path, service, node, unreachable }) => ({
		path,
		message:
			`${node} cannot reach ${listNames(unreachable)}, so the messages that its service ${service} sends there are lost. ` +
			"Link the nodes directly or through a switch; other nodes do not forward messages",
		cause: { code: "receiver-unreachable", node },
	}));
}
