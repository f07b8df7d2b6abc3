/** Puts a scene's tokens into the slots of a layout. Plain data. Pure. */

import { required } from "../../../shared/errors.ts";
import { pluralise } from "../../../shared/plural.ts";
import type { ArrowEnd, Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { type Box, inflate } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import { tokenGapPx } from "../flow-layout/shelf-rooms.ts";
import type { PlacedShelf } from "../flow-view.ts";
import { rackTokens } from "../racks/rack-tokens.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { TopologyScene } from "../topology-scene.ts";

const labels = drawingLabels.shelves;

export interface DrawnToken extends Token {
	readonly box: Box;
}

export interface DrawnShelf {
	readonly room: PlacedShelf;
	readonly shelf: Shelf;
	readonly isStopped: boolean;
	/** Empty for a bar. */
	readonly tokens: readonly DrawnToken[];
	/** The things without a slot, which the last slot counts. */
	readonly omittedCount: number;
}

export const isTroubledToken = ({ state }: Token): boolean => state === "bad" || state === "missing";
const isPresent = ({ state }: Token): boolean => state !== "moved" && state !== "missing";

export const countOf = ({ tokens, unlistedCount = 0 }: Shelf, { countsMissing }: ShelfPlace): number =>
	tokens.filter((token) => countsMissing || isPresent(token)).length + unlistedCount;

export const holderOf = ({ outline }: TopologyLayout, end: ArrowEnd): number | undefined =>
	"node" in end ? end.node : outline?.shelves.find(({ id }) => id === end.place)?.nodes[0];

export function slotBox({ box, inset, pitch, columns }: PlacedShelf, slot: number): Box {
	const left = box.left + inset.x + (slot % columns) * pitch.width;
	const top = box.top + inset.y + Math.floor(slot / columns) * pitch.height;
	return inflate({ left, top, right: left + pitch.width, bottom: top + pitch.height }, -tokenGapPx / 2);
}

/** Free room beside a shelf's only slot, where the count of further things does not hide its token. */
export function boxBesideOnlySlot(room: PlacedShelf): Box | undefined {
	if (room.place.slots > 1) return undefined;
	const slot = slotBox(room, 0);
	const widthPx = room.pitch.height;
	if (slot.right + widthPx <= room.box.right) return { ...slot, left: slot.right, right: slot.right + widthPx };
	return slot.left - widthPx >= room.box.left ? { ...slot, left: slot.left - widthPx, right: slot.left } : undefined;
}

/** By slot. On a full shelf, troubled tokens from beyond its end take the last slots of untroubled ones. */
function assignSlots({ tokens, unlistedCount = 0 }: Shelf, room: PlacedShelf): ReadonlyMap<number, Token> {
	const { slots } = room.place;
	const isFull = unlistedCount > 0 || tokens.some(({ slot }) => slot >= slots);
	const length = slots - Number(isFull && boxBesideOnlySlot(room) === undefined);
	const assigned = new Map(tokens.filter(({ slot }) => slot < length).map((token) => [token.slot, token]));
	const troubled = tokens.filter((token) => token.slot >= length && isTroubledToken(token));
	for (let slot = length - 1; slot >= 0 && troubled.length > 0; slot--) {
		const holder = assigned.get(slot);
		if (holder === undefined || !isTroubledToken(holder)) assigned.set(slot, required(troubled.pop(), "a token"));
	}
	return assigned;
}

function areHoldersStopped({ nodes }: ShelfPlace, scene: TopologyScene): boolean {
	const states = nodes.map((node) => scene.nodes[node]?.state);
	return (
		states.length > 0 &&
		states.every((state) => state === "down" || state === "booting" || state === "paused" || state === "off")
	);
}

/** Invisible empty slots must not stand between the tokens and their node, so the tokens align like its name. */
function withoutHiddenSlots(room: PlacedShelf, usedCount: number): PlacedShelf {
	const { place, columns, pitch, inset, alignment } = room;
	if (!place.hidesTray || usedCount >= columns) return room;
	return { ...room, inset: { ...inset, x: inset.x + (columns - usedCount) * pitch.width * alignment } };
}

function drawShelf(room: PlacedShelf, shelf: Shelf, scene: TopologyScene): DrawnShelf {
	const isStopped = areHoldersStopped(room.place, scene);
	if (room.isBar) return { room, shelf, isStopped, tokens: [], omittedCount: 0 };
	const assigned = assignSlots(shelf, room);
	const omittedCount = shelf.tokens.length - assigned.size + (shelf.unlistedCount ?? 0);
	const filledRoom = omittedCount > 0 ? room : withoutHiddenSlots(room, Math.max(-1, ...assigned.keys()) + 1);
	const tokens = [...assigned].map(([slot, token]): DrawnToken => {
		const isHatched = isStopped && isPresent(token) && !isTroubledToken(token);
		return {
			...token,
			...(isHatched && { state: "unreachable", legend: labels.unreachable }),
			box: slotBox(filledRoom, slot),
		};
	});
	return { room, shelf, isStopped, tokens, omittedCount };
}

export function placedShelves({ kind, items, frames, freeShelves }: TopologyLayout): readonly PlacedShelf[] {
	if (kind === "wiring") return [];
	return [...[...items, ...frames].flatMap(({ shelves = [] }) => shelves), ...freeShelves];
}

export function drawnShelves(layout: TopologyLayout, scene: TopologyScene): readonly DrawnShelf[] {
	const byPlace = new Map(scene.shelves?.map((shelf) => [shelf.place, shelf]));
	return placedShelves(layout).flatMap((room) => {
		const shelf = byPlace.get(room.place.id);
		return shelf === undefined ? [] : drawShelf(room, shelf, scene);
	});
}

export const drawnTokens = (layout: TopologyLayout, scene: TopologyScene): readonly DrawnToken[] => [
	...drawnShelves(layout, scene).flatMap(({ tokens }) => tokens),
	...rackTokens(layout, scene),
];

/** For screen readers, one text for each shelf. */
export function describeShelves(layout: TopologyLayout, scene: TopologyScene): readonly string[] {
	return drawnShelves(layout, scene).map(({ room: { place }, shelf, isStopped, tokens, omittedCount }) => {
		const subject = [
			...place.nodes.map((node) => scene.nodes[node]?.name),
			shelf.title ?? place.title ?? [],
			isStopped ? labels.unreachable : [],
		];
		const content = [
			tokens.length === 0
				? pluralise(countOf(shelf, place), ...place.noun)
				: tokens.map(({ description }) => description),
			tokens.length > 0 && omittedCount > 0 ? labels.more(omittedCount) : [],
			shelf.note?.texts[0] ?? [],
		];
		return `${subject.flat().join(", ")}: ${content.flat().join("; ")}`;
	});
}
