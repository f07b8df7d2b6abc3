/**
 * The hosts that end-to-end tests run on: the web host in a browser, the built desktop application under the Electron
 * stand-in, and real Electron if installed. A spec runs once per target; an unavailable target is skipped with a
 * reason.
 */
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { _electron, type Browser, type ElectronApplication, type Page } from "playwright-core";
import { rootDirectory } from "../../architecture/files.ts";
import { CliProcess } from "../../support/cli-process.ts";
import { DesktopStandIn } from "../../support/electron-double/desktop.ts";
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

export interface Target {
	readonly name: string;
	/** Null if the target can run. */
	readonly skipReason: string | null;
	open(browser: Browser, options: OpenOptions): Promise<LabWindow>;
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

async function openStandIn(browser: Browser, { folder, colours }: OpenOptions): Promise<LabWindow> {
	const desktop = await DesktopStandIn.open({
		browser,
		folder: join(folder, "electron"),
		libraryFolder: join(folder, "library"),
		colours,
	});
	const page = await desktop.page();
	let saveCount = 0;
	return {
		page,
		get strayRequests() {
			return desktop.strayRequests;
		},
		reload: () => desktop.reload(),
		async openAnother() {
			await desktop.clickMenu("File", "New Window");
			return desktop.page(1);
		},
		async saveFile(action) {
			const path = join(folder, `saved ${++saveCount}`);
			desktop.answer("save", path);
			await performAndWait(page, { action, result: `Saved as ${basename(path)}` });
			return path;
		},
		async chooseFile(path, action) {
			desktop.answer("open", path);
			await action();
		},
		close: () => desktop.close(),
	};
}

/** Path of the executable inside Electron's dist folder. */
const executablePaths: { readonly [platform: string]: string } = {
	darwin: "Electron.app/Contents/MacOS/Electron",
	win32: "electron.exe",
};

/**
 * Path of the Electron executable: under `ELECTRON_OVERRIDE_DIST_PATH` if set, else the one that the npm package
 * downloaded.
 */
function findElectronExecutable(): string | null {
	const overrideFolder = process.env.ELECTRON_OVERRIDE_DIST_PATH ?? "";
	if (overrideFolder !== "") {
		const executable = join(overrideFolder, executablePaths[process.platform] ?? "electron");
		return existsSync(executable) ? executable : null;
	}
	const folder = findElectronFolder();
	if (folder === null) return null;
	const pathFile = join(folder, "path.txt");
	if (!existsSync(pathFile)) return null;
	const executable = join(folder, "dist", readFileSync(pathFile, "utf8"));
	return existsSync(executable) ? executable : null;
}

/** Folder of the electron package, or null in a production-only install. */
function findElectronFolder(): string | null {
	try {
		return dirname(createRequire(import.meta.url).resolve("electron/package.json"));
	} catch {
		return null;
	}
}

function electronSkipReason(): string | null {
	if (findElectronExecutable() === null)
		return process.env.ELECTRON_OVERRIDE_DIST_PATH
			? "ELECTRON_OVERRIDE_DIST_PATH names a folder without Electron's program"
			: "Electron's program is not installed";
	if (process.platform === "linux" && !process.env.DISPLAY && !process.env.WAYLAND_DISPLAY)
		return "there is no display";
	if (process.platform === "linux" && process.getuid?.() === 0) return "Electron does not run its sandbox for root";
	return null;
}

async function openElectron(_: Browser, { folder, colours }: OpenOptions): Promise<LabWindow> {
	const { ELECTRON_RUN_AS_NODE: __, NODE_OPTIONS: ___, ...inheritedEnv } = process.env as { [name: string]: string };
	const app: ElectronApplication = await _electron.launch({
		executablePath: findElectronExecutable() ?? "",
		args: [rootDirectory, `--user-data-dir=${join(folder, "electron")}`],
		env: { ...inheritedEnv, QUORATE_LIBRARY: join(folder, "library") },
		colorScheme: colours,
	});
	const page = await app.firstWindow();
	// Electron answers `beforeunload` itself, through a native message box that would block the test.
	page.on("dialog", () => {});
	await app.evaluate(({ dialog }) => {
		dialog.showMessageBoxSync = () => 0;
	});
	await page.setViewportSize(viewport);
	await page.emulateMedia({ reducedMotion: "reduce", colorScheme: colours });
	const strayRequests: string[] = [];
	app.context().on("request", (request) => {
		if (request.url().startsWith("http")) strayRequests.push(request.url());
	});
	let saveCount = 0;
	return {
		page,
		strayRequests,
		reload: async () => void (await page.reload()),
		async openAnother() {
			const [otherPage] = await Promise.all([
				app.waitForEvent("window"),
				app.evaluate(({ Menu }) => {
					const fileMenu = Menu.getApplicationMenu()?.items.find(({ label }) => label === "File");
					fileMenu?.submenu?.items.find(({ label }) => label === "New Window")?.click();
				}),
			]);
			return otherPage;
		},
		async saveFile(action) {
			const path = join(folder, `saved ${++saveCount}`);
			await app.evaluate(({ dialog }, filePath) => {
				dialog.showSaveDialog = (async () => ({ canceled: false, filePath })) as typeof dialog.showSaveDialog;
			}, path);
			await performAndWait(page, { action, result: `Saved as ${basename(path)}` });
			return path;
		},
		async chooseFile(path, action) {
			await app.evaluate(({ dialog }, filePath) => {
				dialog.showOpenDialog = (async () => ({
					canceled: false,
					filePaths: [filePath],
				})) as typeof dialog.showOpenDialog;
			}, path);
			await action();
		},
		close: () => app.close(),
	};
}

export const webHost: Target = { name: "the web host in Chromium", skipReason: null, open: openWeb };

const allTargets: readonly Target[] = [
	webHost,
	{ name: "the built desktop application under the Electron stand-in", skipReason: null, open: openStandIn },
	{ name: "Electron itself", skipReason: electronSkipReason(), open: openElectron },
];

/** Rows for `describe.each`. The title of a skipped target includes the reason. */
export const targets: readonly (readonly [title: string, target: Target])[] = allTargets.map((target) => [
	target.skipReason === null ? target.name : `${target.name} [NOT RUN: ${target.skipReason}]`,
	target,
]);
