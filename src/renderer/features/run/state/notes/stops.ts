/** The times at which a watched session stops, and the pace between them. No rendering, and no state. */

import { capitalise } from "../../../../../shared/check/check-sentence.ts";
import type { TurningPoint } from "../../../../../shared/narration/turning-point.ts";
import type { NumberedNote } from "../../../../../shared/session/note-pins.ts";
import { sentence } from "../../../../strings/words.ts";

export interface Stop {
	/** A user's note, or Quorate's own finding. */
	readonly kind: "note" | "turningPoint";
	/** From 1. */
	readonly number: number;
	readonly atUs: number;
	/** -1 for none. */
	readonly node: number;
	readonly text: string;
}

/** The account of one time in `points`, and that of the rest of the run in `later`. Undefined if it cannot be read. */
export type ReadAccount = (
	atUs: number,
) => Promise<{ readonly points: readonly TurningPoint[]; readonly later: readonly TurningPoint[] } | undefined>;

/** After this many, only the first of a series of repetitions gets a stop. */
const unfoldedStopsMax = 40;

export function stopsOfNotes(notes: readonly NumberedNote<{ readonly text: string }>[]): readonly Stop[] {
	return notes.map(({ number, atUs, node, note }) => ({ kind: "note", number, atUs, node, text: note.text }));
}

/** With a full stop and a capital, but a node's name keeps its spelling. */
export function turningPointSentence({ text }: TurningPoint, nodes: readonly { readonly name: string }[]): string {
	return sentence(nodes.some(({ name }) => text.startsWith(name)) ? text : capitalise(text));
}

/** One stop for each time with a turning point. An account folds repetitions, so this asks for one time after another. */
export async function readTurningPointStops(
	readAccount: ReadAccount,
	nodes: readonly { readonly name: string }[],
): Promise<readonly Stop[]> {
	const found: TurningPoint[] = [];
	for (let atUs = 0, count = 1; Number.isFinite(atUs); count++) {
		const account = await readAccount(atUs);
		if (account === undefined) break;
		const later = account.later.filter((point) => point.atUs > atUs);
		found.push(...account.points);
		if (count === unfoldedStopsMax) {
			found.push(...later);
			break;
		}
		atUs = Math.min(...later.map((point) => point.atUs));
	}
	const groups = [...Map.groupBy(found, ({ atUs }) => atUs)].sort(([a], [b]) => a - b);
	return groups.map(([atUs, points], position) => ({
		kind: "turningPoint",
		number: position + 1,
		atUs,
		node: points[0]?.nodes[0] ?? -1,
		text: points.map((point) => turningPointSentence(point, nodes)).join(" "),
	}));
}

export interface Stretch {
	/** The latest time at which something happened, and the next. */
	readonly fromUs: number;
	readonly toUs: number;
	/** This close to either end, the run plays at the selected speed. */
	readonly nearUs: number;
}

/**
 * Lengthens a step of playback that is far from both ends of its stretch. The factor is the square of the distance, so
 * a stretch of any length takes at most as long as four times `nearUs`.
 */
export function quickenStep(atUs: number, stepUs: number, { fromUs, toUs, nearUs }: Stretch): number {
	const distanceRatio = Math.min(atUs - fromUs, toUs - atUs) / nearUs;
	if (distanceRatio <= 1) return stepUs;
	// A late frame must not jump over the approach to the end.
	return Math.max(stepUs, Math.min(stepUs * distanceRatio * distanceRatio, toUs - nearUs - atUs));
}
