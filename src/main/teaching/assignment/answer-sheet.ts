/**
 * An answer sheet: the text file in which a student lists answers by lesson and question, to do an assignment on the
 * command line.
 *
 *     load-balancer:
 *       spare: 2
 *       balancer: They see errors.
 *       step 6: crash web-1; crash web-2
 *       broadcast: ./broadcast.js
 *
 * Options and items to order are given by their numbers. The commands for a step or a task are separated by semicolons.
 * A program or a design is given by its file.
 */

import { dirname, resolve } from "node:path";
import { QuorateError } from "../../../shared/errors.ts";
import { normaliseSource } from "../../../shared/program/source-path.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { lessonLimits } from "../../../teaching/lesson/lesson.ts";
import { mayBeFile } from "../../catalog/catalog-folders.ts";
import { readTextFile } from "../../files/text-file.ts";
import { parseAnswerSheet, type SheetAnswer, type SheetAnswers } from "./answer-sheet-syntax.ts";

const sheetBytesMax = 1_048_576;

export class AnswerSheet {
	readonly #fileName: string;
	readonly #answers: SheetAnswers;
	readonly #lookedUp = new Set<string>();

	private constructor(fileName: string, answers: SheetAnswers) {
		this.#fileName = fileName;
		this.#answers = answers;
	}

	static readonly empty = new AnswerSheet("", new Map());

	/** @throws QuorateError `usage`, `lab-invalid`, `lab-not-found` */
	static read(path: string): AnswerSheet {
		return new AnswerSheet(
			path,
			parseAnswerSheet(readTextFile(path, { fileName: path, bytesMax: sheetBytesMax, expected: "answers" }), path),
		);
	}

	/** @returns undefined if the question is unanswered */
	get(lesson: string, question: string, form: keyof SheetAnswer = "value"): string | undefined {
		this.#lookedUp.add(`${lesson}/${question}`);
		const answer = this.#answers.get(lesson)?.get(question)?.[form].trim();
		return answer === "" ? undefined : answer;
	}

	/**
	 * Reads the file that an answer names, relative to the sheet.
	 * @returns undefined if the question is unanswered
	 * @throws QuorateError `lab-not-found`, `lab-invalid`, `usage`
	 */
	getCode(lesson: string, question: string, subject: "program" | "design"): string | undefined {
		const name = this.get(lesson, question);
		if (name === undefined) return undefined;
		const path = resolve(dirname(this.#fileName), name);
		if (!mayBeFile(path))
			throw new QuorateError(
				"usage",
				`${lesson}/${question}: expected the file with your ${subject}; there is no file ${path}`,
			);
		const code = normaliseSource(readTextFile(path, { fileName: name, bytesMax: 4 * lessonLimits.codeChars }));
		if (code.length > lessonLimits.codeChars)
			throw new QuorateError(
				"usage",
				`${name}: expected at most ${lessonLimits.codeChars} characters; found ${code.length}`,
			);
		return code;
	}

	/** Rejects entries that `get` never looked up, which are mistyped names. @throws QuorateError `usage` */
	rejectUnknownQuestions(): void {
		for (const [lesson, answers] of this.#answers)
			for (const question of answers.keys()) {
				const name = `${lesson}/${question}`;
				if (!this.#lookedUp.has(name))
					throw new QuorateError(
						"usage",
						`${this.#fileName}: there is no question "${name}"${suggestionHint(name, [...this.#lookedUp])}`,
					);
			}
	}
}
