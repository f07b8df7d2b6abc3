/** What a shell publishes. Its view and the drawings of lessons read it. */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** A user typed a line, or has its answer. `key` is the number of the line. */
export const lineTyped = factName("shell.line", {
	key: is.string,
	line: is.string,
	/** Null: the user still waits. */
	answer: is.nullable(is.string),
	/** False: the line was not executed. */
	ok: is.boolean,
	/** Number of the line's first span at this node; 0: nothing was done for it. */
	span: is.number,
	/** How long the user waited for the answer. Absent in older sessions. */
	tookUs: is.optional(is.number),
});

/** A command of the shell, for completion in the window. */
export type KnownCommand = SchemaType<typeof knownCommand>;
const knownCommand = {
	word: is.string,
	usage: is.string,
	means: is.string,
	options: is.list({ name: is.string, values: is.list(is.string) }),
};

/** The commands that this shell has. */
export const commandsKnown = factName("shell.words", { words: is.list(knownCommand) });
