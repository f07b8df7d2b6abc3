/** In a lab's default layout, links should not cross unrelated nodes, to which they would appear to connect. */
import { expect, test } from "vitest";
import { layOutNodes } from "../../src/main/export/node-layout.ts";
import { distance, interpolate, type Point } from "../../src/shared/drawing/message-path.ts";
import { nodeRadius } from "../../src/shared/drawing/topology/node-radius.ts";
import { labIds, labPlan } from "../support/lab-run.ts";

/**
 * Accepted crossing counts. Causes: many nodes around a hub are laid out as a block; in five regions with two dense rows each, links
 * to the far row cross the near one; two single crossings come from the automatic layout.
 */
const acceptedCrossings: { readonly [lab: string]: number } = {
	gossip: 38,
	"fifty-servers": 86,
	"slowest-answer": 272,
	"ten-thousand-drives": 15,
	leaderless: 1,
	"server-on-fire": 1,
};

function distanceToSegment(point: Point, from: Point, to: Point): number {
	const [x, y] = [to.x - from.x, to.y - from.y];
	const ratio = ((point.x - from.x) * x + (point.y - from.y) * y) / (x * x + y * y);
	return distance(point, interpolate(from, to, Math.min(1, Math.max(0, ratio))));
}

test.each(labIds)("in the layout of %s, links cross no more nodes than the accepted count", async (lab) => {
	const { nodes, links, ...plan } = labPlan(lab);
	const positions = await layOutNodes({ nodes, links, ...plan });
	const crossings = links.flatMap(({ a, b, name }) =>
		nodes.flatMap((node, index) => {
			const [from, to, point] = [positions.get(a), positions.get(b), positions.get(index)];
			if (index === a || index === b || from === undefined || to === undefined || point === undefined) return [];
			return distanceToSegment(point, from, to) < nodeRadius ? [`${name} over ${node.name}`] : [];
		}),
	);
	const accepted = acceptedCrossings[lab];
	if (accepted === undefined) expect(crossings).toEqual([]);
	else expect(crossings.length).toBeLessThanOrEqual(accepted);
});
