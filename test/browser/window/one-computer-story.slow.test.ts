/** The status of the one computer in the window, and the story of an I/O error. */
import { test } from "vitest";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

test("an I/O error leads the status, and Show why draws the block that is out of reach", async () => {
	const commands = ['3s ask laptop "lorem 96KB > book.txt"', "6s crash a* b* c1 c2", '7s ask laptop "wc book.txt"'];
	await openRun({ lab: "one-computer", freePlay: true, commands, time: "35s" });
	await driver.page
		.locator(".status-sentence")
		.filter({ hasText: "Not working: wc book.txt ended with an I/O error. Meanwhile, 10 machines are down." })
		.waitFor();
	await driver.button("Show why").click();
	await driver.page.locator(".story").filter({ hasText: "cannot read a block of book.txt" }).waitFor();
});

test("the status names a name server that has no vote", async () => {
	const faults = ["5s crash names-a @rack-b", "6s wipe names-a", "7s restart names-a"];
	await openRun({ lab: "one-computer", freePlay: true, commands: faults, time: "10s" });
	await driver.page.locator(".status-sentence").filter({ hasText: "names-a has no vote" }).waitFor();
});
