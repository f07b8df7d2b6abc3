/** Puts the blocks of a lab together in one given way, in tiers or at the lab's positions. Pure. */

import { required } from "../../../shared/errors.ts";
import type { Calls } from "../../../shared/view/outline.ts";
import { type Box, boxAround, centreOf, inflate, type Size, sizeOf } from "../../geometry/boxes.ts";
import { distance, type Point } from "../../geometry/points.ts";
import { estimateWidth } from "../../text/fonts.ts";
import type { Frame } from "../flow-view.ts";
import { displayName, type LabelSide, labelSides, lineHeight, notePx, type TopologyStyle } from "../item-sizes.ts";
import { centroid } from "../topology-model.ts";
import { type Block, canSplit, isLongFan, isTileBlock, type Tiers } from "./blocks.ts";
import { type CardContext, itemPiece, type LabelForm } from "./cards.ts";
import {
	type Axis,
	areApart,
	axes,
	centrePiece,
	joinPieces,
	lineUp,
	movePiece,
	nudgeApart,
	type Piece,
	pointOn,
	scatter,
	splitEvenly,
	withLead,
} from "./pieces.ts";
import { ringPiece } from "./ring-piece.ts";
import {
	freePaddingPx,
	groupShelfRooms,
	neighbourGapPx,
	type ShelfContext,
	shelfRoom,
	stackShelves,
	stackSize,
} from "./shelf-rooms.ts";

/** How the nodes of a frame with one tier are set. */
export interface MemberForm {
	readonly shape: "row" | "column" | "grid";
	readonly side: LabelSide;
	readonly labels: LabelForm;
}

export interface Composition extends CardContext {
	/** The direction from the clients to the data. */
	readonly axis: Axis;
	readonly members: MemberForm;
	/** Blocks that overlap at the lab's positions may move a little. */
	readonly mayNudge?: boolean;
	/** Keeps a long fan in one column, with small symbols and flat labels. */
	readonly flattensFans?: boolean;
	/** Longer tiers are split. */
	readonly tierLengthMax: number;
	/** Spare room that rings, and the tiers inside frames, may take. */
	readonly extraPx: number;
	/** Spare room on one axis only, which makes a ring an oval. */
	readonly ringExtraPx: Point;
	/** For a block in a frame: the directions of the blocks outside that it is joined to. */
	outwardsFrom?(block: Block): readonly Point[];
	areJoined(a: Block, b: Block): boolean;
}

/** Stories draw their arrows between the tiers. */
const tierGap = { pxMin: 100, radiusRatio: 4.6, pxMax: { x: 280, y: 190 }, boxRatio: 0.3, fanBoxRatio: 0.6 };
const innerGap = { ratio: 0.7, extraPxMax: 90, siblingExtraRatio: 0.5 };
/** Leaves room for a wall. */
const siblingGap = { boxPx: 4, corePx: 16, joinedPx: 56, pxMax: 190, framesPxMax: 44 };
const frame = { paddingPx: 8, headingGapPx: 8, besideTitleEm: 3.8, iconEm: 1.3, symbolRatio: 0.8, ringRatio: 1.45 };
/** Its symbols share this much of the canvas's height. */
const flatFan = { heightRatio: 0.93, corePx: 7, symbolRatioMax: 0.85 };
/** In front of a long fan, so that its outer lines need not turn steeply. */
const fanLeadPx = 56;
/** Keeps a label's bar away from the symbol in the next column. */
const gridColumnGapPx = 18;
const hubLinesMin = 4;
const scatterGaps = { boxPx: 6, corePx: 22 };
const scatterGrowth = { startPx: 80, ratio: 1.15, pxMax: 3_000, aspectRatio: 1.8 };

const tierGapPx = ({ radius }: TopologyStyle): number => Math.min(tierGap.pxMin, radius * tierGap.radiusRatio);

/** Answers whether a line may join two blocks. */
export function joinTester(connections: readonly Calls[]): Composition["areJoined"] {
	const neighbours = new Map<Block, ReadonlySet<number>>();
	const neighboursOf = (block: Block): ReadonlySet<number> => {
		const own = new Set(block.nodes);
		const isOwn = (node: number): boolean => own.has(node);
		return new Set(
			connections.flatMap(({ from, to }) => [from.some(isOwn) ? to : [], to.some(isOwn) ? from : []].flat()),
		);
	};
	return (a, b) => {
		const reached = neighbours.get(a) ?? neighboursOf(a);
		neighbours.set(a, reached);
		return a !== b && b.nodes.some((node) => reached.has(node));
	};
}

export function frameAround(
	content: Box,
	{ group, nodes }: Pick<Frame, "group" | "nodes">,
	context: ShelfContext,
): Pick<Frame, "box" | "heading" | "shelves"> {
	const { style } = context;
	const titlePx =
		estimateWidth(displayName(group.title), style.fontPx) +
		notePx(style) * (frame.besideTitleEm + (group.isFolded ? frame.iconEm : 0));
	const widthPx = Math.max(titlePx, sizeOf(content).width);
	const rooms = groupShelfRooms(nodes, context, widthPx);
	const stack = stackSize(rooms);
	const halfPx = Math.max(widthPx, stack.width) / 2;
	const { x } = centreOf(content);
	const bottom = content.top - frame.headingGapPx;
	const heading = { left: x - halfPx, right: x + halfPx, top: bottom - lineHeight(style), bottom };
	const box = inflate({ ...heading, bottom: content.bottom + stack.height }, frame.paddingPx);
	return { heading, box, shelves: stackShelves(rooms, { ...heading, top: content.bottom }, 0) };
}

function memberGrid(blocks: readonly Block[], composition: Composition): Piece {
	const { shape, side, labels } = composition.members;
	const pieces = blocks.map((block) =>
		blockPiece(block, side, undefined, { ...composition, labels, hasQueues: false }),
	);
	const cell = sizeOf(joinPieces(pieces).box);
	const squareColumns = Math.max(1, Math.round(Math.sqrt((pieces.length * cell.height) / cell.width)));
	const columns = { row: pieces.length, column: 1, grid: squareColumns }[shape];
	const gapPx =
		siblingGap[
			blocks.some((block) => composition.areJoined(required(blocks[0], "a block"), block)) ? "corePx" : "boxPx"
		];
	const symbolPx = composition.style.radius * composition.symbolRatio * 2;
	const pitch = {
		x: cell.width + (side === "right" ? gridColumnGapPx : gapPx),
		y: Math.max(cell.height + gapPx * 2, symbolPx * frame.ringRatio),
	};
	return joinPieces(
		pieces.map((piece, index) =>
			movePiece(piece, { x: (index % columns) * pitch.x, y: Math.floor(index / columns) * pitch.y }),
		),
	);
}

type FrameBlock = Extract<Block, { kind: "frame" }>;

function frameContent({ tiers, position }: FrameBlock, outer: Composition): Piece {
	const composition = {
		...outer,
		crowd: undefined,
		mayNudge: false,
		// The frame has the shelves of its groups.
		shelves: outer.shelves.filter(({ owner }) => owner === "node"),
		symbolRatio: tiers.length === 1 ? frame.symbolRatio : 1,
	};
	if (position !== undefined) {
		const { startPx, ratio, pxMax, aspectRatio } = scatterGrowth;
		const place = positioner(tiers.flat(), composition);
		for (let height = startPx; height < pxMax; height *= ratio) {
			const content = place({ width: height * aspectRatio, height });
			if (content === undefined) continue;
			const extraPx = tiers.length === 1 ? 0 : Math.min(innerGap.extraPxMax, composition.extraPx);
			return place({ width: height * aspectRatio + extraPx * (tiers.length - 1), height }) ?? content;
		}
	}
	if (tiers.length === 1) return memberGrid(tiers.flat(), composition);
	return composeTiers(tiers, { ...composition, axis: "x" }, undefined);
}

function framePiece(block: FrameBlock, composition: Composition): Piece {
	const { group, nodes, tiers } = block;
	const content = frameContent(block, composition);
	const { box, heading, shelves } = frameAround(content.box, block, composition);
	const isOneTier = tiers.length === 1 && (group.isFolded || tiers.flat().every(({ kind }) => kind === "item"));
	return centrePiece({
		items: content.items,
		freeShelves: [],
		frames: [{ group, nodes, box, heading, shelves, isOneTier }],
		box,
		core: box,
	});
}

/** Blocks live for one layout, in which thousands of attempts share a few forms of each frame. */
const gridFrames = new WeakMap<Block, Map<string, Piece>>();

function cachedFramePiece(block: FrameBlock, composition: Composition): Piece {
	const { tiers, position } = block;
	const isGrid = position === undefined && tiers.length === 1 && tiers[0]?.every(({ kind }) => kind === "item");
	if (!isGrid) return framePiece(block, composition);
	const { style, members, shelfForm, gaugeScale } = composition;
	const key = [style.radius, style.fontPx, members.shape, members.side, members.labels, shelfForm, gaugeScale].join();
	const pieces = gridFrames.get(block) ?? new Map<string, Piece>();
	const piece = pieces.get(key) ?? framePiece(block, composition);
	gridFrames.set(block, pieces.set(key, piece));
	return piece;
}

/** @param facing the direction of the blocks that it is joined to */
export function blockPiece(block: Block, side: LabelSide, facing: Point | undefined, composition: Composition): Piece {
	switch (block.kind) {
		case "item":
			return itemPiece(block.item, side, composition);
		case "ring":
			return ringPiece(
				block.items,
				{ facing, extraPx: composition.extraPx, ovalPx: composition.ringExtraPx },
				composition,
			);
		case "shelves": {
			const rooms = block.places.map((place) => shelfRoom(place, composition));
			const inner = boxAround({ x: 0, y: 0 }, stackSize(rooms));
			const box = inflate(inner, freePaddingPx);
			return { items: [], frames: [], freeShelves: stackShelves(rooms, inner, 0), box, core: box };
		}
		case "frame":
			return cachedFramePiece(block, composition);
	}
}

/** A label is in the way of a line whose direction has a larger cosine with its side. */
const blockingCosine = 0.62;

/** The first of the sides on which no line leaves, or else that with the fewest lines. */
function freeSide(sides: readonly LabelSide[], directions: readonly Point[]): LabelSide {
	const lineCounts = sides.map((side) => {
		const { x, y } = labelSides[side];
		return directions.filter((to) => to.x * x + to.y * y > blockingCosine * distance(to, { x: 0, y: 0 })).length;
	});
	return required(sides[lineCounts.indexOf(Math.min(...lineCounts))], "a side");
}

const isFlatFan = (tier: readonly Block[], { flattensFans, axis }: Composition): boolean =>
	flattensFans === true && axis === "x" && isLongFan(tier);

function tierPieces(tiers: Tiers, index: number, given: Composition): readonly Piece[] {
	const tier = required(tiers[index], "a tier");
	const symbolPx = (given.canvas.height * flatFan.heightRatio) / tier.length - flatFan.corePx;
	const symbolRatio = Math.min(flatFan.symbolRatioMax, symbolPx / 2 / given.style.radius);
	const composition: Composition = isFlatFan(tier, given) ? { ...given, labels: "flat", symbolRatio } : given;
	const { axis, areJoined, isLow } = composition;
	const preferredSides = (block: Block): readonly LabelSide[] => {
		if (axis === "y") return tier.length === 1 ? ["right", "left"] : ["below", "above", "right", "left"];
		const isLast = index === tiers.length - 1 && !composition.outwardsFrom?.(block).length;
		if (tier.length === 2 && index > 0 && !isLast) return block === tier[0] ? ["above"] : ["below"];
		const isTall = composition.shelves.some(({ nodes }) => nodes[0] === block.nodes[0]);
		const prefersSide = tier.length > 1 || (isLow && isTall);
		if (prefersSide && isLast) return ["right", "below", "above"];
		return isLow && prefersSide && index === 0 ? ["left"] : ["below", "above", "left", "right"];
	};
	return tier.map((block, place) => {
		const directionsFrom = (own: Block): readonly Point[] =>
			tiers.flatMap((others, otherIndex) =>
				others.flatMap((other, otherPlace) => {
					if (other === block || !areJoined(own, other)) return [];
					return otherIndex === index ? pointOn(axis, 0, otherPlace - place) : pointOn(axis, otherIndex - index);
				}),
			);
		const side = freeSide(preferredSides(block), [
			...directionsFrom(block),
			...(composition.outwardsFrom?.(block) ?? []),
		]);
		const facing = tiers.length === 1 ? undefined : pointOn(axis, index === 0 ? 1 : -1);
		// A fan of flows has to get past the label.
		const isHub =
			axis === "x" && block.kind === "item" && labelSides[side].x === 0 && directionsFrom(block).length >= hubLinesMin;
		const labels = isHub && composition.labels !== "brief" ? "wrapped" : composition.labels;
		return blockPiece(block, side, facing, { ...composition, labels, outwardsFrom: directionsFrom });
	});
}

const hasOpenShelf = ({ frames, items }: Piece): boolean =>
	frames.length === 0 && items.some(({ shelves }) => shelves?.some(({ isBar }) => !isBar));

/** @param room to spread out in; undefined packs the tiers, as in a frame */
export function composeTiers(given: Tiers, composition: Composition, room: Size | undefined): Piece {
	const { axis, style, areJoined, tierLengthMax } = composition;
	const { across } = axes[axis];
	const { start, end, length } = axes[across];
	const tiers = given.flatMap((tier) =>
		splitEvenly(tier, tier.length > tierLengthMax && canSplit(tier) ? Math.ceil(tier.length / tierLengthMax) : 1),
	);
	const extraPx = room === undefined ? Math.min(innerGap.extraPxMax, composition.extraPx) : 0;
	const lines = tiers.map((tier, index) => {
		const hasFrames = tier.every(({ kind }) => kind === "frame");
		const isJoined = tier.some((block) => tier.some((other) => areJoined(block, other)));
		const plainPx = isFlatFan(tier, composition) ? flatFan.corePx : siblingGap.corePx;
		const corePx = isJoined && !hasFrames ? siblingGap.joinedPx : plainPx;
		const stretch = room && {
			corePxMax: hasFrames ? siblingGap.framesPxMax : siblingGap.pxMax,
			lengthPx: room[length],
		};
		const pieces = tierPieces(tiers, index, composition);
		const hasShelvesInRow = across === "x" && pieces.filter(hasOpenShelf).length > 1;
		const spacing = {
			boxPx: hasShelvesInRow ? neighbourGapPx : siblingGap.boxPx,
			corePx: corePx + extraPx * innerGap.siblingExtraRatio,
			...(stretch && { stretch }),
		};
		// A fan stays symmetric, because no line leads to its tile.
		const line = lineUp(
			pieces,
			across,
			spacing,
			Math.max(
				0,
				tier.findLastIndex((block) => !isTileBlock(block)),
			),
		);
		return axis === "x" && index > 0 && isLongFan(tier) ? withLead(line, fanLeadPx) : line;
	});
	// The tiers share a middle line, unless that would push one of them out of the room.
	const longest = lines.toSorted((a, b) => sizeOf(b.box)[length] - sizeOf(a.box)[length])[0];
	const aligned = lines.map((line) => {
		if (room === undefined || longest === undefined) return line;
		const middle = centreOf(longest.box)[across];
		const halfPx = Math.max(room[length], sizeOf(longest.box)[length]) / 2;
		const shiftPx = Math.max(0, middle - halfPx - line.box[start]) + Math.min(0, middle + halfPx - line.box[end]);
		return shiftPx === 0 ? line : movePiece(line, pointOn(across, shiftPx));
	});
	const boxPx =
		tierGapPx(style) *
		(axis === "x" && tiers.some(({ length }) => length >= hubLinesMin) ? tierGap.fanBoxRatio : tierGap.boxRatio);
	if (room === undefined) return lineUp(aligned, axis, { boxPx, corePx: tierGapPx(style) * innerGap.ratio + extraPx });
	const stretch = { corePxMax: tierGap.pxMax[axis], lengthPx: room[axes[axis].length] };
	// Flows go on inside a frame with several tiers, and need less room outside it.
	const areFramesOpen = tiers.every((tier) => tier.some((block) => block.kind === "frame" && block.tiers.length > 1));
	return lineUp(aligned, axis, { boxPx, corePx: areFramesOpen ? boxPx : tierGapPx(style), stretch });
}

/** @returns a function that puts the blocks at their positions in a room; it gives undefined if they overlap there */
export function positioner(blocks: readonly Block[], composition: Composition): (room: Size) => Piece | undefined {
	const positions = blocks.map(({ position }) => required(position, "the position of a block"));
	const rightmost = Math.max(...positions.map(({ x }) => x));
	const hasRightColumn = positions.filter(({ x }) => x === rightmost).length > 1;
	const pieces = blocks.map((block, index) => {
		const { x, y } = required(positions[index], "a position");
		const directions = positions
			.filter((_, other) => composition.areJoined(block, required(blocks[other], "a block")))
			.map((other) => ({ x: other.x - x, y: other.y - y }));
		const isBeside = composition.isLow || (hasRightColumn && x === rightmost);
		const side = freeSide(isBeside ? ["right", "left", "below"] : ["below", "above", "right", "left"], directions);
		return blockPiece(block, side, directions.length === 0 ? undefined : centroid(directions), composition);
	});
	return (room) => {
		const exact = scatter(pieces, positions, room);
		const placed = composition.mayNudge ? nudgeApart(exact, room, scatterGaps.corePx + scatterGaps.boxPx) : exact;
		return areApart(placed, scatterGaps) ? joinPieces(placed) : undefined;
	};
}
