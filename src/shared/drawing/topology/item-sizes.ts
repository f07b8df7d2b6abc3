/**
 * Sizes of symbols, labels and groups. They depend on names but not on a run's state, so nothing moves while a lab
 * runs. Pure.
 */
import { type Box, boxAround, type Size } from "../boxes.ts";
import type { Point } from "../message-path.ts";
import { symbolExtent } from "./node-symbol.ts";
import type { Item, TopologyPlan } from "./topology-model.ts";

export interface TopologyStyle {
	readonly radius: number;
	/** Font size of names. */
	readonly fontPx: number;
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

/** Font size of everything but names. */
export const notePx = ({ fontPx }: TopologyStyle): number => Math.max(11, fontPx * 0.86);
export const lineHeight = ({ fontPx }: TopologyStyle): number => fontPx * 1.08 + (fontPx - 12) * 0.25;

const characterWidths: readonly (readonly [RegExp, number])[] = [
	[/[ijlI.,:·' ]/, 0.31],
	[/[frt-]/, 0.42],
	[/[mwMW%…]/, 0.9],
	[/[A-Z]/, 0.7],
];

/** An upper estimate for bold IBM Plex Sans. Measuring would make the layout depend on the host. */
export function estimateWidth(text: string, sizePx: number): number {
	let width = 0;
	for (const character of text) width += characterWidths.find(([pattern]) => pattern.test(character))?.[1] ?? 0.6;
	return width * sizePx;
}

const nameLengthMax = 24;

/** Shortens a long name in the middle, because the names of a group differ at the end. */
export const displayName = (name: string): string =>
	name.length <= nameLengthMax ? name : `${name.slice(0, nameLengthMax - 9)}…${name.slice(-8)}`;

/** Width of a load bar with its percentage, in multiples of `notePx`. */
export const loadWidthEm = 6.8;
/** Room for a status such as "suspected", in multiples of `notePx`. */
const noteWidthEmMin = 5.4;
const programStateWidthEm = 11;

export interface ItemSize {
	readonly body: Size;
	/** Zero for groups, whose text is inside the body. */
	readonly label: Size;
	/** Set if the load is on the line of the name: the room for the name. */
	readonly loadOffsetPx?: number;
}

export interface SizeContext {
	readonly plan: TopologyPlan;
	readonly style: TopologyStyle;
	/** Room for the line under each name, in multiples of `notePx`. */
	readonly noteWidthEm: number;
	/** Nodes that show the state of a program on that line. */
	readonly programNodes?: readonly number[] | undefined;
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

export function groupGrid(item: Item, { plan, style, canvas }: SizeContext): GroupGrid {
	const count = item.vertices.length;
	const headerPx = groupPaddingPx + lineHeight(style) * 2 + 3;
	const widthMin = Math.max(
		estimateWidth(displayName(item.name), style.fontPx) + notePx(style) * 6,
		notePx(style) * 11,
	);
	const withCells = (cell: Size, radius: number, idealColumns: number): GroupGrid => {
		const columnsMin = Math.floor(widthMin / cell.width);
		const rows = Math.ceil(count / Math.max(1, columnsMin, Math.round(idealColumns)));
		const columns = Math.max(Math.ceil(count / rows), Math.min(count, columnsMin, 10));
		const width = Math.max(widthMin, columns * cell.width) + groupPaddingPx * 2;
		return {
			headerPx,
			columns,
			cell,
			radius,
			width,
			height: headerPx + Math.ceil(count / columns) * cell.height + groupPaddingPx,
		};
	};
	if (item.kind === "summary") {
		// Cells grow to use a fifth of the canvas, unless regions need the room.
		const roomySide = Math.sqrt((canvas.width * canvas.height) / 5 / plan.nodes.length / (1 + plan.regions.length));
		const side = Math.max(style.radius * Math.min(1, Math.sqrt(60 / count)), Math.min(style.radius * 1.6, roomySide));
		return withCells({ width: side, height: side }, side * 0.42, Math.sqrt(count * 1.4));
	}
	const radius = Math.max(11, style.radius * 0.7);
	const nameWidth = Math.max(
		...item.vertices.map((node) => estimateWidth(memberName(item, plan.nodes[node]?.name ?? ""), notePx(style))),
	);
	const cell = { width: radius * 2 + Math.max(nameWidth, notePx(style) * 2) + 10, height: radius * 2 + 16 };
	return withCells(cell, radius, Math.sqrt((count * cell.height * canvas.width * 0.75) / canvas.height / cell.width));
}

export function itemSize(item: Item, context: SizeContext): ItemSize {
	const { style, noteWidthEm } = context;
	const square = (radius: number): Size => ({ width: radius * 2, height: radius * 2 });
	const name = displayName(item.name);
	switch (item.kind) {
		case "node": {
			const stateWidthEm =
				style.fontPx >= 14 && context.programNodes?.includes(item.vertices[0]) ? programStateWidthEm : 0;
			const noteWidth =
				notePx(style) * Math.max(noteWidthEm, stateWidthEm, style.fontPx >= 15 ? loadWidthEm : noteWidthEmMin);
			const label = { width: Math.max(estimateWidth(name, style.fontPx), noteWidth), height: lineHeight(style) * 2 };
			return { body: square(symbolExtent(item.role, style.radius)), label };
		}
		case "switch":
			return {
				body: square(Math.max(9, style.radius * 0.6)),
				label: { width: estimateWidth(name, notePx(style)), height: lineHeight(style) },
			};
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

export function labelBox({ x, y, side }: Place, { body, label }: ItemSize): Box {
	if (label.width === 0) return boxAround({ x, y }, label);
	const direction = labelSides[side];
	// The gap leaves room for the selection ring.
	const gapPx = 3 + body.width * 0.07;
	const isDiagonal = direction.x !== 0 && direction.y !== 0;
	const reach = { x: isDiagonal ? body.width * 0.15 : body.width / 2 + gapPx + 2, y: body.height / 2 + gapPx - 2 };
	return boxAround(
		{ x: x + direction.x * (reach.x + label.width / 2), y: y + direction.y * (reach.y + label.height / 2) },
		label,
	);
}
