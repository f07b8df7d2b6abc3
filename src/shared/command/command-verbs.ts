/** Selects a command by its verb and keyword. Several commands can share a verb, as `slow` and `slow disk` do. Pure. */

import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import type { Cursor } from "../text/scanner.ts";
import { withoutAttachmentId } from "./attachment-clause.ts";
import { type CommandKind, type CommandTemplate, commandKinds, descriptors } from "./command.ts";
import { labFileWordOf } from "./link-properties.ts";

export interface Verb {
	/** The command that the verb stands for without a keyword. */
	readonly bare: CommandKind | undefined;
	/** Its other commands. */
	readonly keyworded: readonly CommandKind[];
	readonly usage: string;
}

function wordsOf(kind: CommandKind): readonly string[] {
	const { alias, verb } = descriptors[kind].grammar;
	return alias === undefined ? [verb] : [alias, verb];
}

function buildVerb(word: string): Verb {
	const kinds = commandKinds.filter((kind) => wordsOf(kind).includes(word));
	const bare = kinds.find((kind) => descriptors[kind].grammar.keyword === undefined);
	const keyworded = kinds.filter((kind) => kind !== bare);
	const lines = (bare === undefined ? keyworded : [bare, ...keyworded]).flatMap((kind) => {
		const { keyword = "", examples } = descriptors[kind].grammar;
		return examples.map((example) => joinWords(word, keyword, example));
	});
	const usage = lines.map((line, index) => (index > 0 && index === lines.length - 1 ? `or ${line}` : line)).join(", ");
	return { bare, keyworded, usage };
}

/** Joins the words that are not empty. */
export function joinWords(...words: readonly string[]): string {
	return words.filter((word) => word !== "").join(" ");
}

export const verbs: ReadonlyMap<string, Verb> = new Map(
	commandKinds.flatMap(wordsOf).map((word) => [word, buildVerb(word)]),
);

/** User-facing verbs, in documentation order. */
export const commandVerbs: readonly string[] = [...verbs.keys()].filter((verb) => verb !== "halt");

/**
 * The keyword in this lab; empty if the command has none. If a node is called `disk`, that of `slow disk` is `disks`,
 * so that `slow disk 4x` slows that node.
 */
export function keywordOf(kind: CommandKind, plan: Plan): string {
	const { verb, keyword = "" } = descriptors[kind].grammar;
	const bare = verbs.get(verb)?.bare;
	if (keyword === "" || bare === undefined || descriptors[bare].target !== "nodes") return keyword;
	let word = keyword;
	while (planIndexOf(plan).nodesMatching(word).length > 0) word += "s";
	return word;
}

/** The verb and keyword that start the canonical line. */
export function commandHead(kind: CommandKind, plan: Plan): string {
	return joinWords(descriptors[kind].grammar.verb, keywordOf(kind, plan));
}

function takeKind(cursor: Cursor, plan: Plan, { bare, keyworded }: Verb): CommandKind {
	// The end of a link can have the name of a keyword, as in `heal all b`.
	if (bare !== undefined && descriptors[bare].target === "link") {
		if (cursor.peek(1).kind !== "end" && planIndexOf(plan).vertexOf(cursor.peek().text) !== undefined) return bare;
	}
	const kind = keyworded.find((candidate) => cursor.takeWord(keywordOf(candidate, plan))) ?? bare;
	if (kind !== undefined) return kind;
	const keywords = keyworded.map((candidate) => keywordOf(candidate, plan));
	cursor.fail(cursor.peek(), keywords.join(" or "), keywords);
}

/** Parses a verb and its arguments. */
export function takeTemplate(cursor: Cursor, plan: Plan): CommandTemplate {
	const token = cursor.expectWord("a command", commandVerbs);
	const verb = verbs.get(token.text);
	if (verb === undefined) cursor.fail(token, "a command", [...commandVerbs, "every", "when"]);
	cursor.usage = verb.usage;
	const kind = takeKind(cursor, plan, verb);
	return { kind, ...descriptors[kind].grammar.parse(cursor, plan) } as CommandTemplate;
}

/**
 * A canonical line with the words that menus and lab files use: `hold` for `clog`, `latency` for `floorUs`. It still
 * parses, but has lost the hash of an attachment.
 */
export function withDisplayWords(line: string, plan: Plan): string {
	const words = withoutAttachmentId(line).split(" ");
	const isRule = !verbs.has(words[0] ?? "");
	for (const kind of commandKinds) {
		const { verb, alias } = descriptors[kind].grammar;
		const position = words.indexOf(verb);
		// In a rule, the word could also be a name or a part of a text.
		const isVerb = position === 0 || (isRule && !line.includes('"') && planIndexOf(plan).vertexOf(verb) === undefined);
		if (alias !== undefined && position >= 0 && isVerb) words[position] = alias;
	}
	const isName = (word: string): boolean => planIndexOf(plan).vertexOf(word) !== undefined;
	return words.map((word) => (words[0] === "set" && !isName(word) ? labFileWordOf(word) : word)).join(" ");
}
