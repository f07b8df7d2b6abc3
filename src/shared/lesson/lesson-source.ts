/**
 * The file of a lesson as text: its head in YAML, its body in Markdown with directives. Collects every mistake with its line
 * and column. Knows nothing of what the directives mean. Pure.
 */

import { directiveFromMarkdown } from "mdast-util-directive";
import { fromMarkdown } from "mdast-util-from-markdown";
import { directive } from "micromark-extension-directive";
import type { PlainValue } from "../codec.ts";
import { QuorateError } from "../errors.ts";
import type { Path } from "../lab/problems.ts";
import { type LabSource, readSource } from "../lab/source.ts";
import { suggestionHint } from "../nearest.ts";
import { normaliseLine, normaliseLineEnds, normaliseText } from "../typed-text.ts";
import { lessonLimits } from "./lesson.ts";

export type Markdown = ReturnType<typeof fromMarkdown>;
export type MarkdownNode = Markdown["children"][number];

export interface LessonSource {
	/** With plain spaces and line ends; every offset is one of this text. */
	readonly text: string;
	/** The head: `source.data` has its values. */
	readonly head: LabSource;
	readonly body: readonly MarkdownNode[];
	report(offset: number, message: string): void;
	/** @throws QuorateError `lab-invalid` listing every mistake, if there is one */
	throwIfAny(): void;
}

const advice = "Correct the file and try again; docs/lesson-format.md describes it.";
/** Deeper lists and quotations cost the parser more time than a lesson is worth. */
const markersMax = 12;
const headPattern = /^---[ \t]*\r?\n([\s\S]*?\r?\n)?(---[ \t]*)(?:\r?\n|$)/;

/**
 * Directives, lists, quotations and headings. What stands within a line is left to the window; here it would only take time,
 * and for a hostile text a lot of it.
 */
const blocksOnly = {
	flow: directive().flow ?? {},
	disable: {
		null: [
			"attention",
			"autolink",
			"characterEscape",
			"characterReference",
			"codeText",
			"definition",
			"hardBreakEscape",
			"htmlFlow",
			"htmlText",
			"labelEnd",
			"labelStartImage",
			"labelStartLink",
		],
	},
};

/** What would cost the parser more time than a lesson is worth, and a container that another one begins in. */
function excessIn(text: string, headLines: number): { readonly line: number; readonly message: string } | undefined {
	const lines = text.split("\n");
	let opened = "";
	for (let index = headLines; index < lines.length; index++) {
		const line = lines[index] as string;
		const markers = /^[\s>*+\d.)-]*/.exec(line)?.[0].match(/[>*+-]|\d+[.)]/g)?.length ?? 0;
		if (markers > markersMax && /[^-*_\s]/.test(line)) return { line: index + 1, message: `lists and quotations are nested deeper than ${markersMax} levels` };
		const [, colons, name = ""] = /^ {0,3}(:{3,})([a-z][\w-]*)?/i.exec(line) ?? [];
		if (colons === undefined) continue;
		if (name !== "" && opened !== "") return { line: index + 1, message: `expected a line with ::: first, where ${opened} ends` };
		opened = name === "" ? "" : `:::${name}`;
	}
	return undefined;
}

/** Every character that is seen becomes a space, so that what stands before keeps its place. */
function blank(text: string): string {
	return text.replace(/[^\t\n\r ]/g, (character) => (normaliseLine(character) === "" || normaliseLineEnds(character) === "\n" ? character : " "));
}

/** Moves no line or column. Two spaces before more text stay: in Markdown they are a line break. */
function withoutTrailingSpaces(text: string): string {
	const lines = text.split("\n");
	const isProse = (line = ""): boolean => /^\s*(?!::)\S/.test(line);
	return lines.map((line, index) => line.trimEnd() + (/ {2}\r?$/.test(line) && isProse(line) && isProse(lines[index + 1]) ? "  " : "")).join("\n");
}

/** Word processors write other quotation marks into the braces of a directive. */
function plainQuotes(text: string): string {
	return text.replace(/^ {0,3}::+[a-z].*\{.*$/gim, (line) => {
		const brace = line.indexOf("{");
		return line.slice(0, brace) + line.slice(brace).replace(/[“”„‟«»″]/g, '"');
	});
}

/** @throws QuorateError `lab-invalid` for a text that is too long or too deep to be read */
export function readLessonSource(written: string, fileName: string): LessonSource {
	const refuse = (message: string): never => {
		throw new QuorateError("lab-invalid", `${fileName}:${message}`, { advice });
	};
	if (written.length > lessonLimits.fileChars) refuse(`1:1: the file is longer than ${lessonLimits.fileChars} characters`);
	const original = withoutTrailingSpaces(written);
	const text = plainQuotes(normaliseText(original).text);
	if (text.split("\n").length > lessonLimits.fileLines) refuse(`1:1: the file has more than ${lessonLimits.fileLines} lines`);
	const match = headPattern.exec(text);
	if (match === null) refuse(`1:1: expected the head of the lesson: a line with ---, then lines such as title: Split-brain, and another line with ---`);
	const [whole, , end = "---"] = match as RegExpExecArray;
	const endAt = whole.lastIndexOf(end);
	const excess = excessIn(text, whole.split("\n").length - 1);
	if (excess !== undefined) refuse(`${excess.line}:1: ${excess.message}`);

	// Line ends and invisible characters stay, so that both texts have the same places.
	const { originalOffset } = normaliseText(original);
	const head = readSource(original.slice(0, originalOffset(endAt)) + blank(original.slice(originalOffset(endAt))), fileName);
	const body = " ".repeat(whole.length - 1) + text.slice(whole.length - 1);
	const tree = fromMarkdown(body, { extensions: [blocksOnly], mdastExtensions: [directiveFromMarkdown()] });
	return {
		text,
		head,
		body: tree.children,
		report: (offset, message) => head.problems.add(offset, message),
		throwIfAny() {
			try {
				head.problems.throwIfAny();
			} catch (error) {
				if (error instanceof QuorateError) throw new QuorateError(error.code, error.message, { advice });
				throw error;
			}
		},
	};
}

/** A directive: `::run[Start]{until=5s}` or `:::predict{#cut}` with text up to `:::`. */
export interface Directive {
	readonly name: string;
	readonly isContainer: boolean;
	readonly at: number;
	readonly end: number;
	/** As written between the brackets. */
	readonly label: string;
	readonly attributes: { readonly [name: string]: string };
	/** Of a container, without its label. */
	readonly children: readonly MarkdownNode[];
}

export function rangeOf(node: MarkdownNode): { readonly at: number; readonly end: number } {
	return { at: node.position?.start.offset ?? 0, end: node.position?.end.offset ?? 0 };
}

/** @returns undefined for every other part of a text */
export function directiveOf(node: MarkdownNode, text: string): Directive | undefined {
	if (node.type !== "leafDirective" && node.type !== "containerDirective") return undefined;
	const { at, end } = rangeOf(node);
	const isContainer = node.type === "containerDirective";
	const children = isContainer ? (node.children as MarkdownNode[]).filter((child) => !(child.type === "paragraph" && child.data?.directiveLabel === true)) : [];
	const [line = ""] = text.slice(at, end).split(/\r?\n/, 1);
	const attributes = Object.fromEntries(Object.entries(node.attributes ?? {}).map(([name, value]) => [name, value ?? ""]));
	return { name: node.name, isContainer, at, end, label: labelIn(line), attributes, children };
}

/** What stands between the first bracket and the one that closes it. */
function labelIn(line: string): string {
	const start = /^\s*:+[\w-]+\[/.exec(line)?.[0].length ?? 0;
	if (start === 0) return "";
	let depth = 1;
	for (let at = start; at < line.length; at++) {
		if (line[at] === "\\") at++;
		else if (line[at] === "[") depth++;
		else if (line[at] === "]" && --depth === 0) return line.slice(start, at);
	}
	return "";
}

/** Where the name of a value stands. */
function keyAt({ at, end }: Directive, name: string, text: string): number {
	const [line = ""] = text.slice(at, end).split(/\r?\n/, 1);
	return at + Math.max(0, line.search(new RegExp(`(?<=[{\\s])${name.replace(/\W/g, "\\$&")}\\b`)));
}

/** Where a value of a directive stands; where the directive begins if it has none. */
export function attributeAt({ at, end }: Pick<Directive, "at" | "end">, name: string, text: string): number {
	const [line = ""] = text.slice(at, end).split(/\r?\n/, 1);
	const found = new RegExp(`[{\\s]${name}\\s*=\\s*["']?`).exec(line);
	return found === null ? at : at + found.index + found[0].length;
}

/** The values of a directive, in the form in which lab files are checked. */
export function attributesSource(directive: Directive, { text, head }: LessonSource): LabSource {
	const data: PlainValue = { ...directive.attributes };
	const offsetOf = (path: Path): number => attributeAt(directive, String(path[0] ?? ""), text);
	return {
		data,
		problems: head.problems,
		report: (path, message) => head.problems.add(offsetOf(path), message),
		reportKey: (_, key, message) => head.problems.add(keyAt(directive, key, text), message),
		reportWithin: (path, _, position, message) => head.problems.add(offsetOf(path) + position, message),
	};
}

/** A line that should have been a directive, and is text to the parser. */
export function missedDirective(written: string, names: readonly string[]): { readonly at: number; readonly message: string } | undefined {
	const match = /^[ \t]*(:::*)([ \t]*)([\w-]*)([ \t]*)([[{]?)(.*)$/m.exec(written);
	if (match === null) return undefined;
	const [, colons = "", before = "", name = "", between = "", bracket = "", rest = ""] = match;
	const at = match.index;
	if (name === "") return /^[ \t]*$/.test(before + rest + bracket) ? { at, message: `"${colons}" closes nothing here` } : undefined;
	if (before !== "") return { at, message: `type ${colons}${name} without a space` };
	if (between !== "" && bracket !== "") return { at, message: `type ${colons}${name}${bracket} without a space` };
	if (!names.includes(name)) return { at, message: `unknown directive "${name}"${suggestionHint(name, names)}` };
	return { at, message: `expected a line such as ${colons}${name}[Text]{name=value other="two words"}; a bracket or quotation mark may be missing` };
}
