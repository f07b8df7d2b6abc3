/**
 * A rule is a whole command line without its time: a command template with an optional repetition or trigger, and
 * duration.
 *
 *     [at 5s] [REPETITION | TRIGGER] COMMAND [for 3s]
 *     REPETITION: every 2s from 10s to 40s | every 2s [from 10s] 5 times
 *     TRIGGER:    (when | whenever) CONDITION [wait 50ms] [then]
 *
 * The kernel derives plain commands from it (core/kernel/rule-runner.ts). Pure.
 */

import type { Plan } from "../plan/plan.ts";
import { Cursor } from "../text/scanner.ts";
import { formatDurationUs } from "../units.ts";
import { dependsOnRun } from "./addresses.ts";
import { type Command, type CommandTemplate, descriptors } from "./command.ts";
import { formatTemplate } from "./command-format.ts";
import { resolveTemplate, targetsOf } from "./command-resolution.ts";
import { checkRange, takeDurationUs } from "./command-targets.ts";
import { formatTrigger, type Trigger, takeTrigger } from "./command-trigger.ts";
import { commandVerbs, takeTemplate } from "./command-verbs.ts";

export interface Repetition {
	readonly kind: "every";
	readonly periodUs: number;
	/** Simulation time of the first repetition; null: when the rule is given. */
	readonly fromUs: number | null;
	/** Inclusive; null if the rule gives the count instead. */
	readonly toUs: number | null;
	readonly count: number;
}

export interface Rule {
	/** Simulation time at which the rest of the line is given; null: at once. */
	readonly startUs: number | null;
	readonly timing: Repetition | Trigger | null;
	readonly template: CommandTemplate;
	/** The fault is reverted after this time; null: it stays. */
	readonly durationUs: number | null;
}

export const repetitionUsage = "every 2s from 10s to 40s pause a for 500ms, or every 2s 5 times pause a for 500ms";
export const noEffectText = "has no effect";
export const repetitionsMax = 10_000;
/** With the longest request behind it, the line still fits into a session. */
const timingCharsMax = 65_536;
/** The first words of repetitions and triggers. */
export const timingWords: readonly string[] = ["every", "when", "whenever"];

function takeRepetition(cursor: Cursor): Repetition {
	cursor.usage = repetitionUsage;
	const periodUs = takeDurationUs(cursor, "a period such as 2s", 1);
	const fromUs = cursor.takeWord("from") ? takeDurationUs(cursor, "the first time, such as 10s", 0) : null;
	const token = cursor.peek();
	if (fromUs !== null && cursor.takeWord("to")) {
		const toUs = takeDurationUs(cursor, "the last time, such as 40s", fromUs);
		const count = Math.floor((toUs - fromUs) / periodUs) + 1;
		if (count > repetitionsMax)
			cursor.failAt(token.at, `these are ${count} repetitions; at most ${repetitionsMax} are possible`);
		return { kind: "every", periodUs, fromUs, toUs, count };
	}
	const expected = `${fromUs === null ? "from 10s " : ""}to 40s, or a count such as 5 times`;
	const count = cursor.expectQuantity((text) => (/^\d{1,15}$/.test(text) ? Number(text) : undefined), expected);
	checkRange(cursor, token, count, { min: 1, max: repetitionsMax, rangeText: `1 to ${repetitionsMax} times` });
	if (!cursor.takeWord("times")) cursor.fail(cursor.peek(), "times", ["times"]);
	return { kind: "every", periodUs, fromUs, toUs: null, count };
}

function takeFaultDuration(cursor: Cursor, template: CommandTemplate, plan: Plan): number | null {
	const { at } = cursor.peek();
	if (!cursor.takeWord("for")) return null;
	const { inverse } = descriptors[template.kind];
	if (inverse === null) cursor.failAt(at, "this command cannot be undone, so it cannot have a duration");
	const reason = inverse.kind === "reset" ? inverse.rejectionReason?.(template, plan) : null;
	if (typeof reason === "string") cursor.failAt(at, reason);
	cursor.usage = "crash web-3 for 3s";
	return takeDurationUs(cursor, "a duration such as 3s", 1);
}

/** Only the watchdog issues `halt`: its step number is meaningless outside a recorded run. */
export function rejectHalt(cursor: Cursor): void {
	const verb = cursor.peek();
	if (verb.kind === "word" && verb.text === "halt") cursor.fail(verb, "a command", commandVerbs);
}

/** Parses the rest of the line. */
export function takeRule(cursor: Cursor, plan: Plan): Rule {
	const startUs = cursor.takeWord("at") ? takeDurationUs(cursor, "a time such as 6s or 250ms", 0) : null;
	if (startUs !== null) rejectHalt(cursor);
	const timing = cursor.takeWord("every") ? takeRepetition(cursor) : takeTrigger(cursor, plan);
	if (timing !== null) {
		rejectHalt(cursor);
		if (timingWords.includes(cursor.peek().text))
			cursor.failAt(cursor.peek().at, "a line can have only one every or when");
	}
	const { at } = cursor.peek();
	if (at > timingCharsMax) cursor.failAt(timingCharsMax, `the condition is longer than ${timingCharsMax} characters`);
	const template = takeTemplate(cursor, plan);
	if (template.kind === "skip" && (startUs !== null || timing !== null))
		cursor.failAt(at, "skip acts at once, so it cannot have at, every or when");
	const durationUs = takeFaultDuration(cursor, template, plan);
	cursor.expectEnd();
	return { startUs, timing, template, durationUs };
}

/** @throws GrammarError `command-invalid`, with the position, the expected token and a suggestion */
export function parseRule(line: string, plan: Plan): Rule {
	return takeRule(new Cursor(line, "command-invalid"), plan);
}

function formatRepetition({ periodUs, fromUs, toUs, count }: Repetition): string {
	const from = fromUs === null ? "" : ` from ${formatDurationUs(fromUs)}`;
	return `every ${formatDurationUs(periodUs)}${from} ${toUs === null ? `${count} times` : `to ${formatDurationUs(toUs)}`}`;
}

/** The canonical line. */
export function formatRule({ startUs, timing, template, durationUs }: Rule, plan: Plan): string {
	const start = startUs === null ? "" : `at ${formatDurationUs(startUs)} `;
	const prefix =
		timing === null ? "" : `${timing.kind === "every" ? formatRepetition(timing) : formatTrigger(timing)} `;
	return `${start}${prefix}${formatTemplate(template, plan)}${durationUs === null ? "" : ` for ${formatDurationUs(durationUs)}`}`;
}

/** Whether the rule acts when it is given, instead of at a later time, repeatedly or on a condition. */
export const isImmediate = ({ startUs, timing }: Rule): boolean => startUs === null && timing === null;

/** What the end of the run does to a rule, for a warning; null if the rule is carried out completely. */
export function describeLateness(
	{ startUs, timing, durationUs }: Rule,
	{ givenUs, untilUs }: { readonly givenUs: number; readonly untilUs: number },
): string | null {
	const atUs = startUs ?? givenUs;
	const { periodUs, fromUs, count } = timing?.kind === "every" ? timing : { periodUs: 0, fromUs: null, count: 1 };
	const firstUs = fromUs ?? atUs;
	const lastUs = firstUs + (count - 1) * periodUs;
	if (Math.max(atUs, firstUs) >= untilUs) return noEffectText;
	if (lastUs >= untilUs) return `is repeated only ${Math.ceil((untilUs - firstUs) / periodUs)} of ${count} times`;
	return durationUs !== null && lastUs + durationUs >= untilUs ? "is not undone" : null;
}

/** The command, if the rule is just one command that does not depend on the state of the run; otherwise null. */
export function plainCommand({ startUs, timing, template, durationUs }: Rule, plan: Plan): Command | null {
	if (startUs !== null || timing !== null || durationUs !== null || targetsOf(template).some(dependsOnRun)) return null;
	const commands = resolveTemplate(template, plan, () => null);
	return typeof commands !== "string" && commands.length === 1 ? (commands[0] as Command) : null;
}
