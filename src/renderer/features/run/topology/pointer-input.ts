/** Turns Cytoscape's pointer events into selections, uses of the armed tool, menus and expanded groups. */

import type { EventObject } from "cytoscape";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { tileTextOf } from "../../../../drawing/topology/spare-tiles.ts";
import { hasNamelessMembers } from "../../../../drawing/topology/topology-model.ts";
import type { SelectedToken } from "../../../../shared/view/shelves.ts";
import { strings } from "../../../strings.ts";
import { focusedNoteField } from "../actions/write-note.ts";
import { acceptsTarget, type DrawnTarget, isSelectable } from "../state/commands/tool.ts";
import { isPlaying, type Target } from "../state/run-state.ts";
import { applyTool, switchOnOrInspect } from "../tools/apply-tool.ts";
import { type Hit, hitTest } from "./hit-testing.ts";
import { aimAt, pointAt, type TopologyView, targetOf, toggleGroupOf, toScreen } from "./topology-view.ts";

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
	const seesMessages = tool.kind === "select" && !isCovered;
	const message = seesMessages ? scene.messages.messageAt(event.renderedPosition) : undefined;
	return message === undefined ? hit : { kind: "message", flight: message.flight };
}

/** The other tools take a token for its holder. */
const tokenOf = ({ run, scene }: TopologyView, { position }: EventObject): SelectedToken | undefined =>
	run.selection.tool.kind === "select" ? scene.tokenAt(position) : undefined;

interface Tap {
	readonly event: EventObject;
	readonly hit: Hit | Target | undefined;
	readonly target: DrawnTarget | null;
	readonly at: Point;
}

/** @param noteField the text box of a note, if the tap took the focus from it */
function onTap(view: TopologyView, event: EventObject, noteField: HTMLElement | null): void {
	const { selection, state } = view.run;
	const hit = hitOf(view, event);
	const tap = { event, hit, target: targetOf(view, hit), at: toScreen(view, event.renderedPosition) };
	pointAt(view, tap.target);
	if (selection.tool.kind !== "select") tapWithTool(view, tap);
	else if (state.mode === "comparing") tapInComparison(view, tap);
	else if (state.side === "notes" && hit?.kind !== "toggle") tapForNote(view, tap, noteField);
	else tapToInspect(view, tap);
}

function tapWithTool(view: TopologyView, tap: Tap): void {
	const { event, hit, target, at } = tap;
	const { selection, state } = view.run;
	const isLink = hit?.kind === "link" || hit?.kind === "links";
	if (hit?.kind === "toggle") toggleGroupOf(view, hit.first);
	// The Clock tool stays armed, and a comparison has no toolbar that would show this.
	else if (isLink && selection.tool.kind === "clock" && state.mode === "comparing") tapInComparison(view, tap);
	else {
		// A finger does not hover, so its last aim would stay.
		if (event.originalEvent.type.startsWith("touch")) aimAt(view, null);
		void applyTool(view, { target, at, keepsTool: event.originalEvent.shiftKey });
	}
}

/** A comparison has no inspector, so a tap opens the menu. */
function tapInComparison(view: TopologyView, tap: Tap): void {
	if (tap.target === null || isBackdrop(tap)) tapBackdrop(view, tap);
	else onContextTap(view, tap.event);
}

/** The tap chooses a note's node. While the user writes, one that misses must not replace the panel either. */
function tapForNote(view: TopologyView, tap: Tap, noteField: HTMLElement | null): void {
	if (tap.target?.kind === "node") void view.run.selection.select(tap.target);
	else if (noteField !== null && tap.hit?.kind !== "group") void view.run.selection.select(null);
	else tapToInspect(view, tap);
	// Otherwise the next letters would be shortcuts.
	noteField?.focus();
}

function tapToInspect(view: TopologyView, tap: Tap): void {
	const { run } = view;
	const { target, at } = tap;
	const token = tokenOf(view, tap.event);
	if (token?.event !== undefined) run.selection.inspect({ kind: "event", index: token.event }, token);
	else if (target === null || isBackdrop(tap)) tapBackdrop(view, tap);
	else if (target.kind === "node") switchOnOrInspect(view, target.node, at);
	else if (isSelectable(target)) run.selection.inspect(target);
	else view.openMenu({ target, ...at });
}

/** A group's box or its button. */
const isBackdrop = ({ hit, target }: Tap): boolean => target?.kind === "group" || groupToToggle(hit) !== undefined;

/** The first node of the group that a tap here opens or closes. */
const groupToToggle = (hit: Tap["hit"]): number | undefined =>
	hit?.kind === "toggle" || hit?.kind === "group" ? hit.first : undefined;

function tapBackdrop(view: TopologyView, { hit }: Tap): void {
	const first = groupToToggle(hit);
	if (first === undefined) void view.run.selection.select(null);
	else toggleGroupOf(view, first);
}

function onContextTap(view: TopologyView, event: EventObject): void {
	const { run } = view;
	const hit = hitOf(view, event);
	const at = toScreen(view, event.renderedPosition);
	const target = targetOf(view, hit);
	if (target === null) return;
	if (isSelectable(target)) void run.selection.select(target);
	view.openMenu({ target, ...at });
}

/** A tile or a bead has no room for its name. */
function titleOf({ run, graph, scene }: TopologyView, node: number): string {
	const look = scene.lookOf(node);
	if (look === undefined || !hasNamelessMembers(graph.layout.vertices[node]?.item)) return "";
	if (look.state === "off") return tileTextOf(run.plan, node);
	const load = look.loadRatio === null ? "" : `${Math.round(look.loadRatio * 100)}%`;
	return strings.topology.tileTitle(look.name, strings.nodeStates[look.state], load);
}

function onMove(view: TopologyView, event: EventObject): void {
	const { container, run } = view;
	const { tool } = run.selection;
	const hit = hitOf(view, event);
	const target = targetOf(view, hit);
	// Spread links stay spread while the pointer crosses the gaps between them.
	if (target !== null) pointAt(view, target);
	aimAt(view, tool.kind === "select" ? null : target);
	const toggles = groupToToggle(hit) !== undefined;
	const isInert = target === null || (tool.kind === "select" && target.kind === "group");
	const token = tokenOf(view, event);
	const isOverTarget = isInert ? toggles : acceptsTarget(tool, target);
	container.classList.toggle("is-over-target", isOverTarget || token?.event !== undefined);
	container.title =
		token?.description ?? (hit?.kind === "node" && tool.kind === "select" ? titleOf(view, hit.node) : "");
}

export function onPointerLeft(view: TopologyView): void {
	pointAt(view, null);
	aimAt(view, null);
}

export function listenToPointer(view: TopologyView): void {
	const { core } = view.graph;
	let noteField: HTMLElement | null = null;
	// Before the press moves the focus.
	const onPress = (): void => {
		noteField = focusedNoteField();
	};
	view.container.addEventListener("pointerdown", onPress, { capture: true });
	core.on("destroy", () => view.container.removeEventListener("pointerdown", onPress, { capture: true }));
	core.on("tap", (event) => onTap(view, event, noteField));
	core.on("cxttap", (event) => onContextTap(view, event));
	core.on("mousemove", (event) => onMove(view, event));
}
