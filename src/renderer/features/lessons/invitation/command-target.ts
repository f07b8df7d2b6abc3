/** Finds the nodes or links on which the commands of a lesson's button act. Pure. */
import { type Command, type CommandKind, descriptors, inverseOf } from "../../../../shared/command/command.ts";
import { formatCommand, parseLiveLine } from "../../../../shared/command/command-grammar.ts";
import { resolveTemplate } from "../../../../shared/command/command-resolution.ts";
import type { FaultEvent } from "../../../../shared/command/descriptor.ts";
import { nullOnError } from "../../../../shared/errors.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { InvitedTargets } from "../../../views/drawing/invited-targets.ts";

export interface CommandTarget extends InvitedTargets {
	readonly kind: CommandKind;
	/** The command ends a fault, or sets the normal value again. */
	readonly isRepair: boolean;
}

/** Null for a command that is neither a fault nor a repair, such as `ask`, or that has no node or link. */
function targetOf(command: Command, plan: Plan): CommandTarget | null {
	const { kind } = command;
	const roles = Object.values<FaultEvent>(descriptors[kind].events).map(({ role }) => role);
	if (!roles.includes("fault") && !roles.includes("repair")) return null;
	const inverse = inverseOf(command, plan);
	const isReset = inverse !== null && formatCommand(inverse, plan) === formatCommand(command, plan);
	const action = { kind, isRepair: isReset || !roles.includes("fault") };
	if ("nodes" in command) return { ...action, nodes: command.nodes, links: [] };
	if ("link" in command) return { ...action, nodes: [], links: [command.link] };
	if (command.kind !== "partition") return null;
	const smallest = command.groups.reduce((best, group) => (group.length < best.length ? group : best));
	return { ...action, nodes: smallest, links: [] };
}

/**
 * The targets of the faults and repairs among the lines. Those of a partition are the nodes of its smallest group.
 * @param leaders the leaders at present; they resolve `leader of` only in a line that acts at once
 * @returns null if a target is unknown, as that of a hidden fault is
 */
export function listCommandTargets(
	lines: readonly string[],
	plan: Plan,
	leaders: ReadonlySet<number>,
): readonly CommandTarget[] | null {
	const targets: CommandTarget[] = [];
	for (const line of lines) {
		const rule = nullOnError(() => parseLiveLine(line, plan));
		if (rule === null) return null;
		const commands = resolveTemplate(rule.template, plan, (candidates) => {
			const [leader = null, ...others] = candidates.filter((node) => leaders.has(node));
			return rule.startUs === null && rule.timing === null && others.length === 0 ? leader : null;
		});
		if (typeof commands === "string") return null;
		targets.push(...commands.flatMap((command) => targetOf(command, plan) ?? []));
	}
	return targets;
}

/**
 * What the commands are mainly about: their first fault, or else their first repair, with the targets of all commands
 * of that kind. A partition beside another fault only prepares that fault.
 */
export function chooseMainTarget(targets: readonly CommandTarget[]): CommandTarget | null {
	const faults = targets.filter(({ isRepair }) => !isRepair);
	const main = faults.find(({ kind }) => kind !== "partition") ?? faults[0] ?? targets[0];
	if (main === undefined) return null;
	const alike = targets.filter(({ kind, isRepair }) => kind === main.kind && isRepair === main.isRepair);
	return {
		...main,
		nodes: [...new Set(alike.flatMap(({ nodes }) => nodes))],
		links: [...new Set(alike.flatMap(({ links }) => links))],
	};
}
