/** Tab completion for a laptop's terminal. It knows the files from the lines that have worked. Pure. */

import { parseShell } from "../../../shared/shell/parse.ts";
import { commandsOf, literalOf, type SimpleCommand } from "../../../shared/shell/tree.ts";
import { isRedirection, placeAtEnd, quote, unquote } from "../../../shared/text/unix-tokens.ts";
import type { ShellCommand } from "./model.ts";
import { rootDirectory, type TerminalLine } from "./transcript.ts";
import { editorWords } from "./unix-words.ts";

export interface CompletionContext {
	readonly commands: readonly ShellCommand[];
	readonly lines: readonly Pick<TerminalLine, "line" | "ok" | "phase" | "typedIn">[];
	readonly directory: string;
}

export interface Completion {
	/** Replaces the text before the cursor. */
	readonly text: string;
	/** The words that fit, if there are several. */
	readonly choices: readonly string[];
}

/** The path without a leading slash. The root is empty. */
function resolvePath(directory: string, path: string): string {
	const parts: string[] = [];
	for (const part of (path.startsWith(rootDirectory) ? path : `${directory}/${path}`).split("/")) {
		if (part === "..") parts.pop();
		else if (part !== "." && part !== "") parts.push(part);
	}
	return parts.join("/");
}

/** Paths without a leading slash. A directory's ends with a slash. */
type KnownPaths = Set<string>;

const pathsUnder = (known: KnownPaths, path: string): readonly string[] =>
	[...known].filter((other) => other === path || other.startsWith(`${path}/`));

function transfer(known: KnownPaths, operands: readonly string[], { isMove }: { readonly isMove: boolean }): void {
	const last = operands.at(-1) ?? "";
	const isIntoDirectory = last === "" || known.has(`${last}/`);
	for (const source of operands.slice(0, -1)) {
		const target = isIntoDirectory ? resolvePath(last, source.slice(source.lastIndexOf("/") + 1)) : last;
		const paths = pathsUnder(known, source);
		for (const path of isMove ? paths : []) known.delete(path);
		for (const path of paths.length === 0 ? [source] : paths) known.add(target + path.slice(source.length));
	}
}

/** Computed names, such as patterns, are left out. @returns the working directory after the command */
function applyCommand(known: KnownPaths, { words, redirects }: SimpleCommand, directory: string): string {
	const toPath = (text: string | null): readonly string[] => (text === null ? [] : [resolvePath(directory, text)]);
	const [word, ...args] = words.map(literalOf);
	const operands = args.filter((text) => text?.startsWith("-") !== true).flatMap(toPath);
	const written = redirects.flatMap((redirect) => (redirect.kind === "write" ? toPath(literalOf(redirect.file)) : []));
	for (const path of written) if (path !== "dev/null") known.add(path);
	if (word === "mkdir") for (const path of operands) known.add(`${path}/`);
	if (word === "touch" || editorWords.includes(word ?? "")) for (const path of operands) known.add(path);
	if (word === "save" || word === "open") for (const path of operands.slice(0, 1)) known.add(path);
	if (word === "rm" || word === "rmdir")
		for (const path of operands.flatMap((operand) => pathsUnder(known, operand))) known.delete(path);
	if ((word === "cp" || word === "mv") && args.at(-1) !== null) transfer(known, operands, { isMove: word === "mv" });
	return word === "cd" ? (operands[0] ?? "") : directory;
}

/** The paths that exist according to the lines. */
function listKnownPaths(lines: CompletionContext["lines"]): readonly string[] {
	const known: KnownPaths = new Set();
	for (const { line, typedIn } of lines.filter(({ ok, phase }) => ok && phase === "answered")) {
		const parsed = parseShell(line);
		let directory = typedIn;
		for (const command of parsed.kind === "script" ? commandsOf(parsed.statements) : [])
			directory = applyCommand(known, command, directory);
	}
	return [...known];
}

/** The entries of the directory that `partial` names, written like `partial`. */
function pathCandidates({ lines, directory }: CompletionContext, partial: string): readonly string[] {
	const typedFolder = partial.slice(0, partial.lastIndexOf("/") + 1);
	const folder = resolvePath(directory, typedFolder);
	const prefix = folder === "" ? "" : `${folder}/`;
	return listKnownPaths(lines)
		.filter((path) => path.startsWith(prefix) && path !== prefix)
		.map((path) => typedFolder + path.slice(prefix.length).replace(/\/.*/s, "/"));
}

/** @param before the tokens of the command before the word that is being typed */
function candidatesAfter(context: CompletionContext, before: readonly string[], partial: string): readonly string[] {
	const [first] = before;
	if (isRedirection(before.at(-1) ?? "") || (first === undefined && partial.includes("/")))
		return pathCandidates(context, partial);
	if (first === undefined || first === "help" || first === "man") return context.commands.map(({ word }) => word);
	const options = context.commands.find(({ word }) => word === first)?.options ?? [];
	const option = options.find(({ name }) => before.at(-1) === `--${name}`);
	if (option !== undefined) return option.values;
	if (partial.startsWith("-")) return options.map(({ name }) => `--${name}`).filter((name) => !before.includes(name));
	const paths = pathCandidates(context, partial);
	return ["cd", "rmdir"].includes(first) ? paths.filter((path) => path.endsWith("/")) : paths;
}

/** Completes the last word of `typed` as far as the candidates agree. */
export function complete(context: CompletionContext, typed: string): Completion {
	const place = placeAtEnd(typed);
	if (typeof place === "string") return { text: typed, choices: [] };
	const partial = unquote(typed.slice(place.wordStart));
	const candidates = candidatesAfter(context, place.tokens, partial);
	const fitting = [...new Set(candidates)].filter((word) => word.startsWith(partial)).sort();
	if (fitting.length === 0) return { text: typed, choices: [] };
	const word = commonPrefix(fitting);
	const isWhole = fitting.length === 1 && !word.endsWith("/");
	const head = typed.slice(0, place.wordStart);
	return {
		text: `${head}${quote(word, { isWhole })}${isWhole ? " " : ""}`,
		choices: fitting.length > 1 ? fitting : [],
	};
}

/** By whole characters, so that it never ends inside an emoji. */
function commonPrefix([first = "", ...others]: readonly string[]): string {
	const characters = [...first];
	while (others.some((other) => !other.startsWith(characters.join("")))) characters.pop();
	return characters.join("");
}
