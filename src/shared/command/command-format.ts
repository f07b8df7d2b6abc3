/**
 * Canonical text of commands: names in plan order, quantities in their largest exact unit. Digests cover this text.
 * Pure.
 */

import type { Plan } from "../plan/plan.ts";
import { dependsOnRun, type LinkPattern, type Target } from "./addresses.ts";
import { type Command, type CommandTemplate, descriptors } from "./command.ts";
import { formatLink, linksMatching, nodeName, verticesOf } from "./command-targets.ts";
import { commandHead, joinWords } from "./command-verbs.ts";

function formatLine(command: Command | CommandTemplate, target: string, plan: Plan): string {
	return joinWords(commandHead(command.kind, plan), target, descriptors[command.kind].grammar.format(command, plan));
}

export function formatCommand(command: Command, plan: Plan): string {
	return formatLine(command, formatResolvedTarget(command, plan), plan);
}

function formatResolvedTarget(command: Command, plan: Plan): string {
	const names = (nodes: readonly number[]): string => nodes.map((node) => nodeName(node, plan)).join(" ");
	if ("nodes" in command) return names(command.nodes);
	if ("groups" in command) return command.groups.map((group) => `{${names(group)}}`).join(" ");
	if ("link" in command) return formatLink(plan, command.link, command.direction);
	if ("sequence" in command) return `${nodeName(command.from, plan)}#${command.sequence}`;
	return command.kind === "ask" ? nodeName(command.node, plan) : "";
}

export function formatTarget({ pattern, standing }: Target): string {
	return standing === null ? pattern : `${standing} of ${pattern}`;
}

/** Inverse of `formatTarget`. */
export function splitTarget(text: string): Pick<Target, "pattern" | "standing"> {
	const [first, , pattern] = text.split(" ");
	if (pattern === undefined) return { pattern: text, standing: null };
	return { pattern, standing: first === "leader" ? "leader" : "followers" };
}

/** A template that stands for one known command has the text of that command. */
export function formatTemplate(template: CommandTemplate, plan: Plan): string {
	return formatLine(template, formatTypedTarget(template, plan), plan);
}

function formatTypedTarget(template: CommandTemplate, plan: Plan): string {
	if ("nodes" in template) return formatTargets(template.nodes, plan);
	if ("groups" in template) {
		// The group of all other nodes can be empty.
		const groups = template.groups.filter((group) => verticesOf(group).length > 0);
		return groups.map((group) => `{${formatTargets(group, plan)}}`).join(" ");
	}
	if ("isOneWay" in template) return formatLinkPattern(template, plan);
	if (template.kind !== "ask") return formatResolvedTarget(template, plan);
	return template.node.vertices.length === 1 ? formatTargets([template.node], plan) : formatTarget(template.node);
}

function formatTargets(targets: readonly Target[], plan: Plan): string {
	const names = verticesOf(targets.filter((target) => !dependsOnRun(target))).map((node) => nodeName(node, plan));
	return [...new Set(targets.filter(dependsOnRun).map(formatTarget)), ...names].join(" ");
}

function formatLinkPattern(pattern: LinkPattern, plan: Plan): string {
	const { from, to, isOneWay } = pattern;
	const [only, ...others] = from.standing === null && to.standing === null ? linksMatching(pattern, plan) : [];
	if (only !== undefined && others.length === 0) return formatLink(plan, only.link, only.direction);
	return `${formatTarget(from)}${isOneWay ? " -> " : " "}${formatTarget(to)}`;
}
