/** Tests a cure on a longer run and with other seeds, because it may only postpone its failure, or pass by luck. Pure. */

import type { ObservedRun } from "./observed-run.ts";
import { savedTrial, type Trial } from "./saved-run.ts";
import type { OutageCourse, TrackedFailure } from "./tracked-failure.ts";
import type { Trials, WhyRuns } from "./why-runs.ts";

/** The runs of one change. */
export interface CureTrials {
	readonly own: Trial;
	readonly otherSeeds: readonly Trial[];
}

export const otherSeedCount = 2;
/** A change that does not prevent a lasting outage still cures it if the outage takes at most this share of the time. */
const durationRatioMax = 0.5;

/** @returns whether the change prevents the failure there too. A run that went over its limit shows nothing. */
export function* confirmPrevention(tracked: TrackedFailure, trials: CureTrials, runs: WhyRuns): Trials<boolean> {
	const extended = yield* runs.one(trials.own, "extended");
	if (extended !== null && tracked.isPostponedIn(extended)) return false;
	// Another seed can give a fault another victim, so a smaller outage is no refutation.
	const refuting = tracked.failure.check === null ? ["same"] : ["same", "milder", "later"];
	const recurs = (run: ObservedRun | null): boolean => refuting.includes(tracked.outcomeIn(run).kind);
	return (yield* runs.first(trials.otherSeeds, "result", recurs)) === null;
}

/** Whether an outage ends within a share of the time from its phase to `endUs`. */
export function recoversEarly(course: OutageCourse, run: ObservedRun, endUs = run.untilUs): boolean {
	const recoveryUs = course.recoveryUsIn(run) ?? course.fromUs;
	return recoveryUs - course.fromUs <= (endUs - course.fromUs) * durationRatioMax;
}

/** For an outage that lasts to the end of the saved run. @returns when it ends with the change; null if that is no cure */
export function* confirmRecovery(course: OutageCourse, trials: CureTrials, runs: WhyRuns): Trials<number | null> {
	const [changed, original] = yield* runs.all([trials.own, savedTrial], "extended");
	if (!changed || !original) return null;
	const endUs = Math.min(course.recoveryUsIn(original) ?? 0, original.untilUs);
	if (!recoversEarly(course, changed, endUs)) return null;
	const lasts = (run: ObservedRun | null): boolean => run !== null && course.recoveryUsIn(run) === Infinity;
	const refuted = yield* runs.first(trials.otherSeeds, "extended", lasts);
	return refuted === null ? course.recoveryUsIn(changed) : null;
}
