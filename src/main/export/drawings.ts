/** SVG exports: the topology at a given time, and the timeline (space-time diagram). */

import { timelineSvg } from "../../drawing/event-timeline/timeline-svg.ts";
import type { TimelineTimeBase } from "../../drawing/event-timeline/timeline-types.ts";
import type { Point } from "../../drawing/geometry/points.ts";
import { drawingLabels } from "../../drawing/labels.ts";
import { type DrawingPalette, type DrawingTheme, palettes } from "../../drawing/palette.ts";
import { stateTimelineSvg } from "../../drawing/state-timeline/state-timeline-svg.ts";
import type { TimeSpan } from "../../drawing/state-timeline/timeline-data.ts";
import { type Heading, runModeLabels, withMetadata } from "../../drawing/svg.ts";
import { offSparesIn } from "../../drawing/topology/spare-tiles.ts";
import { layOutForExport, topologySvg } from "../../drawing/topology/topology-svg.ts";
import { branchLabel } from "../../shared/projection/common-labels.ts";
import { type ExportMetadata, serialiseMetadataAscii } from "../../shared/session/export-metadata.ts";
import type { Story } from "../../shared/story/story.ts";
import { formatAccountTime, formatTimeRange } from "../../shared/time-text.ts";
import { readStateTimeline } from "../timeline/read-state-timeline.ts";
import { outlineOf, snapshotAt } from "./cluster-snapshots.ts";
import { buildMetadata, describeOmissions } from "./metadata.ts";
import { readPins } from "./note-pins.ts";
import { type ExportFilter, type ExportSource, plainSource } from "./source.ts";
import { readTimelineData } from "./timeline-data.ts";

export interface DrawingOptions {
	/**
	 * Topology: the time to draw, by default the end of the exported range. Timeline: the time to mark, by default none.
	 */
	readonly atUs?: number;
	/** Topology: drawn at its own time, instead of the messages in flight. Timeline of states: its request is drawn. */
	readonly story?: Story | undefined;
	readonly theme?: DrawingTheme;
	/** Node positions from the window. */
	readonly positions?: ReadonlyMap<number, Point>;
	readonly timeBase?: Exclude<TimelineTimeBase, "local">;
	/** Timeline: every event instead of the nodes' states. */
	readonly isEveryEvent?: boolean;
	/** Timeline: the lanes are in the order of the filter's nodes, not in that of the lab. */
	readonly keepsNodeOrder?: boolean;
	/** Timeline: the time that a live run has reached. Its file knows only that of the last event. */
	readonly reachedUs?: number | undefined;
	/** Author of a report. If omitted or empty, the name is taken from the notes. */
	readonly by?: string;
}

const eventsDrawnMax = 6_000;

/**
 * Heading that identifies a drawing by lab, variant and seed.
 * @param branch named if the session has several
 */
export function buildHeading({ plan, header, branches }: ExportSource, timeLabel: string, branch?: number): Heading {
	const branchName = branch !== undefined && branches.length > 1 ? [branchLabel(branch)] : [];
	const details = [header.labId, ...runModeLabels(plan), drawingLabels.seed(header.seed), ...branchName, timeLabel];
	return { title: plan.title, details };
}

/** End of the run or of the filtered range, whichever is earlier. */
export function rangeEndUs(source: ExportSource, { branch, toUs }: ExportFilter): number {
	return Math.min(toUs ?? Number.POSITIVE_INFINITY, source.head(branch ?? 0).untilUs);
}

export function filteredNodes({ plan }: ExportSource, { nodes }: ExportFilter): readonly number[] {
	return plan.nodes.flatMap((_, node) => (nodes === undefined || nodes.has(node) ? [node] : []));
}

function embedMetadata(svg: string, metadata: ExportMetadata): string {
	return withMetadata(svg, serialiseMetadataAscii(metadata));
}

export function* topologyFile(source: ExportSource, filter: ExportFilter, options: DrawingOptions): Generator<string> {
	const { story } = options;
	const atUs = story?.atUs ?? options.atUs ?? rangeEndUs(source, filter);
	const snapshot = yield* snapshotAt(source, { branch: filter.branch ?? 0, atUs });
	const layout = layOutForExport(source.plan, outlineOf(source.plan), {
		positions: options.positions,
		story,
		offSpares: offSparesIn(snapshot.view),
	});
	const heading = buildHeading(source, drawingLabels.at(formatAccountTime(atUs)), filter.branch ?? 0);
	const svg = topologySvg({
		...snapshot,
		plan: source.plan,
		layout,
		told: story && { story },
		heading,
		palette: palettes[options.theme ?? "light"],
	});
	const { branch = 0 } = filter;
	yield embedMetadata(svg, buildMetadata(source, { branch }, "svg-topology", atUs));
}

/** Only single events can be selected by kind or by a search, or be put in a logical order. */
function drawsEveryEvent(
	{ kinds, search }: ExportFilter,
	{ isEveryEvent, timeBase = "true" }: DrawingOptions,
): boolean {
	return isEveryEvent === true || timeBase !== "true" || kinds !== undefined || search !== undefined;
}

interface TimelineExport {
	readonly source: ExportSource;
	readonly filter: ExportFilter;
	readonly options: DrawingOptions;
	readonly nodes: readonly number[];
}

/** What both kinds of timeline have around their data. */
function timelineSetting(
	{ source, filter, options: { theme = "light", atUs } }: TimelineExport,
	range: TimeSpan,
): { readonly heading: Heading; readonly palette: DrawingPalette; readonly shownUs: number | null } {
	const { fromUs: _, toUs: __, ...filterWithoutTime } = filter;
	const { title, details } = buildHeading(source, formatTimeRange(range), filter.branch ?? 0);
	return {
		heading: { title, details: [...details, ...describeOmissions(source, filterWithoutTime)] },
		palette: palettes[theme],
		shownUs: atUs !== undefined && atUs >= range.fromUs && atUs <= range.toUs ? atUs : null,
	};
}

function* drawEveryEvent(request: TimelineExport): Generator<"", string> {
	const { source, filter, options, nodes } = request;
	const timeline = yield* readTimelineData(source, { filter, nodes, eventsMax: eventsDrawnMax, buckets: 400 });
	return timelineSvg({
		...timeline,
		...timelineSetting(request, timeline),
		plan: source.plan,
		nodes,
		timeBase: timeline.density === null ? (options.timeBase ?? "true") : "true",
		clocks: null,
		pins: readPins(source, filter.branch),
	});
}

function* drawStates(request: TimelineExport): Generator<"", string> {
	const { source, filter, options } = request;
	const { branch, fromUs, toUs } = filter;
	const nodes = filter.nodes && request.nodes;
	const data = yield* readStateTimeline(source, {
		branch,
		fromUs,
		toUs,
		nodes,
		story: options.story,
		markedUs: options.atUs,
	});
	const pins = readPins(source, branch);
	return stateTimelineSvg({ ...timelineSetting(request, data), plan: source.plan, data, nodes, pins });
}

function extendedTo(source: ExportSource, reachedUs = 0): ExportSource {
	return {
		...plainSource(source),
		head(branch) {
			const head = source.head(branch);
			return { ...head, untilUs: Math.max(head.untilUs, reachedUs) };
		},
	};
}

export function* timelineFile(source: ExportSource, filter: ExportFilter, options: DrawingOptions): Generator<string> {
	const inLabOrder = filteredNodes(source, filter);
	const order = (options.keepsNodeOrder === true ? filter.nodes : undefined) ?? inLabOrder;
	const nodes = [...order].filter((node) => inLabOrder.includes(node));
	const draw = drawsEveryEvent(filter, options) ? drawEveryEvent : drawStates;
	const svg = yield* draw({ source: extendedTo(source, options.reachedUs), filter, options, nodes });
	yield embedMetadata(svg, buildMetadata(source, filter, "svg-timeline"));
}
