/**
 * Replaces variables and `$(...)` in the words of one command, splits their unquoted values at spaces, and then replaces
 * wildcards. Pure.
 *
 * @source POSIX.1-2017, Shell Command Language, section 2.6
 */
import type { Task } from "../../../core/node-api.ts";
import type { Statement, Word, WordPart } from "../../../shared/shell/tree.ts";
import { formatThousands } from "../../../shared/units.ts";
import { checkOutputLength } from "./call.ts";
import type { Directories } from "./directories.ts";
import { readVariable, type Session } from "./session.ts";
import { unsupported } from "./shell-error.ts";
import { escapeWildcards, expandWildcards } from "./wildcards.ts";

/** Of one command or loop. */
const wordsMax = 4_096;

export interface ExpansionContext {
	readonly session: Session;
	readonly directories: Directories;
	/** Runs commands in a shell of their own. */
	capture(statements: readonly Statement[], session: Session): Task<{ readonly text: string; readonly status: number }>;
	/** Counts characters towards the limit of the line. */
	spend(length: number): void;
}

type Value = Extract<WordPart, { kind: "variable" | "output" }>;

/** A word after splitting. */
interface Field {
	text: string;
	pattern: string;
	isPattern: boolean;
}

function checkCount(count: number): void {
	if (count > wordsMax) unsupported(`sh: too many arguments; the maximum is ${formatThousands(wordsMax)}`);
}

class Fields {
	readonly all: Field[] = [];
	#open: Field | null = null;

	add(text: string, { isQuoted }: { readonly isQuoted: boolean }): void {
		if (this.#open === null) {
			this.#open = { text: "", pattern: "", isPattern: false };
			checkCount(this.all.push(this.#open));
		}
		this.#open.text += text;
		this.#open.pattern += isQuoted ? escapeWildcards(text) : text;
		this.#open.isPattern ||= !isQuoted && /[*?[]/.test(text);
	}

	split(value: string): void {
		for (const [, piece] of value.matchAll(/([^ \t\n]+)|[ \t\n]+/g)) {
			if (piece === undefined) this.close();
			else this.add(piece, { isQuoted: false });
		}
	}

	close(): void {
		this.#open = null;
	}
}

function withoutLineEnds(text: string): string {
	let end = text.length;
	while (text[end - 1] === "\n") end--;
	return text.slice(0, end);
}

export class Expansion {
	readonly #context: ExpansionContext;
	/** As assignments and `$(...)` have changed it so far. */
	session: Session;
	/** That of the last `$(...)`. */
	status = 0;

	constructor(context: ExpansionContext) {
		this.#context = context;
		this.session = context.session;
	}

	*words(words: readonly Word[]): Task<readonly string[]> {
		const fields = new Fields();
		for (const { parts } of words) {
			for (const part of parts) yield* this.#addPart(fields, part);
			fields.close();
		}
		const result: string[] = [];
		for (const { text, pattern, isPattern } of fields.all) {
			const paths = isPattern ? yield* expandWildcards(pattern, this.#context.directories) : [];
			checkCount(result.length + Math.max(1, paths.length));
			result.push(...(paths.length === 0 ? [text] : paths));
		}
		return result;
	}

	/** For an assignment or a here-document, which are neither split nor matched. */
	*text({ parts }: Word): Task<string> {
		let text = "";
		for (const part of parts) {
			text += part.kind === "text" || part.kind === "wildcard" ? part.text : (yield* this.#valuesOf(part)).join(" ");
			checkOutputLength(text.length);
		}
		return text;
	}

	*#addPart(fields: Fields, part: WordPart): Task {
		if (part.kind === "text" || part.kind === "wildcard")
			return fields.add(part.text, { isQuoted: part.kind === "text" });
		const values = yield* this.#valuesOf(part);
		const isJoined = part.isQuoted && part.kind === "variable" && part.name === "*";
		for (const [index, value] of (isJoined ? [values.join(" ")] : values).entries()) {
			if (index > 0) fields.close();
			if (part.isQuoted) fields.add(value, part);
			else fields.split(value);
		}
	}

	/** Only `$@` and `$*` have any number of values. */
	*#valuesOf(part: Value): Task<readonly string[]> {
		if (part.kind === "variable") {
			const values = ["@", "*"].includes(part.name)
				? this.session.argv.slice(1)
				: [readVariable(this.session, part.name)];
			for (const { length } of values) this.#context.spend(length);
			return values;
		}
		const { text, status } = yield* this.#context.capture(part.statements, this.session);
		this.status = status;
		this.session = { ...this.session, status };
		return [withoutLineEnds(text.replaceAll("\0", ""))];
	}
}
