/** A theme change, by the OS or the user, repaints every canvas of an open window. */
import { expect, test } from "vitest";
import { palettes } from "../../../src/drawing/palette.ts";
import { graphLayer } from "../../support/browser/canvas-recorder.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver, openRun } = setUpWindow();

/** The most frequent opaque colours of a canvas as `#rrggbb`, most frequent first. */
function readFrequentColours(canvasSelector: string): Promise<readonly string[]> {
	return driver.page.evaluate(`(() => {
		const canvas = document.querySelector(${JSON.stringify(canvasSelector)});
		const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
		const counts = new Map();
		for (let at = 0; at < data.length; at += 4) {
			if (data[at + 3] < 255) continue;
			const colour = "#" + [data[at], data[at + 1], data[at + 2]].map((part) => part.toString(16).padStart(2, "0")).join("");
			counts.set(colour, (counts.get(colour) ?? 0) + 1);
		}
		return [...counts].sort((a, b) => b[1] - a[1]).slice(0, 60).map(([colour]) => colour);
	})()`) as Promise<readonly string[]>;
}

/** Waits until no canvas has a colour that is exclusive to the other theme. */
async function waitForTheme(theme: "light" | "dark", viewCanvas: string): Promise<void> {
	const canvasSelectors = [viewCanvas, ".scrubber canvas"];
	const otherPalette = palettes[theme === "light" ? "dark" : "light"];
	const themeColours = new Set(Object.values(palettes[theme]));
	// The text on the yellow time cursor is dark in both themes.
	const otherThemeColours = new Set(
		Object.values(otherPalette).filter((colour) => !themeColours.has(colour) && colour !== palettes.light.ink),
	);
	await expect
		.poll(async () => {
			const canvasColours = await Promise.all(canvasSelectors.map(readFrequentColours));
			return canvasColours.map((colours) => ({
				own: colours.some((colour) => themeColours.has(colour)),
				foreign: colours.filter((colour) => otherThemeColours.has(colour)),
			}));
		}, eventually)
		.toEqual(canvasSelectors.map(() => ({ own: true, foreign: [] })));
}

test.each([
	["Cluster", ".topology-canvas"],
	["Cluster", graphLayer],
	["Timeline", ".timeline-canvas"],
])("system and manual theme changes repaint %s and the scrubber of a paused run", async (tab, canvas) => {
	await openRun({ lab: "movie-night" });
	await driver.showView(tab);
	await driver.page.locator(canvas).first().waitFor();
	await waitForTheme("light", canvas);
	await driver.page.emulateMedia({ colorScheme: "dark" });
	await waitForTheme("dark", canvas);
	await driver.page.emulateMedia({ colorScheme: "light" });
	await waitForTheme("light", canvas);
	await driver.keyboard.press("t");
	await waitForTheme("dark", canvas);
	await driver.keyboard.press("t");
	await waitForTheme("light", canvas);
});
