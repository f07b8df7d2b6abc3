/** Searches for the clearest composition of a lab that fits its canvas. Text never shrinks to make it fit. Pure. */

import type { LabOutline } from "../../../../shared/view/outline.ts";
import { centreOf, inflate, overlapArea, type Size, segmentCrosses, sizeOf } from "../../boxes.ts";
import { distance, type Point } from "../../message-path.ts";
import { shapeForRole } from "../../node-state.ts";
import type { TopologyStyle } from "../item-sizes.ts";
import { boxesOfItem } from "../placement.ts";
import { mean, type TopologyPlan } from "../topology-model.ts";
import { type Block, type BlockSource, canSplit, findStructure, isClient, type Structure } from "./blocks.ts";
import { blockPiece, type Composition, composeTiers, joinTester, positioner } from "./compose.ts";
import { findFreeSpot } from "./free-spot.ts";
import { type Axis, centrePiece, joinPieces, type Piece, solidBoxes } from "./pieces.ts";
import { callsBetween } from "./ranks.ts";

export interface Fit {
	/** On the canvas. */
	readonly piece: Piece;
	/** The requested size, or a larger one if the lab does not fit. */
	readonly size: Size;
	readonly composition: Composition;
	readonly structure: Structure;
}

export interface FitRequest extends BlockSource {
	readonly plan: TopologyPlan;
	readonly size: Size;
}

const styles: readonly TopologyStyle[] = [
	{ radius: 34, fontPx: 18 },
	{ radius: 30, fontPx: 17 },
	{ radius: 26, fontPx: 16 },
	{ radius: 22, fontPx: 15 },
	{ radius: 18, fontPx: 14 },
	{ radius: 14, fontPx: 13.5 },
].map((style) => ({ ...style, fontPxMin: 13 }));

/** Leaves room for a wall. */
const marginPx = 14;
const smallFontPx = 15;
const asideGapPx = 14;
/** How strongly an aside is drawn to the nodes that it serves, relative to the corners. */
const partnerWeight = 0.7;
/** Nodes that cover more of the canvas leave the flows too little room, and so stay small. */
const crowding = { itemsMin: 8, ratioMax: 0.28, radiusMax: 22 };
const crowdRateMin = 10;
const extraGrowth = { stepPx: 128, stepPxMin: 4 };
/** The lab's positions are given up if they need a canvas that is more than this many times as wide. */
const positionGrowths = [1.15, 1.3, 1.6, 2];

/** One way to set a part of the composition. Its cost is in steps of `styles`. */
type Choice = readonly [cost: number, values: Partial<Composition>];

const labelChoices: readonly Choice[] = [
	[0, { labels: "roomy" }],
	[0.1, { labels: "wide" }],
	[0.7, { labels: "wrapped" }],
	[9, { labels: "brief" }],
];
const gaugeChoices: readonly Choice[] = [
	[0, { gaugeScale: 1 }],
	[1.2, { gaugeScale: 0.75 }],
	[5.5, { gaugeScale: 0 }],
];
const memberChoices: readonly Choice[] = [
	[0, { members: { shape: "row", side: "below", labels: "wrapped" } }],
	[0.2, { members: { shape: "column", side: "right", labels: "wide" } }],
	[0.5, { members: { shape: "column", side: "right", labels: "wrapped" } }],
	[0.6, { members: { shape: "grid", side: "right", labels: "wide" } }],
	[1, { members: { shape: "row", side: "below", labels: "narrow" } }],
	[5.5, { members: { shape: "column", side: "below", labels: "wrapped" } }],
	[0.9, { members: { shape: "grid", side: "right", labels: "wrapped" } }],
	[7, { members: { shape: "grid", side: "right", labels: "brief" } }],
];
/** Between tiers that stand side by side, the width is scarce. */
const uprightMembers: Choice = [-0.2, { members: { shape: "column", side: "below", labels: "wrapped" } }];
const costs = { otherAxis: 4.5, againstHint: 12, low: 0.6, smallText: 2.2, splitTier: 7, asideInTier: 3 };

/** Groups stand side by side under their clients. Other labs read from left to right. */
function preferredAxis({ tiers }: Structure, outline: LabOutline): Axis {
	if (outline.tiers !== undefined) return outline.tiers.kind === "rows" ? "y" : "x";
	return tiers.length === 1 || tiers.some((tier) => tier.filter(({ kind }) => kind === "frame").length > 2) ? "y" : "x";
}

function crowdOf({ model, outline }: FitRequest): number | undefined {
	const [client, other] = model.items.filter(({ role }) => shapeForRole(role) === "circle");
	return other === undefined && outline.usualRate >= crowdRateMin ? client?.vertices[0] : undefined;
}

/** Those that make a difference to this lab. One of each list is taken. */
function choicesFor(structure: Structure, request: FitRequest): readonly (readonly Choice[])[] {
	const { outline } = request;
	const { tiers, asides, followsPositions } = structure;
	const axis = followsPositions ? "x" : preferredAxis(structure, outline);
	const along = (each: Axis): Choice[1] =>
		each === "x" ? { axis: each, hasQueues: true, crowd: crowdOf(request) } : { axis: each, hasQueues: false };
	const turned: Choice = [outline.tiers ? costs.againstHint : costs.otherAxis, along(axis === "x" ? "y" : "x")];
	const longest = followsPositions ? 0 : Math.max(0, ...tiers.filter(canSplit).map(({ length }) => length));
	const lengths = longest < 4 ? [] : [...new Set([Math.ceil(longest / 2), Math.ceil(Math.sqrt(longest))])];
	const hasFrames =
		!followsPositions &&
		[...tiers.flat(), ...asides].some(
			(block) => block.kind === "frame" && block.tiers.length === 1 && block.nodes.length > 1,
		);
	const hasGrids = outline.places.some(({ kind }) => kind !== "bar");
	return [
		labelChoices,

		hasGrids ? gaugeChoices : gaugeChoices.slice(0, 1),
		hasFrames ? [...(axis === "x" ? [uprightMembers] : []), ...memberChoices] : memberChoices.slice(0, 1),
		[[0, along(axis)], ...(followsPositions ? [] : [turned])],
		[
			[0, { isLow: false }],
			[costs.low, { isLow: true }],
		],
		[[0, {}], ...lengths.map((tierLengthMax, index): Choice => [costs.splitTier + index, { tierLengthMax }])],
	];
}

interface Attempt {
	readonly cost: number;
	readonly structure: Structure;
	/** In the smallest style. */
	readonly composition: Composition;
}

/** From the cheapest. */
function attemptsFor(structure: Structure, request: FitRequest): readonly Attempt[] {
	const base = {
		plan: request.plan,
		canvas: request.size,
		style: styles.at(-1),
		noteWidthEm: 0,
		places: request.outline.places,
		symbolRatio: 1,
		extraPx: 0,
		tierLengthMax: Number.POSITIVE_INFINITY,
		areJoined: joinTester(structure.connections),
	} as Composition;
	const tierOf = (aside: Block): number =>
		Math.max(
			0,
			structure.tiers.findIndex((tier) => tier.some((block) => base.areJoined(aside, block))),
		);
	const tiers = structure.tiers.map((tier, index) => [
		...tier,
		...structure.asides.filter((aside) => tierOf(aside) === index),
	]);
	const withoutAsides = { ...structure, asides: [], tiers };
	let attempts: readonly Attempt[] = [
		{ cost: 0, structure, composition: base },
		...(structure.asides.length > 0 ? [{ cost: costs.asideInTier, structure: withoutAsides, composition: base }] : []),
	];
	for (const choices of choicesFor(structure, request))
		attempts = attempts.flatMap((attempt) =>
			choices.map(([cost, values]) => ({
				...attempt,
				cost: attempt.cost + cost,
				composition: { ...attempt.composition, ...values },
			})),
		);
	return attempts.toSorted((a, b) => a.cost - b.cost);
}

const roomIn = ({ width, height }: Size): Size => ({ width: width - marginPx * 2, height: height - marginPx * 2 });

/** Puts an aside near a corner and the nodes that it serves, clear of the lines between the other blocks. */
function withAside(piece: Piece, aside: Block, { structure, composition }: Attempt, size: Size): Piece | undefined {
	const own = blockPiece(aside, "below", undefined, composition);
	const parts = piece.items.map(({ vertices }) => ({ nodes: vertices }));
	const lines = callsBetween(parts, structure.connections).map((ends) => ends.map((end) => piece.items[end] as Point));
	const partners = piece.items.filter((item) =>
		composition.areJoined(aside, { kind: "item", item, nodes: item.vertices, position: undefined }),
	);
	const clients = partners.filter(isClient);
	const spot = findFreeSpot({
		size: sizeOf(own.box),
		within: inflate({ left: 0, top: 0, right: size.width, bottom: size.height }, -marginPx),
		taken: solidBoxes(piece).map((box) => inflate(box, asideGapPx)),
		costOf: ({ x, y }) =>
			Math.min(x + asideGapPx, size.width - x) +
			Math.min(y, size.height - y + 2) +
			mean((clients.length > 0 ? clients : partners).map((partner) => distance(partner, { x, y }))) * partnerWeight,
		accepts: (box) => !lines.some(([a, b]) => segmentCrosses(a as Point, b as Point, inflate(box, asideGapPx))),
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
	let piece: Piece | undefined = centrePiece(main, { x: size.width / 2, y: size.height / 2 });
	for (const aside of asides) piece = piece && withAside(piece, aside, attempt, size);
	return piece && { piece, size, composition, structure };
}

const varied = (attempt: Attempt, values: Partial<Composition>): Attempt => ({
	...attempt,
	composition: { ...attempt.composition, ...values },
});

function search(attempts: readonly Attempt[], size: Size): Fit | undefined {
	let best: { readonly attempt: Attempt; readonly fit: Fit; readonly cost: number } | undefined;
	/** From the smallest style that would be an improvement, up to the first that does not fit, which it returns. */
	const enlarge = (given: Attempt, fontPxMax: number): TopologyStyle | undefined => {
		for (const [step, style] of [...styles.entries()].reverse()) {
			if (best !== undefined && given.cost + step >= best.cost) continue;
			const attempt = varied(given, { style: { ...style, fontPx: Math.min(style.fontPx, fontPxMax) } });
			const fit = place(attempt, size);
			if (fit === undefined) return style;
			best = { attempt, fit, cost: given.cost + step };
		}
		return undefined;
	};
	for (const given of attempts) {
		if (best !== undefined && given.cost >= best.cost) break;
		const tooLarge = enlarge(given, Number.POSITIVE_INFINITY);
		// Where the labels set the limit, the symbols can still grow.
		if (tooLarge !== undefined && tooLarge.fontPx > smallFontPx)
			enlarge({ ...given, cost: given.cost + costs.smallText }, smallFontPx);
	}
	if (best === undefined) return undefined;
	let { fit } = best;
	for (let { stepPx } = extraGrowth; stepPx >= extraGrowth.stepPxMin; stepPx /= 2)
		fit = place(varied(best.attempt, { extraPx: fit.composition.extraPx + stepPx }), size) ?? fit;
	return fit;
}

/** In steps of `styles`, for each further canvas that the drawing needs. */
const oversizeCost = 30;

/** The attempt that exceeds the canvas least, on a canvas that is large enough. */
function oversized(attempts: readonly Attempt[], canvas: Size): Fit {
	const measured = attempts
		.filter(({ structure }) => structure.asides.length === 0)
		.map(({ structure, composition, cost }) => {
			const piece = composeTiers(structure.tiers, composition, roomIn(canvas));
			const needed = sizeOf(inflate(piece.box, marginPx));
			const size = { width: Math.max(canvas.width, needed.width), height: Math.max(canvas.height, needed.height) };
			const growth = Math.max(size.width / canvas.width, size.height / canvas.height);
			return { piece, size, composition, structure, cost: cost + growth * oversizeCost };
		});
	const { piece, size, composition, structure } = measured.reduce((a, b) => (a.cost <= b.cost ? a : b));
	const centre = centreOf({ left: 0, top: 0, right: size.width, bottom: size.height });
	return { piece: centrePiece(piece, centre), size, composition, structure };
}

/** A lab's `drawing` hints come first, and then its positions. */
export function fitToCanvas(request: FitRequest): Fit {
	const { model, outline, size } = request;
	if (outline.tiers === undefined && model.items.some(({ hint }) => hint !== undefined)) {
		const attempts = attemptsFor(findStructure(request, true), request);
		for (const growth of [1, ...positionGrowths]) {
			const fit = search(attempts, { width: size.width * growth, height: size.height * growth });
			if (fit !== undefined) return fit;
		}
	}
	const attempts = attemptsFor(findStructure(request, false), request);
	return search(attempts, size) ?? oversized(attempts, size);
}
