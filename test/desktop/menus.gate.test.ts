/** Every application item of the desktop menu performs its action in the front window. */
import { writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { menuActions } from "../../src/contract/window-actions.ts";
import { resetWindow } from "../browser/e2e/suite-window-fixture.ts";
import { Computer } from "../support/desktop/computer.ts";
import type { DesktopApp } from "../support/desktop/desktop-app.ts";
import { record } from "../support/hosts/command-line.ts";

let computer: Computer;
let desktop: DesktopApp;
let page: Page;
let sessionPath: string;

beforeAll(async () => {
	computer = await Computer.create();
	sessionPath = computer.file("homework.quorate");
	await record(sessionPath, ["ping"]);
	desktop = await computer.start();
	page = desktop.page;
	await page.locator(".card").first().waitFor();
});
beforeEach(async () => {
	await resetWindow({ page, reload: async () => void (await page.reload()) });
	await page.locator(".card").first().waitFor();
});
afterAll(() => computer.dispose());

const dialog = (name: string) => page.getByRole("dialog", { name, exact: true });
const closeDialog = async (name: string): Promise<void> => {
	await page.keyboard.press("Escape");
	await dialog(name).waitFor({ state: "detached" });
};

/** Menu path and expected effect of each action. */
const menuCases: {
	readonly [action in (typeof menuActions)[number]]: {
		readonly labels: readonly [string, string];
		prepare?(): Promise<void>;
		waitForEffect(): Promise<unknown>;
	};
} = {
	about: {
		labels: ["Help", "About Quorate"],
		waitForEffect: () => page.locator(".notice", { hasText: /^Quorate \d+\.\d+\.\d+, engine \d+/ }).waitFor(),
	},
	help: {
		labels: ["Help", "Quorate Help"],
		async waitForEffect() {
			await page.getByRole("complementary", { name: "Help" }).getByRole("heading").first().waitFor();
			await page.getByRole("button", { name: "Close Help" }).click();
		},
	},
	shortcuts: {
		labels: ["Help", "Keyboard Shortcuts"],
		async waitForEffect() {
			await dialog("Keyboard shortcuts").waitFor();
			await closeDialog("Keyboard shortcuts");
		},
	},
	open: {
		labels: ["File", "Open…"],
		prepare: () => desktop.answerOpen(sessionPath),
		waitForEffect: () => page.getByRole("heading", { level: 1, name: "Ping" }).waitFor(),
	},
	export: {
		labels: ["File", "Export…"],
		prepare: openSession,
		async waitForEffect() {
			await dialog("Export").waitFor();
			await closeDialog("Export");
		},
	},
	palette: {
		labels: ["Window", "Command Palette…"],
		prepare: openSession,
		async waitForEffect() {
			await dialog("Command").waitFor();
			await closeDialog("Command");
		},
	},
	toggleTheme: {
		labels: ["Window", "Light or Dark"],
		waitForEffect: () => page.locator('html[data-theme="dark"]').waitFor(),
	},
	verify: {
		labels: ["File", "Verify"],
		prepare: openSession,
		waitForEffect: () => page.getByText("Verified: all events match.").waitFor(),
	},
	undo: {
		labels: ["Edit", "Undo"],
		prepare: crashServer,
		waitForEffect: () => desktop.driver.waitForRowState("server-1", "up"),
	},
	redo: {
		labels: ["Edit", "Redo"],
		async prepare() {
			await crashServer();
			await desktop.clickMenu(...menuCases.undo.labels);
			await menuCases.undo.waitForEffect();
		},
		waitForEffect: () => desktop.driver.waitForRowState("server-1", "down"),
	},
	save: {
		labels: ["File", "Save"],
		async prepare() {
			await crashServer();
			await desktop.answerSave(computer.file("new.quorate"));
		},
		waitForEffect: () => page.getByText("Saved as new.quorate").waitFor(),
	},
	saveAs: {
		labels: ["File", "Save As…"],
		async prepare() {
			await openSession();
			await desktop.answerSave(computer.file("copy.quorate"));
		},
		waitForEffect: () => page.getByText("Saved as copy.quorate").waitFor(),
	},
	newRun: {
		labels: ["File", "New Run…"],
		prepare: openSession,
		waitForEffect: () => page.locator(".card").first().waitFor(),
	},
};

async function openSession(): Promise<void> {
	await desktop.answerOpen(sessionPath);
	await desktop.clickMenu(...menuCases.open.labels);
	await menuCases.open.waitForEffect();
}

async function crashServer(): Promise<void> {
	await desktop.driver.start("ping", "Start paused");
	await desktop.driver.runUntil("1s");
	await desktop.driver.command("crash server-1");
	await desktop.driver.waitForRowState("server-1", "down");
}

test.each(Object.entries(menuCases))(
	"the menu item for the %s action takes effect in the window",
	async (_action, { labels, prepare, waitForEffect }) => {
		await prepare?.();
		await desktop.clickMenu(...labels);
		await waitForEffect();
		expect(desktop.driver.pageErrors).toEqual([]);
	},
);

test("File > Open shows no error when cancelled, and one error for a file that is not a session", async () => {
	const nonSessionPath = computer.file("essay.quorate");
	writeFileSync(nonSessionPath, "My holidays");
	const dialogCount = desktop.dialogs.length;
	await desktop.clickMenu("File", "Open…");
	await expect.poll(() => desktop.dialogs.length).toBe(dialogCount + 1);
	await desktop.answerOpen(nonSessionPath);
	await desktop.clickMenu("File", "Open…");
	await page.locator(".notice.fault").waitFor();
	expect(await page.locator(".notice.fault").count()).toBe(1);
	expect(await page.locator(".card").count()).toBeGreaterThan(0);
	await desktop.clickMenu("File", "Open…");
	await expect
		.poll(() => desktop.dialogs[dialogCount + 2]?.options)
		.toMatchObject({ defaultPath: dirname(nonSessionPath) });
});

test("the menu has exactly one item per action", async () => {
	expect(Object.keys(menuCases).sort()).toEqual([...menuActions].sort());
	const paths = (await desktop.menu()).map(({ path }) => path);
	for (const { labels } of Object.values(menuCases)) {
		expect(paths.filter((path) => path === labels.join(" > "))).toHaveLength(1);
	}
});

test("an accelerator on the real keyboard runs its menu item", async () => {
	await desktop.answerOpen(sessionPath);
	await computer.pressKeys("ctrl+o");
	await menuCases.open.waitForEffect();
});

test("the About button of the shortcuts dialog shows the version and the licences", async () => {
	await desktop.clickMenu(...menuCases.shortcuts.labels);
	await page.getByRole("button", { name: "About Quorate" }).click();
	const about = await page
		.locator(".notice", { hasText: /^Quorate \d/ })
		.first()
		.textContent();
	expect(about).toMatch(/engine \d+\. MIT licence\..*THIRD-PARTY-NOTICES/);
});
