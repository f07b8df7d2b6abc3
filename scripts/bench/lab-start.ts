/** From Start to the topology and to the first moving message, in labs that start one after another in one window. */
import type { Page } from "playwright-core";
import { describeLabs } from "../../src/main/catalog/lab-catalog.ts";
import { WindowDriver } from "../../test/browser/e2e/window-driver.ts";
import { type BenchOptions, compareWithBaseline, type Measurements } from "./baseline.ts";
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, median } from "./result.ts";
import { withWindow } from "./window.ts";

/** Labs of up to 20 nodes that send messages from their first moment. */
const labs = ["front-door", "leader-election", "shopping-cart", "failure-detectors", "three-copies"];
/** How long a user looks at the list of labs. */
const choosingMs = 2_500;

/** Page script that notes the time of the last click, and of the first topology and message after it. */
const watchScript = `(() => {
	window.marks = {};
	addEventListener("click", () => (marks = { clickMs: performance.now() }), true);
	for (const method of ["fill", "fillText", "drawImage"]) {
		const original = CanvasRenderingContext2D.prototype[method];
		CanvasRenderingContext2D.prototype[method] = function (...args) {
			// Cytoscape also fills its clear nodes.
			const isName = method === "fillText" && this.canvas.dataset?.id === "layer2-node";
			if (isName || this.canvas.className === "topology-canvas") {
				const mark = this.canvas.matches(".topology-canvas ~ *") ? "messageMs" : "topologyMs";
				marks[mark] ??= performance.now() - marks.clickMs;
			}
			return original.apply(this, args);
		};
	}
})()`;

/** Chooses a lab at a user's pace and starts it. Older versions have the Start button in a dialog. */
export async function chooseAndStart(page: Page, id: string): Promise<void> {
	const driver = new WindowDriver(page);
	const title = describeLabs().labs.find((lab) => lab.id === id)?.title ?? id;
	await driver.toLabs();
	const card = page.locator(".card", { has: page.getByRole("heading", { name: title, exact: true }) });
	await card.waitFor();
	const isInDialog = (await card.locator("button.card-go").count()) === 0;
	if (isInDialog) await card.click();
	await page.waitForTimeout(choosingMs);
	// A card with two runs lists the lab's default last.
	const cardButton = card
		.getByRole("button", { name: /^(Start (?!both)|Play the scenario of |Watch the outage: )/ })
		.last();
	await (isInDialog ? driver.button("Start") : cardButton).click();
}

/** Ends the run, which would otherwise go on in the background. */
export async function endRun(page: Page): Promise<void> {
	await page.keyboard.press("Q");
}

function measureStarts(checkout: string): Promise<Measurements> {
	const work = async (page: Page): Promise<Measurements> => {
		await page.evaluate(watchScript);
		const starts: { readonly topologyMs: number; readonly messageMs: number }[] = [];
		for (const lab of labs) {
			await chooseAndStart(page, lab);
			await page.waitForFunction(() => Object.keys(Reflect.get(globalThis, "marks")).length === 3, null, {
				polling: 200,
			});
			starts.push(await page.evaluate("marks"));
			await endRun(page);
		}
		return {
			topologyMs: median(starts.map(({ topologyMs }) => topologyMs)),
			firstMessageMs: median(starts.map(({ messageMs }) => messageMs)),
			...Object.fromEntries(starts.map(({ messageMs }, index) => [`${labs[index]} ms`, messageMs])),
		};
	};
	return withTempFolder((library) => withWindow(library, work, { checkout }));
}

export function benchLabStart(options: BenchOptions): Promise<BenchResult> {
	return compareWithBaseline({ name: "lab-start", measure: measureStarts }, options);
}
