/**
 * Lays out a state timeline by one rule: draw what has room for its name, merge the rest, and say what is left out.
 * It knows no lab and no service. Pure.
 */

import { required } from "../../shared/errors.ts";
import { isOneComputer } from "../../shared/plan/node-noun.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { NodeGroup } from "../../shared/view/outline.ts";
import { isNodeBand } from "../bands.ts";
import type { Box } from "../geometry/boxes.ts";
import type { DiagramPin } from "../note-pin.ts";
import { clipData } from "./clip-data.ts";
import { type ArrowLayout, layOutArrows } from "./close-up/arrow-layout.ts";
import { closeUpNote } from "./close-up/close-up-note.ts";
import { stretchedAxis } from "./close-up/stretched-axis.ts";
import { arrangeNetworkFaults, bandProblems, markSparseRow, outlinePartitions } from "./cluster-rows.ts";
import { type Density, densities, fillRoom, type TimelineStyle, windowDensity, windowPitchPxMin } from "./densities.ts";
import { layOutAxis, layOutKey, layOutNote } from "./footer.ts";
import { chooseLanes, groupCloseUpLanes, groupLanes, isUnusedSpare, type LaneGroup } from "./lane-groups.ts";
import { type MarkedLane, markLane } from "./lane-marks.ts";
import { type Mark, marginPx, type PlacedLane, type Section, type Sheet, textPxOf } from "./marks.ts";
import { nameNodes } from "./node-names.ts";
import { pinRowPx } from "./pin-row.ts";
import { choosePoints, distinctPoints } from "./point-choice.ts";
import { badgeRowPx, layOutPointList, type NumberedPoint, numberPoints, placeBadges } from "./point-marks.ts";
import { segmentNodes } from "./segments.ts";
import { type SpareRow, tilesByLane } from "./spare-rows.ts";
import { stateTimelineStrings as strings } from "./strings.ts";
import { linearAxis } from "./time-axis.ts";
import type { StateTimelineData, TimelinePoint, TimeSpan } from "./timeline-data.ts";
import { linePx, type MeasureText, textPx } from "./timeline-style.ts";
import {
	type GroupTitle,
	groupGapPx,
	groupIndexOfLane,
	headerPx,
	measureColumns,
	placeGrid,
	placeGroups,
} from "./window-frame.ts";
import { layOutWork, showsWork, sumCounts } from "./work-rows.ts";

export interface StateTimelineInput {
	readonly plan: Plan;
	readonly data: StateTimelineData;
	readonly style: TimelineStyle;
	readonly widthPx: number;
	readonly heightPxMax: number;
	readonly measure: MeasureText;
	/** That of the axis, if it is not the data's. */
	readonly range?: TimeSpan | undefined;
	/** Selects and orders the lanes, and unfolds them. */
	readonly nodes?: readonly number[] | undefined;
	/** Those of an earlier layout. They are kept, and only split or added to. */
	readonly groups?: readonly LaneGroup[] | undefined;
	/** The drawing's groups, by which the window arranges its lanes. */
	readonly nodeGroups?: readonly NodeGroup[] | undefined;
	/** Of the user's notes, ascending. */
	readonly pins?: readonly DiagramPin[] | undefined;
	/** The window leaves a row for the tile of each group's spares, unless lanes would have to merge for it. */
	readonly offersSpares?: boolean;
	/** Leaves room for a heading. */
	readonly topPx?: number;
	/** Further sentences of the note. */
	readonly remarks?: readonly string[];
	/** The times of the faults that are known to have caused a failure. They are always numbered. */
	readonly causesUs?: readonly number[] | undefined;
}

export interface StateTimelineLayout extends Sheet, Pick<StateTimelineInput, "data"> {
	/** Above the limit if even the most compact form does not fit. */
	readonly heightPx: number;
	readonly axisTopPx: number;
	/** They are not among the marks, because their colour depends on the time of the cursor. */
	readonly titles: readonly GroupTitle[];
	readonly workRowCount: number;
	readonly spareTiles: readonly SpareRow[];
	readonly groups: readonly LaneGroup[];
	/** With the rows of the network and the cluster. */
	readonly lanes: readonly PlacedLane[];
	readonly arrows: ArrowLayout;
	readonly points: readonly NumberedPoint[];
	/** Those in the range. */
	readonly pins: readonly DiagramPin[];
	/** Says what is left out. The window's style does not draw it. */
	readonly note: string;
	/** Everything but the arrows, from back to front. */
	readonly marks: readonly Mark[];
}

/** The widths beside the plot. */
export const plotMarginsPx = { left: 112, right: 8 } as const;
const closeUpLanePx = 15;
const closeUpPointsMax = 4;
const sparseRowPxMax = 17;
const sparseGapPx = 4;
const sectionGapPx = 5;
const windowMarginPx = 12;
const foldedLanesMin = 4;
const noteNamesCharsMax = 70;

interface Attempt extends StateTimelineInput, Sheet {
	readonly density: Density;
	readonly pins: readonly DiagramPin[];
	readonly points: readonly NumberedPoint[];
}

interface LaneSection extends Section, Pick<StateTimelineLayout, "groups" | "arrows" | "titles" | "spareTiles"> {
	readonly rows: readonly MarkedLane[];
	readonly undrawnFaultCount: number;
}

function layOutLanes(attempt: Attempt, topPx: number): LaneSection {
	const { plan, data, axis, density, nodes, measure, columns, nodeGroups, groups: previous = [] } = attempt;
	const { closeUp } = data;
	const segments = segmentNodes(data, axis);
	const dropsPlainLanes = density.dropsPlainLanes && nodes === undefined;
	const grouping = { ...attempt, ...density, dropsPlainLanes, segments, previous };
	const automatic = closeUp === null ? groupLanes(grouping) : groupCloseUpLanes(closeUp, grouping);
	const chosen = nodes === undefined ? automatic : chooseLanes(nodes, automatic, plan);
	const isReordered = nodes?.some((node, i) => node < (nodes[i - 1] ?? 0)) === true;
	const indexOf = (group: LaneGroup | undefined): number => (group ? groupIndexOfLane(nodeGroups, group) : -1);
	const groups = isReordered ? chosen : chosen.toSorted((a, b) => indexOf(a) - indexOf(b));

	let bottomPx = topPx;
	const takeRow = (heightPx: number, gapPx = columns === undefined ? density.gapPx : sparseGapPx): Box => {
		const top = bottomPx;
		bottomPx += heightPx + gapPx;
		return { left: axis.leftPx, right: axis.rightPx, top, bottom: top + heightPx };
	};
	const sparseRowPx = Math.min(density.lanePx, sparseRowPxMax);
	const network = arrangeNetworkFaults(data, plan, density.networkRowsMax);
	const networkRows = network.rows.map((bands) => markSparseRow(attempt, bands, takeRow(sparseRowPx)));

	const lanePx = closeUp === null || columns !== undefined ? density.lanePx : Math.min(density.lanePx, closeUpLanePx);
	const gapPx = closeUp === null ? density.gapPx : density.arrowGapPx;
	const lanesTopPx = bottomPx;
	// The window's gaps can be wide, so they are shared between both sides of a lane.
	const leadPx = columns === undefined ? 0 : density.gapPx / 2;
	bottomPx += leadPx;
	const tiles = attempt.offersSpares && closeUp === null ? tilesByLane(groups, attempt) : undefined;
	const places = groups.map((group, i) => {
		const next = groups[i + 1];
		const belowPx =
			next === undefined ? density.gapPx - leadPx : gapPx + (indexOf(next) === indexOf(group) ? 0 : groupGapPx);
		const box = takeRow(lanePx, gapPx);
		const left = columns?.symbolLeftPx ?? 0;
		const spareTiles = (tiles?.get(i) ?? []).map((tile) => ({ ...tile, box: { ...takeRow(lanePx, gapPx), left } }));
		bottomPx += belowPx - gapPx;
		return { group, box, spareTiles };
	});
	const frame = columns === undefined ? null : placeGroups(attempt, nodeGroups, places);
	const arrows = layOutArrows({
		arrows: closeUp?.arrows ?? [],
		axis,
		toUs: data.toUs,
		laneOf: (node) => places.find(({ group }) => group.nodes.includes(node))?.box,
		obstacles: places.map(({ box }) => box),
		bounds: { left: axis.leftPx - sectionGapPx, right: attempt.widthPx, top: lanesTopPx, bottom: bottomPx },
		measure: (text, isBold) => (measure(text, isBold) * textPx) / textPxOf(attempt),
	});
	const outlines = outlinePartitions(attempt, data, places);
	const edges = outlines.flatMap(({ left, right, top, bottom }) =>
		[left, right].map((x) => ({ from: { x, y: top }, to: { x, y: bottom } })),
	);
	const lines = [...arrows.lines, ...edges];
	const nodeRows = places.map(({ group, box }) => {
		const members = group.nodes.map((node) => segments[node] ?? []);
		return markLane(attempt, { group, box, members, pitchPx: lanePx + gapPx, lines, isCloseUp: closeUp !== null });
	});

	const problems = bandProblems(data, segments, attempt);
	const clusterRows = problems.length === 0 ? [] : [markSparseRow(attempt, problems, takeRow(sparseRowPx))];
	const rows = [...networkRows, ...nodeRows, ...clusterRows];
	return {
		rows,
		arrows,
		bottomPx,
		titles: frame?.titles ?? [],
		spareTiles: places.flatMap(({ spareTiles }) => spareTiles),
		groups: closeUp === null && nodes === undefined && density.foldsEqualLanes ? groups : previous,
		marks: [
			...(frame === null ? [] : [frame.lines]),
			...rows.flatMap(({ marks }) => marks),
			...outlines.map((box): Mark => ({ kind: "outline", box })),
		],
		undrawnFaultCount: network.omittedCount + data.bandsOmitted,
	};
}

function writeNote(
	{ plan, data, nodes, points, pins, style, remarks = [] }: Attempt,
	{ rows, arrows, undrawnFaultCount }: LaneSection,
): string {
	const drawn = new Set(rows.flatMap(({ lane }) => lane.nodes));
	const needsNoLane = (node: number): boolean => drawn.has(node) || isUnusedSpare(data, node);
	const absent = data.nodes.flatMap(({ isClient }, node) => (isClient || needsNoLane(node) ? [] : [node]));
	const names =
		nameNodes(plan, absent).find((text) => text.length <= noteNamesCharsMax) ?? strings.nodeCount(absent.length, plan);
	const isComplete = nodes === undefined && data.bandsOmitted === 0;
	const countFaults = (all: readonly TimelinePoint[]): number =>
		all.reduce((sum, { tone, count }) => sum + (tone === "fault" ? count : 0), 0);
	const unlistedCount = style === "window" ? 0 : countFaults(distinctPoints(data.points)) - countFaults(points);
	const sentences = [
		data.closeUp !== null && closeUpNote(data, arrows),
		absent.length > 0 &&
			data.closeUp === null &&
			(isComplete ? strings.upThroughout(names) : strings.withoutLane(names)),
		unlistedCount > 0 && strings.unlistedFaults(unlistedCount),
		undrawnFaultCount > 0 && strings.undrawnFaults(undrawnFaultCount),
		data.omitsProgramStates === true && strings.withoutProgramStates,
		pins.length > 0 && style === "export" && strings.pins,
		...remarks,
	];
	return sentences.filter(Boolean).join(" ");
}

/** The lane that a point is about: that of the network's fault which it begins or ends, or else its main node's. */
function findLane(
	{ atUs, tone, nodes }: TimelinePoint,
	{ bands }: StateTimelineData,
	lanes: readonly PlacedLane[],
): PlacedLane | undefined {
	const [node = -1] = nodes;
	const isEdge = (band: { readonly fromUs: number; readonly toUs: number | null }): boolean =>
		(tone === "fault" && band.fromUs === atUs) || (tone === "repair" && band.toUs === atUs);
	const own = lanes.find((lane) => lane.nodes.includes(node));
	if (bands.some((band) => isNodeBand(band) && band.node === node && isEdge(band))) return own;
	return lanes.find((lane) => lane.bands.some((band) => band.look === "network" && isEdge(band))) ?? own;
}

function prepareAttempt(input: StateTimelineInput, density: Density): Attempt {
	const { data, style, widthPx, range = data, causesUs } = input;
	const isCloseUp = data.closeUp !== null;
	const pointsMax = isCloseUp ? Math.min(density.pointsMax, closeUpPointsMax) : density.pointsMax;
	const pins = (input.pins ?? []).filter(({ atUs }) => atUs >= range.fromUs && atUs <= range.toUs);
	// The numbers belong to the notes, if there are any.
	const isLettered = style === "report" || (input.pins ?? []).length > 0;
	const points = numberPoints(choosePoints(data, { countMax: pointsMax, isCloseUp, causesUs }), isLettered);
	const columns = style === "window" ? measureColumns(input.plan, input.nodeGroups, input.measure) : undefined;
	const edges =
		columns === undefined
			? { leftPx: plotMarginsPx.left, rightPx: widthPx - plotMarginsPx.right }
			: { leftPx: columns.plotLeftPx, rightPx: widthPx - windowMarginPx };
	const momentsUs = points.map(({ atUs }) => atUs);
	const axis = isCloseUp && style !== "window" ? stretchedAxis(data, edges, momentsUs) : linearAxis(range, edges);
	return { ...input, density, points, pins, axis, columns };
}

/** In the window, the laptop's own lane shows the commands of the one computer, so they need rows only if some went wrong. */
function hasWorkRows({ plan, data, style }: Attempt): boolean {
	const isUntroubled = data.outages.length === 0 && sumCounts(data.work?.failed ?? []) === 0;
	return showsWork(data) && !(style === "window" && isUntroubled && isOneComputer(plan));
}

function layOut(attempt: Attempt): StateTimelineLayout {
	const { plan, data, axis, points, pins, density, widthPx, measure, columns, topPx = 0 } = attempt;
	const isWindow = attempt.style === "window";
	const section = layOutLanes(attempt, isWindow ? headerPx : topPx + (points.length > 0 ? badgeRowPx : 2 * marginPx));
	const lanes = section.rows.map(({ lane }) => lane);
	const work = layOutWork(attempt, hasWorkRows(attempt) ? data : { ...data, work: null }, {
		topPx: section.bottomPx,
		rowPx: density.workRowPx,
		checkRowsMax: isWindow ? 1 : data.failedChecks.length,
		hasTotals: !isWindow,
	});
	const axisTopPx = work.bottomPx + (axis.silences.length > 0 ? linePx + 1 : 0) + (pins.length > 0 ? pinRowPx : 0);
	const scale = layOutAxis(attempt, axisTopPx);
	const { leaders, badges } = placeBadges(attempt, points, {
		topPx,
		bottomPx: axisTopPx,
		targetOf: (point) => findLane(point, data, lanes)?.box.top,
	});
	const list = layOutPointList(attempt, points, data, scale.bottomPx + (isWindow ? 0 : sectionGapPx));
	const key = layOutKey(attempt, isWindow ? [] : section.rows.flatMap(({ unlabelled }) => unlabelled), list.bottomPx);
	const note = writeNote(attempt, section);
	const footnote = layOutNote(attempt, isWindow ? "" : note, key.bottomPx);
	const marks = [
		...(isWindow ? [placeGrid(attempt, axisTopPx)] : []),
		leaders,
		...[section, work, scale, list, key, footnote].flatMap((each) => each.marks),
		...badges,
	];
	const { groups, arrows, titles, spareTiles } = section;
	return {
		plan,
		data,
		axis,
		widthPx,
		measure,
		columns,
		axisTopPx,
		titles,
		spareTiles,
		workRowCount: Math.round((work.bottomPx - section.bottomPx) / density.workRowPx),
		groups,
		lanes,
		arrows,
		points,
		pins,
		note,
		marks,
		heightPx: Math.ceil(footnote.bottomPx),
	};
}

/** Gives each node a lane if they all fit, merges no more lanes than it must, and then fills the height. */
function layOutForWindow(given: StateTimelineInput): StateTimelineLayout {
	const { data, heightPxMax, nodes } = given;
	let input = given;
	const isCloseUp = data.closeUp !== null;
	const canFold = !isCloseUp && nodes === undefined;
	const countLanes = ({ lanes }: StateTimelineLayout): number => lanes.filter((lane) => lane.nodes.length > 0).length;
	const roomCount = Math.max(foldedLanesMin, Math.floor(heightPxMax / windowPitchPxMin));
	const serverCount = data.nodes.filter(({ isClient }, node) => !isClient && !isUnusedSpare(data, node)).length;
	const folded = (lanesMax: number): Density => ({ ...windowDensity, foldsEqualLanes: true, lanesMax });
	let density = canFold && serverCount > roomCount ? folded(roomCount) : windowDensity;
	let layout = layOut(prepareAttempt(input, density));
	if (layout.spareTiles.length > 0 && layout.heightPx > heightPxMax) {
		input = { ...given, offersSpares: false };
		layout = layOut(prepareAttempt(input, density));
	}
	if (canFold && layout.heightPx > heightPxMax) {
		const excessCount = Math.ceil((layout.heightPx - heightPxMax) / windowPitchPxMin);
		density = folded(Math.max(foldedLanesMin, countLanes(layout) - excessCount));
		layout = layOut(prepareAttempt(input, density));
	}
	// The heights are rounded up.
	const sparePx = Math.floor(heightPxMax) - layout.heightPx - 1;
	if (sparePx <= 0) return layout;
	const laneCount = countLanes(layout) + layout.spareTiles.length;
	const room = { sparePx, laneCount, workRowCount: layout.workRowCount, isCloseUp };
	return layOut(prepareAttempt(input, fillRoom(density, room)));
}

export function layOutStateTimeline(input: StateTimelineInput): StateTimelineLayout {
	const data = clipData(input.data, input.range ?? input.data);
	if (input.style === "window") return layOutForWindow({ ...input, data });
	let layout: StateTimelineLayout | undefined;
	for (const density of densities[input.style]) {
		layout = layOut(prepareAttempt({ ...input, data }, density));
		if (layout.heightPx <= input.heightPxMax) break;
	}
	return required(layout, "a layout of the timeline");
}
