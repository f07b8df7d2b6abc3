/** Tab completion for a laptop's terminal. It knows the files from the lines that have worked. Pure. */

import { isOperator, quote, tokenPattern, tokensOf, unquote } from "../../../shared/text/unix-tokens.ts";
import type { ShellCommand } from "./model.ts";
import { rootDirectory, type TerminalLine } from "./transcript.ts";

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

/** Neither an option nor a pattern. */
const isPath = (token: string): boolean => !/^(-|[^"']*\*)/.test(token);

/** The paths that exist according to the lines. A directory's ends with a slash. */
function listKnownPaths(lines: CompletionContext["lines"]): readonly string[] {
	const known = new Set<string>();
	const remove = (path: string): void => {
		for (const other of known) if (other === path || other.startsWith(`${path}/`)) known.delete(other);
	};
	for (const { line, typedIn } of lines.filter(({ ok, phase }) => ok && phase === "answered")) {
		const [word, ...tokens] = tokensOf(line);
		const toPath = (token: string): string => resolvePath(typedIn, unquote(token));
		const end = tokens.findIndex(isOperator);
		const operands = (end < 0 ? tokens : tokens.slice(0, end)).filter(isPath).map(toPath);
		const [first, last = ""] = [operands[0], operands.at(-1)];
		if (word === "mkdir") for (const path of operands) known.add(`${path}/`);
		if (word === "touch") for (const path of operands) known.add(path);
		if (word === "rm" || word === "rmdir") for (const path of operands) remove(path);
		if ((word === "save" || word === "open") && first !== undefined) known.add(first);
		for (const source of word === "cp" || word === "mv" ? operands.slice(0, -1) : []) {
			const isIntoDirectory = last === "" || known.has(`${last}/`);
			if (word === "mv") remove(source);
			known.add(isIntoDirectory ? resolvePath(last, source.slice(source.lastIndexOf("/") + 1)) : last);
		}
		const target = tokens.at(-2)?.startsWith(">") ? tokens.at(-1) : undefined;
		if (target !== undefined) known.add(toPath(target));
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

/** @param before the tokens of the pipe's stage before the word that is being typed */
function candidatesAfter(context: CompletionContext, before: readonly string[], partial: string): readonly string[] {
	const [first] = before;
	if (first === undefined && partial.includes("/")) return pathCandidates(context, partial);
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
	const matches = [...typed.matchAll(tokenPattern)];
	const last = matches.at(-1);
	const isInWord = last !== undefined && !isOperator(last[0]) && last.index + last[0].length === typed.length;
	const tokens = (isInWord ? matches.slice(0, -1) : matches).map(([token]) => token);
	const partial = isInWord ? unquote(last[0]) : "";
	const candidates = candidatesAfter(context, tokens.slice(tokens.lastIndexOf("|") + 1), partial);
	const fitting = [...new Set(candidates)].filter((word) => word.startsWith(partial)).sort();
	if (fitting.length === 0) return { text: typed, choices: [] };
	const word = commonPrefix(fitting);
	const isWhole = fitting.length === 1 && !word.endsWith("/");
	const head = isInWord ? typed.slice(0, last.index) : typed;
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
