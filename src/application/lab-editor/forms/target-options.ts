/** The nodes, groups and regions that a list of nodes in a form offers. Pure. */
import { isGroupName } from "../lab-graph.ts";
import type { Outline } from "../model.ts";

/** Where the list is used; each place accepts other kinds of targets. */
export type TargetScope = "nodes" | "servers" | "check" | "link";

/** Patterns such as `web-*` first, then `@regions`, then names. */
export function targetOptions({ vertices }: Outline, scope: TargetScope): readonly string[] {
	const nodes = vertices.filter(({ kind }) => kind === "node");
	const names = (scope === "link" ? vertices : nodes).map(({ name }) => name);
	const patterns = nodes.flatMap(({ entry }) => (isGroupName(entry.label) ? [entry.label.replace("{n}", "*")] : []));
	const regions = nodes.flatMap(({ region }) => (region === undefined ? [] : [`@${region}`]));
	const hasRegions = scope === "check" || scope === "link";
	return [...new Set([...(scope === "nodes" ? [] : patterns), ...(hasRegions ? regions : []), ...names])];
}
