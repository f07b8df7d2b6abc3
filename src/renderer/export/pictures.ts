/** Renders the on-screen topology and timeline as SVG for PNG export, with the same drawing functions as the CLI and the report. */

import { drawingWords } from "../../shared/drawing/labels.ts";
import { palettes } from "../../shared/drawing/palette.ts";
import { type Heading, withMetadata } from "../../shared/drawing/svg.ts";
import { isByOrder } from "../../shared/drawing/timeline/timeline-scene.ts";
import { timelineSvg } from "../../shared/drawing/timeline/timeline-svg.ts";
import { topologySvg } from "../../shared/drawing/topology/topology-svg.ts";
import { type ExportMetadataPart, metadataAscii, metadataEntriesOf } from "../../shared/export-metadata.ts";
import { formatInstant } from "../../shared/projection/event-text.ts";
import type { RunController } from "../state/run-controller.ts";
import { shownUs } from "../state/run-state.ts";
import { themeNow } from "../state/theme.ts";
import { shownPlaces, shownTimeline } from "./shown.ts";

function headingOf({ plan, state }: RunController, timeLabel: string): Heading {
	const variant = plan.variant === "" ? [] : [`variant ${plan.variant}`];
	return { title: plan.title, facts: [plan.labId, ...variant, drawingWords.seed(state.run.seed), timeLabel] };
}

/** A clock that runs behind can read a negative time. */
function formatClockReading(us: number): string {
	return us < 0 ? `−${formatInstant(-us)}` : formatInstant(us);
}

/** Embeds the export metadata that the window has available. */
function withExportMetadata(svg: string, { plan, state: { run } }: RunController, format: string, part: ExportMetadataPart): string {
	const { seed, session, branch, events, virtualUs, finished } = run;
	const facts = { format, seed, session, branch, sessionEvents: events, sessionUntilUs: virtualUs, sessionFinished: finished };
	return withMetadata(svg, metadataAscii(metadataEntriesOf(plan, facts, part)));
}

/** Null if the topology is not mounted. */
export function topologyPicture(run: RunController): string | null {
	const places = shownPlaces.look(run.id);
	const { shown, standing } = run.state;
	if (places === null || shown === null) return null;
	const svg = topologySvg({
		plan: run.plan,
		places,
		view: shown.view,
		flights: shown.flights,
		standing,
		skewsUs: shown.clocks.map(({ skewUs }) => skewUs),
		heading: headingOf(run, drawingWords.at(formatInstant(shown.view.virtualUs))),
		palette: palettes[themeNow()],
	});
	return withExportMetadata(svg, run, "png-topology", { atUs: shown.view.virtualUs });
}

/** Null if the timeline is not mounted or has no data yet. */
export function timelinePicture(run: RunController): string | null {
	const shown = shownTimeline.look(run.id);
	if (shown === null || shown.inSight === null) return null;
	const { scale, inSight } = shown;
	const { lanes, marks, timeBase, selection, causality } = run.state;
	// Clocks that run behind read negative times at the start of the run.
	const isLocal = timeBase === "local";
	const part = isByOrder(timeBase) ? inSight.part : null;
	const range = part === null ? scale : { fromUs: part.firstUs, toUs: part.lastUs };
	const fromUs = Math.max(isLocal ? Number.NEGATIVE_INFINITY : 0, Math.round(range.fromUs));
	const toUs = Math.max(fromUs + 1, Math.round(range.toUs));
	const isDense = inSight.level === "density";
	const nodes = lanes.order.filter((node) => !lanes.hidden.has(node));
	const svg = timelineSvg({
		plan: run.plan,
		nodes,
		fromUs,
		toUs,
		headUs: run.state.run.virtualUs,
		timeBase: isDense && timeBase !== "local" ? "true" : timeBase,
		divergesAt: run.state.divergence?.index ?? null,
		clocks: inSight.clocks,
		events: isLocal ? inSight.events : inSight.events.filter(({ atUs }) => atUs >= fromUs && atUs <= toUs),
		arrows: inSight.arrows,
		density: isDense ? inSight.density : null,
		faults: marks,
		bands: inSight.bands,
		shownUs: shownUs(run.state),
		selected: selection?.kind === "event" ? selection.index : null,
		cone: causality,
		heading: headingOf(run, drawingWords.between(formatClockReading(fromUs), formatClockReading(toUs))),
		palette: palettes[themeNow()],
		widthPx: 1_440,
	});
	return withExportMetadata(svg, run, "png-timeline", { fromUs, toUs, ...(lanes.hidden.size === 0 ? {} : { nodes }) });
}
