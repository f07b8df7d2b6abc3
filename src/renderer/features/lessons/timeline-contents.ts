/** Selects the messages and notes of a lesson's timeline. Pure. */
import type { LessonTimeline } from "../../../drawing/event-timeline/lesson-timeline.ts";
import type { DiagramArrow } from "../../../drawing/event-timeline/timeline-types.ts";
import type { Walk } from "./state/walk.ts";

type Contents = Pick<LessonTimeline, "arrows" | "notes">;

/** More messages cannot be told apart. */
const messagesMax = 14;

/** The latest messages, or those around a snapshot's cut. They are named only if their names differ. */
export function selectLatest({ arrows, notes }: Contents, names: readonly string[]): Contents {
	const cutUs = Math.min(...notes.filter(({ isOnCut }) => isOnCut).map(({ atUs }) => atUs));
	const firstAtCut = arrows.findIndex(({ endUs }) => endUs < 0 || endUs >= cutUs);
	const latestStart = Math.max(0, arrows.length - messagesMax);
	const start = Number.isFinite(cutUs) && firstAtCut >= 0 ? Math.min(firstAtCut, latestStart) : latestStart;
	const shown = arrows.slice(start, start + messagesMax);
	const fromUs = start === 0 ? 0 : (shown[0]?.sentUs ?? 0);
	const toUs = arrows[start + messagesMax]?.sentUs ?? Number.POSITIVE_INFINITY;
	const hasOneName = new Set(shown.map(({ name }) => name)).size === 1;
	const labelOf = ({ name, type }: DiagramArrow): string => type ?? names[name]?.split(".").at(-1) ?? "";
	return {
		arrows: shown.map((arrow) => ({ ...arrow, label: hasOneName ? (arrow.type ?? "") : labelOf(arrow) })),
		notes: notes.filter(({ atUs, isOnCut }) => isOnCut || (atUs >= fromUs && atUs < toUs)),
	};
}

/** The messages that the walkthrough names. Those of later sentences only reserve their room. */
export function selectWalked(
	{ arrows, notes }: Contents,
	{ moments, index, startUs }: Pick<Walk, "moments" | "index" | "startUs">,
): Contents & Pick<LessonTimeline, "reservedUs"> {
	const marksOf = (some: typeof moments) => some.flatMap(({ marks }) => marks);
	const ids = new Set(marksOf(moments).map(({ id }) => id));
	const labels = new Map(marksOf(moments.slice(0, index + 1)).map(({ id, label }) => [id, label]));
	const named = arrows.filter(({ sentIndex }) => ids.has(sentIndex));
	return {
		arrows: named.flatMap((arrow) => {
			const label = labels.get(arrow.sentIndex);
			return label === undefined ? [] : [{ ...arrow, label }];
		}),
		notes: notes.filter(({ atUs }) => atUs >= startUs),
		reservedUs: named.flatMap(({ sentUs, endUs }) => [sentUs, endUs]),
	};
}
