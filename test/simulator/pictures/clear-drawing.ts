/** Checks by what is painted that a flow view is clear: its texts, its walls, its frames, and clicks on its nodes. */

import { expect } from "vitest";
import { type Box, inflate, isWithin, overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import type { TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";
import type { TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { hitTest } from "../../../src/renderer/features/run/topology/hit-testing.ts";
import { paintScene } from "../../support/drawing/flow-picture.ts";
import { wallProblems } from "../../support/drawing/topology-geometry.ts";

export const linkHitPx = 14;

export const overlap = (a: Box, b: Box): boolean => overlapArea(inflate(a, -0.1), b) > 0;

function textProblems({ layout, texts }: ReturnType<typeof paintScene>): readonly string[] {
	const symbols = layout.items.filter(({ kind, isBead }) => kind === "node" && !isBead);
	return texts.flatMap(({ text, sizePx, box }, index) => [
		...(sizePx < 13 ? [`"${text}" has ${sizePx} px`] : []),
		...(isWithin(box, layout.size) ? [] : [`"${text}" is off the canvas`]),
		...texts
			.slice(0, index)
			.filter((other) => overlap(box, other.box))
			.map((other) => `"${text}" overlaps "${other.text}"`),
		...symbols.filter(({ body }) => overlap(box, body)).map(({ name }) => `"${text}" covers ${name}`),
	]);
}

export function expectClear(layout: TopologyLayout, scenes: readonly TopologyScene[]): void {
	const pictures = scenes.map((scene) => paintScene(layout, scene));
	for (const [index, picture] of pictures.entries()) {
		const { nodes, partition } = scenes[index] as TopologyScene;
		expect(textProblems(picture)).toEqual([]);
		expect(picture.markup).not.toContain("NaN");
		expect(picture.symbols, "the places of the nodes").toEqual(pictures[0]?.symbols);
		expect(wallProblems(picture.layout, partition ?? [], nodes.length)).toEqual([]);
	}
	for (const { nodes, box } of layout.frames) {
		const inside = layout.items.filter(({ kind, body }) => kind !== "switch" && overlap(body, box));
		expect(new Set(inside.flatMap(({ vertices }) => vertices)), "the nodes in a frame").toEqual(new Set(nodes));
	}
	for (const [node, vertex] of layout.vertices.entries())
		if (vertex !== undefined && vertex.item.kind !== "switch")
			expect(hitTest(layout, vertex, linkHitPx)).toEqual({ kind: "node", node });
}
