/** Shapes in the topology: a region is a frame around its nodes, and each role has its own shape. */
import { expect, test } from "vitest";
import { nodeOutlines } from "../../../src/drawing/topology/node-symbol.ts";
import { type CanvasFrame, lastCanvasFrame, type PaintedOutline } from "../../support/browser/canvas-recorder.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({ recordsCanvas: true });

async function openTopology(lab: string): Promise<void> {
	// By then all nodes are up. Booting nodes have dashed outlines.
	await openRun({ lab, time: "200ms" });
}

const staticLayer = (): Promise<CanvasFrame> => lastCanvasFrame(driver.page, ".topology-canvas", 0);

/** Node positions in canvas coordinates. */
async function canvasPositionsOf(
	...nodes: readonly string[]
): Promise<readonly { readonly x: number; readonly y: number }[]> {
	const box = await driver.page.locator(".topology-graph").boundingBox();
	const positions = [];
	// Each call may open a menu.
	for (const node of nodes) positions.push(await driver.positionOf(node));
	return positions.map(({ x, y }) => ({ x: x - (box?.x ?? 0), y: y - (box?.y ?? 0) }));
}

const contains = (
	{ left, right, top, bottom }: PaintedOutline,
	{ x, y }: { readonly x: number; readonly y: number },
): boolean => x > left && x < right && y > top && y < bottom;

test("in the wiring, a region is drawn as a labelled frame that contains exactly its nodes", async () => {
	const regions = {
		chicago: ["laptop", "viewers-chicago", "chicago-door", "chicago-edge-1", "chicago-edge-2"],
		ohio: ["viewers-ohio", "ohio-door", "ohio-edge-1", "ohio-edge-2", "names-ohio"],
		texas: ["names-texas", "texas-origin"],
	};
	await openTopology("movie-night");
	await driver.chooseMenuItem("View", "Show wiring");
	const allNodes = Object.values(regions).flat();
	const positions = await canvasPositionsOf(...allNodes);
	const { outlines, words } = await staticLayer();
	for (const [region, members] of Object.entries(regions)) {
		const isMember = (nodeIndex: number): boolean => members.includes(allNodes[nodeIndex] ?? "");
		const frames = outlines.filter(
			(outline) =>
				outline.form === "R" &&
				positions.every((position, nodeIndex) => !isMember(nodeIndex) || contains(outline, position)),
		);
		expect(frames).toHaveLength(1);
		const [frame] = frames as [PaintedOutline];
		expect(
			allNodes.filter((_, nodeIndex) => contains(frame, positions[nodeIndex] as { x: number; y: number })),
		).toEqual(members);
		const titles = words.filter(({ text }) => text === region);
		expect(titles).toHaveLength(1);
		expect(titles.every((title) => contains(frame, title))).toBe(true);
	}
});

test("a node's outline shows its role", async () => {
	await openTopology("front-door");
	const countOutlines = async (): Promise<readonly number[]> => {
		const { icons } = await staticLayer();
		return [nodeOutlines.circle, nodeOutlines.diamond, nodeOutlines.square].map(
			(outline) => icons.filter((icon) => icon === outline).length,
		);
	};
	await expect.poll(countOutlines, eventually).toEqual([1, 1, 5]);
});
