/**
 * Parses a lesson file into its YAML front matter (the "head") and a Markdown tree with directives, and collects errors
 * with line and column. Does not interpret the directives. Pure.
 */

import { directiveFromMarkdown } from "mdast-util-directive";
import { fromMarkdown } from "mdast-util-from-markdown";
import { directive } from "micromark-extension-directive";
import type { PlainValue } from "../../../shared/codec.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { LabProblem, Path } from "../../../shared/lab/problems.ts";
import { type LabSource, readSource } from "../../../shared/lab/source.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { normaliseLine, normaliseLineEnds, normaliseText } from "../../../shared/text/typed-text.ts";
import { lessonLimits } from "../lesson.ts";

export type Markdown = ReturnType<typeof fromMarkdown>;
export type MarkdownNode = Markdown["children"][number];

export interface LessonSource {
	/** Text with normalised spaces and line endings. All offsets refer to it. */
	readonly text: string;
	/** The front matter; `head.data` holds its values. */
	readonly head: LabSource;
	readonly body: readonly MarkdownNode[];
	report(offset: number, message: string): void;
	/** @throws QuorateError `lab-invalid` listing all reported errors, if any */
	throwIfAny(): void;
}

const details = { advice: "Correct the file and try again.", manualPage: "docs/reference/lesson-format.md" };

/** `lab-invalid`, with the problems that its message lists. */
export class LessonProblemsError extends QuorateError {
	readonly problems: readonly Pick<LabProblem, "line" | "message">[];

	constructor(message: string, problems: LessonProblemsError["problems"]) {
		super("lab-invalid", message, details);
		this.problems = problems;
	}
}

/** Limits the nesting of lists and block quotes, which is expensive to parse. */
const nestingMax = 12;
const headPattern = /^---[ \t]*\r?\n([\s\S]*?\r?\n)?(---[ \t]*)(?:\r?\n|$)/;

/**
 * Parser extension for block-level Markdown only. Inline syntax is left to the renderer; parsing it here is
 * unnecessary, and very slow for hostile input.
 */
const blockSyntaxOnly = {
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

/** Finds lists or quotes nested too deeply, and nested container directives, before the parser runs. */
function findNestingError(
	text: string,
	headLineCount: number,
): { readonly line: number; readonly message: string } | undefined {
	const lines = text.split("\n");
	let openContainerName = "";
	for (let index = headLineCount; index < lines.length; index++) {
		const line = lines[index] as string;
		const markerCount = /^[\s>*+\d.)-]*/.exec(line)?.[0].match(/[>*+-]|\d+[.)]/g)?.length ?? 0;
		if (markerCount > nestingMax && /[^-*_\s]/.test(line))
			return { line: index + 1, message: `lists and quotations are nested deeper than ${nestingMax} levels` };
		const [, colons, name = ""] = /^ {0,3}(:{3,})([a-z][\w-]*)?/i.exec(line) ?? [];
		if (colons === undefined) continue;
		if (name !== "" && openContainerName !== "")
			return { line: index + 1, message: `expected a line with ::: first, where ${openContainerName} ends` };
		openContainerName = name === "" ? "" : `:::${name}`;
	}
	return undefined;
}

/** Replaces visible characters with spaces, preserving offsets and line numbers. */
function blankOut(text: string): string {
	return text.replace(/[^\t\n\r ]/g, (character) =>
		normaliseLine(character) === "" || normaliseLineEnds(character) === "\n" ? character : " ",
	);
}

/**
 * Trims line ends without changing line or column numbers. Keeps two trailing spaces within a paragraph, which are a
 * Markdown line break.
 */
function withoutTrailingSpaces(text: string): string {
	const lines = text.split("\n");
	const isProse = (line = ""): boolean => /^\s*(?!::)\S/.test(line);
	return lines
		.map(
			(line, index) =>
				line.trimEnd() + (/ {2}\r?$/.test(line) && isProse(line) && isProse(lines[index + 1]) ? "  " : ""),
		)
		.join("\n");
}

/** Replaces the typographic quotes that word processors put into a directive's attributes. */
function normaliseQuotes(text: string): string {
	return text.replace(/^ {0,3}::+[a-z].*\{.*$/gim, (line) => {
		const braceIndex = line.indexOf("{");
		return line.slice(0, braceIndex) + line.slice(braceIndex).replace(/[“”„‟«»″]/g, '"');
	});
}

/** @throws QuorateError `lab-invalid` if the text is too long, is nested too deeply or has no front matter */
export function readLessonSource(rawText: string, fileName: string): LessonSource {
	const fail = (message: string, line = 1): never => {
		throw new LessonProblemsError(`${fileName}:${line}:1: ${message}`, [{ line, message }]);
	};
	if (rawText.length > lessonLimits.fileChars) fail(`the file is longer than ${lessonLimits.fileChars} characters`);
	const original = withoutTrailingSpaces(rawText);
	const text = normaliseQuotes(normaliseText(original).text);
	if (text.split("\n").length > lessonLimits.fileLines) fail(`the file has more than ${lessonLimits.fileLines} lines`);
	const match = headPattern.exec(text);
	if (match === null)
		fail(
			`expected the head of the lesson: a line with ---, then lines such as title: Split-brain, and another line with ---`,
		);
	const [frontMatter, , closingFence = "---"] = match as RegExpExecArray;
	const closingFenceOffset = frontMatter.lastIndexOf(closingFence);
	const nestingError = findNestingError(text, frontMatter.split("\n").length - 1);
	if (nestingError !== undefined) fail(nestingError.message, nestingError.line);

	// Blanks the body instead of cutting it off, so that the YAML source has the same offsets as the file.
	const { originalOffset } = normaliseText(original);
	const head = readSource(
		original.slice(0, originalOffset(closingFenceOffset)) +
			blankOut(original.slice(originalOffset(closingFenceOffset))),
		fileName,
	);
	const body = " ".repeat(frontMatter.length - 1) + text.slice(frontMatter.length - 1);
	const tree = fromMarkdown(body, { extensions: [blockSyntaxOnly], mdastExtensions: [directiveFromMarkdown()] });
	return {
		text,
		head,
		body: tree.children,
		report: (offset, message) => head.problems.add(offset, message),
		throwIfAny() {
			try {
				head.problems.throwIfAny();
			} catch (error) {
				if (error instanceof QuorateError) throw new LessonProblemsError(error.message, head.problems.list());
				throw error;
			}
		},
	};
}

/** A directive: `::run[Start]{until=5s}` or `:::predict{#cut}` with text up to `:::`. */
export interface Directive {
	readonly name: string;
	readonly isContainer: boolean;
	/** Start and end offset in the file. */
	readonly at: number;
	readonly end: number;
	/** The raw text between the brackets. */
	readonly label: string;
	readonly attributes: { readonly [name: string]: string };
	/** A container's content, without its label. */
	readonly children: readonly MarkdownNode[];
}

/** A node's start (`at`) and end offset in the file. */
export function rangeOf(node: MarkdownNode): { readonly at: number; readonly end: number } {
	return { at: node.position?.start.offset ?? 0, end: node.position?.end.offset ?? 0 };
}

/** @returns undefined if the node is not a directive */
export function toDirective(node: MarkdownNode, text: string): Directive | undefined {
	if (node.type !== "leafDirective" && node.type !== "containerDirective") return undefined;
	const { at, end } = rangeOf(node);
	const isContainer = node.type === "containerDirective";
	const children = isContainer
		? (node.children as MarkdownNode[]).filter(
				(child) => !(child.type === "paragraph" && child.data?.directiveLabel === true),
			)
		: [];
	const [line = ""] = text.slice(at, end).split(/\r?\n/, 1);
	const attributes = Object.fromEntries(
		Object.entries(node.attributes ?? {}).map(([name, value]) => [name, value ?? ""]),
	);
	return { name: node.name, isContainer, at, end, label: extractLabel(line), attributes, children };
}

/** The text between the first `[` and its matching `]`. */
function extractLabel(line: string): string {
	const start = /^\s*:+[\w-]+\[/.exec(line)?.[0].length ?? 0;
	if (start === 0) return "";
	let depth = 1;
	for (let index = start; index < line.length; index++) {
		if (line[index] === "\\") index++;
		else if (line[index] === "[") depth++;
		else if (line[index] === "]" && --depth === 0) return line.slice(start, index);
	}
	return "";
}

/** Offset of an attribute's name. */
function attributeNameOffset({ at, end }: Directive, name: string, text: string): number {
	const [line = ""] = text.slice(at, end).split(/\r?\n/, 1);
	return at + Math.max(0, line.search(new RegExp(`(?<=[{\\s])${name.replace(/\W/g, "\\$&")}\\b`)));
}

/** Offset of an attribute's value, or of the directive if the attribute is absent. */
export function attributeValueOffset({ at, end }: Pick<Directive, "at" | "end">, name: string, text: string): number {
	const [line = ""] = text.slice(at, end).split(/\r?\n/, 1);
	const match = new RegExp(`[{\\s]${name}\\s*=\\s*["']?`).exec(line);
	return match === null ? at : at + match.index + match[0].length;
}

/** Wraps a directive's attributes as a `LabSource`, so that the lab file validator can check them. */
export function attributesSource(directive: Directive, { text, head }: LessonSource): LabSource {
	const data: PlainValue = { ...directive.attributes };
	const offsetOf = (path: Path): number => attributeValueOffset(directive, String(path[0] ?? ""), text);
	return {
		data,
		problems: head.problems,
		report: (path, message) => head.problems.add(offsetOf(path), message),
		reportKey: (_, key, message) => head.problems.add(attributeNameOffset(directive, key, text), message),
		reportWithin: (path, _, position, message) => head.problems.add(offsetOf(path) + position, message),
	};
}

/** Finds a malformed directive that the parser treated as plain text, and describes the error. */
export function findMalformedDirective(
	rawText: string,
	names: readonly string[],
): { readonly at: number; readonly message: string } | undefined {
	const match = /^[ \t]*(:::*)([ \t]*)([\w-]*)([ \t]*)([[{]?)(.*)$/m.exec(rawText);
	if (match === null) return undefined;
	const [, colons = "", spaceBeforeName = "", name = "", spaceAfterName = "", bracket = "", rest = ""] = match;
	const at = match.index;
	if (name === "")
		return /^[ \t]*$/.test(spaceBeforeName + rest + bracket)
			? { at, message: `"${colons}" closes nothing here` }
			: undefined;
	if (spaceBeforeName !== "") return { at, message: `type ${colons}${name} without a space` };
	if (spaceAfterName !== "" && bracket !== "")
		return { at, message: `type ${colons}${name}${bracket} without a space` };
	if (!names.includes(name)) return { at, message: `unknown directive "${name}"${suggestionHint(name, names)}` };
	return {
		at,
		message: `expected a line such as ${colons}${name}[Text]{name=value other="two words"}; a bracket or quotation mark may be missing`,
	};
}
