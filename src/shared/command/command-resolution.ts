/** Turns a command template into the commands for the nodes and links that it stands for. Pure. */

import type { Plan } from "../plan/plan.ts";
import { isSpare } from "../plan/spares.ts";
import type { Target } from "./addresses.ts";
import type { Command, CommandTemplate } from "./command.ts";
import { formatTarget } from "./command-format.ts";
import { linksMatching, verticesOf } from "./command-targets.ts";
import type { FactField } from "./link-properties.ts";

/** The current leader among the candidates, or null. */
export type LeaderLookup = (candidates: readonly number[]) => number | null;

/** The field's current value, or null if it has none that is a number. */
export type NumberLookup = (source: FactField) => number | null;

export function targetsOf(template: CommandTemplate): readonly Target[] {
	if ("nodes" in template) return template.nodes;
	if ("isOneWay" in template) return [template.from, template.to];
	if (template.kind === "partition") return template.groups.flat();
	return template.kind === "ask" ? [template.node] : [];
}

/** The template without the nodes that its targets skip because they are off. */
export function withoutOffNodes(template: CommandTemplate, isOff: (node: number) => boolean): CommandTemplate {
	if (!("nodes" in template)) return template;
	const narrow = ({ skipsOffNodes, ...target }: Target): Target =>
		skipsOffNodes ? { ...target, vertices: target.vertices.filter((node) => !isOff(node)) } : target;
	return { ...template, nodes: template.nodes.map(narrow) };
}

/**
 * Unless the template comes from `withoutOffNodes`, all spares count as off.
 * @returns at least one command, or the reason why there is none
 */
export function resolveTemplate(
	template: CommandTemplate,
	plan: Plan,
	findLeader: LeaderLookup,
	findNumber: NumberLookup = () => null,
): readonly Command[] | string {
	if (template.kind === "setLink" && template.source !== undefined) {
		const { source, ...setting } = template;
		const value = findNumber(source);
		if (value === null) return `the latest fact ${source.fact} is missing, or its ${source.field} is not a number`;
		return resolveTemplate({ ...setting, value }, plan, findLeader);
	}
	const narrowed = new Map<Target, Target>();
	for (const target of targetsOf(template)) {
		if (target.standing === null) continue;
		const leader = findLeader(target.vertices);
		if (leader === null) return `there is no leader among ${target.pattern}`;
		const vertices = target.vertices.filter((node) => (node === leader) === (target.standing === "leader"));
		if (vertices.length === 0) return `there are no ${formatTarget(target)}`;
		narrowed.set(target, { ...target, vertices });
	}
	const narrow = (target: Target): Target => narrowed.get(target) ?? target;
	if ("nodes" in template) {
		const switchedOn = withoutOffNodes({ ...template, nodes: template.nodes.map(narrow) }, (node) =>
			isSpare(node, plan),
		);
		return [{ ...template, nodes: verticesOf(targetsOf(switchedOn)) }];
	}
	if ("isOneWay" in template) {
		const { from, to, isOneWay, ...command } = template;
		const links = linksMatching({ from: narrow(from), to: narrow(to), isOneWay }, plan);
		return links.length === 0
			? `there is no link between ${formatTarget(from)} and ${formatTarget(to)}`
			: links.map((link) => ({ ...command, ...link }));
	}
	if (template.kind === "ask") return narrow(template.node).vertices.map((node) => ({ ...template, node }));
	return template.kind === "partition"
		? resolvePartition(template.groups.map((group) => group.map(narrow)))
		: [template];
}

/**
 * A node selected by its standing leaves the group that only names it, so `{leader of a-*} {a-*}` isolates the leader.
 */
function resolvePartition(targetGroups: readonly (readonly Target[])[]): readonly Command[] | string {
	const selected = new Set(verticesOf(targetGroups.flat().filter(({ standing }) => standing !== null)));
	const members = ({ vertices, standing }: Target): Pick<Target, "vertices"> => ({
		vertices: vertices.filter((node) => standing !== null || !selected.has(node)),
	});
	const groups = targetGroups.map((targets) => verticesOf(targets.map(members))).filter((group) => group.length > 0);
	return groups.length < 2 ? "all these nodes are in one group" : [{ kind: "partition", groups }];
}
