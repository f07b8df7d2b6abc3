/**
 * Decides where charts end. Incomplete intervals are left out, because a half-elapsed interval would look like half the
 * load. Pure.
 */

/** The end of a live chart advances in steps of at most 1/100 of the run, too small to notice. */
const stepsPerRun = 100;

interface Grid {
	readonly fromUs: number;
	readonly stepUs: number;
	readonly points: number;
}

/** The chart's end for a run that has reached `virtualUs`. Rounded down unless the run has ended. */
export function chartEndUs(virtualUs: number, hasEnded: boolean): number {
	if (hasEnded || virtualUs < stepsPerRun) return virtualUs;
	let stepUs = 1;
	while (stepUs * stepsPerRun * 10 <= virtualUs) stepUs *= 10;
	return virtualUs - (virtualUs % stepUs);
}

/** Number of chart points whose interval is complete. @param recordedUs last recorded time, inclusive */
export function countCompletePoints({ fromUs, stepUs, points }: Grid, recordedUs: number): number {
	// Interval ends are usually fractional, so allow for rounding errors.
	const epsilon = 1e-6;
	return Math.max(0, Math.min(points, Math.floor((recordedUs + 1 - fromUs) / stepUs + epsilon)));
}
