/** Renders one node as SVG: shape by role, colour and icon by state, load bar and queue badge. Pure. */
import type { NodeView } from "../../projection/snapshot.ts";
import type { Box } from "../boxes.ts";
import type { Point } from "../message-path.ts";
import { nodeIcons } from "../node-icons.ts";
import { estimateQueueLength, loadTone, type NodeShape, type NodeState, nodeTones } from "../node-state.ts";
import type { DrawingPalette } from "../palette.ts";
import { element, svgNumber, svgText } from "../svg.ts";
import { loadBar } from "./load-bar.ts";
import { nodeRadius } from "./node-radius.ts";
import { nodeOutlinePath, queueBadge } from "./topology-icons.ts";
import type { InsideNumber } from "./topology-layout.ts";

export function nodeSvg(
	centre: Point,
	shape: NodeShape,
	state: NodeState,
	view: NodeView,
	insideNumber: InsideNumber | undefined,
	palette: DrawingPalette,
): string {
	const colour = palette[nodeTones[state]];
	const isOffline = state === "down" || state === "booting";
	const outline = nodeOutlinePath(shape, centre, nodeRadius);
	const scale = (nodeRadius * (isOffline ? 1.15 : 0.95)) / 24;
	const iconY = isOffline ? centre.y : centre.y - nodeRadius * 0.22;
	const queueLength = estimateQueueLength(view);
	return element(
		"g",
		{},
		element("path", { d: outline, fill: palette.raised }),
		element("path", {
			d: outline,
			fill: colour,
			"fill-opacity": state === "up" ? 0.1 : isOffline ? 0.05 : 0.2,
			stroke: colour,
			"stroke-width": 2.7,
			"stroke-dasharray": isOffline ? "8 6" : undefined,
		}),
		insideNumber !== undefined && state === "up"
			? svgText(insideNumber.text, {
					x: centre.x,
					y: iconY + insideNumber.sizePx * 0.36,
					size: insideNumber.sizePx,
					weight: 700,
					anchor: "middle",
					fill: palette.ink,
				})
			: element("path", {
					d: nodeIcons[state],
					transform: `translate(${svgNumber(centre.x - 12 * scale)} ${svgNumber(iconY - 12 * scale)}) scale(${svgNumber(scale)})`,
					fill: "none",
					stroke: colour,
					"stroke-width": 2.9,
					"stroke-linecap": "round",
					"stroke-linejoin": "round",
				}),
		isOffline ? "" : loadBarSvg(centre, view.utilisationRatio, palette),
		queueLength > 0 ? queueBadge(queueLength, centre.x + nodeRadius + 8, centre.y - nodeRadius, palette) : "",
	);
}

function loadBarSvg(centre: Point, utilisationRatio: number, palette: DrawingPalette): string {
	const { frame, filled, overload, limitLine } = loadBar(centre, nodeRadius, utilisationRatio);
	const box = ({ left, top, right, bottom }: Box, attributes: Parameters<typeof element>[1]): string =>
		element("rect", { x: left, y: top, width: right - left, height: bottom - top, ...attributes });
	const limitLinePath = verticalLinePath(limitLine.x, limitLine.top, limitLine.bottom);
	return (
		box(frame, { fill: palette.surface }) +
		box(filled, { fill: palette[loadTone(utilisationRatio)] }) +
		box(frame, { fill: "none", stroke: overload === undefined ? palette.soft : palette.bad, "stroke-width": overload === undefined ? 1 : 1.8 }) +
		(overload === undefined ? "" : box(overload, { fill: palette.bad })) +
		element("path", { d: limitLinePath, stroke: palette.raised, "stroke-width": 4.6 }) +
		element("path", { d: limitLinePath, stroke: palette.ink, "stroke-width": 2.4 })
	);
}

const verticalLinePath = (x: number, top: number, bottom: number): string => `M${svgNumber(x)} ${svgNumber(top)}V${svgNumber(bottom)}`;
