/** Parses a scenario's line for an editor: its meaning, and the offsets of its parts. Pure. */

import type { Plan } from "../plan/plan.ts";
import { Cursor, GrammarError, type Token } from "../text/scanner.ts";
import { tryParseDurationUs } from "../units.ts";
import type { Target } from "./addresses.ts";
import { type CommandTemplate, descriptors } from "./command.ts";
import { targetsOf } from "./command-resolution.ts";
import { parseRule, type Repetition, type Rule, rejectHalt, timingWords } from "./command-rule.ts";
import { takeDurationUs } from "./command-targets.ts";
import { isTriggerWord } from "./command-trigger.ts";
import { verbs } from "./command-verbs.ts";
import { isHiddenFault, parseHiddenFault, withoutOneOf } from "./hidden-fault.ts";

export interface TriggerTiming {
	readonly kind: "trigger";
	readonly condition: string;
	/** `whenever` instead of `when`. */
	readonly isRepeated: boolean;
	/** Null if the line has no `wait`. */
	readonly delayUs: number | null;
}

export type LineTiming =
	| { readonly kind: "once" }
	| Repetition
	| TriggerTiming
	/** A hidden fault begins at most this long after the line's time. */
	| { readonly kind: "hidden"; readonly windowUs: number };

export interface LineMeaning {
	/** When the line is given. */
	readonly atUs: number;
	readonly timing: LineTiming;
	readonly template: CommandTemplate;
	readonly durationUs: number | null;
}

/** Bounds the attempts to find the command after a condition. */
const verbsTriedMax = 16;
/** `leader of web-*`. */
const standingTokenCount = 3;

function remainingTokens(cursor: Cursor): readonly Token[] {
	const tokens = [cursor.next()];
	while (tokens.at(-1)?.kind !== "end") tokens.push(cursor.next());
	return tokens;
}

function countTargetTokens(template: CommandTemplate): number {
	const countOf = ({ standing }: Target): number => (standing === null ? 1 : standingTokenCount);
	const count = targetsOf(template).reduce((sum, target) => sum + countOf(target), 0);
	if ("groups" in template) return count + 2 * template.groups.length;
	if ("isOneWay" in template) return count + Number(template.isOneWay);
	return "sequence" in template ? 1 : count;
}

/**
 * Finds the command after `every` or `when`. A condition is not parsed, because it can name the messages and facts of a
 * user's program, which only the compiler knows.
 */
function findCommand(line: string, tokens: readonly Token[], plan: Plan): readonly [index: number, rule: Rule] {
	const isVerb = ({ kind, text }: Token): boolean => kind === "word" && verbs.has(text.toLowerCase());
	let error = new GrammarError("command-invalid", "expected a command", line.length, "");
	for (const token of tokens.filter(isVerb).slice(0, verbsTriedMax)) {
		try {
			return [tokens.indexOf(token), parseRule(line.slice(token.at), plan)];
		} catch (thrown) {
			if (!(thrown instanceof GrammarError)) throw thrown;
			error = thrown;
		}
	}
	throw error;
}

interface ParsedLine {
	readonly meaning: LineMeaning;
	/** The offsets at which the parts after the time begin; null for a line with two times. */
	readonly starts: readonly number[] | null;
}

/** @param tokens from the end of the line's time to the end of the line */
function findStarts(tokens: readonly Token[], headIndex: number, { template, durationUs }: Rule): readonly number[] {
	const targetIndex = headIndex + (descriptors[template.kind].grammar.keyword === undefined ? 1 : 2);
	const durationIndex = tokens.length - 1 - (durationUs === null ? 0 : 2);
	const indices = [0, headIndex, targetIndex, targetIndex + countTargetTokens(template), durationIndex];
	return indices.map((index) => (tokens[Math.min(index, tokens.length - 1)] as Token).at);
}

/** @param clause such as `when crashes >= 1 wait 1s then` */
function readTrigger(clause: string): TriggerTiming {
	const [, word, condition = "", delay = ""] =
		/^(\S+)\s*(.*?)(?:\swait\s+(\d\S*(?: \S+?)??))?(?:\s+then)?$/s.exec(clause) ?? [];
	const delayUs = tryParseDurationUs(delay) ?? null;
	return { kind: "trigger", condition: condition.trim(), isRepeated: word === "whenever", delayUs };
}

function parseLine(line: string, plan: Plan): ParsedLine {
	const cursor = new Cursor(line, "command-invalid");
	cursor.takeWord("at");
	const givenUs = timingWords.includes(cursor.peek().text) ? 0 : takeDurationUs(cursor, "a time such as 6s", 0);
	const hasSecondTime = cursor.takeWord("at");
	const atUs = hasSecondTime ? takeDurationUs(cursor, "a time such as 6s", givenUs) : givenUs;
	rejectHalt(cursor);
	const first = cursor.peek();
	const tokens = remainingTokens(cursor);
	const whole = isTriggerWord(first.text) ? null : parseRule(line.slice(first.at), plan);
	const [headIndex, rule] = whole?.timing === null ? [0, whole] : findCommand(line, tokens, plan);
	const { template, durationUs } = rule;
	const starts = findStarts(tokens, headIndex, rule);
	const repetition = whole?.timing?.kind === "every" ? whole.timing : ({ kind: "once" } as const);
	const timing = whole === null ? readTrigger(line.slice(first.at, starts[1]).trim()) : repetition;
	return { meaning: { atUs, timing, template, durationUs }, starts: hasSecondTime ? null : starts };
}

function parseHiddenLine(line: string, plan: Plan): ParsedLine {
	const { fromUs, toUs } = parseHiddenFault(line, plan);
	const plain = withoutOneOf(line);
	const [, ...tokens] = remainingTokens(new Cursor(plain, "command-invalid"));
	// The command follows `to 10s`.
	const headIndex = 2;
	const rule = parseRule(plain.slice(tokens[headIndex]?.at), plan);
	const { template, durationUs } = rule;
	const timing = { kind: "hidden", windowUs: toUs - fromUs } as const;
	return { meaning: { atUs: fromUs, timing, template, durationUs }, starts: findStarts(tokens, headIndex, rule) };
}

/** @throws GrammarError `command-invalid` */
export function parseLineParts(line: string, plan: Plan): ParsedLine {
	return (isHiddenFault(line) ? parseHiddenLine : parseLine)(line, plan);
}
