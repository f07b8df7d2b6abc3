/** Turns a story and its cluster into a quiet scene, and into the arrows and tags that are drawn over it. Pure. */

import { required } from "../../../shared/errors.ts";
import type { Story, StoryArrow } from "../../../shared/story/story.ts";
import { type Box, boxAround, centreOf } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import { drawingLabels } from "../../labels.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { lineHeight, notePx } from "../item-sizes.ts";
import { markSizePx, placeLinkMarks } from "../link-annotations.ts";
import { edgeLines } from "../link-lines.ts";
import type { PlacedVertex, TopologyLayout } from "../topology-layout.ts";
import { isGroupItem } from "../topology-model.ts";
import { hasOwnFault, isGroupDown, type NodeLook, type TopologyScene } from "../topology-scene.ts";
import type { PlacedItem } from "../wiring-layout/placement.ts";
import type { Arrow, Tag } from "./walkthrough-layout.ts";

export interface ToldArrow extends Arrow, Pick<StoryArrow, "number" | "kind" | "strand"> {
	/** The number with which it appears. */
	readonly step: number;
}

const rowEndRatio = 0.75;

const squareAround = (centre: Point, radiusPx: number): Box =>
	boxAround(centre, { width: radiusPx * 2, height: radiusPx * 2 });

export const symbolBoxOf = (vertex: PlacedVertex): Box =>
	isGroupItem(vertex.item) ? squareAround(vertex, vertex.radius) : vertex.item.body;

/** A folded group stands for its nodes. The story's sentences tell what happens inside it. */
export function foldOf({ vertices }: Pick<TopologyLayout, "vertices">, node: number): PlacedItem | undefined {
	const item = vertices[node]?.item;
	return item?.kind === "folded" ? item : undefined;
}

/** The number with which each arrow appears. A reply without a number appears with its call. */
export function stepsOfArrows({ arrows }: Story): readonly number[] {
	return arrows.map(({ number, from, to }, position) => {
		const earlier = arrows.slice(0, position).filter((arrow) => arrow.number !== null);
		const call = earlier.findLast((arrow) => arrow.from === to && arrow.to === from) ?? earlier.at(-1);
		return number ?? call?.number ?? 1;
	});
}

/** The nodes that have an arrow or a reason. */
const actorsOf = ({ arrows, reasons }: Story): ReadonlySet<number> =>
	new Set([...arrows.flatMap(({ from, to }) => [from, to]), ...reasons.map(({ node }) => node)]);

/** A note does not hide a fault, so it is a caption only under a healthy node that has room for it. */
function fitsAsCaption({ vertices, style }: TopologyLayout, node: number, look: NodeLook, text: string): boolean {
	const vertex = vertices[node];
	if (vertex?.item.kind !== "node" || look.state !== "up" || look.skew !== "" || look.faults) return false;
	const { left, top, right, bottom } = vertex.label;
	return estimateWidth(text, notePx(style)) <= right - left && bottom - top > lineHeight(style) * 1.5;
}

/**
 * The cluster with only its faults, its leaders and the story's notes.
 * @param stepNodes are not dimmed, even if the story lacks them
 */
export function quietScene(
	layout: TopologyLayout,
	scene: TopologyScene,
	story: Story,
	stepNodes: readonly number[] = [],
): TopologyScene {
	const actors = new Set([...actorsOf(story), ...stepNodes, ...story.arrows.flatMap(({ peers }) => peers)]);
	const nodes = scene.nodes.map((look, node): NodeLook => {
		const { name, role, leaderTitle, skew, faults, isSelected = false } = look;
		const state = look.state === "suspected" || look.state === "consideredDead" ? "up" : look.state;
		const quiet = { name, role, state, leaderTitle, skew, faults, loadRatio: null, queueLength: 0, suspicionCount: 0 };
		const text = story.notes.find((note) => note.node === node)?.text;
		const hasCaption = text !== undefined && fitsAsCaption(layout, node, quiet, text);
		// The solid tiles of a collapsed group would hide the arrows, and its header counts the faults.
		const mayFade = state === "up" || state === "leader" || layout.vertices[node]?.item.kind === "summary";
		return {
			...quiet,
			isSelected,
			isDimmed: mayFade && !isSelected && !actors.has(node) && text === undefined,
			caption: hasCaption ? { text, tone: "soft" } : undefined,
		};
	});
	const links = scene.links.map(({ state, forward, backward, text }) => ({ state, forward, backward, text }));
	return { nodes, links, detours: [], partition: scene.partition, isQuiet: true };
}

/** The notes that are no captions, and the names of the story's nodes in a collapsed group. */
export function storyTags({ vertices }: TopologyLayout, quiet: TopologyScene, story: Story): readonly Tag[] {
	const actors = actorsOf(story);
	return quiet.nodes.flatMap(({ name, caption }, node) => {
		const note = caption === undefined ? story.notes.find((each) => each.node === node)?.text : undefined;
		const isNameless = vertices[node]?.item.kind === "summary" && (actors.has(node) || note !== undefined);
		const label = [isNameless ? name : undefined, note].filter((part) => part !== undefined).join(": ");
		return label === "" ? [] : [{ node, label, timerRatio: null }];
	});
}

/** Says which folded groups hide some of the story's arrows. */
export function foldTags({ items }: TopologyLayout, { arrows }: Story): readonly Tag[] {
	return items
		.filter(
			({ kind, vertices }) =>
				kind === "folded" && arrows.some(({ from, to }) => vertices.includes(from) && vertices.includes(to)),
		)
		.map(({ vertices }) => ({ node: vertices[0], label: drawingLabels.stepsInFold, timerRatio: null }));
}

/** The mark of a faulty link that joins the two nodes, or else of one on their way through the switches. */
function faultMarkOf(layout: TopologyLayout, scene: TopologyScene, { from, to }: StoryArrow): Box | undefined {
	const ownLinks = [from, to].map((node) => layout.linksOf(node));
	const lines = edgeLines(layout, scene);
	for (const switchCount of [0, 1, 2])
		for (const [edge, { a, b, links }] of layout.edges.entries()) {
			if ([a, b].filter((item) => layout.items[item]?.kind === "switch").length !== switchCount) continue;
			const isOnTheWay = (link: number): boolean =>
				hasOwnFault(scene.links[link]?.state ?? "up") &&
				ownLinks.filter((own) => own.includes(link)).length === 2 - switchCount;
			const [mark] = links.some(isOnTheWay) ? placeLinkMarks(layout, lines.slice(edge, edge + 1)) : [];
			if (mark !== undefined) return squareAround(mark.at, markSizePx(layout));
		}
	return undefined;
}

/** The frame of a node's group, if all of the group is down. It then stands for the node, except to its own members. */
export function deadFrameOf(
	{ frames }: TopologyLayout,
	scene: TopologyScene,
	node: number,
	seenFrom = -1,
): Box | undefined {
	const frame = frames.find(({ nodes }) => nodes.includes(node) && !nodes.includes(seenFrom));
	return frame !== undefined && isGroupDown(frame.nodes, scene) ? frame.box : undefined;
}

/** The free end of a machine's row. Around its symbol, a cross would cover its own texts or those of its neighbours. */
function rowEndOf({ racks: view }: TopologyLayout, node: number): Box | undefined {
	const box = view?.form === "cells" ? undefined : view?.machines.get(node)?.box;
	return box && squareAround({ x: box.left + (box.right - box.left) * rowEndRatio, y: centreOf(box).y }, 0);
}

const stopsAtLink = ({ fate, loss }: StoryArrow): boolean => fate === "held" || loss === "cut" || loss === "noRoute";

/** Says what became of a message, unless the place of its cross does. */
function labelOf(arrow: StoryArrow): string {
	const { label, count, peers, fate, loss } = arrow;
	const repeated = count > 1 ? `${label} ×${count}`.trim() : label;
	const counted = peers.length > 0 ? `${label} (${peers.length + 1} nodes)` : repeated;
	const isExplained = fate === "lost" && (stopsAtLink(arrow) || loss === "nodeDown" || loss === "partition");
	if (fate === "delivered" || isExplained) return counted;
	return `${counted} (${drawingLabels.fates[fate]})`.trim();
}

export function toldArrows(layout: TopologyLayout, scene: TopologyScene, story: Story): readonly ToldArrow[] {
	const steps = stepsOfArrows(story);
	return story.arrows.flatMap((arrow, position): ToldArrow | [] => {
		const { number, kind, strand, fate, loss } = arrow;
		const [from, to] = [
			foldOf(layout, arrow.from)?.vertices[0] ?? arrow.from,
			foldOf(layout, arrow.to)?.vertices[0] ?? arrow.to,
		];
		if (from === to && foldOf(layout, from) !== undefined) return [];
		const receiver = layout.vertices[to];
		const deadEnd =
			loss === "nodeDown" && receiver !== undefined
				? (deadFrameOf(layout, scene, to, from) ??
					foldOf(layout, to)?.body ??
					rowEndOf(layout, to) ??
					symbolBoxOf(receiver))
				: undefined;
		return {
			number: story.sentences.length === 0 ? null : number,
			kind,
			strand,
			from,
			to,
			step: required(steps[position], "the step of an arrow"),
			label: labelOf(arrow),
			isReply: kind === "reply",
			isEarlier: false,
			state: fate === "held" ? "inTransit" : fate,
			isCutOff: stopsAtLink(arrow),
			endsAt: stopsAtLink(arrow) ? faultMarkOf(layout, scene, arrow) : deadEnd,
		};
	});
}
