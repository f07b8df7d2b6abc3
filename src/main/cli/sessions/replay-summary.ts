/** `quorate replay --summary`: prints the turning points that the window shows. */

import { checkStatusLabels } from "../../../shared/check/result.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { turningPointText } from "../../../shared/narration/turning-point-text.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { readCheckResults } from "../../export/report/report-data.ts";
import { faultLine, type RunOverview, readRunOverview, userLines } from "../../export/run-overview.ts";
import type { Session } from "../../session-store/reader.ts";
import { checkStatusStyles, checkStatusWidth } from "../check-status-style.ts";
import { printable } from "../format.ts";
import type { Terminal } from "../terminal.ts";
import type { EventSelection } from "./sessions.ts";

const outagesMax = 20;

function complete<Result>(steps: Generator<"", Result>): Result {
	for (;;) {
		const step = steps.next();
		if (step.done === true) return step.value;
	}
}

function turningPointLines({ turningPoints }: RunOverview): readonly string[] {
	const timeWidth = Math.max(0, ...turningPoints.map(({ atUs }) => formatAccountTime(atUs).length));
	return turningPoints.map(
		(point) => `${formatAccountTime(point.atUs).padStart(timeWidth)}  ${printable(turningPointText(point))}`,
	);
}

/** @throws QuorateError `usage` if the selection has nodes or kinds */
export function printSummary(session: Session, branch: number, selection: EventSelection, terminal: Terminal): void {
	if (selection.nodes !== undefined || selection.kinds !== undefined)
		throw new QuorateError("usage", "--summary cannot be combined with --node or --kind", {
			advice: "Use --from and --to to summarise a part of the run.",
		});
	const head = session.head(branch);
	const checkResults = complete(readCheckResults(session, { branch, head }));
	const overview = complete(readRunOverview(session, { ...selection, branch }, checkResults));
	const checkLines = overview.checks.map(({ status, description }) => {
		const label = terminal.style(checkStatusLabels[status].padEnd(checkStatusWidth), ...checkStatusStyles[status]);
		return `${label}  ${printable(description)}`;
	});
	const part = (heading: string, lines: readonly string[], emptyText = ""): string =>
		[terminal.style(heading, "bold"), ...(lines.length === 0 ? [emptyText] : lines)].join("\n  ");
	const parts = [
		part("What happened?", turningPointLines(overview), "There were no turning points."),
		part("Were users affected?", userLines(overview, outagesMax).map(printable)),
		part(
			`What is broken at ${formatAccountTime(overview.atUs)}?`,
			overview.faults.map(faultLine).map(printable),
			"No faults are active.",
		),
		part(`Does it still work at ${formatAccountTime(head.untilUs)}?`, checkLines, "There are no check results."),
	];
	terminal.write(`${parts.join("\n\n")}\n`);
}
