/** Lays out the fault labels on a lesson's time bar and charts. Pure. */
import type { Plan } from "../../shared/plan.ts";
import type { FaultMark } from "../state/run-state.ts";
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
/** Mark kinds without a label. Drive failures are too frequent; where they matter, a chart counts them. */
const unlabelledKinds = ["commandApplied", "commandRefused", "asked", "nodeRestarting", "diskLost", "driveFailed"];
const healingKinds = ["nodeBooted", "nodeResumed", "linkHealed", "networkHealed"];

function markLabel({ kind, node }: FaultMark, plan: Pick<Plan, "nodes">): string {
	const name = plan.nodes[node]?.name ?? "";
	switch (kind) {
		case "nodeCrashed":
		case "nodeBooted":
		case "nodePaused":
		case "nodeResumed":
			return labels[kind](name);
		case "linkCut":
		case "linkHealed":
		case "networkPartitioned":
		case "networkHealed":
			return labels[kind];
		default:
			return labels.other;
	}
}

/** Returns the time range that a label covers. @param at the range from the group's first mark to its last */
export type LabelLayout = (text: string, at: TimeRange) => TimeRange;

const timeRangeOf = (marks: readonly FaultMark[]): TimeRange => ({ fromUs: marks[0]?.atUs ?? 0, toUs: marks.at(-1)?.atUs ?? 0 });

/** Labels the marks, merging those whose labels would overlap. */
export function labelMarks(marks: readonly FaultMark[], plan: Pick<Plan, "nodes">, layOutLabel: LabelLayout): readonly LabelledMarks[] {
	const labelExtent = (group: readonly FaultMark[]): TimeRange => layOutLabel(groupLabel(group, plan), timeRangeOf(group));
	// Skips the initial boots at time 0.
	const visible = marks.filter(({ kind, atUs }) => atUs > 0 && !unlabelledKinds.includes(kind)).sort((a, b) => a.atUs - b.atUs);
	const groups: (readonly FaultMark[])[] = [];
	for (const mark of visible) {
		let group: readonly FaultMark[] = [mark];
		// A merged group has a new label, which may overlap the previous group in turn.
		for (let last = groups.at(-1); last !== undefined && labelExtent(group).fromUs < labelExtent(last).toUs; last = groups.at(-1)) {
			group = [...last, ...group];
			groups.pop();
		}
		groups.push(group);
	}
	return groups.map((group) => ({
		text: groupLabel(group, plan),
		...labelExtent(group),
		markers: group.map(({ atUs, kind }) => ({ atUs, isHealed: healingKinds.includes(kind) })),
	}));
}

/** A count for several crashes or link cuts; otherwise the first mark's label, with "+n" for the others. */
function groupLabel(group: readonly FaultMark[], plan: Pick<Plan, "nodes">): string {
	const texts = group.map((mark) => markLabel(mark, plan));
	const [text = ""] = texts;
	const countKind = (targetKind: string): number => group.filter(({ kind }) => kind === targetKind).length;
	const crashCount = countKind("nodeCrashed");
	// Disk wipes and reboots are part of the crash, not separate faults.
	if (crashCount > 1 && group.every(({ kind }) => ["nodeCrashed", "diskWiped", "nodeBooted"].includes(kind))) return labels.crashes(crashCount);
	if (group.length > 1 && countKind("linkCut") === group.length) return labels.cuts(group.length);
	const otherCount = texts.filter((other) => other !== text).length;
	return otherCount === 0 ? text : text + labels.more(otherCount);
}

/** Tick times for the time bar: round values, at most five intervals. */
export function tickTimes(horizonUs: number): readonly number[] {
	const stepsUs = [1, 2, 3, 4, 5, 6, 10, 15, 20, 30, 60, 300, 600, 3_600, 86_400, 864_000, 8_640_000].map((seconds) => seconds * 1_000_000);
	const stepUs = stepsUs.find((candidate) => horizonUs / candidate <= 5) ?? horizonUs;
	return horizonUs <= 0 ? [0] : Array.from({ length: Math.floor(horizonUs / stepUs) + 1 }, (_, index) => index * stepUs);
}
