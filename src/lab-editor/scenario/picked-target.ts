/** The target of a command as the user picks it on the plan, and its conversion from and to text. Pure. */
import { selectNodes } from "../../shared/check/check-nodes.ts";
import type { Target } from "../../shared/command/addresses.ts";
import type { CommandTemplate } from "../../shared/command/command.ts";
import { formatTarget, splitTarget } from "../../shared/command/command-format.ts";
import { linksMatching, nodeName, verticesOf } from "../../shared/command/command-targets.ts";
import { isRest, restPattern } from "../../shared/command/descriptors/partition.ts";
import { unreachable } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { matching, targetsFor } from "../lab-graph.ts";
import type { Scenario } from "./scenario.ts";

/** Names of nodes, targets that the run decides, such as `leader of db-*`, and in a partition `*` for all others. */
export type Members = readonly string[];
export type LinkEnds = readonly [string, string];

export type PickedTarget =
	| { readonly kind: "nodes"; readonly members: Members }
	/** One target, which may be a pattern. */
	| { readonly kind: "node"; readonly node: string }
	| { readonly kind: "groups"; readonly groups: readonly Members[] }
	/** Each end is one target, which may be a pattern. */
	| { readonly kind: "link"; readonly ends: LinkEnds; readonly isOneWay: boolean }
	| { readonly kind: "message"; readonly sender: string; readonly sequence: number }
	| { readonly kind: "none" };

export const isStanding = (member: string): boolean => splitTarget(member).standing !== null;

function membersOf(targets: readonly Target[], plan: Plan): Members {
	const names = verticesOf(targets.filter(({ standing }) => standing === null)).map((node) => nodeName(node, plan));
	return [...new Set(targets.filter(({ standing }) => standing !== null).map(formatTarget)), ...names];
}

function groupMembersOf(targets: readonly Target[], plan: Plan): Members {
	const named = targets.filter((target) => !isRest(target));
	return [...membersOf(named, plan), ...(named.length < targets.length ? [restPattern] : [])];
}

/** Puts the names of all other nodes in the place of `*`. */
export function namedGroups(groups: readonly Members[], plan: Plan): readonly Members[] {
	const grouped = new Set(groups.flat());
	const rest = plan.nodes.flatMap(({ name }) => (grouped.has(name) ? [] : [name]));
	return groups.map((group) => group.flatMap((member) => (member === restPattern ? rest : member)));
}

export function pickedTargetOf(template: CommandTemplate, plan: Plan): PickedTarget {
	if ("nodes" in template) return { kind: "nodes", members: membersOf(template.nodes, plan) };
	if ("groups" in template)
		return { kind: "groups", groups: template.groups.map((group) => groupMembersOf(group, plan)) };
	if ("isOneWay" in template)
		return {
			kind: "link",
			ends: [formatTarget(template.from), formatTarget(template.to)],
			isOneWay: template.isOneWay,
		};
	if ("sequence" in template)
		return { kind: "message", sender: nodeName(template.from, plan), sequence: template.sequence };
	return template.kind === "ask" ? { kind: "node", node: formatTarget(template.node) } : { kind: "none" };
}

/** Whether both select the same, in whatever order. */
export function isSameTarget(a: PickedTarget, b: PickedTarget): boolean {
	const keyOf = (target: PickedTarget): string => {
		if (target.kind === "nodes") return JSON.stringify(target.members.toSorted());
		if (target.kind === "groups") return JSON.stringify(target.groups.map((group) => group.toSorted()));
		return JSON.stringify(Object.entries(target).sort());
	};
	return keyOf(a) === keyOf(b);
}

/** The members that one word of a command stands for. */
export function membersFor(word: string, plan: Plan): Members {
	return isStanding(word) ? [word] : selectNodes(plan, word).map((node) => nodeName(node, plan));
}

/** The words for some members. A whole region or group gets its pattern, so that the fault follows a change of size. */
function wordsFor(members: Members, { graph, plan }: Scenario, preferred: readonly string[]): string {
	const remaining = new Set(members.filter((member) => !isStanding(member)));
	const patterns: string[] = [];
	for (const pattern of [...preferred, ...plan.regions.map((region) => `@${region}`)]) {
		const names = membersFor(pattern, plan);
		if (names.length < 2 || !names.every((name) => remaining.has(name))) continue;
		patterns.push(pattern);
		for (const name of names) remaining.delete(name);
	}
	const others = graph.vertices.filter(({ name }) => remaining.has(name));
	const rest = members.filter((member) => member === restPattern);
	return [...members.filter(isStanding), ...patterns, ...targetsFor(graph.vertices, others), ...rest].join(" ");
}

/** @param preferred patterns that the line has now; each stays if all of its nodes do */
export function formatPickedTarget(target: PickedTarget, scenario: Scenario, preferred: readonly string[]): string {
	switch (target.kind) {
		case "nodes":
			return wordsFor(target.members, scenario, preferred);
		case "node":
			return target.node;
		case "groups":
			return target.groups.map((group) => `{${wordsFor(group, scenario, preferred)}}`).join(" ");
		case "link":
			return target.ends.join(target.isOneWay ? " -> " : " ");
		case "message":
			return `${target.sender}#${target.sequence}`;
		case "none":
			return "";
		default:
			return unreachable(target);
	}
}

/** Adds the picked members, or removes them if all are there already. */
export function toggleMembers(members: Members, picked: Members): Members {
	const isRemoval = picked.every((member) => members.includes(member));
	return isRemoval ? members.filter((member) => !picked.includes(member)) : [...new Set([...members, ...picked])];
}

/**
 * Moves members into one group of a partition, and drops the groups that become empty. The first members of a new
 * partition are separated from all other nodes.
 * @param group an index; that after the last adds a group, and null leaves the members in no group
 */
export function moveToGroup(
	groups: readonly Members[],
	{ members, group }: { readonly members: Members; readonly group: number | null },
	plan: Plan,
): readonly Members[] {
	const without = (others: Members): Members => others.filter((member) => !members.includes(member));
	// `*` would take in the nodes that are left out.
	const before = group === null && !members.every(isStanding) ? namedGroups(groups, plan) : groups;
	const moved = groups.length === 0 ? [[], [restPattern]] : before.map(without);
	if (group !== null) {
		const joined = [...(moved[group] ?? []), ...members];
		moved[group] = joined.includes(restPattern) ? [...joined.filter(isStanding), restPattern] : joined;
	}
	return moved.filter((others) => others.length > 0);
}

/** The links that a command can target, with any node as the leader. */
export function linksOf(template: CommandTemplate, plan: Plan): readonly LinkEnds[] {
	if (!("isOneWay" in template)) return [];
	const { vertexNames } = planIndexOf(plan);
	return linksMatching(template, plan).map(({ link }) => {
		const { a, b } = plan.links[link] as Plan["links"][number];
		return [vertexNames[a] as string, vertexNames[b] as string];
	});
}

/**
 * The ends for one line of the plan, which can stand for the links of a large group.
 * @returns those of the first link if no pair of patterns selects exactly these links
 */
export function endsFor(links: readonly [LinkEnds, ...LinkEnds[]], { graph }: Scenario): LinkEnds {
	const [first] = links;
	const widen = (name: string): string =>
		links.every((ends) => ends.includes(name)) ? name : (graph.vertex(name)?.template.replace("{n}", "*") ?? name);
	const ends = [widen(first[0]), widen(first[1])] as const;
	const [from, to] = ends.map((end) => new Set(matching(graph.vertices, end).map(({ name }) => name)));
	const isSelected = ([a, b]: LinkEnds): boolean =>
		Boolean((from?.has(a) && to?.has(b)) || (from?.has(b) && to?.has(a)));
	const selectedCount = graph.edges.filter(({ between }) => isSelected(between)).length;
	return selectedCount === links.length && links.every(isSelected) ? ends : first;
}
