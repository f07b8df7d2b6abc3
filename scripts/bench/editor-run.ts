/** Time from a click on "Run the lab" in the editor until the clock of a lab with ten nodes has moved. */
import { EditorDriver } from "../../test/browser/e2e/editor-driver.ts";
import { WindowDriver } from "../../test/browser/e2e/window-driver.ts";
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";
import { withWindow } from "./window.ts";

const secondsMax = 1;
/** The template has five nodes. */
const addedServers = 5;

export function benchEditorRun(): Promise<BenchResult> {
	return withTempFolder((folder) =>
		withWindow(folder, async (page) => {
			const driver = new WindowDriver(page);
			const editor = new EditorDriver(driver);
			await editor.openTemplate("Web service");
			await editor.click("web-1");
			await editor.field("Number of nodes").fill(String(3 + addedServers));
			await page.keyboard.press("Enter");
			await editor.part(`web-${3 + addedServers}`).waitFor({ state: "attached" });
			await editor.waitForNoErrors();
			const { x = 0, y = 0 } = (await driver.button("Run the lab").boundingBox()) ?? {};
			const startedMs = performance.now();
			await page.mouse.click(x + 10, y + 10);
			const readTime = async (): Promise<string> => ((await driver.clock.count()) > 0 ? driver.exactTime() : "");
			// Polled directly, because waiting for a locator backs off by up to half a second.
			while (!/[1-9]/.test(await readTime())) await driver.waitForFrames(1);
			const seconds = rounded((performance.now() - startedMs) / 1_000);
			return {
				name: "editor-run",
				metrics: { seconds },
				target: `at most ${secondsMax} s`,
				isTargetMet: seconds <= secondsMax,
				note: "the first run after Quorate has started, with a thread for each node",
			};
		}),
	);
}
