/** Merges a run's turning points and pinned notes into the rows of one list, and filters them. Pure. */
import type { SearchQuery } from "../../../../../shared/events/search-query.ts";
import type { FaultPeriod } from "../../../../../shared/health/health.ts";
import type { TurningPoint } from "../../../../../shared/narration/turning-point.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import type { NoteView } from "../../../../state/contract-types.ts";
import type { PinnedNote } from "../../state/notes/run-notes.ts";
import { turningPointSentence } from "../../state/notes/stops.ts";

export type TurningPointRow = {
	readonly key: string;
	readonly atUs: number;
	readonly text: string;
	readonly nodes: readonly number[];
} & (
	| { readonly kind: "note"; readonly note: NoteView }
	/** `faults` are those in its sentence that a run can leave out. */
	| { readonly kind: "point"; readonly point: TurningPoint; readonly faults: readonly FaultPeriod[] }
);

interface RowSources {
	readonly plan: Pick<Plan, "nodes">;
	readonly points: readonly TurningPoint[];
	readonly periods: readonly FaultPeriod[];
	readonly notes: readonly PinnedNote[];
}

/** Like faults of several commands share a sentence, which has the index of the first. */
function faultsOf(point: TurningPoint, { points, periods }: RowSources): readonly FaultPeriod[] {
	const first = point.tone === "fault" ? periods.find(({ index }) => index === point.index) : undefined;
	if (first === undefined) return [];
	const isFoldedIn = ({ index, atUs, kind, owner }: FaultPeriod): boolean =>
		index > first.index &&
		atUs <= point.lastUs &&
		kind === first.kind &&
		owner === first.owner &&
		!points.some((other) => other.index === index);
	return [first, ...periods.filter(isFoldedIn)].filter(({ line }) => line !== "");
}

/** In order of time. A note follows the turning points of its time. */
export function listTurningPointRows(sources: RowSources): readonly TurningPointRow[] {
	// One event can have several lines, and their texts change as repetitions are folded.
	const pointRows = [...Map.groupBy(sources.points, ({ index }) => index).values()].flatMap((lines) =>
		lines.map(
			(point, position): TurningPointRow => ({
				kind: "point",
				key: `${point.index} ${position}`,
				atUs: point.atUs,
				text: turningPointSentence(point, sources.plan.nodes),
				nodes: point.nodes,
				point,
				faults: faultsOf(point, sources),
			}),
		),
	);
	const noteRows = sources.notes.map(
		({ atUs, node, note }): TurningPointRow => ({
			kind: "note",
			key: `note ${note.id}`,
			atUs,
			text: note.text,
			nodes: node < 0 ? [] : [node],
			note,
		}),
	);
	return [...pointRows, ...noteRows].sort((a, b) => a.atUs - b.atUs);
}

/** A row has no kind of event, so that term is ignored. */
export function matchesRow(query: SearchQuery, { atUs, text, nodes }: TurningPointRow): boolean {
	const { fromUs = 0, toUs = atUs } = query;
	const hasNode = query.nodes.length === 0 || nodes.some((node) => query.nodes.includes(node));
	return hasNode && fromUs <= atUs && atUs <= toUs && query.texts.every((pattern) => pattern.test(text));
}
