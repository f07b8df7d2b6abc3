/** Merges the segments of a lane into bands that have room for their names. Different looks never merge. Pure. */

import { groupAdjacent } from "../../shared/group-by.ts";
import { countUntil } from "../../shared/health/count-until.ts";
import { type Look, type PlacedBand, type Sheet, spanPx } from "./marks.ts";
import { groupByLook, joinSegments, type Segment } from "./segments.ts";
import { findSharedWords, shapeOf, type WeightedText } from "./shared-words.ts";
import type { TimeSpan } from "./timeline-data.ts";
import { splitInTwo, widestPx } from "./timeline-style.ts";

export interface WordedBand extends TimeSpan, Pick<PlacedBand, "takenFrom"> {
	readonly look: Look;
	/** From the best to the shortest. */
	readonly wordings: readonly string[];
	/** The captions that it stands for. */
	readonly parts: readonly WeightedText[];
}

type Members = readonly (readonly Segment[])[];
type Run = readonly [Segment, ...Segment[]];

export interface BandOptions extends Sheet {
	readonly isCloseUp: boolean;
	readonly hasTwoRows: boolean;
}

const paddingPx = 4;
const namedPxMin = 24;
/** A narrower state is merged with its neighbour of the same look. */
const sliverPxMax = 4;
/** A run of one look is split only if this share of it then has names. */
const namedRatioMin = 0.5;

function wordBand({ fromUs, toUs, look, activity }: Segment, members: Members, { axis }: Sheet): WordedBand {
	const parts = members.flatMap((segments) => {
		const first = Math.max(0, countUntil(segments, fromUs, (each) => each.fromUs) - 1);
		const end = countUntil(segments, Math.max(fromUs, toUs - 1), (each) => each.fromUs);
		return segments
			.slice(first, end)
			.filter((segment) => segment.look === look)
			.map((segment) => ({
				text: segment.text,
				summary: segment.summary,
				weight: spanPx(axis, { fromUs: Math.max(fromUs, segment.fromUs), toUs: Math.min(toUs, segment.toUs) }),
			}));
	});
	const origin = activity?.kind === "takeover" && look === "takeover" && { takenFrom: activity.from };
	return { fromUs, toUs, look, parts, wordings: findSharedWords(parts), ...origin };
}

/** A plain state needs room for all its words, so that changing amounts do not chop a lane up. */
function hasRoom(piece: Segment, { axis, measure, hasTwoRows }: BandOptions): boolean {
	const roomPx = spanPx(axis, piece) - paddingPx;
	if (roomPx < namedPxMin) return false;
	const { look, text, summary = text } = piece;
	const words = look === "plain" ? text : summary.split(", ", 1).join("");
	return widestPx(hasTwoRows && !words.includes(", ") ? splitInTwo(words, measure) : [words], measure) <= roomPx;
}

/** Splits where the key of the text changes. Null if too little of the run would have a name. */
function splitRun(run: Run, keyOf: (text: string) => string, options: BandOptions): readonly Segment[] | null {
	const { axis, isCloseUp } = options;
	const isSliver = (piece: Segment): boolean => spanPx(axis, piece) < sliverPxMax;
	const pieces = groupAdjacent(run, (a, b) => a.text === b.text || keyOf(a.text) === keyOf(b.text)).map(joinSegments);
	const named = new Set(pieces.filter((piece) => hasRoom(piece, options)));
	const namedPx = [...named].reduce((sum, piece) => sum + spanPx(axis, piece), 0);
	if (namedPx <= (isCloseUp ? 0 : spanPx(axis, joinSegments(run)) * namedRatioMin)) return null;
	const merged = groupAdjacent(pieces, (a, b) => !named.has(a) && !named.has(b)).map(joinSegments);
	return groupAdjacent(merged, (a, b) => isSliver(b) || (a === merged[0] && isSliver(a))).map(joinSegments);
}

function bandRun(run: Run, members: Members, options: BandOptions): readonly WordedBand[] {
	const word = (piece: Segment): WordedBand => wordBand(piece, members, options);
	// Each bar lasts exactly as long as its command, and each takeover keeps its origin.
	if (run[0].look === "command" || run[0].look === "takeover") return run.map(word);
	const isSharedByAll = (piece: Segment): boolean =>
		word(piece).wordings[0] === wordBand(piece, [run], options).wordings[0];
	const exact = splitRun(run, String, options);
	const isExactShared = members.length === 1 || exact?.every(isSharedByAll) === true;
	const pieces = (isExactShared ? exact : null) ?? splitRun(run, shapeOf, options) ?? [joinSegments(run)];
	const worded = pieces.map((piece) => ({ ...piece, text: word(piece).wordings[0] ?? "" }));
	return groupAdjacent(worded, (a, b) => a.text === b.text).map((same) => word(joinSegments(same)));
}

/** @param members the segments of each node of the lane; the first gives the looks, and all give the words */
export function bandLane(members: Members, options: BandOptions): readonly WordedBand[] {
	return groupByLook(members[0] ?? []).flatMap((run) => bandRun(run, members, options));
}
