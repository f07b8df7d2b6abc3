/** The report's drawing of the requests behind a failed check. */
import { callHistoryView } from "../../../contract/views.ts";
import { historyCallText, layOutHistory, paintHistory } from "../../../drawing/call-history.ts";
import { pagePalette } from "../../../drawing/palette.ts";
import { svgDocument } from "../../../drawing/svg.ts";
import { SvgSurface } from "../../../drawing/svg-surface.ts";
import { fonts } from "../../../drawing/text/fonts.ts";
import type { RecordedCheckResult } from "../../../shared/session/session.ts";
import { figure, htmlElement, text } from "./report-html.ts";

const widthPx = 900;

/**
 * @param position the check's position in the report, which keeps the drawing's ids unique
 * @returns an empty string if the stored result has no valid history
 */
export function callHistoryFigure({ history: stored }: RecordedCheckResult, position: number): string {
	const { data: history } = callHistoryView.safeParse(stored);
	if (history === undefined) return "";
	const id = `history-${position + 1}`;
	const layout = layOutHistory(history, widthPx, fonts.print);
	const surface = new SvgSurface(id, fonts.print);
	paintHistory(surface, layout, pagePalette);
	const title = `Requests for ${history.key}`;
	const description = "A bar lasts from a request to its answer. Numbered bars conflict. A dashed arrow has no answer.";
	const svg = svgDocument(
		{ widthPx, heightPx: layout.heightPx, title, description, background: pagePalette.surface, id },
		surface.take(),
		true,
	);
	const omission = history.omittedCount === 0 ? "" : ` Not shown: ${history.omittedCount} more in this period.`;
	const items = history.calls
		.filter(({ isConflicting }) => isConflicting)
		.map((call) => htmlElement("li", text(historyCallText(call))));
	return `${figure(svg, `${title}. ${description}${omission}`)}${htmlElement("ol", items.join(""))}`;
}
