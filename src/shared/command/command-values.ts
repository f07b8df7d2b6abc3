/** The values of a command: the text after its target, such as `4x` or `lossRatio 0.1`. Pure. */
import { Cursor } from "../text/scanner.ts";
import { type CommandKind, descriptors } from "./command.ts";
import { joinWords } from "./command-verbs.ts";
import { labFileWordOf } from "./link-properties.ts";

/** The values of the first usage example. */
export function exampleValues(kind: CommandKind): string {
	const { target, grammar } = descriptors[kind];
	const [example] = grammar.examples;
	if (target === "groups") return example.slice(example.lastIndexOf("}") + 1).trim();
	const targetWordCount = target === "none" ? 0 : target === "link" ? 2 : 1;
	return example.slice(new Cursor(example, "command-invalid").peek(targetWordCount).at);
}

/** Completes the beginning of a command's values with the first suggestions that are not zero. */
function completeValues(kind: CommandKind, words: readonly string[]): string {
	const suggestions = descriptors[kind].grammar.complete(words);
	if (suggestions.length === 0) return words.length === 0 ? exampleValues(kind) : words.join(" ");
	const isKeyword = suggestions.every((word) => /^[a-z]/i.test(word));
	const next = suggestions.find((word) => Number.parseFloat(word) !== 0) ?? "";
	return isKeyword ? completeValues(kind, [...words, next]) : joinWords(...words, next);
}

/** The values with which a menu item's prompt can be completed. */
export function promptValues(kind: CommandKind, prompt: string): string {
	return completeValues(kind, prompt.split(" ").slice(descriptors[kind].target === "link" ? 2 : 1));
}

/** Names a link's property as lab files do: `latency` for `floorUs`. */
export const withLabFileWord = (values: string): string => values.replace(/^\S+/, labFileWordOf);

export type SplitValues =
	/** `rest` follows the quoted text, such as the clause that names an attachment. */
	| { readonly kind: "text"; readonly text: string; readonly rest: string }
	| { readonly kind: "quantity"; readonly leadingWords: readonly string[]; readonly value: string };

/** @param values as a descriptor's grammar formats them, and not empty */
export function splitValues(values: string): SplitValues {
	const quoted = /^"(?:[^"\\]|\\.)*"/.exec(values)?.[0];
	if (quoted !== undefined) return { kind: "text", text: JSON.parse(quoted), rest: values.slice(quoted.length) };
	const words = values.split(" ");
	return { kind: "quantity", leadingWords: words.slice(0, -1), value: words.at(-1) as string };
}
