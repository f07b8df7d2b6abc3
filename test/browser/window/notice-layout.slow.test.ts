/** Notices fit into the narrow side panel, and the banner of a lab file appears only where it is of use. */
import type { Locator } from "playwright-core";
import { describe, expect, test } from "vitest";
import { labText } from "../../support/runs/lab-run.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();
const validLab = labText("ping").replace(/^title: .*$/m, "title: My pings");
const invalidLab = validLab.replace(/^duration: .*$/m, `duration: ${"soon".repeat(20)}`);
const textWidthRatioMin = 0.6;

const banner = (): Locator => driver.page.locator(".own-lab");

async function dropFile(file: { readonly name: string; readonly text: string }): Promise<void> {
	const dataTransfer = await driver.page.evaluateHandle(`{
		const { name, text } = ${JSON.stringify(file)};
		const transfer = new DataTransfer();
		transfer.items.add(new File([text], name));
		transfer;
	}`);
	await driver.page.dispatchEvent("body", "drop", { dataTransfer });
}

async function openLabWithoutStarting(): Promise<void> {
	await dropFile({ name: "my-pings.yaml", text: validLab });
	await driver.button("Start paused").waitFor();
	await driver.keyboard.press("Escape");
	await banner().waitFor();
}

const overflowPx = (locator: Locator): Promise<number> =>
	locator.evaluate((element) => element.scrollWidth - element.clientWidth);

/** The text has most of the width, and no button covers it or lies outside. */
async function expectReadable(notice: Locator): Promise<void> {
	const layout = await notice.evaluate((element) => {
		const [text, ...buttons] = [...element.children].map((child) => child.getBoundingClientRect());
		if (text === undefined) throw new Error("the notice is empty");
		return {
			textWidthRatio: text.width / element.clientWidth,
			isTextCovered: buttons.some(({ left, top }) => left < text.right && top < text.bottom),
		};
	});
	expect(layout.textWidthRatio).toBeGreaterThan(textWidthRatioMin);
	expect(layout.isTextCovered).toBe(false);
	expect(await overflowPx(notice)).toBe(0);
	expect(await overflowPx(driver.page.locator(".lab-notices > .told-rows"))).toBe(0);
}

describe.each([
	{ width: 1024, height: 768 },
	{ width: 1280, height: 720 },
])("in a window of $width by $height", (size) => {
	test("notices wrap in the side panel, and the command palette does not scroll sideways", async () => {
		await driver.page.setViewportSize(size);
		await openRun({ lab: "ping", seed: 7, time: "100ms" });
		await openLabWithoutStarting();
		await expectReadable(banner());
		await banner().getByRole("button", { name: "Dismiss" }).click();

		await dropFile({ name: "mistake.yaml", text: invalidLab });
		await expectReadable(banner());
		expect(await overflowPx(banner().locator("pre"))).toBe(0);
		await banner().getByRole("button", { name: "Dismiss" }).click();

		await dropFile({ name: `${"long".repeat(20)}.html`, text: "<!doctype html>" });
		await expectReadable(driver.page.locator(".told-rows .notice"));

		await driver.keyboard.press("ControlOrMeta+k");
		await driver.page.locator(".palette-option").first().waitFor();
		expect(await overflowPx(driver.page.locator(".palette-list"))).toBe(0);
		expect(await overflowPx(driver.page.locator(".palette"))).toBe(0);
	});
});

test.each([[["Start lab"]], [["Options", "Start paused"]]])("a lab file's banner goes after %j", async (buttons) => {
	await openLabWithoutStarting();
	for (const name of buttons) await driver.page.locator(".own-lab, .dialog").getByRole("button", { name }).click();
	await driver.page.locator(".lab").waitFor();
	expect(await banner().count()).toBe(0);
});

test("a lab file's banner does not follow the user into another lab, and waits on the start page", async () => {
	await openLabWithoutStarting();
	await driver.toLabs();
	await driver.page.locator("button.card-go").first().click();
	await driver.page.locator(".lab").waitFor();
	expect(await banner().count()).toBe(0);
	await driver.home();
	expect(await banner().innerText()).toContain("my-pings.yaml");
});
