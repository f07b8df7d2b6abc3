/**
 * A step of an experiment: a command that the user is asked to give, and the commands that count as it.
 *
 *     crash web-1 web-2          all of these
 *     crash any 3 of web-*       that many of these
 *     crash leader of server-*   the one that leads at that time
 *     ask laptop "cat *"         a request, in which * stands for any text
 *
 * The value of `set link` and of `rate` is a minimum. Other values, such as the size of a clock's step, do not matter.
 * Pure.
 */
import type { Plan } from "../plan/plan.ts";
import { globMatches } from "../plan/plan-index.ts";
import { parseRateRequest } from "../plan/visitor-rate.ts";
import { Cursor } from "../text/scanner.ts";
import type { Command, CommandTemplate } from "./command.ts";
import { resolveTemplate, targetsOf } from "./command-resolution.ts";
import { verticesOf } from "./command-targets.ts";
import { takeTemplate } from "./command-verbs.ts";
import { nodeSlot, type SlotSetting, settingsOf } from "./fault-slots.ts";

export interface StepPattern {
	/** One command for each node or link. */
	readonly targets: readonly Command[];
	/** How many of the targets it takes; null for all. */
	readonly count: number | null;
	readonly needsLeader: boolean;
}

const countClause = /(?<=^\s*\S+ )any ([1-9]\d{0,3}) of /;

function splitByTarget(template: CommandTemplate, plan: Plan, isChoice: boolean): readonly Command[] | string {
	if (isChoice && "nodes" in template)
		return verticesOf(template.nodes).map((node) => ({ ...template, nodes: [node] }));
	const commands = resolveTemplate(template, plan, () => null);
	if (typeof commands === "string") return commands;
	return commands.flatMap((command): readonly Command[] =>
		"nodes" in command ? command.nodes.map((node) => ({ ...command, nodes: [node] })) : [command],
	);
}

/** @throws GrammarError `command-invalid` */
export function parseStep(text: string, plan: Plan): StepPattern {
	const written = countClause.exec(text)?.[1];
	// Blanks keep the positions of errors.
	const line = text.replace(countClause, (clause) => " ".repeat(clause.length));
	const cursor: Cursor = new Cursor(line, "command-invalid");
	const template = takeTemplate(cursor, plan);
	cursor.expectEnd();
	const standings = targetsOf(template).flatMap(({ standing }) => standing ?? []);
	const needsLeader = standings.length > 0;
	if (needsLeader && (!("nodes" in template) || standings.includes("followers")))
		cursor.failAt(0, "a step can name the leader only as in crash leader of server-*");
	const count = written === undefined ? (needsLeader ? 1 : null) : Number(written);
	const targets = splitByTarget(template, plan, count !== null);
	if (typeof targets === "string") cursor.failAt(0, targets);
	if (targets.length < (count ?? 1)) cursor.failAt(0, "the lab has too few of these", "unknown-target");
	return { targets, count, needsLeader };
}

const rateOf = (command: Command): number | null => (command.kind === "ask" ? parseRateRequest(command.line) : null);

/** A request leaves nothing behind, unless it sets a crowd's rate. */
export const isRequest = (command: Command): boolean => command.kind === "ask" && rateOf(command) === null;

/** As `settingsOf`, but a request has the slot of its node, like the active fault that it can cause. */
export function stepSettingsOf(command: Command): readonly SlotSetting[] {
	return command.kind === "ask" ? [{ slot: nodeSlot("ask", command.node), command }] : settingsOf(command);
}

/** Whether a command that concerns the same slot does what the step asks for. */
export function fulfils(given: Command, wanted: Command): boolean {
	if (given.kind === "setLink" && wanted.kind === "setLink") return (given.value ?? -1) >= (wanted.value ?? 0);
	if (given.kind === "partition" && wanted.kind === "partition")
		return given.groups.some((group) => group.join() === wanted.groups[0]?.join());
	if (given.kind !== "ask" || wanted.kind !== "ask") return given.kind === wanted.kind;
	const wantedRate = rateOf(wanted);
	return wantedRate === null ? globMatches(wanted.line, given.line.trim()) : (rateOf(given) ?? -1) >= wantedRate;
}
