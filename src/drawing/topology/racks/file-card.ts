/** Fills the card of the file in use: its title, its blocks or its copies, and a note. Pure. */

import type { FileInUse } from "../../../shared/view/computer.ts";
import type { Token } from "../../../shared/view/shelves.ts";
import { type Box, inflate, sizeOf } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { notePx } from "../item-sizes.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { TopologyScene } from "../topology-scene.ts";
import type { PlacedText } from "./row-scene.ts";
import { shortenPath } from "./shorten-path.ts";

export interface FileCard {
	readonly texts: readonly PlacedText[];
	readonly tokens: readonly (Token & { readonly box: Box })[];
}

const card = { paddingPx: 8, titlePx: 20, textGapPx: 8 };
const token = { pitchPxMax: 26, numberedPitchPxMin: 18, gapPx: 2.5, smallGapPx: 1.5, paddingPx: 14 };
/** A file's name is not shortened further to make room for the note. */
const nameEmMin = 5;
const noteTones = { plain: "soft", progress: "message", warning: "warning", bad: "bad" } as const;

function titleOf({ name, extent }: FileInUse, widthEm: number): string {
	const whole = `${name} ${extent}`;
	if (estimateWidth(whole, 1) <= widthEm) return whole;
	// The path matters more than the number of blocks, which the tokens show too.
	return shortenPath(name, widthEm);
}

/** The largest grid of equal tokens that fits. Small ones have no number. */
function placeBlocks(tokens: readonly Token[], room: Box): FileCard["tokens"] {
	const { width, height } = sizeOf(room);
	const pitches = tokens.map((_, index) => {
		const rows = index + 1;
		const columns = Math.ceil(tokens.length / rows);
		return { columns, x: Math.min(token.pitchPxMax, width / columns), y: Math.min(token.pitchPxMax, height / rows) };
	});
	const [pitch] = pitches.sort((a, b) => Math.min(b.x, b.y) - Math.min(a.x, a.y));
	if (pitch === undefined) return [];
	const isNumbered = Math.min(pitch.x, pitch.y) >= token.numberedPitchPxMin;
	const gapPx = isNumbered ? token.gapPx : token.smallGapPx;
	return tokens.map((each, index) => {
		const left = room.left + (index % pitch.columns) * pitch.x;
		const top = room.top + Math.floor(index / pitch.columns) * pitch.y;
		const box = { left, top, right: left + pitch.x - gapPx, bottom: top + pitch.y - gapPx };
		return { ...each, text: isNumbered ? each.text : "", box };
	});
}

/** The holders of the only block stand in a line, with the note after or under them. */
function fillWithHolders(file: FileInUse, title: Box, room: Box, sizePx: number): FileCard {
	const widestPx = Math.max(0, ...file.tokens.map(({ text }) => estimateWidth(text, sizePx)));
	const pitchPx = Math.min(widestPx + token.paddingPx + token.gapPx, sizeOf(room).width / file.tokens.length);
	const line = { ...room, top: room.top + token.gapPx, bottom: room.top + token.pitchPxMax };
	const tokens = file.tokens.map((each, index) => {
		const left = room.left + index * pitchPx;
		return { ...each, box: { ...line, left, right: left + pitchPx - token.gapPx } };
	});
	const after = { ...line, left: (tokens.at(-1)?.box.right ?? room.left) + card.textGapPx };
	const under = { ...room, top: line.bottom + token.gapPx, bottom: line.bottom + token.gapPx + card.titlePx };
	const spots = file.note.texts.flatMap((text) => [after, under].map((box) => ({ text, box })));
	const note = spots.find(({ text, box }) => estimateWidth(text, sizePx) <= sizeOf(box).width);
	const heading = { text: titleOf(file, sizeOf(title).width / sizePx), tone: "ink", box: title } as const;
	return { tokens, texts: [heading, ...(note === undefined ? [] : [{ ...note, tone: noteTones[file.note.tone] }])] };
}

/** The note shares the line of the title. In a narrow card, the title is then only the file's name. */
function fillWithBlocks(file: FileInUse, title: Box, room: Box, sizePx: number): FileCard {
	const widthEm = sizeOf(title).width / sizePx;
	const besideEm = (note: string): number => widthEm - estimateWidth(note, 1) - card.textGapPx / sizePx;
	const whole = `${file.name} ${file.extent}`;
	const { texts, tone } = file.note;
	const besideWhole = texts.slice(0, 2).find((note) => estimateWidth(whole, 1) <= besideEm(note));
	const note = besideWhole ?? (tone === "plain" ? undefined : texts.find((each) => besideEm(each) >= nameEmMin));
	const tokens = placeBlocks(file.tokens, room);
	if (note === undefined) return { tokens, texts: [{ text: titleOf(file, widthEm), tone: "ink", box: title }] };
	const text = besideWhole === undefined ? shortenPath(file.name, besideEm(note)) : whole;
	const box = { ...title, left: title.right - estimateWidth(note, sizePx) };
	return {
		tokens,
		texts: [
			{ text, tone: "ink", box: title },
			{ text: note, tone: noteTones[tone], box, anchor: "end" },
		],
	};
}

/** Undefined without racks, and in a scene that does not show their content. */
export function fillFileCard({ racks, style }: TopologyLayout, { computer }: TopologyScene): FileCard | undefined {
	const box = racks?.header.fileCard;
	if (box === undefined || computer === undefined) return undefined;
	const inner = inflate(box, -card.paddingPx);
	const title = { ...inner, top: box.top + 3, bottom: box.top + 3 + card.titlePx };
	const room = { ...inner, right: inner.right + token.gapPx, top: title.bottom + 2, bottom: box.bottom - 2 };
	const { file } = computer;
	if (file === undefined)
		return { tokens: [], texts: [{ text: drawingLabels.racks.noFile, tone: "soft", box: title }] };
	return (file.isOneBlock ? fillWithHolders : fillWithBlocks)(file, title, room, notePx(style));
}
