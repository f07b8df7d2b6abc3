/** Draws the timeline of the export dialog: by the lab service, like the command line, unless only the window can. */

import { traitsOf } from "../../../../contract/export-name.ts";
import { chosenLanes } from "../../../../drawing/event-timeline/lanes.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { Story } from "../../../../shared/story/story.ts";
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

/** The lanes are in the window's order. The search filters only events in simulation time. */
export function visibleTimelineScope(run: RunController, visible: Scope, isEveryEvent: boolean): Scope {
	const search = isEveryEvent && !hasOwnAxis(run) ? visible.search : null;
	// Without a start, a run without faults would get an excerpt, which the window does not show.
	return { ...visible, fromUs: visible.fromUs ?? 0, nodes: chosenLanes(run.state.lanes), search };
}

/** Early in an outage no request is overdue yet, and only the story of the whole outage has one. */
async function loadRequest(run: RunController, choice: StoryChoice): Promise<Story> {
	const shown = (await loadStory(run, choice, displayedUs(run)))?.story;
	if (shown !== undefined && shown.arrows.length > 0) return shown;
	const { story } = await run.client.call("log.story", {
		runId: run.id,
		subject: choice.subject,
		atUs: run.state.run.virtualUs,
	});
	if (story === null || story.arrows.length === 0) throw new QuorateError("usage", labels.noRequest);
	return story;
}

/** @throws QuorateError if the log cannot be read */
export async function drawTimeline(
	run: RunController,
	{ scope, theme, isEveryEvent, storyChoice }: TimelineOptions,
	signal: AbortSignal,
): Promise<Picture> {
	const subject = "timeline";
	const isLikeScreen = isEveryEvent && scope !== fullScope && scope.search === null;
	if (isLikeScreen && hasOwnAxis(run)) {
		const traits = { ...scope, theme, isEveryEvent, selections: [scope.nodes, run.state.timeBase] };
		return { subject, svg: await renderTimelineSvg(run, theme), traits };
	}
	const story = storyChoice === null ? null : await loadRequest(run, storyChoice);
	const drawing = { theme, isEveryEvent, ...(story !== null && { story }) };
	const request = buildExportRequest(run, "svg-timeline", { scope, drawing });
	const svg = await readExportText(run, request, signal);
	const traits = traitsOf(request);
	if (!isLikeScreen || !hasMarkedEvents(run)) return { subject, svg, traits, request };
	// The window adds the selection. It keeps the lab service's metadata, which also has the session's versions.
	const marked = await renderTimelineSvg(run, theme);
	return { subject, traits, svg: marked.replace(metadataElement, (own) => metadataElement.exec(svg)?.[0] ?? own) };
}
