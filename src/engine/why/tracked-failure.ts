/** A failure of the saved run, with the questions that other runs answer about it. Pure. */

import type { Failure, Outcome } from "../../shared/batch/explanation.ts";
import type { CheckQuestion } from "./check-watch.ts";
import type { Harm } from "./harm.ts";
import type { ObservedRun } from "./observed-run.ts";

/** How the outage of a witness goes on, in the saved run and in others. */
export interface OutageCourse {
	/** The witness's phase, within the outage. */
	readonly fromUs: number;
	/** When the witness began, which can be before its phase. */
	readonly askedUs: number;
	/** Null if it lasts to the end of the saved run. */
	readonly endUs: number | null;
	/** The times of the faults that were repaired before the outage began. */
	readonly spentFaultsUs: readonly number[];
	/** When the witness's work was last bad; null if it never was, and infinite if it has not recovered. */
	recoveryUsIn(run: ObservedRun): number | null;
}

export interface TrackedFailure {
	readonly failure: Failure;
	readonly severity: number;
	/** The last time at which work failed or waited, or the time at which a check failed. */
	readonly lastUs: number;
	/** A later fault cannot be part of its cause. */
	readonly causedByUs: number;
	/** What had happened when it began. */
	readonly onset: string;
	/** Of the whole outage. Empty for any other failure. */
	readonly harms: readonly Harm[];
	/** Only an outage has one. */
	readonly course?: OutageCourse;
	/** See `ObservedCheck`. */
	readonly isAnchored: boolean;
	/** For an outage, the time until which another run has to go. */
	readonly question: CheckQuestion | { readonly untilUs: number };
	outcomeIn(run: ObservedRun | null): Outcome;
	/** Whether it happens after all in a run that goes beyond the saved one. */
	isPostponedIn(run: ObservedRun): boolean;
	/** Whether the check measures about the same in another run, so that it can pass there only by luck. */
	isSimilarIn?(run: ObservedRun | null): boolean;
}

/** A failure of less than this share of the size is a milder one, which does not explain it. */
export const sizeRatioMin = 0.5;

/** A smaller difference between two runs is mostly a shift of the timing. */
export const differenceRatioMin = 0.25;
