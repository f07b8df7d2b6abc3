/** Other values of a setting, near the one that it has. Pure. */

import type { PlainValue } from "../../shared/codec.ts";
import type { SettingType } from "../../shared/lab/settings.ts";
import { formatDurationUs, tryParseDurationUs } from "../../shared/units.ts";

/** Above this, one more or less mostly shifts the timing, so half and double come first. */
const smallCountMax = 8;

interface Range {
	readonly from: number;
	readonly to: number;
}

function nearbyNumbers(value: number, { from, to }: Range, scaled = [value * 2, value / 2]): readonly number[] {
	return [...new Set(scaled.map((other) => Math.min(to, Math.max(from, other))))].filter((other) => other !== value);
}

function nearbyIntegers(value: number, range: Range): readonly number[] {
	const steps = [value + 1, value - 1];
	const factors = [value * 2, Math.floor(value / 2)];
	return nearbyNumbers(value, range, value <= smallCountMax ? [...steps, ...factors] : [...factors, ...steps]);
}

/** @returns none if the value is no quantity or choice, as with `off` or a computed default */
export function nearbyValues(type: SettingType, value: PlainValue | undefined): readonly (string | number)[] {
	if (type.kind === "choice") return type.choices.filter((choice) => choice !== String(value));
	if (type.kind === "integer" && typeof value === "number") return nearbyIntegers(value, type);
	if (type.kind === "number" && typeof value === "number") return nearbyNumbers(value, type);
	const us = typeof value === "string" ? tryParseDurationUs(value) : undefined;
	if (type.kind !== "duration" || us === undefined) return [];
	const range = {
		from: tryParseDurationUs(type.from) ?? 0,
		to: tryParseDurationUs(type.to ?? "") ?? Number.POSITIVE_INFINITY,
	};
	return nearbyNumbers(us, range, [us * 2, Math.floor(us / 2)]).map((other) => formatDurationUs(other));
}
