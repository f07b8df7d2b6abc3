/** Work in the one-file page is kept, or the page says that it is not. */

import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { runCli } from "../../support/hosts/command-line.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { exportAs } from "../e2e/export-dialog.ts";
import type { LabWindow } from "../e2e/targets.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const { driver, open } = fixture;

const waitForNotice = (text: string): Promise<void> => driver.page.locator("#page-notice", { hasText: text }).waitFor();

async function expectVerifiedDownload(lab: LabWindow): Promise<void> {
	const session = await lab.saveFile(() => exportAs(driver.page, "session"));
	expect(await runCli(["verify", session])).toMatchObject({ code: 0 });
}

test("a student reloads halfway through an assignment, and the hand-in passes quorate mark", async () => {
	const key = await makeTestAssignment();
	const keyPath = fixture.folder.file("a.key.json");
	const assignmentPath = fixture.folder.file("a.assignment.json");
	writeFileSync(keyPath, JSON.stringify(key));
	writeFileSync(assignmentPath, JSON.stringify(key.assignment));
	const { page, chooseFile, saveFile, reload } = await open();
	const nextButton = page.locator(".lesson-foot .go");
	await chooseFile(assignmentPath, () => driver.button(/Open a file/).click());
	await page.getByLabel("Your name").fill("Student One");
	await driver.button("Begin").click();
	await driver.button(/^One link/).click();
	await nextButton.click();
	await page.getByLabel("How many messages").fill("0");
	await nextButton.click();
	await page.getByText("Your answer is kept.").first().waitFor();

	await reload();
	await page.getByLabel("server-1", { exact: true }).check();
	await nextButton.click();
	await page.getByText("Your answer is kept.").nth(1).waitFor();
	await page.locator(".home").click();
	const handIn = await saveFile(() => driver.button(/Save the file to hand in/).click());
	const { code, out, err } = await runCli(["mark", handIn, "--key", keyPath, "--out", fixture.folder.file("marks")]);
	expect(code, err).toBe(0);
	expect(out).toMatch(/answers: 0 of 1\n.*who: 1 of 1\n/);
	expect(out).toContain("1 student (1 marked)");
});

test("a second tab waits for the first, and then has the run that was playing when it closed", async () => {
	const first = await open();
	await driver.start("leader-election", "Start");
	const second = await open();
	await waitForNotice("already open in another tab");
	await first.close();
	await driver.openSession();
	await expectVerifiedDownload(second);
});

test("a page whose storage is slow to open does not blame another tab, and starts when it opens", async () => {
	// An endless first upgrade delays later requests without a `blocked` event, as a busy disk does.
	const busy = await open("");
	await busy.page.evaluate(`new Promise((resolve) => {
		indexedDB.open("quorate-library").onupgradeneeded = ({ target }) => {
			const store = target.result.createObjectStore("busy");
			const keepAlive = () => (store.count().onsuccess = keepAlive);
			keepAlive();
			resolve();
		};
	})`);
	const { page } = await open();
	await waitForNotice("waiting for the browser's storage");
	await busy.close();
	await page.locator(".to-labs").waitFor();
	expect(await page.locator("#page-notice").textContent()).toBe("");
});

test("a page whose storage is full says so, keeps the work, and stores it once there is room", async () => {
	const lab = await open();
	await driver.toLabs();
	const [service] = lab.page.workers();
	await service?.evaluate(`{
		const { put } = IDBObjectStore.prototype;
		globalThis.isFull = true;
		IDBObjectStore.prototype.put = function (value) {
			if (isFull && this.name === "chunks") throw new DOMException("", "QuotaExceededError");
			return put.call(this, value);
		};
		null;
	}`);
	await driver.start("ping", "Start paused");
	await driver.runUntil("1s");
	await waitForNotice("storage is full");
	expect(await lab.page.locator("#page-notice").boundingBox()).toMatchObject({ y: 0 });
	await expectVerifiedDownload(lab);

	await service?.evaluate("isFull = false");
	await driver.runUntil("2s");
	await lab.page.locator("#page-notice").waitFor({ state: "hidden" });
	await lab.reload();
	await expectVerifiedDownload(lab);
});

test("a page without storage says so at its start, and still opens", async () => {
	const { page, close } = await open();
	await page.locator(".to-labs").waitFor();
	writeFileSync(
		fixture.folder.file("frame.html"),
		'<iframe sandbox="allow-scripts" src="quorate.html" width="1240" height="680"></iframe>',
	);
	await page.goto(new URL("frame.html", page.url()).href);
	await page.frameLocator("iframe").getByText("does not let Quorate save your work").waitFor();
	await page.frameLocator("iframe").locator(".to-labs").waitFor();
	await close();
});
