/** Finds the installed Chromium, Chrome or Edge that tests, benchmarks and screenshots use. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

export const installBrowserAdvice = "install Chromium or Google Chrome, or set QUORATE_CHROMIUM to its executable";

/** In order of preference: the headless shell starts fastest. */
const programNames = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];
const macPaths = ["Google Chrome", "Chromium"].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`);
const windowsPaths = ["Google/Chrome/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe"];

/** @returns the path of the executable */
export function findBrowser(): string | undefined {
	const { env } = process;
	const pathFolders = (env.PATH ?? "").split(delimiter).filter((folder) => folder !== "");
	const windowsFolders = [env.PROGRAMFILES, env["PROGRAMFILES(X86)"], env.LOCALAPPDATA].filter(
		(folder) => folder !== undefined,
	);
	const candidates = [
		env.QUORATE_CHROMIUM,
		...programNames.flatMap((name) => pathFolders.map((folder) => join(folder, name))),
		...macPaths,
		...windowsPaths.flatMap((path) => windowsFolders.map((folder) => join(folder, path))),
	];
	return candidates.find((path) => path !== undefined && existsSync(path));
}
