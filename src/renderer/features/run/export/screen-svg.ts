/**
 * Renders the topology and the timeline as SVG in the window, with the same drawing functions as the CLI and the
 * report. Loads its own data, so the view need not be open.
 */

import { timelineSvg, timelineWidthPx } from "../../../../drawing/event-timeline/timeline-svg.ts";
import { drawingLabels } from "../../../../drawing/labels.ts";
import { toDiagramPins } from "../../../../drawing/note-pin.ts";
import { type DrawingTheme, palettes } from "../../../../drawing/palette.ts";
import { type Heading, runModeLabels, withMetadata } from "../../../../drawing/svg.ts";
import { offSparesIn } from "../../../../drawing/topology/spare-tiles.ts";
import type { StoryPicture } from "../../../../drawing/topology/story/story-painter.ts";
import { type PictureAside, type PictureSentence, topologySvg } from "../../../../drawing/topology/topology-svg.ts";
import { branchLabel } from "../../../../shared/projection/common-labels.ts";
import {
	buildExportMetadata,
	type ExportScope,
	serialiseMetadataAscii,
} from "../../../../shared/session/export-metadata.ts";
import { formatAccountTime, formatTimeRange } from "../../../../shared/time-text.ts";
import type { StateSnapshot } from "../../../state/contract-types.ts";
import type { RunController } from "../state/run-controller.ts";
import { isLoadKnown, type RunState, shownUs } from "../state/run-state.ts";
import type { Failure, OpenStory } from "../state/story-controller.ts";
import { TimelineLoader } from "../timeline/timeline-loader.ts";
import { timelineRegistry } from "../timeline/timeline-registry.ts";
import { layoutsOf, loadClusterScene, loadNodeRoles } from "./cluster-scene.ts";
import { loadMarks, loadTerminal, showsTerminal } from "./terminal-moment.ts";
import { paintTerminal, terminalWidthPx } from "./terminal-painter.ts";

function buildHeading({ plan, state }: RunController, timeLabel: string): Heading {
	const { run, branches } = state;
	const branch = run.branch > 0 || branches.length > 1 ? [branchLabel(run.branch)] : [];
	return {
		title: plan.title,
		details: [plan.labId, ...runModeLabels(plan), drawingLabels.seed(run.seed), ...branch, timeLabel],
	};
}

async function withExportMetadata(
	svg: string,
	{ plan, client, state: { run } }: RunController,
	format: string,
	scope: ExportScope,
): Promise<string> {
	const { id: runId, seed, session, branch, finished } = run;
	const { events, untilUs, digest } = await client.call("log.head", { runId });
	const facts = {
		format,
		seed,
		session,
		branch,
		sessionEvents: events,
		sessionUntilUs: untilUs,
		sessionFinished: finished,
		digest,
	};
	return withMetadata(svg, serialiseMetadataAscii(buildExportMetadata(plan, facts, scope)));
}

/** The story on the screen, or else the failure whose story "Show why" would open. */
export type StoryChoice = OpenStory | Failure;

export interface ClusterMoment {
	readonly theme: DrawingTheme;
	/** Null if it is not loaded yet. */
	readonly shown: RunState["shown"];
	readonly sentence: PictureSentence;
	readonly storyChoice: StoryChoice | null;
}

export async function loadStory(
	run: RunController,
	choice: StoryChoice,
	atUs: number,
): Promise<StoryPicture | undefined> {
	if ("story" in choice) return choice;
	const { story } = await run.client.call("log.story", { runId: run.id, subject: choice.subject, atUs });
	return story !== null && run.story.judge({ subject: choice.subject, story }) === "shown" ? { story } : undefined;
}

async function loadAside(
	run: RunController,
	shown: StateSnapshot,
	signal: AbortSignal,
): Promise<PictureAside | undefined> {
	const atUs = shown.view.virtualUs;
	const terminal = await loadTerminal(run, shown, { atUs, marks: await loadMarks(run, atUs, signal), signal });
	if (terminal === null) return undefined;
	return { widthPx: terminalWidthPx, paint: (surface, box) => paintTerminal(surface, terminal, { box, atUs }) };
}

/** The cluster with its terminal, or with a story. @throws QuorateError if the log cannot be read */
export async function renderTopologySvg(
	run: RunController,
	{ theme, shown: loaded, sentence, storyChoice }: ClusterMoment,
	signal: AbortSignal,
): Promise<string> {
	const { state } = run;
	const screenUs = loaded?.view.virtualUs ?? Math.floor(shownUs(state));
	const told = storyChoice === null ? undefined : await loadStory(run, storyChoice, screenUs);
	// While the user steps through a story, the clock is at the latest arrow.
	const atUs = told === undefined || told.untilNumber != null ? screenUs : told.story.atUs;
	const isScreenTime = atUs === screenUs;
	const shown = (isScreenTime ? loaded : null) ?? (await run.client.call("log.view", { runId: run.id, atUs }));
	const nodeRoles = isScreenTime ? state.nodeRoles : await loadNodeRoles(run, shown);
	const svg = topologySvg({
		...(await loadClusterScene(run, shown, { nodeRoles, isLoadKnown: isLoadKnown(run.state) })),
		layout: layoutsOf(run)(offSparesIn(shown.view)),
		told,
		aside: told === undefined && showsTerminal(run) ? await loadAside(run, shown, signal) : undefined,
		sentence: isScreenTime ? sentence : undefined,
		heading: buildHeading(run, drawingLabels.at(formatAccountTime(shown.view.virtualUs))),
		palette: palettes[theme],
	});
	return withExportMetadata(svg, run, "svg-topology", { atUs: shown.view.virtualUs });
}

/**
 * Every event, with the range, lanes, time base and selection on the screen.
 * @throws QuorateError if the log cannot be read
 */
export async function renderTimelineSvg(run: RunController, theme: DrawingTheme): Promise<string> {
	const { state, plan } = run;
	const { lanes, selection } = state;
	const headUs = state.run.virtualUs;
	const viewport = timelineRegistry.read(run.id);
	const timeBase = viewport === null ? "true" : state.timeBase;
	const nodes = lanes.order.filter((node) => !lanes.hidden.has(node));
	const scale = viewport?.scale ?? { fromUs: 0, toUs: Math.max(1, headUs), widthPx: timelineWidthPx };
	const request = { scale, nodes, timeBase, headUs, aroundUs: viewport?.aroundUs ?? 0, isPlaying: false };
	const data = await new TimelineLoader(run, new AbortController().signal).load(request);
	const range = data.part === null ? scale : { fromUs: data.part.firstUs, toUs: data.part.lastUs };
	// Clocks that run behind read negative times at the start of the run.
	const fromUs = Math.max(timeBase === "local" ? Number.NEGATIVE_INFINITY : 0, Math.round(range.fromUs));
	const toUs = Math.max(fromUs + 1, Math.round(range.toUs));
	const period = timeBase === "local" ? { fromUs: data.fromUs, toUs: data.toUs } : { fromUs, toUs };
	const { points } = await run.client.call("log.turningPoints", { runId: run.id, ...period });
	const outcomes = await run.client.call("log.timeline", { runId: run.id, ...period, nodes: null });
	const svg = timelineSvg({
		...data,
		account: { ...outcomes, points: points.map((point) => ({ ...point, topic: point.label, sentence: point.label })) },
		isOpenEnded: viewport === null,
		pins: toDiagramPins(state.pinnedNotes),
		plan,
		nodes,
		fromUs,
		toUs,
		timeBase,
		density: data.level === "density" ? data.density : null,
		shownUs: shownUs(state),
		divergesAt: state.divergence?.index ?? null,
		selected: selection?.kind === "event" ? selection.index : null,
		cone: state.causality,
		heading: buildHeading(run, formatTimeRange({ fromUs, toUs })),
		palette: palettes[theme],
	});
	const scope = { fromUs, toUs, ...(nodes.length < plan.nodes.length && { nodes }) };
	return withExportMetadata(svg, run, "svg-timeline", scope);
}
