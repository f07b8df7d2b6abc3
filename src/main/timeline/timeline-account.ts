/** The parts of a timeline that come from the account of a run: work, outages, failed checks and turning points. */

import { timelineItemsMax } from "../../contract/timeline-views.ts";
import { turningPointsMax } from "../../contract/turning-point-views.ts";
import type {
	StateTimelineData,
	TimelinePoint,
	TimeSpan,
	UserAction,
} from "../../drawing/state-timeline/timeline-data.ts";
import { briefPointsAt } from "../../shared/account/brief-points.ts";
import { mostImportant } from "../../shared/account/turning-point-selection.ts";
import { groupAdjacent } from "../../shared/group-by.ts";
import { who } from "../../shared/narration/turning-point.ts";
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

/** One action for each command, although it has an occurrence for each of its nodes. */
export function readActions(
	{ source, branch }: TimelineLog,
	account: RunAccount,
	{ fromUs, toUs }: TimeSpan,
): readonly UserAction[] {
	const own = account
		.occurrencesAt(toUs, source.head(branch))
		.filter(
			({ owner, tone, atUs }) =>
				owner === "user" && (tone === "fault" || tone === "repair") && atUs >= fromUs && atUs <= toUs,
		);
	return groupAdjacent(own, (a, b) => a.tone === b.tone && b.atUs - a.atUs <= (a.tone === "repair" ? b.togetherUs : 0))
		.slice(-timelineItemsMax)
		.map((same) => {
			const [{ atUs, tone, label, subject }] = same;
			// A link's occurrence has both ends as its nodes, but is about neither.
			const nodes = same.flatMap((each) => each.nodes.filter((node) => source.plan.nodes[node]?.name === each.subject));
			const isShared = same.some((each) => each.subject !== subject);
			return {
				atUs,
				isRepair: tone === "repair",
				nodes: [...new Set(nodes)].sort((a, b) => a - b),
				label: label.replace(who, () => (isShared ? `${subject}, …` : subject)),
			};
		});
}
