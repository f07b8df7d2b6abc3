/** The parts of a timeline that come from the account of a run: work, outages, failed checks and turning points. */

import { timelineItemsMax } from "../../application/contract/timeline-views.ts";
import { turningPointsMax } from "../../application/contract/turning-point-views.ts";
import type { StateTimelineData, TimelinePoint, TimeSpan } from "../../drawing/state-timeline/timeline-data.ts";
import { briefPointsAt } from "../../shared/account/brief-points.ts";
import { mostImportant } from "../../shared/account/turning-point-selection.ts";
import type { RunAccount } from "../run/run-account.ts";
import type { TimelineLog } from "./timeline-source.ts";
import { workHistory } from "./work-history.ts";

/** @param account has read the whole branch, because only later events show which work became late */
export function readOutcomes(
	{ source, branch }: TimelineLog,
	account: RunAccount,
	range: TimeSpan,
): Pick<StateTimelineData, "work" | "outages" | "failedChecks"> {
	const head = source.head(branch);
	const failedChecks = account
		.failedChecksAt(range.toUs, head)
		.filter(({ atUs }) => atUs >= range.fromUs)
		.slice(0, timelineItemsMax)
		.map(({ atUs, label }) => ({ atUs, text: label }));
	// Without its facts, a service's work would seem never to end.
	if (source.header.detail === "summary") return { work: null, outages: [], failedChecks };
	const outages = account.health
		.outagesUntil(head.untilUs)
		.filter(({ fromUs, endUs }) => fromUs <= range.toUs && (endUs === null || endUs > range.fromUs))
		.slice(-timelineItemsMax)
		.map(({ fromUs, endUs }) => ({ fromUs, endUs }));
	return { work: workHistory(account.health.work.units, range, head.untilUs), outages, failedChecks };
}

/** @param account has read the whole branch */
export function readPoints(
	{ source, branch }: TimelineLog,
	account: RunAccount,
	{ fromUs, toUs }: TimeSpan,
): readonly TimelinePoint[] {
	const occurrences = account.occurrencesAt(toUs, source.head(branch));
	return mostImportant(briefPointsAt(occurrences, toUs, fromUs), turningPointsMax);
}
