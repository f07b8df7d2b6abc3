/**
 * A fault of the only balancer, or of its only link to the users, fails almost any check about answers, and teaches
 * nothing. This module tells such faults from those that the cluster's redundancy should mask. Pure.
 */

import type { CommandTemplate } from "../../shared/command/command.ts";
import { targetsOf } from "../../shared/command/command-resolution.ts";
import { verticesOf } from "../../shared/command/command-targets.ts";
import type { NodePlan, Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { type Fault, isMessageCommand } from "./fault.ts";

const servicesOf = ({ services }: NodePlan): string => JSON.stringify(services.map(({ service }) => service).sort());

/** The targets whose services no other target runs. Empty if no target is redundant. */
export function soleNodes(plan: Plan, targets: readonly string[]): readonly string[] {
	const groups = Map.groupBy(
		plan.nodes.filter(({ name }) => targets.includes(name)),
		servicesOf,
	);
	const sole = [...groups.values()].flatMap((group) => (group.length === 1 ? group.map(({ name }) => name) : []));
	return sole.length < targets.length ? sole : [];
}

/** The nodes, the ends of the link, the sender of the message, or the group that a partition splits off. */
function hitVertices(command: CommandTemplate): readonly number[] {
	if (isMessageCommand(command)) return [command.from];
	return verticesOf(command.kind === "partition" ? (command.groups[0] ?? []) : targetsOf(command));
}

/** Leaves the faults that hit a redundant node, one of its links or its messages, and split off no sole node. */
export function withoutSoleNodes(
	faults: readonly Fault[],
	plan: Plan,
	{ targets, sole }: { readonly targets: readonly string[]; readonly sole: readonly string[] },
): readonly Fault[] {
	if (sole.length === 0) return faults;
	const { vertexNames } = planIndexOf(plan);
	return faults.filter(({ command }) => {
		const named = hitVertices(command).flatMap((vertex) => vertexNames[vertex] ?? []);
		return command.kind === "partition"
			? !named.some((name) => sole.includes(name))
			: named.some((name) => targets.includes(name) && !sole.includes(name));
	});
}
