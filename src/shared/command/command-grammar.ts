/**
 * Entry points of the command grammar (docs/reference/faults.md), which labs, lessons, the CLI and the window share.
 * Only canonical lines are recorded.
 *
 *     VERB [KEYWORD] TARGET... [ARGUMENTS]        each command is described in descriptors/
 *
 * A TARGET is a node name, a glob such as `web-*`, `@region` or `role:web`, optionally after `leader of` or
 * `followers of`. command-rule.ts adds `at`, `for`, `every` and `when`. Pure.
 */

import type { Plan, ScheduledCommand } from "../plan/plan.ts";
import { Cursor, GrammarError } from "../text/scanner.ts";
import { escapeNormalised, normaliseLine } from "../text/typed-text.ts";
import { formatDurationUs } from "../units.ts";
import { formatAttachmentClause, withoutAttachmentId } from "./attachment-clause.ts";
import type { Command } from "./command.ts";
import {
	formatRule,
	parseRule,
	plainCommand,
	type Rule,
	rejectHalt,
	repetitionUsage,
	takeRule,
	timingWords,
} from "./command-rule.ts";
import { nodeName, takeDurationUs, verticesOf } from "./command-targets.ts";
import { isTriggerWord, triggerUsage } from "./command-trigger.ts";
import { verbs } from "./command-verbs.ts";
import { restPattern } from "./descriptors/partition.ts";
import { parseLoggedRule } from "./logged-command.ts";

export { formatCommand } from "./command-format.ts";
export { commandVerbs } from "./command-verbs.ts";

/** Usage example of a line's first word, for help and menus. */
export function commandUsage(word: string): string | undefined {
	return word === "every" ? repetitionUsage : isTriggerWord(word) ? triggerUsage : verbs.get(word)?.usage;
}

/**
 * Parses a line that must be one plain command. Use `parseRule` for a line that a user typed.
 * @throws GrammarError `command-invalid`, with the position, the expected token and a suggestion
 */
export function parseCommand(line: string, plan: Plan): Command {
	const command = plainCommand(parseRule(line, plan), plan);
	if (command === null)
		throw new GrammarError(
			"command-invalid",
			"expected one command for named nodes, without for, every or when",
			0,
			"crash web-3",
		);
	return command;
}

/** @throws GrammarError `command-invalid` */
export function canonicalLine(line: string, plan: Plan): string {
	return formatRule(parseRule(line, plan), plan);
}

/** Normalises pasted text and blanks out a leading list bullet. */
export function stripListBullet(line: string): string {
	return normaliseLine(line).replace(/^(\s*)[-–—•*](?=\s+(\d|every\s|when(ever)?\s))/, "$1 ");
}

/**
 * Parses a line for a run that is under way. A leading time, as in a scenario, means `at` this time. The line is then
 * given at once, so that the session records it, and takes effect later.
 * @throws GrammarError `command-invalid`
 */
export function parseLiveLine(line: string, plan: Plan): Rule {
	const cursor = new Cursor(stripListBullet(line), "command-invalid");
	cursor.usage = "6s crash web-3";
	const startUs = /^\d/.test(cursor.peek().text) ? takeDurationUs(cursor, "a time such as 6s or 250ms", 0) : null;
	const next = cursor.peek();
	if (startUs !== null && next.text === "to")
		cursor.failAt(next.at, "a hidden fault must be in the scenario before the run starts");
	if (startUs !== null && next.text === "at") cursor.failAt(next.at, "a line can have only one time");
	rejectHalt(cursor);
	const rule = takeRule(cursor, plan);
	return { ...rule, startUs: startUs ?? rule.startUs };
}

/** The command that hands `request` to a node character for character, and with it an attachment. */
export function askLine(node: string, request: string, attachmentId?: string): string {
	return escapeNormalised(`ask ${node} ${JSON.stringify(request)}`) + formatAttachmentClause({ attachmentId });
}

/** The request of an `ask` command as it is written, without its quotes. Null for any other command. */
export function askedText(line: string): string | null {
	const request = /^\s*ask\s+\S+\s+(.*?)\s*$/s.exec(withoutAttachmentId(line))?.[1];
	return request?.replace(/^"(.*)"$/s, "$1") ?? null;
}

/** The target of an `ask` command as it is written. Null for any other command. */
export const askedNode = (line: string): string | null => /^\s*ask\s+(\S+)\s/.exec(line)?.[1] ?? null;

/** The scenario line with the same effect as a command that was given at `atUs`. */
export function scenarioLine({ atUs, line }: ScheduledCommand): string {
	return escapeNormalised(line.startsWith("at ") ? line.slice("at ".length) : `${formatDurationUs(atUs)} ${line}`);
}

/**
 * Writes the largest group of a partition of all nodes as `{*}`, so that nodes that a lab gets later do not bridge it.
 * @param command with a canonical line
 */
export function withRestGroup(command: ScheduledCommand, plan: Plan): ScheduledCommand {
	const template = parseLoggedRule(command.line, plan)?.template;
	if (template?.kind !== "partition") return command;
	const groups = template.groups.map((group) => verticesOf(group.filter(({ standing }) => standing === null)));
	if (groups.flat().length < plan.nodes.length) return command;
	const largest = groups.reduce((best, group) => (group.length >= best.length ? group : best));
	const names = largest.map((node) => nodeName(node, plan)).join(" ");
	return { ...command, line: command.line.replace(`{${names}}`, `{${restPattern}}`) };
}

/**
 * Parses a time followed by a rule, such as `6s crash web-3`. A line with `every` or `when` needs no time: it is given
 * at its first repetition, but not before `startUs`.
 * @throws GrammarError `command-invalid`
 */
export function parseScheduled(line: string, plan: Plan, startUs = 0): ScheduledCommand {
	const cursor = new Cursor(stripListBullet(line), "command-invalid");
	cursor.usage = "6s crash web-3";
	cursor.takeWord("at");
	const atUs = timingWords.includes(cursor.peek().text)
		? null
		: takeDurationUs(cursor, "a time such as 6s or 250ms", 0);
	rejectHalt(cursor);
	const rule = takeRule(cursor, plan);
	const firstUs = rule.timing?.kind === "every" ? (rule.timing.fromUs ?? 0) : 0;
	return { atUs: atUs ?? Math.max(startUs, firstUs), line: formatRule(rule, plan) };
}
