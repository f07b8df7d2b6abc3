/** The settings of a web tier, and a sweep with which a new user finds how many servers it needs. */
import { readFileSync } from "node:fs";
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { CountingUser, EditorDriver } from "./editor-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

const counts = [1, 2, 3, 4];
const seeds = [1, 2];

const menuItem = (name: string): Locator => driver.page.getByRole("menuitem", { name, exact: true });

/** For assertions only; the user has no need of the text. */
async function exportedText(): Promise<string> {
	await driver.button("More ways to save").click();
	return readFileSync(await fixture.lab.saveFile(() => menuItem("Export lab file…").click()), "utf8");
}

test("a sweep of a lab without parameters says how many servers keep the load under 80%", async () => {
	const { page } = driver;
	const user = new CountingUser(driver);
	await user.openTemplate("Empty lab");
	await user.click(/^Balanced web tier/);
	await user.click("Checks");
	await user.click(/^The highest load of any web-\* node over 1 s is at most 80%/);
	await user.choose(user.editor.field("Must be"), "less than");
	await driver.button("The highest load of any web-* node over 1 s is less than 80%.").waitFor();
	expect(await driver.axe()).toEqual([]);

	const text = await exportedText();
	expect(text).not.toContain("parameters");

	const dialog = page.getByRole("dialog");
	await user.click("Run the lab");
	await user.click("Menu");
	await user.click(menuItem("Measure…"));
	await user.click(/^Your own question/);
	await user.click("Vary a setting");
	await user.click(menuItem("web"));
	await user.click(menuItem("Number of web nodes"));
	await user.type(dialog.getByLabel("To", { exact: true }), String(counts.length));
	await user.type(dialog.getByLabel("Seeds", { exact: true }), String(seeds.length));
	await user.click("Start sweep");
	const answer = dialog.getByLabel("Answer");
	await answer.waitFor();
	expect(user.actions.length).toBeLessThanOrEqual(25);

	// The same runs without parameters, the sweep's engine or the window.
	const runs = counts.map((count) => {
		const plan = labPlan("web-tier", {}, text.replace(/count: \d+/, `count: ${count}`));
		return { count, outcomes: seeds.map((seed) => runPlan(plan, seed)) };
	});
	const overloaded = runs.filter(({ outcomes }) => outcomes.some(({ failed }) => failed.includes("load")));
	const enough = runs.find(({ outcomes }) => outcomes.every(({ failures }) => failures.length === 0));
	expect(overloaded.map(({ count }) => count)).toEqual([1, 2]);
	expect(await answer.getByRole("heading").textContent()).toBe(
		`Number of web nodes: ${enough?.count} is the lowest tested value at which every run passes all checks.`,
	);
	expect(await answer.textContent()).toContain("is less than 80%” failed with 1 and 2.");
	const csv = readFileSync(await fixture.lab.saveFile(() => driver.button("Save as CSV").click()), "utf8");
	const digests = runs.flatMap(({ outcomes }) => outcomes.map(({ fingerprint }) => fingerprint.split(" ").at(-1)));
	expect(csv.match(/\b[0-9a-f]{16,}\b/g)).toEqual(digests);
	expect(await driver.axe()).toEqual([]);
	expect(await findClipped(page)).toEqual([]);

	// A run of the sweep has the lab with the parameter, and leads back to the same results.
	await driver.button("Next failed run").click();
	await driver.button("Open run").click();
	await page.locator(".check.bad", { hasText: "less than 80%" }).waitFor();
	await driver.chooseMenuItem("Menu", "Measure…");
	await driver.button(/^Your own question/).click();
	await answer.getByText(`Number of web nodes: ${enough?.count} is the lowest`).waitFor();
});

test("five Raft servers that were placed one by one get one election timeout, charted against the time to a new leader", async () => {
	const { page } = driver;
	const user = new CountingUser(driver);
	const dialog = page.getByRole("dialog");
	await user.openTemplate("Empty lab");
	for (let server = 0; server < 5; server++) await user.click("Raft database");
	await user.click("Add fault");
	await user.click(menuItem("Crash"));
	await user.click("The leader");
	await user.editor.waitForNoErrors();
	const text = await exportedText();
	await user.click("Run the lab");
	await user.click("Menu");
	await user.click(menuItem("Measure…"));
	await user.click("Vary a setting");
	await user.click(menuItem("all store nodes"));
	await user.click(menuItem("Election timeout (all store nodes)"));
	await user.type(dialog.getByLabel("Seeds", { exact: true }), "1");
	await user.click("Start sweep");
	await dialog.getByText("0 of 3 runs failed.").waitFor();
	expect(await dialog.getByLabel("Shown value").locator(":checked").textContent()).toBe(
		"Time to a new leader, counted from a crash of the leader",
	);

	const digests = ["75ms", "150ms", "300ms"].map((electionTimeout) => {
		const plan = labPlan("raft", {}, text);
		const nodes = plan.nodes.map((node) => ({
			...node,
			services: [{ service: "store", config: { electionTimeout } }],
		}));
		return runPlan({ ...plan, nodes }, 1)
			.fingerprint.split(" ")
			.at(-1);
	});
	const csv = readFileSync(await fixture.lab.saveFile(() => driver.button("Save as CSV").click()), "utf8");
	expect(csv.match(/\b[0-9a-f]{16,}\b/g)).toEqual(digests);
	const pngPath = await fixture.lab.saveFile(() => driver.button("Save as PNG").click());
	const png = readFileSync(pngPath);
	expect(pngPath).toMatch(/ sweep\.png$/);
	expect([png.toString("latin1", 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual(["PNG", 1_920, 1_080]);
	expect(await findClipped(page)).toEqual([]);
});

test("a node's name and main settings need no scrolling, and one click makes a setting a parameter or a value", async () => {
	const { page } = driver;
	const editor = new EditorDriver(driver);
	await editor.openTemplate("Empty lab");
	await driver.button(/^Balanced web tier/).click();
	await editor.click("balancer");
	const pane = page.locator(".editor-form");
	for (const size of [
		{ width: 1_024, height: 768 },
		{ width: 1_280, height: 720 },
	]) {
		await page.setViewportSize(size);
		const boxes = [pane, editor.field("Name"), pane.getByRole("group", { name: "Load balancer" })].map((part) =>
			part.boundingBox(),
		);
		const [outer, name, service] = await Promise.all(boxes);
		if (!outer || !name || !service) throw new Error("a part is not shown");
		expect(name.y).toBeGreaterThanOrEqual(outer.y);
		expect(service.y + service.height).toBeLessThanOrEqual(outer.y + outer.height);
	}

	await editor.click("web-1");
	const work = editor.field("CPU time of a request");
	const field = page.locator(".editor-field", { has: work });
	await field.getByRole("button", { name: "Make this a parameter" }).click();
	await work.fill("20");
	await field.getByLabel("Unit").selectOption("us");
	expect(await exportedText()).toMatch(/default: 20us.*meanWork: "?\$\{web-meanWork\}/s);
	await field.getByRole("button", { name: "Remove parameter, keep value" }).click();
	expect(await exportedText()).not.toContain("parameters");
	expect([await work.inputValue(), await field.getByLabel("Unit").inputValue()]).toEqual(["20", "us"]);
});
