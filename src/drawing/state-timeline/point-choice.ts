/** Chooses the few turning points that a timeline numbers. Pure. */
import { groupBy } from "../../shared/group-by.ts";
import { importances } from "../../shared/narration/turning-point.ts";
import { findAnsweredFaults, findDecisivePoints } from "./decisive-points.ts";
import type { StateTimelineData, TimelinePoint } from "./timeline-data.ts";

/** These are added to a point's importance. */
const toneBonuses = { problem: 0.8, fault: 0.6, recovery: 0.5, repair: 0.2, progress: -0.4 } as const;
const endingBonus = 1;
const preludePenalty = 1.2;
/** For each earlier point with the same topic. Each fault that a command gave explains a band, so its repeats still matter. */
const repeatPenalties = { fault: 0.1, other: 0.75 } as const;
/** Below this, a point is left out of a whole run even if there is room. */
const meritMin = 1.5;

const mostImportantOf = (points: readonly TimelinePoint[]): TimelinePoint | undefined =>
	points.toSorted((a, b) => b.importance - a.importance)[0];

/** The story needs its ending: the last repair, and the greatest recovery since the last fault. */
function findEnding(points: readonly TimelinePoint[]): readonly (TimelinePoint | undefined)[] {
	const latestFirst = points.slice(points.findLastIndex(({ tone }) => tone === "fault") + 1).reverse();
	return [
		latestFirst.find(({ tone }) => tone === "repair"),
		mostImportantOf(latestFirst.filter(({ tone }) => tone === "recovery")),
	];
}

/** One point for what happened at once, unless they are different faults. */
export function distinctPoints(all: readonly TimelinePoint[]): readonly TimelinePoint[] {
	const simultaneous = groupBy(all, ({ atUs, tone, nodes }) => `${atUs} ${tone} ${tone === "fault" ? nodes : ""}`);
	return simultaneous.flatMap((same) => mostImportantOf(same) ?? []);
}

interface PointChoice {
	/** The decisive points of a whole run are kept even beyond it, unless it is 0. */
	readonly countMax: number;
	/** A close-up also takes minor points, and needs no ending. */
	readonly isCloseUp?: boolean;
	readonly causesUs?: readonly number[] | undefined;
}

/** In their order. */
export function choosePoints(
	data: Pick<StateTimelineData, "points" | "failedChecks" | "outages" | "bands">,
	{ countMax, isCloseUp = false, causesUs = [] }: PointChoice,
): readonly TimelinePoint[] {
	const { points: all, failedChecks } = data;
	const hasOwnRow = ({ atUs, tone, nodes }: TimelinePoint): boolean =>
		tone === "problem" && nodes.length === 0 && atUs === failedChecks[0]?.atUs;
	const points = distinctPoints(
		all.filter(
			(point) => (point.importance > importances.minor || (isCloseUp && point.count === 1)) && !hasOwnRow(point),
		),
	);
	const ending = isCloseUp ? [] : findEnding(points);
	const firstFaultUs = points.find(({ tone }) => tone === "fault")?.atUs ?? 0;
	const ranked = groupBy(points, ({ tone, topic }) => `${tone} ${topic}`).flatMap((repeats) =>
		repeats.map((point, earlierCount) => {
			const { tone, importance, atUs } = point;
			const repeatPenalty =
				earlierCount * repeatPenalties[tone === "fault" && point.owner !== null ? "fault" : "other"];
			const penalty = repeatPenalty + (tone === "progress" && atUs < firstFaultUs ? preludePenalty : 0);
			return { point, merit: importance + toneBonuses[tone] + (ending.includes(point) ? endingBonus : -penalty) };
		}),
	);
	const best = ranked.filter(({ merit }) => isCloseUp || merit > meritMin).sort((a, b) => b.merit - a.merit);
	const decisive = isCloseUp || countMax === 0 ? [] : findDecisivePoints({ ...data, points }, causesUs);
	// A recovery is never listed without the fault that it answers.
	const withFaults = best.flatMap(({ point }) => [...findAnsweredFaults(points, point), point]);
	const byPriority = [...new Set([...decisive, ...withFaults])];
	const kept = new Set(byPriority.slice(0, Math.max(countMax, decisive.length)));
	return points.filter((point) => kept.has(point));
}
