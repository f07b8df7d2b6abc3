/** A window for end-to-end tests, and its implementation on the web host. test/desktop covers Electron. */
import { mkdirSync } from "node:fs";
import { basename, join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { CliProcess } from "../../support/hosts/cli-process.ts";
import { performAndWait } from "./notices.ts";

export interface OpenOptions {
	/**
	 * The test's scratch folder; reopening with the same folder keeps the library. The web host's temporary files go to
	 * its `tmp`.
	 */
	readonly folder: string;
	readonly colours: "light" | "dark";
	/** Runs all nodes on one thread, which halves the test time. */
	readonly isOneThread?: boolean;
}

/** An open window, on any host. */
export interface LabWindow {
	readonly page: Page;
	reload(): Promise<void>;
	/** Opens a second window of the same application. */
	openAnother(): Promise<Page>;
	/** Runs an action that downloads or saves a file. @returns the file's path */
	saveFile(action: () => Promise<void>): Promise<string>;
	/** Runs an action that opens a file chooser, and selects `path`. */
	chooseFile(path: string, action: () => Promise<void>): Promise<void>;
	/** URLs of requests that the page made to other hosts. Tests expect none. */
	readonly strayRequests: readonly string[];
	close(): Promise<void>;
}

export const viewport = { width: 1280, height: 720 };

interface WebOptions extends OpenOptions {
	/** The document to show after the login. Default: Quorate's page. */
	readonly firstPath?: string;
}

/** Downloads go to `folder`. */
export function browserFiles(page: Page, folder: string): Pick<LabWindow, "saveFile" | "chooseFile"> {
	let downloadCount = 0;
	return {
		async saveFile(action) {
			const download = await performAndWait(page, { action, result: page.waitForEvent("download") });
			const path = join(folder, `${++downloadCount} ${basename(download.suggestedFilename())}`);
			await download.saveAs(path);
			return path;
		},
		async chooseFile(path, action) {
			const [chooser] = await Promise.all([page.waitForEvent("filechooser"), action()]);
			await chooser.setFiles(path);
		},
	};
}

export async function openWeb(
	browser: Browser,
	{ folder, colours, isOneThread = false, firstPath }: WebOptions,
): Promise<LabWindow> {
	const tempFolder = join(folder, "tmp");
	mkdirSync(tempFolder, { recursive: true });
	const executorArgs = isOneThread ? ["--executor", "inline"] : [];
	const host = new CliProcess(["serve", "--no-open", "--library", join(folder, "library"), ...executorArgs], {
		cwd: folder,
		env: { TMPDIR: tempFolder, TEMP: tempFolder },
	});
	const url = await host.address();
	const context = await browser.newContext({
		viewport,
		colorScheme: colours,
		reducedMotion: "reduce",
		acceptDownloads: true,
	});
	const strayRequests: string[] = [];
	context.on("request", (request) => {
		if (request.url().startsWith("http") && new URL(request.url()).host !== new URL(url).host)
			strayRequests.push(request.url());
	});
	const page = await context.newPage();
	if (firstPath === undefined) await page.goto(url);
	else {
		// Logs in without following the redirect to Quorate's page.
		await context.request.get(url, { maxRedirects: 0 });
		await page.goto(new URL(firstPath, url).href);
	}
	return {
		page,
		strayRequests,
		reload: async () => void (await page.reload()),
		async openAnother() {
			const otherPage = await context.newPage();
			await otherPage.goto(new URL("/", url).href);
			return otherPage;
		},
		...browserFiles(page, folder),
		async close() {
			await context.close();
			host.child.kill("SIGTERM");
			await host.finished;
		},
	};
}
