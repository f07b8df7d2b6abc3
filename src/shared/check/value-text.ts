/** Formats values for lessons: `1,234`, `81%`, `250 ms`. Only the display is rounded; checks compare exact values. Pure. */
import { formatThousands, usPerSecond } from "../units.ts";
import type { Unit } from "./check.ts";

/** About three significant digits, without trailing zeros. */
function rounded(value: number): string {
	const digits = Math.abs(value) >= 100 ? 0 : Math.abs(value) >= 10 ? 1 : 2;
	return String(Number(value.toFixed(digits)));
}

function durationText(us: number): string {
	const magnitude = Math.abs(us);
	if (magnitude >= 120 * usPerSecond) return `${rounded(us / (60 * usPerSecond))} min`;
	if (magnitude >= usPerSecond) return `${rounded(us / usPerSecond)} s`;
	return magnitude >= 1_000 ? `${rounded(us / 1_000)} ms` : `${rounded(us)} µs`;
}

export function valueText(value: number, unit: Unit): string {
	switch (unit) {
		case "ratio":
			return `${Math.round(value * 100)}%`;
		case "us":
			return durationText(value);
		case "perSecond":
			return value >= 10 ? formatThousands(Math.round(value)) : rounded(value);
		case "count":
		case "number":
			return formatThousands(value);
	}
}
