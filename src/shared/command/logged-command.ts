/** Parses the canonical lines that events and saved sessions hold, so that their readers need no syntax. Pure. */
import { nullOnError } from "../errors.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import { decodeOrNull } from "../events/preview.ts";
import { parseRefusal } from "../events/recorded-texts.ts";
import type { Plan, ScheduledCommand } from "../plan/plan.ts";
import { commandCharsMax } from "../text/scanner.ts";
import { type Command, type CommandKind, descriptors } from "./command.ts";
import { parseRule, plainCommand, type Rule } from "./command-rule.ts";

export interface LoggedCommand extends ScheduledCommand {
	/** One of `commandOrigins`. */
	readonly origin: string;
}

/** @param event a `commandApplied` or `commandRefused` */
export function loggedCommandOf({ kind, atUs, fields, body }: DecodedEvent): LoggedCommand {
	const value = decodeOrNull(body);
	const text = typeof value === "string" ? value : "";
	const line = kind === "commandRefused" ? (parseRefusal(text.slice(0, commandCharsMax))?.line ?? "") : text;
	return { atUs, line, origin: String(fields.origin) };
}

/** Null for an invalid line, which a file can contain. */
export function parseLoggedRule(line: string, plan: Plan): Rule | null {
	return nullOnError(() => parseRule(line, plan));
}

/**
 * The command, if the line is a plain command of one of these kinds; otherwise null. Any other rule is followed in the
 * log by the plain commands that were derived from it. A line with another verb is not parsed, and costs little.
 */
export function parseLoggedCommand<Kind extends CommandKind>(
	line: string,
	plan: Plan,
	kinds: readonly Kind[],
): Extract<Command, { readonly kind: Kind }> | null {
	if (!kinds.some((kind) => line.startsWith(descriptors[kind].grammar.verb))) return null;
	const rule = parseLoggedRule(line, plan);
	const command = rule === null ? null : plainCommand(rule, plan);
	const isWanted = kinds.some((kind) => kind === command?.kind);
	return isWanted ? (command as Extract<Command, { readonly kind: Kind }>) : null;
}
