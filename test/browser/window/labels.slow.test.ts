/**
 * Labels in panels, menus and dialogs: reasons for disabled actions, branch names and the report's author. Also covers
 * chart resizing.
 */
import { readFileSync } from "node:fs";
import type { Locator } from "playwright-core";
import { beforeEach, expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow({ colours: "dark" });
const { driver, openRun } = fixture;
beforeEach(async () => {
	await openRun({ lab: "front-door", commands: ["0s crash web-3"], time: "3920ms" });
});

test("the menu, shortcut and palette explain why a crashed node cannot be paused", async () => {
	const reason = "web-3 is down. Only a running node can be paused";
	await driver.showNodes();
	await driver.button("Actions for web-3").click();
	const pauseItem = driver.page.getByRole("menuitem", { name: `Pause ${reason}` });
	expect(await pauseItem.getAttribute("aria-disabled")).toBe("true");
	await pauseItem.click({ force: true });
	await pauseItem.waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.keyboard.press("Escape");
	await driver.button("web-3").click();
	await driver.keyboard.press("z");
	await driver.page.locator(".said-here .notice, .notice.warning", { hasText: `${reason}.` }).waitFor();
	await driver.keyboard.press("/");
	await driver.keyboard.type("pause web-");
	await driver.page.getByRole("option").filter({ hasText: "pause web-3" }).getByText(reason, { exact: true }).waitFor();
	await driver.keyboard.type("3");
	await driver.page
		.getByRole("dialog")
		.getByRole("status")
		.filter({ hasText: `${reason}.` })
		.waitFor();
	await driver.keyboard.press("Escape");
	// None of these attempts sent a command.
	expect(await driver.page.getByText(/had no effect/).count()).toBe(0);
});

test("charts shrink with the window and extend to the current time", async () => {
	await driver.keyboard.press("3");
	const charts = driver.page.locator(".charts");
	await charts.locator("canvas").nth(2).waitFor();
	const measureWidths = (): Promise<{ readonly needed: number; readonly available: number }> =>
		charts.evaluate((element) => {
			const { scrollWidth, clientWidth } = element as unknown as {
				readonly scrollWidth: number;
				readonly clientWidth: number;
			};
			return { needed: scrollWidth, available: clientWidth };
		});
	const wide = await measureWidths();
	expect(wide.needed).toBe(wide.available);
	await driver.page.setViewportSize({ width: 1_180, height: 720 });
	await expect.poll(async () => (await measureWidths()).available, eventually).toBeLessThan(wide.available - 40);
	const narrow = await measureWidths();
	expect(narrow.available).toBeLessThan(wide.available);
	expect(narrow.needed).toBe(narrow.available);
	await driver.page.setViewportSize({ width: 1_280, height: 720 });

	const chartLine = await charts
		.locator("canvas")
		.nth(2)
		.evaluate((element) => {
			interface Canvas {
				readonly width: number;
				readonly height: number;
				getContext(kind: "2d"): {
					getImageData(x: number, y: number, width: number, height: number): { readonly data: Uint8ClampedArray };
				};
			}
			const canvas = element as unknown as Canvas;
			const { width, height } = canvas;
			// Only the delivered-messages line is solid blue. Find its relative y in each column.
			const { data } = canvas.getContext("2d").getImageData(0, 0, width, height);
			const relativeYs: number[] = [];
			for (let x = 0; x < width; x++) {
				for (let y = 0; y < height; y++) {
					const offset = 4 * (y * width + x);
					const [r = 0, g = 0, b = 0, a = 0] = data.subarray(offset, offset + 4);
					if (a < 200 || b < r + 90 || b < g + 50) continue;
					relativeYs.push(y / height);
					break;
				}
			}
			return { columns: relativeYs.length / width, last: relativeYs.slice(-6) };
		});
	// The line spans nearly the whole width and ends above the axis, which is at four fifths of the height.
	expect(chartLine.columns).toBeGreaterThan(0.8);
	for (const relativeY of chartLine.last) expect(relativeY).toBeLessThan(0.6);
});

test("every branch has a unique name that is the same everywhere", async () => {
	await driver.pressKey("f");
	await driver.page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await driver.keyboard.press("m");
	await driver.pressKey("f");
	await driver.page.locator(".branch-menu", { hasText: "branch 2" }).waitFor();
	await driver.keyboard.press("6");
	const rows = driver.page.locator(".branch-row");
	await rows.nth(2).waitFor();
	// How a branch went follows its name.
	const names = (await rows.locator("strong").allInnerTexts()).map((name) => name.split(":")[0]);
	expect([...names].sort()).toEqual(["branch 1", "branch 2", "main branch"]);
	await rows.filter({ hasText: "shown here" }).getByText("from branch 1, at 3.92 s").waitFor();
	await rows.getByText("from main branch, at 3.92 s").waitFor();
	await driver.button("Compare main branch with this").waitFor();
	// A branch's end marker is not clipped, even if the branch starts at the end of its parent.
	const rightEdgeOf = async (element: Locator): Promise<number> => {
		const box = await element.boundingBox();
		return (box?.x ?? 0) + (box?.width ?? Number.POSITIVE_INFINITY);
	};
	const stageEdge = await rightEdgeOf(driver.page.locator("main.stage"));
	const lines = driver.page.locator(".branch-lines");
	for (const marker of await lines.locator("circle").all())
		expect(await rightEdgeOf(marker)).toBeLessThanOrEqual(await rightEdgeOf(lines));
	for (const row of await rows.all()) {
		const labelBox = await row.locator(".branch-words").boundingBox();
		expect(labelBox?.height).toBeLessThan(70);
		for (const cell of await row.locator(":scope > *").all()) {
			expect(await rightEdgeOf(cell)).toBeLessThanOrEqual(stageEdge);
		}
	}
});

test("a report includes the typed name, and the name is cleared after leaving the run", async () => {
	const nameField = driver.page.getByLabel("Your name, for the report");
	const openDialog = async (): Promise<void> => {
		await driver.button("Export…").click();
		await nameField.waitFor();
	};
	await openDialog();
	expect(await nameField.getAttribute("autocomplete")).toBe("off");
	await nameField.fill("Ada Lovelace");
	expect(await driver.axe()).toEqual([]);
	await driver.button("Save as HTML").click();
	const job = driver.page.locator(".jobs .notice");
	const path = await fixture.lab.saveFile(() => job.getByRole("button", { name: "Save…" }).click());
	expect(readFileSync(path, "utf8")).toMatch(/<p class="by"><bdi>Ada Lovelace/);
	// The same student exports again.
	await openDialog();
	expect(await nameField.inputValue()).toBe("Ada Lovelace");
	await driver.keyboard.press("Escape");
	// The next student opens the session.
	await driver.home();
	await driver.page
		.locator(".session .chip", { hasText: /^ ?paused$/ })
		.first()
		.waitFor();
	expect(
		await driver.page.evaluate(() =>
			JSON.stringify((globalThis as unknown as { readonly localStorage: object }).localStorage),
		),
	).not.toContain("Ada");
	await driver.openSession();
	await openDialog();
	expect(await nameField.inputValue()).toBe("");
	await driver.keyboard.press("Escape");
});
