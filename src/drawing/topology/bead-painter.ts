/** Paints the members of a ring that is too full for labels, and the legend that counts them. Pure. */

import { required } from "../../shared/errors.ts";
import { type Box, overlapArea } from "../geometry/boxes.ts";
import { drawingLabels } from "../labels.ts";
import { loadTone, nodeTones } from "../node-state.ts";
import { asPart, asPiece } from "./graph-part.ts";
import { beadLegendPx, labelBox, lineHeight, notePx } from "./item-sizes.ts";
import { boundaryBoxes } from "./link-annotations.ts";
import { dimOpacity, isTroubled, type Painter, paintRings, textRun } from "./node-painter.ts";
import { badgeAt, paintAlertBadge, paintBadge, paintCross } from "./node-symbol.ts";
import type { PlacedVertex } from "./topology-layout.ts";
import type { NodeLook, TopologyScene } from "./topology-scene.ts";
import { occupiedBoxes } from "./wiring-layout/placement.ts";

type BeadLook = Pick<NodeLook, "state" | "isFilled">;
type Circle = Pick<PlacedVertex, "x" | "y" | "radius">;

const legend = { fontPx: 14, markRadiusPx: 8, markGapPx: 6, entryGapPx: 18 };
const legendLooks = {
	filled: { state: "up", isFilled: true },
	hollow: { state: "up", isFilled: false },
	down: { state: "down" },
} as const satisfies { readonly [mark: string]: BeadLook };

const isOff = ({ state }: BeadLook): boolean => state === "down" || state === "booting" || state === "off";
const isSolid = (look: BeadLook): boolean => look.isFilled === true && !isOff(look);

function paintDisc({ surface, palette }: Painter, { x, y, radius }: Circle, look: BeadLook): void {
	const isHollow = look.isFilled === false && look.state === "up";
	const colour = isHollow ? palette.faint : palette[nodeTones[look.state]];
	asPiece(surface, "body", () => {
		surface.circle(x, y, radius, { fill: palette.raised });
		surface.circle(x, y, radius, {
			fill: colour,
			fillOpacity: isSolid(look) ? 1 : isHollow ? 0 : 0.14,
			stroke: colour,
			widthPx: 2,
			...(isOff(look) && { dash: [radius * 0.34, radius * 0.2] }),
		});
	});
	if (look.state === "down") paintCross(surface, { x, y, radius }, palette);
}

/** A disc with the node's number, filled from below by its load. */
function paintBead(painter: Painter, vertex: PlacedVertex, look: NodeLook): void {
	const { surface, palette } = painter;
	const { x, y, radius } = vertex;
	const { state, loadRatio } = look;
	// A client's outline is a circle, too.
	const symbol = { x, y, radius, role: "client", state };
	asPiece(surface, "ring", () => paintRings(painter, symbol, look));
	surface.faded(look.isDimmed && !look.isSelected ? dimOpacity : 1, () => {
		paintDisc(painter, vertex, look);
		if (state === "down") return;
		if (loadRatio !== null && !isSolid(look)) {
			const height = radius * 2 * Math.min(1, loadRatio);
			const style = { fill: palette[loadTone(loadRatio)], fillOpacity: 0.4 };
			const area = { x: x - radius, y: y + radius - height, width: radius * 2, height };
			surface.clipped(area, () => surface.circle(x, y, radius, style));
		}
		const sizePx = painter.layout.style.fontPx;
		const fill = isSolid(look) ? palette.raised : palette.ink;
		const number = /\d{1,3}$/.exec(look.name)?.[0] ?? "";
		surface.text(number, { x, y: y + sizePx * 0.35, sizePx, weight: 600, anchor: "middle", fill });
	});
	if (state !== "up" && state !== "down") paintBadge(surface, symbol, "right", palette);
	if (isTroubled(look)) paintAlertBadge(surface, badgeAt(symbol, "lowerRight"), palette);
}

function paintLegend(painter: Painter, entries: NonNullable<TopologyScene["legend"]>): void {
	const { fontPx, markRadiusPx, markGapPx, entryGapPx } = legend;
	const { size } = painter.layout;
	const runs = entries.map(({ mark, text }) => ({ mark, run: textRun(painter, text, fontPx, "ink") }));
	const besideTextPx = markRadiusPx * 2 + markGapPx + entryGapPx;
	const widthPx = runs.reduce((sum, { run }) => sum + run.widthPx + besideTextPx, -entryGapPx);
	const y = size.height - beadLegendPx + legend.markRadiusPx / 2;
	let x = (size.width - widthPx) / 2;
	for (const { mark, run } of runs) {
		paintDisc(painter, { x: x + markRadiusPx, y, radius: markRadiusPx }, legendLooks[mark]);
		run.paint({ x: x + markRadiusPx * 2 + markGapPx, y });
		x += run.widthPx + besideTextPx;
	}
}

/**
 * A bead that is not simply up also gets its name and state outside the ring, if there is room.
 * @returns the room of these texts
 */
export function paintBeads(painter: Painter, scene: TopologyScene, linkBoxes: readonly Box[]): readonly Box[] {
	const { style, size, items, vertices } = painter.layout;
	const beads = items.filter(({ isBead }) => isBead);
	const taken = [...occupiedBoxes(painter.layout), ...boundaryBoxes(painter.layout), ...linkBoxes];
	const givenCount = taken.length;
	const canvas = { left: 0, top: 0, right: size.width, bottom: size.height - beadLegendPx };
	for (const item of beads) {
		const vertex = required(vertices[item.vertices[0]], "a vertex");
		const look = scene.nodes[item.vertices[0]];
		if (look === undefined) continue;
		asPart(painter.surface, { kind: "node", vertex: item.vertices[0] }, () => paintBead(painter, vertex, look));
		if (look.state === "up") continue;
		const text = item.tileText ?? `${look.name} ${drawingLabels.nodeStates[look.state]}`;
		const run = textRun(painter, text, notePx(style), nodeTones[look.state]);
		const sizes = {
			body: { width: vertex.radius * 2, height: vertex.radius * 2 },
			label: { width: run.widthPx, height: lineHeight(style) },
		};
		const outwards = item.y < size.height / 2 ? "above" : "below";
		const sideways = item.x < size.width / 2 ? "Left" : "Right";
		const box = [item.side, `${outwards}${sideways}` as const]
			.map((side) => labelBox({ ...item, side }, sizes))
			.find(
				(spot) =>
					overlapArea(spot, canvas) >= overlapArea(spot, spot) && taken.every((other) => !overlapArea(spot, other)),
			);
		if (box === undefined) continue;
		taken.push(box);
		run.paint({ x: box.left, y: (box.top + box.bottom) / 2 }, "middle");
	}
	if (beads.length > 0 && scene.legend !== undefined) paintLegend(painter, scene.legend);
	return taken.slice(givenCount);
}
