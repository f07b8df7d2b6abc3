/** Features are the units in which answers are compared: short sequences of tokens, with their positions. Pure. */
import type { Syntax } from "../../program-check/syntax.ts";

/** A range of a text, in UTF-16 code units. `to` is exclusive. */
export interface Span {
	readonly from: number;
	readonly to: number;
}

/** A token or a sequence of tokens. Equal keys match, whatever the original text was. */
export interface Feature extends Span {
	readonly key: string;
}

/** How the syntax nodes of one program become tokens. */
export interface TokenRules {
	/** The syntax tree has no round brackets or braces, so these nodes stand for their opening one. */
	readonly brackets: ReadonlySet<string>;
	isStatement(node: Syntax): boolean;
	/** Whether the node and its children give no tokens. */
	isIgnored(node: Syntax): boolean;
	/** The keys of the tokens that a node itself contributes, without those of its children. */
	keysOf(node: Syntax): readonly string[];
}

/** Every sequence of `length` consecutive tokens, or one sequence of all tokens if there are fewer. */
export function sequencesOf(tokens: readonly Feature[], length: number): readonly Feature[] {
	const count = tokens.length === 0 ? 0 : Math.max(1, tokens.length - length + 1);
	return Array.from({ length: count }, (_, start) => {
		const sequence = tokens.slice(start, start + length);
		return {
			key: sequence.map(({ key }) => key).join(" "),
			from: (sequence[0] as Feature).from,
			to: (sequence.at(-1) as Feature).to,
		};
	});
}

/** Sorts the spans, and joins those that overlap or have only spaces between them. */
export function mergeSpans(text: string, spans: readonly Span[]): readonly Span[] {
	const merged: Span[] = [];
	for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
		const last = merged.at(-1);
		if (last === undefined || /[^ ]/.test(text.slice(last.to, from))) merged.push({ from, to });
		else merged[merged.length - 1] = { from: last.from, to: Math.max(last.to, to) };
	}
	return merged;
}
