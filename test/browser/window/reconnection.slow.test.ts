/** A page whose connection drops. test/hosts/reconnection.slow.test.ts covers the protocol. */
import type { WebSocketRoute } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;

/** Reloads the page with a network that the test can take down. */
async function controlNetwork(): Promise<{ fail(): Promise<void>; repair(): void }> {
	/** Not one of the codes with which either end leaves on purpose. */
	const failure = { code: 4_500 };
	let isDown = false;
	let sockets: readonly WebSocketRoute[] = [];
	await driver.page.routeWebSocket(/./, async (socket) => {
		if (isDown) await socket.close(failure);
		else sockets = [socket, socket.connectToServer()];
	});
	await driver.page.reload();
	return {
		async fail() {
			isDown = true;
			await Promise.all(sockets.map((socket) => socket.close(failure)));
		},
		repair() {
			isDown = false;
		},
	};
}

test("the terminal keeps its text through a long interruption, and a line that was entered meanwhile runs once", async () => {
	const network = await controlNetwork();
	await openRun({ lab: "one-computer", freePlay: true, time: "3s" });
	const { page } = driver;
	const prompt = page.locator(".terminal textarea");
	await prompt.fill("echo fir");
	await network.fail();
	await driver.keyboard.type("st | wc -c");
	await driver.keyboard.press("Enter");
	await driver.keyboard.type("echo sec");

	const dialog = page.getByRole("dialog", { name: "Connection lost" });
	expect(await dialog.getByRole("textbox", { name: /may not have arrived$/ }).inputValue()).toContain("wc -c");
	network.repair();
	await dialog.waitFor({ state: "detached" });
	await expect.poll(() => page.locator(".terminal").innerText(), eventually).toMatch(/^6$/m);
	expect((await page.locator(".terminal").innerText()).match(/echo first/g)).toHaveLength(1);
	await driver.keyboard.type("ond");
	expect(await prompt.inputValue()).toBe("echo second");
});

test("a dialog keeps its text while the connection is lost, and still does its work", async () => {
	const network = await controlNetwork();
	await openRun({ lab: "front-door", time: "100ms" });
	await driver.home();
	const { page } = driver;
	await page.locator(".session-open").first().press("F2");
	const field = page.getByRole("dialog").getByRole("textbox");
	await field.fill("Outage on Monday");
	await network.fail();
	await page.getByRole("dialog", { name: "Connection lost" }).getByRole("button", { name: "Close" }).click();
	await page.getByText("your changes are not being saved").waitFor();
	expect(await field.inputValue()).toBe("Outage on Monday");
	await field.press("Enter");
	network.repair();
	await page.locator(".session .session-name", { hasText: "Outage on Monday" }).waitFor();
	expect(await page.locator(".connection-status").count()).toBe(0);
});
