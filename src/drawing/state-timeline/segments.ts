/** Combines a node's captions with its faults into one sequence of states. Pure. */

import { required } from "../../shared/errors.ts";
import { groupAdjacent } from "../../shared/group-by.ts";
import { countUntil } from "../../shared/health/count-until.ts";
import { importances } from "../../shared/narration/turning-point.ts";
import type { Activity } from "../../shared/view/view.ts";
import type { Band } from "../bands.ts";
import { bandState } from "../event-timeline/band-labels.ts";
import { type Look, shades, spanPx } from "./marks.ts";
import { stateTimelineStrings as strings } from "./strings.ts";
import type { TimeAxis } from "./time-axis.ts";
import type { NodeChange, StateTimelineData, TimeSpan } from "./timeline-data.ts";

export interface Segment extends TimeSpan {
	readonly look: Look;
	/** Clauses with commas between them, the most important first. */
	readonly text: string;
	readonly summary?: string;
	readonly hasFault?: boolean;
	readonly isFilled?: boolean;
	readonly activity?: Activity | undefined;
}

/** One segment for a run of them, in the state of the first. */
export function joinSegments(run: readonly [Segment, ...Segment[]]): Segment {
	return { ...run[0], toUs: required(run.at(-1), "a segment").toUs };
}

export const groupByLook = (segments: readonly Segment[]): readonly [Segment, ...Segment[]][] =>
	groupAdjacent(segments, (a, b) => a.look === b.look);

/** Only a lane of one node draws them, so that they do not keep equal nodes apart. */
export const withActivityLooks = (segments: readonly Segment[]): readonly Segment[] =>
	segments.map((each) => (each.look === "plain" && each.activity ? { ...each, look: each.activity.kind } : each));

function lookOf({ isLeading, isTroubled, isOverloaded, shade }: Partial<NodeChange>, hasFault: boolean): Look {
	const hasTrouble = hasFault || isTroubled || isOverloaded;
	if (isLeading) return hasTrouble ? "leadingTroubled" : "leading";
	if (hasTrouble) return "troubled";
	return shade === undefined ? "plain" : required(shades[shade % shades.length], "a shade");
}

function stateOf(
	change: Partial<NodeChange>,
	faults: readonly Band[],
	hasTerms: boolean,
): Omit<Segment, keyof TimeSpan> {
	const stop = (["down", "paused"] as const).find((kind) => faults.some((fault) => fault.kind === kind));
	if (stop !== undefined) return { look: stop, text: strings.looks[stop], hasFault: true };
	const hasFault = faults.length > 0;
	const { text, summary = text, term } = change;
	const troubles = [...faults.map(bandState), change.isOverloaded && strings.overloaded];
	const join = (caption: string | undefined): string =>
		[...troubles, caption, hasTerms && term].filter(Boolean).join(", ");
	return {
		look: lookOf(change, hasFault),
		// A leader's full caption may name the term too.
		text: join(term === undefined ? text : summary),
		summary: join(summary),
		hasFault,
		isFilled: change.isFilled === true,
		activity: change.activity,
	};
}

function listSegments(
	{ fromUs, toUs }: TimeSpan,
	changes: readonly NodeChange[],
	faults: readonly Band[],
	hasTerms: boolean,
): readonly Segment[] {
	const edgesUs = [
		fromUs,
		...changes.map(({ atUs }) => atUs),
		...faults.flatMap((fault) => [fault.fromUs, fault.toUs ?? toUs]),
	];
	// A fault that was just given to a paused run begins at the very end.
	const endsWithFault = faults.some((fault) => fault.fromUs === toUs);
	const timesUs = [...new Set(edgesUs)]
		.filter((atUs) => atUs >= fromUs && (atUs < toUs || (atUs === toUs && endsWithFault)))
		.sort((a, b) => a - b);
	return timesUs.map((atUs, i) => {
		const change = changes[countUntil(changes, atUs, (each) => each.atUs) - 1];
		const active = faults.filter((fault) => fault.fromUs <= atUs && (fault.toUs === null || atUs < fault.toUs));
		return { fromUs: atUs, toUs: timesUs[i + 1] ?? toUs, ...stateOf(change ?? {}, active, hasTerms) };
	});
}

/** Replaces the segments of a spare until it is switched on. */
function withOffPeriod(segments: readonly Segment[], range: TimeSpan, switchedOnUs: number | null): readonly Segment[] {
	const toUs = Math.min(range.toUs, switchedOnUs ?? range.toUs);
	if (switchedOnUs !== null && switchedOnUs <= range.fromUs) return segments;
	const later = segments
		.filter((segment) => segment.toUs > toUs)
		.map((segment) => ({ ...segment, fromUs: Math.max(segment.fromUs, toUs) }));
	return [{ fromUs: range.fromUs, toUs, look: "off", text: strings.looks.off }, ...later];
}

/** Captions are sampled about every two pixels. */
const flickerPxMax = 3;

/** Whether so few samples saw a warning, so far from any turning point or fault, that it is an accident of sampling. */
export function createFlickerTest(
	{ points, bands, closeUp }: StateTimelineData,
	axis: TimeAxis,
): (span: TimeSpan) => boolean {
	const momentsUs = [
		...points.filter(({ importance }) => importance > importances.minor).map(({ atUs }) => atUs),
		...bands.flatMap(({ fromUs, toUs }) => [fromUs, toUs ?? fromUs]),
	];
	const momentsPx = [...new Set(momentsUs)].map(axis.xOf);
	return (span) => {
		if (closeUp !== null || spanPx(axis, span) >= flickerPxMax) return false;
		const leftPx = axis.xOf(span.fromUs);
		return momentsPx.every((xPx) => Math.abs(xPx - leftPx) >= flickerPxMax);
	};
}

/** By node. Each list covers the range without gaps. */
export function segmentNodes(data: StateTimelineData, axis: TimeAxis): readonly (readonly Segment[])[] {
	const faultsByNode = Map.groupBy(data.bands, ({ node }) => node);
	const isFlicker = createFlickerTest(data, axis);
	// A term that never changes says nothing.
	const terms = new Set(data.nodes.flatMap(({ changes }) => changes.flatMap(({ term }) => term ?? [])));
	const hasTerms = terms.size > 1 || data.fromUs > 0;
	return data.nodes.map(({ changes, isClient, switchedOnUs }, node) => {
		const whileOn = listSegments(
			data,
			isClient && data.work !== null ? [] : changes,
			faultsByNode.get(node) ?? [],
			hasTerms,
		);
		const segments = switchedOnUs === undefined ? whileOn : withOffPeriod(whileOn, data, switchedOnUs);
		return groupByLook(segments).flatMap((run): readonly Segment[] => {
			const whole = joinSegments(run);
			const isWarning = whole.look === "troubled" && !run.some(({ hasFault }) => hasFault);
			return isWarning && isFlicker(whole) ? [{ ...whole, look: "plain", text: "" }] : run;
		});
	});
}
