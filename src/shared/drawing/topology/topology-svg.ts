/**
 * Renders the cluster at one point in time as an SVG document, with a heading, the messages in flight and a legend.
 * Pure.
 */
import type { Plan } from "../../plan/plan.ts";
import { type FlightInfo, InFlightPositions, isCopy, type MessageForm } from "../flights.ts";
import { drawingLabels } from "../labels.ts";
import type { Point } from "../message-path.ts";
import type { DrawingPalette } from "../palette.ts";
import type { Surface } from "../surface.ts";
import { element, type Heading, headingPx, headingSvg, svgDocument } from "../svg.ts";
import { SvgSurface } from "../svg-surface.ts";
import { commonLinkLabel } from "./link-labels.ts";
import { messageSizePx, paintLoadBar, paintMessage } from "./small-symbols.ts";
import { fromSavedPositions, layOutTopology, type TopologyLayout } from "./topology-layout.ts";
import { paintTopology } from "./topology-painter.ts";
import { describeScene, type SceneSource, type TopologyScene } from "./topology-scene.ts";

export type TopologyMessage = FlightInfo;

export interface TopologySvgInput extends SceneSource {
	readonly layout: TopologyLayout;
	readonly flights: readonly TopologyMessage[];
	readonly heading: Heading;
	readonly palette: DrawingPalette;
	readonly isInline?: boolean;
	readonly id?: string;
}

/** Fonts that are no wider than the layout assumes, unlike some systems' default. */
const drawingFonts = "'IBM Plex Sans', Arial, 'Liberation Sans', Helvetica, sans-serif";
const exportSize = { width: 860, height: 480 };
const widthPxMin = 860;
const marginPx = 14;
const legendHeightPx = 44;
const flightsDrawnMax = 400;

/**
 * The layout for a file. All groups are expanded, because nobody can click them there.
 * @param positions as saved with a session
 */
export function layOutForExport(plan: Plan, positions: ReadonlyMap<number, Point> = new Map()): TopologyLayout {
	return layOutTopology({
		plan,
		size: exportSize,
		hasLoad: true,
		expanded: new Set(plan.nodes.keys()),
		pinned: fromSavedPositions(positions),
	});
}

/** Accessible description of the drawing. */
function describe({ plan, heading }: TopologySvgInput, scene: TopologyScene): string {
	const nodes = scene.nodes.map(({ name, state }) => `${name} ${drawingLabels.nodeStates[state]}`);
	const links = scene.links.flatMap(({ state }, link) =>
		state === "up"
			? []
			: [drawingLabels.linkChange(plan.links[link]?.name ?? `#${link}`, drawingLabels.linkStates[state])],
	);
	return [heading.details.join(", "), nodes.join(", "), links.join(", ")].filter((part) => part !== "").join(". ");
}

function paintLegend(surface: Surface, { plan, palette, flights }: TopologySvgInput, y: number): void {
	let x = 20;
	const addText = (text: string, iconPx: number): void => {
		surface.text(text, { x: x + iconPx, y: y + 4, sizePx: 12, fill: palette.soft });
		x += iconPx + surface.widthOf(text, { sizePx: 12 }) + 14;
	};
	const addMessage = (form: MessageForm, text: string, isDuplicate = false): void => {
		paintMessage(surface, { form, isCopy: isDuplicate }, { x: x + 8, y, sizePx: 7 }, palette);
		addText(text, 23);
	};
	addMessage("message", drawingLabels.request);
	for (const form of ["reply", "lost", "held"] as const) addMessage(form, drawingLabels[form]);
	if (flights.slice(0, flightsDrawnMax).some(isCopy)) addMessage("message", drawingLabels.copy, true);
	paintLoadBar(surface, { x, y: y - 4, width: 26, height: 8 }, 0.5, palette);
	addText(drawingLabels.loadLimit, 32);
	if (commonLinkLabel(plan) !== "") addText(drawingLabels.commonLatency(commonLinkLabel(plan)), 0);
}

/** @returns a document, or with `isInline` an element for a page */
export function topologySvg(input: TopologySvgInput): string {
	const { plan, view, layout, flights, heading, palette, isInline, id = "topology" } = input;
	const widthPx = Math.max(widthPxMin, layout.size.width) + marginPx * 2;
	const heightPx = headingPx + layout.size.height + marginPx * 2 + legendHeightPx;
	const surface = new SvgSurface(id);
	const scene = describeScene(input);
	const positions = new InFlightPositions(plan);
	paintTopology({ surface, palette, layout }, scene);
	for (const flight of flights.slice(0, flightsDrawnMax)) {
		const at = positions.at(flight, layout.routeOf, view.virtualUs);
		if (at !== undefined)
			paintMessage(surface, positions.styleOf(flight), { ...at, sizePx: messageSizePx(layout.style) }, palette);
	}
	const drawing = element(
		"g",
		{
			transform: `translate(${Math.round((widthPx - layout.size.width) / 2)} ${headingPx + marginPx})`,
			"font-family": drawingFonts,
		},
		surface.take(),
	);
	surface.lines([[20, heightPx - 40, widthPx - 20, heightPx - 40]], { stroke: palette.line });
	paintLegend(surface, input, heightPx - 20);
	const content = [headingSvg(heading, palette, widthPx), drawing, surface.take()].join("\n");
	return svgDocument(
		{ widthPx, heightPx, title: heading.title, description: describe(input, scene), background: palette.paper, id },
		content,
		isInline,
	);
}
