/**
 * Sizes of symbols, labels and groups. They depend on names but not on a run's state, so nothing moves while a lab
 * runs. A length in `Em` is a multiple of `notePx`. Pure.
 */
import { type Box, boxAround, type Size } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import { splitGraphemes, truncate } from "../text/fit.ts";
import { estimateWidth } from "../text/fonts.ts";
import { symbolExtent } from "./node-symbol.ts";
import type { Item, TopologyPlan } from "./topology-model.ts";

export interface TopologyStyle {
	readonly radius: number;
	/** Font size of names. */
	readonly fontPx: number;
	/** No text is smaller. */
	readonly fontPxMin?: number;
}

/** From the largest. A layout uses the largest that fits. */
export const topologyStyles: readonly TopologyStyle[] = [
	{ radius: 44, fontPx: 20 },
	{ radius: 37, fontPx: 19 },
	{ radius: 31, fontPx: 18 },
	{ radius: 26, fontPx: 17 },
	{ radius: 22, fontPx: 16 },
	{ radius: 19, fontPx: 15 },
	{ radius: 16, fontPx: 14 },
	{ radius: 14, fontPx: 13 },
	{ radius: 11, fontPx: 12 },
];

export const legibleFontPxMin = 11;
const noteToNameRatio = 0.86;

/** Font size of everything but names. */
export const notePx = ({ fontPx, fontPxMin = legibleFontPxMin }: TopologyStyle): number =>
	Math.max(fontPxMin, fontPx * noteToNameRatio);

/** Lines are set tight at the smallest font. Each further pixel of font size adds some space between them. */
const tightLines = { fontPx: 12, heightRatio: 1.08 };
const leadingPerFontPx = 0.25;

export const lineHeight = ({ fontPx }: TopologyStyle): number =>
	fontPx * tightLines.heightRatio + (fontPx - tightLines.fontPx) * leadingPerFontPx;

/** Truncates a text of the cluster to a width in multiples of its size. A number keeps its end. */
export function shortenToFit(text: string, widthEm: number): string {
	const kept = /^#?[\d,]+$/.test(text) ? "end" : "start";
	const short = truncate(text, widthEm, (each) => estimateWidth(each, 1), kept);
	return short === "" && text !== "" ? "…" : short;
}

const nameLengthMax = 24;
const nameTailLength = 8;
const nameHeadLength = nameLengthMax - nameTailLength - "…".length;

/** Shortens a long name in the middle, because the names of a group differ at the end. */
export function displayName(name: string): string {
	if (name.length <= nameLengthMax) return name;
	const characters = splitGraphemes(name);
	if (characters.length <= nameLengthMax) return name;
	return [...characters.slice(0, nameHeadLength), "…", ...characters.slice(-nameTailLength)].join("");
}

/** Width of a load bar with its percentage. */
export const loadWidthEm = 6.8;
/** Room for a status such as "suspected". */
const noteWidthEmMin = 5.4;
/** Room for a state of about 20 characters, such as "down, was the leader". */
export const stateWidthEm = 11;
/** More than half, because lines break between words. */
const wrappedWidthRatio = 0.66;
/** Smaller styles reserve no room for a load bar. */
const loadFontPxMin = 15;
const switchRadius = { ratio: 0.6, pxMin: 9 };

export interface ItemSize {
	readonly body: Size;
	/** Zero for groups, whose text is inside the body. */
	readonly label: Size;
	/** Set if the load is on the line of the name: the room for the name. */
	readonly loadOffsetPx?: number;
	/** A round node without a label, in a ring that is too full for labels. */
	readonly isBead?: boolean;
}

export interface SizeContext {
	readonly plan: TopologyPlan;
	readonly style: TopologyStyle;
	/** Room for the line under each name. */
	readonly noteWidthEm: number;
	/** Gives that room as two shorter lines. */
	readonly isWrapped?: boolean;
	readonly canvas: Size;
}

export const groupPaddingPx = 7;

/** The cells of a group's members, below its header. */
export interface GroupGrid extends Size {
	readonly headerPx: number;
	readonly columns: number;
	readonly cell: Size;
	/** Of a member. */
	readonly radius: number;
}

/** A member's name without the prefix that the group's title shows. */
export const memberName = ({ name }: Item, fullName: string): string => displayName(fullName.slice(name.length - 1));

export const groupTitle = ({ group, name }: Item): string => displayName(group?.title ?? name);

/** A group's header has two lines: its name between two icons, and the members' status. */
const groupHeader = { gapBelowPx: 3, besideNameEm: 6, widthEmMin: 11 };
/** Extra columns fill the width that the header needs anyway, up to this many. */
const fillingColumnsMax = 10;

interface MemberCells extends Pick<GroupGrid, "cell" | "radius"> {
	/** Gives the grid its preferred shape. Not an integer. */
	readonly idealColumns: number;
}

const summaryCell = {
	/** The cells of all nodes may grow until the canvas is this many times their area. Regions leave less room. */
	canvasToCellsRatio: 5,
	/** In a larger group, the cells shrink so that its area stays the same. */
	fullSizeCountMax: 60,
	sideToNodeRadiusMax: 1.6,
	radiusToSideRatio: 0.42,
	columnsToRowsRatio: 1.4,
};

/** Square cells without names. */
function summaryCells(count: number, { plan, style, canvas }: SizeContext): MemberCells {
	const { canvasToCellsRatio, fullSizeCountMax, sideToNodeRadiusMax, radiusToSideRatio, columnsToRowsRatio } =
		summaryCell;
	const roomyArea = (canvas.width * canvas.height) / canvasToCellsRatio / plan.nodes.length / (1 + plan.regions.length);
	const sideMin = style.radius * Math.min(1, Math.sqrt(fullSizeCountMax / count));
	const side = Math.max(sideMin, Math.min(style.radius * sideToNodeRadiusMax, Math.sqrt(roomyArea)));
	return {
		cell: { width: side, height: side },
		radius: side * radiusToSideRatio,
		idealColumns: Math.sqrt(count * columnsToRowsRatio),
	};
}

const namedCell = {
	radiusRatio: 0.7,
	radiusPxMin: 11,
	nameWidthEmMin: 2,
	extraWidthPx: 10,
	/** Room for the load bar. */
	extraHeightPx: 16,
	/** The grid's width to height, relative to that of the canvas. */
	aspectRatio: 0.75,
};

/** Cells with a symbol and, beside it, the member's name. */
function namedCells(item: Item, { plan, style, canvas }: SizeContext): MemberCells {
	const { radiusRatio, radiusPxMin, nameWidthEmMin, extraWidthPx, extraHeightPx, aspectRatio } = namedCell;
	const radius = Math.max(radiusPxMin, style.radius * radiusRatio);
	const nameWidths = item.vertices.map((node) =>
		estimateWidth(memberName(item, plan.nodes[node]?.name ?? ""), notePx(style)),
	);
	const nameWidth = Math.max(...nameWidths, notePx(style) * nameWidthEmMin);
	const cell = { width: radius * 2 + nameWidth + extraWidthPx, height: radius * 2 + extraHeightPx };
	const count = item.vertices.length;
	const idealColumns = Math.sqrt((count * cell.height * canvas.width * aspectRatio) / canvas.height / cell.width);
	return { cell, radius, idealColumns };
}

const foldedCell = { radiusRatio: 0.45, radiusPxMin: 9, gapPx: 7, columnsMin: 6, besideTitleEm: 2, noteWidthEm: 6.5 };

/** Beads below a title. The line below them has room for the name of one that is down. */
function foldedGrid(item: Item, { plan, style }: SizeContext): GroupGrid {
	const { radiusRatio, radiusPxMin, gapPx, columnsMin, besideTitleEm, noteWidthEm } = foldedCell;
	const count = item.vertices.length;
	const radius = Math.max(radiusPxMin, style.radius * radiusRatio);
	const side = radius * 2 + gapPx;
	const columns = Math.min(count, Math.max(columnsMin, Math.ceil(Math.sqrt(count))));
	const notes = item.vertices.map((node) => `${displayName(plan.nodes[node]?.name ?? "")} down`);
	const widthsEm = [estimateWidth(groupTitle(item), 1) + besideTitleEm, ...notes.map((note) => estimateWidth(note, 1))];
	const width = Math.max(columns * side, notePx(style) * Math.max(noteWidthEm, ...widthsEm)) + groupPaddingPx * 2;
	const headerPx = groupPaddingPx + lineHeight(style);
	const height = headerPx + Math.ceil(count / columns) * side + lineHeight(style) + groupHeader.gapBelowPx;
	return { headerPx, columns, cell: { width: side, height: side }, radius, width, height };
}

export function groupGrid(item: Item, context: SizeContext): GroupGrid {
	if (item.kind === "folded") return foldedGrid(item, context);
	const { style } = context;
	const count = item.vertices.length;
	const { cell, radius, idealColumns } =
		item.kind === "summary" ? summaryCells(count, context) : namedCells(item, context);
	const headerPx = groupPaddingPx + lineHeight(style) * 2 + groupHeader.gapBelowPx;
	const headerWidth = Math.max(
		estimateWidth(groupTitle(item), style.fontPx) + notePx(style) * groupHeader.besideNameEm,
		notePx(style) * groupHeader.widthEmMin,
	);
	const columnsUnderHeader = Math.floor(headerWidth / cell.width);
	const rows = Math.ceil(count / Math.max(1, columnsUnderHeader, Math.round(idealColumns)));
	const columns = Math.max(Math.ceil(count / rows), Math.min(count, columnsUnderHeader, fillingColumnsMax));
	const width = Math.max(headerWidth, columns * cell.width) + groupPaddingPx * 2;
	const height = headerPx + Math.ceil(count / columns) * cell.height + groupPaddingPx;
	return { headerPx, columns, cell, radius, width, height };
}

/** Below a ring of beads, for their legend. */
export const beadLegendPx = 24;
/** The square of a bead is smaller than its circle, so that its corners do not keep diagonal neighbours apart. */
const beadSideRatio = 1.65;

export function beadSize({ radius }: TopologyStyle): ItemSize {
	const side = radius * beadSideRatio;
	return { body: { width: side, height: side }, label: { width: 0, height: 0 }, isBead: true };
}

/** A switch among beads has its name inside, because its links leave no room for a label. */
export function hubSize({ name }: Item, style: TopologyStyle): ItemSize {
	const side = Math.max(style.radius * 3.4, estimateWidth(displayName(name), notePx(style)) + groupPaddingPx * 2);
	return { body: { width: side, height: style.radius * 3.4 }, label: { width: 0, height: 0 } };
}

export function itemSize(item: Item, context: SizeContext): ItemSize {
	const { style, noteWidthEm, isWrapped } = context;
	const square = (radius: number): Size => ({ width: radius * 2, height: radius * 2 });
	const name = item.tileText ?? displayName(item.name);
	switch (item.kind) {
		case "node": {
			const statusWidthEm = style.fontPx >= loadFontPxMin ? loadWidthEm : noteWidthEmMin;
			const noteWidth = notePx(style) * Math.max(noteWidthEm * (isWrapped ? wrappedWidthRatio : 1), statusWidthEm);
			const height = lineHeight(style) * (isWrapped ? 3 : 2);
			const label = { width: Math.max(estimateWidth(name, style.fontPx), noteWidth), height };
			return { body: square(symbolExtent(item.role, style.radius)), label };
		}
		case "switch":
			return {
				body: square(Math.max(switchRadius.pxMin, style.radius * switchRadius.ratio)),
				label: { width: estimateWidth(name, notePx(style)), height: lineHeight(style) },
			};
		case "folded":
		case "summary":
		case "grid":
			return { body: groupGrid(item, context), label: { width: 0, height: 0 } };
	}
}

/** Directions from a symbol to its label. */
export const labelSides = {
	below: { x: 0, y: 1 },
	right: { x: 1, y: 0 },
	left: { x: -1, y: 0 },
	above: { x: 0, y: -1 },
	belowRight: { x: 1, y: 1 },
	belowLeft: { x: -1, y: 1 },
	aboveRight: { x: 1, y: -1 },
	aboveLeft: { x: -1, y: -1 },
} as const;
export type LabelSide = keyof typeof labelSides;

/** An item's centre and the side of its label. */
export interface Place extends Point {
	readonly side: LabelSide;
}

/** The gap between a symbol and its label leaves room for the selection ring, which grows with the symbol. */
const labelGap = { px: 3, bodyRatio: 0.07 };
/** A line of text has blank space above and below, but none at its ends. The gap is narrowed or widened by this. */
const textInsetPx = 2;
/** A diagonal label begins this share of the symbol's width from its centre. */
const diagonalOffsetRatio = 0.15;

export function labelBox({ x, y, side }: Place, { body, label }: ItemSize): Box {
	if (label.width === 0) return boxAround({ x, y }, label);
	const direction = labelSides[side];
	const gapPx = labelGap.px + body.width * labelGap.bodyRatio;
	const isDiagonal = direction.x !== 0 && direction.y !== 0;
	const reach = {
		x: isDiagonal ? body.width * diagonalOffsetRatio : body.width / 2 + gapPx + textInsetPx,
		y: body.height / 2 + gapPx - textInsetPx,
	};
	return boxAround(
		{ x: x + direction.x * (reach.x + label.width / 2), y: y + direction.y * (reach.y + label.height / 2) },
		label,
	);
}
