/** Reads the answers of the Overview from a session, for the report and for `quorate replay --summary`. */

import type { RecordedCheckResult } from "../../application/session/session.ts";
import { registry, serviceProfiles } from "../../os/registry.ts";
import { checkDescription } from "../../shared/check/check.ts";
import { type CheckStatus, checkStatusOf, readStoredResult } from "../../shared/check/result.ts";
import { type ActiveFault, listActiveFaults } from "../../shared/overview/active-faults.ts";
import { failureSentence, failureText, readFailedResult } from "../../shared/overview/failure-text.ts";
import type { Outage } from "../../shared/overview/health.ts";
import { outagePeriodText } from "../../shared/overview/outage-list.ts";
import type { TurningPoint } from "../../shared/overview/turning-point.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { Projection } from "../../shared/projection/projection.ts";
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
	const { outages } = account.healthAt({ atUs, reachedUs: atUs });
	return {
		atUs,
		turningPoints: account.turningPointsAt(atUs, fromUs, head),
		outages: source.header.detail === "summary" ? null : outages.filter(({ endUs }) => (endUs ?? atUs) >= fromUs),
		faults: listActiveFaults(projection.snapshot(), plan),
		checks: checkResults.map((check) => summariseCheck(check, plan, finished)),
	};
}

/** Lines such as "Outage from 4.0 s to 9.0 s: 45 visits failed." */
export function outageLines({ outages }: RunOverview): readonly string[] {
	return (outages ?? []).map((outage) => `Outage ${outagePeriodText(outage)}: ${outage.text}.`);
}

/** What to say if `outageLines` has none. */
export function noOutageText({ outages }: RunOverview): string {
	return outages === null ? "This session was saved with too little detail to show outages." : "There was no outage.";
}

/** The fault with its detour, as one line. */
export function faultLine({ text, detour }: ActiveFault): string {
	return detour === "" ? text : `${text}. ${detour}`;
}
