/** Short labels for the magnitude of a fault, shown on fault bands. Pure. */
import type { LinkProperty } from "../shared/command/link-properties.ts";
import { driftAmountText } from "../shared/command/wording.ts";
import { formatBitsPerSecond } from "../shared/text/quantities.ts";
import { formatShortDuration } from "../shared/time-text.ts";

/** @param factorMilli CPU slowdown in thousandths */
export function factorText(factorMilli: number): string {
	return `${factorMilli / 1_000}×`;
}

export function driftText(driftPpm: number): string {
	return `${driftPpm < 0 ? "−" : "+"}${driftAmountText(driftPpm)}`;
}

export function jumpText(deltaUs: number): string {
	return `${deltaUs < 0 ? "−" : "+"}${formatShortDuration(Math.abs(deltaUs))}`;
}

function percentText(ratio: number): string {
	return `${Math.round(ratio * 1_000) / 10}%`;
}

export function changeText(property: LinkProperty, value: number): string {
	switch (property) {
		case "floorUs":
			return `latency ${formatShortDuration(value)}`;
		case "jitterUs":
			return `jitter up to ${formatShortDuration(value)}`;
		case "lossRatio":
			return `loss ${percentText(value)}`;
		case "duplicateRatio":
			return `duplicates ${percentText(value)}`;
		case "corruptRatio":
			return `corrupts ${percentText(value)}`;
		case "reorderRatio":
			return `reorders ${percentText(value)}`;
		case "bitsPerSecond":
			return formatBitsPerSecond(value);
		case "filter":
			return `drops messages with ${value}`;
	}
}
