/** The grids on which timelines are sampled. */
import { captionFactNames } from "../../drawing/run-captions.ts";
import type { TimeSpan } from "../../drawing/state-timeline/timeline-data.ts";
import type { FramedCloseUp } from "../../engine/story/close-up/read-close-up.ts";
import { captionsByName } from "../../os/profiles.ts";
import { timeScaleUs } from "../../shared/plan/free-play.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { atUsOf } from "../session-store/log-location.ts";
import { factNameOf } from "./cluster-sampler.ts";
import type { SampleTimes } from "./sample-schedule.ts";
import type { TimelineLog } from "./timeline-source.ts";

/** One for every two pixels of an export. */
const rangeSteps = 280;
/** A range with more of either is not sampled at every fact. */
const shortRange = { factTimesMax: 400, eventsMax: 8_000 } as const;
/** Steps of a growing run: in its planned length, in the time so far at least, and in its planned length at most. */
const growingSteps = { usual: 400, soFar: 64, finest: 4_000 } as const;

/** Empty unless the range is short. */
function factTimesUs({ source, branch }: TimelineLog, { fromUs, toUs }: TimeSpan): readonly number[] {
	const names = new Set(captionFactNames(source.plan, captionsByName, { withTimeline: true }));
	const timesUs = new Set<number>();
	let eventCount = 0;
	for (const event of source.events({ branch, fromUs, toUs })) {
		if (names.has(factNameOf(event))) timesUs.add(atUsOf(event));
		if (++eventCount > shortRange.eventsMax || timesUs.size > shortRange.factTimesMax) return [];
	}
	return [...timesUs];
}

export function timesOfRange(log: TimelineLog, { fromUs, toUs, closeUp }: FramedCloseUp): SampleTimes {
	const arrowsUs = (closeUp?.arrows ?? []).flatMap(({ sentUs, endUs }) => [sentUs, endUs ?? sentUs]);
	const exactUs = [...arrowsUs, ...factTimesUs(log, { fromUs, toUs })];
	return { fromUs, toUs, stepUsAt: () => (toUs - fromUs) / rangeSteps, exactUs };
}

/** The steps lengthen with time, so the number of samples of an endless run grows only logarithmically. */
export function timesOfGrowingRun(plan: Plan): SampleTimes {
	const scaleUs = timeScaleUs(plan);
	const stepUsAt = (atUs: number): number => {
		const earlyUs = Math.max(scaleUs / growingSteps.finest, atUs / growingSteps.soFar);
		return Math.min(earlyUs, Math.max(scaleUs, atUs) / growingSteps.usual);
	};
	return { fromUs: 0, toUs: Number.POSITIVE_INFINITY, stepUsAt };
}
