/** Merges the licence lists that Vite's `build.license` writes for each bundle into one notices file. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { rootDirectory } from "./build-state.mjs";

export interface LicenseEntry {
	readonly name: string;
	readonly version: string;
	readonly identifier?: string;
	readonly text?: string;
}

export const noticesFileName = "THIRD-PARTY-NOTICES.txt";
const listSuffix = ".licenses.json";

export const licenseListName = (bundle: string): string => bundle + listSuffix;

/** The entry of the only package that is shipped without being bundled. */
function databaseEntry(): LicenseEntry {
	const folder = join(rootDirectory, "node_modules", "better-sqlite3");
	const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
	const text = `${readFileSync(join(folder, "LICENSE"), "utf8").trim()}\n\nIncludes SQLite, which is in the public domain.`;
	return { name, version, identifier: license, text };
}

function formatEntry({
	name,
	version,
	identifier = "see the text",
	text = `The package has no licence file. Its package.json declares ${identifier}.`,
}: LicenseEntry): string {
	return `${name} ${version} (${identifier})\n\n${text.replaceAll("\r\n", "\n")}\n`;
}

export function formatNotices(entries: readonly LicenseEntry[]): string {
	const ownLicense = readFileSync(join(rootDirectory, "LICENSE"), "utf8").trim();
	const header = `Quorate\n\n${ownLicense}\n\nQuorate includes the following software and fonts, each under its own licence.\n`;
	const sections = [...new Set(entries.map(formatEntry))].sort();
	return [header, ...sections].join(`\n${"=".repeat(80)}\n`);
}

/** Replaces the licence lists under `directory` with the notices file. */
export function writeNotices(directory: string): void {
	const lists = readdirSync(directory, { recursive: true, encoding: "utf8" })
		.filter((path) => path.endsWith(listSuffix))
		.map((path) => join(directory, path));
	const entries: LicenseEntry[] = [databaseEntry(), ...lists.flatMap((path) => JSON.parse(readFileSync(path, "utf8")))];
	writeFileSync(join(directory, noticesFileName), formatNotices(entries));
	for (const path of lists) rmSync(path);
}
