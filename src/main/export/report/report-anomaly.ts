/** The report's drawing of the transactions behind a failed check. */
import { anomalyView } from "../../../contract/anomaly-view.ts";
import { layOutAnomaly } from "../../../drawing/anomaly-layout.ts";
import { paintAnomaly } from "../../../drawing/anomaly-paint.ts";
import { anomalyLegend, anomalyTitle, transactionText } from "../../../drawing/anomaly-text.ts";
import { pagePalette } from "../../../drawing/palette.ts";
import { svgDocument } from "../../../drawing/svg.ts";
import { SvgSurface } from "../../../drawing/svg-surface.ts";
import { fonts } from "../../../drawing/text/fonts.ts";
import type { RecordedCheckResult } from "../../../shared/session/session.ts";
import { figure, htmlElement, text } from "./report-html.ts";

const widthPxWanted = 440;

/**
 * @param position the check's position in the report, which keeps the drawing's ids unique
 * @returns an empty string if the stored result has no valid anomaly
 */
export function anomalyFigure({ anomaly: stored }: RecordedCheckResult, position: number): string {
	const { data: anomaly } = anomalyView.safeParse(stored);
	if (anomaly === undefined) return "";
	const id = `anomaly-${position + 1}`;
	const layout = layOutAnomaly(anomaly, widthPxWanted, fonts.print);
	const surface = new SvgSurface(id, fonts.print);
	paintAnomaly(surface, layout, pagePalette);
	const title = anomalyTitle(anomaly);
	const description = anomaly.transactions.map(transactionText).join(". ");
	const { widthPx, heightPx } = layout;
	const svg = svgDocument(
		{ widthPx, heightPx, title, description, background: pagePalette.surface, id },
		surface.take(),
		true,
	);
	const items = anomaly.edges.map(({ sentence }) => htmlElement("li", text(sentence)));
	const list = items.length === 0 ? "" : htmlElement("ol", items.join(""));
	const sentences = htmlElement("div", list + htmlElement("p", text(anomaly.conclusion)));
	return htmlElement("div", figure(svg, `${title}. ${anomalyLegend(anomaly)}`) + sentences, "anomaly");
}
