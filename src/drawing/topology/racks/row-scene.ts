/** Fills the row of each machine: its cores, its copies and a note. Plain data. Pure. */

import type { CoreTask, MachineContent } from "../../../shared/view/computer.ts";
import type { Token } from "../../../shared/view/shelves.ts";
import type { Tone } from "../../../shared/view/view.ts";
import type { Box } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import { nodeTones } from "../../node-state.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { clockTexts, hasWrongClock, readClocks } from "../clocks/clock-reading.ts";
import { displayName, notePx } from "../item-sizes.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import { isSpareTile } from "../topology-model.ts";
import type { NodeLook, TopologyScene } from "../topology-scene.ts";
import type { RowPlace } from "./rack-view.ts";
import { shortenPath } from "./shorten-path.ts";

const labels = drawingLabels.racks;

export interface PlacedText {
	readonly text: string;
	readonly tone: Tone | "soft" | "ink" | "message";
	/** The text begins at its left edge. */
	readonly box: Box;
	/** The part of the text that stays in place if it is narrower than estimated. */
	readonly anchor?: "start" | "middle" | "end";
}

export interface Row {
	readonly place: RowPlace;
	readonly look: NodeLook;
	/** One for each core. With more cores than there is room for, the busy ones come first. */
	readonly pills: readonly { readonly box: Box; readonly task: CoreTask | undefined }[];
	readonly copies: readonly (Token & { readonly box: Box })[];
	/** The copies without room. */
	readonly omittedCount: number;
	/** Its name, its notes, and the numbers of cores and copies without room. */
	readonly texts: readonly PlacedText[];
	/** Where the busy cores end, and where the copies and their note end. Arrows stop there. */
	readonly tasksEndX: number;
	readonly copiesEndX: number;
}

interface Note {
	/** From the longest. */
	readonly texts: readonly string[];
	readonly tone: PlacedText["tone"];
	/** It may take the room of copies. */
	readonly isUrgent: boolean;
}

const copiesPerRowMax = 6;
/** The notes of more would hide too many copies. */
const urgentHandoversMax = 2;
const gapPx = 3;
const noteGapPx = 5;
/** Without it, block 23 and 3 more would read as a sum. */
const moreGapPx = 6;
const roundingPx = 0.01;
const pill = { pitchPxMin: 9, pitchPxMax: 96 };
const copy = { pitchPxMin: 18, pitchPxMax: 28, paddingPx: 12 };

/** The first wording that fits. */
function placeNote(note: Note | undefined, room: Box, sizePx: number): readonly PlacedText[] {
	const text = note?.texts.find((each) => estimateWidth(each, sizePx) <= room.right - room.left + roundingPx);
	if (note === undefined || text === undefined) return [];
	return [{ text, tone: note.tone, box: { ...room, right: room.left + estimateWidth(text, sizePx) } }];
}

function noteOfClock(look: NodeLook): Note | undefined {
	const reading = readClocks([look]);
	if (!hasWrongClock(look)) return reading && { texts: clockTexts(reading), tone: "soft", isUrgent: false };
	const texts = reading === undefined ? [labels.clock(look.skew), look.skew] : clockTexts(reading);
	return { texts, tone: "warning", isUrgent: true };
}

function noteOfLook(look: NodeLook): Note | undefined {
	const { state, faults, caption } = look;
	const word = state === "up" ? [] : [drawingLabels.nodeStates[state]];
	if (faults !== undefined && state !== "down") return { texts: faults, tone: "bad", isUrgent: true };
	if (hasWrongClock(look)) return noteOfClock(look);
	if (caption !== undefined) return { texts: [caption.text, ...word], tone: caption.tone, isUrgent: false };
	// The symbol shows the state too.
	return state === "up" ? undefined : { texts: word, tone: nodeTones[state], isUrgent: false };
}

/** @param followsCopy the note must then be about the copy, or name its subject */
function noteOfHandover({ computer }: TopologyScene, node: number, followsCopy: boolean): Note | undefined {
	const all = computer?.handovers ?? [];
	const resumed = all.filter(({ kind }) => kind === "takeover" || kind === "move");
	// The arrow of the copy ends at this note.
	const copied = followsCopy && computer?.file?.isOneBlock ? all.filter(({ kind }) => kind === "copy") : [];
	const handover = [...copied, ...resumed, ...all].find(({ to }) => to === node);
	if (handover === undefined) return undefined;
	const isUrgent = resumed.includes(handover) && resumed.length <= urgentHandoversMax;
	return { texts: (followsCopy ? handover.namedNotes : undefined) ?? handover.notes, tone: "accent", isUrgent };
}

function noteOfResults({ computer }: TopologyScene, node: number): Note | undefined {
	const results = computer?.command?.third?.results.find((each) => each.node === node);
	return results && { texts: [labels.results(results.count)], tone: "good", isUrgent: false };
}

function placePills({ cores: room, coreCount }: RowPlace, tasks: readonly CoreTask[], sizePx: number) {
	const roomPx = room.right - room.left + gapPx;
	const fitsAll = coreCount * pill.pitchPxMin <= roomPx;
	const countPx = fitsAll ? 0 : estimateWidth(drawingLabels.someOf(coreCount, coreCount), sizePx) + noteGapPx;
	const length = fitsAll ? coreCount : Math.floor((roomPx - countPx) / pill.pitchPxMin);
	const pitchPx = Math.min(pill.pitchPxMax, (roomPx - countPx) / length);
	const pills = Array.from({ length }, (_, index) => ({
		box: { ...room, left: room.left + index * pitchPx, right: room.left + (index + 1) * pitchPx - gapPx },
		task: fitsAll ? tasks.find(({ core }) => core === index) : tasks[index],
	}));
	const count = { texts: [drawingLabels.someOf(tasks.length, coreCount)], tone: "soft", isUrgent: false } as const;
	return { pills, texts: fitsAll ? [] : placeNote(count, { ...room, left: room.left + length * pitchPx }, sizePx) };
}

/** If not all copies have room, these are shown first, in this order. */
const urgentStates: readonly Token["state"][] = ["active", "done", "pending", "new", "bad"];

function placeCopies(room: Box, all: readonly Token[], sizePx: number) {
	const roomPx = room.right - room.left + gapPx;
	const [only] = all;
	if (only !== undefined && all.length === 1 && roomPx >= copy.pitchPxMin) {
		const text = shortenPath(only.text, (room.right - room.left) / sizePx);
		const widthPx = Math.max(copy.pitchPxMax - gapPx, estimateWidth(text, sizePx) + copy.paddingPx);
		return {
			copies: [{ ...only, text, box: { ...room, right: Math.min(room.right, room.left + widthPx) } }],
			texts: [],
		};
	}
	const fitsAll = all.length <= copiesPerRowMax && all.length * copy.pitchPxMin <= roomPx;
	const morePx = fitsAll ? 0 : estimateWidth(labels.more(all.length), sizePx) + gapPx + moreGapPx;
	const length = Math.max(0, Math.min(all.length, copiesPerRowMax, Math.floor((roomPx - morePx) / copy.pitchPxMin)));
	// Rows with few copies keep the pitch of a full row.
	const pitchPx = Math.min(copy.pitchPxMax, Math.max(copy.pitchPxMin, (roomPx - morePx) / copiesPerRowMax));
	const rankOf = ({ state }: Token): number =>
		urgentStates.includes(state) ? urgentStates.indexOf(state) : urgentStates.length;
	const shown = all.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, length);
	const copies = all
		.filter((token) => shown.includes(token))
		.map((token, index) => {
			const left = room.left + index * pitchPx;
			return { ...token, box: { ...room, left, right: left + pitchPx - Math.min(gapPx, pitchPx / 10) } };
		});
	const moreX = room.left + length * pitchPx + (length === 0 ? 0 : moreGapPx);
	const more = { texts: [labels.more(all.length - length)], tone: "soft", isUrgent: false } as const;
	return { copies, texts: fitsAll ? [] : placeNote(more, { ...room, left: moreX }, sizePx) };
}

/** The copies, and a note after them. */
function placeCopiesLine(room: Box, all: readonly Token[], note: Note | undefined, sizePx: number) {
	const arrange = (right: number) => {
		const { copies, texts } = placeCopies({ ...room, right }, all, sizePx);
		const endX = [...copies, ...texts].at(-1)?.box.right;
		const notes = placeNote(note, { ...room, left: endX === undefined ? room.left : endX + noteGapPx }, sizePx);
		return { copies, texts: [...texts, ...notes], hasNote: notes.length > 0 };
	};
	const whole = arrange(room.right);
	if (whole.hasNote || !note?.isUrgent) return whole;
	const shortestPx = Math.min(...note.texts.map((text) => estimateWidth(text, sizePx)));
	const squeezed = arrange(room.right - shortestPx - noteGapPx);
	const countUrgent = ({ copies }: typeof whole): number =>
		copies.filter(({ state }) => urgentStates.includes(state)).length;
	// Only a fault matters more than the copies that are in use.
	if (note.tone === "accent" && countUrgent(squeezed) < countUrgent(whole)) return whole;
	// The copies must at least be counted.
	return squeezed.hasNote && squeezed.copies.length + squeezed.texts.length > 1 ? squeezed : whole;
}

interface RowSource {
	readonly layout: TopologyLayout;
	readonly scene: TopologyScene;
	readonly content: MachineContent | undefined;
}

function fillRow(place: RowPlace, look: NodeLook, { layout, scene, content }: RowSource): Row {
	const { style } = layout;
	const sizePx = notePx(style);
	const ofLook = noteOfLook(look);
	const nameEndX = place.name.left + estimateWidth(displayName(look.name), style.fontPx);
	const isStacked = layout.racks?.form === "stacked";
	const besideName = { ...place.name, left: nameEndX + noteGapPx };
	const first =
		ofLook ?? noteOfHandover(scene, place.node, false) ?? noteOfClock(look) ?? noteOfResults(scene, place.node);
	const upper = isStacked ? placeNote(first, besideName, sizePx) : [];
	const ofHandover = noteOfHandover(scene, place.node, (content?.copies.length ?? 0) > 0);
	const lower = upper.length > 0 ? ofLook && ofHandover : (ofLook ?? ofHandover ?? noteOfClock(look));
	// The captions can be a little older than the scene.
	const isRunning = look.state !== "down" && look.state !== "booting";
	const tasks = content?.tasks.filter(({ state }) => isRunning !== (state === "lost")) ?? [];
	const cores = scene.isQuiet ? { pills: [], texts: [] } : placePills(place, tasks, sizePx);
	const { copies, texts } = placeCopiesLine(place.copies, content?.copies ?? [], lower, sizePx);
	const lastBusy = cores.pills.findLast(({ task }) => task !== undefined) ?? cores.pills[0];
	return {
		place,
		look,
		pills: cores.pills,
		copies,
		omittedCount: (content?.copies.length ?? 0) - copies.length,
		texts: [...upper, ...cores.texts, ...texts],
		tasksEndX: (cores.texts[0] ?? lastBusy)?.box.right ?? place.cores.left,
		copiesEndX: [...copies, ...texts].at(-1)?.box.right ?? place.copies.left,
	};
}

/** Empty unless the layout has racks with rows. */
export function fillRows(layout: TopologyLayout, scene: TopologyScene): readonly Row[] {
	const view = layout.racks;
	if (view === undefined || view.form === "cells") return [];
	const contents = new Map(scene.computer?.machines.map((machine) => [machine.node, machine]));
	return [...view.machines.values()].flatMap((place) => {
		const look = scene.nodes[place.node];
		if (look === undefined || isSpareTile(layout.vertices[place.node]?.item)) return [];
		return fillRow(place, look, { layout, scene, content: contents.get(place.node) });
	});
}
