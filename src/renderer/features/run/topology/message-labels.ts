/** Chooses and places the labels of messages in transit, so that none covers another or an obstacle. Pure. */

import { Board } from "../../../../drawing/geometry/board.ts";
import { type Box, boxAround } from "../../../../drawing/geometry/boxes.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";

const labelHeightPx = 17;
const labelsMax = 16;
/** A broadcast needs no label on each of its messages. */
const repeatedLabelsMax = 4;

export interface LabelledPoint {
	readonly text: string;
	readonly at: Point;
	readonly widthPx: number;
}

/** "vote reply" for `raft.voteReply`. */
export function shortName(name: string): string {
	const withoutService = name.slice(name.indexOf(".") + 1);
	// A flight has no fields to show, and `vote_ok` would read as a granted vote.
	if (withoutService.endsWith("_ok")) return `${withoutService.slice(0, -"_ok".length)} reply`;
	return withoutService.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`).replace(/^pre /, "pre-");
}

/**
 * A label goes beside its message, or is left out. Earlier messages come first, so a new one displaces no label.
 * @param gapPx from the centre of a message to its label
 */
export function placeLabels(
	messages: readonly LabelledPoint[],
	obstacles: readonly Box[],
	gapPx: number,
): readonly { readonly text: string; readonly box: Box }[] {
	const placed: { readonly text: string; readonly box: Box }[] = [];
	const board = new Board(obstacles);
	for (const { text, at, widthPx } of messages) {
		if (placed.length === labelsMax) break;
		if (placed.filter((label) => label.text === text).length === repeatedLabelsMax) continue;
		const offsets = [-1, 1].flatMap((side) => [
			{ x: 0, y: side * (gapPx + labelHeightPx / 2) },
			{ x: -side * (gapPx + widthPx / 2), y: 0 },
		]);
		// Beside a slanting link that is cut, only the corners are free.
		const corners = [-1, 1].flatMap((x) =>
			[-1, 1].map((y) => ({ x: (x * (gapPx + widthPx)) / 2, y: y * (gapPx + labelHeightPx / 2) })),
		);
		const size = { width: widthPx, height: labelHeightPx };
		const box = board.takeFirstFree(
			[...offsets, ...corners].map(({ x, y }) => boxAround({ x: at.x + x, y: at.y + y }, size)),
		);
		if (box !== undefined) placed.push({ text, box });
	}
	return placed;
}
