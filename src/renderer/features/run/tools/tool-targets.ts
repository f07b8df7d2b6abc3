/** The order in which the keyboard steps through the targets of a tool. Pure. */
import type { Plan } from "../../../../shared/plan/plan.ts";
import { repairsAt, singleFaults, targetOfFault } from "../actions/repairs.ts";
import { groupsOf, isSameTarget } from "../actions/targets.ts";
import type { DrawnTarget, Tool } from "../state/commands/tool.ts";
import type { ToolContext } from "./tool-effect.ts";

/** The links of one node follow each other, as far as possible. */
function linksInOrder({ links }: Plan): readonly DrawnTarget[] {
	return links
		.map(({ a, b }, link) => ({ link, first: Math.min(a, b), second: Math.max(a, b) }))
		.sort((one, other) => one.first - other.first || one.second - other.second)
		.map(({ link }) => ({ kind: "link", link }));
}

export function targetsOf(tool: Tool, context: ToolContext): readonly DrawnTarget[] {
	const groups = groupsOf(context.plan).map((group): DrawnTarget => ({ kind: "group", group }));
	if (tool.kind === "repair") {
		const targets = singleFaults(context).map(targetOfFault);
		const broken = groups.filter((group) => repairsAt(group, context).length > 0);
		return [...new Map(targets.map((target) => [JSON.stringify(target), target])).values(), ...broken];
	}
	const nodes = context.plan.nodes.map((_, node): DrawnTarget => ({ kind: "node", node }));
	if (tool.kind === "clock") return nodes;
	if (tool.kind !== "action" || tool.target === "node") return [...nodes, ...groups];
	return [...linksInOrder(context.plan), ...groups];
}

export interface TargetStep {
	readonly from: DrawnTarget | null;
	/** 0 stays on `from`, if that is one of the targets. */
	readonly step: -1 | 0 | 1;
}

/** Wraps around. From a node that is no target itself, it begins at one of the node's links. */
export function stepTarget(
	targets: readonly DrawnTarget[],
	{ from, step }: TargetStep,
	plan: Plan,
): DrawnTarget | undefined {
	const index = targets.findIndex((target) => isSameTarget(target, from));
	if (index >= 0) return targets.at((index + step) % targets.length);
	const isLinkOfNode = (target: DrawnTarget): boolean => {
		const link = target.kind === "link" ? plan.links[target.link] : undefined;
		return from?.kind === "node" && (link?.a === from.node || link?.b === from.node);
	};
	return targets.find(isLinkOfNode) ?? targets.at(step < 0 ? -1 : 0);
}
