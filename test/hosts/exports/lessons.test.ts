/**
 * Lesson exports for teachers: the HTML page, Moodle XML and QTI. Special characters and run values must be preserved.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { DOMParser, type Document, type Element } from "@xmldom/xmldom";
import { strFromU8, unzipSync } from "fflate";
import { HtmlValidate } from "html-validate";
import { afterAll, describe, expect, test } from "vitest";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { exportLessons } from "../../../src/main/teaching/lesson-export/export-lessons.ts";
import type { LessonFormat } from "../../../src/teaching/lesson/lesson-formats.ts";
import { type ParsedLesson, parseLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const lessonText = `---
title: "Élodie's <tests> & {more}"
summary: Two nodes exchange messages.
lab: ping
values:
  delivered: count messageDelivered
teacher:
  idea: Each \`ping\` has an answer.
  wrongIdea: Messages need no time & no link.
  discuss:
    one: Who is sure?
---

## Start

::run[Start]{until=3s}

## Questions

In three seconds, {delivered} messages arrived.

:::choice{#one}
Is "a < b & c > d" = ~true? He said: \\{perhaps\\}.

- [ ] «No», says Zoë = ~0%
  Not <b>so</b> & not that.
- [x] Yes: \`x <= 1\` {delivered}
:::

:::choice{#several}
Which are nodes?

- [x] \`client-1\`
- [x] \`server-1\`
- [ ] The link
:::

:::number{#count answer=delivered tolerance=0.5 unit=messages}
How many messages arrived?

> All {delivered}.
:::

:::order{#order}
Put these in order.

- First = 1
- Second ~ 2
- Third & last
:::

:::write{#why start="I think <that>"}
Why?

> Because \`a\` **<**
> b.

- says "because"
:::
`;

function parse(source = lessonText): ParsedLesson {
	return parseLesson({
		text: source,
		fileName: "lesson.md",
		id: "odd-names",
		language: "en",
		compilePlan: createPlanCache(),
	});
}

const strictParser = new DOMParser({
	onError: (level, message) => {
		throw new Error(`${level}: ${message}`);
	},
});
const parseXml = (source: string): Document => strictParser.parseFromString(source, "text/xml");
const elementsByTag = (parent: Document | Element, name: string): readonly Element[] => [
	...parent.getElementsByTagName(name),
];
const oneLine = (value: string | null | undefined): string => (value ?? "").replaceAll(/\s+/g, " ");
const textOf = (parent: Document | Element, name: string): string =>
	oneLine(elementsByTag(parent, name)[0]?.textContent);
/** The visible text of an HTML fragment. */
const visibleText = (html: string): string => oneLine(parseXml(`<p>${html}</p>`).documentElement?.textContent);
const exportAs = (format: LessonFormat): string => strFromU8(exportLessons([parse()], format));

const questionText = 'In three seconds, 6 messages arrived.Is "a < b & c > d" = ~true? He said: {perhaps}.';
const answers = ["«No», says Zoë = ~0%", "Yes: x <= 1 6"];

test.each([
	["", ["Crash", "Cut", "Both A and B", "Disk"], ["Crash", "Cut", "Both A and B", "Disk"], "ABCD"],
	[" order=fixed", ["Never", "Sometimes", "Always"], ["Never", "Sometimes", "Always"], "none"],
	["", ["10", "0", "2"], ["0", "2", "10"], "none"],
])("Moodle and QTI keep the order of a choice%s with %j", (attribute, written, shown, numbering) => {
	const list = written.map((text, index) => `- [${index === 0 ? "x" : " "}] ${text}`).join("\n");
	const source = `---\ntitle: Quiz\nsummary: Quiz.\nlab: ping\n---\n\n## One\n\n:::choice{#one${attribute}}\nWhich?\n\n${list}\n:::\n`;
	const moodle = parseXml(strFromU8(exportLessons([parse(source)], "moodle")));
	expect([textOf(moodle, "shuffleanswers"), textOf(moodle, "answernumbering")]).toEqual(["false", numbering]);
	expect(
		elementsByTag(moodle, "answer").map((answer) => [
			visibleText(textOf(answer, "text")),
			answer.getAttribute("fraction"),
		]),
	).toEqual(shown.map((text) => [text, text === written[0] ? "100" : "0"]));

	const files = Object.values(unzipSync(exportLessons([parse(source)], "qti"))).map((bytes) => strFromU8(bytes));
	const item = parseXml(files.find((file) => file.includes("<choiceInteraction")) ?? "");
	const choices = elementsByTag(item, "simpleChoice");
	expect(elementsByTag(item, "choiceInteraction")[0]?.getAttribute("shuffle")).toBe("false");
	expect(choices.map(({ textContent }) => oneLine(textContent).trim())).toEqual(
		shown.map((text, index) => (numbering === "none" ? text : `${numbering[index]}. ${text}`)),
	);
	expect(choices[shown.indexOf(written[0] ?? "")]?.getAttribute("identifier")).toBe(
		textOf(item, "correctResponse").trim(),
	);
});

describe("Moodle questions", () => {
	const questions = elementsByTag(parseXml(exportAs("moodle")), "question");
	const [category, singleChoice, multipleChoice, numeric, ordering, essay] = questions as [
		Element,
		Element,
		Element,
		Element,
		Element,
		Element,
	];

	test("use Moodle's question types", () => {
		expect(questions.map((question) => question.getAttribute("type"))).toEqual([
			"category",
			"multichoice",
			"multichoice",
			"numerical",
			"matching",
			"essay",
		]);
		expect(textOf(category, "category")).toBe("$course$/top/Quorate/Élodie's <tests> & {more}");
	});

	test("preserve special characters and contain the run's values", () => {
		expect(visibleText(textOf(singleChoice, "questiontext"))).toBe(questionText);
		expect(elementsByTag(singleChoice, "answer").map((answer) => visibleText(textOf(answer, "text")))).toEqual(answers);
		expect(visibleText(textOf(singleChoice, "feedback"))).toBe("Not <b>so</b> & not that.");
		expect(textOf(essay, "responsetemplate")).toBe("I think <that>");
		expect(visibleText(textOf(essay, "graderinfo"))).toBe('Because a < b.says "because"');
	});

	test("mark the correct answers", () => {
		expect(elementsByTag(singleChoice, "answer").map((answer) => answer.getAttribute("fraction"))).toEqual([
			"0",
			"100",
		]);
		expect(elementsByTag(multipleChoice, "answer").map((answer) => answer.getAttribute("fraction"))).toEqual([
			"50",
			"50",
			"-100",
		]);
		expect([textOf(multipleChoice, "single"), textOf(numeric, "answer"), textOf(numeric, "tolerance")]).toEqual([
			"false",
			"60.5",
			"0.5",
		]);
		expect(
			elementsByTag(ordering, "subquestion").map((item) => [visibleText(textOf(item, "text")), textOf(item, "answer")]),
		).toEqual([
			["First = 1", "1"],
			["Second ~ 2", "2"],
			["Third & last", "3"],
		]);
	});
});

/** Path of a PHP script that parses a file with Moodle's importer (`qformat_xml`) and prints the result as JSON. */
const importer = process.env.MOODLE_IMPORTER;
test.skipIf(importer === undefined)("Moodle's importer reads the questions (needs php and MOODLE_IMPORTER)", () => {
	const path = join(folder.path, "questions.xml");
	writeFileSync(path, exportAs("moodle"));
	const { stdout, stderr } = spawnSync("php", [importer ?? "", path], { encoding: "utf8" });
	expect(stderr).toBe("");
	const [category, singleChoice, multipleChoice, numeric, ordering, essay] = JSON.parse(stdout) as readonly {
		readonly [field: string]: unknown;
	}[];
	expect(category).toMatchObject({ category: "$course$/top/Quorate/Élodie's <tests> & {more}" });
	expect(singleChoice).toMatchObject({
		qtype: "multichoice",
		fraction: [0, 1],
		answer: answers.map((answer) => ({ text: expect.toSatisfy((html) => visibleText(html) === answer) })),
	});
	expect(visibleText(String(singleChoice?.questiontext))).toBe(questionText);
	expect(multipleChoice).toMatchObject({ fraction: [0.5, 0.5, -1] });
	expect(numeric).toMatchObject({ qtype: "numerical", answer: ["6"], tolerance: ["0.5"], unit: ["messages"] });
	expect(ordering).toMatchObject({ qtype: "match", subanswers: ["1", "2", "3"] });
	expect(essay).toMatchObject({
		qtype: "essay",
		responsetemplate: { text: "I think <that>" },
		graderinfo: { text: expect.toSatisfy((html) => visibleText(html) === 'Because a < b.says "because"') },
	});
});

describe("QTI questions", () => {
	const files = Object.fromEntries(
		Object.entries(unzipSync(exportLessons([parse()], "qti"))).map(([name, bytes]) => [name, strFromU8(bytes)]),
	);
	const item = (id: string): Document => parseXml(files[`items/odd-names-${id}.xml`] ?? "");

	test("are all listed in the manifest and in the test", () => {
		const hrefs = (name: string, element: string): readonly string[] =>
			elementsByTag(parseXml(files[name] ?? ""), element).map((match) => match.getAttribute("href") ?? "");
		const items = ["one", "several", "count", "order", "why"].map((id) => `items/odd-names-${id}.xml`);
		expect(Object.keys(files)).toEqual(["imsmanifest.xml", "test.xml", ...items]);
		expect(hrefs("imsmanifest.xml", "file")).toEqual(["test.xml", ...items]);
		expect(hrefs("test.xml", "assessmentItemRef")).toEqual(items);
	});

	test("preserve special characters and contain the run's values", () => {
		expect(textOf(item("one"), "div")).toBe(questionText);
		expect(elementsByTag(item("one"), "simpleChoice").map((choice) => choice.textContent)).toEqual(answers);
		expect(textOf(item("one"), "modalFeedback")).toBe("Not <b>so</b> & not that.");
		expect(textOf(item("why"), "rubricBlock")).toBe('Because a < b.says "because"');
	});

	test("mark the correct answers", () => {
		const correctResponses = (id: string): readonly (string | null)[] =>
			elementsByTag(item(id), "correctResponse").flatMap((match) =>
				elementsByTag(match, "value").map((value) => value.textContent),
			);
		expect(["one", "several", "count", "order", "why"].map(correctResponses)).toEqual([
			["answer_2"],
			["answer_1", "answer_2"],
			["6"],
			["answer_1", "answer_2", "answer_3"],
			[],
		]);
		const choices = elementsByTag(item("order"), "simpleChoice").map((choice) => choice.getAttribute("identifier"));
		expect(choices).not.toEqual([...choices].sort());
	});

	// The elements and namespaces are those that Canvas's assessment_item_converter.rb and numeric_interaction.rb select.
	test.each([
		["answer=delivered tolerance=0.5", "5.5", "6.5"],
		["answer=0.3 tolerance=0.1", "0.2", "0.4"],
		["answer=delivered", "6", "6"],
	])("give Canvas a numerical question with a range for %s", (attributes, ...range) => {
		const source = lessonText.replace("answer=delivered tolerance=0.5", attributes);
		const entries = unzipSync(exportLessons([parse(source)], "qti"));
		const [manifest, count] = ["imsmanifest.xml", "items/odd-names-count.xml"].map((name) =>
			parseXml(strFromU8(entries[name] ?? new Uint8Array())),
		) as [Document, Document];
		expect(["gte", "lte"].map((name) => elementsByTag(count, name)[0]?.textContent)).toEqual(range);

		const resource = elementsByTag(manifest, "resource").find((each) => each.getAttribute("href")?.includes("count"));
		const hint = (name: string) => resource?.getElementsByTagNameNS(resource.namespaceURI, name)[0];
		expect(hint("interactionType")?.textContent).toBe("extendedTextInteraction");
		expect(hint("instructureMetadata")?.firstChild).toBe(hint("instructureField"));
		expect(["name", "value"].map((name) => hint("instructureField")?.getAttribute(name))).toEqual([
			"question_type",
			"numerical_question",
		]);
	});

	/** A folder that contains `qtiv2p1`, `w3` and `imscp_v1p1.xsd`. */
	const schemas = process.env.QTI_SCHEMAS;
	test.skipIf(schemas === undefined)("validate against the 1EdTech schemas (needs xmllint and QTI_SCHEMAS)", () => {
		const results = Object.entries(files).map(([name, content]) => {
			const path = join(folder.path, name);
			mkdirSync(dirname(path), { recursive: true });
			writeFileSync(path, content);
			const schema = join(schemas ?? "", name === "imsmanifest.xml" ? "imscp_v1p1.xsd" : "qtiv2p1/imsqti_v2p1.xsd");
			return spawnSync("xmllint", ["--nonet", "--noout", "--schema", schema, path], { encoding: "utf8" });
		});
		expect(results.map(({ status, stderr }) => (status === 0 ? "" : stderr)).filter((error) => error !== "")).toEqual(
			[],
		);
	});
});

describe("the teacher's page", () => {
	const page = exportAs("page");

	test("has the ideas, answers, discussion prompts and run values", () => {
		for (const part of [
			"Each <code>ping</code> has an answer.",
			"Messages need no time &amp; no link.",
			"Who is sure?",
			"6 messages arrived.",
			"All 6.",
			"Zoë = ~0%",
		])
			expect(page).toContain(part);
		expect(page).not.toMatch(/\{delivered\}|count messageDelivered/);
	});

	test("is valid HTML without scripts", async () => {
		const { results } = await new HtmlValidate({
			extends: ["html-validate:standard", "html-validate:document", "html-validate:a11y"],
		}).validateString(page);
		expect(results.flatMap(({ messages }) => messages.map(({ ruleId, message }) => `${ruleId}: ${message}`))).toEqual(
			[],
		);
		expect(page).not.toContain("<script");
	});
});

test("the teacher's page reveals a hidden fault, and question exports omit questions about it", () => {
	const hiddenFaultLesson = lessonText
		.replace("lab: ping", "lab: shopping-cart\nvariant: no-faults")
		.replace("{until=3s}", '{commands="1s to 2s crash one of web-*" until=3s}')
		.replace(
			":::choice{#one}",
			':::select{#node condition="hiddenFault"}\nWhich node crashed?\n:::\n\n:::number{#time answer=hiddenFault tolerance=1}\nWhen?\n:::\n\n:::choice{#one}',
		);
	const [page, questions] = (["page", "moodle"] as const).map((format) =>
		strFromU8(exportLessons([parse(hiddenFaultLesson)], format)),
	);
	expect(page).toMatch(/Which node crashed\?<\/p><p class="right"><b>✓<\/b><code>web-\d<\/code>/);
	expect(page).toMatch(/When\?<\/p><p class="right"><b>✓<\/b>1\.\d+ s/);
	expect(questions).not.toContain("When?");
});

test("a lesson that disagrees with its run is not exported", () => {
	const inconsistentLesson = parse(
		lessonText
			.replace("answer=delivered", 'answer="p50 of ping after 9s"')
			.replace("> All {delivered}.", "> {p50 of ping after 9s}"),
	);
	expect(() => exportLessons([inconsistentLesson], "moodle")).toThrow(
		/says something else than its run:\n {2}line \d+: /,
	);
});

test.each([
	["an unknown question", "    one: Who", "    two: Who", /lesson\.md:\d+:\d+: no question is called two/],
	["a run value", "Who is sure?", "Who {delivered}?", /lesson\.md:\d+:\d+: values of the run cannot stand here/],
	["a missing idea", "  idea: Each `ping` has an answer.\n", "", /expected a sentence with the idea of the lesson/],
])("teacher notes are validated: %s", (_, from, to, message) => {
	const changed = lessonText.replace(from, to);
	expect(changed).not.toBe(lessonText);
	expect(() => parse(changed)).toThrow(message);
});
