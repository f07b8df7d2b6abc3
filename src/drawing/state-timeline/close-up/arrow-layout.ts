/** Places the arrows of a close-up and their labels between the lanes. Pure. */

import { required } from "../../../shared/errors.ts";
import { Board } from "../../geometry/board.ts";
import { type Box, boxAround } from "../../geometry/boxes.ts";
import type { TimelineArrow } from "../timeline-data.ts";
import type { MeasureText } from "../timeline-style.ts";
import { type ArrowLine, isLost, type LineFrame, lineOf } from "./arrow-lines.ts";
import { placeLabel } from "./label-placement.ts";

export interface ArrowLabel {
	readonly box: Box;
	readonly rows: readonly string[];
	/** Those that it names. It has the colour of the first. */
	readonly lines: readonly ArrowLine[];
}

export interface ArrowLayout {
	readonly lines: readonly ArrowLine[];
	/** One that has no room is left out. */
	readonly labels: readonly ArrowLabel[];
}

export interface ArrowLayoutOptions extends LineFrame {
	readonly arrows: readonly TimelineArrow[];
	/** Labels keep clear of these, and of the lanes that arrows join. */
	readonly obstacles: readonly Box[];
	/** Labels stay inside. */
	readonly bounds: Box;
	readonly measure: MeasureText;
}

const tipSize = { width: 8, height: 9 };

/** A message to several nodes has one label, and so have equal answers that are sent at once. */
function fanOf({ arrow: { kind, from, to, sentUs, label } }: ArrowLine): string {
	return `${kind} ${kind === "message" ? from : to} ${sentUs} ${label}`;
}

/** Calls come first, because they explain their answers. */
function fansOf(lines: readonly ArrowLine[]): readonly (readonly ArrowLine[])[] {
	const fans = Map.groupBy(lines, fanOf);
	const isReply = (fan: readonly ArrowLine[]): boolean => fan.every(({ arrow }) => arrow.kind === "reply");
	return [...fans.values()]
		.map((fan) => fan.toSorted((a, b) => Number(isLost(a)) - Number(isLost(b))))
		.sort((a, b) => Number(isReply(a)) - Number(isReply(b)));
}

export function layOutArrows(options: ArrowLayoutOptions): ArrowLayout {
	const { arrows, laneOf, obstacles, bounds, measure } = options;
	const lines = arrows.flatMap((arrow) => lineOf(arrow, options) ?? []);
	const nodes = new Set(lines.flatMap(({ arrow }) => [arrow.from, arrow.to]));
	// A lane's name is to the left of it.
	const lanes = [...nodes].flatMap((node) => laneOf(node) ?? []).map((lane) => ({ ...lane, left: bounds.left }));
	const board = new Board([...lanes, ...obstacles, ...lines.map(({ to }) => boxAround(to, tipSize))]);
	const labels: ArrowLabel[] = [];
	for (const fan of fansOf(lines)) {
		const place = placeLabel(required(fan[0], "the line of a label").arrow.label, fan, {
			lines,
			board,
			bounds,
			measure,
		});
		if (place === undefined) continue;
		board.take(place.box);
		labels.push({ box: place.box, rows: place.rows, lines: fan });
	}
	return { lines, labels };
}
