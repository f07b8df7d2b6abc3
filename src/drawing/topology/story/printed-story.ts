/** A story's picture for a printed page. The scale is fixed, so a cluster that is too large loses nodes instead. Pure. */

import type { Story } from "../../../shared/story/story.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import type { Size } from "../../geometry/boxes.ts";
import { element, svgDocument } from "../../svg.ts";
import { SvgSurface } from "../../svg-surface.ts";
import { fonts } from "../../text/fonts.ts";
import { paintBoundaryLabel } from "../partition/partition-painter.ts";
import { offSparesIn } from "../spare-tiles.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import { describeTopology, type ExportLayoutOptions, layOutForExport, type TopologySvgInput } from "../topology-svg.ts";
import { findUnusedNodes } from "../unused-nodes.ts";
import { paintStory } from "./story-painter.ts";

interface PrintedStoryInput
	extends Required<Pick<TopologySvgInput, "plan" | "view" | "scene" | "palette" | "id">>,
		Pick<ExportLayoutOptions, "positions"> {
	readonly outline: LabOutline;
	readonly story: Story;
	/** The places that the page offers, in CSS pixels; the preferred first. */
	readonly sizes: readonly Size[];
}

export interface PrintedStory {
	readonly svg: string;
	/** One of `sizes`. */
	readonly size: Size;
	/** Left out for lack of room. */
	readonly omittedNodeCount: number;
}

/** The smallest text of a topology, 13 units, then has just over 7 pt. */
const printScale = 0.73;
/** Larger symbols would take the room of the arrows and bubbles. */
const radiusMax = 22;

/** Growing sets of nodes to leave out: none, those that the story does not mention, those without an arrow or bubble. */
function omissionsOf({ plan, story: { arrows, reasons, notes } }: PrintedStoryInput): readonly (readonly number[])[] {
	const actors = [...arrows.flatMap(({ from, to }) => [from, to]), ...reasons.map(({ node }) => node)];
	const mentioned = [...actors, ...arrows.flatMap(({ peers }) => peers), ...notes.map(({ node }) => node)];
	const kept = [new Set(mentioned), new Set(actors)].filter(({ size }) => size > 0);
	return [[], ...kept.map((nodes) => [...plan.nodes.keys()].filter((node) => !nodes.has(node)))];
}

/** A story hides gauges and shelves. The picture is low, so a ring of peers needs its clients beside it. */
function printedOutline(outline: LabOutline): LabOutline {
	const { tiers, peers } = outline;
	const isRing = (tier: readonly number[]): boolean =>
		tier.length > 2 && peers.some((ring) => tier.every((node) => ring.includes(node)));
	const turned = tiers?.nodes.some(isRing) ? { tiers: { ...tiers, kind: "columns" as const } } : {};
	return { ...outline, places: [], shelves: [], ...turned };
}

function paint(input: PrintedStoryInput, fitted: TopologyLayout, size: Size): string {
	const { plan, view, scene, story, palette, id } = input;
	const { title } = story;
	const layout = { ...fitted.withPartition(view.partition), spreadClient: undefined };
	const painter = { surface: new SvgSurface(id, fonts.drawing), palette, layout };
	paintStory(painter, scene, { story });
	paintBoundaryLabel(painter);
	const description = describeTopology({ plan, layout, heading: { title, details: [] }, told: { story } }, scene);
	return svgDocument(
		{ widthPx: size.width, heightPx: size.height, title, description, background: palette.paper, id },
		element("g", { transform: `scale(${printScale})`, "font-family": fonts.drawing.family }, painter.surface.take()),
		true,
	);
}

/** @returns an element for a page, or null if not even the story's own nodes fit */
export function printedStorySvg(input: PrintedStoryInput): PrintedStory | null {
	const { plan, story, positions, sizes } = input;
	const outline = printedOutline(input.outline);
	const offSpares = offSparesIn(input.view);
	for (const omitted of omissionsOf(input)) {
		const hidden = new Set([...findUnusedNodes(plan), ...omitted]);
		for (const size of sizes) {
			const canvas = { width: size.width / printScale, height: size.height / printScale };
			const layout = layOutForExport(plan, outline, { positions, story, hidden, offSpares, radiusMax, size: canvas });
			if (layout.size.width <= canvas.width && layout.size.height <= canvas.height)
				return { svg: paint(input, layout, size), size, omittedNodeCount: omitted.length };
		}
	}
	return null;
}
