import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { criteriaHandIns, criteriaKey } from "../../teaching/marking/criteria-course.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver } = setUpWindow();

const visibleShare = (element: Element): Promise<number | undefined> =>
	new Promise((resolve) => new IntersectionObserver(([entry]) => resolve(entry?.intersectionRatio)).observe(element));

test("a teacher ticks criteria and reuses a comment by keyboard, then changes a criterion's points for all", async () => {
	const { page } = driver;
	const chooseFile = (label: string, content: Uint8Array | string) =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name: "download.zip", mimeType: "", buffer: Buffer.from(content) });
	const totals = async () => (await page.locator(".marking-sum").allInnerTexts()).map(Number.parseFloat);
	await teacherList(driver).markWithKey(criteriaKey);
	await chooseFile("Open files…", zipSync({ ...criteriaHandIns, "counter.js": Buffer.from("x") }));
	await page.getByText("not in a hand-in: download.zip/counter.js").waitFor();
	await page.getByRole("checkbox", { name: "names the latency" }).focus();
	await page.keyboard.type("abwName the server.\n");
	await page.keyboard.type("0\n");
	await page.keyboard.type("accwserv");
	await page.keyboard.press("ArrowDown");
	expect(await driver.axe()).toEqual([]);
	await page.keyboard.press("Enter");
	expect(await page.getByRole("combobox", { name: "Comment" }).inputValue()).toBe("Name the server.");
	expect(await totals()).toEqual([5.33, 4, 4.67]);

	await driver.button("Change criteria").click();
	await page.getByLabel("Points for A").pressSequentially("1,25\n\n");
	await page.getByText("1.25 points").waitFor();
	await page.getByText("Your marks are saved.").waitFor();
	await page.reload();
	await page.getByText("All answers are marked.").waitFor();
	expect(await totals()).toEqual([5.92, 4, 5.25]);

	await page.getByRole("button", { name: /^Student 1.*uestion 4/ }).click();
	await driver.button("Change criteria").click();
	await page.getByLabel("Text of B").fill("names both directions");
	await page.getByLabel("New criterion").fill("blames the client (-1 point)");
	await page.keyboard.press("Tab");
	await page.getByLabel("Points for D").fill("-0,5");
	expect(await driver.axe()).toEqual([]);
	await driver.button("Done").click();
	await page.getByText("Criterion D was added after").waitFor();
	expect(await totals()).toEqual([5.92, 4, 5.25]);
	await page.getByRole("checkbox", { name: "names both directions", checked: true }).press("d");
	await page.getByText("Criterion D was added after").waitFor({ state: "detached" });
	expect(await totals()).toEqual([5.42, 4, 5.25]);
	await driver.button("Change criteria").click();
	await driver.button("Remove D").click();
	await page.getByText("Your marks are saved.").waitFor();
	expect(await totals()).toEqual([5.92, 4, 5.25]);

	await driver.button("Done").click();

	// No letter of a new criterion acts as a shortcut, and the answer stays in view below a note and many criteria.
	await driver.button("Change criteria").click();
	await page.keyboard.type("cites Lamport (0.5 points)\nbad logic (-1 point)\nadds a case\n");
	expect(await page.getByLabel("Text of F").inputValue()).toBe("bad logic");
	expect(await page.locator("input:focus").getAttribute("aria-label")).toBe("New criterion");
	await page.locator(".marking-criteria").getByText("Criterion G has no points yet").waitFor();
	await driver.button("Remove G").press("c");
	await page.getByText("Criteria E, F and G were added after").waitFor();
	expect(await totals()).toEqual([5.92, 4, 5.25]);
	for (const size of [
		{ width: 1280, height: 670 },
		{ width: 1024, height: 720 },
	]) {
		await page.setViewportSize(size);
		for (const selector of [".marking-answer", ".marking-saved"])
			expect(await page.locator(selector).evaluate(visibleShare), selector).toBeGreaterThan(0.99);
	}
});
