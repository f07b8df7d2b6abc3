/**
 * Splits the body of a container directive (`:::choice`) into its parts, and reads answer options from its list. Pure.
 */
import { type BlockOf, lessonLimits } from "../../lesson.ts";
import { type Directive, type LessonSource, type MarkdownNode, rangeOf, toDirective } from "../lesson-source.ts";
import type { TextReader } from "../text-reader.ts";

/** The content of a container directive: paragraphs, list items and block quote. */
export interface ContainerParts {
	readonly text: string;
	readonly items: readonly { readonly text: string; readonly at: number }[];
	readonly quote: string;
}

export function splitContainer(
	{ children, at: directiveOffset }: Directive,
	source: LessonSource,
	textReader: TextReader,
): ContainerParts {
	const texts: string[] = [];
	const items: { readonly text: string; readonly at: number }[] = [];
	const quotes: string[] = [];
	for (const node of children) {
		const { at, end } = rangeOf(node);
		if (toDirective(node, source.text) !== undefined)
			source.report(at, "a directive cannot stand in another one; a line with ::: may be missing above");
		else if (node.type === "heading")
			source.report(directiveOffset, "expected a line with ::: before the next heading");
		else if (node.type === "list")
			for (const item of node.children) {
				const range = rangeOf(item as MarkdownNode);
				items.push({ text: textReader.readMarkdown(range.at, range.end), at: range.at });
			}
		else if (node.type === "blockquote") quotes.push(textReader.readMarkdown(at, end));
		else texts.push(textReader.readMarkdown(at, end));
	}
	return { text: texts.join("\n\n"), items, quote: quotes.join("\n\n") };
}

interface OptionList extends Pick<ContainerParts, "items"> {
	/** Offset of the directive. */
	readonly at: number;
	readonly rightMax: number;
}

/** Parses options such as `- [x] Two`. An item's further lines are that option's feedback. */
export function readOptions(
	{ report }: LessonSource,
	{ at, items, rightMax }: OptionList,
): BlockOf<"choice">["options"] {
	const options = items.map((item) => {
		const match = /^\[([ xX])\][ \t]+/.exec(item.text);
		if (match === null) report(item.at, "expected [ ] before a wrong answer, or [x] before a right one");
		const [text = "", ...feedback] = item.text.slice(match?.[0].length ?? 0).split("\n");
		return { text: text.trimEnd(), isRight: match !== null && match[1] !== " ", feedback: feedback.join("\n").trim() };
	});
	const rightCount = options.filter(({ isRight }) => isRight).length;
	if (options.length < 2 || options.length > lessonLimits.options)
		report(at, `expected 2 to ${lessonLimits.options} answers: lines such as - [ ] Nobody`);
	else if (rightCount === 0 || rightCount > rightMax)
		report(at, rightMax === 1 ? "expected one right answer, with [x]" : "expected a right answer, with [x]");
	return options;
}

export const itemTexts = ({ items }: ContainerParts): string[] => items.map(({ text }) => text);
