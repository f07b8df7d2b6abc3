/** The first section of the report of a failed run: the answer of `quorate why`. */
import type { Explanation } from "../../../application/batch/explanation.ts";
import {
	type ExplanationBlock,
	explanationBlocks,
	explanationHeading,
	explanationNotes,
	type Paragraph,
} from "../../../application/batch/explanation-text.ts";
import { htmlElement, section, text } from "./report-html.ts";

const note = (sentence: string): string => htmlElement("p", text(sentence), "shows");

function paragraphHtml({ text: sentence, items = [] }: Paragraph): string {
	const rows = items.map((item) => htmlElement("li", text(item)));
	return htmlElement("p", text(sentence)) + (rows.length === 0 ? "" : htmlElement("ul", rows.join("\n")));
}

function blockHtml({ failures, paragraphs }: ExplanationBlock): string {
	const headings = failures.map(
		({ heading, detail }) => htmlElement("h3", text(heading)) + (detail === "" ? "" : note(`Found: ${detail}`)),
	);
	return htmlElement("div", [...headings, ...paragraphs.map(paragraphHtml)].join("\n"), "why");
}

export function explanationSection(explanation: Explanation): string {
	return section(
		explanationHeading(explanation),
		...explanationBlocks(explanation).map(blockHtml),
		...explanationNotes(explanation).map(note),
	);
}
