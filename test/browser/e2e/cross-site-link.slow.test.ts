/** The URL that `serve` prints must work as a link on another site, such as webmail, a notebook or a web terminal. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openWebLab, type WebLab } from "../../../src/main/server/web-lab.ts";
import { openBrowser } from "../../support/browser/browser.ts";

let browser: Browser;
let folder: string;
let webLab: WebLab;
let otherSite: Server;
let page: Page;

beforeAll(async () => {
	folder = mkdtempSync(join(tmpdir(), "quorate-clicked-"));
	mkdirSync(join(folder, "page"));
	writeFileSync(
		join(folder, "page", "index.html"),
		'<!doctype html><title>Quorate</title><script src="/main.js"></script>',
	);
	writeFileSync(
		join(folder, "page", "main.js"),
		"new WebSocket('/lab').onopen = () => { document.title = 'Connected'; };",
	);
	webLab = await openWebLab({ libraryFolder: join(folder, "library"), pageFolder: join(folder, "page") });
	const labUrl = webLab.host.url;
	otherSite = createServer((_, response) =>
		response.writeHead(200, { "Content-Type": "text/html" }).end(`<!doctype html><a href="${labUrl}">Our lab</a>`),
	);
	await new Promise<void>((resolve) => otherSite.listen(0, "127.0.0.1", resolve));
	browser = await openBrowser();
	page = await browser.newPage();
});

afterAll(async () => {
	await browser.close();
	otherSite.close();
	await webLab.close();
	rmSync(folder, { recursive: true, force: true });
});

test("a link on another site opens the window and connects, on both the first and the second click", async () => {
	for (let click = 0; click < 2; click++) {
		// Browsers treat `localhost` and 127.0.0.1 as different sites.
		await page.goto(`http://localhost:${(otherSite.address() as AddressInfo).port}/`);
		const [response] = await Promise.all([
			page.waitForNavigation({ waitUntil: "load" }),
			page.getByRole("link").click(),
		]);
		expect([response?.status(), page.url()]).toEqual([200, new URL("/", webLab.host.url).href]);
		await page.waitForFunction("document.title === 'Connected'");
	}
});
