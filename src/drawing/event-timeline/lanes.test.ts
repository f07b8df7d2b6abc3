import { expect, test } from "vitest";
import {
	countOffscreenLanes,
	initialOrder,
	laneHeightPxMax,
	laneHeightPxMin,
	layOutLanes,
	listLaneRows,
	moveLane,
	placeLane,
	toggleLane,
} from "./lanes.ts";

const viewport = { heightPx: 240, topPx: 40 };

test("lanes share the height", () => {
	const lanes = layOutLanes(initialOrder(5), viewport);
	expect(lanes.laneHeightPx).toBe(40);
	expect([0, 1, 4].map((node) => lanes.yOf(node))).toEqual([60, 100, 220]);
	expect(listLaneRows(lanes).map(({ box }) => box.top)).toEqual([40, 80, 120, 160, 200]);
});

test("with two hundred lanes, the diagram grows to keep the minimum lane height", () => {
	const lanes = layOutLanes(initialOrder(200), viewport);
	expect(lanes.laneHeightPx).toBe(laneHeightPxMin);
	expect(lanes.heightPx).toBe(40 + 200 * laneHeightPxMin);
	expect(layOutLanes(initialOrder(1), viewport).laneHeightPx).toBe(laneHeightPxMax);
});

test("a hidden lane takes no space and is skipped when another lane moves", () => {
	const hidden = toggleLane(initialOrder(4), 1);
	expect(layOutLanes(hidden, viewport).nodes).toEqual([0, 2, 3]);
	expect(layOutLanes(hidden, viewport).yOf(1)).toBeUndefined();
	expect(layOutLanes(moveLane(hidden, 0, 1), viewport).nodes).toEqual([2, 0, 3]);
	expect(layOutLanes(toggleLane(hidden, 1), viewport).nodes).toEqual([0, 1, 2, 3]);
});

test("lanes cannot move past the ends, and the last visible lane cannot be hidden", () => {
	const twoLanes = initialOrder(2);
	expect(moveLane(twoLanes, 0, -1).order).toEqual([0, 1]);
	expect(moveLane(twoLanes, 1, 1).order).toEqual([0, 1]);
	const oneVisible = toggleLane(twoLanes, 0);
	expect(layOutLanes(toggleLane(oneVisible, 1), viewport).nodes).toEqual([1]);
});

test("a dragged lane takes the position of its target", () => {
	const fiveLanes = initialOrder(5);
	expect(placeLane(fiveLanes, 1, 3).order).toEqual([0, 2, 3, 1, 4]);
	expect(placeLane(fiveLanes, 3, 0).order).toEqual([3, 0, 1, 2, 4]);
	expect(placeLane(fiveLanes, 2, 2).order).toEqual([0, 1, 2, 3, 4]);
	expect(placeLane(fiveLanes, 2, 9).order).toEqual([0, 1, 2, 3, 4]);
});

test("lanes that are mostly out of view are counted above and below", () => {
	const lanes = layOutLanes(initialOrder(20), { heightPx: 140, topPx: 40 });
	const offscreenAt = (scrollPx: number) =>
		countOffscreenLanes(listLaneRows(lanes), { top: 40 + scrollPx, bottom: 140 + scrollPx });
	expect(lanes.laneHeightPx).toBe(18);
	expect(offscreenAt(0)).toEqual({ above: 0, below: 14 });
	expect(offscreenAt(90)).toEqual({ above: 5, below: 9 });
	expect(offscreenAt(20 * 18 - 100)).toEqual({ above: 14, below: 0 });
});
