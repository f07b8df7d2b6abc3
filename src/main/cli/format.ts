/** Pure, locale-independent formatting of numbers and bars for the terminal. */
import { formatThousands } from "../../shared/units.ts";

/** `12,345,678` */
export function formatCount(value: number): string {
	return formatThousands(Math.round(value));
}

/** `31%` */
export function formatPercent(ratio: number): string {
	return `${Math.round(ratio * 100)}%`;
}

/** Speed relative to real time: `0.98x`, `16.7x`, `1,240x`. */
export function formatSpeed(ratio: number): string {
	if (!Number.isFinite(ratio)) return "";
	return ratio >= 100 ? `${formatCount(ratio)}x` : `${ratio.toFixed(ratio >= 10 ? 1 : 2)}x`;
}

/** A bar of `width` characters, readable without colour. */
export function bar(ratio: number, width: number): string {
	const filled = Math.round(Math.max(0, Math.min(1, ratio)) * width);
	return "█".repeat(filled) + "░".repeat(width - filled);
}

/** Truncates or pads to `width`. Assumes no wide characters. */
export function padded(text: string, width: number, align: "left" | "right" = "left"): string {
	if (text.length > width) return width <= 1 ? text.slice(0, width) : `${text.slice(0, width - 1)}…`;
	return align === "left" ? text.padEnd(width) : text.padStart(width);
}

/** Keeps a text on one line, and its width known. `Terminal` lets line breaks pass, and escapes the other controls. */
export function printable(text: string): string {
	return text.replaceAll(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, " ");
}

export function wrapText(text: string, width: number): string[] {
	const lines: string[] = [];
	let line = "";
	for (const word of text.split(/\s+/)) {
		if (line !== "" && line.length + 1 + word.length > width) {
			lines.push(line);
			line = word;
		} else line = line === "" ? word : `${line} ${word}`;
	}
	return line === "" ? lines : [...lines, line];
}
