/** Turns Cytoscape's pointer events into selections, uses of the armed tool, menus and expanded groups. */
import type { EventObject } from "cytoscape";
import { strings } from "../../../strings.ts";
import { groupsOf } from "../actions/targets.ts";
import { isPlaying, type Target } from "../state/run-state.ts";
import { acceptsTarget } from "../state/tool.ts";
import { applyTool } from "../tools/apply-tool.ts";
import { type Hit, hitTest } from "./hit-testing.ts";
import { aimAt, pointAt, type TopologyView, toggleGroupOf, toScreen } from "./topology-view.ts";

/** How far from a link's line a click still hits it. */
const linkHitPx = { mouse: 14, touch: 22 };

function hitOf(view: TopologyView, event: EventObject): Hit | Target | undefined {
	const { run, graph, scene } = view;
	const { tool } = run.selection;
	const wanted = tool.kind === "action" ? tool.target : undefined;
	const tolerancePx = event.originalEvent.type.startsWith("touch") ? linkHitPx.touch : linkHitPx.mouse;
	const hit = hitTest(
		graph.layout,
		event.position,
		tolerancePx / graph.core.zoom(),
		wanted === "link" ? wanted : undefined,
	);
	// Moving messages would take the clicks that are meant for a busy link.
	const isCovered = hit?.kind === "node" || (hit?.kind === "link" && isPlaying(run.state));
	const seesMessages = wanted === "message" || (tool.kind === "select" && !isCovered);
	const message = seesMessages ? scene.messages.messageAt(event.renderedPosition) : undefined;
	return message === undefined ? hit : { kind: "message", flight: message.flight };
}

const targetOf = (hit: Hit | Target | undefined): Target | { readonly kind: "wall" } | null =>
	hit === undefined || hit.kind === "region" || hit.kind === "group" ? null : hit;

function onTap(view: TopologyView, event: EventObject): void {
	const { selection } = view.run;
	const hit = hitOf(view, event);
	const target = targetOf(hit);
	const at = toScreen(view, event.renderedPosition);
	pointAt(view, target);
	if (hit?.kind === "group") toggleGroupOf(view, hit.first);
	else if (selection.tool.kind !== "select") {
		// A finger does not hover, so its last aim would stay.
		if (event.originalEvent.type.startsWith("touch")) aimAt(view, null);
		void applyTool(view, { target, at, keepsTool: event.originalEvent.shiftKey });
	} else if (target === null) void selection.select(null);
	else if (target.kind === "wall") view.openMenu({ target, ...at });
	else selection.inspect(target);
}

function onContextTap(view: TopologyView, event: EventObject): void {
	const { run } = view;
	const hit = hitOf(view, event);
	const at = toScreen(view, event.renderedPosition);
	const region =
		hit?.kind === "region" ? hit.region : hit?.kind === "group" ? (run.plan.nodes[hit.first]?.region ?? -1) : -1;
	const group = groupsOf(run.plan).find((candidate) => candidate.region === region);
	if (group !== undefined) view.openMenu({ target: { kind: "group", group }, ...at });
	const target = targetOf(hit);
	if (target === null) return;
	if (target.kind !== "wall") void run.selection.select(target);
	view.openMenu({ target, ...at });
}

/** A tile has no room for its name. */
function titleOf({ graph, scene }: TopologyView, node: number): string {
	const look = scene.lookOf(node);
	if (look === undefined || graph.layout.vertices[node]?.item.kind !== "summary") return "";
	const load = look.loadRatio === null ? "" : `${Math.round(look.loadRatio * 100)}%`;
	return strings.topology.tileTitle(look.name, strings.nodeStates[look.state], load);
}

function onMove(view: TopologyView, event: EventObject): void {
	const { container, run } = view;
	const { tool } = run.selection;
	const hit = hitOf(view, event);
	const target = targetOf(hit);
	// Spread links stay spread while the pointer crosses the gaps between them.
	if (target !== null) pointAt(view, target);
	aimAt(view, tool.kind === "select" ? null : target);
	container.classList.toggle("is-over-target", target === null ? hit?.kind === "group" : acceptsTarget(tool, target));
	container.title = hit?.kind === "node" && tool.kind === "select" ? titleOf(view, hit.node) : "";
}

export function onPointerLeft(view: TopologyView): void {
	pointAt(view, null);
	aimAt(view, null);
}

export function listenToPointer(view: TopologyView): void {
	const { core } = view.graph;
	core.on("tap", (event) => onTap(view, event));
	core.on("cxttap", (event) => onContextTap(view, event));
	core.on("mousemove", (event) => onMove(view, event));
}
