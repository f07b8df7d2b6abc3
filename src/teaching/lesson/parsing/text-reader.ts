/**
 * Extracts the texts of a lesson file and validates their placeholders. A placeholder contains an expression to
 * evaluate on the simulation run (`{errors of visit}`), or a "named value": an alias that the front matter (`head`)
 * defines under `values`. Errors are reported at the file offset (`at`) where the expression is written. Pure.
 */

import { checkSubjects } from "../../../shared/check/check-grammar.ts";
import type { Problems } from "../../../shared/lab/problems.ts";
import { closestMatch, suggestionHint } from "../../../shared/text/nearest.ts";
import { lessonLimits } from "../lesson.ts";
import { type LoadedPictures, textsIn } from "../pictures/pictures.ts";
import { createCodeTest, escapeBracesInCode, findBraces, isValueExpression, mapBraces } from "../text/lesson-text.ts";
import type { LessonHead } from "./directives.ts";
import type { LabValidator } from "./lab-validator.ts";
import type { LessonSource } from "./lesson-source.ts";
import { checkMarkdown, checkPlainText, dollarFormula, type MarkdownProblem } from "./markdown-check.ts";

export class TextReader {
	readonly warnings: Problems;
	readonly #pictures: LoadedPictures;
	readonly #source: LessonSource;
	readonly #head: LessonHead;
	readonly #validator: LabValidator;
	/**
	 * An exercise quotes JavaScript, so braces in its code are literal. In other lessons, code can contain placeholders.
	 */
	readonly #isExercise: boolean;

	constructor(source: LessonSource, head: LessonHead, validator: LabValidator, pictures: LoadedPictures) {
		this.warnings = source.head.problems.createEmpty();
		this.#pictures = pictures;
		this.#source = source;
		this.#head = head;
		this.#validator = validator;
		this.#isExercise = source.body.some(
			(node) => node.type === "containerDirective" && ["program", "design"].includes(node.name),
		);
	}

	/** Returns a range of the file as Markdown, with named values expanded and without list or block quote markers. */
	readMarkdown(at: number, end: number): string {
		const rawText = this.#source.text.slice(at, end);
		const isLiteral = this.#isExercise ? createCodeTest(rawText) : () => false;
		this.validateBraces(rawText, at, isLiteral);
		const markdown = stripBlockMarkers(rawText);
		if (rawText.length > lessonLimits.textChars)
			this.#source.report(at, `expected at most ${lessonLimits.textChars} characters`);
		else this.#warn(checkMarkdown(markdown, this.#pictures), at);
		return mapBraces(this.#isExercise ? escapeBracesInCode(markdown) : markdown, (name) =>
			this.#isValue(name) ? this.expandNamedValue(name) : undefined,
		);
	}

	/** Validates the values in a text, and warns about other braces. */
	validateBraces(rawText: string, at: number, isLiteral: (offset: number) => boolean = () => false): void {
		// A formula between dollar signs gets one warning, instead of one for each pair of its braces.
		const prose = rawText.replace(new RegExp(dollarFormula, "g"), (formula) => " ".repeat(formula.length));
		for (const { expression, at: offset } of findBraces(rawText)) {
			if (isLiteral(offset)) continue;
			if (this.#isValue(expression)) this.validateValue(expression, at + offset);
			else if (prose[offset] !== " ") this.warnings.add(at + offset, this.#describeLiteralBraces(expression));
		}
	}

	#isValue(rawText: string): boolean {
		return isValueExpression(rawText) || Object.hasOwn(this.#head.values ?? {}, stripComparison(rawText));
	}

	#describeLiteralBraces(content: string): string {
		const [firstWord = ""] = content.split(" ");
		const meant = closestMatch(content, Object.keys(this.#head.values ?? {})) ?? closestMatch(firstWord, checkSubjects);
		const advice = meant === undefined ? "write \\{ if that is what you want" : `did you mean "${meant}"?`;
		return `{${content}} is not a value of the run, so it is shown as typed; ${advice}`;
	}

	/** Warns about a label or a text of the head, which is written at or after the offset. */
	checkText(text: string, at: number, form: "markdown" | "plain"): void {
		if (text.length > lessonLimits.textChars) return;
		this.#warn(form === "plain" ? checkPlainText(text) : checkMarkdown(text, this.#pictures), at);
	}

	checkHead(): void {
		const { title, summary, goals, terms, recap, lecture, experiment, teacher } = this.#head;
		const texts = textsIn([goals, terms, recap, { ...lecture, rule: "" }, experiment?.text, teacher]);
		for (const text of texts) this.checkText(text, 0, "markdown");
		for (const text of [title, summary]) this.checkText(text, 0, "plain");
	}

	/** Tokens have no positions. One that has lost its indentation is found by its first line. */
	#warn(problems: readonly MarkdownProblem[], at: number): void {
		const searchFrom = new Map<string, number>();
		for (const { raw, message } of problems) {
			const [line = ""] = raw.trim().split("\n");
			const from = searchFrom.get(line) ?? at;
			const exact = this.#source.text.indexOf(raw, from);
			const offset = Math.max(at, exact < 0 ? this.#source.text.indexOf(line, from) : exact);
			searchFrom.set(line, offset + 1);
			this.warnings.add(offset, message, { endOffset: offset + line.length });
		}
	}

	/** Replaces a named value with its expression, keeping any comparison that follows it, as in `lost orders >= 1`. */
	expandNamedValue(rawText: string): string {
		const name = stripComparison(rawText);
		const { values = {} } = this.#head;
		return Object.hasOwn(values, name) ? `${values[name]}${rawText.slice(name.length)}` : rawText;
	}

	/** Validates an expression or a named value. */
	validateValue(rawText: string, at: number): void {
		const { report, head } = this.#source;
		const { values = {} } = this.#head;
		if (!this.#validator.hasRun) report(at, "there is no value before the first run");
		else if (Object.hasOwn(values, rawText))
			this.#validator.validateValue(values[rawText] as string, (position, message) =>
				head.reportWithin(["values", rawText], values[rawText] as string, position, message),
			);
		else
			this.#validator.validateValue(rawText, (position, message) =>
				report(
					at + position,
					Object.keys(values).length === 0
						? message
						: `${message} (or one of the values in the head${suggestionHint(rawText, Object.keys(values))})`,
				),
			);
	}

	/** Expands the named values in plain text, such as a button label. */
	readPlainText(rawText: string): string {
		return mapBraces(rawText.trim(), (name) => this.expandNamedValue(name));
	}

	/** Validates a condition. @param report takes positions relative to the condition */
	validateCondition(rawText: string, report: (position: number, message: string) => void): void {
		const expression = this.expandNamedValue(rawText);
		if (expression === rawText) this.#validator.validateCondition(expression, report);
		else if (this.#validateNamedValue(rawText))
			this.#validator.validateCondition(expression, (_, message) => report(0, message));
	}

	/**
	 * Returns whether a named value's expression is valid. Reports an error at its definition, so that the error appears
	 * once however often the name is used.
	 */
	#validateNamedValue(rawText: string): boolean {
		const { values = {} } = this.#head;
		const name = stripComparison(rawText);
		const expression = values[name] as string;
		let isValid = true;
		this.#validator.validateValue(expression, (position, message) => {
			isValid = false;
			this.#source.head.reportWithin(["values", name], expression, position, message);
		});
		return isValid;
	}
}

/** The text before the comparison operator, if any. */
function stripComparison(rawText: string): string {
	return rawText.replace(/\s*[<>=!≤≥≠].*$/s, "");
}

/** Strips a list or block quote marker and its indentation. */
function stripBlockMarkers(rawText: string): string {
	const lines = rawText.replace(/\r\n/g, "\n").split("\n");
	const listMarker = /^ {0,3}(?:[-*+]|\d{1,9}[.)])[ \t]+/.exec(lines[0] ?? "")?.[0];
	const isQuote = /^ {0,3}>/.test(lines[0] ?? "");
	if (isQuote)
		return lines
			.map((line) => line.replace(/^ {0,3}> ?/, ""))
			.join("\n")
			.trim();
	if (listMarker === undefined) return lines.join("\n").trim();
	const indentPattern = new RegExp(`^ {0,${listMarker.length}}`);
	return [
		(lines[0] as string).slice(listMarker.length),
		...lines.slice(1).map((line) => line.replace(indentPattern, "")),
	]
		.join("\n")
		.trim();
}
