/**
 * Renders a lesson as a printable teacher page (A4 or Letter; HTML without scripts): the key idea, the common
 * misconception, each step's answers, feedback, discussion prompts and run values, the lecture note and the experiment.
 */

import type { Element } from "@xmldom/xmldom";
import { readTask } from "../../../shared/design/task.ts";
import { levelShareText } from "../../../teaching/assignment/level-credit.ts";
import { isDesign, labTextOf } from "../../../teaching/lesson/exercise.ts";
import type { BlockOf, Lesson, LessonBlock } from "../../../teaching/lesson/lesson.ts";
import type { TeacherNotes } from "../../../teaching/lesson/parsing/teacher-notes.ts";
import type { PicturesField } from "../../../teaching/lesson/pictures/pictures.ts";
import { kindOf } from "../../../teaching/lesson/questions/question-kinds.ts";
import { allTokensOf, isExternalAddress } from "../../../teaching/lesson/text/markdown-tokens.ts";
import { inflectNoun } from "../../../teaching/lesson/text/noun-after-number.ts";
import { text } from "../../export/report/report-html.ts";
import { type Child, serialiseFragment, XmlTree } from "../../files/xml.ts";
import type { FilledLesson } from "./filled-lesson.ts";
import { RichText, richTextStyle } from "./rich-text.ts";
import { teacherPageStyle } from "./teacher-page-style.ts";

/** An HTML document with one page per lesson. */
export function teacherDocument(lessons: readonly FilledLesson[]): string {
	const title = lessons.length === 1 ? (lessons[0]?.lesson.title ?? "") : "Quorate";
	const policy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";
	const head = `<meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}"><title>${text(`${title}: for teachers`)}</title>`;
	const language = text(lessons[0]?.lesson.language ?? "en");
	return `<!doctype html>\n<html lang="${language}"><head>${head}<style>${richTextStyle}${teacherPageStyle}</style></head>\n<body>\n${lessons.map(teacherPage).join("\n")}\n</body></html>\n`;
}

function teacherPage(lesson: FilledLesson): string {
	return serialiseFragment([new PageWriter(lesson).page()]);
}

/** Character counts above which the text is set one size tighter, so that long lessons fit the page. */
const tighterTextThresholds = [1_700, 2_200, 2_700, 6_000] as const;

class PageWriter {
	readonly #tree = new XmlTree();
	readonly #filled: FilledLesson;
	readonly #richText: RichText;

	constructor(filled: FilledLesson, { pictures }: PicturesField = filled.lesson) {
		this.#richText = new RichText(this.#tree, { medium: "paper", pictures });
		this.#filled = filled;
	}

	page(): Element {
		const { lesson, teacher, seed } = this.#filled;
		const { title, chapter, minutes, earlier, steps } = lesson;
		const content = [
			earlier === null
				? undefined
				: this.#section(
						"↩",
						`For those who finished “${earlier.title}”`,
						new PageWriter(this.#filled, earlier).#block(earlier.question),
					),
			...steps.map(({ heading, blocks, isOptional }, index) => {
				const valueLines = (this.#filled.valueSentences[index] ?? []).map((sentence) =>
					this.#line("p", "result", sentence),
				);
				const items = [...valueLines, ...blocks.flatMap((block) => this.#block(block))];
				const label = isOptional ? `${heading} (extra part)` : heading;
				return items.length === 0 ? undefined : this.#section(String(index + 1), label, items);
			}),
		];
		const body = this.#element("div", "steps", content);
		const size = tighterTextThresholds.filter((chars) => (body.textContent ?? "").length > chars).length;
		return this.#element("article", `sheet size-${size}`, [
			this.#element("header", "", [
				this.#element("h1", "", [title]),
				this.#element("p", "", [`${chapter} · ${minutes} minutes · numbers of seed ${seed}`]),
			]),
			teacher === null ? undefined : this.#ideas(teacher),
			body,
			this.#closingNotes(lesson),
		]);
	}

	#closingNotes({ lecture, experiment }: Lesson): Element | undefined {
		if (lecture === undefined && experiment === undefined) return undefined;
		const entry = (title: string, markdown: string): Element =>
			this.#element("p", "", [this.#element("b", "", [title]), " ", ...this.#richText.inline(markdown)]);
		return this.#element("div", "closing", [
			lecture &&
				this.#element("section", "", [
					this.#element("h2", "", ["For the lecture"]),
					entry("Standard names.", lecture.names),
					entry("Assumptions.", lecture.assumes),
					this.#element("pre", "", [lecture.rule]),
					entry("Further reading.", lecture.reference),
				]),
			experiment &&
				this.#element("section", "", [
					this.#element("h2", "", ["An experiment for free play"]),
					this.#line("p", "", experiment.text),
					this.#element("p", "feedback", ["The button on the lesson's summary opens it."]),
				]),
		]);
	}

	#ideas({ idea, wrongIdea }: TeacherNotes): Element {
		const part = (className: string, title: string, markdown: string): Element =>
			this.#element("section", className, [this.#element("h2", "", [title]), ...this.#richText.blocks(markdown)]);
		return this.#element("div", "ideas", [
			part("idea", "The idea", idea),
			part("wrong-idea", "The usual wrong idea", wrongIdea),
		]);
	}

	#section(badge: string, heading: string, items: readonly Child[]): Element {
		const title = this.#element("h2", "", [this.#element("b", "", [badge]), " ", ...this.#richText.inline(heading)]);
		return this.#element("section", "step", [title, ...items]);
	}

	/** The page leaves out a step's prose, but keeps what its questions may refer to. */
	#illustrations(markdown: string): readonly Element[] {
		return allTokensOf(markdown)
			.filter(
				(token) =>
					token.type === "image" ||
					(token.type === "formula" && token.isBlock) ||
					(token.type === "paragraph" && token.tokens?.every(({ type }) => type === "formula")) ||
					(token.type === "link" && isExternalAddress(token.href)),
			)
			.map(({ raw }) => this.#line("p", "", raw));
	}

	#block(block: LessonBlock): readonly Child[] {
		if (block.kind === "text" || block.kind === "note") return this.#illustrations(block.text);
		const questionNodes =
			"id" in block
				? [this.#line("p", "question", block.text), ...this.#answer(block), this.#discussionPrompt(block.id)]
				: [];
		return block.kind === "wait"
			? [this.#line("p", "question", block.text), this.#solution(block.solution)]
			: questionNodes;
	}

	#answer(block: Extract<LessonBlock, { readonly id: string }>): readonly Child[] {
		const feedback =
			"feedback" in block && block.feedback !== "" ? this.#line("p", "feedback", block.feedback) : undefined;
		switch (block.kind) {
			case "predict":
			case "choice":
				return [this.#options(block)];
			case "number":
				return [
					this.#correctAnswer("p", [
						this.#quantity(block.answer, block.unit),
						block.tolerance === 0 ? "" : ` (± ${block.tolerance})`,
					]),
					feedback,
				];
			case "order":
				return [
					this.#element(
						"ol",
						"",
						block.items.map((item) => this.#line("li", "", item)),
					),
					feedback,
				];
			case "write":
				return [
					this.#correctAnswer("p", [this.#line("span", "model", block.model)]),
					block.criteria.length === 0
						? undefined
						: this.#element(
								"ul",
								"criteria",
								block.criteria.map((criterion) => this.#line("li", "", criterion)),
							),
				];
			case "select":
				return [
					...block.hints.slice(0, 1).map((hint) => this.#correctAnswer("p", this.#richText.inline(hint))),
					feedback,
				];
			case "task":
				return [this.#solution(block.solution), feedback];
			case "program":
				return [
					isDesign(block) ? this.#designTask(block) : this.#exercise(block),
					...(block.levels ?? []).map((level, _, levels) =>
						this.#element("p", "", [
							`Level “${level.title}” (${levelShareText(level, levels)} of the points): `,
							...this.#richText.inline(level.text),
						]),
					),
					feedback,
				];
			case "try":
				return [
					this.#correctAnswer("p", [
						this.#quantity(block.solution, block.unit),
						": ",
						...this.#richText.inline(block.shows),
					]),
					feedback,
				];
			default: {
				const { describeProblem, describeSolution } = kindOf(block);
				const problem = describeProblem && this.#element("p", "", [describeProblem(block)]);
				return [problem, this.#correctAnswer("p", [describeSolution(block)]), feedback];
			}
		}
	}

	#exercise({ file, alternative }: BlockOf<"program">): Element {
		return this.#element("p", "", [
			"Students write ",
			this.#element("code", "", [file]),
			...(alternative ? [" or ", this.#element("code", "", [alternative.file])] : []),
			". “Test” checks it.",
		]);
	}

	#designTask(block: BlockOf<"program">): Element {
		const { budget, faults } = readTask(labTextOf(this.#filled.lesson, block)).rules;
		return this.#element("p", "", [
			`Students build a design with a budget of ${budget}. “Test my design” tries each fault in every place: `,
			faults.map(({ shows }) => shows).join(" "),
		]);
	}

	#quantity(count: string, unit: string): string {
		return `${count} ${inflectNoun(count, unit, this.#filled.lesson)}`.trim();
	}

	#options({ options }: Pick<BlockOf<"choice">, "options">): Element {
		return this.#element(
			"ul",
			"options",
			options.map(({ text: option, feedback, isRight }) => {
				const line = [
					...this.#richText.inline(option),
					feedback === "" ? undefined : this.#line("span", "feedback", feedback),
				];
				return isRight
					? this.#correctAnswer("li", line)
					: this.#element("li", "", [this.#element("b", "", ["✗"]), ...line]);
			}),
		);
	}

	#correctAnswer(name: string, children: readonly Child[]): Element {
		return this.#element(name, "right", [this.#element("b", "", ["✓"]), ...children]);
	}

	#solution(commands: readonly string[]): Element {
		const codeNodes = commands.flatMap((command, index) => [
			index === 0 ? undefined : ", ",
			this.#element("code", "", [command]),
		]);
		return this.#correctAnswer("p", codeNodes);
	}

	#discussionPrompt(question: string): Element | undefined {
		const prompt = this.#filled.teacher?.discuss?.[question];
		return prompt === undefined
			? undefined
			: this.#element("p", "discuss", [this.#element("b", "", ["Discuss"]), " ", ...this.#richText.inline(prompt)]);
	}

	#line(name: string, className: string, markdown: string): Element {
		return this.#element(name, className, this.#richText.inline(markdown));
	}

	#element(name: string, className: string, children: readonly Child[]): Element {
		return this.#tree.element(name, { class: className === "" ? undefined : className }, children);
	}
}
