/**
 * Draws the plan with the shared node symbols: regions, links, nodes, the selection and the errors. It handles no
 * input.
 */
import type { ReactElement } from "react";
import type { Point } from "../../../drawing/geometry/points.ts";
import { shapeForRole } from "../../../drawing/node-state.ts";
import { palettes } from "../../../drawing/palette.ts";
import { displayName, labelSides, lineHeight, notePx } from "../../../drawing/topology/item-sizes.ts";
import { nodeOutlines, nodeSymbolUrl, symbolImageRatio } from "../../../drawing/topology/node-symbol.ts";
import { useActiveTheme } from "../../drawing/use-theme.ts";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import type { Gesture, Viewport } from "./plan-graph.ts";
import type { PlanScene, SceneLink, SceneNode } from "./plan-scene.ts";
import { errorCountOf, isSelected, selectedEntry } from "./state/editing-state.ts";
import { groupNumbersOf, isMarked, type PickedPart } from "./state/plan-picking.ts";
import "./plan.css";

const labels = strings.editor;
/** The radius for which `nodeOutlines` are drawn. */
const outlineRadius = 10;
const groupClasses = ["plan-first-group", "plan-second-group", "plan-third-group"] as const;
const noOffset: Point = { x: 0, y: 0 };

interface PlanDrawingProps {
	readonly scene: PlanScene;
	readonly viewport: Viewport;
	readonly gesture: Gesture | null;
}

export function PlanDrawing({ scene, viewport, gesture }: PlanDrawingProps): ReactElement {
	const selected = useEditingState(selectedEntry);
	const move = gesture?.kind === "move" ? gesture.move : undefined;
	const isConnecting = useEditingState((state) => state.tool === "connect");
	const picker = useEditingState((state) => state.picker);
	const marks = useEditingState((state) => state.marks);
	const dimming = ({ kind }: PickedPart): string | undefined =>
		picker === null || picker.accepts.includes(kind) ? undefined : "plan-dimmed";
	const offsetOf = (node: SceneNode): Point => (move?.nodes.includes(node) ? move.offset : noOffset);
	const routeOf = ({ ends, points }: SceneLink): readonly Point[] =>
		ends.every((end) => offsetOf(end) === noOffset)
			? points
			: ends.map((end) => ({ x: end.x + offsetOf(end).x, y: end.y + offsetOf(end).y }));
	return (
		<svg className="plan-drawing" aria-hidden="true">
			<g transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.zoom})`} fontSize={notePx(scene.style)}>
				{scene.regions.map(({ id, name, node, entry, picked, box: { left, top, right, bottom } }) => (
					<rect
						key={id}
						className={
							(move === undefined ? entry === selected || isMarked(marks, picked) : move.region === name)
								? "plan-region is-selected"
								: "plan-region"
						}
						x={left + offsetOf(node).x}
						y={top + offsetOf(node).y}
						width={right - left}
						height={bottom - top}
						rx={14}
					/>
				))}
				{scene.links.map((link) => (
					<g key={link.id} className={dimming(link.picked)}>
						<Link link={link} points={routeOf(link)} />
					</g>
				))}
				{gesture?.kind === "link" && isConnecting && (
					<line className="plan-new-link" x1={gesture.node.x} y1={gesture.node.y} x2={gesture.to.x} y2={gesture.to.y} />
				)}
				{gesture?.kind !== "move" &&
					scene.latencies.map(({ x, y, text }) => (
						<text key={`${x} ${y}`} className="plan-note" x={x} y={y} textAnchor="middle" dominantBaseline="central">
							{text}
						</text>
					))}
				{scene.nodes.map((node) => (
					<g
						key={node.id}
						className={dimming(node.picked)}
						transform={`translate(${offsetOf(node).x} ${offsetOf(node).y})`}
					>
						<Node node={node} style={scene.style} />
					</g>
				))}
				{gesture?.kind === "enclose" && (
					<rect
						className="plan-new-link"
						x={gesture.box.left}
						y={gesture.box.top}
						width={gesture.box.right - gesture.box.left}
						height={gesture.box.bottom - gesture.box.top}
					/>
				)}
			</g>
		</svg>
	);
}

function ErrorBadge({ x, y }: Point): ReactElement {
	return (
		<g className="plan-badge" transform={`translate(${x} ${y})`}>
			<circle r={10} />
			<path d="M0-5V1M0 5v.1" />
		</g>
	);
}

function Link({ link, points }: { readonly link: SceneLink; readonly points: readonly Point[] }): ReactElement {
	const isHighlighted = useEditingState((state) => isSelected(state, link) || isMarked(state.marks, link.picked));
	const hasErrors = useEditingState((state) => link.entry.kind === "link" && errorCountOf(state, link.entry) > 0);
	const path = points.map(({ x, y }) => `${x},${y}`).join(" ");
	return (
		<>
			{isHighlighted && <polyline className="plan-ring" points={path} strokeWidth={9} />}
			<polyline className={isHighlighted ? "plan-link is-selected" : "plan-link"} points={path} />
			{hasErrors && <ErrorBadge {...link.middle} />}
		</>
	);
}

function Node({ node, style }: { readonly node: SceneNode; readonly style: PlanScene["style"] }): ReactElement {
	const { x, y, radius, label, vertex, entry, count } = node;
	const colours = palettes[useActiveTheme()];
	const isHighlighted = useEditingState((state) =>
		state.linkStart === null ? state.picker === null && isSelected(state, node) : state.linkStart === node.name,
	);
	const marks = useEditingState((state) => state.marks);
	const groups = groupNumbersOf(marks, node.picked);
	const groupClass = groups[0] === undefined ? "" : groupClasses[(groups[0] - 1) % groupClasses.length];
	const errorCount = useEditingState((state) => errorCountOf(state, entry));
	const isNode = vertex.kind === "node";
	const role = isNode ? vertex.role : "switch";
	const imagePx = radius * symbolImageRatio;
	const editing = useEditing();
	const usualNote = count > 1 ? strings.start.nodes(count) : editing.noteOn(node.name);
	const note = !isNode ? "" : errorCount > 0 ? labels.errors(errorCount) : usualNote;
	const side = labelSides[node.side];
	const textX = side.x > 0 ? label.left : side.x < 0 ? label.right : (label.left + label.right) / 2;
	// Without a note, the name moves next to the symbol.
	const spareHeight = isNode && note === "" ? lineHeight(style) : 0;
	const nameY = label.top + style.fontPx * 0.85 + (spareHeight * (1 - side.y)) / 2 + side.y * 4;
	const ringScale = (radius + 6) / outlineRadius;
	return (
		<g className={groupClass}>
			{(isHighlighted || groups.length > 0 || isMarked(marks, node.picked)) && (
				<path
					className="plan-ring"
					d={nodeOutlines[shapeForRole(role)]}
					transform={`translate(${x} ${y}) scale(${ringScale})`}
					strokeWidth={4.5 / ringScale}
				/>
			)}
			<image
				href={nodeSymbolUrl({ role, state: node.vertex.isSpare && count === 1 ? "off" : undefined }, colours)}
				x={x - imagePx / 2}
				y={y - imagePx / 2}
				width={imagePx}
				height={imagePx}
			/>
			<g textAnchor={side.x > 0 ? "start" : side.x < 0 ? "end" : "middle"}>
				<text
					className={isNode ? "plan-name" : "plan-note"}
					x={textX}
					y={nameY}
					fontSize={isNode ? style.fontPx : undefined}
				>
					{displayName(count > 1 ? entry.label : node.name)}
				</text>
				<text className={errorCount > 0 ? "plan-note is-error" : "plan-note"} x={textX} y={nameY + lineHeight(style)}>
					{note}
				</text>
			</g>
			{errorCount > 0 && <ErrorBadge x={x + radius * 0.8} y={y - radius * 0.8} />}
			{groups.length > 0 && (
				<g className="plan-group-badge" transform={`translate(${x - radius * 0.9} ${y - radius * 0.9})`}>
					<circle r={11} />
					<text textAnchor="middle" dominantBaseline="central">
						{groups.join()}
					</text>
				</g>
			)}
		</g>
	);
}
