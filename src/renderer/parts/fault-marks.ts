/** Lays out the fault labels on the time bars and on a lesson's charts. Pure. */
import { nodeNounOf } from "../../shared/plan/node-noun.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { TimeRange } from "../../shared/story/story-log.ts";
import type { FaultMark } from "../features/run/state/run-state.ts";
import { type BarMark, describeGroup, endsFault, phraseKeyOf } from "./fault-wording.ts";

/** A group of marks with one label. The time range is the extent of the label. */
export interface LabelledMarks extends TimeRange {
	readonly text: string;
	readonly markers: readonly {
		readonly atUs: number;
		/** The mark ends a fault. */
		readonly isHealed: boolean;
	}[];
	/** Set if none of the marks has happened yet. */
	readonly isPlanned?: true;
}

/** Mark kinds that lessons do not show. Drive failures are too frequent; where they matter, a chart counts them. */
const unlabelledKinds = ["nodeRestarting", "diskLost", "driveFailed"];

/** The time range that a label prefers to cover. */
interface LabelPlace extends TimeRange {
	/** How far it may move to make room for a neighbour. */
	readonly slack?: { readonly earlierUs: number; readonly laterUs: number };
}

/** @param at the range from the group's first mark to its last */
export type LabelLayout = (text: string, at: TimeRange) => LabelPlace;

/** The part of its width by which a centred label may move. It then still spans its mark. */
const slackRatio = 0.35;

/**
 * Centres each label over its marks, clamped to a bar from 0 to `lengthUs`.
 * @param widthUsOf a label's width, with the gap to the next
 */
export function centredLayout(lengthUs: number, widthUsOf: (text: string) => number): LabelLayout {
	return (text, { fromUs, toUs }) => {
		const widthUs = Math.min(lengthUs, widthUsOf(text));
		const startAt = (shiftRatio: number): number =>
			Math.max(0, Math.min(lengthUs - widthUs, (fromUs + toUs - widthUs) / 2 + shiftRatio * widthUs));
		const startUs = startAt(0);
		const slack = { earlierUs: startUs - startAt(-slackRatio), laterUs: startAt(slackRatio) - startUs };
		return { fromUs: startUs, toUs: startUs + widthUs, slack };
	};
}

/**
 * Begins each label at its first mark, unless the bar ends too soon. It never moves aside, and reserves the time up to
 * its last mark, so that no label begins at the mark of another.
 */
export function startAlignedLayout(lengthUs: number, widthUsOf: (text: string) => number): LabelLayout {
	return (text, { fromUs, toUs }) => {
		const startUs = Math.max(0, Math.min(fromUs, lengthUs - widthUsOf(text)));
		return { fromUs: startUs, toUs: Math.max(startUs + widthUsOf(text), toUs + widthUsOf("")) };
	};
}

/** Leaves out commands and requests: a command is marked through the event that it causes. */
export function toBarMarks(marks: readonly FaultMark[], plan: Pick<Plan, "nodes">): readonly BarMark[] {
	const nodeNoun = nodeNounOf(plan);
	return marks.flatMap(({ atUs, kind, mark, isSpeedUp, link, load, node, text }) =>
		mark === null
			? []
			: [
					{
						atUs,
						kind,
						mark,
						isSpeedUp,
						visitorRate: load?.perSecond,
						subject: link === undefined ? (plan.nodes[node]?.name ?? text) : `link ${link}`,
						nodeNoun,
					},
				],
	);
}

/** The last row merges any labels that overlap, so that every mark has one. */
const rowsMax = 3;
/** Faults of one kind on different nodes count as one occasion within this time. */
const occasionUs = 1_000_000;

/** Whether the marks, in time order, concern one subject or one occasion. */
function belongTogether(marks: readonly BarMark[]): boolean {
	const durationUs = (marks.at(-1)?.atUs ?? 0) - (marks[0]?.atUs ?? 0);
	if (durationUs === 0 || new Set(marks.map(({ subject }) => subject)).size === 1) return true;
	return durationUs < occasionUs && new Set(marks.map(phraseKeyOf)).size === 1;
}

/**
 * Labels the marks that a lesson shows. Skips the initial boots at time 0. A label that has no room, and does not belong
 * with its neighbour, moves to a further row.
 */
export function labelMarks(
	marks: readonly FaultMark[],
	plan: Pick<Plan, "nodes">,
	layOutLabel: LabelLayout,
): readonly (LabelledMarks & { readonly row: number })[] {
	// The label "is switched on" also stands for the boot that follows.
	const firstBoots = marks
		.filter(({ kind }) => kind === "nodeSwitchedOn")
		.map((start) => marks.find(({ kind, node }) => kind === "nodeBooted" && node === start.node));
	const visible = marks.filter(
		(mark) => mark.atUs > 0 && !unlabelledKinds.includes(mark.kind) && !firstBoots.includes(mark),
	);
	let remaining = toBarMarks(visible, plan);
	return Array.from({ length: rowsMax }, (_, row) => {
		const { groups, displaced } = groupMarks(remaining, layOutLabel, row < rowsMax - 1 ? belongTogether : () => true);
		remaining = displaced;
		return placeLabels(groups).map((label) => ({ ...label, row }));
	}).flat();
}

interface Group {
	readonly marks: readonly BarMark[];
	readonly text: string;
	readonly place: LabelPlace;
	/** The earliest start that the label's slack and the labels before it allow. */
	readonly earliestUs: number;
}

const widthUsOf = ({ fromUs, toUs }: TimeRange): number => toUs - fromUs;

/** Labels every mark. Labels move aside for each other, and merge only if that is not enough. */
export function labelAllMarks(marks: readonly BarMark[], layOutLabel: LabelLayout): readonly LabelledMarks[] {
	return placeLabels(groupMarks(marks, layOutLabel, () => true).groups);
}

/** Fills one row. `displaced` are the marks that have no room in it. */
function groupMarks(
	marks: readonly BarMark[],
	layOutLabel: LabelLayout,
	canShareLabel: (marks: readonly BarMark[]) => boolean,
): { readonly groups: readonly Group[]; readonly displaced: readonly BarMark[] } {
	const groups: Group[] = [];
	const displaced: BarMark[] = [];
	const makeGroup = (members: readonly BarMark[], last: Group | undefined): Group => {
		// A label is either past or planned, so that of a mixed group leaves the planned marks to the tooltip.
		const happened = members.filter(({ isPlanned }) => isPlanned !== true);
		const worded = happened.length > 0 ? happened : members;
		const text = describeGroup(worded);
		const place = layOutLabel(text, { fromUs: worded[0]?.atUs ?? 0, toUs: worded.at(-1)?.atUs ?? 0 });
		const freeUs = last === undefined ? Number.NEGATIVE_INFINITY : last.earliestUs + widthUsOf(last.place);
		return { marks: members, text, place, earliestUs: Math.max(freeUs, place.fromUs - (place.slack?.earlierUs ?? 0)) };
	};
	const fits = ({ place, earliestUs }: Group): boolean => earliestUs <= place.fromUs + (place.slack?.laterUs ?? 0);
	const sorted = marks.toSorted((a, b) => a.atUs - b.atUs);
	for (const simultaneous of Map.groupBy(sorted, ({ atUs }) => atUs).values()) {
		let index = groups.length;
		let group = makeGroup(simultaneous, groups[index - 1]);
		// A merged group has a new label, which may overlap the previous group in turn.
		while (!fits(group)) {
			index--;
			group = makeGroup([...(groups[index]?.marks ?? []), ...group.marks], groups[index - 1]);
		}
		if (canShareLabel(group.marks)) groups.splice(index, groups.length, group);
		else displaced.push(...simultaneous);
	}
	return { groups, displaced };
}

/** Moves each label from its earliest place towards the preferred one, as far as the next label allows. */
function placeLabels(groups: readonly Group[]): readonly LabelledMarks[] {
	const labelled: LabelledMarks[] = [];
	for (const { marks, text, place, earliestUs } of groups.toReversed()) {
		const nextUs = labelled.at(-1)?.fromUs ?? Number.POSITIVE_INFINITY;
		const fromUs = Math.max(earliestUs, Math.min(place.fromUs, nextUs - widthUsOf(place)));
		labelled.push({
			text,
			fromUs,
			toUs: Math.min(nextUs, fromUs + widthUsOf(place)),
			markers: marks.map((mark) => ({ atUs: mark.atUs, isHealed: endsFault(mark) })),
			...(marks.every(({ isPlanned }) => isPlanned === true) && { isPlanned: true }),
		});
	}
	return labelled.reverse();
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
