/**
 * Canonical text of commands: names in plan order, quantities in their largest exact unit. Digests cover this text.
 * Pure.
 */

import { unreachable } from "../errors.ts";
import type { Plan } from "../plan/plan.ts";
import { formatFactorMilli } from "../text/quantities.ts";
import { formatDurationUs } from "../units.ts";
import type { Addressing, Command, CommandTemplate, CommandWith, LinkAddress, LinkPattern, Target } from "./command.ts";
import { diskKeyword, formatLink, formatLinkProperty, linksMatching, verticesOf } from "./command-targets.ts";

type AddressFormat<A extends Addressing> = { readonly [part in keyof Addressing]: (address: A[part]) => string };

const nameOf = (node: number, plan: Plan): string => plan.nodes[node]?.name ?? `node ${node}`;

export function formatCommand(command: Command, plan: Plan): string {
	return formatWith<{ node: number; nodes: readonly number[]; link: LinkAddress }>(command, plan, {
		node: (node) => nameOf(node, plan),
		nodes: (nodes) => nodes.map((node) => nameOf(node, plan)).join(" "),
		link: ({ link, direction }) => formatLink(plan, link, direction),
	});
}

export function formatTarget({ pattern, standing }: Target): string {
	return standing === null ? pattern : `${standing} of ${pattern}`;
}

/** A template that stands for one known command has the text of that command. */
export function formatTemplate(template: CommandTemplate, plan: Plan): string {
	const formatTargets = (targets: readonly Target[]): string => {
		const names = verticesOf(targets.filter(({ standing }) => standing === null)).map((node) => nameOf(node, plan));
		return [...new Set(targets.filter(({ standing }) => standing !== null).map(formatTarget)), ...names].join(" ");
	};
	return formatWith<{ node: Target; nodes: readonly Target[]; link: LinkPattern }>(template, plan, {
		node: (target) => (target.vertices.length === 1 ? formatTargets([target]) : formatTarget(target)),
		nodes: formatTargets,
		link(pattern) {
			const { from, to, isOneWay } = pattern;
			const [only, ...others] = from.standing === null && to.standing === null ? linksMatching(pattern, plan) : [];
			if (only !== undefined && others.length === 0) return formatLink(plan, only.link, only.direction);
			return `${formatTarget(from)}${isOneWay ? " -> " : " "}${formatTarget(to)}`;
		},
	});
}

function formatWith<A extends Addressing>(command: CommandWith<A>, plan: Plan, format: AddressFormat<A>): string {
	const nodeName = (node: number): string => nameOf(node, plan);
	switch (command.kind) {
		case "crash":
		case "restart":
		case "pause":
		case "resume":
		case "wipe":
			return `${command.kind} ${format.nodes(command.nodes)}`;
		case "failDrive":
			return `fail drive ${format.nodes(command.nodes)} ${command.drive}`;
		case "failRequests":
			return `fail requests ${format.nodes(command.nodes)} ${command.errorPpm / 10_000}%`;
		case "fillDisk":
			return `fill disk ${format.nodes(command.nodes)}`;
		case "freeDisk":
			return `free disk ${format.nodes(command.nodes)}`;
		case "slowDisk":
			return `slow ${diskKeyword(plan)} ${format.nodes(command.nodes)} ${command.factor}x`;
		case "slow":
			return `slow ${format.nodes(command.nodes)} ${formatFactorMilli(command.factorMilli)}`;
		case "cut":
		case "clog":
		case "heal":
			return `${command.kind} ${format.link(command)}`;
		case "healAll":
			return "heal all";
		case "healPartition":
			return "heal partition";
		case "partition":
			return `partition ${command.groups.map((group) => `{${format.nodes(group)}}`).join(" ")}`;
		case "setLink":
			return `set link ${format.link(command)} ${formatLinkProperty(command.property, command.value)}`;
		case "clockStep":
			return `clock ${format.nodes(command.nodes)} ${command.deltaUs < 0 ? "" : "+"}${formatDurationUs(command.deltaUs)}`;
		case "clockDrift":
			return `drift ${format.nodes(command.nodes)} ${command.driftPpm}ppm`;
		case "ask":
			return `ask ${format.node(command.node)} ${JSON.stringify(command.line)}`;
		case "drop":
			return `drop ${nodeName(command.from)}#${command.sequence}`;
		case "delay":
			return `delay ${nodeName(command.from)}#${command.sequence} ${formatDurationUs(command.byUs)}`;
		case "halt":
			return `halt ${nodeName(command.node)} incarnation ${command.incarnation} step ${command.step} ${command.reason}`;
		default:
			return unreachable(command);
	}
}
