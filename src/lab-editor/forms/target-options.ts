/** The nodes, groups and regions that a list of nodes in a form offers. Pure. */
import type { Path } from "../../shared/lab/problems.ts";
import { isGroupName } from "../lab-graph.ts";
import type { Catalogue, Outline, OutlineVertex } from "../model.ts";
import { rawAt } from "../raw-data.ts";

/** Where the list is used; each place accepts other kinds of targets. */
export type TargetScope = "nodes" | "servers" | "check" | "link";

export type NodeTest = (node: OutlineVertex) => boolean;

/** Whether a node can answer what the service sends to the nodes of its setting at `path`. True if that is unknown. */
export function canAnswerSetting({ data }: Outline, path: Path, catalogue: Catalogue): NodeTest {
	const caller = path.at(-2) === "config" ? rawAt(data, [...path.slice(0, -2), "service"]) : undefined;
	const { calls = [], sendsTo = [] } = catalogue.find(({ name }) => name === caller)?.needs ?? {};
	const messages = calls
		.filter(({ service, settings }) => service === undefined && (settings?.includes(String(path.at(-1))) ?? true))
		.map(({ message }) => message);
	// A setting of a service that sends to only one other selects among the nodes of that one.
	const answering = catalogue.filter(({ name, needs }) =>
		messages.length > 0
			? needs?.answers?.some(({ message }) => messages.includes(message))
			: sendsTo.length === 1 && sendsTo[0]?.service === name,
	);
	if (answering.length === 0) return () => true;
	return ({ entry }) => entry.services.some(({ service }) => answering.some(({ name }) => name === service));
}

/** Patterns such as `web-*` first, then `@regions`, then names. */
export function targetOptions(
	{ vertices }: Outline,
	scope: TargetScope,
	isOffered: NodeTest = () => true,
): readonly string[] {
	const nodes = vertices.filter((vertex) => vertex.kind === "node" && isOffered(vertex));
	const names = (scope === "link" ? vertices : nodes).map(({ name }) => name);
	const patterns = nodes.flatMap(({ entry }) => (isGroupName(entry.label) ? [entry.label.replace("{n}", "*")] : []));
	const regions = nodes.flatMap(({ region }) => (region === undefined ? [] : [`@${region}`]));
	const hasRegions = scope === "check" || scope === "link";
	return [...new Set([...(scope === "nodes" ? [] : patterns), ...(hasRegions ? regions : []), ...names])];
}
