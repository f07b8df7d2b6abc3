/** Compares the commands of two runs. Pure. */
import type { Plan, ScheduledCommand } from "../plan/plan.ts";
import { visitorRateText } from "../plan/visitor-rate.ts";
import { formatPreciseDuration } from "../time-text.ts";
import { descriptors } from "./command.ts";
import { formatTarget } from "./command-format.ts";
import { commandAsGiven, rateSetBy } from "./command-notices.ts";
import type { FaultEvent } from "./descriptor.ts";
import { parseLoggedRule } from "./logged-command.ts";
import { skippedBy } from "./skipped-commands.ts";
import { joinWithAnd } from "./wording.ts";

/** The commands of `own` that `others` lacks. A command that is given twice counts twice. */
export function subtractCommands<Given extends ScheduledCommand>(
	own: readonly Given[],
	others: readonly ScheduledCommand[],
): readonly Given[] {
	const keyOf = ({ atUs, line }: ScheduledCommand): string => `${atUs} ${line}`;
	const unmatched = Map.groupBy(others, keyOf);
	return own.filter((command) => unmatched.get(keyOf(command))?.pop() === undefined);
}

/** "the crash of web-1", "the partition" */
function nameCommand({ line }: ScheduledCommand, plan: Plan): string {
	const template = parseLoggedRule(line, plan)?.template;
	if (template === undefined) return `“${line}”`;
	const rate = rateSetBy(line, plan);
	if (rate !== null) return visitorRateText(rate);
	if (template.kind === "setLink" && template.property === "floorUs" && template.source === undefined)
		return template.value === null ? "the lab’s latency" : `a latency of ${formatPreciseDuration(template.value)}`;
	if (template.kind === "ask") return `“${commandAsGiven(line, plan)}”`;
	const [event]: readonly FaultEvent[] = Object.values(descriptors[template.kind].events);
	const subject = "nodes" in template ? ` of ${joinWithAnd(template.nodes.map(formatTarget))}` : "";
	if (template.kind === "restart") return `the restart${subject}`;
	if (event?.role === "fault") return `the ${event.noun[0]}${subject}`;
	return event?.role === "repair" ? `the repair${subject}` : `“${line}”`;
}

/** The first difference between a branch and its parent, such as "without the partition"; empty if there is none. */
export function describeBranchChange(
	{ commands, parentCommands }: { readonly [list in "commands" | "parentCommands"]: readonly ScheduledCommand[] },
	plan: Plan,
): string {
	const [added] = subtractCommands(commands, parentCommands);
	const [removed] = subtractCommands(parentCommands, commands);
	const describe = (command: ScheduledCommand, isAdded: boolean): string => {
		const [skipped, ...moreSkipped] = skippedBy(command.line, plan);
		if (skipped === undefined) return `${isAdded ? "with" : "without"} ${nameCommand(command, plan)}`;
		return `${isAdded ? "without" : "with"} ${moreSkipped.length > 0 ? "planned faults" : nameCommand(skipped, plan)}`;
	};
	if (added !== undefined && (removed === undefined || added.atUs < removed.atUs)) return describe(added, true);
	if (removed === undefined) return "";
	const replacement = added?.atUs === removed.atUs ? `, ${describe(added, true)}` : "";
	return `${describe(removed, false)}${replacement}`;
}
