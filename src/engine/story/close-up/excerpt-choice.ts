/** Chooses a few messages that stand for a whole run, if the states of its nodes tell nothing. Pure. */
import type { StateTimelineData } from "../../../drawing/state-timeline/timeline-data.ts";
import { groupBy } from "../../../shared/group-by.ts";
import { importances } from "../../../shared/narration/turning-point.ts";
import type { LoggedMessage } from "../../../shared/story/story-log.ts";
import { tellersOfPlan } from "../message-words.ts";
import { RecordedLog } from "../recorded-log.ts";
import { bundlesOf, fits } from "./bundles.ts";
import { type Message, roundOf } from "./message.ts";
import { isTelling } from "./range-choice.ts";
import { type CloseUpSource, isBetween, readMessages, type SelectedNodes } from "./range-messages.ts";
import { createRoutineTest } from "./routine.ts";

export interface Excerpt {
	/** Each is drawn whole or not at all, the most important first. */
	readonly groups: readonly (readonly LoggedMessage[])[];
	/** A time that the excerpt must include. */
	readonly focusUs: number | null;
}

/** Rounds are added until there are this many arrows. */
const arrowsWanted = 10;
/** Labels with timestamps are long, and have to be compared. */
const stampedArrowsWanted = 6;
/** Causes matter more than what follows, so a later message counts as this much further away. */
const laterFactor = 4;
const narrowingFactor = 4;
const searchedEventsMax = 100_000;

function hasTellingStates({ bands, nodes, work }: StateTimelineData): boolean {
	const changes = nodes.flatMap((node) => node.changes);
	if (bands.length > 0 || work?.failed.some((count) => count > 0)) return true;
	// Something has spread among the nodes, such as a rumour.
	if (nodes.filter((node) => node.changes.at(-1)?.isFilled).length > 1) return true;
	return changes.some((change) => change.isLeading || change.isOverloaded || "shade" in change);
}

function firstProblemUs({ failedChecks, points }: StateTimelineData): number | null {
	const problem = failedChecks[0] ?? points.find(({ tone }) => tone === "problem");
	return problem?.atUs ?? null;
}

/** Those of the widest range around the time that has few enough. */
function readAround(run: CloseUpSource, focusUs: number, nodes: SelectedNodes): readonly Message[] {
	for (let reachUs = run.untilUs; reachUs > 0; reachUs = Math.floor(reachUs / narrowingFactor)) {
		const span = { fromUs: Math.max(0, focusUs - reachUs), toUs: Math.min(run.untilUs, focusUs + reachUs) };
		const range = readMessages(run, { ...span, eventsMax: searchedEventsMax }, (send) => isBetween(nodes, send));
		if (range === null) continue;
		const isRoutine = createRoutineTest(run, span);
		const telling = range.messages.filter((message) => isTelling(message, { isRoutine }));
		return telling.length > 0 ? telling : range.messages;
	}
	return [];
}

function nearestRounds(messages: readonly Message[], focusUs: number): readonly Message[] {
	const distanceUsOf = ({ logged: { atUs, endUs } }: Message): number =>
		atUs > focusUs ? (atUs - focusUs) * laterFactor : Math.max(0, focusUs - (endUs ?? atUs));
	const byDistance = messages.toSorted((a, b) => distanceUsOf(a) - distanceUsOf(b));
	const taken: Message[] = [];
	for (const round of groupBy(byDistance, roundOf)) {
		const stamped = taken.filter(({ words }) => words.stampedLabel !== undefined);
		const wanted = groupBy(stamped, roundOf).length > 1 ? stampedArrowsWanted : arrowsWanted;
		if (bundlesOf(taken).length >= wanted) break;
		// A part of a round would mislead, and so would a picture with too few of them.
		if (!fits([...taken, ...round])) return [];
		taken.push(...round);
	}
	return taken;
}

/** Null if the whole run is the better picture. An outage is never traded for an excerpt. */
export function chooseExcerpt(run: CloseUpSource, whole: StateTimelineData, nodes: SelectedNodes): Excerpt | null {
	if (whole.closeUp !== null || whole.outages.length > 0) return null;
	// No part of the run shows why a check failed at its end.
	if (whole.failedChecks[0]?.atUs === whole.toUs) return null;
	const { plan, services, untilUs } = run;
	const problemUs = firstProblemUs(whole);
	const faultUs = whole.bands.length === 0 ? null : Math.min(...whole.bands.map(({ fromUs }) => fromUs));
	const log = new RecordedLog({ ...run, faultEvents: [] });
	for (const teller of tellersOfPlan(plan, services)) {
		const groups = teller.excerpt?.({ plan, log, untilUs, faultUs, problemUs }) ?? [];
		if (groups.length > 0) return { groups, focusUs: whole.failedChecks[0]?.atUs ?? null };
	}
	if (hasTellingStates(whole)) return null;
	const focusUs = problemUs ?? whole.points.find(({ importance }) => importance > importances.minor)?.atUs ?? null;
	const messages = nearestRounds(readAround(run, focusUs ?? 0, nodes), focusUs ?? 0);
	return { groups: [messages.map(({ logged }) => logged)], focusUs };
}
