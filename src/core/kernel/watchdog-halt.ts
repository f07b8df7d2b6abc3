/**
 * The watchdog's decision to halt a node whose handler hung or ran out of memory. It depends on real time, so it is
 * recorded as a `halt` command, which stops the node at the same handler in a replay.
 */

import { formatCommand, parseCommand } from "../../shared/command/command-grammar.ts";
import type { WatchdogHalt } from "../../shared/command/descriptors/halt.ts";
import { assert } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";

export function formatHalt(halt: WatchdogHalt, plan: Plan): string {
	return formatCommand({ kind: "halt", ...halt }, plan);
}

/** @throws QuorateError `command-invalid` when the line does not parse */
export function parseHalt(line: string, plan: Plan): WatchdogHalt {
	const command = parseCommand(line, plan);
	assert(command.kind === "halt", `a watchdog command is a halt, not ${command.kind}`);
	return { node: command.node, incarnation: command.incarnation, step: command.step, reason: command.reason };
}
