/** Draws the timeline of the export dialog: by the lab service, like the command line, unless only the window can. */

import { chosenLanes } from "../../../../application/drawing/timeline/lanes.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { timelineRegistry } from "../timeline/timeline-registry.ts";
import { buildExportRequest, displayedUs, readExportText } from "./export-request.ts";
import type { ExportSettings } from "./export-settings.ts";
import type { Picture } from "./picture-output.ts";
import { fullScope, type Scope } from "./scope.ts";
import { loadStory, renderTimelineSvg, type StoryChoice } from "./screen-svg.ts";

const labels = strings.export;

/** The first match is ours, because text is escaped. */
const metadataElement = /<metadata>[^<]*<\/metadata>/;

export interface TimelineOptions extends Pick<ExportSettings, "theme" | "isEveryEvent"> {
	readonly scope: Scope;
	/** Draws this story's request. */
	readonly storyChoice: StoryChoice | null;
}

/** Only the window knows the axis of another time base: the nodes' clocks, or the events that it has put in order. */
const hasOwnAxis = (run: RunController): boolean =>
	run.state.timeBase !== "true" && timelineRegistry.read(run.id) !== null;

const hasMarkedEvents = ({ state }: RunController): boolean =>
	state.selection?.kind === "event" || state.divergence !== null;

/** The lanes are in the drawer's order. The search filters only events in simulation time. */
export function visibleTimelineScope(run: RunController, visible: Scope, isEveryEvent: boolean): Scope {
	const search = isEveryEvent && !hasOwnAxis(run) ? visible.search : null;
	// Without a start, a run without faults would get an excerpt, which the drawer does not show.
	return { ...visible, fromUs: visible.fromUs ?? 0, nodes: chosenLanes(run.state.lanes), search };
}

/** @throws QuorateError if the log cannot be read */
export async function drawTimeline(
	run: RunController,
	{ scope, theme, isEveryEvent, storyChoice }: TimelineOptions,
	signal: AbortSignal,
): Promise<Picture> {
	const subject = "timeline";
	const isLikeScreen = isEveryEvent && scope !== fullScope && scope.search === null;
	if (isLikeScreen && hasOwnAxis(run)) return { subject, svg: await renderTimelineSvg(run, theme) };
	const told = storyChoice === null ? null : await loadStory(run, storyChoice, displayedUs(run));
	if (told === undefined) throw new QuorateError("usage", labels.noRequest);
	const drawing = { theme, isEveryEvent, ...(told !== null && { story: told.story }) };
	const request = buildExportRequest(run, "svg-timeline", { scope, drawing });
	const svg = await readExportText(run, request, signal);
	if (!isLikeScreen || !hasMarkedEvents(run)) return { subject, svg, request };
	// The window adds the selection. It keeps the lab service's metadata, which also has the session's versions.
	const marked = await renderTimelineSvg(run, theme);
	return { subject, svg: marked.replace(metadataElement, (own) => metadataElement.exec(svg)?.[0] ?? own) };
}
