/** Finds, reads and compiles labs: bundled ones by id, and the user's own by path. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type CompiledLab, compileLab, describeLab, type LabOverrides } from "../../shared/lab/compile.ts";
import type { LabDescription } from "../../shared/lab/describe.ts";
import { suggestionHint } from "../../shared/nearest.ts";
import { guideFile } from "../../shared/session.ts";
import { normaliseText } from "../../shared/typed-text.ts";
import { readTextFile } from "./text-file.ts";

const labFile = "lab.yaml";
const labBytesMax = 8_388_608;
const guideBytesMax = 1_048_576;
const labIdPattern = /^[a-z0-9][a-z0-9-]{0,62}$/;

export interface LabText {
	readonly text: string;
	/** Shown in error messages. */
	readonly fileName: string;
	/** Markdown; empty if the lab has no guide. */
	readonly guide: string;
}

/** Finds `resources/labs` by searching upwards from this module. */
export function labsFolder(): string {
	for (let folder = import.meta.dirname; ; folder = dirname(folder)) {
		const candidate = join(folder, "resources", "labs");
		if (existsSync(candidate)) return candidate;
		if (dirname(folder) === folder) throw new QuorateError("internal", "The folder resources/labs of Quorate is missing");
	}
}

/** Sorted. */
export function labIds(folder = labsFolder()): readonly string[] {
	return readdirSync(folder, { withFileTypes: true })
		.filter((entry) => entry.isDirectory() && existsSync(join(folder, entry.name, labFile)))
		.map(({ name }) => name)
		.sort();
}

/** @param fileName shown in error messages */
export function readLabFile(path: string, fileName: string): LabText {
	return { text: readTextFile(path, { fileName, bytesMax: labBytesMax }), fileName, guide: readGuide(join(dirname(path), guideFile)) };
}

function readGuide(path: string): string {
	if (!existsSync(path)) return "";
	try {
		return normaliseText(readTextFile(path, { fileName: guideFile, bytesMax: guideBytesMax })).text;
	} catch (error) {
		if (!(error instanceof QuorateError)) throw error;
		// The lab works without a guide, so show the error in its place, where the author will see it.
		return `${error.message}. ${error.advice}`;
	}
}

function looksLikePath(name: string): boolean {
	return /[\\/]/.test(name) || /\.ya?ml$/i.test(name) || name === "." || name === "..";
}

/**
 * @param name a lab's id, the path of a lab file, or that of a folder with a `lab.yaml`
 * @throws QuorateError `lab-not-found`
 */
export function readLab(name: string, folder = labsFolder()): LabText {
	const ids = labIds(folder);
	if (ids.includes(name)) return readLabFile(join(folder, name, labFile), join(basename(dirname(folder)), basename(folder), name, labFile));
	if (looksLikePath(name)) {
		const path = resolve(name);
		const stat = statSync(path, { throwIfNoEntry: false });
		if (stat?.isDirectory() && existsSync(join(path, labFile))) return readLabFile(join(path, labFile), join(name, labFile));
		if (stat?.isFile()) return readLabFile(path, name);
		throw new QuorateError("lab-not-found", stat === undefined ? `File not found: ${name}` : `${name} is not a lab file and has no ${labFile}`, {
			advice: `The labs of Quorate have names without a path: ${ids.join(", ")}.`,
		});
	}
	throw new QuorateError("lab-not-found", `Lab not found: "${name}"${suggestionHint(name, ids)}`, {
		advice: "To list the labs: quorate labs. For a lab of your own, give its path, such as ./my-lab/lab.yaml.",
	});
}

/** @throws QuorateError `lab-invalid`, `usage`, `command-invalid`, `check-invalid` */
export function compile(lab: LabText, registry: ServiceRegistry, overrides: LabOverrides): CompiledLab {
	return compileLab({ ...lab, services: registry.values(), overrides });
}

export interface InvalidLab {
	/** Relative to the installation folder. */
	readonly file: string;
	/** One line per error. */
	readonly problem: string;
}

export interface Catalogue<Lab> {
	readonly labs: readonly Lab[];
	readonly invalid: readonly InvalidLab[];
}

/** Lab files with the wrong name or location. */
function misplacedFiles(folder: string): readonly InvalidLab[] {
	const displayFolder = join(basename(dirname(folder)), basename(folder));
	return readdirSync(folder, { withFileTypes: true }).flatMap((entry): readonly InvalidLab[] => {
		const { name } = entry;
		if (entry.isFile() && /\.ya?ml(\.txt)?$/i.test(name)) {
			const expectedPath = join(displayFolder, name.replace(/\..*$/, ""), labFile);
			return [{ file: join(displayFolder, name), problem: `each lab needs its own folder; move the file to ${expectedPath}` }];
		}
		if (!entry.isDirectory() || existsSync(join(folder, name, labFile))) return [];
		const misnamed = readdirSync(join(folder, name)).find((file) => /\.ya?ml(\.txt)?$/i.test(file) && file !== "key.yaml");
		return misnamed === undefined ? [] : [{ file: join(displayFolder, name, misnamed), problem: `a lab file must have the name ${labFile}; rename it` }];
	});
}

/** Strips the file name from each line of a compiler message. */
export function stripFileName(message: string, file: string): string {
	const lines = message.split("\n").map((line) => (line.startsWith(`${file}:`) ? line.slice(file.length + 1) : line));
	return lines.map((line) => line.replace(/^(\d+):(\d+): /, "line $1, column $2: ")).join("\n");
}

/** Reads every lab in the folder. An invalid lab is reported and does not affect the others. */
export function readCatalogue<Lab>(read: (lab: LabText, id: string) => Lab, folder = labsFolder()): Catalogue<Lab> {
	const labs: Lab[] = [];
	const invalid: InvalidLab[] = [];
	for (const id of labIds(folder)) {
		const file = join(basename(dirname(folder)), basename(folder), id, labFile);
		try {
			if (!labIdPattern.test(id))
				throw new QuorateError("lab-invalid", `expected a folder of lower-case letters, digits and hyphens, such as front-door; found "${id}"`);
			labs.push(read(readLab(id, folder), id));
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			invalid.push({ file, problem: stripFileName(error.message, file) });
		}
	}
	return { labs, invalid: [...invalid, ...misplacedFiles(folder)] };
}

/** Describes every lab in the labs folder, with its folder name as id. */
export function describeLabs(folder?: string): Catalogue<LabDescription> {
	return readCatalogue(({ text, fileName }, id) => ({ ...describeLab(text, fileName), id }), folder);
}

/** The guide of an installed lab, if its text equals `text`; otherwise empty. */
export function guideOfIdenticalLab(lab: string, text: string, folder = labsFolder()): string {
	if (!labIds(folder).includes(lab)) return "";
	const installed = readLab(lab, folder);
	return installed.text === text ? installed.guide : "";
}
