/** An anomaly as an SVG file: the picture, and its sentences beside it. Pure. */
import type { AnomalyExcerpt } from "../shared/check/anomaly-excerpt.ts";
import { anomalyMetrics, layOutAnomaly } from "./anomaly-layout.ts";
import { paintAnomaly, paintBadge } from "./anomaly-paint.ts";
import { anomalyLegend, anomalyTitle } from "./anomaly-text.ts";
import { palettes } from "./palette.ts";
import { element, headingPx, headingSvg, svgDocument } from "./svg.ts";
import { SvgSurface } from "./svg-surface.ts";
import { wrapWords } from "./text/fit.ts";
import { fonts, measureIn } from "./text/fonts.ts";

const { textPx, linePx, badgeRadiusPx } = anomalyMetrics;
const marginPx = 20;
const pictureWidthPx = 440;
const sentenceWidthPx = 420;
const paragraphGapPx = 12;

export function anomalySvg(anomaly: AnomalyExcerpt): string {
	const palette = palettes.light;
	const layout = layOutAnomaly(anomaly, pictureWidthPx, fonts.print);
	const surface = new SvgSurface("anomaly", fonts.print);
	paintAnomaly(surface, layout, palette);
	const badgeX = layout.widthPx + marginPx + badgeRadiusPx;
	const x = badgeX + 2 * badgeRadiusPx;
	const paragraphs = [...anomaly.edges.map(({ sentence }) => sentence), anomaly.conclusion];
	let y = marginPx;
	for (const [i, paragraph] of paragraphs.entries()) {
		if (i < anomaly.edges.length) paintBadge(surface, { number: i + 1, x: badgeX, y: y - 5 }, palette);
		for (const line of wrapWords(paragraph, sentenceWidthPx, measureIn(fonts.print.regular, textPx))) {
			surface.text(line, { x, y, sizePx: textPx, fill: palette.ink });
			y += linePx;
		}
		y += paragraphGapPx;
	}
	const widthPx = x + sentenceWidthPx + 2 * marginPx;
	const heightPx = headingPx + Math.max(layout.heightPx, y - linePx) + marginPx;
	const title = anomalyTitle(anomaly);
	return svgDocument(
		{ widthPx, heightPx, title, description: paragraphs.join(" "), background: palette.surface },
		headingSvg({ title, details: [anomalyLegend(anomaly)] }, palette, widthPx) +
			element("g", { transform: `translate(${marginPx} ${headingPx})` }, surface.take()),
	);
}
