/** The rows that belong to no node: the faults of the network, and the problems of the cluster as a whole. Pure. */

import { required } from "../../shared/errors.ts";
import { groupAdjacent, groupBy } from "../../shared/group-by.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type Band, isNodeBand } from "../bands.ts";
import { bandState, bandTitle } from "../event-timeline/band-labels.ts";
import { type Box, centreOf } from "../geometry/boxes.ts";
import { drawingLabels } from "../labels.ts";
import { bandLane, type WordedBand } from "./lane-bands.ts";
import { describeBand, type LaneInput, type MarkedLane } from "./lane-marks.ts";
import { boxOfSpan, type Mark, placeRowName, type Sheet } from "./marks.ts";
import { nameNodes } from "./node-names.ts";
import { createFlickerTest, joinSegments, type Segment } from "./segments.ts";
import { labelSparseRow } from "./sparse-labels.ts";
import { stateTimelineStrings as strings } from "./strings.ts";
import type { StateTimelineData, TimeSpan } from "./timeline-data.ts";

const spanOf = (band: Band, range: TimeSpan): TimeSpan => ({
	fromUs: Math.max(band.fromUs, range.fromUs),
	toUs: Math.min(band.toUs ?? range.toUs, range.toUs),
});

/** The groups of a partition, except its largest. */
function smallerSides({ groups }: Band): Band["groups"] {
	return groups.length === 1 ? groups : groups.toSorted((a, b) => b.length - a.length).slice(1);
}

function wordPartition(band: Band, plan: Plan): readonly string[] {
	const [side = [], ...others] = smallerSides(band);
	// Nodes outside all groups reach every group, so nobody is cut off from them.
	const isComplete = band.groups.length === 1 || band.groups.flat().length === plan.nodes.length;
	if (others.length > 0 || !isComplete) {
		const sides = band.groups.map((group) => nameNodes(plan, group)[0]).join(" | ");
		return [sides, strings.groupCount(band.groups.length)].map(strings.partition);
	}
	// A mere count would include clients, and so differ from the framed lanes.
	const text = strings.cutOff(nameNodes(plan, side)[0]);
	return [strings.partition(text), text];
}

function wordFaults([band, ...others]: readonly [Band, ...Band[]], plan: Plan): readonly [...string[], string] {
	const state = bandState(band);
	if (band.kind === "partition") return [...wordPartition(band, plan), state];
	const linkCount = new Set([band, ...others].map(({ link }) => link)).size;
	const title = bandTitle(others.length === 0 ? band : { ...band, direction: "both" }, plan);
	const titles = [band, ...others].map((each) => bandTitle(each, plan)).join("; ");
	return linkCount > 1 ? [titles, strings.links(linkCount, state), state] : [title, state];
}

interface RowBand extends WordedBand {
	/** Its label needs no names, because the lanes that it cuts off are framed. */
	readonly isPartition?: boolean;
}

export interface NetworkRows {
	readonly rows: readonly (readonly RowBand[])[];
	readonly omittedCount: number;
}

/** Simultaneous equal faults share a band. If the rows do not suffice, partitions and long faults are kept. */
export function arrangeNetworkFaults(data: StateTimelineData, plan: Plan, rowsMax: number): NetworkRows {
	const lengthUs = (band: Band): number => spanOf(band, data).toUs - spanOf(band, data).fromUs;
	const faults = groupBy(
		data.bands.filter(
			(band) => !isNodeBand(band) && band.fromUs <= data.toUs && (band.toUs ?? data.toUs) >= data.fromUs,
		),
		({ kind, detail, fromUs, toUs }) => `${kind} ${detail} ${fromUs} ${toUs}`,
	).sort(([a], [b]) => Number(b.kind === "partition") - Number(a.kind === "partition") || lengthUs(b) - lengthUs(a));
	const rows: RowBand[][] = [];
	let omittedCount = 0;
	for (const same of faults) {
		const wordings = wordFaults(same, plan);
		const band: RowBand = {
			...spanOf(same[0], data),
			look: "network",
			isPartition: same[0].kind === "partition",
			wordings,
			parts: [{ text: bandState(same[0]), weight: 1 }],
		};
		const row = rows.find((others) => others.every((other) => other.toUs <= band.fromUs || band.toUs <= other.fromUs));
		if (row !== undefined) row.push(band);
		else if (rows.length < rowsMax) rows.push([band]);
		else omittedCount += same.length;
	}
	const byTime = (a?: TimeSpan, b?: TimeSpan): number => (a?.fromUs ?? 0) - (b?.fromUs ?? 0);
	return { rows: rows.map((row) => row.sort(byTime)).sort((a, b) => byTime(a[0], b[0])), omittedCount };
}

/** A brief problem is kept if a leader is in trouble meanwhile, as in a split brain. */
export function bandProblems(
	data: StateTimelineData,
	segments: readonly (readonly Segment[])[],
	sheet: Sheet,
): readonly WordedBand[] {
	const isFlicker = createFlickerTest(data, sheet.axis);
	const troubledLeaders = segments.flat().filter(({ look }) => look === "leadingTroubled");
	const isKept = (span: TimeSpan): boolean =>
		!isFlicker(span) || troubledLeaders.some(({ fromUs, toUs }) => fromUs < span.toUs && span.fromUs < toUs);
	const problems = data.problems.map(
		(problem): Segment => ({ ...problem, toUs: Math.min(problem.toUs, data.toUs), look: "troubled" }),
	);
	return groupAdjacent(problems, (a, b) => a.toUs === b.fromUs)
		.filter((run) => isKept(joinSegments(run)))
		.flatMap((run) => bandLane([run], { ...sheet, isCloseUp: true, hasTwoRows: false }));
}

export function markSparseRow(sheet: Sheet, bands: readonly RowBand[], box: Box): MarkedLane {
	const isNetwork = bands[0]?.look === "network";
	const name = isNetwork ? drawingLabels.network : strings.cluster;
	const items = bands.map((band) => ({
		...band,
		box: boxOfSpan(sheet.axis, band, box),
		prefersInside: !isNetwork || band.isPartition === true,
	}));
	const labels = labelSparseRow(sheet, items, {
		colour: isNetwork ? "bad" : "ink",
		isBold: !isNetwork,
		hasBackdrop: false,
	});
	const placed = items.map((item, i) => {
		const { fromUs, toUs, look } = item;
		return { fromUs, toUs, look, box: item.box, text: describeBand(item), isLabelled: labels[i] !== undefined };
	});
	return {
		lane: { name, nodes: [], box, bands: placed },
		marks: [
			placeRowName(sheet, name, { y: centreOf(box).y }),
			...items.map((item): Mark => ({ kind: "swatch", look: item.look, box: item.box })),
			...labels.filter((label) => label !== undefined),
		],
		unlabelled: bands.filter((_, i) => labels[i] === undefined),
	};
}

type LanePlace = Pick<LaneInput, "group" | "box">;

const outlineGapPx = 2;

/** Frames the lanes that a partition cuts off. */
export function outlinePartitions(
	{ axis }: Sheet,
	data: StateTimelineData,
	lanes: readonly LanePlace[],
): readonly Box[] {
	const partitions = data.bands.filter(({ kind }) => kind === "partition");
	return partitions.flatMap((band) =>
		smallerSides(band).flatMap((side) => {
			const isInside = ({ group }: LanePlace): boolean => group.nodes.every((node) => side.includes(node));
			const blocks = groupAdjacent(lanes, (a, b) => isInside(a) && isInside(b)).filter(([first]) => isInside(first));
			return blocks.map((block) => {
				const top = block[0].box.top - outlineGapPx;
				const bottom = required(block.at(-1), "a lane").box.bottom + outlineGapPx;
				return boxOfSpan(axis, spanOf(band, data), { top, bottom });
			});
		}),
	);
}
