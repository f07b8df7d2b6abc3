/**
 * A command of the basic shell, and the function that executes it. A shell has only the commands that its lab can execute.
 * Pure.
 */
import type { Task } from "../../../core/node-api.ts";

export interface Answer {
	/** False: the command was not executed. */
	readonly ok: boolean;
	readonly text: string;
}

export const good = (text: string): Answer => ({ ok: true, text });
export const bad = (text: string): Answer => ({ ok: false, text });

/** An option such as `--copies 3`, at any position after the command. */
export interface Option {
	/** Without the dashes. */
	readonly name: string;
	/** Its value, such as `N`. */
	readonly value: string;
	readonly means: string;
	/** Some possible values, for completion. */
	readonly values: readonly string[];
}

/** The given options, by name. */
export type Options = ReadonlyMap<string, string>;

export interface Command {
	readonly word: string;
	/** The arguments, such as `FILE [SIZE]`; options are listed separately. */
	readonly usage: string;
	/** A short explanation for `help`. */
	readonly means: string;
	/** Maximum number of arguments, without options. */
	readonly argumentsMax: number;
	readonly options?: readonly Option[];
	/** @param given the arguments; some can be missing */
	run(given: readonly string[], options: Options): Answer | Task<Answer>;
}

export const unavailable = "the system did not answer in time; try again";
