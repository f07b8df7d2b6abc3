/**
 * Paints the parts of a state timeline that depend on the time cursor or the selection: the nodes' symbols, the marked
 * lane with its takeovers, the start of the branch, and the header with the user's faults and the cursor's time.
 */
import { arrowhead } from "../../../../drawing/geometry/arrowhead.ts";
import { areaOf, boxAround, centreOf, inflate } from "../../../../drawing/geometry/boxes.ts";
import { type NodeState, nodeStateOf } from "../../../../drawing/node-state.ts";
import { type DrawingPalette, palettes } from "../../../../drawing/palette.ts";
import { type PlacedLane, placeText } from "../../../../drawing/state-timeline/marks.ts";
import type { TimeSpan } from "../../../../drawing/state-timeline/timeline-data.ts";
import type { StateTimelineLayout } from "../../../../drawing/state-timeline/timeline-layout.ts";
import { paintMarks } from "../../../../drawing/state-timeline/timeline-painter.ts";
import { type NamedAction, placeActionLabels } from "../../../../drawing/state-timeline/user-actions.ts";
import { headerPx, symbolColumnPx } from "../../../../drawing/state-timeline/window-frame.ts";
import { type Surface, smallHead, toStroke } from "../../../../drawing/surface.ts";
import { paintNodeSymbol } from "../../../../drawing/topology/node-symbol.ts";
import { formatAccountTime, formatTenths } from "../../../../shared/time-text.ts";
import { usPerSecond } from "../../../../shared/units.ts";
import { type RunState, shownUs } from "../state/run-state.ts";

export interface StateScene {
	readonly layout: StateTimelineLayout;
	readonly palette: DrawingPalette;
	readonly range: TimeSpan;
	readonly state: RunState;
	readonly markedNode: number | null;
}

const symbolRadiusPx = 9;
const headerTextY = 12;
const pillPx = { height: 20, padding: 6 };
const actionMarkPx = { halfWidth: 4.5, height: 7 };
/** In a wider range, the cursor's time has only tenths. */
const fineRangeUsMax = 3 * usPerSecond;

const isInRange = ({ fromUs, toUs }: TimeSpan, atUs: number): boolean => atUs >= fromUs && atUs <= toUs;

export function isForkInRange({ run }: RunState, range: TimeSpan): boolean {
	return run.branch > 0 && isInRange(range, run.forkUs);
}

/** Undefined if the nodes differ. */
function sharedStateOf(state: RunState, nodes: readonly number[], isLeader: boolean): NodeState | undefined {
	const views = nodes.flatMap((node) => state.shown?.view.nodes[node] ?? []);
	const states = new Set(views.map((view) => nodeStateOf(view, { isLeader, isSuspected: false })));
	return states.size === 1 ? [...states][0] : undefined;
}

function paintNames(surface: Surface, { layout, palette, state }: StateScene): void {
	const atUs = shownUs(state);
	const x = (layout.columns?.symbolLeftPx ?? 0) + symbolColumnPx / 2 - 2;
	for (const { nodes, box, bands } of layout.lanes) {
		const role = state.plan.nodes[nodes[0] ?? -1]?.role;
		if (role === undefined) continue;
		const look = bands.findLast((band) => isInRange(band, Math.min(atUs, layout.data.toUs)))?.look;
		const nodeState = sharedStateOf(state, nodes, look === "leading" || look === "leadingTroubled");
		paintNodeSymbol(surface, { x, y: centreOf(box).y, radius: symbolRadiusPx, role, state: nodeState }, palette);
	}
	for (const { nodes, marks } of layout.titles) {
		const isDown = sharedStateOf(state, nodes, false) === "down";
		paintMarks(surface, isDown ? marks.map((mark) => ({ ...mark, colour: "bad" })) : marks, palette);
	}
}

/** From where the node stopped to each bar that continues its tasks, or to its own such bars. */
function paintTakeovers(surface: Surface, { layout, palette }: StateScene, marked: PlacedLane): void {
	for (const lane of layout.lanes)
		for (const [i, { box, fromUs, takenFrom = [] }] of lane.bands.entries()) {
			// A bar also ends where only one of its tasks does.
			const added = takenFrom.filter((node) => lane.bands[i - 1]?.takenFrom?.includes(node) !== true);
			for (const origin of added.flatMap((node) => layout.lanes.find(({ nodes }) => nodes.includes(node)) ?? [])) {
				if (lane !== marked && origin !== marked) continue;
				const stop = origin.bands.findLast((band) => band.fromUs <= fromUs);
				const hasStopped = stop?.look === "down" || stop?.look === "paused";
				const from = { x: hasStopped ? stop.box.left : box.left, y: centreOf(origin.box).y };
				const to = { x: box.left, y: (centreOf(box).y + box.bottom) / 2 };
				surface.lines([toStroke([from, to])], { stroke: palette.surface, strokeOpacity: 0.8, widthPx: 4 });
				surface.lines([toStroke([from, to])], { stroke: palette.accent, widthPx: 1.6 });
				surface.lines([toStroke(arrowhead([from, to], smallHead).corners)], { fill: palette.accent }, true);
				surface.circle(from.x, from.y, 3, { fill: palette.accent });
			}
		}
}

function paintSelection(surface: Surface, scene: StateScene): void {
	const { layout, palette, markedNode } = scene;
	const { selection } = scene.state;
	const lane = layout.lanes.find(({ nodes }) => markedNode !== null && nodes.includes(markedNode));
	if (lane !== undefined) {
		const box = { ...inflate(lane.box, 2), left: (layout.columns?.symbolLeftPx ?? 0) - 3, right: lane.box.right + 4 };
		surface.rect(areaOf(box, 5), { fill: palette.select, fillOpacity: 0.12, stroke: palette.select, widthPx: 1.5 });
		paintTakeovers(surface, scene, lane);
	}
	const line = layout.arrows.lines.find(({ arrow }) => selection?.kind === "event" && arrow.index === selection.index);
	if (line === undefined) return;
	const { from, to } = line;
	surface.lines([[from.x, from.y, to.x, to.y]], { stroke: palette.select, strokeOpacity: 0.45, widthPx: 7 });
}

export function paintOverlay(surface: Surface, scene: StateScene): void {
	const { layout, palette, range, state } = scene;
	const lineAt = (atUs: number) => [[layout.axis.xOf(atUs), 0, layout.axis.xOf(atUs), layout.axisTopPx]];
	paintNames(surface, scene);
	paintSelection(surface, scene);
	if (isForkInRange(state, range))
		surface.lines(lineAt(state.run.forkUs), { stroke: palette.accent, widthPx: 2.5, dash: [3, 3] });
	if (isInRange(range, shownUs(state))) surface.lines(lineAt(shownUs(state)), { stroke: palette.select, widthPx: 2 });
}

export function paintHeader(
	surface: Surface,
	{ layout, palette, range, state }: StateScene,
	actions: readonly NamedAction[],
): void {
	const atUs = shownUs(state);
	const time = (range.toUs - range.fromUs > fineRangeUsMax ? formatTenths : formatAccountTime)(atUs);
	const width = layout.measure(time, true) + 2 * pillPx.padding;
	const cursorX = layout.axis.xOf(atUs);
	const centre = { x: Math.min(cursorX, layout.widthPx - width / 2 - 1), y: headerTextY };
	const pill = isInRange(range, atUs) ? boxAround(centre, { width, height: pillPx.height }) : null;
	if (pill !== null) {
		surface.rect(
			{ x: cursorX - 1, y: headerTextY, width: 2, height: headerPx - headerTextY },
			{ fill: palette.select },
		);
		surface.rect(areaOf(pill, pillPx.height / 2), { fill: palette.select });
		// The yellow needs dark text in both themes.
		paintMarks(
			surface,
			[placeText(layout, time, { ...centre, anchor: "middle", colour: "ink", isBold: true })],
			palettes.light,
		);
	}
	const { halfWidth, height } = actionMarkPx;
	for (const { atUs: actionUs, isRepair } of actions) {
		const x = layout.axis.xOf(actionUs);
		const corners = [x - halfWidth, headerPx - height, x + halfWidth, headerPx - height, x, headerPx];
		surface.lines([corners], { fill: isRepair ? palette.good : palette.bad }, true);
	}
	paintMarks(surface, placeActionLabels(layout, actions, { y: headerTextY, obstacle: pill }), palette);
}
