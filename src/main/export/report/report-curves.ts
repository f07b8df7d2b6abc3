/** The curves that the student has added from Measure, each with their conclusion and the command that repeats it. */
import { curvePictureFrame, curveSvg } from "../../../drawing/curve.ts";
import { pagePalette } from "../../../drawing/palette.ts";
import { joinShellWords } from "../../../shared/text/shell-words.ts";
import type { ReportData } from "./report-data.ts";
import { htmlElement, section, text } from "./report-html.ts";
import { sessionFileWord } from "./report-verification.ts";
import { sheet } from "./sheet-style.ts";

const figureHeightPx = (curvePictureFrame.heightPx * sheet.widthPx) / curvePictureFrame.widthPx;

/** @returns the section, and the height of its figures */
export function curvesSection({ source, notes }: ReportData): { readonly html: string; readonly figuresPx: number } {
	const entries = notes.flatMap(({ id, text: conclusion, curve }) => {
		if (curve === undefined) return [];
		const command = `quorate measure ${sessionFileWord(source)} ${joinShellWords(curve.arguments)}`;
		// A note needs a text, so one without a conclusion has the headline.
		const hasConclusion = conclusion !== curve.headline;
		const parts = [
			htmlElement("p", text(curve.question), "asked"),
			htmlElement("p", `<b>${text(curve.headline)}</b> ${text(curve.detail)}`),
			htmlElement("figure", curveSvg(curve, { palette: pagePalette, id: `curve-${id}`, isInline: true })),
			htmlElement("p", `${text(curve.method)} ${htmlElement("code", text(command))}`, "shows"),
		];
		const own = htmlElement("p", `<b>My conclusion:</b> ${htmlElement("bdi", text(conclusion))}`, "lines");
		return [htmlElement("div", htmlElement("div", parts.join("\n"), "together") + (hasConclusion ? own : ""), "entry")];
	});
	const html = entries.length === 0 ? "" : section("My measurements", ...entries);
	return { html, figuresPx: entries.length * figureHeightPx };
}
