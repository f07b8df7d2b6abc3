/**
 * The layout of the small cluster in the side column. Text keeps its size: a lab that does not fit loses names, and
 * then its nodes become tiles. Pure.
 */

import { required } from "../../../shared/errors.ts";
import { overlapArea, type Size } from "../../geometry/boxes.ts";
import { legibleFontPxMin } from "../item-sizes.ts";
import { listParts, type Part, type PartSource, type Parts } from "./small-parts.ts";
import {
	boxesOfSpot,
	type Density,
	isFramed,
	joinPieces,
	movePiece,
	type Piece,
	type PieceContext,
	partPiece,
	singlePiece,
} from "./small-pieces.ts";

/** As wide as requested. It is higher only if not even tiles fit. */
export interface SmallLayout extends Piece {
	readonly fontPx: number;
}

/** Stays free for the heading, at the upper left. */
const smallHeadingSize: Size = { width: 200, height: 28 };

const plain = { fontPx: 13, radius: 11, memberRadius: 11 };
const tight = { fontPx: legibleFontPxMin, radius: 9, memberRadius: 9 };
/** From the most legible. */
const densities: readonly Density[] = [
	{ ...plain, memberNames: "full" },
	{ ...plain, fontPx: 12, radius: 10, memberRadius: 10, memberNames: "full" },
	{ ...tight, memberNames: "full" },
	{ ...tight, memberNames: "short" },
	{ ...tight, memberRadius: 8, memberNames: "none" },
	...[6, 4.5, 3.5, 2.5].map((memberRadius): Density => ({ ...tight, radius: 8, memberRadius, memberNames: "none" })),
];
const gapPx = 5;
/** Between tiers, for the links. */
const tierGap = { xPxMin: 10, xPxMax: 56, yPx: 12 };
const framesPerRowMax = 6;
const stackedTiersMax = 3;
/** More nodes cannot have names, so that is not tried. */
const namedSpotsMax = 100;

/** Fills rows of about equal length. */
function wrap(pieces: readonly Piece[], widthPx: number): Piece {
	const rowsOf = (length: number): readonly Piece[] =>
		Array.from({ length: Math.ceil(pieces.length / length) }, (_, row) =>
			joinPieces(pieces.slice(row * length, (row + 1) * length), "x", { gapPx }),
		);
	const narrowestPx = Math.min(...pieces.map(({ width }) => width));
	let length = Math.max(1, Math.min(pieces.length, Math.floor((widthPx + gapPx) / (narrowestPx + gapPx))));
	while (length > 1 && rowsOf(length).some(({ width }) => width > widthPx)) length--;
	return joinPieces(rowsOf(length), "y", { gapPx });
}

/** Tries several widths of the frames, and takes the lowest result. */
function rowPiece(context: PieceContext, parts: readonly Part[], widthPx: number): Piece {
	const shareCount = parts.some((part) => isFramed(context, part)) ? Math.min(framesPerRowMax, parts.length) : 1;
	const candidates = Array.from({ length: shareCount }, (_, index) => {
		const widthPxMax = (widthPx - index * gapPx) / (index + 1);
		return wrap(
			parts.map((part) => partPiece(context, part, { side: "below", widthPxMax })),
			widthPx,
		);
	});
	return candidates.reduce((lowest, piece) => (piece.height < lowest.height ? piece : lowest));
}

function inRows(context: PieceContext, { tiers }: Parts, widthPx: number): Piece {
	const rows = tiers.map((tier) => rowPiece(context, tier, widthPx));
	return joinPieces(rows, "y", { gapPx: tierGap.yPx });
}

/** For a long chain: several tiers share a row, and every other row runs backwards. */
function inSerpentine(context: PieceContext, { tiers }: Parts, widthPx: number): Piece {
	const length = Math.ceil(tiers.length / stackedTiersMax);
	const rows = Array.from({ length: Math.ceil(tiers.length / length) }, (_, row) => {
		const parts = tiers.slice(row * length, (row + 1) * length).flat();
		return rowPiece(context, row % 2 === 0 ? parts : parts.toReversed(), widthPx);
	});
	return joinPieces(rows, "y", { gapPx: tierGap.yPx });
}

/** From left to right, like the full drawing. The last tier has its names at its right. */
function inColumns(context: PieceContext, { tiers }: Parts, widthPx: number): Piece {
	const looseWidthOf = (tier: readonly Part[]): number =>
		tier.some((part) => isFramed(context, part)) ? 0 : columnOf(tier, widthPx).width;
	const columnOf = (tier: readonly Part[], widthPxMax: number): Piece => {
		const isFan = tier === tiers.at(-1) && tier.length > 1 && tier.every(({ kind }) => kind === "single");
		const pieces = tier.map((part) => partPiece(context, part, { side: isFan ? "right" : "below", widthPxMax }));
		return joinPieces(pieces, "y", isFan ? { alignment: 0 } : { gapPx });
	};
	const looseWidthsPx = tiers.map(looseWidthOf);
	const freePx = looseWidthsPx.reduce((room, px) => room - px - tierGap.xPxMin, widthPx + tierGap.xPxMin);
	const framePx = freePx / Math.max(1, looseWidthsPx.filter((px) => px === 0).length);
	const columns = tiers.map((tier) => columnOf(tier, framePx));
	const sparePx = (widthPx - joinPieces(columns, "x").width) / Math.max(1, tiers.length - 1);
	return joinPieces(columns, "x", { gapPx: Math.max(tierGap.xPxMin, Math.min(tierGap.xPxMax, Math.floor(sparePx))) });
}

/** Only the names of a ring can collide, and no frame has a ring. */
function hasOverlaps({ spots, frames }: Piece): boolean {
	const framed = new Set(frames.flatMap(({ nodes }) => nodes));
	const boxes = spots.filter(({ vertex }) => !framed.has(vertex)).flatMap(boxesOfSpot);
	return boxes.some((box, index) => boxes.slice(0, index).some((other) => overlapArea(box, other) > 1));
}

function compose(
	context: PieceContext,
	parts: Parts,
	{ body, widthPx }: { body: Piece; widthPx: number },
): SmallLayout {
	const laptop = parts.laptop === undefined ? [] : [singlePiece(context, parts.laptop, "left")];
	const corner = laptop.filter(({ width }) => width + smallHeadingSize.width <= widthPx);
	const asides = parts.asides.length === 0 ? [] : [rowPiece(context, parts.asides, widthPx)];
	const all = joinPieces([...laptop.slice(corner.length), body, ...asides], "y", { gapPx });
	const placed = [
		movePiece(all, { x: (widthPx - all.width) / 2, y: smallHeadingSize.height + 2 }),
		...corner.map((piece) => movePiece(piece, { x: widthPx - piece.width, y: 0 })),
	];
	return {
		width: Math.max(widthPx, all.width),
		height: smallHeadingSize.height + 2 + all.height,
		fontPx: context.fontPx,
		spots: placed.flatMap(({ spots }) => spots).sort((a, b) => a.vertex - b.vertex),
		frames: placed.flatMap(({ frames }) => frames),
	};
}

/** @param size its height is the most that the cluster should take */
export function layOutSmallCluster(source: PartSource, { width: widthPx, height }: Size): SmallLayout {
	const all = listParts(source);
	const parts = { ...all, tiers: all.tiers.filter(({ length }) => length > 0) };
	const { tiers, asides } = parts;
	const arrangements = [{ parts, arrange: tiers.length > 1 ? inColumns : inRows }];
	if (tiers.length > 1) arrangements.push({ parts, arrange: inRows });
	if (tiers.length > stackedTiersMax + 1) arrangements.push({ parts, arrange: inSerpentine });
	if (asides.length > 0) {
		const joined = [...tiers.slice(0, -1), [...(tiers.at(-1) ?? []), ...asides]];
		arrangements.push({ parts: { ...parts, tiers: joined, asides: [] }, arrange: inRows });
	}
	const tried: { readonly layout: SmallLayout; readonly isClear: boolean }[] = [];
	const hasNames = source.plan.nodes.length - source.hidden.size <= namedSpotsMax;
	for (const density of densities.filter(({ memberNames }) => hasNames || memberNames === "none"))
		for (const { parts: own, arrange } of arrangements) {
			const context = { ...density, plan: source.plan };
			const layout = compose(context, own, { body: arrange(context, own, widthPx), widthPx });
			const isClear = layout.width <= widthPx && !hasOverlaps(layout);
			if (isClear && layout.height <= height) return layout;
			tried.push({ layout, isClear });
		}
	tried.sort((a, b) => Number(b.isClear) - Number(a.isClear) || a.layout.height - b.layout.height);
	return required(tried[0], "a layout").layout;
}
