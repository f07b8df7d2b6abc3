/** Renders the teacher's page of similar answers: one HTML file without scripts or other resources. */
import {
	type ShownAnswer,
	type SimilarityReport,
	type SimilarPair,
	similarityText,
	splitAtMatches,
} from "../../../teaching/marking/similarity/report.ts";
import { htmlElement, section, text } from "../../export/report/report-html.ts";
import { reportStyle } from "../../export/report/report-style.ts";

const policy = "default-src 'none'; style-src 'unsafe-inline'";
const style = `
main,header{max-width:90rem}
main{padding-bottom:2.5rem}
h2,h3,li{overflow-wrap:anywhere}
a{color:var(--accent)}
.sides{display:grid;grid-template-columns:repeat(2,minmax(0,1fr));gap:.3rem 1rem;grid-template-rows:auto auto;grid-auto-flow:column}
.sides pre{margin:0;tab-size:2}
.sides .write{font:inherit}
mark{background:var(--warning-wash);color:inherit;border-bottom:1px solid var(--warning);print-color-adjust:exact}
`;

function renderSide(answer: ShownAnswer, kind: SimilarPair["kind"]): string {
	const pieces = splitAtMatches(answer).map((piece) =>
		piece.isMatch ? htmlElement("mark", text(piece.text)) : text(piece.text),
	);
	// A parser drops the first line break of a `pre` element.
	return htmlElement("h3", text(similarityText.side(answer))) + htmlElement("pre", `\n${pieces.join("")}`, kind);
}

function renderPair(pair: SimilarPair, index: number): string {
	const sides = htmlElement("div", renderSide(pair.left, pair.kind) + renderSide(pair.right, pair.kind), "sides");
	const finding = htmlElement("p", text(similarityText.finding(pair)), "shows");
	return `<div id="pair-${index + 1}">${section(similarityText.students(pair), finding, sides)}</div>`;
}

function renderLink(pair: SimilarPair, index: number): string {
	const link = `<a href="#pair-${index + 1}">${text(similarityText.students(pair))}</a>`;
	return htmlElement("li", `${link}: ${text(similarityText.finding(pair))}`);
}

export function renderSimilarityPage({ pairs, notes }: SimilarityReport, assignmentTitle: string): string {
	const title = text(`${similarityText.title}: ${assignmentTitle}`);
	const introduction = pairs.length === 0 ? [similarityText.none] : [similarityText.caution, similarityText.legend];
	const paragraphs = [...introduction, ...notes].map((sentence) => htmlElement("p", text(sentence)));
	const contents = pairs.length < 2 ? "" : htmlElement("ol", pairs.map(renderLink).join("\n"));
	return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}"><title>${title}</title>
<style>${reportStyle}${style}</style></head>
<body><header><h1>${title}</h1>${paragraphs.join("\n")}</header>
<main>${contents}\n${pairs.map(renderPair).join("\n")}</main></body></html>
`;
}
