/** The exported picture of the cluster shows what the window shows, and no user's text reverses the words around it. */
import { expect, test } from "vitest";
import { drawingLabels } from "../../../src/drawing/labels.ts";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { descendants, labelsOf, parseMarkup, textOf } from "../../simulator/pictures/markup.ts";
import { chooseExport, exportPreview } from "../e2e/export-dialog.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

async function previewCluster() {
	await chooseExport(driver.page, "svg-topology");
	const url = await exportPreview(driver.page).getByRole("img").getAttribute("src");
	const svg = parseMarkup(await (await fetch(url!)).text(), "image/svg+xml");
	await driver.keyboard.press("Escape");
	const legend = descendants(svg, "g").filter(
		(group) => group.parentNode === svg && group.hasAttribute("transform") && !group.hasAttribute("font-family"),
	);
	return { texts: labelsOf(svg).map(({ text }) => text), legend: legend.map(textOf) };
}

const openOneComputer = (lines: readonly string[]): Promise<void> =>
	openRun({
		lab: "one-computer",
		freePlay: true,
		commands: lines.map((line, index) => `${3 + index}s ${askLine("laptop", line)}`),
		time: "6500ms",
	});

test("the picture has the terminal and a short legend, whichever tab is open", async () => {
	await openOneComputer(["echo milk and eggs > notes.txt", "cat notes.txt"]);
	const key = driver.page.locator(".topology-key > span");
	await key.first().waitFor();
	const shownKey = await key.allTextContents();
	const shown = await previewCluster();
	expect(shown.texts).toEqual(expect.arrayContaining(["What the user sees", "milk and eggs", "Rack A"]));
	expect(shown.legend).toEqual(expect.arrayContaining(shownKey));
	expect(shown.legend.length).toBeLessThanOrEqual(shownKey.length + 2);
	for (const unused of ["lost", "down", "worker", "folded group"]) expect(shown.legend).not.toContain(unused);

	await driver.showView("Timeline");
	const hidden = await previewCluster();
	expect(hidden.texts).toEqual(expect.arrayContaining(["What the user sees", "milk and eggs", "Rack A"]));
	expect(hidden.legend).toEqual(shown.legend);
});

test("behind another tab, the picture keeps the wiring that the user chose", async () => {
	const { flow } = drawingLabels.topologyLegend;
	await openRun({ lab: "front-door", time: "1s" });
	expect((await previewCluster()).legend).toContain(flow);
	await driver.chooseMenuItem("View", "Show wiring");
	await driver.showView("Charts");
	expect((await previewCluster()).legend).not.toContain(flow);
});

test("no view obeys an override in a file's name", async () => {
	await openOneComputer(["echo a > a\u202etxt.exe", "ls", "cat a\u202etxt.exe"]);
	await driver.page.locator(".terminal-answer", { hasText: "atxt.exe" }).waitFor();
	const pageText = () => driver.page.locator("body").textContent();
	expect(await pageText()).not.toContain("\u202e");
	await driver.showView("Events");
	await driver.page.getByRole("main").getByText("atxt.exe").first().waitFor();
	expect(await pageText()).not.toContain("\u202e");
});
