/** Actions for a group of nodes: a region, the selection or the whole cluster. Pure. */
import { formatCommand } from "../../shared/command-grammar.ts";
import type { Plan } from "../../shared/plan.ts";
import { strings } from "../strings.ts";
import { type Action, partitionLine } from "./actions.ts";
import { clockActions, slowActions } from "./clock-actions.ts";
import { type LifeAct, type ShownNodes, whyNotLife } from "./why-not.ts";

const labels = strings.actions;

/** A command skips the nodes that it does not apply to. */
export function groupActions(plan: Plan, nodes: readonly number[], views: ShownNodes["nodes"]): readonly Action[] {
	const reasonFor = (verb: LifeAct): string | undefined => whyNotLife(verb, nodes, { plan, nodes: views });
	const commandFor = (kind: "crash" | "restart" | "pause" | "resume" | "wipe"): string => formatCommand({ kind, nodes }, plan);
	const names = nodes.map((node) => plan.nodes[node]?.name ?? "").join(" ");
	const partition = partitionLine(plan, new Set(nodes));
	return [
		{ id: "crash", label: labels.crash, icon: "powerOff", line: commandFor("crash"), why: reasonFor("crash") },
		{ id: "restart", label: labels.restart, icon: "power", line: commandFor("restart"), why: reasonFor("restart") },
		{ id: "pause", label: labels.pause, icon: "pause", line: commandFor("pause"), why: reasonFor("pause") },
		{ id: "resume", label: labels.resume, icon: "play", line: commandFor("resume"), why: reasonFor("resume") },
		...(partition === undefined ? [] : [{ id: "partition", label: labels.partition, icon: "isolate" as const, line: partition, isApart: true }]),
		{ id: "healAll", label: labels.healAll, icon: "heal", line: formatCommand({ kind: "healAll" }, plan), isApart: partition === undefined },
		{
			id: "slowMenu",
			label: labels.slow,
			icon: "turtle",
			isApart: true,
			items: [
				...slowActions(plan, nodes, names).map(({ key: _, ...action }) => action),
				{ id: "fast", label: labels.fast, icon: "turtle", line: formatCommand({ kind: "slow", nodes, factorMilli: 1_000 }, plan) },
			],
		},
		{ id: "clockMenu", label: labels.clocks, icon: "clock", items: clockActions(plan, nodes, names) },
		{ id: "wipe", label: labels.wipeAll, icon: "wipe", line: commandFor("wipe") },
		{ id: "pickAll", label: labels.pickAll, icon: "pick", isApart: true },
	];
}
