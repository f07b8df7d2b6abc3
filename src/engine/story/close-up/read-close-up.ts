/** Reads the messages that a timeline draws as arrows: those of a short range, a story or an excerpt. Pure. */
import type { CloseUp, StateTimelineData, TimeSpan } from "../../../drawing/state-timeline/timeline-data.ts";
import type { Story } from "../../../shared/story/story.ts";
import { fits, takeFitting, toCloseUp } from "./bundles.ts";
import { chooseExcerpt } from "./excerpt-choice.ts";
import { chooseEarlierMessages, chooseMessages, isTelling, markRival } from "./range-choice.ts";
import {
	type CloseUpSource,
	isBetween,
	messagesMax,
	readEarlierMessages,
	readMessages,
	type SelectedNodes,
} from "./range-messages.ts";
import { createRoutineTest } from "./routine.ts";
import { readStoryMessages } from "./story-choice.ts";

export type { CloseUpSource };

/** A close-up with the range that it needs. */
export interface FramedCloseUp extends TimeSpan {
	/** Null for a story in which nodes only wait. */
	readonly closeUp: CloseUp | null;
}

/** The window asks for a range several times a second. */
const rangeEventsMax = 200_000;

/** A microsecond at each end shows the states before the first time and after the last. */
function spanAround(timesUs: readonly number[], { untilUs }: CloseUpSource): TimeSpan {
	return { fromUs: Math.max(0, Math.min(...timesUs) - 1), toUs: Math.min(untilUs, Math.max(...timesUs) + 1) };
}

/** Null if the range has too many messages. A whole run gets arrows only if all but its routine traffic fits. */
export function readCloseUp(
	run: CloseUpSource,
	{ fromUs, toUs, nodes, isWholeRun }: TimeSpan & { readonly nodes?: SelectedNodes; readonly isWholeRun: boolean },
): CloseUp | null {
	const span = { fromUs, toUs, eventsMax: rangeEventsMax };
	const range = readMessages(run, span, (send) => isWholeRun || isBetween(nodes, send));
	if (range === null) return null;
	const earlier = readEarlierMessages(run, span, (send) => isBetween(nodes, send));
	if (range.messages.length + earlier.length === 0) return null;
	const traffic = { isRoutine: createRoutineTest(run, span), isClient: run.isClient };
	const telling = range.messages.filter((message) => isTelling(message, traffic));
	if (isWholeRun && !fits(telling.length > 0 ? telling : range.messages)) return null;
	const selected = range.messages.filter((message) => isBetween(nodes, message));
	const drawn = chooseMessages(selected, traffic);
	const carried = chooseEarlierMessages(earlier, { sent: selected, drawn }, traffic);
	return toCloseUp("range", markRival([...carried, ...drawn]), {
		...range,
		sentCount: range.sentCount + carried.length,
	});
}

/** Null if the story has no arrows, so that only the whole run can show it. */
export function readRequestCloseUp(run: CloseUpSource, story: Story, nodes?: SelectedNodes): FramedCloseUp | null {
	const { arrows, atUs } = story;
	if (arrows.length === 0) return null;
	const span = spanAround([atUs, ...arrows.map(({ sentUs }) => sentUs)], run);
	const range = readStoryMessages(run, arrows, { ...span, nodes });
	return { ...span, closeUp: range && toCloseUp("request", range.messages, range) };
}

/** Null if the whole run is the better picture. */
export function readExcerpt(run: CloseUpSource, whole: StateTimelineData, nodes?: SelectedNodes): FramedCloseUp | null {
	const { groups = [], focusUs = null } = chooseExcerpt(run, whole, nodes) ?? {};
	const chosen = groups.flat().slice(0, messagesMax);
	if (chosen.length === 0) return null;
	const timesUs = [focusUs, ...chosen.flatMap(({ atUs, endUs }) => [atUs, endUs])].filter((atUs) => atUs !== null);
	const span = spanAround(timesUs, run);
	const indexes = new Set(chosen.map(({ index }) => index));
	const range = readMessages(run, span, ({ index }) => indexes.has(index));
	if (range === null) return null;
	const selected = range.messages.filter((message) => isBetween(nodes, message));
	const byIndex = new Map(selected.map((message) => [message.logged.index, message]));
	const drawn = takeFitting(groups.map((group) => group.flatMap(({ index }) => byIndex.get(index) ?? [])));
	const closeUp = toCloseUp("excerpt", markRival(drawn), { ...range, messages: drawn });
	return closeUp && { ...span, closeUp };
}
