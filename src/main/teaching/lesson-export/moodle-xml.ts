/**
 * Exports questions as Moodle XML, one category per lesson. Ordering questions become matching questions (item to
 * position), a type that every Moodle version has.
 *
 * @source Moodle, question/format/xml/format.php (import) and question/engine/bank.php (accepted fractions)
 */

import type { Element } from "@xmldom/xmldom";
import type { BlockOf } from "../../../teaching/lesson/lesson.ts";
import type { Pictures } from "../../../teaching/lesson/pictures/pictures.ts";
import { type Child, serialiseDocument, serialiseFragment, XmlTree } from "../../files/xml.ts";
import { exportableQuestions, type FilledLesson, plainNumber, type Question } from "./filled-lesson.ts";
import { exportedOrder } from "./option-order.ts";
import { toPictureFile } from "./picture-file.ts";
import { questionName } from "./question-name.ts";
import { RichText } from "./rich-text.ts";

const answerNumberings = { ABC: "ABCD", abc: "abc", 123: "123" } as const;
/** Moodle accepts grade fractions of 1/n only up to this n. */
const fractionDenominatorMax = 10;

export function moodleXml(lessons: readonly FilledLesson[]): string {
	const tree = new XmlTree();
	const children = lessons.flatMap((filled) => {
		const writer = new MoodleWriter(tree, filled.lesson.pictures);
		return [
			writer.category(filled.lesson.title),
			...exportableQuestions(filled).map((question) => writer.question(filled.lesson.title, question)),
		];
	});
	return serialiseDocument(tree.element("quiz", {}, ["\n", ...children.flatMap((child) => [child, "\n"])]));
}

class MoodleWriter {
	readonly #tree: XmlTree;
	readonly #pictures: Pictures;

	constructor(tree: XmlTree, pictures: Pictures = {}) {
		this.#pictures = pictures;
		this.#tree = tree;
	}

	category(title: string): Element {
		// A slash separates categories, so a literal one is doubled.
		const path = `$course$/top/Quorate/${title.replaceAll("/", "//")}`;
		return this.#element("question", { type: "category" }, [this.#element("category", {}, [this.#text(path)])]);
	}

	question(lesson: string, question: Question): Element {
		const type = { choice: "multichoice", number: "numerical", order: "matching", write: "essay" }[question.kind];
		return this.#element("question", { type }, [
			this.#element("name", {}, [this.#text(questionName(this.#tree, lesson, question.text))]),
			this.#html("questiontext", `${question.context}\n\n${question.text}`),
			this.#html(
				"generalfeedback",
				question.kind === "choice" ? "" : question.kind === "write" ? question.model : question.feedback,
			),
			...this.#answers(question),
		]);
	}

	#answers(question: Question): readonly Element[] {
		switch (question.kind) {
			case "choice":
				return this.#choice(question);
			case "number": {
				const answer = this.#element("answer", { fraction: 100 }, [
					this.#text(plainNumber(question.answer)),
					this.#simpleElement("tolerance", String(question.tolerance)),
				]);
				const unit = [this.#simpleElement("multiplier", "1"), this.#simpleElement("unit_name", question.unit)];
				return question.unit === ""
					? [answer]
					: [answer, this.#element("units", {}, [this.#element("unit", {}, unit)])];
			}
			case "order": {
				const items = question.items.map((item, index) =>
					this.#element("subquestion", { format: "html" }, [
						...this.#textAndFiles(item, "inline"),
						this.#element("answer", {}, [this.#text(String(index + 1))]),
					]),
				);
				return [this.#simpleElement("shuffleanswers", "true"), ...items];
			}
			case "write":
				return [
					this.#simpleElement("responseformat", "plain"),
					this.#simpleElement("responsefieldlines", "5"),
					this.#html(
						"graderinfo",
						`${question.model}\n\n${question.criteria.map((criterion) => `- ${criterion}`).join("\n")}`,
					),
					this.#element("responsetemplate", { format: "plain_text" }, [this.#text(question.start)]),
				];
		}
	}

	#choice(question: BlockOf<"choice">): readonly Element[] {
		const { options, severalRight } = question;
		const { order, labelStyle, isShuffled } = exportedOrder(question);
		const countOptions = (isRight: boolean): number =>
			Math.min(fractionDenominatorMax, options.filter((option) => option.isRight === isRight).length);
		// Wrong options are penalised so that selecting everything scores zero.
		const fractions = { right: 100 / countOptions(true), wrong: severalRight ? -100 / countOptions(false) : 0 };
		return [
			this.#simpleElement("single", String(!severalRight)),
			this.#simpleElement("shuffleanswers", String(isShuffled)),
			this.#simpleElement("answernumbering", labelStyle === null ? "none" : answerNumberings[labelStyle]),
			...order
				.flatMap((index) => options[index] ?? [])
				.map(({ text, feedback, isRight }) =>
					this.#element(
						"answer",
						{ fraction: Number((isRight ? fractions.right : fractions.wrong).toFixed(5)), format: "html" },
						[...this.#textAndFiles(text, "inline"), this.#html("feedback", feedback)],
					),
				),
		];
	}

	#element(
		name: string,
		attributes: { readonly [name: string]: string | number },
		children: readonly Child[],
	): Element {
		return this.#tree.element(name, attributes, children);
	}

	#simpleElement(name: string, value: string): Element {
		return this.#element(name, {}, [value]);
	}

	/**
	 * Wraps text or HTML in a `<text>` element, as CDATA on one line: Moodle's parser drops line breaks and spaces next
	 * to entities.
	 */
	#text(value: string): Element {
		return this.#element("text", {}, [this.#tree.cdata(value.replaceAll(/\s*\n\s*/g, " "))]);
	}

	#html(name: string, markdown: string): Element {
		return this.#element(name, { format: "html" }, this.#textAndFiles(markdown, "blocks"));
	}

	/** Moodle stores the pictures of each text separately, and expects them after it. */
	#textAndFiles(markdown: string, layout: "blocks" | "inline"): readonly Element[] {
		const files = new Map<string, Element>();
		const attach = (url: string): string => {
			const { name, bytes } = toPictureFile(url);
			files.set(name, this.#element("file", { name, path: "/", encoding: "base64" }, [bytes.toString("base64")]));
			return `@@PLUGINFILE@@/${name}`;
		};
		const richText = new RichText(this.#tree, { medium: "screen", pictures: this.#pictures, attach });
		const html = serialiseFragment(richText[layout](markdown));
		return [this.#text(layout === "blocks" ? html.replaceAll("\n", "&#10;") : html), ...files.values()];
	}
}
