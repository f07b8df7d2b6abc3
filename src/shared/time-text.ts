/**
 * Every format of a time or a duration that people read. `formatDurationUs` in units.ts writes the form that Quorate
 * parses. A format that is marked as frozen is part of events, and so of digests. Pure.
 */
import { formatDurationUs, formatThousands, tryParseDurationUs, usPerMs, usPerSecond } from "./units.ts";

const usPerMinute = 60 * usPerSecond;
const usPerHour = 60 * usPerMinute;
const usPerDay = 24 * usPerHour;

/** A unit is used from `fromUs` on. */
type Unit = readonly [name: string, unitUs: number, fromUs: number];

/** @param units largest first; the last one also serves all smaller values */
function unitFor(us: number, units: readonly Unit[]): Unit {
	return units.find(([, , fromUs]) => us >= fromUs) ?? (units.at(-1) as Unit);
}

/** Rounds, and drops trailing zeros. */
const round = (value: number, decimals: number): number => Number(value.toFixed(decimals));
const pad = (value: number, width = 2): string => String(Math.floor(value)).padStart(width, "0");
const withSpacedUnit = (duration: string): string => duration.replace(/us$/, "µs").replace(/[a-zµ]+$/, " $&");

/** About three significant digits, without trailing zeros. */
export function roundForDisplay(value: number): number {
	const magnitude = Math.abs(value);
	return round(value, magnitude >= 100 ? 0 : magnitude >= 10 ? 1 : 2);
}

// Exact formats

/** `1.5 ms`, `20 µs`, `600 s`. Frozen. */
export const formatDurationText = (us: number): string => withSpacedUnit(formatDurationUs(us));

const labUnits: readonly Unit[] = [
	["d", usPerDay, usPerDay],
	["h", usPerHour, 2 * usPerHour],
	["min", usPerMinute, 2 * usPerMinute],
];

/** As an author writes it in a lab: `2.5s`, `10min`, `365d`. */
export function formatLabDuration(us: number): string {
	if (us === 0) return "0s";
	const unit = labUnits.find(([, unitUs, fromUs]) => us >= fromUs && us % unitUs === 0);
	return unit === undefined ? formatDurationUs(us) : `${us / unit[1]}${unit[0]}`;
}

/** `2.5 s`, `10 min` */
export const formatLabDurationText = (us: number): string => withSpacedUnit(formatLabDuration(us));

/** `0.5 s`, `90 s` */
export const formatSeconds = (us: number): string => `${us / usPerSecond} s`;

/** For columns of logs and exports: `6.000000s`. Fewer decimals truncate. */
export function formatTimestamp(us: number, decimals: 2 | 6 = 6): string {
	const seconds = Math.floor(us / usPerSecond);
	const fraction = String(us - seconds * usPerSecond).padStart(6, "0");
	return `${seconds}.${decimals === 6 ? fraction : fraction.slice(0, decimals)}s`;
}

// Rounded formats

/** For the messages of judges and checkers: `3.204 s`, `12 ms`. Frozen. */
export const formatNearestMs = (us: number): string => formatDurationText(Math.round(us / usPerMs) * usPerMs);

/** Longer times are written in minutes by the lessons' formats, and without rounding by `formatPreciseDuration`. */
const shortTimeUsMax = 3 * usPerMinute;

/**
 * A duration, or the delay after which a scenario schedules a command: `0.5 ms`, `12.3 ms`, `3.204 s`. Saved design
 * tasks and the feedback on marks contain it. An instant of a run is written by `formatAccountTime`.
 */
export function formatPreciseDuration(us: number): string {
	if (us < usPerSecond) return `${round(us / usPerMs, 1)} ms`;
	return us < shortTimeUsMax ? `${round(us / usPerSecond, 3)} s` : formatDurationText(us);
}

/** For latencies that are compared with each other: `1.2 ms`, `1,204 ms`. */
export function formatMilliseconds(us: number): string {
	const ms = us / usPerMs;
	return `${ms < 10 ? round(ms, 1) : formatThousands(Math.round(ms))} ms`;
}

/** For benchmarks of the real computer: `1.8 ns`, `21 µs`, `350 ms`. */
export function formatNanoseconds(ns: number): string {
	const [value, unit] =
		ns < 1e3 ? [ns, "ns"] : ns < 1e6 ? [ns / 1e3, "µs"] : ns < 1e9 ? [ns / 1e6, "ms"] : [ns / 1e9, "s"];
	return `${Number(value.toPrecision(value < 100 ? 2 : 3))} ${unit}`;
}

const measuredUnits: readonly Unit[] = [
	["min", usPerMinute, 2 * usPerMinute],
	["s", usPerSecond, usPerSecond],
	["ms", usPerMs, usPerMs],
	["µs", 1, 0],
];

/** A measured value, as one number that a student can type: `3.2 ms`, `90 s`, `2.5 min`. */
export function formatMeasuredDuration(us: number): string {
	const [name, unitUs] = unitFor(Math.abs(us), measuredUnits);
	return `${roundForDisplay(us / unitUs)} ${name}`;
}

const compoundUnits: readonly Unit[] = [
	["d", usPerDay, usPerDay],
	["h", usPerHour, usPerHour],
	["min", usPerMinute, usPerMinute],
	["s", usPerSecond, 0],
];

/** The usual format of labels and fields: `840 µs`, `3.2 ms`, `1.25 s`, `2 min 5 s`, `3 h`, `365 d`. */
export function formatShortDuration(us: number): string {
	if (us < 0) return `-${formatShortDuration(-us)}`;
	if (us < usPerMinute) return us < usPerMs ? `${Math.round(us)} µs` : formatMeasuredDuration(us);
	const [restName, restUnitUs] = unitFor(unitFor(us, compoundUnits)[1] - 1, compoundUnits);
	// Rounding can carry into the larger unit, and from there into the next one.
	const roundedUs = Math.round(us / restUnitUs) * restUnitUs;
	const [name, unitUs] = unitFor(roundedUs, compoundUnits);
	const rest = (roundedUs % unitUs) / restUnitUs;
	return `${Math.floor(roundedUs / unitUs)} ${name}${rest === 0 ? "" : ` ${rest} ${restName}`}`;
}

/** Smaller skews are not shown. */
const shownSkewUsMin = 500;

export function skewText(skewUs: number): string {
	return Math.abs(skewUs) < shownSkewUsMin ? "" : `${skewUs > 0 ? "+" : "−"}${formatShortDuration(Math.abs(skewUs))}`;
}

// The account of a run

/** The account writes shorter times in seconds. */
export const longTimeUsMin = 10 * usPerMinute;

const accountUnits: readonly Unit[] = [
	["days", usPerDay, 2 * usPerDay],
	["h", usPerHour, 2 * usPerHour],
	["min", usPerMinute, longTimeUsMin],
	["s", usPerSecond, usPerSecond],
	["ms", usPerMs, usPerMs],
];

const truncatedSeconds = (us: number): string => (Math.floor(us / usPerMs) / 1_000).toFixed(3);

/** `250 ms`, `1.25 s`, `3.5 days` */
export function formatAccountDuration(us: number): string {
	if (us < usPerMs) return `${Math.round(us)} µs`;
	const [name, unitUs] = unitFor(us, accountUnits);
	const amount = us / unitUs;
	return `${round(amount, amount < 10 ? 2 : 1)} ${name}`;
}

/** Rounded down, so that it is never in the future: `6.0 s`, `6.312 s`, `3.5 days`. */
export function formatAccountTime(us: number): string {
	if (us < longTimeUsMin) return `${truncatedSeconds(us).replace(/0{1,2}$/, "")} s`;
	const [name, unitUs] = unitFor(us, accountUnits);
	return `${(Math.floor((us * 10) / unitUs) / 10).toFixed(1)} ${name}`;
}

/** As `formatAccountTime`, but rounded to tenths like the clock: `6.3 s`. */
export function formatTenths(us: number): string {
	const tenthUs = usPerSecond / 10;
	return formatAccountTime(us < longTimeUsMin ? Math.round(us / tenthUs) * tenthUs : us);
}

/** As `formatAccountTime`, but more precise if a different one of `othersUs` would read the same: `0.0005 s`. */
export function formatTimeAmong(us: number, othersUs: readonly number[]): string {
	const text = formatAccountTime(us);
	if (!othersUs.some((otherUs) => otherUs !== us && formatAccountTime(otherUs) === text)) return text;
	return us < longTimeUsMin ? formatSeconds(us) : formatStopwatch(us).main;
}

/** A node's clock, to compare with simulation time: `2.500 s`, `−0.300 s`. */
export const formatClockReading = (us: number): string => `${us < 0 ? "−" : ""}${truncatedSeconds(Math.abs(us))} s`;

/** With as many decimals as a picture of `spanUs` can show, so that a column of times lines up. Tenths are the clock's. */
export function formatListedTime(us: number, spanUs: number): string {
	if (spanUs >= longTimeUsMin) return formatAccountTime(us);
	if (spanUs >= 8 * usPerSecond) return formatTenths(us);
	const droppedDigits = spanUs >= 2 * usPerSecond ? 1 : 0;
	const seconds = truncatedSeconds(us);
	return `${seconds.slice(0, seconds.length - droppedDigits)} s`;
}

/** `0.0 s to 20.0 s`; with microseconds if the two would otherwise read the same. A node's clock can be negative. */
export function formatTimeRange({ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number }): string {
	const isShort = formatAccountTime(Math.abs(fromUs)) === formatAccountTime(Math.abs(toUs));
	const format = (us: number): string =>
		(us < 0 ? "−" : "") + (isShort ? formatTimestamp : formatAccountTime)(Math.abs(us));
	return `${format(fromUs)} to ${format(toUs)}`;
}

// Lessons and the services' views

const coarseUnits: readonly Unit[] = [
	["days", usPerDay, usPerDay],
	["h", usPerHour, 3 * usPerHour],
	["min", usPerMinute, shortTimeUsMax],
	["s", usPerSecond, 0],
];

/** `5 s`, `5.9 s`, `3 min`, `1 day`, `2.5 days` */
export function formatCoarseTime(us: number, decimalsMax: 0 | 1 | 2 = 1): string {
	const [name, unitUs] = unitFor(us, coarseUnits);
	const amount = round(us / unitUs, decimalsMax);
	return `${amount} ${name === "days" && amount === 1 ? "day" : name}`;
}

/** A tick of an axis from 0 to `lengthUs`. Zero and whole minutes take the unit of the axis: `0 days`, `1 min`. */
export function formatAxisTime(us: number, lengthUs: number): string {
	const [name, unitUs] = unitFor(lengthUs, coarseUnits);
	const hasAxisUnit = us === 0 || (name === "min" && us % unitUs === 0);
	return hasAxisUnit ? `${us / unitUs} ${name}` : formatCoarseTime(us, 2);
}

/** Always one decimal, so that a running time keeps its width: `5.0 s`. */
export function formatRunningTime(us: number): string {
	const [name, unitUs] = unitFor(us, coarseUnits);
	// `toFixed` alone rounds 0.15 down, unlike the headings beside the clock.
	const tenths = Math.round((us * 10) / unitUs);
	return `${(tenths / 10).toFixed(1)} ${name}`;
}

/** How long a typed line ran, in the terminal and in all that repeats it. "0.0 s" would claim that it took no time. */
export const formatLineDuration = (us: number): string => formatRunningTime(Math.max(us, usPerSecond / 10));

// Clocks

/** `main` is `01:23.456`, `1:00:00.000` or, from two days on, `104 d 00:12:08.000`. `fine` has the microseconds. */
export function formatStopwatch(atUs: number): { readonly main: string; readonly fine: string } {
	const us = Math.max(0, Math.round(atUs));
	const days = us < 2 * usPerDay ? 0 : Math.floor(us / usPerDay);
	const hours = Math.floor((us - days * usPerDay) / usPerHour);
	const prefix = days > 0 ? `${days} d ${pad(hours)}:` : hours > 0 ? `${hours}:` : "";
	const minutes = pad((us % usPerHour) / usPerMinute);
	const seconds = pad((us % usPerMinute) / usPerSecond);
	return { main: `${prefix}${minutes}:${seconds}.${pad((us % usPerSecond) / usPerMs, 3)}`, fine: pad(us % usPerMs, 3) };
}

/** `1:23.4` or `1:23.456`, with hours and days as in `formatStopwatch`. Tenths are rounded, like the times in headings. */
export function formatRunClock(atUs: number, decimals: 1 | 3): string {
	const tenthUs = usPerSecond / 10;
	const { main } = formatStopwatch(decimals === 1 ? Math.round(atUs / tenthUs) * tenthUs : atUs);
	return main.slice(main.startsWith("0") ? 1 : 0, main.length - 3 + decimals);
}

const stopwatchPattern = /^(?:(\d+) ?d )?(?:(\d+):)?(\d+):([0-5]\d(?:[.,]\d+)?)$/;

/** A time of the run as a user types it: with a unit, in seconds, or as the clock shows it. Undefined for other text. */
export function tryParseRunTimeUs(text: string): number | undefined {
	const typed = text.trim();
	const [, days = 0, hours = 0, minutes = 0, seconds] = stopwatchPattern.exec(typed) ?? [];
	const restUs = tryParseDurationUs(typed) ?? tryParseDurationUs(`${seconds?.replace(",", ".") ?? typed} s`);
	if (restUs === undefined || restUs < 0) return undefined;
	const us = Number(days) * usPerDay + Number(hours) * usPerHour + Number(minutes) * usPerMinute + restUs;
	return Number.isSafeInteger(us) ? us : undefined;
}

/** A wall clock's reading: `12:00:06.012`. Runs begin at noon. */
export function formatTimeOfDay(wallUs: number): string {
	const us = (((wallUs + usPerDay / 2) % usPerDay) + usPerDay) % usPerDay;
	const seconds = us / usPerSecond;
	return `${pad(seconds / 3_600)}:${pad((seconds / 60) % 60)}:${pad(seconds % 60)}.${pad((us / usPerMs) % 1_000, 3)}`;
}
