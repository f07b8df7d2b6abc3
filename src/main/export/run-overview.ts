/** Reads the answers of the Overview from a session, for the report and for `quorate replay --summary`. */

import { registry, serviceProfiles } from "../../os/registry.ts";
import { checkDescription } from "../../shared/check/check.ts";
import { capitalise } from "../../shared/check/check-sentence.ts";
import { type CheckStatus, checkStatusOf, readStoredResult } from "../../shared/check/result.ts";
import { failureSentence, failureText, readFailedResult } from "../../shared/failure-text/failure-text.ts";
import { type ActiveFault, listActiveFaults } from "../../shared/health/active-faults.ts";
import type { Outage, Period, Reason, WorkRow } from "../../shared/health/health.ts";
import { outagePeriodText, reasonsOutside } from "../../shared/health/outage-list.ts";
import type { TurningPoint } from "../../shared/narration/turning-point.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { pluralise } from "../../shared/plural.ts";
import { Projection } from "../../shared/projection/projection.ts";
import type { RecordedCheckResult } from "../../shared/session/session.ts";
import { formatAccountTime } from "../../shared/time-text.ts";
import { RunAccount } from "../run/run-account.ts";
import { rangeEndUs } from "./drawings.ts";
import type { ExportFilter, ExportSource } from "./source.ts";

interface CheckSummary {
	readonly status: CheckStatus;
	readonly description: string;
}

export interface RunOverview {
	/** End of the range. */
	readonly atUs: number;
	readonly turningPoints: readonly TurningPoint[];
	/** Those that overlap the range. Null if the session lacks the events that show them. */
	readonly outages: readonly Outage[] | null;
	/** Those in the range that overlap no outage. */
	readonly harmlessReasons: readonly Reason[];
	/** From the start of the run to `atUs`. */
	readonly work: readonly WorkRow[];
	/** In force at `atUs`. */
	readonly faults: readonly ActiveFault[];
	/** For the whole branch, whatever the range. */
	readonly checks: readonly CheckSummary[];
}

const yieldIntervalEvents = 1_024;

/** A failed check is described by what happened, and any other by its own sentence. */
export function summariseCheck(check: RecordedCheckResult, plan: Plan, isFinished: boolean): CheckSummary {
	const status = checkStatusOf(
		{ result: readStoredResult(check, isFinished), final: check.final === true },
		isFinished,
	);
	const shows = checkDescription(check.id, plan.checks) || check.id;
	if (status !== "failed") return { status, description: shows };
	const failed = readFailedResult(check);
	return { status, description: failureSentence(failureText(failed, plan, serviceProfiles), { ...failed, shows }) };
}

/** Uses only the branch and the time range of the filter. Yields periodically to allow cancellation. */
export function* readRunOverview(
	source: ExportSource,
	filter: ExportFilter,
	checkResults: readonly RecordedCheckResult[],
): Generator<"", RunOverview> {
	const { plan } = source;
	const { branch = 0, fromUs = 0 } = filter;
	const atUs = rangeEndUs(source, filter);
	const account = new RunAccount(plan, registry);
	const projection = new Projection(plan, registry.values());
	let scannedCount = 0;
	for (const { words, start, index } of source.events({ branch, toUs: atUs })) {
		if (++scannedCount % yieldIntervalEvents === 0) yield "";
		account.onEvent(words, start, index);
		projection.apply(words, start, index);
	}
	const head = source.head(branch);
	const { finished } = head;
	const { outages, reasons, work } = account.healthAt({ atUs, reachedUs: atUs });
	const hasDetail = source.header.detail !== "summary";
	const isInRange = ({ endUs }: Period): boolean => hasDetail && (endUs ?? atUs) >= fromUs;
	return {
		atUs,
		turningPoints: account.turningPointsAt(atUs, fromUs, head),
		outages: hasDetail ? outages.filter(isInRange) : null,
		harmlessReasons: reasonsOutside(reasons, outages).filter((reason) => isInRange(reason) && !reason.isShortage),
		work: hasDetail ? work.rows : [],
		faults: listActiveFaults(projection.snapshot(), plan),
		checks: checkResults.map((check) => summariseCheck(check, plan, finished)),
	};
}

/** Lines such as "Outage from 4.0 s to 9.0 s: 45 of 120 visits failed." */
function outageLines(outages: readonly Outage[], work: readonly WorkRow[]): readonly string[] {
	if (outages.length > 0) return outages.map((outage) => `Outage ${outagePeriodText(outage)}: ${outage.text}.`);
	const hasServed = work.some(({ servedCount }) => servedCount > 0);
	return [hasServed ? "There was no outage." : "No work was measured, so Quorate cannot tell."];
}

/**
 * The answer to "Were users affected?": the outages, and then the measurement of the whole run.
 * @param periodsMax further outages and reasons are only counted
 */
export function userLines(
	{ outages, harmlessReasons, work, atUs }: RunOverview,
	periodsMax: number,
): readonly string[] {
	if (outages === null) return ["This session was saved with too little detail to show outages."];
	const first = (lines: readonly string[], noun: string): readonly string[] =>
		lines.length <= periodsMax
			? lines
			: [...lines.slice(0, periodsMax), `and ${pluralise(lines.length - periodsMax, noun)}`];
	const reasonLines = harmlessReasons.map(
		(reason) => `${capitalise(outagePeriodText(reason))}, ${reason.pastText}, but no work failed or was overdue.`,
	);
	return [
		...first(outageLines(outages, work), "more outage"),
		...first(reasonLines, "more such period"),
		...work.map((row) => `By ${formatAccountTime(atUs)}, ${row.text}.`),
	];
}

/** The fault with its detour, as one line. */
export function faultLine({ text, detour }: ActiveFault): string {
	return detour === "" ? text : `${text}. ${detour}`;
}
