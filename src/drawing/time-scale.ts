/**
 * Time axis arithmetic from microseconds to days: conversion between time and pixels, zooming, panning and ticks.
 * Independent of DOM and rendering. Pure.
 */
import { required } from "../shared/errors.ts";

/** A time range mapped onto a width in pixels. */
export interface TimeScale {
	readonly fromUs: number;
	readonly toUs: number;
	readonly widthPx: number;
}

/** Maximum zoom: about ten pixels per microsecond on a wide screen. */
const spanUsMin = 100;
/** Widest visible range: about 28 hours. */
const spanUsMax = 100_000_000_000;

export function xOf({ fromUs, toUs, widthPx }: TimeScale, atUs: number): number {
	return ((atUs - fromUs) / (toUs - fromUs)) * widthPx;
}

export function usAt({ fromUs, toUs, widthPx }: TimeScale, xPx: number): number {
	return fromUs + (xPx / Math.max(1, widthPx)) * (toUs - fromUs);
}

function usPerPx({ fromUs, toUs, widthPx }: TimeScale): number {
	return (toUs - fromUs) / Math.max(1, widthPx);
}

/** The scrollable range. A small overscroll is allowed, so that both ends are clearly visible. */
export interface TimeBounds {
	readonly startUs: number;
	readonly endUs: number;
}

const overscrollRatio = 0.05;

/** Clamps the zoom level to its limits and the visible range to the bounds. */
export function clampScale(scale: TimeScale, { startUs, endUs }: TimeBounds): TimeScale {
	const boundsSpanUs = Math.max(spanUsMin, endUs - startUs);
	const spanUs = Math.min(
		Math.max(scale.toUs - scale.fromUs, spanUsMin),
		Math.min(spanUsMax, boundsSpanUs * (1 + 2 * overscrollRatio)),
	);
	const slackUs = spanUs * overscrollRatio;
	const centreUs = (scale.fromUs + scale.toUs) / 2;
	const latestUs = Math.max(startUs - slackUs, endUs + slackUs - spanUs);
	const fromUs = Math.min(Math.max(centreUs - spanUs / 2, startUs - slackUs), latestUs);
	return { fromUs, toUs: fromUs + spanUs, widthPx: scale.widthPx };
}

interface Zoom {
	/** Above 1 zooms in. */
	readonly factor: number;
	readonly anchorPx: number;
	/** The end of the data. Zooming in at a later time keeps this one in place instead. */
	readonly headUs?: number;
}

/** Zooms around `anchorPx`, whose time stays fixed. */
export function zoomAt(
	scale: TimeScale,
	{ factor, anchorPx: wantedPx, headUs = Number.POSITIVE_INFINITY }: Zoom,
	bounds: TimeBounds,
): TimeScale {
	const anchorPx = factor > 1 ? Math.min(wantedPx, xOf(scale, headUs)) : wantedPx;
	const anchorUs = usAt(scale, anchorPx);
	const spanUs = Math.min(Math.max((scale.toUs - scale.fromUs) / factor, spanUsMin), spanUsMax);
	const fromUs = anchorUs - (anchorPx / Math.max(1, scale.widthPx)) * spanUs;
	return clampScale({ fromUs, toUs: fromUs + spanUs, widthPx: scale.widthPx }, bounds);
}

export function panBy(scale: TimeScale, deltaPx: number, bounds: TimeBounds): TimeScale {
	const deltaUs = deltaPx * usPerPx(scale);
	return clampScale({ ...scale, fromUs: scale.fromUs + deltaUs, toUs: scale.toUs + deltaUs }, bounds);
}

/** Pans `atUs` into view, unless it is already visible with a margin. */
export function reveal(scale: TimeScale, atUs: number, bounds: TimeBounds): TimeScale {
	const spanUs = scale.toUs - scale.fromUs;
	const marginUs = spanUs * 0.08;
	if (atUs >= scale.fromUs + marginUs && atUs <= scale.toUs - marginUs) return scale;
	const fromUs = atUs < scale.fromUs + marginUs ? atUs - spanUs * 0.3 : atUs - spanUs * 0.7;
	return clampScale({ ...scale, fromUs, toUs: fromUs + spanUs }, bounds);
}

const secondUs = 1_000_000;
const minuteUs = 60 * secondUs;
const hourUs = 60 * minuteUs;
const dayUs = 24 * hourUs;

/** Round tick steps: decimal below a second, clock units above. */
export const tickStepsUs: readonly number[] = [
	...[1, 10, 100, 1_000, 10_000, 100_000].flatMap((decade) => [decade, 2 * decade, 5 * decade]),
	...[1, 2, 5, 10, 15, 30].map((count) => count * secondUs),
	...[1, 2, 5, 10, 15, 30].map((count) => count * minuteUs),
	...[1, 2, 3, 6, 12].map((count) => count * hourUs),
	...[1, 10, 100, 1_000, 10_000].flatMap((decade) => [decade, 2 * decade, 5 * decade].map((count) => count * dayUs)),
];

export interface Tick {
	readonly atUs: number;
	readonly xPx: number;
	readonly label: string;
}

/** The smallest step whose ticks are at least `gapPxMin` apart. */
function tickStepUs(scale: TimeScale, gapPxMin: number): number {
	const stepUsMin = usPerPx(scale) * gapPxMin;
	return tickStepsUs.find((step) => step >= stepUsMin) ?? required(tickStepsUs.at(-1), "a step");
}

export function computeTicks(scale: TimeScale, gapPxMin = 90): readonly Tick[] {
	const stepUs = tickStepUs(scale, gapPxMin);
	const ticks: Tick[] = [];
	const firstIndex = Math.ceil(scale.fromUs / stepUs);
	const lastIndex = Math.floor(scale.toUs / stepUs);
	for (let index = firstIndex; index <= lastIndex && ticks.length < 400; index++) {
		const atUs = index * stepUs;
		ticks.push({ atUs, xPx: xOf(scale, atUs), label: tickLabel(atUs, stepUs) });
	}
	return ticks;
}

/** Uses just enough digits to distinguish ticks that are `stepUs` apart. */
export function tickLabel(atUs: number, stepUs: number): string {
	const sign = atUs < 0 ? "-" : "";
	const us = Math.abs(atUs);
	if (us >= dayUs && stepUs >= dayUs) return `${sign}${Math.floor(us / dayUs)} d`;
	if (us >= minuteUs && stepUs >= 1_000) {
		const digits = decimalsForStep(stepUs);
		const hours = Math.floor(us / hourUs);
		const minutes = Math.floor((us - hours * hourUs) / minuteUs);
		const seconds = ((us % minuteUs) / secondUs).toFixed(digits).padStart(digits > 0 ? digits + 3 : 2, "0");
		return hours > 0
			? `${sign}${hours}:${String(minutes).padStart(2, "0")}:${seconds}`
			: `${sign}${minutes}:${seconds}`;
	}
	if (us === 0) return "0";
	if (us < 1_000 && stepUs < 1_000) return `${sign}${us} µs`;
	if (us < secondUs && stepUs < secondUs) return `${sign}${toFixedTrimmed(us / 1_000, stepUs < 1_000 ? 3 : 0)} ms`;
	return `${sign}${(us / secondUs).toFixed(decimalsForStep(stepUs))} s`;
}

function toFixedTrimmed(value: number, digits: number): string {
	return value.toFixed(digits).replace(/\.?0+$/, (zeros) => (digits === 0 ? zeros : ""));
}

function decimalsForStep(stepUs: number): number {
	for (let digits = 0, unit = secondUs; digits < 6; digits++, unit /= 10) if (stepUs >= unit) return digits;
	return 6;
}
