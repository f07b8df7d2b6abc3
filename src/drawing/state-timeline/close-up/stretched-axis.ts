/** The axis of a close-up. It keeps the order of all times, gives each arrow a slope, and shortens silences. Pure. */

import { required } from "../../../shared/errors.ts";
import { formatAccountDuration } from "../../../shared/time-text.ts";
import { type OrderedAxis, orderedAxis } from "../../ordered-axis.ts";
import { type Tick, tickLabel } from "../../time-scale.ts";
import { linearAxis, type PlotEdges, type TimeAxis } from "../time-axis.ts";
import type { StateTimelineData, TimelineArrow, TimeSpan } from "../timeline-data.ts";

/** Relative widths, which are then scaled to the plot. `range` is shared out by duration, up to `durationMax` a step. */
const weights = { step: 4, crowding: 1.5, margin: 28, flight: 40, range: 200, durationMax: 36 };
/** A silence is at least this part of the range. */
const silenceRatioMin = 1 / 8;
/** Room for the length of a silence. */
const silencePxMin = 52;
/** Room for the name of a state that the last event leads to. */
const outcomePxMin = 104;
const tickGapPxMin = 62;
/** More faults would take the arrows' room. */
const faultTimesMax = 8;

/** The time between two neighbours on the axis. */
interface Step extends TimeSpan {
	readonly weight: number;
	readonly isSilence: boolean;
	readonly widthPxMin: number;
}

function stepsOf({ timesUs }: OrderedAxis, arrows: readonly TimelineArrow[], data: StateTimelineData): readonly Step[] {
	// A long wait at either end must not hide the silences between the messages.
	const innerUs = required(timesUs.at(-2), "a time of the axis") - required(timesUs[1], "a time of the axis");
	return timesUs.slice(1).map((toUs, position) => {
		const fromUs = required(timesUs[position], "a time of the axis");
		const isLast = toUs === data.toUs;
		const isMargin = position === 0 || isLast;
		const ratio = (toUs - fromUs) / (isMargin ? data.toUs - data.fromUs : innerUs);
		const flightCount = arrows.filter(({ sentUs, endUs }) => sentUs < toUs && (endUs ?? sentUs) >= toUs).length;
		const base = isMargin ? weights.margin : weights.step + flightCount * weights.crowding;
		const weight = base + Math.min(weights.durationMax, weights.range * ratio);
		const isSilence = flightCount === 0 && ratio >= silenceRatioMin;
		const hasOutcome = isLast && data.nodes.some(({ changes }) => changes.at(-1)?.atUs === fromUs);
		const widthPxMin = Math.max(hasOutcome ? outcomePxMin : 0, isSilence ? silencePxMin : 0);
		return { fromUs, toUs, weight, isSilence, widthPxMin };
	});
}

/** The position of each time of the axis, from 0. */
function spread(axis: OrderedAxis, steps: readonly Step[], arrows: readonly TimelineArrow[]): readonly number[] {
	const positions = [0];
	for (const { toUs, weight } of steps) {
		const landings = arrows
			.filter(({ sentUs, endUs }) => endUs === toUs && sentUs < toUs)
			.map(({ sentUs }) => required(positions[Math.max(0, axis.rankOf(sentUs) - 1)], "a position") + weights.flight);
		positions.push(Math.max(required(positions.at(-1), "a position") + weight, ...landings));
	}
	return positions;
}

/** Raises the weights of the steps that would be too narrow. @param total the weight of the whole axis */
function widen(steps: readonly Step[], total: number, { leftPx, rightPx }: PlotEdges): readonly Step[] {
	const widthPx = rightPx - leftPx;
	const narrow = steps.filter(({ weight, widthPxMin }) => weight / total < widthPxMin / widthPx);
	const restWeight = narrow.reduce((rest, { weight }) => rest - weight, total);
	const restPx = narrow.reduce((rest, { widthPxMin }) => rest - widthPxMin, widthPx);
	const weightPerPx = restWeight / Math.max(silencePxMin, restPx);
	return steps.map((step) => ({ ...step, weight: Math.max(step.weight, step.widthPxMin * weightPerPx) }));
}

/** Times are rounded down, like those of turning points, and have the digits that tell them apart. */
function ticksAt(timesUs: readonly number[], xOf: TimeAxis["xOf"]): readonly Tick[] {
	const keptUs: number[] = [];
	for (const atUs of timesUs) {
		const previousUs = keptUs.at(-1);
		if (previousUs === undefined || xOf(atUs) - xOf(previousUs) >= tickGapPxMin) keptUs.push(atUs);
	}
	const isFineEnough = (unitUs: number): boolean =>
		new Set(keptUs.map((atUs) => Math.floor(atUs / unitUs))).size === keptUs.length;
	const stepUs = [1_000, 100, 10].find(isFineEnough) ?? 1;
	return keptUs.map((atUs) => ({ atUs, xPx: xOf(atUs), label: tickLabel(atUs - (atUs % stepUs), stepUs) }));
}

/** @param momentsUs further times that need room, such as those of turning points */
export function stretchedAxis(data: StateTimelineData, edges: PlotEdges, momentsUs: readonly number[]): TimeAxis {
	const { fromUs, toUs, closeUp, bands } = data;
	const { leftPx, rightPx } = edges;
	if (closeUp === null || toUs <= fromUs || rightPx <= leftPx) return linearAxis(data, edges);
	const { arrows } = closeUp;
	const isInRange = (atUs: number | null): atUs is number => atUs !== null && atUs >= fromUs && atUs <= toUs;
	const faultsUs = [...new Set(bands.flatMap((band) => [band.fromUs, band.toUs]).filter(isInRange))];
	const endsUs = arrows.flatMap(({ sentUs, endUs }) => [sentUs, endUs]);
	const eventsUs = [...endsUs, ...momentsUs, ...faultsUs.slice(0, faultTimesMax)].filter(isInRange);
	const axis = orderedAxis([fromUs, toUs, ...eventsUs]);

	const widthPx = rightPx - leftPx;
	const natural = stepsOf(axis, arrows, data);
	const steps = widen(natural, required(spread(axis, natural, arrows).at(-1), "the end of the axis"), edges);
	const positions = spread(axis, steps, arrows);
	const xOf = (atUs: number): number => {
		const rank = axis.rankOf(atUs);
		const step = steps[rank - 1];
		if (step === undefined) return rank === 0 ? leftPx : rightPx;
		const start = required(positions[rank - 1], "a position");
		const ratio = (atUs - step.fromUs) / (step.toUs - step.fromUs);
		const position = start + (required(positions[rank], "a position") - start) * ratio;
		return leftPx + (widthPx * position) / required(positions.at(-1), "a position");
	};
	const silences = steps
		.filter(({ isSilence }) => isSilence)
		.map((step) => ({
			leftPx: xOf(step.fromUs),
			rightPx: xOf(step.toUs),
			label: formatAccountDuration(step.toUs - step.fromUs),
		}));
	return { leftPx, rightPx, xOf, ticks: ticksAt(orderedAxis(eventsUs).timesUs, xOf), isToScale: false, silences };
}
