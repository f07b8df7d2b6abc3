/** Clock and CPU speed actions for one or more nodes. Pure. */
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";
import type { Action } from "./actions.ts";

const labels = strings.actions;

/** @param targets the node names as written in a command */
export function clockActions(plan: Plan, nodes: readonly number[], targets: string): readonly Action[] {
	const stepCommand = (deltaUs: number): string => formatCommand({ kind: "clockStep", nodes, deltaUs }, plan);
	const driftCommand = (driftPpm: number): string => formatCommand({ kind: "clockDrift", nodes, driftPpm }, plan);
	return [
		{ id: "clock", label: labels.clock, icon: "clock", line: stepCommand(2_000_000) },
		{ id: "clockBack", label: labels.clockBack, icon: "clock", line: stepCommand(-2_000_000) },
		{ id: "clockBy", label: labels.clockBy, icon: "command", commandPrefix: `clock ${targets} ` },
		{ id: "drift", label: labels.drift, icon: "clock", line: driftCommand(200), hasSeparator: true },
		{ id: "driftBack", label: labels.driftBack, icon: "clock", line: driftCommand(-200) },
		{ id: "steady", label: labels.noDrift, icon: "clock", line: driftCommand(0) },
		{ id: "driftBy", label: labels.driftBy, icon: "command", commandPrefix: `drift ${targets} ` },
	];
}

/**
 * CPU slowdown actions; `factorMilli` is the factor in thousandths. The default factor comes first and has the
 * shortcut.
 */
export function slowActions(plan: Plan, nodes: readonly number[], targets: string): readonly Action[] {
	const slowCommand = (factorMilli: number): string => formatCommand({ kind: "slow", nodes, factorMilli }, plan);
	return [
		{ id: "slow", label: labels.slowBy("4×"), icon: "turtle", key: "s", line: slowCommand(4_000) },
		{ id: "slow2", label: labels.slowBy("2×"), icon: "turtle", line: slowCommand(2_000) },
		{ id: "slow10", label: labels.slowBy("10×"), icon: "turtle", line: slowCommand(10_000) },
		{ id: "overload", label: labels.overload, icon: "turtle", line: slowCommand(10_000_000) },
		{ id: "slowBy", label: labels.slowMore, icon: "command", commandPrefix: `slow ${targets} ` },
	];
}
