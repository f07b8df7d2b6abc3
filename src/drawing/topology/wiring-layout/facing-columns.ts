/**
 * The most compact arrangement: two columns with their labels outside, so that all links run in the space between them.
 * A region is a block of one column, with its switch on the inner side. Pure.
 */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { Size } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import { type ItemSize, labelBox, type Place } from "../item-sizes.ts";
import { centroid, findHub, type Item, type TopologyModel } from "../topology-model.ts";

/** Space between a region's frame and its contents. */
export const regionPaddingPx = 4;
const blockGapPx = 3;

interface Block {
	readonly rows: readonly number[];
	/** The region's switch. */
	readonly gateway: number | undefined;
	readonly paddingPx: number;
	readonly heightPx: number;
	readonly centre: Point;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const heightOf = (blocks: readonly Block[]): number => sum(blocks.map(({ heightPx }) => heightPx));
const rowHeight = ({ body, label }: ItemSize): number => Math.max(body.height + 3, label.height + 0.5);

/** @param positions decide the column and the order of the blocks */
export function facingColumns(
	model: TopologyModel,
	positions: readonly Point[],
	sizes: readonly ItemSize[],
	canvas: Size,
): readonly Place[] {
	const hub = findHub(model);
	const itemAt = (item: number): Item => required(model.items[item], "an item");
	const sizeAt = (item: number): ItemSize => required(sizes[item], "the size of an item");
	const others = [...model.items.keys()].filter((item) => item !== hub);
	const blocks = groupBy(others, (item) => (itemAt(item).region < 0 ? -1 - item : itemAt(item).region)).map(
		(members): Block => {
			const isRegion = itemAt(members[0] ?? 0).region >= 0;
			const gateway =
				isRegion && members.length > 1 ? members.find((item) => itemAt(item).kind === "switch") : undefined;
			const rows = members.filter((item) => item !== gateway);
			const gatewayPx = gateway === undefined ? 0 : sizeAt(gateway).body.height + sizeAt(gateway).label.height + 4;
			const paddingPx = isRegion ? regionPaddingPx + blockGapPx / 2 : 0;
			const heightPx = Math.max(gatewayPx, sum(rows.map((item) => rowHeight(sizeAt(item))))) + paddingPx * 2;
			return {
				rows,
				gateway,
				paddingPx,
				heightPx,
				centre: centroid(rows.map((item) => required(positions[item], "a position"))),
			};
		},
	);
	blocks.sort((a, b) => a.centre.x - b.centre.x);
	const tallest = (split: number): number => Math.max(heightOf(blocks.slice(0, split)), heightOf(blocks.slice(split)));
	const split = [...blocks.keys()].reduce((best, index) => (tallest(index + 1) < tallest(best) ? index + 1 : best), 0);
	const places: Place[] = [];
	if (hub !== undefined) places[hub] = { x: canvas.width / 2, y: canvas.height / 2, side: "below" };
	for (const [side, column] of [
		["left", blocks.slice(0, split)],
		["right", blocks.slice(split)],
	] as const) {
		const fromEdge = (px: number): number => (side === "left" ? px : canvas.width - px);
		const rows = column.flatMap((block) => block.rows);
		const reachOf = (item: number): number =>
			Math.max(sizeAt(item).body.width / 2, -labelBox({ x: 0, y: 0, side: "left" }, sizeAt(item)).left);
		const insetPx = Math.max(...rows.map(reachOf)) + regionPaddingPx + 2;
		const innerPx = insetPx + Math.max(...rows.map((item) => sizeAt(item).body.width / 2));
		const freePx = Math.max(0, canvas.width / 2 - innerPx);
		// Links between items of one column need the column to be curved.
		const isCurved =
			column.every(({ paddingPx }) => paddingPx === 0) &&
			model.edges.some(({ a, b }) => rows.includes(a) && rows.includes(b));
		const stretch = canvas.height / heightOf(column);
		let top = 0;
		for (const { rows: members, gateway, paddingPx, heightPx } of column.sort((a, b) => a.centre.y - b.centre.y)) {
			const middle = top + (heightPx * stretch) / 2;
			const offset = (2 * middle) / canvas.height - 1;
			const rowsPx = sum(members.map((item) => rowHeight(sizeAt(item))));
			const rowStretch = paddingPx === 0 ? 1 : Math.max(1, 1 + (stretch - 1) * 0.8);
			let rowTop = middle - (rowsPx * rowStretch) / 2;
			for (const item of members) {
				const pitch = rowHeight(sizeAt(item)) * rowStretch;
				places[item] = {
					x: fromEdge(insetPx + (isCurved ? freePx * 0.7 * offset * offset : 0)),
					y: rowTop + pitch / 2,
					side,
				};
				rowTop += pitch;
			}
			if (gateway !== undefined) {
				const shiftPx = members.length === 1 ? sizeAt(gateway).label.height / 2 : 0;
				places[gateway] = {
					x: fromEdge(innerPx + Math.max(sizeAt(gateway).label.width / 2 + 2, freePx * (0.45 + 0.4 * offset * offset))),
					y: middle + shiftPx,
					side: "above",
				};
			}
			top += heightPx * stretch;
		}
	}
	return places;
}
