/** The numbered pin that stands for a user's note in both kinds of timeline. Pure. */
import type { DrawingPalette } from "./palette.ts";
import type { Surface } from "./surface.ts";

export interface DiagramPin {
	readonly atUs: number;
	/** -1 for none. */
	readonly node: number;
	readonly label: string;
}

export const pinHeightPx = 20;
/** Pins make way for each other by at most this many pitches. */
const shiftPitchesMax = 2;
/** For the label of a pin that stands for several notes, such as "100+". */
const sharedPitchRatio = 1.75;

export function toDiagramPins(
	notes: readonly { readonly atUs: number; readonly node: number; readonly number: number }[],
): readonly DiagramPin[] {
	return notes.map(({ atUs, node, number }) => ({ atUs, node, label: String(number) }));
}

/** Moves ascending positions apart, evenly to both sides, but not beyond `rightPx`. */
export function spread(positionsPx: readonly number[], { pitchPx, rightPx }: PinRoom): readonly number[] {
	return positionsPx.map((_, i) => {
		const implied = positionsPx.map((x, other) => x + (i - other) * pitchPx);
		const balancedPx = (Math.max(...implied.slice(0, i + 1)) + Math.min(...implied.slice(i))) / 2;
		return Math.min(balancedPx, rightPx - (positionsPx.length - 1 - i) * pitchPx);
	});
}

interface PinRoom {
	readonly pitchPx: number;
	readonly rightPx: number;
}

export interface PlacedPin<Note> {
	readonly x: number;
	readonly notes: readonly [Note, ...Note[]];
}

/**
 * Gives each note a pin near its time. If they are too crowded for that, neighbours share a pin at the time of the first.
 * @param notes ascending
 */
export function placePins<Note>(
	notes: readonly Note[],
	xOf: (note: Note) => number,
	room: PinRoom,
): readonly PlacedPin<Note>[] {
	const { pitchPx, rightPx } = room;
	const xs = notes.length * pitchPx <= rightPx ? spread(notes.map(xOf), room) : [];
	const apart = notes.map((note, i): PlacedPin<Note> => ({ x: xs[i] ?? Number.POSITIVE_INFINITY, notes: [note] }));
	if (apart.every(({ x, notes: [note] }) => Math.abs(x - xOf(note)) <= shiftPitchesMax * pitchPx)) return apart;
	const shared: { readonly x: number; readonly notes: [Note, ...Note[]] }[] = [];
	for (const note of notes) {
		const last = shared.at(-1);
		if (last !== undefined && xOf(note) - last.x < pitchPx * sharedPitchRatio) last.notes.push(note);
		else shared.push({ x: xOf(note), notes: [note] });
	}
	return shared;
}

/** Its tip is at `x`, `y`. */
export function drawPin(
	{ surface, palette }: { readonly surface: Surface; readonly palette: DrawingPalette },
	x: number,
	y: number,
	label: string,
): void {
	surface.lines([[x, y, x - 5, y - 7, x + 5, y - 7]], { fill: palette.accent }, true);
	const font = { sizePx: 11, weight: 700 };
	const width = surface.widthOf(label, font) + 3;
	if (label.length <= 2) surface.circle(x, y - 12, 8, { fill: palette.accent });
	else surface.rect({ x: x - width / 2, y: y - 20, width, height: 16, cornerRadiusPx: 6 }, { fill: palette.accent });
	surface.text(label, { ...font, x, y: y - 8.1, anchor: "middle", fill: palette.raised });
}
