/** Turns a command into a sentence, such as "At 2 s, web-1 pauses for 500 ms." Pure. */
import type { Plan, ScheduledCommand } from "../plan/plan.ts";
import { labVisitorRate, parseRateRequest, visitorRateText } from "../plan/visitor-rate.ts";
import { formatPreciseDuration } from "../time-text.ts";
import type { Target } from "./addresses.ts";
import { type CommandTemplate, descriptors } from "./command.ts";
import { formatTarget } from "./command-format.ts";
import { parseRule, type Rule } from "./command-rule.ts";
import { nodeName } from "./command-targets.ts";
import { isRest } from "./descriptors/partition.ts";
import { joinWithAnd } from "./wording.ts";

const roleOf = ({ pattern, standing }: Target): string | undefined =>
	standing === null ? /^role:(.+)/.exec(pattern)?.[1] : undefined;

/** @param quantifier goes before a role, as in "each node with the role web" */
function describeNodes(target: Target, quantifier: "each" | "a"): string {
	const role = roleOf(target);
	return role === undefined ? formatTarget(target) : `${quantifier} node with the role ${role}`;
}

const names = (targets: readonly Target[]): string =>
	joinWithAnd(targets.map((target) => describeNodes(target, "each")));

const groupNames = (targets: readonly Target[]): string =>
	joinWithAnd(targets.map((target) => (isRest(target) ? "all other nodes" : formatTarget(target))));

function describeTarget(template: CommandTemplate, plan: Plan): string {
	if ("nodes" in template) return names(template.nodes);
	if ("groups" in template) return template.groups.map(groupNames).join(" from ");
	if ("sequence" in template) return `message #${template.sequence} from ${nodeName(template.from, plan)}`;
	if (!("isOneWay" in template)) return template.kind === "ask" ? formatTarget(template.node) : "";
	const ends = [template.from, template.to];
	const [from, to] = ends.map((end) =>
		end.pattern === "*" && end.standing === null ? "another node" : describeNodes(end, "a"),
	);
	const link = ends.some(({ vertices, standing }) => vertices.length > 1 && standing !== "leader")
		? "each link"
		: "the link";
	return template.isOneWay ? `${link} from ${from} to ${to}` : `${link} between ${from} and ${to}`;
}

/** Null unless the command gives crowds another rate. */
function describeRate(template: CommandTemplate, plan: Plan): string | null {
	if (template.kind !== "ask") return null;
	const rate = parseRateRequest(template.line);
	const areCrowds = template.node.vertices.every((node) => labVisitorRate(plan, node) !== undefined);
	return rate === null || !areCrowds ? null : `${formatTarget(template.node)} sends ${visitorRateText(rate)}`;
}

function describeRule({ template, durationUs }: Rule, plan: Plan): string | null {
	const descriptor = descriptors[template.kind];
	const subject = describeTarget(template, plan);
	const clause = describeRate(template, plan) ?? descriptor.describe(subject, template);
	if (clause === null || durationUs === null) return clause;
	const duration = formatPreciseDuration(durationUs);
	return descriptor.describeTimed?.(subject, template, duration) ?? `${clause} for ${duration}`;
}

function describeLasting({ template, durationUs }: Rule, plan: Plan): string | undefined {
	if (durationUs !== null) return undefined;
	return descriptors[template.kind].describeLasting?.(describeTarget(template, plan), template);
}

/**
 * What a command does, such as "web-1 pauses for 500 ms".
 * @param switchedOn the spares that the command switched on, which only a run can tell
 * @returns null for a line that reads well enough as it is
 * @throws GrammarError `command-invalid`
 */
export function commandClause(line: string, plan: Plan, switchedOn: readonly number[] = []): string | null {
	const rule = parseRule(line, plan);
	const { template, timing } = rule;
	if (timing !== null) return null;
	if (template.kind !== "restart" || switchedOn.length === 0) return describeRule(rule, plan);
	const spares = joinWithAnd(switchedOn.map((node) => nodeName(node, plan)));
	const start = `${spares} ${switchedOn.length === 1 ? "is" : "are"} switched on`;
	const nodes = template.nodes.filter(({ vertices }) => !vertices.every((node) => switchedOn.includes(node)));
	if (nodes.length === 0) return start;
	return `${describeRule({ ...rule, template: { ...template, nodes } }, plan)}, and ${start}`;
}

/** Like `commandClause`, with the time. @param isRepaired a later command ends the fault */
export function commandSentence({ atUs, line }: ScheduledCommand, plan: Plan, isRepaired = false): string | null {
	const rule = parseRule(line, plan);
	if (rule.timing !== null) return null;
	const clause = (isRepaired ? undefined : describeLasting(rule, plan)) ?? describeRule(rule, plan);
	return clause === null ? null : `At ${formatPreciseDuration(atUs)}, ${clause}.`;
}
