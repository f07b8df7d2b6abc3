import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { buildHandIn, key } from "../../teaching/marking/course.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

const names = async (): Promise<readonly string[]> =>
	(await driver.page.locator(".marking-name").allTextContents()).map((name) => name.trim());
const firstNames = async (): Promise<readonly string[]> => (await names()).slice(0, 3);
const openStudent = (): Promise<string> => driver.page.locator(".marking-one h2").innerText();
const search = () => driver.page.getByRole("searchbox", { name: "Find a student" });
const heading = (name: string) => driver.page.getByRole("columnheader", { name, exact: true });

/** 120 students, of whom three have handed in: Ana and Zoë have 4 points, and Søren 2. */
async function openClass(): Promise<void> {
	const { page } = driver;
	const chooseFile = (label: string, name: string, content: Uint8Array | string): Promise<void> =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });
	const handIns = {
		"a.quorate": buildHandIn("Ana Núñez", {}, "41001"),
		"s.quorate": buildHandIn("Søren Dahl", { who: "1" }, "41002"),
		"z.quorate": buildHandIn("Zoë Holt", {}, "41003"),
	};
	const absent = Array.from({ length: 117 }, (_, index) => `Max Absent ${index + 1},${50_000 + index}`);
	const list = ["name,number", "Ana Núñez,41001", "Søren Dahl,41002", "Zoë Holt,41003", ...absent].join("\n");
	await teacherList(driver).markWithKey(key);
	await chooseFile("Open files…", "class.zip", zipSync(handIns));
	await page.getByText("Files: 3 marked.").waitFor();
	await driver.button("Check the files…").click();
	await chooseFile("Open a class list…", "list.csv", list);
	await page.getByText("The class list has 120 students.").waitFor();
	await page.keyboard.press("Escape");
}

test("a large class fills the window, and is searched and sorted with the keyboard while rows stay in place", async () => {
	const { page } = driver;
	await openClass();
	for (const size of [
		{ width: 1024, height: 768 },
		{ width: 1280, height: 720 },
	]) {
		await page.setViewportSize(size);
		const area = await page.locator(".marking-scroll").boundingBox();
		const row = await page.locator(".marking-table tbody tr").nth(13).boundingBox();
		expect(area && row && row.y + row.height <= Math.min(area.y + area.height, size.height), "14 rows").toBe(true);
	}

	await search().fill("DAHL soren");
	expect(await names()).toEqual(["Søren Dahl"]);
	await search().press("Enter");
	expect(await openStudent()).toBe("Søren Dahl");
	await search().fill("41003");
	expect(await names()).toEqual(["Zoë Holt"]);
	expect(await driver.axe()).toEqual([]);
	await search().press("Escape");
	expect(await names()).toHaveLength(120);

	await heading("Points").getByRole("button").press("Enter");
	expect(await firstNames()).toEqual(["Søren Dahl", "Ana Núñez", "Zoë Holt"]);
	await page.keyboard.press("Space");
	expect(await heading("Points").getAttribute("aria-sort")).toBe("descending");
	expect(await firstNames()).toEqual(["Ana Núñez", "Zoë Holt", "Søren Dahl"]);

	const openRow = page.locator(".marking-table tr[aria-current]");
	const before = await openRow.boundingBox();
	await page.getByLabel("Override total").pressSequentially("9");
	await openRow.getByText("9 of 10").waitFor();
	expect((await openRow.boundingBox())?.y).toBe(before?.y);
	await driver.button("Sort again").press("Enter");
	expect(await firstNames()).toEqual(["Søren Dahl", "Ana Núñez", "Zoë Holt"]);

	// The next answer is that of the next row, which ends a search that hides it.
	await search().fill("soren");
	await driver.button("Skip this answer").click();
	await expect.poll(openStudent).toBe("Ana Núñez");
	await expect.poll(names).toHaveLength(120);
});

test("under anonymous marking, neither the search nor the order reveals a name", async () => {
	const { page } = driver;
	await openClass();
	await search().fill("nunez");
	await page.getByLabel("Mark anonymously").check();
	await expect.poll(names).toHaveLength(120);
	expect(await search().inputValue()).toBe("");
	const pseudonyms = await names();
	const padNumbers = (name: string): string => name.replaceAll(/\d+/g, (digits) => digits.padStart(10, "0"));
	expect(pseudonyms.map(padNumbers)).toEqual(pseudonyms.map(padNumbers).sort());
	for (const query of ["nunez", "Absent", "41001"]) {
		await search().fill(query);
		expect(await names(), query).toEqual([]);
	}
	await page.getByText("you cannot search for names").waitFor();
	await search().fill(pseudonyms[5] ?? "");
	expect(await names()).toEqual([pseudonyms[5]]);

	// Equal values must not fall back on the order of the names.
	await search().fill("");
	await heading("Points").getByRole("button").click();
	const withoutPoints = (await names()).slice(3);
	expect(withoutPoints).toEqual(pseudonyms.filter((name) => withoutPoints.includes(name)));
});
