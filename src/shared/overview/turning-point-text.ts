/** Times, lists and quotations as the account of a run writes them. Pure. */

import { joinWithAnd } from "../command/wording.ts";
import { oneLine } from "../events/preview.ts";
import { formatThousands, usPerSecond } from "../units.ts";
import type { TurningPoint } from "./turning-point.ts";

const usPerMinute = 60 * usPerSecond;
const usPerHour = 60 * usPerMinute;
const usPerDay = 24 * usPerHour;

/** Shorter times are written in seconds. */
export const longTimeUsMin = 10 * usPerMinute;

/** Each unit is used from this duration on. */
const durationUnits = [
	{ fromUs: 2 * usPerDay, unitUs: usPerDay, name: "days" },
	{ fromUs: 2 * usPerHour, unitUs: usPerHour, name: "h" },
	{ fromUs: longTimeUsMin, unitUs: usPerMinute, name: "min" },
	{ fromUs: usPerSecond, unitUs: usPerSecond, name: "s" },
	{ fromUs: 1_000, unitUs: 1_000, name: "ms" },
] as const;

/** A rounded duration: `250 ms`, `1.25 s`, `3.5 days`. */
export function spanText(us: number): string {
	const unit = durationUnits.find(({ fromUs }) => us >= fromUs);
	if (unit === undefined) return `${Math.round(us)} µs`;
	const amount = us / unit.unitUs;
	return `${Number(amount.toFixed(amount < 10 ? 2 : 1))} ${unit.name}`;
}

/** A time in a run, rounded down so that it is never in the future: `6.0 s`, `6.312 s`, `3.5 days`. */
export function turningPointTime(us: number): string {
	const unit = durationUnits.find(({ fromUs, unitUs }) => us >= fromUs && unitUs > usPerSecond);
	if (unit !== undefined) return `${(Math.floor((us * 10) / unit.unitUs) / 10).toFixed(1)} ${unit.name}`;
	return `${(Math.floor(us / 1_000) / 1_000).toFixed(3).replace(/0{1,2}$/, "")} s`;
}

/** A line as the window, the report and the command line show it: `web-3 crashed (user)`. */
export function turningPointText({ text, owner }: Pick<TurningPoint, "text" | "owner">): string {
	return owner === null ? text : `${text} (${owner})`;
}

/** `1 vote`, `1,200 votes`. */
export function counted(count: number, singular: string, plural = `${singular}s`): string {
	return `${formatThousands(count)} ${count === 1 ? singular : plural}`;
}

const listCharsMax = 60;
const abridgedListCharsMax = 30;
const nameCharsMax = 160;

/** `a, b and c`, or for a long list `a, b and 12 more nodes`. */
export function listText(names: readonly string[], pluralNoun = "nodes"): string {
	const shown = names.slice(0, listCharsMax).map((name) => oneLine(name, nameCharsMax));
	const fits = (count: number, charsMax: number): boolean => shown.slice(0, count).join(", ").length <= charsMax;
	if (names.length <= 2 || fits(names.length, listCharsMax)) return joinWithAnd(shown);
	let count = 1;
	while (count < names.length - 2 && fits(count + 1, abridgedListCharsMax)) count++;
	return `${shown.slice(0, count).join(", ")} and ${formatThousands(names.length - count)} more ${pluralNoun}`;
}

/** The first line of a text from a user or a program, in quotation marks. */
export function quoted(text: string, charsMax = 100): string {
	const [firstLine = "", ...others] = text.trim().split("\n", 2);
	return `“${oneLine(others.length > 0 ? `${firstLine} …` : firstLine, charsMax)}”`;
}
