import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { buildHandIn, key, moodlePath } from "../../teaching/marking/course.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver } = setUpWindow();

test("a named partner has no points until the teacher accepts the group, and none after a rejection", async () => {
	const { page } = driver;
	const chooseFile = (label: string, content: Uint8Array | string) =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name: "download.zip", mimeType: "", buffer: Buffer.from(content) });
	const countTotals = async () =>
		(await page.locator(".marking-sum").allInnerTexts()).filter((text) => text.startsWith("4 ")).length;
	await teacherList(driver).markWithKey(key);
	await chooseFile("Open files…", zipSync({ [moodlePath("Mira Holt", 11)]: buildHandIn("Mira Holt, Tom Vance") }));
	await page.getByText("1 unconfirmed group. Partners get no points until you accept them.").waitFor();
	expect(await countTotals()).toBe(1);
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);

	await driver.button("Accept all groups").click();
	await page.getByText("Mira Holt names Tom Vance as a partner. You accepted this.").waitFor();
	expect(await countTotals()).toBe(2);

	await driver.button("Reject the group").click();
	await page.getByText("You rejected this.").waitFor();
	expect(await countTotals()).toBe(1);
});
