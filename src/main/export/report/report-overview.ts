/** The same account as the window's Overview. */

import { checkStatusLabels } from "../../../shared/check/result.ts";
import type { TurningPoint } from "../../../shared/narration/turning-point.ts";
import { turningPointText } from "../../../shared/narration/turning-point-text.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { faultLine, type RunOverview, userLines } from "../run-overview.ts";
import { htmlElement, rowsMax, section, text } from "./report-html.ts";

/** Leaves rows for the totals that follow them. */
const outagesMax = Math.floor(rowsMax / 3);

/** @param items already escaped */
function list(items: readonly string[], emptyText: string, className = ""): string {
	if (items.length === 0) return htmlElement("p", text(emptyText), "shows");
	const omitted = items.length > rowsMax ? [`and ${items.length - rowsMax} more`] : [];
	const rows = [...items.slice(0, rowsMax), ...omitted].map((item) => htmlElement("li", item));
	return htmlElement("ul", rows.join("\n"), className);
}

function turningPointItem(point: TurningPoint): string {
	return `${htmlElement("span", formatAccountTime(point.atUs), "mono")} ${htmlElement("span", text(turningPointText(point)))}`;
}

/** Other sections have all of them, with their evidence. */
function checksList({ checks }: RunOverview): string {
	const notable = checks.filter(({ status }) => status !== "passed" && status !== "soFar");
	const isFinal = checks.every(({ status }) => status === "passed");
	const allGood = isFinal ? "Yes: every check passed." : "Every check is OK so far.";
	return list(
		notable.map(
			({ status, description }) => `${htmlElement("strong", `${checkStatusLabels[status]}:`)} ${text(description)}`,
		),
		checks.length === 0 ? "There are no check results." : allGood,
	);
}

export function overviewSection(overview: RunOverview): string {
	return section(
		"Overview",
		htmlElement("h3", "What happened?"),
		list(overview.turningPoints.map(turningPointItem), "There were no turning points.", "account"),
		htmlElement("h3", "Were users affected?"),
		list(userLines(overview, outagesMax).map(text), ""),
		htmlElement("h3", `What is broken at ${formatAccountTime(overview.atUs)}?`),
		list(overview.faults.map(faultLine).map(text), "No faults are active."),
		htmlElement("h3", "Does it still work?"),
		checksList(overview),
	);
}
