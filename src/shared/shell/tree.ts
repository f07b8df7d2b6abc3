/** The part of bash's language that the Unix shell runs, as a tree. Pure. */

export type WordPart =
	| { readonly kind: "text"; readonly text: string }
	/** `*`, `?` or a piece of `[...]`, outside quotes. */
	| { readonly kind: "wildcard"; readonly text: string }
	/** `name` can also be a number, `?`, `#`, `!`, `@` or `*`. */
	| { readonly kind: "variable"; readonly name: string; readonly isQuoted: boolean }
	/** `$(...)` */
	| { readonly kind: "output"; readonly statements: readonly Statement[]; readonly isQuoted: boolean };

export interface Word {
	readonly parts: readonly WordPart[];
	/** As the user typed it. */
	readonly source: string;
	/** The first character that is not quoted and only looks like a space, a quote or the dash of an option. */
	readonly lookalike: string | null;
}

export type Stream = "stdout" | "stderr";

export type Redirect =
	| { readonly kind: "read"; readonly file: Word }
	| { readonly kind: "document"; readonly text: Word }
	| { readonly kind: "write"; readonly stream: Stream; readonly file: Word; readonly isAppending: boolean }
	/** `2>&1` or `>&2`: `stream` goes where the other one goes. */
	| { readonly kind: "join"; readonly stream: Stream };

export interface SimpleCommand {
	readonly kind: "simple";
	/** Only without `words`. */
	readonly assignments: readonly { readonly name: string; readonly value: Word }[];
	readonly words: readonly Word[];
	readonly redirects: readonly Redirect[];
}

export interface Loop {
	readonly kind: "for";
	readonly name: string;
	readonly words: readonly Word[];
	readonly body: readonly Statement[];
	readonly redirects: readonly Redirect[];
}

export type Command = SimpleCommand | Loop;

/** One pipeline of a list. */
export interface Statement {
	/** `success` after `&&`, `failure` after `||`. */
	readonly runsAfter: "anything" | "success" | "failure";
	readonly commands: readonly Command[];
	readonly isTimed: boolean;
	/** With `&`. It has one simple command then, without redirections. */
	readonly isBackground: boolean;
	/** The commands as the user typed them. */
	readonly source: string;
}

/** @returns null if the word's value depends on variables, commands or files */
export function literalOf({ parts }: Word): string | null {
	const texts = parts.flatMap((part) => (part.kind === "text" ? [part.text] : []));
	return texts.length === parts.length ? texts.join("") : null;
}

function wordsOf(command: Command): readonly Word[] {
	const values = command.kind === "simple" ? command.assignments.map(({ value }) => value) : [];
	const targets = command.redirects.flatMap((redirect) =>
		redirect.kind === "join" ? [] : [redirect.kind === "document" ? redirect.text : redirect.file],
	);
	return [...values, ...command.words, ...targets];
}

/** With those in loops and in `$(...)`. */
export function allStatementsOf(statements: readonly Statement[]): readonly Statement[] {
	const inside = (command: Command): readonly Statement[] => [
		...wordsOf(command).flatMap(({ parts }) =>
			parts.flatMap((part) => (part.kind === "output" ? part.statements : [])),
		),
		...(command.kind === "for" ? command.body : []),
	];
	return statements.flatMap((statement) => [statement, ...allStatementsOf(statement.commands.flatMap(inside))]);
}

/** With those in loops and in `$(...)`. */
export function commandsOf(statements: readonly Statement[]): readonly SimpleCommand[] {
	return allStatementsOf(statements).flatMap(
		({ commands }) => commands.filter(({ kind }) => kind === "simple") as SimpleCommand[],
	);
}
