/**
 * Follows a lab's requests from the services that send on their own, through those that only work on request. It
 * assumes that nothing fails. Pure.
 */
import type { NamedNode } from "../../shared/lab/lab-context.ts";
import { isProgramReference } from "../../shared/lab/program-references.ts";
import { everyNode } from "../../shared/lab/service-needs.ts";
import { programService } from "../../shared/program/program.ts";
import type { Catalogue, ServiceDescription } from "../model.ts";
import { asMap } from "../raw-data.ts";
import { findPathNeeds, type PathNeed } from "./path-needs.ts";

type Declaration = Pick<ServiceDescription, "name" | "settings" | "needs">;

export interface RequestFlow {
	/** False while the lab has no client. */
	readonly hasSource: boolean;
	/** The nodes that send or get requests. */
	readonly reached: ReadonlySet<string>;
	/** The services that send, each with the receivers that get its messages. */
	readonly senders: readonly PathNeed[];
	/** All services, with the receivers that their settings give them. */
	readonly needs: readonly PathNeed[];
}

const isProgram = (service: string): boolean => service === programService || isProgramReference(service);

export const runs = ({ services }: NamedNode, wanted: string): boolean =>
	services.some(({ service }) => service === wanted);

/** Whether the sender's messages to a node can be meant for this service of it. */
export function addresses({ needs: sender = {} }: Declaration, { name, needs: receiver = {} }: Declaration): boolean {
	const { sendsTo = [], calls = [] } = sender;
	return (
		sendsTo.some(({ service, orElse }) => [service, orElse].includes(name) || service === everyNode) ||
		calls.some(({ message }) => receiver.answers?.some((answer) => answer.message === message))
	);
}

/** Only a POST makes a web server append to its queue. */
export function hasOnlyReaders(nodes: readonly NamedNode[]): boolean {
	const crowds = nodes.flatMap(({ services }) => services.filter(({ service }) => service === "crowd"));
	return (
		crowds.length > 0 && crowds.every(({ config }) => ["1", "100%"].includes(`${asMap(config).idempotentRatio ?? 1}`))
	);
}

/** @param canReach whether there is a path between two nodes */
export function followRequests(
	nodes: readonly NamedNode[],
	catalogue: Catalogue | readonly Declaration[],
	canReach: (from: string, to: string) => boolean = () => true,
): RequestFlow {
	const declarations = new Map(catalogue.map((declaration) => [declaration.name, declaration]));
	const declared = (name: string): Declaration => declarations.get(name) ?? { name };
	const needs = findPathNeeds(nodes, catalogue);
	const byNode = Map.groupBy(needs, ({ node }) => node);
	const allNames = nodes.map(({ name }) => name);
	const queues = nodes.filter((node) => runs(node, "queue")).map(({ name }) => name);
	const idleQueues = hasOnlyReaders(nodes) ? queues : [];
	// A worker always asks its queue, but does nothing else until that has a message.
	const workers = needs.filter(({ service }) => service === "queue-worker");
	const senders = workers.map((need): PathNeed => {
		return { ...need, receivers: need.receivers.filter((name) => queues.includes(name) && canReach(need.node, name)) };
	});
	const active = new Set(needs.filter((need) => !declared(need.service).needs?.isPassive && !workers.includes(need)));
	const hasSource = active.size + workers.length > 0;
	// The loop also visits the services that it adds.
	for (const need of active) {
		const sender = declared(need.service);
		// What a program sends is unknown.
		const receivers = (isProgram(need.service) ? allNames : need.receivers).filter(
			(name) => canReach(need.node, name) && !(need.service === "web-server" && idleQueues.includes(name)),
		);
		senders.push({ ...need, receivers });
		for (const other of receivers.flatMap((name) => byNode.get(name) ?? []))
			if (!active.has(other) && (sender.needs?.calls === undefined || addresses(sender, declared(other.service))))
				active.add(other);
		if (need.service !== "queue") continue;
		for (const worker of workers)
			if (worker.receivers.includes(need.node) && canReach(worker.node, need.node)) active.add(worker);
	}
	const reached = new Set<string>();
	for (const { node, receivers } of senders) for (const name of [node, ...receivers]) reached.add(name);
	return { hasSource, reached, senders, needs };
}
