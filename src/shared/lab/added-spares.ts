/** Adds the spares of a card to a lab's entries, for the compiler and for the editor's unvalidated data. Pure. */
import { selectsNode } from "../plan/plan-index.ts";
import { groupNumbers } from "./group-numbers.ts";

type Targets = string | readonly string[];

export interface SpareNode {
	readonly name: string;
	readonly role?: string | undefined;
	readonly count?: number | undefined;
	readonly spare?: number | undefined;
	readonly skip?: readonly number[] | undefined;
	readonly services?: readonly { readonly config?: { readonly [key: string]: unknown } | undefined }[] | undefined;
}

export interface SpareLink {
	readonly between: readonly [Targets, Targets];
}

export interface Cluster<Node, Link> {
	readonly nodes: readonly Node[];
	readonly links: readonly Link[];
}

function namesOf({ name, count = 1, skip }: SpareNode): readonly string[] {
	return groupNumbers(count, skip).map((number) => name.replace("{n}", String(number)));
}

/** Whether the spares for `target` are copies of this entry. A single node must be named exactly. */
export function isModelOf(target: string, { name, role = "node", count }: SpareNode): boolean {
	return count === undefined ? target === name : selectsNode(target, { name: name.replace("{n}", "1"), role });
}

/** The spares of `web-2` are a group of their own, which continues the numbering: `web-3`, `web-4`. */
function groupLike<Node extends SpareNode>(model: Node, count: number, nodes: readonly Node[]): Node {
	const { position: _, ...shared } = model as Node & { readonly position?: unknown };
	const stem = `${model.name.replace(/-\d+$/, "")}-`;
	const numbers = nodes.flatMap(namesOf).map((name) => (name.startsWith(stem) ? Number(name.slice(stem.length)) : 0));
	// A model without a number counts as the first.
	const skip = [...new Set([1, ...numbers.filter((number) => Number.isInteger(number) && number > 0)])];
	return { ...(shared as Node), name: `${stem}{n}`, count, spare: count, skip };
}

/**
 * Lengthens a group, or appends a group for a single node. Links and lists of `servers` that name the model get the
 * names of the spares too, unless patterns link the spares already. Other entries keep their indices.
 */
export function addSpares<Node extends SpareNode, Link extends SpareLink>(
	{ nodes, links }: Cluster<Node, Link>,
	{ index, count }: { readonly index: number; readonly count: number },
): Cluster<Node, Link> {
	const model = nodes[index] as Node;
	const { role = "node" } = model;
	const group =
		model.count === undefined
			? groupLike(model, count, nodes)
			: { ...model, count: model.count + count, spare: (model.spare ?? 0) + count };
	const all = model.count === undefined ? [...nodes, group] : nodes.with(index, group);
	const spares = namesOf(group).slice(-count);
	const selects = (targets: Targets, name = ""): boolean =>
		[targets].flat().some((target) => selectsNode(target, { name, role }));
	const isLinked = links.some(({ between }) => between.some((end) => selects(end, spares[0])));
	if (model.count !== undefined && isLinked) return { nodes: all, links };
	const modelName = namesOf(model).at(-1);
	const widen = (targets: Targets): Targets =>
		selects(targets, modelName) && !selects(targets, spares[0]) ? [targets, spares].flat() : targets;
	const widenServers = (node: Node): Node => {
		const services = node.services?.map((service) => {
			const servers = service.config?.servers;
			const isList = [servers].flat().every((target) => typeof target === "string");
			return isList ? { ...service, config: { ...service.config, servers: widen(servers as Targets) } } : service;
		});
		return services === undefined ? node : { ...node, services };
	};
	return {
		nodes: all.map(widenServers),
		links: links.map((link) => ({ ...link, between: link.between.map(widen) })),
	};
}
