/**
 * Finds room for the tags that show the time of each node and group. The layout reserves none, so that no node moves
 * when they appear. Wrong clocks choose first, and a tag without room is left out. Pure.
 */
import {
	type Box,
	boxAround,
	centreOf,
	inflate,
	isWithin,
	overlapArea,
	polylineCrosses,
	type Size,
	sizeOf,
} from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { labelSides, lineHeight, notePx, type TopologyStyle } from "../item-sizes.ts";
import { boundaryBoxes, touchesWall } from "../link-annotations.ts";
import type { PlacedVertex, TopologyLayout } from "../topology-layout.ts";
import { isGroupItem } from "../topology-model.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { occupiedBoxes, type PlacedItem } from "../wiring-layout/placement.ts";
import { type ClockReading, readClocks } from "./clock-reading.ts";

export interface ClockTag extends ClockReading {
	readonly item: PlacedItem;
	readonly box: Box;
	readonly hasIcon: boolean;
	/** What is left of the node's label, if the tag takes one of its lines. */
	readonly shortenedLabel?: Box;
}

type Form = Omit<ClockTag, "box" | "item">;

export const tagEm = { padding: 0.45, icon: 1.15, gap: 0.5 };
/** More could not be read, and each costs a search. */
const tagsMax = 64;
/** Leaves room for the rings of a selection and of a timer. */
const ringGap = { px: 5, radiusRatio: 0.26 };
const groupGapPx = 4;
/** A drift changes the offset all the time. Its tag has room for this one, so that it stays in place. */
const usualErrorMax = "+888 ms";
/** With less, a caption needs all lines of its label. */
const sharedLabelEmMin = 10;
/** From the preferred. */
const directions = [
	[0, 1],
	[0, -1],
	[1, 0],
	[-1, 0],
	[1, 1],
	[-1, 1],
	[1, -1],
	[-1, -1],
] as const;

function tagSize({ time, error, hasIcon }: Form, style: TopologyStyle): Size {
	const errorEm = error === "" ? 0 : tagEm.gap + estimateWidth(error, 1);
	const widthEm = tagEm.padding * 2 + (hasIcon ? tagEm.icon : 0) + estimateWidth(time, 1) + errorEm;
	return { width: widthEm * notePx(style), height: lineHeight(style) };
}

function roomFor(form: Form, style: TopologyStyle): Size {
	const isShort = form.error !== "" && estimateWidth(form.error, 1) < estimateWidth(usualErrorMax, 1);
	return tagSize(isShort ? { ...form, error: usualErrorMax } : form, style);
}

/** Takes the line of the label that is nearest to the symbol, if the name and a note keep theirs. */
function placeInLabel(item: PlacedItem, form: Form, style: TopologyStyle): ClockTag | undefined {
	const { label, card, shelves = [] } = item;
	const { width, height } = sizeOf(label);
	const linePx = lineHeight(style);
	const noteCount = card?.noteCount ?? Math.round(height / linePx) - 1;
	const widthPxMin = Math.max(roomFor(form, style).width, sharedLabelEmMin * notePx(style));
	if (isGroupItem(item) || shelves.length > 0 || noteCount < 2 || width < widthPxMin) return undefined;
	const direction = labelSides[item.side];
	const size = tagSize(form, style);
	const x = centreOf(label).x - (direction.x * (width - size.width)) / 2;
	const isFirst = direction.y > 0;
	const box = boxAround({ x, y: isFirst ? label.top + linePx / 2 + 2 : label.bottom - linePx / 2 - 2 }, size);
	const shortenedLabel = isFirst
		? { ...label, top: label.top + linePx + 2, bottom: label.bottom + 2 }
		: { ...label, top: label.top - 2, bottom: label.bottom - linePx - 2 };
	return { ...form, item, box, shortenedLabel };
}

function boxBeside(item: PlacedItem, [x, y]: (typeof directions)[number], size: Size): Box {
	const { width, height } = sizeOf(item.body);
	const gapPx = isGroupItem(item) ? groupGapPx : ringGap.px + (width / 2) * ringGap.radiusRatio;
	const centre = centreOf(item.body);
	// A tag at a corner begins under the middle of the symbol, so that it clearly belongs to it.
	const reachX = y === 0 ? width / 2 + gapPx + size.width / 2 : Math.abs(size.width - width) / 2;
	return boxAround({ x: centre.x + x * reachX, y: centre.y + y * (height / 2 + gapPx + size.height / 2) }, size);
}

interface Obstacles {
	readonly boxes: Box[];
	/** A tag may cover them, but prefers not to. */
	readonly lines: readonly (readonly Point[])[];
}

function placeBeside(item: PlacedItem, form: Form, layout: TopologyLayout, obstacles: Obstacles): ClockTag | undefined {
	const { style, size } = layout;
	const isFree = (box: Box): boolean =>
		isWithin(box, size) &&
		!touchesWall(layout, box) &&
		obstacles.boxes.every((other) => overlapArea(inflate(box, 1), other) === 0);
	const spots = directions.flatMap((direction) => {
		const room = boxBeside(item, direction, roomFor(form, style));
		if (!isFree(room)) return [];
		return { direction, room, crossings: obstacles.lines.filter((line) => polylineCrosses(line, room)).length };
	});
	const [best] = spots.sort((a, b) => a.crossings - b.crossings);
	if (best === undefined) return undefined;
	obstacles.boxes.push(best.room);
	return { ...form, item, box: boxBeside(item, best.direction, tagSize(form, style)) };
}

/** The gauge of a synchronised clock already shows its error, and knows whether that is too large. */
function readItem({ vertices, card }: PlacedItem, scene: TopologyScene): ClockReading | undefined {
	const reading = readClocks(vertices.flatMap((node) => scene.nodes[node] ?? []));
	const room = card?.gauges.find(({ place }) => place.hidesSkew);
	const gauge = room && scene.gauges?.find(({ place }) => place === room.place.id);
	return reading && gauge ? { ...reading, error: "", isWrong: gauge.tone !== "plain" } : reading;
}

/** Reserved for what is not drawn: hidden switches, and the steps of a command before the first one. */
function unusedBoxes({ kind, items, racks }: TopologyLayout, { computer }: TopologyScene): ReadonlySet<Box> {
	if (kind === "wiring") return new Set();
	const header = computer?.command === undefined ? racks?.header : undefined;
	const switches = items.flatMap(({ kind, body }) => (kind === "switch" ? [body] : []));
	return new Set(header === undefined ? switches : [...switches, header.firstStep, header.secondStep]);
}

export interface ClockSource {
	readonly scene: TopologyScene;
	/** The nodes and groups that may get a tag. */
	readonly items: readonly PlacedItem[];
	/** The labels and marks that the layout does not reserve. */
	readonly taken: readonly Box[];
	/** The flows and links that are drawn. */
	readLines(): readonly (readonly Point[])[];
}

export function placeClocks(layout: TopologyLayout, { scene, items, taken, readLines }: ClockSource): ClockTag[] {
	const wanted = items.flatMap((item) => {
		const reading = readItem(item, scene);
		return reading === undefined ? [] : [{ item, reading }];
	});
	if (wanted.length === 0) return [];
	const unused = unusedBoxes(layout, scene);
	const reserved = occupiedBoxes(layout).filter((box) => !unused.has(box));
	const racks = layout.racks?.racks.map(({ box }) => box) ?? [];
	const obstacles = { boxes: [...reserved, ...racks, ...boundaryBoxes(layout), ...taken], lines: readLines() };
	wanted.sort((a, b) => Number(b.reading.isWrong) - Number(a.reading.isWrong));
	return wanted.slice(0, tagsMax).flatMap(({ item, reading }) => {
		for (const hasIcon of [true, false]) {
			const form = { ...reading, hasIcon };
			const tag = placeInLabel(item, form, layout.style) ?? placeBeside(item, form, layout, obstacles);
			if (tag !== undefined) return tag;
		}
		return [];
	});
}

/** The vertex without the line of its label that the tag takes. */
export function besideTag(vertex: PlacedVertex, { shortenedLabel: label }: ClockTag): PlacedVertex {
	if (label === undefined) return vertex;
	const { item } = vertex;
	const card = item.card && { ...item.card, noteCount: item.card.noteCount - 1 };
	return { ...vertex, label, item: card === undefined ? item : { ...item, card } };
}
