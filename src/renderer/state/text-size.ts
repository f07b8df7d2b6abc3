/**
 * The text size preference, saved in localStorage. Also provides the scale factor for canvases, which CSS does not
 * reach.
 */
export const textSizes = ["compact", "normal", "large"] as const;
export type TextSize = (typeof textSizes)[number];

const storageKey = "quorate.textSize";
const baseFontPx = 16;

export function savedTextSize(): TextSize {
	try {
		const saved = localStorage.getItem(storageKey);
		return textSizes.find((size) => size === saved) ?? "normal";
	} catch {
		return "normal"; // localStorage is unavailable
	}
}

export function applyTextSize(size: TextSize): void {
	document.documentElement.dataset.textSize = size;
	try {
		localStorage.setItem(storageKey, size);
	} catch {
		// Without localStorage, the setting lasts until the page reloads.
	}
	// Make the canvases resize.
	window.dispatchEvent(new Event("resize"));
}

/** Ratio of the root font size, rounded to whole pixels, to its size in a 1280 by 720 window. */
export const textScale = (): number =>
	Math.round(Number.parseFloat(getComputedStyle(document.documentElement).fontSize)) / baseFontPx || 1;
