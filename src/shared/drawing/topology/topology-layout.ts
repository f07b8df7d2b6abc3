/**
 * Lays out the labels, region frames and link labels of a topology whose vertices already have positions. Shared by the window and
 * exports, each with its own text measurement. Pure.
 */
import type { Plan } from "../../plan.ts";
import { type Box, boxAround, lengthWithin, overlapArea, type Size } from "../boxes.ts";
import { distance, interpolate, type Point } from "../message-path.ts";
import type { LinkState } from "../node-state.ts";
import {
	type LabelPlacer,
	type LabelSide,
	type Line,
	labelBox,
	labelSides,
	type PlacedLabel,
	placeLabels,
	placeOnLines,
	type VertexCircle,
} from "./label-placement.ts";
import { findNameSeries, type PlacedHeading, placeHeading } from "./name-series.ts";
import { type LabelLevel, type LabelTypography, labelTypography } from "./node-labels.ts";
import { type RegionBox, regionBoxes } from "./region-boxes.ts";

export interface TopologyLayout {
	/** One per vertex: nodes, then switches. */
	readonly circles: readonly VertexCircle[];
	readonly typography: LabelTypography;
	/** Level of detail of each node's label; 0 if not even the name fits. */
	readonly levels: readonly LabelLevel[];
	/** The name to show for each node; only its number if the full name does not fit. */
	readonly texts: readonly string[];
	/** Numbers to draw inside the nodes that have no label. */
	readonly insideNumbers: readonly (InsideNumber | undefined)[];
	/** Headings of the name series that are abbreviated to numbers. */
	readonly headings: readonly PlacedHeading[];
	/** Whether a one-line label has room for an optional second line. */
	readonly hasSpareLine: readonly boolean[];
	/** One per vertex: nodes, then switches. */
	readonly labels: readonly (PlacedLabel | undefined)[];
	readonly regions: readonly RegionBox[];
	/** One per link, between the edges of its vertices. */
	readonly lines: readonly (Line | undefined)[];
}

export interface InsideNumber {
	readonly text: string;
	readonly sizePx: number;
}

/** The visible part of a drawing, and the overlays that cover it. */
export interface Viewport extends Box {
	readonly overlays?: readonly Box[];
	/** Text scale of the surrounding page. */
	readonly textScale?: number;
}

/** Returns the width of a text in pixels. */
export type MeasureText = (text: string, sizePx: number, isMono: boolean) => number;

/** With more visible nodes, labels are only tried below, because searching all sides would be too slow. */
const allSidesNodesMax = 80;
/** The same limit for the nodes of one kind (role and region). */
const allSidesKindSizeMax = 12;
const switchRadiusRatio = 0.4;
/** Space is reserved for these sample texts, so that labels do not move when their content changes. */
const sampleState = "suspected";
const sampleClock = "00:00.000";

/** The size of a node label with `level` lines. */
export function labelSize(level: LabelLevel, name: string, typography: LabelTypography, measure: MeasureText): Size {
	const widths = [measure(name, typography.name, false)];
	if (level >= 2) widths.push(measure(sampleState, typography.word, false));
	if (level >= 3) widths.push(measure(sampleClock, typography.digits, true));
	return { width: Math.max(...widths) + 6, height: typography.lineHeight * level };
}

/** Fraction of the nodes that may get a shorter label than the rest. */
const exceptionsRatio = 0.2;
/** If more than this fraction of the names overlap, none is shown. */
const crowdedRatio = 0.3;
/** Font size range of numbers inside nodes; smaller ones are illegible. */
const insideFontPx = { min: 8, max: 15 };
/** Maximum width of such a number, relative to the node's diameter. */
const insideWidthRatio = 0.84;
const headingFontPx = 13;
/** A series is abbreviated to numbers only if at least this many of its nodes need it. */
const abbreviatedMin = 3;
/** Length of links that a label may cover, relative to its width. */
const coveredLinksRatio = 1.2;
/** Region frames may overlap by this fraction of the smaller one. */
const regionsOverlapRatio = 0.03;

/**
 * Labels nodes whose name does not fit with their number; mutates `levels` and `texts`. A few isolated numbers among names would
 * look odd, so such nodes try their name on any side instead, or stay unlabelled.
 */
function abbreviateToNumbers(placer: LabelPlacer, levels: LabelLevel[], texts: string[], sizeOf: (node: number, text: string) => Size | undefined): void {
	const isUnlabelled = (node: number): boolean => levels[node] === 0 && sizeOf(node, "") !== undefined;
	const series = findNameSeries(texts).map(({ members, numbers }) =>
		members.flatMap((node, i) => (isUnlabelled(node) ? [{ node, text: numbers[i] ?? "" }] : [])),
	);
	const isolated = series.filter(({ length }) => length < abbreviatedMin).flat();
	const numbered = series.filter(({ length }) => length >= abbreviatedMin).flat();
	if (numbered.length + isolated.length === 0) return;
	// Remove hidden labels, so that they do not block others.
	levels.forEach((level, node) => {
		if (level === 0) placer.place(node, undefined);
	});
	const inSeries = new Set(numbered.map(({ node }) => node));
	const named = texts.flatMap((text, node) => (levels[node] === 0 && !inSeries.has(node) ? [{ node, text }] : []));
	const isolatedNodes = new Set(isolated.map(({ node }) => node));
	for (const { node, text } of [...named, ...numbered]) {
		placer.place(node, sizeOf(node, text), isolatedNodes.has(node) ? labelSides : undefined);
		if ((placer.placed[node]?.overlap ?? 1) > 0) continue;
		levels[node] = 1;
		texts[node] = text;
	}
	const unplacedCount = numbered.filter(({ node }) => levels[node] === 0).length;
	// Numbers beside some nodes and inside others would be attributed to the wrong node.
	if (unplacedCount > numbered.length * crowdedRatio) for (const { node } of numbered) levels[node] = 0;
}

/** For each one-line label, whether a second line fits without overlapping anything, including other second lines. */
function findSpareLines(
	placer: LabelPlacer,
	levels: readonly LabelLevel[],
	sizeOf: (node: number) => Size,
	circles: readonly VertexCircle[],
): readonly boolean[] {
	const reserved: Box[] = [];
	return levels.map((level, node) => {
		const [label, circle] = [placer.placed[node], circles[node]];
		if (level !== 1 || label === undefined || circle === undefined || placer.overlapWithSize(node, sizeOf(node)) > 0) return false;
		const box = labelBox(circle, label.side, sizeOf(node));
		if (reserved.some((other) => overlapArea(other, box) > 0)) return false;
		reserved.push(box);
		return true;
	});
}

/** Numbers to draw inside the nodes of each series that has enough unlabelled members. */
function layOutInsideNumbers(
	names: readonly string[],
	isUnlabelled: (node: number) => boolean,
	radius: number,
	measure: MeasureText,
): readonly (InsideNumber | undefined)[] {
	const numberByNode: (InsideNumber | undefined)[] = names.map(() => undefined);
	for (const { members, numbers } of findNameSeries(names)) {
		if (members.filter(isUnlabelled).length < abbreviatedMin) continue;
		// The whole series uses the font size at which its widest number fits.
		const widest = Math.max(...numbers.map((text) => measure(text, 1, false)));
		const sizePx = Math.min(insideFontPx.max, (radius * 2 * insideWidthRatio) / widest, radius * 1.3);
		if (sizePx >= insideFontPx.min)
			members.forEach((node, i) => {
				numberByNode[node] = { text: numbers[i] ?? "", sizePx };
			});
	}
	return numberByNode;
}

/** Places a heading for each series that is shown as numbers. */
export function placeSeriesHeadings(
	{ circles, labels, levels, texts, insideNumbers, regions }: TopologyLayout,
	names: readonly string[],
	measure: MeasureText,
	viewport?: Viewport,
): readonly PlacedHeading[] {
	const isAbbreviated = (node: number): boolean => ((levels[node] ?? 0) > 0 ? texts[node] !== names[node] : insideNumbers[node] !== undefined);
	const obstacles = [
		...circles.map(({ x, y, radius }): Box => ({ left: x - radius, right: x + radius, top: y - radius, bottom: y + radius })),
		...regions.map((region) => titleBox(region, measure)),
		...labels.flatMap((label, vertex) => (label === undefined || levels[vertex] === 0 ? [] : [label.box])),
	];
	return findNameSeries(names.slice(0, levels.length)).flatMap(({ heading, members }): PlacedHeading[] => {
		const abbreviated = members.filter(isAbbreviated);
		if (abbreviated.length < abbreviatedMin) return [];
		const size = { width: measure(heading, headingFontPx, false) + 12, height: headingFontPx * 1.5 };
		const box = placeHeading(
			abbreviated.flatMap((node) => circles[node] ?? []),
			size,
			obstacles,
			viewport,
			viewport?.overlays,
		);
		if (box === undefined) return [];
		obstacles.push(box);
		return [{ text: heading, sizePx: headingFontPx, box }];
	});
}

/**
 * Tries label levels from the most to the least detailed, and returns the first layout that fits.
 * @param positions of all vertices, nodes first
 * @param viewport undefined if the whole drawing is visible
 */
export function layOutTopology(
	plan: Plan,
	positions: readonly Point[],
	radius: number,
	names: readonly string[],
	measure: MeasureText,
	viewport?: Viewport,
): TopologyLayout {
	const nodeCount = plan.nodes.length;
	const circles = positions.map(({ x, y }, vertex): VertexCircle => ({ x, y, radius: vertex < nodeCount ? radius : radius * switchRadiusRatio }));
	const centreLines = plan.links.map(({ a, b }): Line | undefined => {
		const [from, to] = [circles[a], circles[b]];
		return from === undefined || to === undefined ? undefined : { from, to };
	});
	const lines = centreLines.map((line) => line && trimToVertexEdges(line));
	const typography = labelTypography(radius, viewport?.textScale);
	// Vertices outside the viewport get no label, so zooming in reveals more detail.
	const isVisible = circles.map((circle) => isInViewport(circle, viewport));
	const visibleCount = isVisible.slice(0, nodeCount).filter(Boolean).length;
	const triesAllSides = visibleCount <= allSidesNodesMax;
	const isLineVisible = (line: Line): boolean => viewport === undefined || lengthWithin(line.from, line.to, viewport) > 0;
	const visibleLines = triesAllSides ? centreLines.flatMap((line) => (line !== undefined && isLineVisible(line) ? [line] : [])) : [];
	const kinds = plan.nodes.map(({ role, region }) => `${role} ${region}`);
	const countByKind = new Map<string, number>();
	for (const kind of kinds) countByKind.set(kind, (countByKind.get(kind) ?? 0) + 1);
	// In a large block of similar nodes, labels on different sides would be attributed to the wrong node.
	const sidesOf = (vertex: number): readonly LabelSide[] =>
		triesAllSides && (countByKind.get(kinds[vertex] ?? "") ?? 0) <= allSidesKindSizeMax ? labelSides : ["below"];
	const sizeOf = (vertex: number, level: LabelLevel): Size | undefined => {
		if (isVisible[vertex] !== true) return undefined;
		const name = names[vertex] ?? "";
		if (vertex < nodeCount) return labelSize(level, name, typography, measure);
		// The region's frame already shows this name.
		if (plan.regions.includes(name)) return undefined;
		return { width: measure(name, typography.digits, false) + 4, height: typography.lineHeight };
	};
	for (const level of triesAllSides ? ([3, 2, 1] as const) : ([1] as const)) {
		const sizes = circles.map((_, vertex) => sizeOf(vertex, level));
		const placer = placeLabels({ circles, sizes, lines: visibleLines, kinds, sidesOf, viewport, overlays: viewport?.overlays });
		const labels = placer.placed;
		const levels: LabelLevel[] = plan.nodes.map((_, node) => (isVisible[node] === true ? level : 0));
		const overlapping = plan.nodes.flatMap((_, node) => ((labels[node]?.overlap ?? 0) > 0 ? [node] : []));
		for (const node of overlapping) {
			for (let lowerLevel = level - 1; lowerLevel > 0 && (labels[node]?.overlap ?? 0) > 0; lowerLevel--) {
				levels[node] = lowerLevel as LabelLevel;
				placer.place(node, sizeOf(node, lowerLevel as LabelLevel));
			}
			if ((labels[node]?.overlap ?? 0) > 0) levels[node] = 0;
		}
		const computeRegions = (): readonly RegionBox[] =>
			regionBoxes(
				plan,
				circles,
				labels.map((label, vertex) => (levels[vertex] === 0 ? undefined : label)),
			);
		// Frames that overlap even without labels are no reason to shorten the labels.
		const labelsCauseOverlap = regionsOverlap(computeRegions()) && !regionsOverlap(regionBoxes(plan, circles, []));
		const covering = plan.nodes.filter((_, node) => coversLinks(labels[node]));
		if (level > 1 && (labelsCauseOverlap || Math.max(overlapping.length, covering.length) > visibleCount * exceptionsRatio)) continue;
		const texts = names.slice(0, nodeCount);
		// Scattered names would suggest that the other nodes have none.
		if (level === 1 && (labelsCauseOverlap || overlapping.length > visibleCount * crowdedRatio)) levels.fill(0);
		abbreviateToNumbers(placer, levels, texts, (node, text) => (isVisible[node] === true ? labelSize(1, text, typography, measure) : undefined));
		const hasSpareLine = findSpareLines(placer, levels, (node) => labelSize(2, texts[node] ?? "", typography, measure), circles);
		const isUnlabelled = (node: number): boolean => isVisible[node] === true && levels[node] === 0;
		const insides = layOutInsideNumbers(names.slice(0, nodeCount), isUnlabelled, radius, measure).map((inside, node) =>
			isVisible[node] === true ? inside : undefined,
		);
		const withoutHeadings: TopologyLayout = {
			circles,
			typography,
			levels,
			texts,
			insideNumbers: insides,
			headings: [],
			hasSpareLine,
			labels,
			regions: computeRegions(),
			lines,
		};
		return { ...withoutHeadings, headings: placeSeriesHeadings(withoutHeadings, names, measure, viewport) };
	}
	throw new Error("unreachable: the last label level is always accepted");
}

export function isInViewport({ x, y, radius }: VertexCircle, viewport: Box | undefined): boolean {
	return viewport === undefined || overlapArea(boxAround({ x, y }, { width: radius * 2, height: radius * 2 }), viewport) > 0;
}

/** Whether a label covers so much of the links that a shorter one is preferable. */
function coversLinks(label: PlacedLabel | undefined): boolean {
	return label !== undefined && label.crossedLength > (label.box.right - label.box.left) * coveredLinksRatio;
}

function regionsOverlap(regions: readonly RegionBox[]): boolean {
	const area = ({ left, top, right, bottom }: Box): number => (right - left) * (bottom - top);
	return regions.some((region, i) =>
		regions.some((other, j) => j < i && overlapArea(region, other) > Math.min(area(region), area(other)) * regionsOverlapRatio),
	);
}

/** Trims a link to the part between the edges of its vertices. */
function trimToVertexEdges({ from, to }: Line): Line | undefined {
	const [a, b] = [from as VertexCircle, to as VertexCircle];
	const length = distance(a, b);
	if (length <= a.radius + b.radius) return undefined;
	return { from: interpolate(a, b, a.radius / length), to: interpolate(a, b, 1 - b.radius / length) };
}

/** The box of a region's name in the corner of its frame. */
function titleBox({ left, top, name }: RegionBox, measure: MeasureText): Box {
	return { left, top, right: left + measure(name, 14, false) + 20, bottom: top + 24 };
}

/**
 * Returns the centre of each link label.
 * @param texts one per link; empty for no label
 * @param icons positions of link state icons, which the labels avoid
 */
export function placeLinkLabels(
	{ circles, labels, levels, lines, regions, headings }: TopologyLayout,
	texts: readonly string[],
	icons: readonly Point[],
	sizePx: number,
	measure: MeasureText,
): readonly (Point | undefined)[] {
	const vertexBoxes = circles.map((circle) => boxAround(circle, { width: circle.radius * 2.3, height: circle.radius * 2.3 }));
	const labelBoxes = labels.flatMap((label, vertex) => (label === undefined || levels[vertex] === 0 ? [] : [label.box]));
	const titles = regions.map((region) => titleBox(region, measure));
	const iconBoxes = icons.map((centre) => boxAround(centre, { width: linkIconPx, height: linkIconPx }));
	const sizes = texts.map((text) => (text === "" ? undefined : { width: measure(text, sizePx, false) + 10, height: sizePx * 1.5 }));
	return placeOnLines(lines, sizes, [...vertexBoxes, ...labelBoxes, ...titles, ...headings.map(({ box }) => box), ...iconBoxes]);
}

const linkIconPx = 24;

/** Position of a link's state icon. A one-way cut is marked near the end that cannot send. */
export function linkIconPosition({ from, to }: Line, state: LinkState, isForwardCut: boolean): Point | undefined {
	if (state === "up" || state === "changed") return undefined;
	return interpolate(from, to, state === "oneWay" ? (isForwardCut ? 0.3 : 0.7) : 0.5);
}
