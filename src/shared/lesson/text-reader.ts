/**
 * Texts of a lesson, and the values in them: `{errors of visit}`, or a name that the head of the file gives to such an
 * expression. Reports what is wrong with a value where it is written. Pure.
 */

import { suggestionHint } from "../nearest.ts";
import type { LessonHead } from "./directives.ts";
import type { LabNames } from "./lab-names.ts";
import { lessonLimits } from "./lesson.ts";
import type { LessonSource } from "./lesson-source.ts";
import { renameValues, valuesIn } from "./lesson-text.ts";

export class TextReader {
	readonly #source: LessonSource;
	readonly #head: LessonHead;
	readonly #names: LabNames;

	constructor(source: LessonSource, head: LessonHead, names: LabNames) {
		this.#source = source;
		this.#head = head;
		this.#names = names;
	}

	/** A part of the file as Markdown: without the indentation of lists and the marks of quotations. */
	markdown(at: number, end: number): string {
		const written = this.#source.text.slice(at, end);
		for (const value of valuesIn(written)) this.value(value.expression, at + value.at);
		if (written.length > lessonLimits.textChars) this.#source.report(at, `expected at most ${lessonLimits.textChars} characters`);
		return renameValues(tidy(written), (name) => this.expressionOf(name));
	}

	/** Names from the head become their expressions, also before a comparison: `lost orders >= 1`. */
	expressionOf(written: string): string {
		const name = nameIn(written);
		const { values = {} } = this.#head;
		return Object.hasOwn(values, name) ? `${values[name]}${written.slice(name.length)}` : written;
	}

	/** An expression, or a name that the head gives it. */
	value(written: string, at: number): void {
		const { report, head } = this.#source;
		const { values = {} } = this.#head;
		if (!this.#names.hasRun) report(at, "there is no value before the first run");
		else if (Object.hasOwn(values, written))
			this.#names.value(values[written] as string, (position, message) => head.reportWithin(["values", written], values[written] as string, position, message));
		else
			this.#names.value(written, (position, message) =>
				report(
					at + position,
					Object.keys(values).length === 0 ? message : `${message} (or one of the values in the head${suggestionHint(written, Object.keys(values))})`,
				),
			);
	}

	/** A text without Markdown, such as that of a button. */
	plain(written: string): string {
		return renameValues(written.trim(), (name) => this.expressionOf(name));
	}

	/** @param report takes a mistake so many characters into the condition */
	condition(written: string, report: (position: number, message: string) => void): void {
		const expression = this.expressionOf(written);
		if (expression === written) this.#names.condition(expression, report);
		else if (this.#isRightInHead(written)) this.#names.condition(expression, (_, message) => report(0, message));
	}

	/** Reports a mistake in a named value where it stands, once for all that use the name. */
	#isRightInHead(written: string): boolean {
		const { values = {} } = this.#head;
		const name = nameIn(written);
		const expression = values[name] as string;
		let isRight = true;
		this.#names.value(expression, (position, message) => {
			isRight = false;
			this.#source.head.reportWithin(["values", name], expression, position, message);
		});
		return isRight;
	}
}

/** What stands before a comparison, if there is one. */
function nameIn(written: string): string {
	return written.replace(/\s*[<>=!≤≥≠].*$/s, "");
}

/** Without the marks of lists and quotations, and the indentation that belongs to them. */
function tidy(written: string): string {
	const lines = written.replace(/\r\n/g, "\n").split("\n");
	const mark = /^ {0,3}(?:[-*+]|\d{1,9}[.)])[ \t]+/.exec(lines[0] ?? "")?.[0];
	const isQuote = /^ {0,3}>/.test(lines[0] ?? "");
	if (isQuote)
		return lines
			.map((line) => line.replace(/^ {0,3}> ?/, ""))
			.join("\n")
			.trim();
	if (mark === undefined) return lines.join("\n").trim();
	const indented = new RegExp(`^ {0,${mark.length}}`);
	return [(lines[0] as string).slice(mark.length), ...lines.slice(1).map((line) => line.replace(indented, ""))].join("\n").trim();
}
