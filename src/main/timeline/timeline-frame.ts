/** Chooses the range of a timeline and its messages. */
import type { StateTimelineData, TimeSpan } from "../../drawing/state-timeline/timeline-data.ts";
import {
	type CloseUpSource,
	type FramedCloseUp,
	readCloseUp,
	readExcerpt,
	readRequestCloseUp,
} from "../../engine/story/close-up/read-close-up.ts";
import { serviceTables } from "../../os/registry.ts";
import type { Story } from "../../shared/story/story.ts";
import { usMax } from "../../shared/units.ts";
import { findClients } from "./node-histories.ts";
import type { TimelineLog } from "./timeline-source.ts";

export interface TimelineChoice {
	readonly fromUs?: number | undefined;
	readonly toUs?: number | undefined;
	/** Only their messages get arrows. */
	readonly nodes?: readonly number[] | undefined;
	/** A time that an excerpt must include. */
	readonly markedUs?: number | undefined;
	/** The timeline shows its request, whatever the range. */
	readonly story?: Story | undefined;
}

/** The part of the chosen range that the branch has reached. Never empty. */
export function reachedRange({ source, branch }: TimelineLog, { fromUs = 0, toUs }: TimelineChoice): TimeSpan {
	const headUs = source.head(branch).untilUs;
	const startUs = Math.min(fromUs, usMax - 1);
	return { fromUs: startUs, toUs: Math.max(startUs + 1, Math.min(toUs ?? headUs, headUs)) };
}

function closeUpSource({ source, branch }: TimelineLog): CloseUpSource {
	const { plan } = source;
	const areClients = findClients(plan);
	return {
		plan,
		services: serviceTables,
		source: (range) => source.events({ ...range, branch }),
		untilUs: source.head(branch).untilUs,
		isClient: (node) => areClients[node] === true,
	};
}

const isWholeRun = ({ fromUs, toUs }: TimelineChoice): boolean => fromUs === undefined && toUs === undefined;

export function readFrame(log: TimelineLog, choice: TimelineChoice): FramedCloseUp {
	const { story, nodes } = choice;
	const run = closeUpSource(log);
	const range = reachedRange(log, choice);
	const request = story && readRequestCloseUp(run, story, nodes);
	return request ?? { ...range, closeUp: readCloseUp(run, { ...range, nodes, isWholeRun: isWholeRun(choice) }) };
}

/** Null unless a few messages tell more than `whole`, and the user has left the range open. */
export function findExcerpt(log: TimelineLog, choice: TimelineChoice, whole: StateTimelineData): FramedCloseUp | null {
	const { story, nodes, markedUs } = choice;
	if (!isWholeRun(choice) || story !== undefined) return null;
	const excerpt = readExcerpt(closeUpSource(log), whole, nodes);
	if (excerpt === null || markedUs === undefined) return excerpt;
	return markedUs >= excerpt.fromUs && markedUs <= excerpt.toUs ? excerpt : null;
}
