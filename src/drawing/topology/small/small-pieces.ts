/** Gives the parts of the small cluster their sizes, and joins them into rows and columns. Pure. */

import { required } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { NodeGroup } from "../../../shared/view/outline.ts";
import { type Box, boundingBox, boxAround, moveBox, type Size, sizeOf } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { displayName, labelSides, shortenToFit } from "../item-sizes.ts";
import { globOf } from "../topology-model.ts";
import { circlePoints, firstTurnAlone } from "../wiring-layout/rings.ts";
import type { FramePart, Part } from "./small-parts.ts";

export interface Label {
	readonly text: string;
	readonly box: Box;
}

/** A node or a switch. */
export interface Spot extends Point {
	readonly vertex: number;
	readonly role: string;
	readonly radius: number;
	/** The room of its symbol, which takes its clicks. */
	readonly box: Box;
	readonly label: Label | undefined;
}

export interface SmallFrame {
	readonly group: NodeGroup;
	/** Those that are drawn in it. */
	readonly nodes: readonly number[];
	readonly box: Box;
	readonly title: Label;
}

/** Its upper left corner is the origin. */
export interface Piece extends Size {
	readonly spots: readonly Spot[];
	readonly frames: readonly SmallFrame[];
}

export interface Density {
	readonly fontPx: number;
	readonly radius: number;
	/** Of the nodes in a frame. */
	readonly memberRadius: number;
	/** `short` leaves out what the names of a frame or ring have in common. */
	readonly memberNames: "full" | "short" | "none";
}

export interface PieceContext extends Density {
	readonly plan: Plan;
}

type NameSide = "below" | "above" | "left" | "right";

/** A smaller node is drawn as a tile. */
export const symbolRadiusMin = 8;
const lineHeightRatio = 1.2;
/** Between a symbol and its neighbours, for the ring of the selection. */
const ringRoomPx = 3;
const tileGapPx = 0.75;
const framePaddingPx = 5;
const nameWidthEmMax = 8;
/** A title is shortened only below this width. */
const titleWidthEmMin = 4;
const ringSizeMax = 10;
const ringPitch = { x: 11.5, y: 7.5, countMin: 4 };

const reachOf = (radius: number): number => radius + (radius < symbolRadiusMin ? tileGapPx : ringRoomPx);

function vertexOf({ nodes, switches }: Plan, vertex: number): { readonly name: string; readonly role: string } {
	return nodes[vertex] ?? { name: required(switches[vertex - nodes.length], "a switch").name, role: "switch" };
}

interface SpotRequest extends Point {
	readonly vertex: number;
	readonly radius: number;
	readonly name: string;
	readonly side: NameSide;
}

function createSpot({ plan, fontPx }: PieceContext, { vertex, x, y, radius, name, side }: SpotRequest): Spot {
	const reach = reachOf(radius);
	const text = shortenToFit(displayName(name), nameWidthEmMax);
	const size = { width: estimateWidth(text, fontPx), height: fontPx * lineHeightRatio };
	const centre = {
		x: x + labelSides[side].x * (reach + ringRoomPx + size.width / 2),
		y: y + labelSides[side].y * (reach + size.height / 2),
	};
	const box = boxAround({ x, y }, { width: reach * 2, height: reach * 2 });
	const label = name === "" ? undefined : { text, box: boxAround(centre, size) };
	return { vertex, role: vertexOf(plan, vertex).role, x, y, radius, box, label };
}

export const boxesOfSpot = ({ box, label }: Spot): readonly Box[] => (label === undefined ? [box] : [box, label.box]);

export function movePiece(piece: Piece, by: Point): Piece {
	const moveLabel = ({ text, box }: Label): Label => ({ text, box: moveBox(box, by) });
	return {
		...piece,
		spots: piece.spots.map((spot) => ({
			...spot,
			x: spot.x + by.x,
			y: spot.y + by.y,
			box: moveBox(spot.box, by),
			label: spot.label && moveLabel(spot.label),
		})),
		frames: piece.frames.map((frame) => ({ ...frame, box: moveBox(frame.box, by), title: moveLabel(frame.title) })),
	};
}

function pieceOfSpots(spots: readonly Spot[]): Piece {
	const bounds = required(boundingBox(spots.flatMap(boxesOfSpot)), "the spots of a piece");
	return movePiece({ ...sizeOf(bounds), spots, frames: [] }, { x: -bounds.left, y: -bounds.top });
}

/** @param alignment across the axis: 0 at the start, 0.5 in the middle */
export function joinPieces(pieces: readonly Piece[], axis: "x" | "y", { gapPx = 0, alignment = 0.5 } = {}): Piece {
	const [along, across] = axis === "x" ? (["width", "height"] as const) : (["height", "width"] as const);
	const acrossPx = Math.max(0, ...pieces.map((piece) => piece[across]));
	let startPx = 0;
	const moved = pieces.map((piece) => {
		const offsetPx = (acrossPx - piece[across]) * alignment;
		const by = axis === "x" ? { x: startPx, y: offsetPx } : { x: offsetPx, y: startPx };
		startPx += piece[along] + gapPx;
		return movePiece(piece, by);
	});
	const alongPx = Math.max(0, startPx - gapPx);
	return {
		width: axis === "x" ? alongPx : acrossPx,
		height: axis === "x" ? acrossPx : alongPx,
		spots: moved.flatMap(({ spots }) => spots),
		frames: moved.flatMap(({ frames }) => frames),
	};
}

export function singlePiece(context: PieceContext, vertex: number, side: NameSide): Piece {
	const { name } = vertexOf(context.plan, vertex);
	return pieceOfSpots([createSpot(context, { vertex, x: 0, y: 0, radius: context.radius, name, side })]);
}

function memberNames({ plan, memberNames: form }: PieceContext, nodes: readonly number[]): readonly string[] {
	const names = nodes.map((node) => (form === "none" ? "" : vertexOf(plan, node).name));
	const prefix = form === "short" && names.length > 1 ? globOf(names).slice(0, -1) : "";
	// Only whole words are left out.
	const sharedLength = prefix.search(/(?<=[-_.]|^)[^-_.]*$/);
	return names.map((name) => name.slice(sharedLength));
}

/** An ellipse with the names above and below, because the column is narrow. */
function ringPiece(context: PieceContext, nodes: readonly number[]): Piece {
	const names = memberNames(context, nodes);
	const sizeRatio = Math.max(ringPitch.countMin, nodes.length) * (context.radius / 11);
	const spots = circlePoints(nodes.length, firstTurnAlone(nodes.length)).map(({ x, y }, index) =>
		createSpot(context, {
			vertex: required(nodes[index], "a member of a ring"),
			x: x * ringPitch.x * sizeRatio,
			y: y * ringPitch.y * sizeRatio,
			radius: context.radius,
			name: names[index] ?? "",
			side: y < 0 ? "above" : "below",
		}),
	);
	return pieceOfSpots(spots);
}

function framePiece(
	context: PieceContext,
	{ group, nodes, headNode }: Omit<FramePart, "kind">,
	widthPxMax: number,
): Piece {
	const { fontPx, memberRadius: radius } = context;
	const names = memberNames(context, nodes);
	const spotAt = (vertex: number, at: Point, name = ""): Spot =>
		createSpot(context, { vertex, ...at, radius, name, side: "below" });
	const measured = context.memberNames === "none" ? nodes.slice(0, 1) : nodes;
	const samples = measured.map((node, index) => pieceOfSpots([spotAt(node, { x: 0, y: 0 }, names[index])]));
	const nameGapPx = context.memberNames === "none" ? 0 : ringRoomPx;
	const pitchX = Math.max(...samples.map(({ width }) => width)) + nameGapPx;
	const pitchY = Math.max(...samples.map(({ height }) => height));
	const roomPx = widthPxMax - framePaddingPx * 2;
	const rowCount = Math.ceil(nodes.length / Math.max(1, Math.floor(roomPx / pitchX)));
	const columnCount = Math.ceil(nodes.length / rowCount);
	const headPx = headNode === undefined ? 0 : reachOf(radius) * 2;
	const title = shortenToFit(displayName(group.title), Math.max(titleWidthEmMin, (roomPx - headPx) / fontPx));
	const titleSize = { width: estimateWidth(title, fontPx), height: Math.max(headPx, fontPx * lineHeightRatio + 2) };
	const width = Math.max(columnCount * pitchX, titleSize.width + headPx) + framePaddingPx * 2;
	const top = framePaddingPx - 2;
	const grid = { x: (width - (columnCount - 1) * pitchX) / 2, y: top + titleSize.height + reachOf(radius) };
	const spots = nodes.map((node, index) => {
		const at = { x: grid.x + (index % columnCount) * pitchX, y: grid.y + Math.floor(index / columnCount) * pitchY };
		return spotAt(node, at, names[index]);
	});
	if (headNode !== undefined)
		spots.push(spotAt(headNode, { x: width - framePaddingPx - headPx / 2, y: top + titleSize.height / 2 }));
	const height = top * 2 + titleSize.height + rowCount * pitchY;
	const frame = {
		group,
		nodes: spots.map(({ vertex }) => vertex),
		box: { left: 0, top: 0, right: width, bottom: height },
		title: {
			text: title,
			box: { left: framePaddingPx, top, right: framePaddingPx + titleSize.width, bottom: top + titleSize.height },
		},
	};
	return { width, height, spots, frames: [frame] };
}

/** A large ring, or one whose nodes are too small for their links, becomes a frame. */
export const isFramed = ({ memberNames: form }: Density, part: Part): boolean =>
	part.kind === "frame" || (part.kind === "ring" && (part.nodes.length > ringSizeMax || form === "none"));

export function partPiece(
	context: PieceContext,
	part: Part,
	{ side, widthPxMax }: { readonly side: NameSide; readonly widthPxMax: number },
): Piece {
	if (part.kind === "single") return singlePiece(context, part.vertex, side);
	return isFramed(context, part) ? framePiece(context, part, widthPxMax) : ringPiece(context, part.nodes);
}
