/** Firefox and WebKit behind one interface. All other browser tests use Chromium. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { launch } from "puppeteer-core";
import { skipReasonUnless } from "../other-programs.ts";
import type { BrowserSession } from "./browser-session.ts";
import { openWebKit } from "./webkit.ts";

interface BrowserEngine {
	readonly name: string;
	readonly skipReason: string | null;
	open(folder: string): Promise<BrowserSession>;
}

const viewport = { width: 1280, height: 720 };
const timeout = 120_000;

function findOnPath(program: string): string | undefined {
	return (process.env.PATH ?? "")
		.split(delimiter)
		.map((folder) => join(folder, program))
		.find(existsSync);
}

const firefox = process.env.QUORATE_FIREFOX ?? findOnPath("firefox-esr") ?? findOnPath("firefox") ?? "";

async function openFirefox(): Promise<BrowserSession> {
	// The page is at an IP address. Without DNS, Firefox's background services reach no other host.
	const extraPrefsFirefox = { "network.dns.disabled": true, "network.proxy.type": 0 };
	const browser = await launch({
		browser: "firefox",
		executablePath: firefox,
		defaultViewport: viewport,
		extraPrefsFirefox,
		timeout,
	});
	const page = await browser.newPage();
	page.setDefaultTimeout(timeout);
	return {
		goto: (url) => page.goto(url),
		evaluate: (expression) => page.evaluate(expression),
		click: (selector) => page.click(selector),
		type: (text) => page.keyboard.type(text),
		close: () => browser.close(),
	};
}

export const browserEngines: readonly BrowserEngine[] = [
	{
		name: "Firefox",
		skipReason: skipReasonUnless(firefox !== "", "install firefox-esr or set QUORATE_FIREFOX"),
		open: openFirefox,
	},
	{
		name: "WebKit",
		skipReason: skipReasonUnless(
			["WebKitWebDriver", "xvfb-run", "xauth"].every(findOnPath),
			"install webkit2gtk-driver, xvfb and xauth",
		),
		open: openWebKit,
	},
];
