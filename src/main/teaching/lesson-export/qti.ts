/**
 * Exports questions as a QTI 2.1 package, the newest version that Canvas reads: a zip file with a manifest, a test with
 * one section per lesson, and one file per question.
 *
 * @source 1EdTech, QTI 2.1 (Assessment Test, Section and Item; Integration Guide); Canvas, gems/plugins/qti_exporter
 */

import type { Element } from "@xmldom/xmldom";
import { strToU8, zipSync } from "fflate";
import type { BlockOf } from "../../../teaching/lesson/lesson.ts";
import { optionLabel } from "../../../teaching/lesson/option-references.ts";
import { type Child, serialiseDocument, XmlTree } from "../../files/xml.ts";
import { exportableQuestions, type FilledLesson, plainNumber, type Question } from "./filled-lesson.ts";
import { exportedOrder } from "./option-order.ts";
import { toPictureFile } from "./picture-file.ts";
import { questionName } from "./question-name.ts";
import { RichText } from "./rich-text.ts";

const qtiNamespace = "http://www.imsglobal.org/xsd/imsqti_v2p1";
const packagingNamespace = "http://www.imsglobal.org/xsd/imscp_v1p1";
const extensionNamespace = "urn:x-quorate:qti";
const boundDigits = 14;
/** The earliest zip timestamp. Fixed, so that the output is reproducible. */
const zipTimestamp = "1980-01-01T00:00:00";

interface Item {
	readonly id: string;
	readonly href: string;
	readonly question: Question;
	readonly root: Element;
	/** By path in the package. */
	readonly pictures: ReadonlyMap<string, Uint8Array>;
}

export function qtiPackage(lessons: readonly FilledLesson[]): Uint8Array {
	const tree = new XmlTree(qtiNamespace);
	const sections = lessons.map((filled) => ({
		id: `lesson-${filled.lesson.id}`,
		title: filled.lesson.title,
		items: exportableQuestions(filled).map((question): Item => {
			const id = `${filled.lesson.id}-${question.id}`;
			const name = questionName(tree, filled.lesson.title, question.text);
			const pictures = new Map<string, Uint8Array>();
			const attach = (url: string): string => {
				const file = toPictureFile(url);
				pictures.set(`items/${file.name}`, file.bytes);
				return file.name;
			};
			const richText = new RichText(tree, { medium: "qti", pictures: filled.lesson.pictures, attach });
			const root = new ItemWriter(tree, question, richText).item(id, name);
			return { id, href: `items/${id}.xml`, question, root, pictures };
		}),
	}));
	const items = sections.flatMap((section) => section.items);
	const test = tree.element(
		"assessmentTest",
		{ identifier: "quorate", title: lessons.length === 1 ? (lessons[0]?.lesson.title ?? "") : "Quorate" },
		[
			tree.element(
				"testPart",
				{ identifier: "part", navigationMode: "nonlinear", submissionMode: "individual" },
				sections.map(({ id, title, items: sectionItems }) =>
					tree.element(
						"assessmentSection",
						{ identifier: id, title, visible: "true" },
						sectionItems.map((item) => tree.element("assessmentItemRef", { identifier: item.id, href: item.href })),
					),
				),
			),
		],
	);
	const files = {
		"imsmanifest.xml": buildManifest(items),
		"test.xml": test,
		...Object.fromEntries(items.map(({ href, root }) => [href, root])),
	};
	const documents = Object.entries(files).map(([name, root]) => [name, strToU8(serialiseDocument(root))]);
	const pictures = items.flatMap((item) => [...item.pictures]);
	return zipSync(Object.fromEntries([...documents, ...pictures]), { mtime: zipTimestamp });
}

function buildManifest(items: readonly Item[]): Element {
	const tree = new XmlTree(packagingNamespace);
	const file = (href: string): Element => tree.element("file", { href });
	return tree.element("manifest", { identifier: "quorate-questions" }, [
		tree.element("metadata", {}, [
			tree.element("schema", {}, ["QTIv2.1 Package"]),
			tree.element("schemaversion", {}, ["1.0.0"]),
		]),
		tree.element("organizations", {}),
		tree.element("resources", {}, [
			tree.element("resource", { identifier: "test", type: "imsqti_test_xmlv2p1", href: "test.xml" }, [
				file("test.xml"),
				...items.map(({ id }) => tree.element("dependency", { identifierref: id })),
			]),
			...items.map(({ id, href, question, pictures }) =>
				tree.element("resource", { identifier: id, type: "imsqti_item_xmlv2p1", href }, [
					question.kind === "order" ? orderingMetadata(tree) : undefined,
					question.kind === "number" ? numericalMetadata(tree) : undefined,
					...[href, ...pictures.keys()].map(file),
				]),
			),
		]),
	]);
}

/** Canvas does not infer this interaction type. It expects this metadata in the item namespace. */
function orderingMetadata(tree: XmlTree): Element {
	const kind = tree.element("interactionType", {}, ["orderInteraction"], qtiNamespace);
	return tree.element("metadata", {}, [tree.element("qtiMetadata", {}, [kind], qtiNamespace)]);
}

/**
 * Without these two hints, Canvas makes a blank whose text must equal the answer. It looks for them in the manifest's
 * own namespace, which the schema allows only inside an extension. Other importers skip that.
 */
function numericalMetadata(tree: XmlTree): Element {
	const hints = [
		tree.element("interactionType", {}, ["extendedTextInteraction"]),
		tree.element("instructureMetadata", {}, [
			tree.element("instructureField", { name: "question_type", value: "numerical_question" }),
		]),
	];
	return tree.element("metadata", {}, [tree.element("canvas", {}, hints, extensionNamespace)]);
}

/** Removes the rounding errors of a sum: 0.3 - 0.1 gives 0.2. */
const toDecimal = (value: number): string => String(Number(value.toPrecision(boundDigits)));

/** Identifier of the feedback shown after any answer. Canvas recognises it by this name. */
const generalFeedbackId = "general_feedback";
const answerId = (index: number): string => `answer_${index + 1}`;

class ItemWriter {
	readonly #tree: XmlTree;
	readonly #question: Question;
	readonly #richText: RichText;

	constructor(tree: XmlTree, question: Question, richText: RichText) {
		this.#richText = richText;
		this.#tree = tree;
		this.#question = question;
	}

	item(identifier: string, title: string): Element {
		const { cardinality, baseType, correct } = this.#response();
		return this.#element("assessmentItem", { identifier, title, adaptive: "false", timeDependent: "false" }, [
			this.#element("responseDeclaration", { identifier: "RESPONSE", cardinality, baseType }, [
				correct.length === 0
					? undefined
					: this.#element(
							"correctResponse",
							{},
							correct.map((value) => this.#element("value", {}, [value])),
						),
			]),
			this.#element(
				"outcomeDeclaration",
				{ identifier: "SCORE", cardinality: "single", baseType: "float", normalMaximum: 1 },
				[this.#element("defaultValue", {}, [this.#element("value", {}, ["0"])])],
			),
			this.#element("outcomeDeclaration", { identifier: "FEEDBACK", cardinality: "multiple", baseType: "identifier" }),
			this.#element("itemBody", {}, [
				this.#element("div", {}, this.#richText.blocks(`${this.#question.context}\n\n${this.#question.text}`)),
				...this.#interaction(),
			]),
			this.#element("responseProcessing", {}, this.#processing()),
			...this.#feedback(),
		]);
	}

	#response(): { readonly cardinality: string; readonly baseType: string; readonly correct: readonly string[] } {
		const question = this.#question;
		switch (question.kind) {
			case "choice": {
				const correct = question.options.flatMap(({ isRight }, index) => (isRight ? [answerId(index)] : []));
				return { cardinality: question.severalRight ? "multiple" : "single", baseType: "identifier", correct };
			}
			case "number":
				return { cardinality: "single", baseType: "float", correct: [plainNumber(question.answer)] };
			case "order":
				return {
					cardinality: "ordered",
					baseType: "identifier",
					correct: question.items.map((_, index) => answerId(index)),
				};
			case "write":
				return { cardinality: "single", baseType: "string", correct: [] };
		}
	}

	#interaction(): readonly Element[] {
		const question = this.#question;
		const responseIdentifier = "RESPONSE";
		switch (question.kind) {
			case "choice":
				return [this.#choiceInteraction(question, responseIdentifier)];
			case "number":
				return [
					this.#element("p", {}, [
						this.#element("textEntryInteraction", { responseIdentifier, expectedLength: 10 }),
						` ${question.unit}`,
					]),
				];
			case "order":
				return [
					this.#element(
						"orderInteraction",
						{ responseIdentifier, shuffle: "true" },
						// Reversed, so that importers that ignore `shuffle` do not show the solution.
						question.items.map((item, index) => this.#simpleChoice(item, index)).reverse(),
					),
				];
			case "write":
				return [
					this.#element("rubricBlock", { view: "scorer" }, this.#rubric(question)),
					this.#element("extendedTextInteraction", {
						responseIdentifier,
						expectedLines: 5,
						placeholderText: question.start === "" ? undefined : question.start,
					}),
				];
		}
	}

	/** QTI has no numbering of choices, so a label is part of the text. */
	#choiceInteraction(question: BlockOf<"choice">, responseIdentifier: string): Element {
		const { order, labelStyle, isShuffled } = exportedOrder(question);
		const choices = order.map((index) =>
			this.#simpleChoice(question.options[index]?.text ?? "", index, labelStyle && optionLabel(labelStyle, index)),
		);
		const maxChoices = question.severalRight ? 0 : 1;
		return this.#element("choiceInteraction", { responseIdentifier, shuffle: String(isShuffled), maxChoices }, choices);
	}

	#simpleChoice(text: string, index: number, label: string | null = null): Element {
		const children = [label === null ? undefined : `${label}. `, ...this.#richText.inline(text)];
		return this.#element("simpleChoice", { identifier: answerId(index) }, children);
	}

	/** The model answer and criteria, for the marker. */
	#rubric({ model, criteria }: BlockOf<"write">): readonly Child[] {
		const listItems = criteria.map((criterion) => this.#element("li", {}, this.#richText.inline(criterion)));
		return [...this.#richText.blocks(model), listItems.length === 0 ? undefined : this.#element("ul", {}, listItems)];
	}

	#processing(): readonly Element[] {
		const question = this.#question;
		const response = (): Element => this.#element("variable", { identifier: "RESPONSE" });
		const correct = (): Element => this.#element("correct", { identifier: "RESPONSE" });
		const score = this.#element("setOutcomeValue", { identifier: "SCORE" }, [
			this.#element("baseValue", { baseType: "float" }, ["1"]),
		]);
		const showGeneralFeedback = this.#showFeedback(generalFeedbackId);
		switch (question.kind) {
			case "write":
				return [showGeneralFeedback];
			case "number": {
				// Canvas reads a range, but not the `tolerance` of `equal`.
				const answer = Number(plainNumber(question.answer));
				const bound = (operator: string, value: number): Element =>
					this.#element(operator, {}, [
						response(),
						this.#element("baseValue", { baseType: "float" }, [value === answer ? String(answer) : toDecimal(value)]),
					]);
				const bounds = [bound("gte", answer - question.tolerance), bound("lte", answer + question.tolerance)];
				return [this.#when(this.#element("and", {}, bounds), score), showGeneralFeedback];
			}
			case "order":
				return [this.#when(this.#element("match", {}, [response(), correct()]), score), showGeneralFeedback];
			case "choice":
				return [
					this.#when(this.#element("match", {}, [response(), correct()]), score),
					...question.options.flatMap(({ feedback }, index) => {
						if (feedback === "") return [];
						const chosen = this.#element("baseValue", { baseType: "identifier" }, [answerId(index)]);
						const isChosen = question.severalRight
							? this.#element("member", {}, [chosen, response()])
							: this.#element("match", {}, [response(), chosen]);
						return [this.#when(isChosen, this.#showFeedback(`${answerId(index)}_feedback`))];
					}),
				];
		}
	}

	#when(condition: Element, action: Element): Element {
		return this.#element("responseCondition", {}, [this.#element("responseIf", {}, [condition, action])]);
	}

	/** Adds a feedback identifier to the FEEDBACK outcome, which displays it. */
	#showFeedback(feedback: string): Element {
		const currentFeedback = this.#element("variable", { identifier: "FEEDBACK" });
		const addedFeedback = this.#element("baseValue", { baseType: "identifier" }, [feedback]);
		return this.#element("setOutcomeValue", { identifier: "FEEDBACK" }, [
			this.#element("multiple", {}, [currentFeedback, addedFeedback]),
		]);
	}

	#feedback(): readonly Element[] {
		const question = this.#question;
		const modal = (identifier: string, markdown: string): readonly Element[] =>
			markdown === ""
				? []
				: [
						this.#element("modalFeedback", { outcomeIdentifier: "FEEDBACK", identifier, showHide: "show" }, [
							this.#element("div", {}, this.#richText.blocks(markdown)),
						]),
					];
		if (question.kind === "choice")
			return question.options.flatMap(({ feedback }, index) => modal(`${answerId(index)}_feedback`, feedback));
		return modal(generalFeedbackId, question.kind === "write" ? question.model : question.feedback);
	}

	#element(
		name: string,
		attributes: { readonly [name: string]: string | number | undefined },
		children: readonly Child[] = [],
	): Element {
		return this.#tree.element(name, attributes, children);
	}
}
