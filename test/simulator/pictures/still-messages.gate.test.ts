/** In a still picture, no message covers a text with a number. Both are read from the picture's markup. */

import type { Element } from "@xmldom/xmldom";
import { expect, test } from "vitest";
import { type Box, boxAround, overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import { distance } from "../../../src/drawing/geometry/points.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { estimateWidth } from "../../../src/drawing/text/fonts.ts";
import { layOutCluster } from "../../../src/drawing/topology/cluster-layout.ts";
import { clearOfNumbers } from "../../../src/drawing/topology/message-clearance.ts";
import { messagePaths } from "../../../src/drawing/topology/small-symbols.ts";
import { topologySvg } from "../../../src/drawing/topology/topology-svg.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { required } from "../../../src/shared/errors.ts";
import { flowCanvases, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";
import { descendants, parseMarkup, textOf } from "./markup.ts";

/** The runs of larger labs take too long. */
const nodesMax = 16;
const timesUs = [301_300, 502_700, 750_900, 1_001_900, 1_204_100];
/** Half the width and height of each symbol's path. */
const extents = new Map([
	[messagePaths.envelope as string, { x: 1, y: 0.72 }],
	[messagePaths.ring, { x: 0.72, y: 0.72 }],
	[messagePaths.cross, { x: 0.8, y: 0.8 }],
]);

function messageBoxes(drawing: Element): readonly Box[] {
	return descendants(drawing, "path").flatMap((path) => {
		const extent = extents.get(path.getAttribute("d") ?? "");
		const [x = 0, y = 0, scale = 0] = (path.getAttribute("transform")?.match(/-?[\d.]+/g) ?? []).map(Number);
		return extent ? [boxAround({ x, y }, { width: extent.x * scale * 2, height: extent.y * scale * 2 })] : [];
	});
}

function coveredNumbers(drawing: Element, messages: readonly Box[]): readonly string[] {
	const numbers = descendants(drawing, "text").filter((element) => /\d/.test(textOf(element)));
	return numbers.flatMap((element) => {
		const [x = 0, y = 0, sizePx = 0] = ["x", "y", "font-size"].map((name) => Number(element.getAttribute(name)));
		const width = estimateWidth(textOf(element), sizePx);
		const anchor = element.getAttribute("text-anchor");
		const left = x - (anchor === "end" ? width : anchor === "middle" ? width / 2 : 0);
		const box = { left, right: left + width, top: y - sizePx * 0.75, bottom: y };
		return messages.some((message) => overlapArea(message, box) > 0) ? [textOf(element)] : [];
	});
}

test("no message covers a number in the built-in labs, with or without the wiring", () => {
	const covered: string[] = [];
	let messageCount = 0;
	for (const plan of labIds.map((lab) => labPlan(lab)).filter(({ nodes }) => nodes.length <= nodesMax)) {
		const request = { plan, outline: outlineLab(plan, captionsByName), size: flowCanvases["1024x768"] };
		const layouts = [false, true].map((showsWiring) => layOutCluster({ ...request, showsWiring }));
		for (const snapshot of snapshotsOf(plan, [], timesUs).filter(({ flights }) => flights.length > 0))
			for (const layout of layouts) {
				const heading = { title: plan.title, details: [] };
				const svg = topologySvg({ ...snapshot, plan, layout, heading, palette: palettes.light });
				const groups = descendants(parseMarkup(svg, "image/svg+xml"), "g");
				const drawing = required(
					groups.find((group) => group.hasAttribute("font-family")),
					"the drawing",
				);
				const messages = messageBoxes(drawing);
				messageCount += messages.length;
				const place = `${plan.labId} at ${snapshot.view.virtualUs} us`;
				covered.push(...coveredNumbers(drawing, messages).map((text) => `${place}: ${text}`));
			}
	}
	expect(messageCount).toBeGreaterThan(200);
	expect(covered).toEqual([]);
});

test("a message slides along its line off a number, and the other messages stay", () => {
	const path = [0, 200].map((x) => ({ x, y: 50 }));
	const style = { form: "message", isCopy: false } as const;
	const messages = [100, 30].map((x) => ({ at: { x, y: 50 }, style, path }));
	const number = boxAround({ x: 98, y: 50 }, { width: 16, height: 14 });
	const [moved, other] = clearOfNumbers(messages, { items: [] }, { numbers: [number], sizePx: 8 });
	const { at } = required(moved, "the first message");
	expect(at.y).toBe(50);
	expect(at.x - 8).toBeGreaterThan(number.right);
	expect(distance(at, { x: 100, y: 50 })).toBeLessThan(20);
	expect(other).toBe(messages[1]);
});
