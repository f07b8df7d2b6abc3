/**
 * The inspector for nodes, messages and failed checks, and the highlighting of a selected event's causes and effects.
 */
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { record } from "../../support/hosts/command-line.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun, openSession } = setUpWindow({
	async prepare({ library }) {
		await record(join(library, "votes.quorate"), ["leader-election", "--until", "700ms"]);
		await record(join(library, "carts.quorate"), ["shopping-cart", "--variant", "in-memory", "--until", "8s"]);
		await record(join(library, "clocks.quorate"), ["which-came-first", "--variant", "wall-clock-order"]);
		await record(join(library, "stale.quorate"), [
			"leader-election",
			"--variant",
			"stale-reads",
			"--set",
			"think=20ms",
			"--until",
			"11s",
		]);
	},
});

async function openAtEnd(session: string): Promise<void> {
	await openSession(session);
	await driver.keyboard.press("End");
	await driver.button("Step back").waitFor();
}

test("the inspected node stays selected across steps, and changed state is marked", async () => {
	await openAtEnd("votes");
	await driver.showNodes();
	await driver.row("server-2").getByRole("button", { name: "server-2", exact: true }).dblclick();
	const memorySection = driver.page.locator(".block.ram");
	await memorySection.getByRole("button", { expanded: false }).click();
	await memorySection.locator(".tree-row").first().waitFor();
	expect(await driver.page.locator(".tree-mark").count()).toBe(0);
	for (let steps = 0; steps < 3; steps++) {
		const clockBefore = await driver.exactTime();
		await driver.button("Step back").click();
		await driver.page.waitForFunction(clockDiffersFrom, clockBefore);
		await driver.page.locator(".inspect-head", { hasText: "server-2" }).waitFor();
	}
	// Marks compare two successive inspections, so a step's marks can vanish with the next one. This jump is the last.
	await driver.keyboard.press("Home");
	await memorySection.locator(".tree-row.changed", { hasText: "starting" }).getByText("changed").waitFor();
	expect(await driver.axe()).toEqual([]);
});

/** Runs in the page: whether the clock's text has changed. */
function clockDiffersFrom(clockBefore: string): boolean {
	const { document } = globalThis as unknown as {
		readonly document: { querySelector(selector: string): { readonly title: string } | null };
	};
	return document.querySelector(".clock")?.title !== clockBefore;
}

test("the inspector shows a message's receipt, its processing and the messages sent in response", async () => {
	await openAtEnd("carts");
	await driver.showView("All events");
	await driver.page.locator("#event-search").fill("kind=messageDelivered node=web-1");
	await driver.page.locator(".event-row", { hasNotText: "delivered" }).first().waitFor({ state: "detached" });
	// Pick a request from the middle, because rows at the ends may still be loading. Use a click and a key, because the
	// list may move during a double click.
	const healthChecks = driver.page.locator(".event-row", { hasText: /delivered to web-1 .*http\.health/ });
	await healthChecks.first().waitFor();
	await healthChecks.nth(Math.floor((await healthChecks.count()) / 2)).click();
	await driver.keyboard.press("i");
	for (const title of ["Causes", "Effects", "Message"]) await driver.unfold(title);
	await driver.page.locator(".neighbour", { hasText: /sent here.*sent to web-1: http\.health/ }).waitFor();
	const sectionHeadings = driver.page.locator(".block > header h3");
	for (const title of ["Processed", "Sent"]) await sectionHeadings.filter({ hasText: title }).first().waitFor();
	expect(await driver.axe()).toEqual([]);
});

test("a failed check links to its event, which is highlighted in the service view and the charts", async () => {
	await openAtEnd("clocks");
	await driver.showPanel("Checks");
	await driver.button("A write is replaced only by a newer one.").click();
	await driver.page
		.locator(".block", { hasText: "Event that caused the failure" })
		.locator(".neighbour")
		.first()
		.waitFor();
	await driver.button("Go to this time").click();
	await driver.page.locator(".inspect-event").waitFor();
	await driver.showPanel("Clocks");
	const view = driver.page.locator(".service-view");
	await view.locator(".view-cone", { hasText: "causes" }).waitFor();
	for (const side of ["past", "self"]) await view.locator(`.cone-${side}`).first().waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.showView("Charts");
	await driver.page.locator(".chart-mark", { hasText: "Selected event at" }).waitFor();
	expect(await driver.axe()).toEqual([]);
});

test("a history that is not linearizable is drawn, and stays when a click on a bar moves the time", async () => {
	await openAtEnd("stale");
	await driver.showPanel("Checks");
	await driver.button("Show all requests").click();
	const dialog = driver.page.getByRole("dialog");
	const conflicting = dialog.getByRole("list", { name: "Conflicting requests" }).getByRole("button");
	expect(await conflicting.count()).toBe(3);
	expect(await driver.axe()).toEqual([]);
	const staleRead = await conflicting.last().innerText();
	await dialog.locator(".history-bar", { hasText: staleRead }).click();
	await driver.page.getByText("This check fails at the end of the run").waitFor();
	expect(await driver.exactTime()).toContain(/^clients-1: read .* sent at (\d+\.\d{1,3})/.exec(staleRead)?.[1]);
	expect(await driver.page.locator(".check .history-bar").count()).toBe(3);
});

test("new effects of the selected event are highlighted as the run continues", async () => {
	await openRun({ lab: "mutual-exclusion", time: "300ms" });
	await driver.showPanel("Mutual exclusion");
	const view = driver.page.locator(".service-view");
	// Wait for the view, which renders after the clock and may replace the element about to be clicked.
	const renderedView = view.locator("[aria-busy=false]");
	await renderedView.waitFor();
	await (await findNewestLink(view.locator("[data-events]"))).click();
	await view.locator(".view-cone", { hasText: "selected event" }).waitFor();
	const newestEventIndex = Math.max(...(await readEventIndexes(view)));
	await driver.runUntil("500ms");
	await renderedView.waitFor();
	await expect
		.poll(async () => Math.max(...(await readEventIndexes(view, ".cone-future"))), eventually)
		.toBeGreaterThan(newestEventIndex);
});

/** Finds the fact link that refers to the latest event. */
async function findNewestLink(factLinks: Locator): Promise<Locator> {
	const newestIndexes = await factLinks.evaluateAll((elements) =>
		(elements as unknown as readonly { getAttribute(name: string): string | null }[]).map((element) =>
			Math.max(...(element.getAttribute("data-events") ?? "").split(" ").map(Number)),
		),
	);
	return factLinks.nth(newestIndexes.indexOf(Math.max(...newestIndexes)));
}

/** Event indexes of the view's fact links, optionally only those that match a highlight selector. */
async function readEventIndexes(view: Locator, highlightSelector = ""): Promise<readonly number[]> {
	const texts = await view
		.locator(`${highlightSelector}[data-events]`)
		.evaluateAll((elements) =>
			(elements as unknown as readonly { getAttribute(name: string): string | null }[]).map(
				(element) => element.getAttribute("data-events") ?? "",
			),
		);
	return [-1, ...texts.flatMap((text) => text.split(" ").map(Number))];
}

test("the label beside the clock leads to a node's thread, and opened memory stays open for the next node", async () => {
	const { page } = driver;
	await openRun({ lab: "leader-election", freePlay: true, time: "1s" });
	await driver.button("one thread").click();
	const note = page.locator(".node-thread").getByText(/^All nodes share one thread, because/);
	await page.locator(".node-thread").getByText("Runs on").waitFor();
	const [noteBox, sideBox] = [await note.boundingBox(), await page.locator("aside.side").boundingBox()];
	expect(noteBox!.y + noteBox!.height).toBeLessThanOrEqual(sideBox!.y + sideBox!.height);
	expect(await page.locator(".tree-row").count()).toBe(0);

	await page.locator(".block.ram").getByRole("button", { expanded: false }).click();
	await driver.showPanel("Nodes");
	await driver.row("server-2").getByRole("button", { name: "server-2", exact: true }).dblclick();
	await page.locator(".inspect-head", { hasText: "server-2" }).waitFor();
	await page.locator(".block.ram .tree-row").first().waitFor();
});
