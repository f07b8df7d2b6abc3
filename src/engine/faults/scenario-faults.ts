/**
 * Divides a scenario into its faults, each with the commands that repair it, so that leaving one out neither makes
 * another permanent nor leaves a `restart` of a running node behind. Pure.
 */

import type { Firing } from "../../core/kernel/rule-runner.ts";
import type { ServiceDefinition, ServiceRegistry } from "../../core/node-api.ts";
import {
	type Command,
	type CommandKind,
	type CommandTemplate,
	commandKinds,
	inverseOf,
	repairKindOf,
} from "../../shared/command/command.ts";
import { formatCommand } from "../../shared/command/command-format.ts";
import { resolveTemplate, targetsOf } from "../../shared/command/command-resolution.ts";
import { formatRule, parseRule, type Rule } from "../../shared/command/command-rule.ts";
import { verticesOf } from "../../shared/command/command-targets.ts";
import { settingsOf } from "../../shared/command/fault-slots.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import { sparesOf } from "../../shared/plan/spares.ts";
import type { CauseFault } from "../../shared/search/search-spec.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { isAskedByJudge } from "./judge-faults.ts";

export interface StoryCommand extends ScheduledCommand {
	/** The line of the plan's story whose rule gave this command. Unset for such a line itself. */
	readonly source?: ScheduledCommand;
	/** What this rule did in the saved run. Unset for a plain command, and if that is not known. */
	readonly firings?: readonly RuleFiring[];
}

interface RuleFiring {
	readonly atUs: number;
	/** Empty if it was refused. */
	readonly lines: readonly string[];
}

export const firedCommandsOf = (firings: readonly RuleFiring[]): readonly ScheduledCommand[] =>
	firings.flatMap(({ atUs, lines }) => lines.map((line) => ({ atUs, line })));

export interface ScenarioFault {
	readonly command: StoryCommand;
	/** A repair such as `heal all` can belong to several faults. */
	readonly repairs: readonly StoryCommand[];
	/** It breaks only what an earlier fault still keeps broken, such as a second crash of a node that is down. */
	readonly isRepeat?: true;
}

interface OpenFault {
	readonly rule: Rule;
	readonly repairs: ScheduledCommand[];
	/** The targets that are not repaired yet. */
	vertices: readonly number[];
	/** The lines of `resetsOf` that have not been given yet. */
	resets: readonly string[];
	readonly fromUs: number;
	/** When it ends by itself. */
	readonly endUs: number;
}

type AskTemplate = Extract<CommandTemplate, { readonly kind: "ask" }>;
type FaultRequest = NonNullable<ServiceDefinition["faultRequests"]>[number];

const repairKinds: ReadonlySet<CommandKind | null> = new Set([...commandKinds.map(repairKindOf), "healAll" as const]);

/** Whether the state of the run decides the command: its leader, or the value that it takes from a fact. */
export const hasDynamicTemplate = ({ template }: Rule): boolean =>
	targetsOf(template).some(({ standing }) => standing !== null) ||
	(template.kind === "setLink" && template.source !== undefined);

/** Whether the times or the targets of the rule's commands are known only from a run. */
const isDynamic = ({ startUs, timing, template }: Rule): boolean =>
	startUs !== null || timing !== null || targetsOf(template).some(({ standing }) => standing !== null);

const wordsOf = (request: string): readonly string[] => request.trim().toLowerCase().split(/\s+/);

export function findFaultRequest(
	{ node, line }: AskTemplate,
	plan: Plan,
	services: ServiceRegistry,
): FaultRequest | undefined {
	return node.vertices
		.flatMap((vertex) => plan.nodes[vertex]?.services ?? [])
		.flatMap(({ service }) => services.get(service)?.faultRequests ?? [])
		.find(({ word }) => word === wordsOf(line)[0]);
}

/** An `ask` is the lab's workload, unless a service declares that it does damage. */
const isFault = ({ template }: Rule, plan: Plan, services: ServiceRegistry): boolean =>
	template.kind === "ask" ? findFaultRequest(template, plan, services) !== undefined : template.kind !== "skip";

/** One command for each node or link direction. Empty if only a run can tell the targets. */
function singleCommands({ template }: Rule, plan: Plan): readonly Command[] {
	const commands = resolveTemplate(template, plan, () => null);
	return typeof commands === "string" ? [] : commands.flatMap(settingsOf).map(({ command }) => command);
}

/** The single commands that end a fault which has no repair command, such as `slow a 1x` or `ask a undrain`. */
function resetsOf(rule: Rule, plan: Plan, services: ServiceRegistry): readonly Command[] {
	const { template } = rule;
	if (repairKindOf(template.kind) !== null) return [];
	if (template.kind !== "ask") return singleCommands(rule, plan).flatMap((single) => inverseOf(single, plan) ?? []);
	const repair = findFaultRequest(template, plan, services)?.repair;
	if (repair === undefined) return [];
	const line = wordsOf(template.line).with(0, repair).join(" ");
	return singleCommands({ ...rule, template: { ...template, line } }, plan);
}

/** The targets of the fault that are left after this command; null if it does not repair the fault. */
function leftAfter(
	{ template: repair }: Rule,
	{ rule: { template }, vertices }: Pick<OpenFault, "rule" | "vertices">,
): readonly number[] | null {
	const isOnLink = "isOneWay" in template;
	if (repair.kind === "healAll") return isOnLink || template.kind === "partition" ? [] : null;
	if (repair.kind !== (isOnLink ? "heal" : repairKindOf(template.kind))) return null;
	if (template.kind === "partition") return [];
	const repaired = verticesOf(targetsOf(repair));
	const left = vertices.filter((vertex) => !repaired.includes(vertex));
	if (!isOnLink) return left.length < vertices.length ? left : null;
	// Both ends must match. A pattern stays open until a command names all its ends.
	return vertices.length - left.length < 2 ? null : left.length === 0 ? left : vertices;
}

/** Updates the fault. @returns whether the command repairs it, wholly or in part */
function applyRepair(fault: OpenFault, repair: Rule, singleLines: readonly string[]): boolean {
	const resets = fault.resets.filter((line) => !singleLines.includes(line));
	if (resets.length < fault.resets.length) {
		fault.resets = resets;
		if (resets.length === 0) fault.vertices = [];
		return true;
	}
	const left = leftAfter(repair, fault);
	if (left !== null) fault.vertices = left;
	return left !== null;
}

function repeatsOpenFault(rule: Rule, open: readonly OpenFault[], plan: Plan): boolean {
	if (rule.durationUs !== null || isDynamic(rule) || repairKindOf(rule.template.kind) === null) return false;
	const linesOf = (one: Rule): readonly string[] =>
		singleCommands(one, plan).map((single) => formatCommand(single, plan));
	const unrepaired = open.filter((fault) => fault.repairs.length === 0 && !isDynamic(fault.rule));
	const activeLines = new Set(unrepaired.flatMap((fault) => linesOf(fault.rule)));
	const lines = linesOf(rule);
	return lines.length > 0 && lines.every((line) => activeLines.has(line));
}

/** The spares that each command of a story switches on, if any. @param story in order of time */
export function findSwitchOns(
	story: readonly StoryCommand[],
	plan: Plan,
): ReadonlyMap<StoryCommand, readonly number[]> {
	const off = new Set(sparesOf(plan));
	const switchOns = new Map<StoryCommand, readonly number[]>();
	for (const command of story) {
		if (off.size === 0) break;
		const rule = parseRule(command.line, plan);
		if (rule.template.kind !== "restart") continue;
		const named = singleCommands(rule, plan).flatMap((single) => ("nodes" in single ? single.nodes : []));
		const spares = named.filter((node) => off.has(node));
		for (const node of spares) off.delete(node);
		if (spares.length > 0) switchOns.set(command, spares);
	}
	return switchOns;
}

/**
 * A repair that ends none of the scenario's faults counts as a fault itself. A command that switches a spare on is
 * neither, so no experiment leaves it out.
 * @param story in order of time
 */
export function scenarioFaults(
	story: readonly StoryCommand[],
	plan: Plan,
	services: ServiceRegistry,
): readonly ScenarioFault[] {
	const faults: ScenarioFault[] = [];
	const format = (single: Command): string => formatCommand(single, plan);
	const switchOns = findSwitchOns(story, plan);
	let open: OpenFault[] = [];
	for (const command of story) {
		const rule = parseRule(command.line, plan);
		const singleLines = rule.durationUs === null ? singleCommands(rule, plan).map(format) : [];
		open = open.filter(({ vertices, endUs }) => vertices.length > 0 && command.atUs < endUs);
		const active = open.filter(({ fromUs }) => fromUs <= command.atUs);
		let isRepair = false;
		for (const fault of rule.timing === null ? active : []) {
			if (!applyRepair(fault, rule, singleLines)) continue;
			isRepair = true;
			if (!fault.repairs.includes(command) && !switchOns.has(command)) fault.repairs.push(command);
		}
		if (isRepair || switchOns.has(command) || !isFault(rule, plan, services)) continue;
		const repairs: ScheduledCommand[] = [];
		faults.push({ command, repairs, ...(repeatsOpenFault(rule, active, plan) && { isRepeat: true }) });
		if (repairKinds.has(rule.template.kind)) continue;
		// The repairs of a rule are those of the commands that it gave.
		for (const { atUs, line } of command.firings === undefined ? [command] : firedCommandsOf(command.firings)) {
			const given = parseRule(line, plan);
			if (given.durationUs !== null && isDynamic(given)) continue;
			open.push({
				rule: given,
				repairs,
				fromUs: atUs,
				endUs: atUs + (given.durationUs ?? Number.POSITIVE_INFINITY),
				vertices: verticesOf(targetsOf(given.template)),
				resets: resetsOf(given, plan, services).map(format),
			});
		}
	}
	return faults;
}

/** The faults that an experiment may leave out. @param story in order of time */
export function omissibleFaults(
	story: readonly StoryCommand[],
	plan: Plan,
	services: ServiceRegistry,
): readonly ScenarioFault[] {
	return scenarioFaults(story, plan, services).filter(({ command }) => !isAskedByJudge(command, plan));
}

/** Whether it is only a repair with nothing to repair. A `restart` is not harmless, because it crashes a running node. */
export function isHarmless({ command }: ScenarioFault, plan: Plan): boolean {
	const { kind } = parseRule(command.line, plan).template;
	return kind !== "restart" && repairKinds.has(kind);
}

/**
 * The first command that ends a fault before its own duration or repairs do. A new partition replaces the old one, and
 * the `heal all` of one fault also ends the others.
 * @param commands all those of the run, in order of time
 */
export function findInterruption(
	{ command, repairs }: ScenarioFault,
	commands: readonly ScheduledCommand[],
	plan: Plan,
): CauseFault["interruption"] {
	const rule = parseRule(command.line, plan);
	if (isDynamic(rule)) return undefined;
	const repairedUs = repairs.at(-1)?.atUs ?? plan.untilUs;
	const endUs = rule.durationUs === null ? repairedUs : command.atUs + rule.durationUs;
	const fault = { rule, vertices: verticesOf(targetsOf(rule.template)) };
	for (const { atUs, line } of commands) {
		if (atUs <= command.atUs || atUs >= endUs) continue;
		const later = parseRule(line, plan);
		// A `heal` can leave one direction cut.
		if (isDynamic(later) || later.template.kind === "heal") continue;
		if (rule.template.kind === "partition" && later.template.kind === "partition") return { atUs, by: "partition" };
		if (leftAfter(later, fault)?.length === 0) return { atUs, by: "repair" };
	}
	return undefined;
}

/** The story without the faults that are not `kept`, and without their repairs. */
export function storyWith(
	story: readonly ScheduledCommand[],
	{ all, kept }: { readonly all: readonly ScenarioFault[]; readonly kept: readonly ScenarioFault[] },
): readonly ScheduledCommand[] {
	const commandsOf = (faults: readonly ScenarioFault[]): ReadonlySet<ScheduledCommand> =>
		new Set(faults.flatMap(({ command, repairs }) => [command, ...repairs]));
	const optional = commandsOf(all);
	const needed = commandsOf(kept);
	return story.filter((command) => needed.has(command) || !optional.has(command));
}

/** A fault that fires more often is explained as one rule. */
const firedCommandsMax = 1_000;

/** Collects the commands that the rules of a plan's story give in one run, such as `every` or `crash leader of`. */
export class FiredCommands {
	readonly #plan: Plan;
	/** By the rule's canonical text. */
	readonly #dynamicLines: ReadonlyMap<ScheduledCommand, string>;
	readonly #firings: (RuleFiring & { readonly source: ScheduledCommand })[] = [];
	#commandCount = 0;

	constructor(plan: Plan, services: ServiceRegistry) {
		this.#plan = plan;
		this.#dynamicLines = new Map(
			plan.story.flatMap((command) => {
				const rule = parseRule(command.line, plan);
				const isCollected = isFault(rule, plan, services) && isDynamic(rule) && !isAskedByJudge(command, plan);
				return isCollected ? [[command, this.#textOf(rule)] as const] : [];
			}),
		);
	}

	#textOf(rule: Rule): string {
		return formatRule({ ...rule, startUs: null }, this.#plan);
	}

	add({ rule, atUs, commands, isRefused }: Firing): void {
		const isSkipped = commands.length === 0 && !isRefused;
		if (isSkipped || this.#commandCount > firedCommandsMax) return;
		const ruleText = this.#textOf(rule);
		// A story can give the same rule at several times.
		const [source] = [...this.#dynamicLines].findLast(([line, text]) => text === ruleText && line.atUs <= atUs) ?? [];
		if (source === undefined) return;
		const duration = rule.durationUs === null ? "" : ` for ${formatDurationUs(rule.durationUs)}`;
		const lines = commands.map((command) => formatCommand(command, this.#plan) + duration);
		this.#firings.push({ atUs, lines, source });
		this.#commandCount += Math.max(1, lines.length);
	}

	get #isUsable(): boolean {
		return this.#dynamicLines.size > 0 && this.#commandCount <= firedCommandsMax;
	}

	/** The story with these commands in place of their rules; null if it has no such rule, or they fired too often. */
	story(): readonly StoryCommand[] | null {
		if (!this.#isUsable) return null;
		const fixed = this.#plan.story.filter((command) => !this.#dynamicLines.has(command));
		const fired = this.#firings.flatMap(({ atUs, lines, source }) => lines.map((line) => ({ atUs, line, source })));
		return [...fixed, ...fired].sort((a, b) => a.atUs - b.atUs);
	}

	/** The story with the `firings` of each rule; null as for `story`. */
	storyWithFirings(): readonly StoryCommand[] | null {
		if (!this.#isUsable) return null;
		return this.#plan.story.map((command) => {
			if (!this.#dynamicLines.has(command)) return command;
			const own = this.#firings.filter(({ source }) => source === command);
			return { ...command, firings: own.map(({ atUs, lines }) => ({ atUs, lines })) };
		});
	}
}
