/** Actions for a group of nodes: a region, the selection or the whole cluster. Pure. */
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";
import { type Action, partitionCommand } from "./actions.ts";
import { clockActions, slowActions } from "./clock-actions.ts";
import { type LifecycleVerb, lifecycleDisabledReason, type NodeStates } from "./disabled-reason.ts";

const labels = strings.actions;

/** A command skips the nodes that it does not apply to. */
export function groupActions(plan: Plan, nodes: readonly number[], views: NodeStates["nodes"]): readonly Action[] {
	const reasonFor = (verb: LifecycleVerb): string | undefined =>
		lifecycleDisabledReason(verb, nodes, { plan, nodes: views });
	const commandFor = (kind: "crash" | "restart" | "pause" | "resume" | "wipe"): string =>
		formatCommand({ kind, nodes }, plan);
	const names = nodes.map((node) => plan.nodes[node]?.name ?? "").join(" ");
	const partition = partitionCommand(plan, new Set(nodes));
	return [
		{
			id: "crash",
			label: labels.crash,
			icon: "powerOff",
			line: commandFor("crash"),
			disabledReason: reasonFor("crash"),
		},
		{
			id: "restart",
			label: labels.restart,
			icon: "power",
			line: commandFor("restart"),
			disabledReason: reasonFor("restart"),
		},
		{ id: "pause", label: labels.pause, icon: "pause", line: commandFor("pause"), disabledReason: reasonFor("pause") },
		{
			id: "resume",
			label: labels.resume,
			icon: "play",
			line: commandFor("resume"),
			disabledReason: reasonFor("resume"),
		},
		...(partition === undefined
			? []
			: [{ id: "partition", label: labels.partition, icon: "isolate" as const, line: partition, hasSeparator: true }]),
		{
			id: "healAll",
			label: labels.healAll,
			icon: "heal",
			line: formatCommand({ kind: "healAll" }, plan),
			hasSeparator: partition === undefined,
		},
		{
			id: "slowMenu",
			label: labels.slow,
			icon: "turtle",
			hasSeparator: true,
			items: [
				...slowActions(plan, nodes, names).map(({ key: _, ...action }) => action),
				{
					id: "fast",
					label: labels.fast,
					icon: "turtle",
					line: formatCommand({ kind: "slow", nodes, factorMilli: 1_000 }, plan),
				},
			],
		},
		{ id: "clockMenu", label: labels.clocks, icon: "clock", items: clockActions(plan, nodes, names) },
		{ id: "wipe", label: labels.wipeAll, icon: "wipe", line: commandFor("wipe") },
		{ id: "pickAll", label: labels.pickAll, icon: "pick", hasSeparator: true },
	];
}
