/** Chooses where a picture, formula or link goes, so that it is displayed and breaks nothing around it. Pure. */
import { required } from "../../shared/errors.ts";
import { type MarkdownNode, rangeOf, readLessonSource } from "../lesson/parsing/lesson-source.ts";
import { lexInline } from "../lesson/text/markdown-tokens.ts";
import { lessonFileName } from "./lesson-document.ts";

/** What precedes a line's text: the markers of quotations, lists, options, questions and a hint's language. */
const linePrefix = /^(?:\s*(?:>|(?:[-*+?]|\d+[.)])(?=\s)|\[[ xX]?\](?!\S)|(?:JavaScript|Python):))*\s*/;
const braces = /\{[^{}\n]*\}/g;
const tableRule = /^[\s>]*[|:-][\s|:-]*-[\s|:-]*$/m;
const buttons = ["run", "continue", "compare"];
/** These belong to the block before them. */
const attachments = ["stuck", "remark", "hint", "level"];

const linesOf = ({ position }: MarkdownNode): { readonly first: number; readonly last: number } => ({
	first: required(position, "a position").start.line,
	last: required(position, "a position").end.line,
});
const nameOf = (node: MarkdownNode | undefined): string => (node !== undefined && "name" in node ? node.name : "");

/** The levels of lists that are text. A walkthrough's inner lists are selectors, and a history lists operations. */
const textListDepths: ReadonlyMap<string, number> = new Map([
	["walkthrough", 1],
	["history", 0],
]);

function findParagraph(node: MarkdownNode, line: number, listDepthMax = Infinity): MarkdownNode | undefined {
	const { first, last } = linesOf(node);
	if (line < first || line > last || listDepthMax < 0 || !("children" in node)) return undefined;
	if (node.type === "paragraph") return node.data?.directiveLabel === true ? undefined : node;
	const depth = textListDepths.get(nameOf(node)) ?? listDepthMax - Number(node.type === "list");
	return node.children.flatMap((child) => findParagraph(child as MarkdownNode, line, depth) ?? [])[0];
}

/** Whether the line is in the text of a container, before any options or model answer. */
function isAboveLists(node: MarkdownNode, line: number): boolean {
	if (node.type !== "containerDirective" || node.name === "walkthrough" || line > linesOf(node).last) return false;
	return node.children.every((child) => child.type === "paragraph" || linesOf(child).first > line);
}

/** The first offset from the cursor on that is between words, and outside all markup. */
function findGap(paragraph: string, cursor: number): number | undefined {
	const lineStart = paragraph.slice(0, cursor).lastIndexOf("\n") + 1;
	const [line = ""] = paragraph.slice(lineStart).split("\n", 1);
	const isTable = tableRule.test(paragraph);
	if (isTable && !/\|.*\|/.test(line.replace(/^[\s>|:-]*$/, ""))) return undefined;
	const masked = lexInline(paragraph)
		.map(({ type, raw }) => (type === "text" || type === "br" ? raw : "x".repeat(raw.length)))
		.join("")
		.replace(braces, (value) => "x".repeat(value.length));
	const textStart = lineStart + (isTable ? line.indexOf("|") + 1 : (linePrefix.exec(line)?.[0].length ?? 0));
	const textEnd = lineStart + (isTable ? line.lastIndexOf("|") : line.replace(/\s*\\?$/, "").length);
	let at = Math.min(Math.max(cursor, textStart), textEnd);
	while (at !== textEnd && /^\S\S$/.test(masked.slice(Math.max(0, at - 1), at + 1))) at++;
	return at;
}

/**
 * The offset for the snippet: in the cursor's paragraph or, if there is none, as a paragraph of its own.
 * A picture splits no sentence: it follows the paragraph, or ends the text of a list item.
 * @throws QuorateError `lab-invalid` if the lesson has no head, or a container that is not closed before the next
 */
export function placeInline(
	text: string,
	cursor: number,
	isPicture: boolean,
): { readonly at: number; readonly isParagraph: boolean } {
	const { body, text: normalised } = readLessonSource(text, lessonFileName);
	const [first] = body;
	if (first === undefined) return { at: text.length, isParagraph: true };
	// The tree counts the head as one line.
	const skippedLines = normalised.slice(0, rangeOf(first).at).split("\n").length - linesOf(first).first;
	const lines = text.split("\n");
	const endOf = (treeLine: number): number => lines.slice(0, treeLine + skippedLines).join("\n").length;
	const line = text.slice(0, cursor).split("\n").length - skippedLines;
	let index = Math.max(
		0,
		body.findLastIndex((block) => linesOf(block).first <= line),
	);
	const node = body[index] ?? first;
	if (lines[line + skippedLines - 1]?.trim() === "" && isAboveLists(node, line))
		return { at: endOf(line), isParagraph: true };
	const paragraph = findParagraph(node, line);
	if (paragraph !== undefined) {
		const start = endOf(linesOf(paragraph).first - 1) + 1;
		const source = text.slice(start, endOf(linesOf(paragraph).last));
		// A picture or formula with a paragraph of its own keeps it.
		const isFigure = paragraph === node && lexInline(source).every(({ type }) => ["image", "formula"].includes(type));
		const isAtEnd = isPicture && !tableRule.test(source);
		if (isAtEnd && isAboveLists(node, line)) return { at: start + source.length, isParagraph: true };
		const isAfter = isFigure || (isAtEnd && paragraph === node);
		const gap = isAfter ? undefined : findGap(source, isAtEnd ? source.length : cursor - start);
		if (gap !== undefined) return { at: start + gap, isParagraph: false };
	}
	while (attachments.includes(nameOf(body[index + 1]))) index++;
	// Nothing may follow the button that ends a step.
	const isButton = (block: MarkdownNode): boolean => buttons.includes(nameOf(block));
	const boundary = body.slice(0, index + 1).findLastIndex((block) => block.type === "heading" || isButton(block));
	const previous = body[buttons.includes(nameOf(body[boundary])) ? boundary - 1 : index] ?? node;
	return { at: endOf(linesOf(previous).last), isParagraph: true };
}
