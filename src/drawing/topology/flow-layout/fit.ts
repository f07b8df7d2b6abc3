/** Searches for the clearest composition of a lab that fits its canvas. Text never shrinks to make it fit. Pure. */

import { required } from "../../../shared/errors.ts";
import { centreOf, inflate, overlapArea, polylineCrosses, type Size, sizeOf } from "../../geometry/boxes.ts";
import { distance } from "../../geometry/points.ts";
import type { TopologyStyle } from "../item-sizes.ts";
import { mean } from "../topology-model.ts";
import { boxesOfItem } from "../wiring-layout/placement.ts";
import { type Attempt, attemptsFor, type FitRequest, styles } from "./attempts.ts";
import { type Block, findStructure, isClient, type Structure } from "./blocks.ts";
import { blockPiece, type Composition, composeTiers, positioner } from "./compose.ts";
import { findFreeSpot } from "./free-spot.ts";
import { centrePiece, joinPieces, type Piece, solidBoxes } from "./pieces.ts";
import { callsBetween } from "./ranks.ts";

export interface Fit {
	/** On the canvas. */
	readonly piece: Piece;
	/** The requested size, or a larger one if the lab does not fit. */
	readonly size: Size;
	readonly composition: Composition;
	readonly structure: Structure;
}

/** Leaves room for a wall. */
const marginPx = 14;
/** Its cost is in steps of `styles`. */
const smallText = { fontPx: 15, cost: 2.2 };
const asideGapPx = 14;
/** How strongly an aside is drawn to the nodes that it serves, relative to the corners. */
const partnerWeight = 0.7;
/** Nodes that cover more of the canvas leave the flows too little room, and so stay small. */
const crowding = { itemsMin: 8, ratioMax: 0.28, radiusMax: 22 };
const extraGrowth = { stepPx: 128, stepPxMin: 4 };
/** The lab's positions are given up if they need a canvas that is more than this many times as wide. */
const positionGrowths = [1.15, 1.3, 1.6, 2];
/** So many nodes in one row or column wrap as a tier, rather than make the whole drawing smaller. */
const longLineMin = 10;

const roomIn = ({ width, height }: Size): Size => ({ width: width - marginPx * 2, height: height - marginPx * 2 });

/** Puts an aside near a corner and the nodes that it serves, clear of the lines between the other blocks. */
function withAside(piece: Piece, aside: Block, { structure, composition }: Attempt, size: Size): Piece | undefined {
	const own = blockPiece(aside, "below", undefined, composition);
	const parts = piece.items.map(({ vertices }) => ({ nodes: vertices }));
	const lines = callsBetween(parts, structure.connections).map((ends) =>
		ends.map((end) => required(piece.items[end], "an item")),
	);
	const partners = piece.items.filter((item) =>
		composition.areJoined(aside, { kind: "item", item, nodes: item.vertices, position: undefined }),
	);
	const clients = partners.filter(isClient);
	// Clients come first, so they prefer the left.
	const leftCostPx = own.items.some(isClient) ? -size.width : asideGapPx;
	const spot = findFreeSpot({
		size: sizeOf(own.box),
		within: inflate({ left: 0, top: 0, right: size.width, bottom: size.height }, -marginPx),
		taken: solidBoxes(piece).map((box) => inflate(box, asideGapPx)),
		costOf: ({ x, y }) =>
			Math.min(x + leftCostPx, size.width - x) +
			Math.min(y, size.height - y + 2) +
			mean((clients.length > 0 ? clients : partners).map((partner) => distance(partner, { x, y }))) * partnerWeight,
		accepts: (box) => !lines.some((line) => polylineCrosses(line, inflate(box, asideGapPx))),
	});

	return spot && joinPieces([piece, centrePiece(own, spot)]);
}

function isCrowded({ items }: Piece, { width, height }: Size): boolean {
	if (items.length < crowding.itemsMin) return false;
	const boxes = items.filter(({ kind }) => kind === "node").flatMap(boxesOfItem);
	return boxes.reduce((sum, box) => sum + overlapArea(box, box), 0) > width * height * crowding.ratioMax;
}

/** @returns undefined if the attempt does not fit */
function place(attempt: Attempt, size: Size): Fit | undefined {
	const { structure, composition } = attempt;
	const { tiers, asides, followsPositions } = structure;
	const room = roomIn(size);
	const main = followsPositions ? positioner(tiers.flat(), composition)(room) : composeTiers(tiers, composition, room);
	if (main === undefined) return undefined;
	const { width, height } = sizeOf(main.box);
	if (width > room.width + 0.01 || height > room.height + 0.01) return undefined;
	if (composition.style.radius > crowding.radiusMax && isCrowded(main, size)) return undefined;
	// If the corners of a centred drawing are too small for its asides, it moves down.
	const sparePx = (room.height - height) / 2;
	for (const shiftPx of sparePx > asideGapPx ? [0, sparePx] : [0]) {
		let piece: Piece | undefined = centrePiece(main, { x: size.width / 2, y: size.height / 2 + shiftPx });
		for (const aside of asides) piece = piece && withAside(piece, aside, attempt, size);
		if (piece !== undefined) return { piece, size, composition, structure };
	}
	return undefined;
}

const varied = (attempt: Attempt, values: Partial<Composition>): Attempt => ({
	...attempt,
	composition: { ...attempt.composition, ...values },
});

type Growth = (composition: Composition, px: number) => Partial<Composition>;

const growths: readonly Growth[] = [
	({ extraPx }, px) => ({ extraPx: extraPx + px }),
	({ ringExtraPx: { x, y } }, px) => ({ ringExtraPx: { x: x + px, y } }),
	({ ringExtraPx: { x, y } }, px) => ({ ringExtraPx: { x, y: y + px } }),
];

/** Gives the spare room to rings and frames. */
function spreadOut(given: Fit): Fit {
	const hasRing = given.piece.items.some(({ isInRing }) => isInRing);
	let fit = given;
	for (const grow of hasRing ? growths : growths.slice(0, 1))
		for (let { stepPx } = extraGrowth; stepPx >= extraGrowth.stepPxMin; stepPx /= 2)
			fit = place(varied({ ...fit, cost: 0 }, grow(fit.composition, stepPx)), fit.size) ?? fit;
	return fit;
}

function search(attempts: readonly Attempt[], size: Size, radiusMax = Number.POSITIVE_INFINITY): Fit | undefined {
	let best: { readonly fit: Fit; readonly cost: number } | undefined;
	/** From the smallest style that would be an improvement, up to the first that does not fit, which it returns. */
	const enlarge = (given: Attempt, fontPxMax: number): TopologyStyle | undefined => {
		for (const [step, style] of [...styles.entries()].reverse()) {
			if (style.radius > radiusMax) break;
			if (best !== undefined && given.cost + step >= best.cost) continue;
			const attempt = varied(given, { style: { ...style, fontPx: Math.min(style.fontPx, fontPxMax) } });
			const fit = place(attempt, size);
			if (fit === undefined) return style;
			best = { fit, cost: given.cost + step };
		}
		return undefined;
	};
	for (const given of attempts) {
		if (best !== undefined && given.cost >= best.cost) break;
		const tooLarge = enlarge(given, Number.POSITIVE_INFINITY);
		// Where the labels set the limit, the symbols can still grow.
		if (tooLarge !== undefined && tooLarge.fontPx > smallText.fontPx)
			enlarge({ ...given, cost: given.cost + smallText.cost }, smallText.fontPx);
	}
	return best && spreadOut(best.fit);
}

/** The clearest attempt that fits in this style, or else in the largest smaller one. */
function searchInStyle(attempts: readonly Attempt[], size: Size, largest: TopologyStyle): Fit | undefined {
	const smaller = styles
		.filter(({ radius }) => radius < largest.radius)
		.map((style) => ({ ...style, fontPx: Math.min(style.fontPx, largest.fontPx) }));
	for (const style of [largest, ...smaller])
		for (const attempt of attempts) {
			const fit = place(varied(attempt, { style }), size);
			if (fit !== undefined) return spreadOut(fit);
		}
	return undefined;
}

/** In steps of `styles`, for each further canvas that the drawing needs. */
const oversizeCost = 30;
/** Tokens cannot be read in a drawing that is scaled down by more than this, so bars are better. */
const tokenGrowthMax = 1.4;

/** The attempt that exceeds the canvas least, on a canvas that is large enough. */
function oversized(attempts: readonly Attempt[], canvas: Size): Fit {
	const measured = attempts
		.filter(({ structure }) => structure.asides.length === 0)
		.map(({ structure, composition, cost }) => {
			const piece = composeTiers(structure.tiers, composition, roomIn(canvas));
			const needed = sizeOf(inflate(piece.box, marginPx));
			const size = { width: Math.max(canvas.width, needed.width), height: Math.max(canvas.height, needed.height) };
			const growth = Math.max(size.width / canvas.width, size.height / canvas.height);
			return { piece, size, composition, structure, growth, cost: cost + growth * oversizeCost };
		});
	const legible = measured.filter(
		({ growth, composition }) => growth <= tokenGrowthMax || composition.shelfForm === "bar",
	);
	const hasBars = legible.some(({ composition }) => composition.shelfForm === "bar");
	const { piece, size, composition, structure } = (hasBars ? legible : measured).reduce((a, b) =>
		a.cost <= b.cost ? a : b,
	);
	const centre = centreOf({ left: 0, top: 0, right: size.width, bottom: size.height });
	return { piece: centrePiece(piece, centre), size, composition, structure };
}

function hasLongLine({ model }: FitRequest): boolean {
	const positions = model.items.flatMap(({ hint }) => hint ?? []);
	const lines = (["x", "y"] as const).flatMap((axis) => [...Map.groupBy(positions, (at) => at[axis]).values()]);
	return lines.some(({ length }) => length >= longLineMin);
}

/** A lab's `drawing` hints come first, and then its positions. */
export function fitToCanvas(request: FitRequest): Fit {
	const { model, outline, size, radiusMax, manner } = request;
	const searchOn = (attempts: readonly Attempt[], canvas: Size): Fit | undefined =>
		manner === undefined ? search(attempts, canvas, radiusMax) : searchInStyle(attempts, canvas, manner.style);
	const hasPositions = outline.tiers === undefined && model.items.some(({ hint }) => hint !== undefined);
	if (hasPositions && manner?.followsPositions !== false) {
		const attempts = attemptsFor(findStructure(request, true), request);
		for (const growth of hasLongLine(request) ? [1] : [1, ...positionGrowths]) {
			const fit = searchOn(attempts, { width: size.width * growth, height: size.height * growth });
			if (fit !== undefined) return fit;
		}
	}
	const attempts = attemptsFor(findStructure(request, false), request);
	return searchOn(attempts, size) ?? oversized(attempts, size);
}
