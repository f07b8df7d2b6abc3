/** Chooses the simulation time and the duration of each frame of a clip. Pure. */
import { assert } from "../../../../../shared/errors.ts";
import { usPerSecond } from "../../../../../shared/units.ts";
import { quickenStep, type Stop } from "../../state/notes/stops.ts";

export const framesMax = 200;
/** Each note takes a frame, and needs some for the way to it. */
export const stopsMax = 40;
const framesPerSecond = 10;
const frameMs = 1_000 / framesPerSecond;
/** A short range plays in slow motion, so that it has this many steps. */
const stepsMin = 50;
/** A range of hours starts from a step that shows some change. */
const stepsMax = 1_000;
/** This many steps before and after anything that happens are not hurried. */
const nearSteps = 10;
/** Even a hurried step covers at most this share of the range. */
const leapRatioMax = 1 / 25;
const stepGrowth = 1.1;
const lastFrameMs = 3_000;
/** About 200 words a minute, and time to look at the drawing. */
const reading = { baseMs: 1_500, perCharacterMs: 50, msMin: 2_500, msMax: 20_000 };

export interface ClipRange {
	readonly fromUs: number;
	readonly toUs: number;
}

export interface ClipFrame {
	readonly atUs: number;
	readonly durationMs: number;
	/** The note that it shows. */
	readonly stop: Stop | null;
}

export interface ClipCourse extends ClipRange {
	/** Ascending, and within the range. At most `stopsMax`. */
	readonly stops: readonly Stop[];
	/** The times at which something happens, in any order. */
	readonly landmarksUs: readonly number[];
	/** Simulation seconds per second of the clip, if the limit on frames allows it. */
	readonly speed: number;
}

export const stopsWithin = (stops: readonly Stop[], { fromUs, toUs }: ClipRange): readonly Stop[] =>
	stops.filter(({ atUs }) => atUs >= fromUs && atUs <= toUs);

function readingMs({ text }: Stop): number {
	return Math.min(reading.msMax, Math.max(reading.msMin, reading.baseMs + text.length * reading.perCharacterMs));
}

/** Null if this step needs too many frames. */
function framesAtStep({ fromUs, toUs, stops, landmarksUs }: ClipCourse, stepUs: number): readonly ClipFrame[] | null {
	const ends = [fromUs, toUs, ...stops.map(({ atUs }) => atUs), ...landmarksUs].sort((a, b) => a - b);
	const leapUsMax = Math.max(stepUs, (toUs - fromUs) * leapRatioMax);
	const frames: ClipFrame[] = [];
	for (let atUs = fromUs; frames.length < framesMax;) {
		const here = stops.filter((stop) => stop.atUs === atUs);
		frames.push(...here.map((stop) => ({ atUs, durationMs: readingMs(stop), stop })));
		if (atUs === toUs)
			return frames.length < framesMax ? [...frames, { atUs, durationMs: lastFrameMs, stop: null }] : null;
		if (here.length === 0) frames.push({ atUs, durationMs: frameMs, stop: null });
		const next = ends.findIndex((us) => us > atUs);
		const stretch = { fromUs: ends[next - 1] as number, toUs: ends[next] as number, nearUs: stepUs * nearSteps };
		const leapUs = Math.ceil(Math.min(leapUsMax, quickenStep(atUs, stepUs, stretch)));
		atUs = Math.min(atUs + leapUs, stops.find((stop) => stop.atUs > atUs)?.atUs ?? toUs);
	}
	return null;
}

/** At most `framesMax`, from the start of the range to its end, with one at the exact time of each stop. */
export function planFrames(course: ClipCourse): readonly ClipFrame[] {
	const lengthUs = course.toUs - course.fromUs;
	assert(lengthUs > 0 && course.stops.length <= stopsMax, "a clip has a length, and room for its notes");
	const ownStepUs = (course.speed * usPerSecond) / framesPerSecond;
	for (let stepUs = Math.min(lengthUs / stepsMin, Math.max(ownStepUs, lengthUs / stepsMax)); ; stepUs *= stepGrowth) {
		const frames = framesAtStep(course, stepUs);
		if (frames !== null) return frames;
	}
}
