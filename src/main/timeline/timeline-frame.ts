/** Chooses the range of a timeline and its messages. */
import type { CloseUp, TimeSpan } from "../../application/drawing/state-timeline/timeline-data.ts";
import type { Story } from "../../shared/story/story.ts";
import type { TimelineLog } from "./timeline-source.ts";

export interface TimelineChoice {
	readonly fromUs?: number | undefined;
	readonly toUs?: number | undefined;
	/** Only their messages get arrows. */
	readonly nodes?: readonly number[] | undefined;
	/** The timeline shows its request, whatever the range. */
	readonly story?: Story | undefined;
}

export interface TimelineFrame extends TimeSpan {
	readonly closeUp: CloseUp | null;
}

/** The part of the chosen range that the branch has reached. Never empty. */
export function reachedRange({ source, branch }: TimelineLog, { fromUs = 0, toUs }: TimelineChoice): TimeSpan {
	const headUs = source.head(branch).untilUs;
	return { fromUs, toUs: Math.max(fromUs + 1, Math.min(toUs ?? headUs, headUs)) };
}

export function readFrame(log: TimelineLog, choice: TimelineChoice): TimelineFrame {
	return { ...reachedRange(log, choice), closeUp: null };
}
