/** Decides which commands a run must lack to be without some of its faults. The kernel only sees the result. Pure. */

import type { FaultCommand } from "../../contract/cause-calls.ts";
import type { RecordedCommand } from "../../core/kernel.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { formatCommand } from "../../shared/command/command-format.ts";
import { ownerOf } from "../../shared/command/command-owners.ts";
import { parseRule, plainCommand } from "../../shared/command/command-rule.ts";
import { givesCommand } from "../../shared/command/command-source.ts";
import { remainingLine, remainingStory, skippedBy } from "../../shared/command/skipped-commands.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import {
	findSwitchOns,
	isHarmless,
	type ScenarioFault,
	type StoryCommand,
	scenarioFaults,
	storyWith,
} from "./scenario-faults.ts";

export interface RunCommands {
	readonly plan: Plan;
	readonly commands: readonly RecordedCommand[];
}

export const isTyped = (command: StoryCommand): command is RecordedCommand =>
	"origin" in command && command.origin === "user";

/** The scenario's commands that were not skipped, and those that were typed during the run, in order of time. */
export function wholeStory({ plan, commands }: RunCommands): readonly StoryCommand[] {
	const typed = commands.filter(isTyped);
	return [...remainingStory(plan, typed), ...typed].sort((a, b) => a.atUs - b.atUs);
}

/**
 * One `restart` for several crashes would crash the node of a crash that is left out, so each node gets its own. So
 * does a `restart` that also switches spares on.
 */
export function splitSharedRestarts(
	story: readonly StoryCommand[],
	plan: Plan,
	services: ServiceRegistry,
): readonly StoryCommand[] {
	const repairs = scenarioFaults(story, plan, services).flatMap((fault) => fault.repairs);
	const switchOns = findSwitchOns(story, plan);
	return story.flatMap((command) => {
		const spares = switchOns.get(command);
		const isShared = spares !== undefined || repairs.indexOf(command) !== repairs.lastIndexOf(command);
		const repair = isShared ? plainCommand(parseRule(command.line, plan), plan) : null;
		if (repair?.kind !== "restart" || repair.nodes.length === spares?.length) return [command];
		const source = command.source ?? command;
		return repair.nodes.map((node) => ({
			...command,
			source,
			line: formatCommand({ ...repair, nodes: [node] }, plan),
		}));
	});
}

/** The faults of a story, and the commands that it lacks without some of them. */
function faultsOf(whole: readonly StoryCommand[], plan: Plan, services: ServiceRegistry) {
	const story = splitSharedRestarts(whole, plan, services);
	const all = scenarioFaults(story, plan, services).filter((fault) => !isHarmless(fault, plan));
	return {
		all,
		commandsOf(omitted: readonly ScenarioFault[]): readonly StoryCommand[] {
			const left = new Set(storyWith(story, { all, kept: all.filter((fault) => !omitted.includes(fault)) }));
			return story.filter((command) => !left.has(command));
		},
	};
}

const skipLine = (skipped: readonly ScheduledCommand[], plan: Plan): string =>
	formatCommand({ kind: "skip", skipped }, plan);

/** The `skip` command for the lab's faults from `fromUs` on, with their repairs, and for its rules that have begun. */
export function skipOfPlannedFaults(run: RunCommands, fromUs: number, services: ServiceRegistry): string {
	const { plan } = run;
	// A repair that also ends a user's fault goes too: the user wants to be left alone.
	const { all, commandsOf } = faultsOf(remainingStory(plan, run.commands), plan, services);
	const planned = all.filter(({ command }) => ownerOf({ ...command, origin: "lab" }, plan) === "scenario");
	const skippedBefore = run.commands.flatMap(({ line }) => skippedBy(line, plan));
	const begunRules = planned
		.map(({ command }) => command)
		.filter((command) => {
			const { timing, startUs } = parseRule(command.line, plan);
			const isBegun = command.atUs < fromUs && (timing !== null || (startUs ?? -1) >= fromUs);
			return isBegun && remainingLine(command, skippedBefore, plan) !== null;
		});
	return skipLine([...begunRules, ...commandsOf(planned.filter(({ command }) => command.atUs >= fromUs))], plan);
}

/** A branch that lacks one fault. */
export interface Omission {
	readonly forkUs: number;
	/** The user's commands from `forkUs` on. */
	readonly commands: readonly ScheduledCommand[];
}

/**
 * @param fault a line of the run, or a command that a line gave
 * @returns null if the run has no such fault. It never has a hidden one.
 */
export function omitFault(run: RunCommands, fault: FaultCommand, services: ServiceRegistry): Omission | null {
	const { plan } = run;
	const { all, commandsOf } = faultsOf(wholeStory(run), plan, services);
	const exact = all.find(({ command }) => command.atUs === fault.atUs && command.line === fault.line);
	const source = exact ?? all.find(({ command }) => givesCommand(command, fault, plan));
	if (source === undefined) return null;
	const { timing } = parseRule(source.command.line, plan);
	const isOneOfMany = exact === undefined && timing !== null && timing.kind !== "when";
	const firings = (isOneOfMany ? (fault.firings ?? [fault]) : []).flatMap(({ atUs, line }) => {
		const firing = plainCommand({ ...parseRule(line, plan), durationUs: null }, plan);
		return firing === null ? [] : { atUs, line: formatCommand(firing, plan) };
	});
	const omitted = firings.length === 0 ? commandsOf([source]) : firings;
	const forkUs = Math.min(...omitted.map(({ atUs }) => atUs));
	const skipped = omitted.filter((command) => !isTyped(command));
	const kept = run.commands
		.filter((command) => isTyped(command) && command.atUs >= forkUs)
		.flatMap((command) => {
			const line = remainingLine(command, omitted.filter(isTyped), plan);
			return line === null ? [] : { atUs: command.atUs, line };
		});
	return { forkUs, commands: skipped.length === 0 ? kept : [{ atUs: forkUs, line: skipLine(skipped, plan) }, ...kept] };
}
