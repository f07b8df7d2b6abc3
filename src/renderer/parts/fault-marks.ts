/** Lays out the fault labels on the time bars and on a lesson's charts. Pure. */
import { faultEvents, isRepair } from "../../shared/command/fault-events.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { FaultMark } from "../features/explore/state/run-state.ts";
import { strings } from "../strings.ts";

interface TimeRange {
	readonly fromUs: number;
	readonly toUs: number;
}

/** A group of marks with one label. The time range is the extent of the label. */
export interface LabelledMarks extends TimeRange {
	readonly text: string;
	readonly markers: readonly {
		readonly atUs: number;
		/** The mark ends a fault. */
		readonly isHealed: boolean;
	}[];
}

const labels = strings.lesson.marks;
/** Mark kinds that lessons do not show. Drive failures are too frequent; where they matter, a chart counts them. */
const unlabelledKinds = ["commandApplied", "commandRefused", "asked", "nodeRestarting", "diskLost", "driveFailed"];

function markLabel({ kind, node }: FaultMark, plan: Pick<Plan, "nodes">): string {
	return faultEvents.get(kind)?.mark(plan.nodes[node]?.name ?? "") ?? labels.other;
}

/** Returns the time range that a label covers. @param at the range from the group's first mark to its last */
export type LabelLayout = (text: string, at: TimeRange) => TimeRange;

const timeRangeOf = (marks: readonly FaultMark[]): TimeRange => ({
	fromUs: marks[0]?.atUs ?? 0,
	toUs: marks.at(-1)?.atUs ?? 0,
});

/**
 * Centres each label over its marks, clamped to a bar from 0 to `lengthUs`.
 * @param widthUsOf a label's width, with the gap to the next
 */
export function centredLayout(lengthUs: number, widthUsOf: (text: string) => number): LabelLayout {
	return (text, { fromUs, toUs }) => {
		const widthUs = Math.min(lengthUs, widthUsOf(text));
		const startUs = Math.max(0, Math.min(lengthUs - widthUs, (fromUs + toUs - widthUs) / 2));
		return { fromUs: startUs, toUs: startUs + widthUs };
	};
}

/** Labels the marks that a lesson shows. Skips the initial boots at time 0. */
export function labelMarks(
	marks: readonly FaultMark[],
	plan: Pick<Plan, "nodes">,
	layOutLabel: LabelLayout,
): readonly LabelledMarks[] {
	const visible = marks.filter(({ kind, atUs }) => atUs > 0 && !unlabelledKinds.includes(kind));
	return labelAllMarks(visible, plan, layOutLabel);
}

/** Labels every mark, merging those whose labels would overlap. */
export function labelAllMarks(
	marks: readonly FaultMark[],
	plan: Pick<Plan, "nodes">,
	layOutLabel: LabelLayout,
): readonly LabelledMarks[] {
	const labelExtent = (group: readonly FaultMark[]): TimeRange =>
		layOutLabel(groupLabel(group, plan), timeRangeOf(group));
	const groups: (readonly FaultMark[])[] = [];
	for (const mark of marks.toSorted((a, b) => a.atUs - b.atUs)) {
		let group: readonly FaultMark[] = [mark];
		// A merged group has a new label, which may overlap the previous group in turn.
		for (
			let last = groups.at(-1);
			last !== undefined && labelExtent(group).fromUs < labelExtent(last).toUs;
			last = groups.at(-1)
		) {
			group = [...last, ...group];
			groups.pop();
		}
		groups.push(group);
	}
	return groups.map((group) => ({
		text: groupLabel(group, plan),
		...labelExtent(group),
		markers: group.map(({ atUs, kind }) => ({ atUs, isHealed: isRepair(kind) })),
	}));
}

/**
 * A count for several crashes or link cuts; otherwise the label of the first fault or, without one, repair, with "+n"
 * for the others.
 */
function groupLabel(group: readonly FaultMark[], plan: Pick<Plan, "nodes">): string {
	const countKind = (targetKind: string): number => group.filter(({ kind }) => kind === targetKind).length;
	const crashCount = countKind("nodeCrashed");
	// Disk wipes and reboots are part of the crash, not separate faults.
	if (crashCount > 1 && group.every(({ kind }) => ["nodeCrashed", "diskWiped", "nodeBooted"].includes(kind)))
		return labels.crashes(crashCount);
	if (group.length > 1 && countKind("linkCut") === group.length) return labels.cuts(group.length);
	const first = group.find(({ kind }) => !isRepair(kind)) ?? group[0];
	if (first === undefined) return "";
	const otherCount = group.filter(({ kind, node }) => kind !== first.kind || node !== first.node).length;
	return markLabel(first, plan) + (otherCount === 0 ? "" : labels.more(otherCount));
}

/** Tick times for the time bar: round values, at most five intervals. */
export function tickTimes(horizonUs: number): readonly number[] {
	const stepsUs = [1, 2, 3, 4, 5, 6, 10, 15, 20, 30, 60, 300, 600, 3_600, 86_400, 864_000, 8_640_000].map(
		(seconds) => seconds * 1_000_000,
	);
	const stepUs = stepsUs.find((candidate) => horizonUs / candidate <= 5) ?? horizonUs;
	return horizonUs <= 0
		? [0]
		: Array.from({ length: Math.floor(horizonUs / stepUs) + 1 }, (_, index) => index * stepUs);
}
