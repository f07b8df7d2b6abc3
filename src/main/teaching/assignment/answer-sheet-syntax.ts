/**
 * Parses an answer sheet, the text file in which a student lists answers by lesson and question. It is YAML, except
 * that answers need no quotes: YAML would cut a sentence at ` #`, and reject one with `: `. So each answer is read on
 * its own, and quoted before the sheet is parsed.
 */
import { Lexer, Parser, parseDocument } from "yaml";
import { nestingMax } from "../../../shared/encoding/json-limits.ts";
import { z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { normaliseLine, normaliseLineEnds } from "../../../shared/text/typed-text.ts";
import { formatThousands } from "../../../shared/units.ts";

export interface SheetAnswer {
	/** The answer without YAML comments; used for numbers, options and commands. */
	readonly value: string;
	/** The answer exactly as typed; used for free-text questions. */
	readonly text: string;
}

/** By lesson id, then by question id. */
export type SheetAnswers = ReadonlyMap<string, ReadonlyMap<string, SheetAnswer>>;

const linesMax = 10_000;
const tokensMax = 50_000;

const quotedAnswer = z.strictObject({ value: z.string(), text: z.string() });

const isMap = (value: unknown): value is { readonly [name: string]: unknown } =>
	typeof value === "object" && value !== null && !Array.isArray(value);
const indentOf = (line: string): number => normaliseLine(line).replaceAll("\t", "    ").search(/\S/);
const isBlankOrComment = (line: string): boolean => /^\s*(#|$)/.test(line);
const withoutComment = (line: string): string => line.replace(/(^|\s)#.*/, "");
/** Joins lines as YAML does: an empty line begins a paragraph. */
const foldLines = (lines: readonly string[]): string =>
	lines
		.map((line) => line.trim())
		.join("\n")
		.trim()
		.replaceAll(/\n(\n*)/g, (_, blankLines: string) => blankLines || " ");

/** Converts a scalar or a flat list to text. @returns undefined for a nested value */
function flattenToText(value: unknown): string | undefined {
	const items = [value ?? ""].flat();
	return items.every((item) => typeof item === "string") ? items.join(", ") : undefined;
}

/** @throws QuorateError `usage` if a limit is exceeded */
function parseYaml(source: string, fileName: string): { readonly value?: unknown; readonly problem?: string } {
	const parser = new Parser();
	let tokenCount = 0;
	for (const token of new Lexer().lex(source)) {
		Array.from(parser.next(token));
		if (parser.stack.length > nestingMax)
			throw new QuorateError("usage", `${fileName} is nested too deeply: the limit is ${nestingMax} levels`);
		if (++tokenCount > tokensMax)
			throw new QuorateError(
				"usage",
				`${fileName} is too large: the limit is ${formatThousands(tokensMax)} words and symbols`,
			);
	}
	// Answers stay text: YAML would read `1.000` as 1.
	const document = parseDocument(source, { schema: "failsafe", customTags: ["null"], logLevel: "error" });
	const [error] = document.errors;
	if (error !== undefined) return { problem: error.message.split(":\n", 1).join("") };
	try {
		return { value: document.toJS() };
	} catch (aliasError) {
		if (aliasError instanceof ReferenceError) return { problem: aliasError.message };
		throw aliasError;
	}
}

/** @param lines the rest of the question's line, and the lines below it */
function readAnswer(lines: readonly string[], fileName: string): SheetAnswer {
	const uncommented = foldLines(lines.map(withoutComment));
	if (uncommented === "~" || uncommented === "null")
		return { value: "", text: uncommented === "~" ? "" : foldLines(lines) };
	// A comment on its own is no answer, but "#3 has crashed" is.
	const text = uncommented === "" && /^#(\s|$)/.test(foldLines(lines)) ? "" : foldLines(lines);
	const { value: entry } = /^(["'|>[]|- |!!)/.test(uncommented)
		? parseYaml(`answer: ${lines.join("\n")}`, fileName)
		: {};
	const value = isMap(entry) ? flattenToText(entry.answer) : undefined;
	if (value === undefined) return { value: uncommented, text };
	const isQuoted = /^(["'|>]|!!)/.test(uncommented) && !/^(["']).*\1\s+#[^\s"'][^"']*$/.test(text);
	return { value, text: isQuoted ? value : text };
}

/** The index after the last line of the answer that begins at `start`. */
function findAnswerEnd(lines: readonly string[], start: number): number {
	const indent = indentOf(lines[start] as string);
	let end = start + 1;
	for (let index = end; index < lines.length; index++) {
		const line = lines[index] as string;
		if (indentOf(line) > indent || (indentOf(line) === indent && /^\s*- /.test(line))) end = index + 1;
		else if (!isBlankOrComment(line)) break;
	}
	return end;
}

/**
 * Rewrites each answer as a JSON `SheetAnswer`. Preserves line numbers, anchors, aliases, and lessons that are written
 * in braces.
 */
function quoteAnswers(lines: readonly string[], fileName: string): string {
	const quoted = [...lines];
	const firstEntryLine = lines.find((line) => !isBlankOrComment(line) && !/^(---|%)/.test(line)) ?? "";
	let isInLesson = false;
	for (let index = 0; index < lines.length; index++) {
		const line = quoted[index] as string;
		if (isBlankOrComment(line)) continue;
		if (indentOf(line) <= indentOf(firstEntryLine)) {
			isInLesson = /^[^{]*:\s*(&\S+\s*)?$/.test(withoutComment(line));
			if (isInLesson) quoted[index] = normaliseLine(line);
			continue;
		}
		if (line.trimStart().startsWith("{")) isInLesson = false;
		const [, name, anchor = "", rest = ""] = /^([^:]+):\s*(&\w+(?:\s+|$))?(.*)$/.exec(line) ?? [];
		if (!isInLesson || name === undefined) continue;
		const end = findAnswerEnd(lines, index);
		const isAlias = /^\*\w+\s*$/.test(rest) && end === index + 1;
		const answer = isAlias ? rest : JSON.stringify(readAnswer([rest, ...lines.slice(index + 1, end)], fileName));
		quoted.fill("", index, end);
		quoted[index] = `${" ".repeat(indentOf(firstEntryLine) + 2)}${normaliseLine(name).trim()}: ${anchor} ${answer}`;
	}
	return quoted.join("\n");
}

/** @throws QuorateError `usage` */
export function parseAnswerSheet(source: string, fileName: string): SheetAnswers {
	const reject = (message: string): never => {
		throw new QuorateError("usage", `${fileName}: ${message}`);
	};
	// A sheet that was copied from a page may still have its code fence.
	const lines = normaliseLineEnds(source)
		.replaceAll(/^```\w*[ \t]*$/gm, "")
		.split(/\r?\n/);
	if (lines.length > linesMax) reject(`the limit is ${formatThousands(linesMax)} lines`);
	const { value: lessons, problem } = parseYaml(quoteAnswers(lines, fileName), fileName);
	if (!isMap(lessons)) return reject(problem ?? "expected the names of lessons, each with its answers below it");
	const toSheetAnswer = (question: string, rawAnswer: unknown): SheetAnswer => {
		const text = flattenToText(rawAnswer);
		return text === undefined
			? (quotedAnswer.safeParse(rawAnswer).data ?? reject(`put the answer to ${question} in quotation marks`))
			: { value: text, text };
	};
	return new Map(
		Object.entries(lessons).map(([lesson, answers]) => {
			if (!isMap(answers)) return reject(`expected indented answers below ${lesson}, such as "spare: 2"`);
			return [
				lesson,
				new Map(Object.entries(answers).map(([question, rawAnswer]) => [question, toSheetAnswer(question, rawAnswer)])),
			];
		}),
	);
}
