/**
 * Computes where the timeline's messages begin and end, as plain data. Pure.
 *
 * A line ends on a lane only if the message reached that node. One that was lost on the way, or is still in transit,
 * stops just before its receiver's lane and points at it. No line ends or leaves the diagram on another node's lane.
 */
import { isCopy } from "../flights.ts";
import { distance, interpolate } from "../geometry/points.ts";
import { findIndirectLinks } from "./indirect-links.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import { nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import type { ArrowShape, ArrowSymbol, Line } from "./timeline-symbols.ts";
import type { DiagramArrow } from "./timeline-types.ts";

export interface PlacedArrow extends ArrowShape {
	readonly arrow: DiagramArrow;
}

/** Radius of the delivery mark. */
const markRadiusPx = 5;
/** Distance from the receiver's lane at which a message stops that has not arrived: a share of the lane height. */
const shortfallRatio = 0.42;
const shortfallPxMax = 22;
/** Least distance from an uninvolved lane at which a line leaves the diagram: a share of the lane height. */
const clearanceRatio = 0.35;
/** Horizontal length of a line whose end has no position. */
const stubLengthPx = 18;

/** The messages that are at least partly in the time range. */
export function placeArrows(scene: TimelineScene, layout: TimelineLayout): readonly PlacedArrow[] {
	return scene.arrows.flatMap((arrow) => {
		const shape = shapeOf(scene, layout, arrow);
		const clipped = shape === undefined ? undefined : clip(scene, shape, scene.lanes.yOf(arrow.to));
		return clipped === undefined ? [] : [{ ...clipped, arrow }];
	});
}

/** Causal paths between visible lanes that lead through hidden ones. */
export function placeIndirectLinks(scene: TimelineScene, layout: TimelineLayout): readonly ArrowShape[] {
	const { arrows, lanes, plan } = scene;
	if (lanes.nodes.length === plan.nodes.length) return [];
	return findIndirectLinks(arrows, (node) => lanes.yOf(node) !== undefined).flatMap(({ first, last }) => {
		const fromY = lanes.yOf(first.from);
		const toY = lanes.yOf(last.to);
		const isPlaced = layout.hasPosition({ index: first.sentIndex }) && layout.hasPosition({ index: last.endIndex });
		if (fromY === undefined || toY === undefined || !isPlaced) return [];
		const fromX = layout.xOfEvent({ node: first.from, atUs: first.sentUs, index: first.sentIndex });
		const toX = layout.xOfEvent({ node: last.to, atUs: last.endUs, index: last.endIndex });
		const line = shortenTip({ fromX, fromY, toX, toY });
		const shape = { ...line, symbol: "indirect", isDuplicate: false, isEndClipped: false, pointer: null } as const;
		return clip(scene, shape, toY) ?? [];
	});
}

/** Whether a lost message had reached its receiver: a node that was down, or a paused one with a full queue. */
function isLostAtReceiver({ reason, lostOnLink }: DiagramArrow): boolean {
	return reason === "nodeDown" || (reason === "queueFull" && lostOnLink === undefined);
}

function shapeOf(scene: TimelineScene, layout: TimelineLayout, arrow: DiagramArrow): ArrowShape | undefined {
	const { lanes } = scene;
	const { from, to, fate, sentIndex, sentUs, endIndex, endUs } = arrow;
	const fromY = lanes.yOf(from);
	const receiverY = lanes.yOf(to);
	if (fromY === undefined || !layout.hasPosition({ index: sentIndex })) return undefined;
	const fromX = layout.xOfEvent({ index: sentIndex, node: from, atUs: sentUs });
	const shape = (symbol: ArrowSymbol, toX: number, toY: number): ArrowShape => ({
		symbol,
		fromX,
		fromY,
		toX,
		toY,
		isDuplicate: isCopy(arrow),
		isEndClipped: false,
		pointer: null,
	});
	const shortfallPx = Math.min(shortfallPxMax, lanes.laneHeightPx * shortfallRatio);
	const isLost = fate === "lost";
	// A loss has no logical timestamp, and an unfinished message no end.
	const stopX = layout.isLogicalTime
		? Math.min(fromX + stubLengthPx, scene.widthPx)
		: layout.xAt(from, Math.max(sentUs, isLost ? endUs : (scene.loadedUntilUs ?? scene.headUs)));
	if (receiverY === undefined) return isLost ? shape("lostToHidden", stopX, fromY - shortfallPx) : undefined;
	if (fate === "delivered" && layout.hasPosition({ index: endIndex })) {
		const whole = shape("message", layout.xOfEvent({ index: endIndex, node: to, atUs: endUs }), receiverY);
		return { ...whole, ...shortenTip(whole) };
	}
	if (isLost && isLostAtReceiver(arrow)) {
		const arrivalX = layout.isLogicalTime ? layout.xAfter(to, endUs, fromX) : layout.xAt(to, endUs);
		return shape("lostAtReceiver", arrivalX, receiverY);
	}
	const stopY = receiverY + (receiverY < fromY ? shortfallPx : -shortfallPx);
	return {
		...shape(isLost ? "lostOnTheWay" : "inTransit", stopX, stopY),
		pointer: { fromX: stopX, fromY: stopY, toX: stopX, toY: receiverY },
	};
}

/** Shortens the line so that its tip touches the edge of the delivery mark. */
function shortenTip({ fromX, fromY, toX, toY }: Line): Line {
	const from = { x: fromX, y: fromY };
	const to = { x: toX, y: toY };
	const length = distance(from, to);
	const tip = interpolate(from, to, length < 4 * markRadiusPx ? 1 : 1 - markRadiusPx / length);
	return { fromX, fromY, toX: tip.x, toY: tip.y };
}

/**
 * Cuts the line at the left and right edge. Where it would cross an edge on an uninvolved lane, it is tilted to cross
 * beside that lane.
 * @returns undefined if nothing is left
 */
function clip(
	{ widthPx, lanes: { laneHeightPx } }: TimelineScene,
	shape: ArrowShape,
	receiverY: number | undefined,
): ArrowShape | undefined {
	const { fromX, fromY, toX, toY } = shape;
	if (Math.max(fromX, toX) < nameColumnPx || Math.min(fromX, toX) > widthPx) return undefined;
	const clampX = (x: number): number => Math.min(widthPx, Math.max(nameColumnPx, x));
	const startX = clampX(fromX);
	const endX = clampX(toX);
	if (startX === fromX && endX === toX) return shape;
	const edgeY = (x: number): number => {
		const y = fromY + ((toY - fromY) * (x - fromX)) / (toX - fromX);
		const laneY = fromY + Math.round((y - fromY) / laneHeightPx) * laneHeightPx;
		const clearancePx = laneHeightPx * clearanceRatio;
		const isInvolved = laneY === fromY || Math.abs(laneY - (receiverY ?? fromY)) < 1;
		if (isInvolved || Math.abs(y - laneY) >= clearancePx) return y;
		return y < laneY ? laneY - clearancePx : laneY + clearancePx;
	};
	return {
		...shape,
		...(startX !== fromX && { fromX: startX, fromY: edgeY(startX) }),
		...(endX !== toX && { toX: endX, toY: edgeY(endX), isEndClipped: true, pointer: null }),
	};
}
