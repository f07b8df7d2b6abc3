/**
 * Keeps the arrangement of a lesson's drawing while its room changes. The controls of a task, a longer heading and a
 * second line of the key all take some height, for which the layout alone might choose another arrangement. Pure.
 */
import type { Size } from "../../../drawing/geometry/boxes.ts";
import type { TopologyLayout } from "../../../drawing/topology/topology-layout.ts";

/** The action bar with its gap, in drawing units. */
const taskHeight = 52;
/** A room that differs more from the first one is another place, such as half of the stage. */
const sameRoomRatios = { width: 1.2, height: 1.45 };
/** How far a node may move, as a share of the distance between the outermost nodes. */
const shiftRatioMax = 0.22;
/** Nodes that are closer than this along an axis stand in one line. */
const spanMin = 80;

function relativePositions({ items }: TopologyLayout): readonly number[] {
	return (["x", "y"] as const).flatMap((axis) => {
		const values = items.filter(({ kind }) => kind !== "switch").map((item) => item[axis]);
		const [first, last] = [Math.min(...values), Math.max(...values)];
		return values.map((value) => (value - (first + last) / 2) / Math.max(spanMin, last - first));
	});
}

function isArrangedAlike(a: TopologyLayout, b: TopologyLayout): boolean {
	// A shelf that changes sides pushes its node across the drawing.
	if (a.items.some(({ side, shelves }, item) => shelves?.length && side !== b.items[item]?.side)) return false;
	const others = relativePositions(b);
	return relativePositions(a).every((value, index) => Math.abs(value - (others[index] as number)) <= shiftRatioMax);
}

export const isSameRoom = (a: Size, b: Size): boolean =>
	(["width", "height"] as const).every(
		(side) => Math.max(a[side] / b[side], b[side] / a[side]) <= sameRoomRatios[side],
	);

/** The room that a drawing will have once a task begins. */
export const roomInTask = ({ width, height }: Size): Size => ({
	width,
	height: Math.max(height * 0.8, height - taskHeight),
});

/** The layout for `room`, or for a size closer to `reference` if it has to be, with the arrangement at `reference`. */
export function layOutSteadily(
	layOut: (size: Size) => TopologyLayout,
	{ room, reference }: { readonly room: Size; readonly reference: Size },
): TopologyLayout {
	const model = layOut(reference);
	const halfway = { width: (room.width + reference.width) / 2, height: (room.height + reference.height) / 2 };
	for (const size of [room, halfway]) {
		const layout = layOut(size);
		if (isArrangedAlike(layout, model)) return layout;
	}
	return model;
}
