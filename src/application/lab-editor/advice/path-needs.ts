/**
 * Finds the nodes to which each built-in service sends messages, from its settings and declared needs, and those to
 * which its node has no path. What a program sends is unknown. Pure.
 */

import type { PlainValue } from "../../../shared/codec.ts";
import type { NamedNode } from "../../../shared/lab/lab-context.ts";
import type { Path } from "../../../shared/lab/problems.ts";
import { appliesTo, everyNode, type Receivers } from "../../../shared/lab/service-needs.ts";
import type { Setting } from "../../../shared/lab/settings.ts";
import { globMatches } from "../../../shared/plan/plan-index.ts";
import { type LabGraph, readGraph } from "../lab-graph.ts";
import type { ServiceDescription } from "../model.ts";
import { asMap, asText, type RawMap, stringsWithin } from "../raw-data.ts";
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
	const { service, onlyBeside } = receivers;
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

export const namesNodes = ({ type }: Setting): boolean => ["node", "nodes", "servers"].includes(type.kind);

/** The nodes that a setting's names, patterns and roles select. */
function selectedBy(nodes: readonly NamedNode[], value: PlainValue | undefined): Names {
	const targets = stringsWithin(value).map((target) => target.value);
	const isSelected = ({ name, role }: NamedNode): boolean =>
		targets.some((target) => target === `role:${role}` || globMatches(target, name));
	return targets.length === 0 ? [] : nodes.filter(isSelected).map(({ name }) => name);
}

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
			const defaults = Object.fromEntries(settings.map((setting) => [setting.key, setting.default ?? null]));
			return { node, service, serviceIndex, settings, sendsTo, config: { ...defaults, ...asMap(config) } };
		}),
	);
	const byService = Map.groupBy(instances, ({ service }) => service);
	const nodesByService = new Map([...byService].map(([service, all]) => [service, all.map(({ node }) => node)]));
	const allNodes = nodes.map(({ name }) => name);
	const running = (service: string): Names => (service === everyNode ? allNodes : (nodesByService.get(service) ?? []));
	const serversOf = (service: string): Names =>
		selectedBy(nodes, byService.get(service)?.map(({ config }) => config.servers ?? null) ?? []);
	return instances.map(({ node, service, serviceIndex, settings, sendsTo, config }) => {
		const named = isJudge(service)
			? []
			: selectedBy(
					nodes,
					settings.filter(namesNodes).map(({ key }) => config[key] ?? null),
				);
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

const listedNamesMax = 3;

/** Such as "db-1, db-2 and 3 more nodes". */
export function listNames(names: Names): string {
	const parts =
		names.length > listedNamesMax
			? [...names.slice(0, listedNamesMax - 1), `${names.length - listedNamesMax + 1} more nodes`]
			: names;
	return [parts.slice(0, -1).join(", "), asText(parts.at(-1))].filter(Boolean).join(" and ");
}

export function findUnreachableReceivers({ outline, plan, services }: TrapContext): readonly Trap[] {
	const graph = readGraph(outline.data, plan.parameters);
	// The graph of a lab with a huge number of links is incomplete.
	if (graph.edges.length !== plan.links.length) return [];
	return findMissingPaths(graph, findPathNeeds(plan.nodes, services)).map(({ path, service, node, unreachable }) => ({
		path,
		message:
			`${node} cannot reach ${listNames(unreachable)}, so the messages that its service ${service} sends there are lost. ` +
			"Link the nodes directly or through a switch; other nodes do not forward messages",
		cause: { code: "receiver-unreachable", node },
	}));
}
