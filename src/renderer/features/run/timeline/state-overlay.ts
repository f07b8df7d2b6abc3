/** Paints the window's marks on a state timeline: the selection, the start of the branch and the time cursor. */
import { areaOf, inflate } from "../../../../drawing/geometry/boxes.ts";
import type { DrawingPalette } from "../../../../drawing/palette.ts";
import type { TimeSpan } from "../../../../drawing/state-timeline/timeline-data.ts";
import type { StateTimelineLayout } from "../../../../drawing/state-timeline/timeline-layout.ts";
import type { Surface } from "../../../../drawing/surface.ts";
import { type RunState, shownUs } from "../state/run-state.ts";

export interface StateScene {
	readonly layout: StateTimelineLayout;
	readonly palette: DrawingPalette;
	readonly range: TimeSpan;
	readonly state: RunState;
	readonly markedNode: number | null;
}

const isInRange = ({ fromUs, toUs }: TimeSpan, atUs: number): boolean => atUs >= fromUs && atUs <= toUs;

export function isForkInRange({ run }: RunState, range: TimeSpan): boolean {
	return run.branch > 0 && isInRange(range, run.forkUs);
}

function paintSelection(surface: Surface, { layout, palette, state: { selection }, markedNode }: StateScene): void {
	const lane = layout.lanes.find(({ nodes }) => markedNode !== null && nodes.includes(markedNode));
	if (lane !== undefined)
		surface.rect(areaOf({ ...inflate(lane.box, 1), left: 2 }, 3), { stroke: palette.select, widthPx: 2 });
	const line = layout.arrows.lines.find(({ arrow }) => selection?.kind === "event" && arrow.index === selection.index);
	if (line === undefined) return;
	const { from, to } = line;
	surface.lines([[from.x, from.y, to.x, to.y]], { stroke: palette.select, strokeOpacity: 0.45, widthPx: 7 });
}

export function paintOverlay(surface: Surface, scene: StateScene): void {
	const { layout, palette, range, state } = scene;
	const lineAt = (atUs: number) => [[layout.axis.xOf(atUs), 0, layout.axis.xOf(atUs), layout.axisTopPx]];
	paintSelection(surface, scene);
	if (isForkInRange(state, range))
		surface.lines(lineAt(state.run.forkUs), { stroke: palette.accent, widthPx: 2.5, dash: [3, 3] });
	if (isInRange(range, shownUs(state))) surface.lines(lineAt(shownUs(state)), { stroke: palette.select, widthPx: 2 });
}
