/** A sweep in the window: the form, the plot, and the runs behind its points. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { valueTitle } from "../../../src/shared/check/check-sentence.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import { withNode } from "../../programs/program-run.ts";
import { findClipped } from "../../support/browser/clipping.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;
const tokensTitle = describeLab(labText("split-brain")).parameters.find(({ name }) => name === "tokens")?.title ?? "";

test("a sweep is plotted, its points open their runs by pointer and keyboard, and it is found again after a reload", async () => {
	const { page } = driver;
	const dialog = page.getByRole("dialog");
	const plot = dialog.getByRole("slider", { name: "Run in the plot" });
	await openRun({ lab: "split-brain" });
	await driver.chooseMenuItem("Menu", "Measure…");
	await driver.button("Vary a setting").click();
	await page.getByRole("menuitem", { name: tokensTitle }).click();
	await dialog.getByLabel("Seeds", { exact: true }).fill("15000");
	await dialog.getByText("This sweep has 30,000 runs; the limit in the window is 20,000.").waitFor();
	await dialog.getByLabel("Seeds", { exact: true }).fill("3");
	await dialog.getByText("6 runs: 2 combinations with 3 seeds").waitFor();
	await dialog.getByText('quorate sweep split-brain --seeds 3 --set "tokens=checked,ignored"').waitFor();
	await driver.button("Start sweep").click();
	await dialog.getByText("3 of 6 runs failed.").waitFor();

	await driver.button("Next failed run").click();
	expect(await plot.getAttribute("aria-valuetext")).toMatch(/: ignored, seed 1: .*failed \(.*one-writer/);
	expect(await driver.axe()).toEqual([]);
	expect(await findClipped(page)).toEqual([]);
	const point = await dialog.locator(".sweep-ring").boundingBox();
	if (point === null) throw new Error("the selected point has no ring");
	await plot.press("Home");
	await page.mouse.click(point.x + point.width / 2, point.y + point.height / 2);
	await page.locator(".check.bad", { hasText: "one-writer" }).waitFor();
	expect(await driver.seed()).toBe("1");

	await fixture.lab.reload();
	await driver.chooseMenuItem("Menu", "Measure…");
	await dialog.getByText("3 of 6 runs failed.").waitFor();
	const csv = readFileSync(await fixture.lab.saveFile(() => driver.button("Save as CSV").click()), "utf8");
	expect(csv.trimEnd().split("\r\n")).toHaveLength(7);
	await driver.button("Table").click();
	await dialog.getByRole("row", { name: /^ignored 3 3 \(100%\)/ }).waitFor();
	await driver.button("Plot").click();
	for (const key of ["ArrowRight", "Enter"]) await plot.press(key);
	await page.locator(".notice", { hasText: "seed 2." }).waitFor();
	expect(await driver.seed()).toBe("2");

	await driver.chooseMenuItem("Menu", "Measure…");
	await driver.button("More seeds").click();
	await dialog.getByText("6 of 12 runs failed.").waitFor();
	expect(await dialog.getByLabel("Seeds", { exact: true }).inputValue()).toBe("6");
});

test("a sweep adds the user's commands, charts a program's own number, and shows undecided runs", async () => {
	const { page } = driver;
	const dialog = page.getByRole("dialog");
	const source = withNode('let ticks = 0; node.every(300, () => node.measure("ticks", ++ticks * node.config.step));');
	const lab = {
		id: "ticks",
		title: "Ticks",
		shows: "A program counts.",
		duration: "2s",
		parameters: [{ name: "step", title: "Step", type: "integer", min: 1, max: 2, default: 1 }],
		nodes: [{ name: "n1", services: [{ service: "./main.js", config: { step: `$\{step}` } }] }],
		checks: [{ id: "late", expression: "crashes == 0 after 5s", shows: "No node crashes late." }],
	};
	const folder = join(fixture.library, "labs", lab.id);
	mkdirSync(folder, { recursive: true });
	writeFileSync(join(folder, "lab.yaml"), JSON.stringify(lab));
	writeFileSync(join(folder, "main.js"), source);
	await openRun({ lab: lab.id, commands: ["1s crash n1"] });
	await driver.chooseMenuItem("Menu", "Measure…");
	await driver.button("Add your commands").click();
	await driver.button("Vary a setting").click();
	await page.getByRole("menuitem", { name: "Step", exact: true }).click();
	await driver.button("Add measure").click();
	await page.getByRole("menuitem", { name: /highest.*ticks/i }).click();
	await dialog.getByLabel("Seeds", { exact: true }).fill("2");
	await driver.button("Start sweep").click();
	await dialog.getByLabel("Shown value").selectOption({ label: valueTitle("highest ticks", []) });
	// The program ticks three times before the crash, and would tick six times without it.
	await dialog.getByText("the median ranges from 3 (Step: 1) to 6 (Step: 2).").waitFor();
	await driver.button("Table").click();
	await dialog.getByRole("columnheader", { name: "Not decided" }).waitFor();
	await dialog.getByRole("row", { name: /^1 2 0 2 \(100%\) 3 / }).waitFor();
	expect(await findClipped(page)).toEqual([]);
});
