/** Measures a ring of peers, with their labels outside. Pure. */

import { required } from "../../../shared/errors.ts";
import { distance, type Point } from "../../geometry/points.ts";
import { beadLegendPx, beadSize, type LabelSide } from "../item-sizes.ts";
import type { Item } from "../topology-model.ts";
import { circlePoints, firstTurnAlone, firstTurnFacing } from "../wiring-layout/rings.ts";
import { bareItem, type CardContext, itemPiece } from "./cards.ts";
import { areApart, joinPieces, movePiece, type Piece, pieceOf } from "./pieces.ts";
import { neighbourGapPx } from "./shelf-rooms.ts";

export interface RingOptions {
	/** The direction of its clients, which get a gap between two members. */
	readonly facing: Point | undefined;
	/** Added to the smallest radius at which the members have room. */
	readonly extraPx: number;
	/** Added on each axis alone, if the members have shelves, which leave a round ring small. */
	readonly ovalPx: Point;
}

const beadCountMin = 13;
/** Between neighbours, in radii of a node. A link needs room for messages, and for a wall. */
const spacingRatios = { named: 5.6, beads: 2.6 };
const growthRatio = 1.06;
const growthStepsMax = 60;
const gaps = { boxPx: 4, corePx: 16 };
const shelfGaps = { ...gaps, boxPx: neighbourGapPx };
const ovalRatioMax = 0.5;

function sideOf({ x, y }: Point, count: number, isLow: boolean): LabelSide {
	const sidewaysMin = isLow ? 0.1 : count > 6 ? 0.5 : 0.9;
	if (Math.abs(x) > sidewaysMin) return x > 0 ? "right" : "left";
	return y < 0 ? "above" : "below";
}

export function ringPiece(items: readonly Item[], options: RingOptions, context: CardContext): Piece {
	const { facing, extraPx, ovalPx } = options;
	const count = items.length;
	const hasBeads =
		count >= beadCountMin &&
		items.every(({ name }) => /\d$/.test(name)) &&
		new Set(items.map(({ name }) => name.replace(/\d+$/, ""))).size === 1;
	const offsets = circlePoints(count, hasBeads ? 0 : facing ? firstTurnFacing(facing, count) : firstTurnAlone(count));
	const members = items.map((item, index) => {
		const { x, y } = required(offsets[index], "a place on a ring");
		const side = sideOf({ x, y }, count, context.isLow);
		const risesFromNode = facing !== undefined && facing.x * x > 0 && y < 0;
		return hasBeads
			? pieceOf({ ...bareItem(item, beadSize(context.style).body), side, isBead: true })
			: itemPiece(item, side, { ...context, hasQueues: false, risesFromNode });
	});
	const hasShelves = members.some((member) => member.items[0]?.shelves?.length);
	const placeAt = (radiusPx: number, verticalPx = radiusPx): readonly Piece[] =>
		offsets.map(({ x, y }, index) =>
			movePiece(required(members[index], "a piece"), { x: x * radiusPx, y: y * verticalPx }),
		);
	const isClear = (radiusPx: number): boolean => areApart(placeAt(radiusPx), hasShelves ? shelfGaps : gaps);
	const spacingPx = context.style.radius * spacingRatios[hasBeads ? "beads" : "named"];
	let radiusPx = spacingPx / distance(required(offsets[0], "an offset"), required(offsets[1], "an offset"));
	for (let step = 0; step < growthStepsMax && !hasBeads && !isClear(radiusPx); step++) radiusPx *= growthRatio;
	const grownBy = (px: number): number => radiusPx + extraPx + (hasShelves ? Math.min(px, radiusPx * ovalRatioMax) : 0);
	const joined = joinPieces(placeAt(grownBy(ovalPx.x), grownBy(ovalPx.y)));
	const { box, core } = joined;
	const ring = {
		items: joined.items.map((item) => ({ ...item, isInRing: true })),
		frames: [],
		freeShelves: [],
		box,
		core,
	};
	return hasBeads ? { ...ring, box: { ...ring.box, bottom: ring.box.bottom + beadLegendPx } } : ring;
}
