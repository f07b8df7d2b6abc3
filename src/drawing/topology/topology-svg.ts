/**
 * Renders the cluster at one point in time as an SVG document: a heading, and either the messages in flight with a
 * legend, or a story with its sentences. Pure.
 */

import type { Plan } from "../../shared/plan/plan.ts";
import { reasonText, type Story } from "../../shared/story/story.ts";
import type { LabOutline } from "../../shared/view/outline.ts";
import { filmWidthPx, paintFilmAside } from "../film/film-painter.ts";
import { type FlightInfo, InFlightPositions } from "../flights.ts";
import type { Box, Size } from "../geometry/boxes.ts";
import { areaOf } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import { drawingLabels } from "../labels.ts";
import type { DrawingPalette } from "../palette.ts";
import { measureOn, type Surface } from "../surface.ts";
import { element, type Heading, headingPx, headingSvg, svgDocument } from "../svg.ts";
import { SvgSurface } from "../svg-surface.ts";
import { truncate, wrapWords } from "../text/fit.ts";
import { fonts } from "../text/fonts.ts";
import { layOutCluster } from "./cluster-layout.ts";
import { busyLanes, describeWork } from "./flow-painter/flow-scene.ts";
import { type LegendEntry, legendOf, plainLinkEntry, type TopologyLegend } from "./legend.ts";
import { commonLinkLabel } from "./link-labels.ts";
import { linkPaths } from "./link-lines.ts";
import { placeMessages } from "./message-marks.ts";
import type { Painter } from "./node-painter.ts";
import { paintBoundaryLabel } from "./partition/partition-painter.ts";
import { messageSizePx, paintMessage } from "./small-symbols.ts";
import { paintStoryCaption } from "./story/story-caption.ts";
import { paintStory, type StoryPicture } from "./story/story-painter.ts";
import { findNumberBoxes } from "./text-boxes.ts";
import { fromSavedPositions, layOutTopology, type TopologyLayout } from "./topology-layout.ts";
import { paintTopology } from "./topology-painter.ts";
import { describeScene, describeStartingScene, type SceneSource, type TopologyScene } from "./topology-scene.ts";
import { findUnusedNodes } from "./unused-nodes.ts";

export type TopologyMessage = FlightInfo;

export interface PictureSentence {
	readonly tone: "quiet" | "good" | "warning" | "bad";
	readonly text: string;
}

export interface PictureAside {
	readonly widthPx: number;
	paint(surface: Surface, box: Box): void;
}

export interface ClusterInput extends SceneSource {
	readonly flights: readonly TopologyMessage[];
	/** Replaces the messages in flight. An inline drawing leaves the story's sentences to its page. */
	readonly told?: StoryPicture | undefined;
}

export interface TopologySvgInput extends ClusterInput {
	readonly layout: TopologyLayout;
	/** Replaces the scene that the source describes, e.g. to add captions. */
	readonly scene?: TopologyScene;
	readonly heading: Heading;
	/** Says below the heading whether the cluster works. */
	readonly sentence?: PictureSentence | undefined;
	readonly palette: DrawingPalette;
	/** Stands to the right of the drawing, and is as high. */
	readonly aside?: PictureAside | undefined;
	readonly isInline?: boolean;
	readonly id?: string;
}

const exportSize = { width: 860, height: 480 };
const planSize = { width: 520, heightMin: 260, heightPerRegion: 96 };
const widthPxMin = 860;
const marginPx = 14;
const legend = { marginPx: 20, paddingPx: 9, rowPx: 22, fontPx: 13, symbolGapPx: 6, entryGapPx: 14 };
const sentenceFont = { sizePx: 14, weight: 600 };
const sentenceRowPx = 20;
const flightsDrawnMax = 400;

export interface ExportLayoutOptions {
	/** As saved with a session. */
	readonly positions?: ReadonlyMap<number, Point> | undefined;
	readonly story?: Story | undefined;
	readonly size?: Size;
	readonly radiusMax?: number;
	/** Default: the nodes that the lab does not use. */
	readonly hidden?: ReadonlySet<number>;
	/** At the time of the picture. Default: all spares. */
	readonly offSpares?: readonly number[];
}

/** The layout for a file, which cannot be clicked. So large groups are expanded, and those inside which a story plays. */
export function layOutForExport(
	plan: Plan,
	outline: LabOutline,
	{
		positions = new Map(),
		story,
		size = exportSize,
		radiusMax,
		hidden = findUnusedNodes(plan),
		offSpares,
	}: ExportLayoutOptions = {},
): TopologyLayout {
	const hasStory = (nodes: readonly number[]): boolean =>
		story?.arrows.some(({ from, to }) => nodes.includes(from) && nodes.includes(to)) === true;
	const folded = new Set(outline.groups.flatMap(({ nodes, isFolded }) => (isFolded && !hasStory(nodes) ? nodes : [])));
	return layOutCluster({
		plan,
		outline,
		size,
		radiusMax,
		hidden,
		offSpares,
		expanded: new Set([...plan.nodes.keys()].filter((node) => !folded.has(node))),
		pinned: fromSavedPositions(positions),
	});
}

/** Accessible description of the drawing. */
export function describeTopology(
	{
		plan,
		layout,
		heading,
		sentence,
		told,
	}: Pick<TopologySvgInput, "plan" | "layout" | "heading" | "sentence" | "told">,
	scene: TopologyScene,
): string {
	const nodes = scene.nodes.map(({ name, state }) => `${name} ${drawingLabels.nodeStates[state]}`);
	const links = scene.links.flatMap(({ state }, link) =>
		state === "up"
			? []
			: [drawingLabels.linkChange(plan.links[link]?.name ?? `#${link}`, drawingLabels.linkStates[state])],
	);
	const groups = scene.partition?.map((members) => members.map((node) => plan.nodes[node]?.name).join(" "));
	const partition = groups === undefined ? "" : drawingLabels.partitionGroups(groups);
	const { title = "", sentences = [], reasons = [] } = told?.story ?? {};
	const texts = [sentence?.text ?? "", title, ...sentences.map(({ text }) => text), ...reasons.map(reasonText)];
	return [
		heading.details.join(", "),
		...texts.map((text) => text.replace(/\.$/, "")),
		nodes.join(", "),
		partition,
		links.join(", "),
		...(told === undefined ? describeWork(layout, scene) : []),
	]
		.filter((part) => part !== "")
		.join(". ");
}

/** Wraps the entries and the notes after them into rows. @param top of the first row */
function legendSvg(
	entries: readonly LegendEntry[],
	{ plan, layout, palette, id = "topology" }: TopologySvgInput,
	{ top, widthPx }: { readonly top: number; readonly widthPx: number },
): { readonly markup: string; readonly bottom: number } {
	const surface = new SvgSurface(id, fonts.print);
	const latency = layout.kind === "wiring" ? commonLinkLabel(plan) : "";
	const notes = latency === "" ? [] : [{ text: drawingLabels.commonLatency(latency), widthPx: 0, paint: () => {} }];
	let x = legend.marginPx;
	let y = top + legend.rowPx / 2;
	const measure = measureOn(surface, { sizePx: legend.fontPx });
	const parts = [...entries, ...notes].map(({ text: fullText, widthPx: symbolPx, paint }) => {
		const textX = symbolPx + legend.symbolGapPx;
		const text = truncate(fullText, widthPx - 2 * legend.marginPx - textX, measure);
		const entryPx = textX + measure(text);
		if (x + entryPx > widthPx - legend.marginPx) {
			x = legend.marginPx;
			y += legend.rowPx;
		}
		const transform = `translate(${Math.round(x + symbolPx / 2)} ${Math.round(y)})`;
		x += entryPx + legend.entryGapPx;
		paint(surface, palette);
		surface.text(text, { x: textX - symbolPx / 2, y: 4, sizePx: legend.fontPx, fill: palette.soft });
		return element("g", { transform }, surface.take());
	});
	return { markup: parts.join(""), bottom: y + legend.rowPx / 2 };
}

/** @returns the lower edge of the sentence, or of the heading if there is none */
function paintSentence(surface: SvgSurface, { sentence, palette }: TopologySvgInput, widthPx: number): number {
	if (sentence === undefined) return headingPx;
	const rows = wrapWords(sentence.text, widthPx - legend.marginPx * 2, measureOn(surface, sentenceFont));
	for (const [index, row] of rows.entries()) {
		const y = headingPx + sentenceFont.sizePx + index * sentenceRowPx;
		surface.text(row, { ...sentenceFont, x: legend.marginPx, y, fill: palette[sentence.tone] });
	}
	return headingPx + rows.length * sentenceRowPx;
}

/** A small drawing of the nodes and links alone, without a run, a heading or a legend. */
export function planSvg(
	plan: Plan,
	{
		title,
		palette,
		isInline,
		id = "plan",
	}: Pick<TopologySvgInput, "palette" | "isInline" | "id"> & Pick<Heading, "title">,
): string {
	// Regions are stacked. A layout that lacks height grows in both directions, and its text then becomes too small.
	const height = Math.max(planSize.heightMin, plan.regions.length * planSize.heightPerRegion);
	const size = { width: planSize.width, height };
	const layout = layOutTopology({ plan, size, expanded: new Set(plan.nodes.keys()) });
	const surface = new SvgSurface(id);
	const scene = describeStartingScene(plan, "up");
	const nodes = scene.nodes.map((look) => ({ ...look, hidesState: true }));
	paintTopology({ surface, palette, layout }, { ...scene, nodes });
	const description = plan.nodes.map(({ name }) => name).join(", ");
	return svgDocument(
		{ widthPx: layout.size.width, heightPx: layout.size.height, title, description, background: palette.paper, id },
		element("g", { "font-family": fonts.drawing.family }, surface.take()),
		isInline,
	);
}

/** @returns the legend of what it has painted */
export function paintCluster(painter: Painter, scene: TopologyScene, input: ClusterInput): TopologyLegend {
	const { surface, palette, layout } = painter;
	const { plan, view, flights, told } = input;
	const paintOn = (target: Surface): void => {
		const own = { ...painter, surface: target };
		if (told === undefined) paintTopology(own, scene);
		else paintStory(own, scene, told);
		paintBoundaryLabel(own);
	};
	paintOn(surface);
	if (told !== undefined) return { key: [], notable: [], ordinary: [] };
	const sizePx = messageSizePx(layout.style);
	const messages = placeMessages(flights.slice(0, flightsDrawnMax), {
		layout,
		nodes: view.nodes,
		positions: new InFlightPositions(plan),
		pathOf: linkPaths(layout, scene),
		timeOf: () => view.virtualUs,
		busyLanes: busyLanes(layout, scene),
		clearance: { numbers: findNumberBoxes(paintOn, surface), sizePx },
	});
	for (const { at, style } of messages) paintMessage(surface, style, { ...at, sizePx }, palette);
	const styles = messages.map(({ style }) => style);
	return legendOf({ layout, scene, messages: styles, forms: styles.map(({ form }) => form) });
}

/** A rule, and below it the legend or the story's sentences. */
function footSvg(
	entries: readonly LegendEntry[],
	input: TopologySvgInput,
	{ ruleY, widthPx }: { readonly ruleY: number; readonly widthPx: number },
): { readonly markup: string; readonly bottom: number } {
	const { told, palette, isInline, id = "topology" } = input;
	if (told !== undefined && isInline === true) return { markup: "", bottom: ruleY };
	const surface = new SvgSurface(id, fonts.print);
	const area = { left: legend.marginPx, top: ruleY + legend.paddingPx, right: widthPx - legend.marginPx };
	surface.lines([[area.left, ruleY, area.right, ruleY]], { stroke: palette.line });
	if (told === undefined) {
		const { markup, bottom } = legendSvg(entries, input, { top: area.top, widthPx });
		return { markup: `${surface.take()}\n${markup}`, bottom: bottom + legend.paddingPx };
	}
	const bottom = paintStoryCaption({ surface, palette }, told.story, area);
	return { markup: surface.take(), bottom: bottom + marginPx };
}

/** @returns a document, or with `isInline` an element for a page */
/** A story needs the room, and is about an earlier time. */
function filmAside({ scene, told }: TopologySvgInput): PictureAside | undefined {
	const screen = told === undefined ? scene?.screen : undefined;
	return screen && { widthPx: filmWidthPx, paint: (surface, box) => paintFilmAside(surface, screen, areaOf(box, 0)) };
}

export function topologySvg(input: TopologySvgInput): string {
	const { view, heading, palette, aside = filmAside(input), isInline, id = "topology" } = input;
	const layout = { ...input.layout.withPartition(view.partition), spreadClient: undefined };
	const asidePx = aside === undefined ? 0 : aside.widthPx + marginPx;
	const widthPx = Math.max(widthPxMin, layout.size.width + asidePx) + marginPx * 2;
	const pageSurface = new SvgSurface(id, fonts.print);
	const topPx = paintSentence(pageSurface, input, widthPx);
	const surface = new SvgSurface(id, fonts.drawing);
	const scene = input.scene ?? describeScene(input);
	const { key, notable, ordinary } = paintCluster({ surface, palette, layout }, scene, input);
	// Beside a key, the nodes' names explain their symbols. Only the legend tells a working link from a cut one.
	const entries = [...key, ...notable, ...ordinary.filter((entry) => key.length === 0 || entry === plainLinkEntry)];
	const drawing = element(
		"g",
		{
			transform: `translate(${Math.round((widthPx - asidePx - layout.size.width) / 2)} ${topPx + marginPx})`,
			"font-family": fonts.drawing.family,
		},
		surface.take(),
	);
	const ruleY = Math.round(topPx + layout.size.height + marginPx * 2);
	const right = widthPx - marginPx;
	aside?.paint(pageSurface, { left: right - aside.widthPx, top: topPx + marginPx, right, bottom: ruleY - marginPx });
	const { markup, bottom: heightPx } = footSvg(entries, input, { ruleY, widthPx });
	const content = [headingSvg(heading, palette, widthPx), pageSurface.take(), drawing, markup].join("\n");
	return svgDocument(
		{
			widthPx,
			heightPx,
			title: heading.title,
			description: describeTopology(input, scene),
			background: palette.paper,
			id,
		},
		content,
		isInline,
	);
}
