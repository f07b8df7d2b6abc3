/** What only the window's timeline has around its lanes: the drawing's groups, room for symbols, and a grid. Pure. */

import { groupAdjacent } from "../../shared/group-by.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { NodeGroup } from "../../shared/view/outline.ts";
import type { Box } from "../geometry/boxes.ts";
import { wrapWords } from "../text/fit.ts";
import { groupIndexOf, type LaneGroup } from "./lane-groups.ts";
import { type Mark, type NameColumns, nameGapPx, placeText, type Sheet, type TextMark } from "./marks.ts";
import type { SpareRow } from "./spare-rows.ts";
import { type MeasureText, windowTextPx } from "./timeline-style.ts";

/** Above the lanes, for the user's faults and the time of the cursor. */
export const headerPx = 30;
export const symbolColumnPx = 25;
/** Between the lanes of two groups. */
export const groupGapPx = 6;
const titleLeftPx = 12;
const titlePxMax = 72;
const titleRowPx = windowTextPx + 3;
/** The minimum holds the names of shared lanes and of the rows of work. */
const namePx = { min: 76, max: 130 };

type Groups = readonly NodeGroup[] | undefined;

/** It depends only on the plan, so that the plot never moves. */
export function measureColumns(
	plan: Plan,
	groups: Groups,
	measure: MeasureText,
): NameColumns & { readonly plotLeftPx: number } {
	const wordsPx = (groups ?? []).flatMap(({ title }) =>
		[title.slice(0, 7), ...title.split(" ")].map((word) => measure(word, true)),
	);
	const symbolLeftPx =
		titleLeftPx + (wordsPx.length === 0 ? 0 : Math.min(titlePxMax, Math.max(...wordsPx)) + nameGapPx);
	const nameLeftPx = symbolLeftPx + symbolColumnPx;
	const widestPx = Math.max(namePx.min, ...plan.nodes.map(({ name }) => measure(name)));
	return {
		titleLeftPx,
		symbolLeftPx,
		nameLeftPx,
		plotLeftPx: Math.ceil(nameLeftPx + Math.min(namePx.max, widestPx) + nameGapPx),
	};
}

/** -1 unless all nodes of the lane are in one group. */
export function groupIndexOfLane(groups: Groups, { nodes }: LaneGroup): number {
	const index = groupIndexOf(groups, nodes[0]);
	return nodes.every((node) => groupIndexOf(groups, node) === index) ? index : -1;
}

export interface GroupTitle {
	/** Those that have a lane below it. */
	readonly nodes: readonly number[];
	readonly marks: readonly TextMark[];
}

/** A title beside the first lane of each group, and a line between the groups. */
export function placeGroups(
	sheet: Sheet,
	groups: Groups,
	places: readonly { readonly group: LaneGroup; readonly box: Box; readonly spareTiles: readonly SpareRow[] }[],
): { readonly titles: readonly GroupTitle[]; readonly lines: Mark } {
	const indexed = places.map((place) => ({ ...place, index: groupIndexOfLane(groups, place.group) }));
	const blocks = groupAdjacent(indexed, (a, b) => a.index === b.index);
	const roomPx = (sheet.columns?.symbolLeftPx ?? 0) - titleLeftPx - nameGapPx / 2;
	const titles = blocks.map((block, i) => {
		const [{ box, index }] = block;
		const y = (box.top + box.bottom) / 2;
		const hasTwoRows = block.length > 1 || (blocks[i + 1]?.[0].box.top ?? box.bottom) - y > 2 * titleRowPx;
		const rows = wrapWords(
			groups?.[index]?.title ?? "",
			roomPx,
			(text) => sheet.measure(text, true),
			hasTwoRows ? 2 : 1,
		);
		const style = { x: titleLeftPx, colour: "ink", isBold: true } as const;
		return {
			nodes: block.flatMap(({ group }) => group.nodes),
			marks: rows.map((row, line) => placeText(sheet, row, { ...style, y: y + line * titleRowPx })),
		};
	});
	const strokes = blocks.slice(1).map(([{ box }], i) => {
		const above = blocks[i]?.at(-1);
		const y = Math.round((box.top + ((above?.spareTiles.at(-1) ?? above)?.box.bottom ?? box.top)) / 2) + 0.5;
		return [titleLeftPx, y, sheet.axis.rightPx, y];
	});
	return { titles, lines: { kind: "lines", strokes, colour: "line", widthPx: 1 } };
}

export function placeGrid({ axis }: Sheet, bottomPx: number): Mark {
	return {
		kind: "lines",
		strokes: axis.ticks.map(({ xPx }) => [xPx, headerPx, xPx, bottomPx]),
		colour: "line",
		widthPx: 0.6,
	};
}
