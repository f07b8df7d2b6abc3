/** Merges the licence lists that Vite's `build.license` writes for each bundle into one notices file. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { rootDirectory } from "./build-state.mjs";

/** @typedef {{ name: string, version: string, identifier?: string, text?: string }} LicenseEntry */

export const noticesFileName = "THIRD-PARTY-NOTICES.txt";
const listSuffix = ".licenses.json";

/** @param {string} bundle */
export const licenseListName = (bundle) => bundle + listSuffix;

/** @returns {LicenseEntry} the entry of the only package that is shipped without being bundled */
function databaseEntry() {
	const folder = join(rootDirectory, "node_modules", "better-sqlite3");
	const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
	const text = `${readFileSync(join(folder, "LICENSE"), "utf8").trim()}\n\nIncludes SQLite, which is in the public domain.`;
	return { name, version, identifier: license, text };
}

/** @param {LicenseEntry} entry */
function formatEntry({
	name,
	version,
	identifier = "see the text",
	text = `The package has no licence file. Its package.json declares ${identifier}.`,
}) {
	return `${name} ${version} (${identifier})\n\n${text.replaceAll("\r\n", "\n")}\n`;
}

/** @param {readonly LicenseEntry[]} entries */
export function formatNotices(entries) {
	const ownLicense = readFileSync(join(rootDirectory, "LICENSE"), "utf8").trim();
	const header = `Quorate\n\n${ownLicense}\n\nQuorate includes the following software and fonts, each under its own licence.\n`;
	const sections = [...new Set(entries.map(formatEntry))].sort();
	return [header, ...sections].join(`\n${"=".repeat(80)}\n`);
}

/**
 * Replaces the licence lists under `directory` with the notices file.
 * @param {string} directory
 */
export function writeNotices(directory) {
	const lists = readdirSync(directory, { recursive: true, encoding: "utf8" })
		.filter((path) => path.endsWith(listSuffix))
		.map((path) => join(directory, path));
	/** @type {LicenseEntry[]} */
	const entries = [databaseEntry(), ...lists.flatMap((path) => JSON.parse(readFileSync(path, "utf8")))];
	writeFileSync(join(directory, noticesFileName), formatNotices(entries));
	for (const path of lists) rmSync(path);
}
