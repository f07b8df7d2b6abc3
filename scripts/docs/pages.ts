/**
 * The generated parts of the manual. A page asks for one with the lines `<!-- generated: NAME ARGUMENT -->` and
 * `<!-- /generated -->`; everything between them is replaced. The parts hold no prose: to change a description, change
 * it in the code that it describes.
 */
import { globSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { exportFormatInfo } from "../../src/shared/session/export-formats.ts";
import { commandSections, commandTable, exitCodeTable } from "./commands.ts";
import { eventLists } from "./events.ts";
import { faultKindTable, faultRequestList, faultTable } from "./faults.ts";
import { labKeyTable, labTable } from "./labs.ts";
import { code, table } from "./markdown.ts";
import { programApiTable, pythonApiTable } from "./program-api.ts";
import { settingsTable } from "./settings.ts";
import { unixCommandTable } from "./unix-commands.ts";

export const rootFolder = join(import.meta.dirname, "..", "..");

/** Markdown by path from the repository's root. */
export type Pages = ReadonlyMap<string, string>;

export function readPages(): Pages {
	const paths = globSync(["README.md", "CHANGELOG.md", "CONTRIBUTING.md", "docs/**/*.md"], { cwd: rootFolder }).sort();
	return new Map(paths.map((path) => [path.replaceAll(sep, "/"), readFileSync(join(rootFolder, path), "utf8")]));
}

/** `<!-- settings: SERVICE -->` is short for `<!-- generated: settings SERVICE -->`. */
const partPattern = /^(<!-- (generated|settings): (.+?) -->\n)((?:(?!<!-- ).*\n)*)(<!-- \/\2 -->$)?/gm;

interface Part {
	readonly name: string;
	readonly argument: string;
}

function parseMarker(kind: string, words: string): Part {
	const [name = "", argument = ""] = kind === "settings" ? [kind, words] : words.split(" ");
	return { name, argument };
}

/** The services whose settings a page lists. */
export function servicesOn(page: string): readonly string[] {
	const parts = [...page.matchAll(partPattern)].map(([, , kind = "", words = ""]) => parseMarker(kind, words));
	return parts.filter(({ name }) => name === "settings").map(({ argument }) => argument);
}

function servicesAbove(service: string, page: string): readonly string[] {
	const services = servicesOn(page);
	return services.slice(0, services.indexOf(service));
}

function findServicePages(pages: Pages): ReadonlyMap<string, string> {
	const entries = [...pages].flatMap(([path, page]) => {
		const name = /^docs\/reference\/os\/(.+)\.md$/.exec(path)?.[1];
		return name === undefined ? [] : servicesOn(page).map((service) => [service, name] as const);
	});
	return new Map(entries);
}

function exportFormatTable(): string {
	const formats = Object.entries(exportFormatInfo);
	const rows = formats.map(([format, { summary, extension }]) => [code(format), summary, code(`.${extension}`)]);
	return table(["format", "contents", "file name ends in"], rows);
}

const generators: { readonly [name: string]: (argument: string, pages: Pages, page: string) => string } = {
	commands: commandTable,
	"command-options": commandSections,
	events: eventLists,
	"exit-codes": exitCodeTable,
	"export-formats": exportFormatTable,
	"fault-kinds": faultKindTable,
	"fault-requests": faultRequestList,
	faults: faultTable,
	"lab-keys": labKeyTable,
	labs: (_, pages) => labTable(findServicePages(pages)),
	"program-api": programApiTable,
	"python-api": pythonApiTable,
	settings: (service, _, page) => settingsTable(service, servicesAbove(service, page)),
	"unix-commands": unixCommandTable,
};

/** @throws Error if a marker is not closed, or names nothing that can be generated */
export function regenerate(page: string, pages: Pages): string {
	return page.replace(partPattern, (_, opening: string, kind: string, words: string, _old, closing?: string) => {
		const { name, argument } = parseMarker(kind, words);
		const generate = generators[name];
		if (closing === undefined) throw new Error(`${opening.trim()} has no <!-- /${kind} -->`);
		if (generate === undefined) throw new Error(`${opening.trim()}: use one of ${Object.keys(generators).join(", ")}`);
		return `${opening}${generate(argument, pages, page)}\n${closing}`;
	});
}

export interface WordCount {
	readonly written: number;
	readonly generated: number;
}

/** Counts as `wc -w` does. The markers count as generated. */
export function countWords(page: string): WordCount {
	const count = (text: string): number => text.match(/\S+/g)?.length ?? 0;
	const written = count(page.replace(partPattern, ""));
	return { written, generated: count(page) - written };
}
