/** The keys of the focused topology: they move the selection or the aim of a tool, apply the tool, and zoom. */

import type { KeyboardEvent } from "react";
import type { Point } from "../../../../drawing/geometry/points.ts";
import type { PlacedVertex } from "../../../../drawing/topology/topology-layout.ts";
import { hasNamelessMembers } from "../../../../drawing/topology/topology-model.ts";
import { sentence } from "../../../strings/words.ts";
import { strings } from "../../../strings.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { acceptsTarget, isSelectable } from "../state/commands/tool.ts";
import type { Target } from "../state/run-state.ts";
import { applyTool, switchOnOrInspect } from "../tools/apply-tool.ts";
import { toolContextOf } from "../tools/tool-effect.ts";
import { stepTarget, type TargetStep, targetsOf } from "../tools/tool-targets.ts";
import { canExpand, nearestInDirection } from "./hit-testing.ts";
import { aimAt, pointAt, stagePositionOf, type TopologyView, toggleGroupOf, toScreen } from "./topology-view.ts";

export const zoomStepRatio = 1.25;

export const arrowDirections: { readonly [key: string]: Point } = {
	ArrowLeft: { x: -1, y: 0 },
	ArrowRight: { x: 1, y: 0 },
	ArrowUp: { x: 0, y: -1 },
	ArrowDown: { x: 0, y: 1 },
};
const zoomRatios: { readonly [key: string]: number } = {
	"+": zoomStepRatio,
	"=": zoomStepRatio,
	"-": 1 / zoomStepRatio,
};

function selectedTarget({ run }: TopologyView): Target | null {
	const { selection } = run.state;
	return selection?.kind === "node" || selection?.kind === "link" || selection?.kind === "message" ? selection : null;
}

/** The aim, if it suits the armed tool. */
function currentAim({ run }: TopologyView): DrawnTarget | null {
	const { aim } = run.selection.tools.get();
	const { tool } = run.selection;
	return aim !== null && tool.kind !== "select" && acceptsTarget(tool, aim) ? aim : null;
}

/** Also selects the target, so that the keys for the selection act on what is highlighted. */
function moveTo(view: TopologyView, target: DrawnTarget): void {
	const { core } = view.graph;
	void view.run.selection.select(isSelectable(target) ? target : null);
	pointAt(view, target);
	const at = stagePositionOf(view, target);
	if (at !== undefined && (at.x < 0 || at.y < 0 || at.x > core.width() || at.y > core.height()))
		core.panBy({ x: core.width() / 2 - at.x, y: core.height() / 2 - at.y });
	aimAt(view, target);
}

/** False for a hidden node and its links. */
function isDrawn({ run, graph }: TopologyView, target: DrawnTarget): boolean {
	const { vertices } = graph.layout;
	const link = target.kind === "link" ? run.plan.links[target.link] : undefined;
	if (link !== undefined) return vertices[link.a] !== undefined && vertices[link.b] !== undefined;
	if (target.kind === "group") return target.group.nodes.some((node) => vertices[node] !== undefined);
	return target.kind !== "node" || vertices[target.node] !== undefined;
}

/** Steps through all targets of the armed tool, beginning at the selection. */
export function stepAim(view: TopologyView, step: TargetStep["step"]): void {
	const { app, run } = view;
	const { tool } = run.selection;
	const targets = targetsOf(tool, toolContextOf(run.state));
	const drawn = targets.filter((target) => isDrawn(view, target));
	const target = stepTarget(drawn, { from: currentAim(view) ?? selectedTarget(view), step }, run.plan);
	if (target !== undefined) {
		moveTo(view, target);
		return;
	}
	const { nothingBroken, noLinks } = strings.faultTools.refusals;
	const reason = tool.kind === "action" ? noLinks : nothingBroken;
	app.showRejection(sentence(reason), toScreen(view, undefined));
}

/** Nodes are reached by direction. Links cross and overlap, so other targets are reached in order. */
function move(view: TopologyView, direction: Point): void {
	const { run, graph } = view;
	const { tool } = run.selection;
	if (tool.kind === "repair" || (tool.kind === "action" && tool.target !== "node")) {
		stepAim(view, direction.x + direction.y > 0 ? 1 : -1);
		return;
	}
	const from = currentAim(view) ?? selectedTarget(view);
	const nodes = graph.layout.vertices.slice(0, run.plan.nodes.length);
	const node = nearestInDirection(nodes, from?.kind === "node" ? from.node : undefined, direction);
	if (node !== undefined) moveTo(view, { kind: "node", node });
}

const isCollapsed = (vertex: PlacedVertex | undefined): boolean =>
	hasNamelessMembers(vertex?.item) && canExpand(vertex);

const focusClockSlider = (): void => document.querySelector<HTMLElement>(".clock-panel input")?.focus();

function activate(view: TopologyView, keepsTool: boolean): void {
	const { run, graph } = view;
	const { selection } = run.state;
	const target = currentAim(view);
	if (target !== null) {
		void applyTool(view, { target, at: toScreen(view, stagePositionOf(view, target)), keepsTool });
		if (run.selection.tool.kind === "clock") requestAnimationFrame(focusClockSlider);
	} else if (run.selection.tool.kind !== "select") stepAim(view, 0);
	else if (selection?.kind === "node" && isCollapsed(graph.layout.vertices[selection.node]))
		toggleGroupOf(view, selection.node);
	else if (run.state.mode === "comparing") openMenuOfSelection(view);
	else if (selection?.kind === "node")
		switchOnOrInspect(view, selection.node, toScreen(view, stagePositionOf(view, selection)));
	else if (selection !== null) run.selection.inspect(selection);
}

function openMenuOfSelection(view: TopologyView): void {
	const target = selectedTarget(view);
	if (target !== null) view.openMenu({ target, ...toScreen(view, stagePositionOf(view, target)) });
}

/** @returns whether the key was handled */
export function handleKey(view: TopologyView, { key, shiftKey, ctrlKey, metaKey, repeat }: KeyboardEvent): boolean {
	const direction = arrowDirections[key];
	const zoomRatio = ctrlKey || metaKey ? undefined : zoomRatios[key];
	const target = selectedTarget(view);
	if (direction !== undefined) move(view, direction);
	else if ((key === "PageDown" || key === "PageUp") && view.run.selection.tool.kind !== "select")
		stepAim(view, key === "PageDown" ? 1 : -1);
	else if (zoomRatio !== undefined) view.graph.zoomBy(zoomRatio);
	// The Enter that armed a tool may still be held down.
	else if (key === "Enter" && !repeat) activate(view, shiftKey);
	else if ((key === "ContextMenu" || (key === "F10" && shiftKey)) && target !== null) openMenuOfSelection(view);
	else return false;
	return true;
}
