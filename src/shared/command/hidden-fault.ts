/**
 * A fault that is hidden from the user: the seed determines its time and its target node.
 *
 *     6s to 10s crash one of web-* db-*
 *
 * The plan stores only the candidates, so it does not reveal the fault. Pure.
 */

import type { HiddenFault, Plan, ScheduledCommand } from "../plan/plan.ts";
import { isSpare } from "../plan/spares.ts";
import { Cursor, GrammarError } from "../text/scanner.ts";
import { formatDurationUs } from "../units.ts";
import type { Command } from "./command.ts";
import { formatCommand, stripListBullet } from "./command-grammar.ts";
import { withoutOffNodes } from "./command-resolution.ts";
import { formatRule, parseRule, plainCommand, type Rule } from "./command-rule.ts";
import { takeDurationUs } from "./command-targets.ts";
import { commandHead } from "./command-verbs.ts";

type NodesCommand = Extract<Command, { readonly nodes: readonly number[] }>;

const usage = "6s to 10s crash one of web-*";
const oneOfPattern = /\bone\s+of(?=\s)/i;

/** Whether a scenario line is meant as a hidden fault, even if it is malformed. */
export function isHiddenFault(line: string): boolean {
	const plain = stripListBullet(line);
	return oneOfPattern.test(plain.replace(/".*/s, "")) || /^\s*\d\S*\s+to\s/i.test(plain);
}

/** Replaces "one of" with spaces, so that the other words keep their positions. */
export const withoutOneOf = (line: string): string => line.replace(oneOfPattern, (match) => " ".repeat(match.length));

/** @throws GrammarError `command-invalid` */
export function parseHiddenFault(input: string, plan: Plan): HiddenFault {
	const line = stripListBullet(input);
	const cursor: Cursor = new Cursor(line, "command-invalid");
	cursor.usage = usage;
	const fromUs = takeDurationUs(cursor, "the earliest time, such as 6s", 0);
	if (!cursor.takeWord("to")) cursor.fail(cursor.peek(), "to and the latest time, such as 6s to 10s");
	const toUs = takeDurationUs(cursor, "the latest time, such as 10s", fromUs);
	const { at } = cursor.peek();
	const rest = line.slice(at);
	if (!oneOfPattern.test(rest)) cursor.failAt(at, "expected one of before the nodes, such as crash one of web-*");
	const rule = parseRuleAt(withoutOneOf(rest), plan, at);
	const template = withoutOffNodes(rule.template, (node) => isSpare(node, plan));
	const command = plainCommand({ ...rule, template, durationUs: null }, plan);
	if (command === null)
		cursor.failAt(at, "a hidden fault is one command for named nodes, without leader of, every or when");
	if (!("nodes" in command)) cursor.failAt(at, "expected a command for nodes, such as crash");
	return { fromUs, toUs, line: formatRule({ ...rule, template }, plan) };
}

function parseRuleAt(text: string, plan: Plan, offset: number): Rule {
	try {
		return parseRule(text, plan);
	} catch (error) {
		if (!(error instanceof GrammarError)) throw error;
		throw new GrammarError(error.code, error.complaint, offset + error.position, usage, error.issue);
	}
}

/** Inverse of `parseHiddenFault` for the same plan. */
export function formatHiddenFault({ fromUs, toUs, line }: HiddenFault, plan: Plan): string {
	const head = commandHead(parseRule(line, plan).template.kind, plan);
	return `${formatDurationUs(fromUs)} to ${formatDurationUs(toUs)} ${head} one of${line.slice(head.length)}`;
}

/** The candidate nodes. A spare could be off, so it is one only if the line has no others. */
export function candidateNodes({ line }: HiddenFault, plan: Plan): readonly number[] {
	const { nodes } = parseNodesCommand(line, plan);
	const regular = nodes.filter((node) => !isSpare(node, plan));
	return regular.length > 0 ? regular : nodes;
}

/**
 * Selects one candidate node and returns the command line for it.
 * @param choose maps the number of candidates to an index
 */
export function resolveHiddenFault(fault: HiddenFault, plan: Plan, choose: (count: number) => number): string {
	const command = parseNodesCommand(fault.line, plan);
	const { durationUs } = parseRule(fault.line, plan);
	const candidates = candidateNodes(fault, plan);
	const chosen = formatCommand({ ...command, nodes: [candidates[choose(candidates.length)] as number] }, plan);
	return durationUs === null ? chosen : `${chosen} for ${formatDurationUs(durationUs)}`;
}

function parseNodesCommand(line: string, plan: Plan): NodesCommand {
	return plainCommand({ ...parseRule(line, plan), durationUs: null }, plan) as NodesCommand;
}

/** Whether a lab-issued command came from a hidden fault, that is, is not listed in the scenario. */
export function isFromHiddenFault(
	{ atUs, line }: ScheduledCommand,
	{ story, hiddenFaults }: Pick<Plan, "story" | "hiddenFaults">,
): boolean {
	return hiddenFaults !== undefined && !story.some((command) => command.atUs === atUs && command.line === line);
}

/** The target node of a lab-issued command if it came from a hidden fault, else null. */
export function hiddenFaultTarget(command: ScheduledCommand, plan: Plan): number | null {
	return isFromHiddenFault(command, plan) ? (parseNodesCommand(command.line, plan).nodes[0] ?? null) : null;
}
