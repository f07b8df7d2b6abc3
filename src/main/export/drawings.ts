/** SVG exports: the topology at a given time, and the timeline (space-time diagram). */

import { drawingLabels } from "../../application/drawing/labels.ts";
import type { Point } from "../../application/drawing/message-path.ts";
import { type DrawingTheme, palettes } from "../../application/drawing/palette.ts";
import { type Heading, runModeLabels, withMetadata } from "../../application/drawing/svg.ts";
import { timelineSvg } from "../../application/drawing/timeline/timeline-svg.ts";
import type { TimelineTimeBase } from "../../application/drawing/timeline/timeline-types.ts";
import { layOutForExport, topologySvg } from "../../application/drawing/topology/topology-svg.ts";
import { type ExportMetadata, serialiseMetadataAscii } from "../../application/session/export-metadata.ts";
import { branchLabel } from "../../shared/projection/common-labels.ts";
import type { Story } from "../../shared/story/story.ts";
import { formatAccountTime, formatTimeRange } from "../../shared/time-text.ts";
import { outlineOf, snapshotAt } from "./cluster-snapshots.ts";
import { buildMetadata, describeOmissions } from "./metadata.ts";
import type { ExportFilter, ExportSource } from "./source.ts";
import { readTimelineData } from "./timeline-data.ts";

export interface DrawingOptions {
	/**
	 * Topology: the time to draw, by default the end of the exported range. Timeline: the time to mark, by default none.
	 */
	readonly atUs?: number;
	/** Topology: drawn at its own time, instead of the messages in flight. */
	readonly story?: Story | undefined;
	readonly theme?: DrawingTheme;
	/** Node positions from the window. */
	readonly positions?: ReadonlyMap<number, Point>;
	readonly timeBase?: Exclude<TimelineTimeBase, "local">;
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
	const layout = layOutForExport(source.plan, outlineOf(source.plan), { positions: options.positions, story });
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

export function* timelineFile(
	source: ExportSource,
	filter: ExportFilter,
	{ theme, timeBase, atUs }: DrawingOptions,
): Generator<string> {
	const nodes = filteredNodes(source, filter);
	const timeline = yield* readTimelineData(source, { filter, nodes, eventsMax: eventsDrawnMax, buckets: 400 });
	const { fromUs: _, toUs: __, ...filterWithoutTime } = filter;
	const { title, details } = buildHeading(source, formatTimeRange(timeline), filter.branch ?? 0);
	const heading = { title, details: [...details, ...describeOmissions(source, filterWithoutTime)] };
	const svg = timelineSvg({
		...timeline,
		plan: source.plan,
		nodes,
		timeBase: timeline.density === null ? (timeBase ?? "true") : "true",
		clocks: null,
		shownUs: atUs !== undefined && atUs >= timeline.fromUs && atUs <= timeline.toUs ? atUs : null,
		heading,
		palette: palettes[theme ?? "light"],
	});
	yield embedMetadata(svg, buildMetadata(source, filter, "svg-timeline"));
}
