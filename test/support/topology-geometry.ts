/** Checks a topology layout geometrically. It samples the links instead of using the layout's own intersection code. */
import { type Box, contains, overlapArea } from "../../src/application/drawing/boxes.ts";
import { distance, interpolate, type Point } from "../../src/application/drawing/message-path.ts";
import { displayName, estimateWidth } from "../../src/application/drawing/topology/item-sizes.ts";
import type { TopologyLayout } from "../../src/application/drawing/topology/topology-layout.ts";

const sampleStepPx = 2;

export function runsThrough(points: readonly Point[], box: Box): boolean {
	return points.slice(1).some((to, index) => {
		const from = points[index] as Point;
		if (
			Math.max(from.x, to.x) < box.left ||
			Math.min(from.x, to.x) > box.right ||
			Math.max(from.y, to.y) < box.top ||
			Math.min(from.y, to.y) > box.bottom
		)
			return false;
		const steps = Math.ceil(distance(from, to) / sampleStepPx);
		for (let step = 0; step <= steps; step++) if (contains(box, interpolate(from, to, step / steps))) return true;
		return false;
	});
}

/** Lists everything that is off the canvas, overlaps, or is crossed by a link. Empty for a clear drawing. */
export function layoutProblems({ size, style, items, edges, regions }: TopologyLayout): readonly string[] {
	const boxes = items.flatMap(({ name, body, label, region }, item) => [
		{ name, box: body, item, region, isLabel: false },
		{ name: `label of ${name}`, box: label, item, region, isLabel: true },
	]);
	const problems = items.flatMap(({ kind, name, label }) =>
		kind === "node" && estimateWidth(displayName(name), style.fontPx) > label.right - label.left + 0.01
			? [`${name} does not fit its label`]
			: [],
	);
	for (const [index, { name, box, item, region, isLabel }] of boxes.entries()) {
		if (!(box.left >= 0 && box.top >= 0 && box.right <= size.width && box.bottom <= size.height))
			problems.push(`${name} is off the canvas`);
		for (const other of boxes.slice(0, index))
			if (overlapArea(box, other.box) > 0) problems.push(`${name} overlaps ${other.name}`);
		for (const frame of regions)
			if (frame.region !== region && overlapArea(box, frame) > 0) problems.push(`${name} is in region ${frame.name}`);
		for (const { a, b, points } of edges)
			if ((isLabel || (a !== item && b !== item)) && runsThrough(points, box))
				problems.push(`${items[a]?.name} – ${items[b]?.name} runs through ${name}`);
	}
	for (const frame of regions)
		for (const other of regions)
			if (other.region < frame.region && overlapArea(frame, other) > 0)
				problems.push(`${frame.name} overlaps ${other.name}`);
	return problems;
}
