/** Moves the messages of a still picture off its numbers. Pure. */

import { duplicateSheetOutline } from "../duplicate-icon.ts";
import type { MessageStyle } from "../flights.ts";
import { type Box, boxAround, inflate, moveBox, overlapArea } from "../geometry/boxes.ts";
import { distance, nearestOnPolyline, type Point } from "../geometry/points.ts";
import type { TopologyLayout } from "./topology-layout.ts";

export interface Clearance {
	/** See `findNumberBoxes`. */
	readonly numbers: readonly Box[];
	/** Half an envelope's width, in the layout's coordinates. */
	readonly sizePx: number;
}

export interface StillMessage {
	readonly at: Point;
	readonly style: MessageStyle;
	/** The line that it travels on; empty if it has none. */
	readonly path: readonly Point[];
}

const origin = { x: 0, y: 0 };
/** From the centre of a symbol to its edge, in halves of an envelope's width. */
const reaches = {
	message: { x: 1, y: 0.72 },
	reply: { x: 0.9, y: 0.9 },
	lost: { x: 1.1, y: 1.1 },
	held: { x: 1.4, y: 1.15 },
	routine: { x: 0.5, y: 0.5 },
};
const outlinePx = 1.5;
const stepPx = 3;
const stepsMax = 24;
const shiftPxMax = stepPx * stepsMax;
/** In pixels of shift. A message should stay on its line, and neither hide a node nor another message. */
const costs = { perPxOffLine: 2, onSymbol: 40 };

/** The nearest first. */
const shifts: readonly (Point & { readonly lengthPx: number })[] = Array.from(
	{ length: stepsMax * 2 + 1 },
	(_, step) => (step - stepsMax) * stepPx,
)
	.flatMap((x, _, steps) => steps.map((y) => ({ x, y, lengthPx: distance({ x, y }, origin) })))
	.sort((a, b) => a.lengthPx - b.lengthPx);

/** Around the origin. */
function symbolBox({ form, isCopy, isRoutine }: MessageStyle, sizePx: number): Box {
	const { x, y } = reaches[isRoutine ? "routine" : form];
	const own = boxAround(origin, { width: x * sizePx * 2, height: y * sizePx * 2 });
	const sheet = isCopy ? duplicateSheetOutline : [];
	const top = Math.min(own.top, ...sheet.map((corner) => corner.y * sizePx));
	const right = Math.max(own.right, ...sheet.map((corner) => corner.x * sizePx));
	return inflate({ ...own, top, right }, outlinePx);
}

const overlapsAny = (box: Box, others: readonly Box[]): boolean => others.some((other) => overlapArea(box, other) > 0);

interface Surroundings {
	readonly numbers: readonly Box[];
	readonly symbols: readonly Box[];
}

/** No shift if there is no free spot nearby. */
function cheapestShift({ at, path }: StillMessage, box: Box, all: Surroundings): Point {
	const reach = inflate(box, shiftPxMax);
	const numbers = all.numbers.filter((other) => overlapArea(reach, other) > 0);
	const symbols = all.symbols.filter((other) => overlapArea(reach, other) > 0);
	let best = { shift: origin, cost: Number.POSITIVE_INFINITY };
	for (const shift of shifts) {
		if (shift.lengthPx >= best.cost) break;
		const moved = moveBox(box, shift);
		if (overlapsAny(moved, numbers)) continue;
		const point = { x: at.x + shift.x, y: at.y + shift.y };
		const offLinePx = path.length === 0 ? 0 : distance(point, nearestOnPolyline(point, path));
		const cost = shift.lengthPx + offLinePx * costs.perPxOffLine + (overlapsAny(moved, symbols) ? costs.onSymbol : 0);
		if (cost < best.cost) best = { shift, cost };
	}
	return best.shift;
}

/** A message that would cover a number moves to the nearest free spot, along its line if it can. No other moves. */
export function clearOfNumbers<Message extends StillMessage>(
	messages: readonly Message[],
	{ items }: Pick<TopologyLayout, "items">,
	{ numbers, sizePx }: Clearance,
): readonly Message[] {
	const boxOf = ({ at, style }: Message): Box => moveBox(symbolBox(style, sizePx), at);
	const symbols = [
		...items.flatMap(({ kind, body }) => (kind === "node" ? [body] : [])),
		...messages.map(boxOf).filter((box) => !overlapsAny(box, numbers)),
	];
	return messages.map((message) => {
		const box = boxOf(message);
		if (!overlapsAny(box, numbers)) return message;
		const shift = cheapestShift(message, box, { numbers, symbols });
		symbols.push(moveBox(box, shift));
		return { ...message, at: { x: message.at.x + shift.x, y: message.at.y + shift.y } };
	});
}
