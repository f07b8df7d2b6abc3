/** Merges the segments of a lane into bands that have room for their names. Different looks never merge. Pure. */
import { groupAdjacent } from "../../../shared/group-by.ts";
import { countUntil } from "../../../shared/overview/count-until.ts";
import { type Look, type Sheet, spanPx } from "./marks.ts";
import { groupByLook, joinSegments, type Segment } from "./segments.ts";
import { findSharedWords, shapeOf, type WeightedText } from "./shared-words.ts";
import type { TimeSpan } from "./timeline-data.ts";

export interface WordedBand extends TimeSpan {
	readonly look: Look;
	/** From the best to the shortest. */
	readonly wordings: readonly string[];
	/** The captions that it stands for. */
	readonly parts: readonly WeightedText[];
}

type Members = readonly (readonly Segment[])[];
type Run = readonly [Segment, ...Segment[]];

const paddingPx = 8;
/** A narrower state is merged with its neighbour of the same look. */
const sliverPxMax = 4;
/** A run of one look is split only if this share of it then has names. */
const namedRatioMin = 0.7;

function wordBand({ fromUs, toUs, look }: Segment, members: Members, { axis }: Sheet): WordedBand {
	const parts = members.flatMap((segments) => {
		const first = Math.max(0, countUntil(segments, fromUs, (each) => each.fromUs) - 1);
		const end = countUntil(segments, Math.max(fromUs, toUs - 1), (each) => each.fromUs);
		return segments
			.slice(first, end)
			.filter((segment) => segment.look === look)
			.map((segment) => ({
				text: segment.text,
				weight: spanPx(axis, { fromUs: Math.max(fromUs, segment.fromUs), toUs: Math.min(toUs, segment.toUs) }),
			}));
	});
	return { fromUs, toUs, look, parts, wordings: findSharedWords(parts) };
}

/** Splits where the key of the text changes. Null if too little of the run would have a name. */
function splitRun(
	run: Run,
	keyOf: (text: string) => string,
	sheet: Sheet,
	ratioMin: number,
): readonly Segment[] | null {
	const { axis, measure } = sheet;
	const joinEqual = (segments: readonly Segment[]): readonly Segment[] =>
		groupAdjacent(segments, (a, b) => a.text === b.text || keyOf(a.text) === keyOf(b.text)).map(joinSegments);
	const isSliver = (piece: Segment): boolean => spanPx(axis, piece) < sliverPxMax;
	const fits = (piece: Segment): boolean =>
		!isSliver(piece) && spanPx(axis, piece) >= measure(piece.text.split(", ", 1).join("")) + paddingPx;
	const pieces = joinEqual(run);
	const named = new Set(pieces.filter(fits));
	const namedPx = [...named].reduce((sum, piece) => sum + spanPx(axis, piece), 0);
	if (namedPx <= spanPx(axis, joinSegments(run)) * ratioMin) return null;
	const merged = groupAdjacent(pieces, (a, b) => !named.has(a) && !named.has(b)).map(joinSegments);
	return groupAdjacent(merged, (a, b) => isSliver(b) || (a === merged[0] && isSliver(a))).map(joinSegments);
}

function bandRun(run: Run, members: Members, sheet: Sheet, isCloseUp: boolean): readonly WordedBand[] {
	const word = (piece: Segment): WordedBand => wordBand(piece, members, sheet);
	const isSharedByAll = (piece: Segment): boolean =>
		word(piece).wordings[0] === wordBand(piece, [run], sheet).wordings[0];
	const ratioMin = isCloseUp ? 0 : namedRatioMin;
	const exact = splitRun(run, String, sheet, ratioMin);
	const isExactShared = members.length === 1 || exact?.every(isSharedByAll) === true;
	const pieces = (isExactShared ? exact : null) ?? splitRun(run, shapeOf, sheet, ratioMin) ?? [joinSegments(run)];
	const worded = pieces.map((piece) => ({ ...piece, text: word(piece).wordings[0] ?? "" }));
	return groupAdjacent(worded, (a, b) => a.text === b.text).map((same) => word(joinSegments(same)));
}

/** @param members the segments of each node of the lane; the first gives the looks, and all give the words */
export function bandLane(members: Members, sheet: Sheet, isCloseUp: boolean): readonly WordedBand[] {
	return groupByLook(members[0] ?? []).flatMap((run) => bandRun(run, members, sheet, isCloseUp));
}
