/**
 * Locates the built entry files of worker threads: next to the running bundle, or in out/ when running from source, as
 * tests do. A thread starts three times as fast from a bundle.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { assert } from "../../shared/errors.ts";

type Thread = "batch" | "cluster" | "coupling" | "picture" | "progress" | "reader" | "recorder" | "supervisor" | "work";

export const threadEntry = (name: `${Thread}-thread`): URL => builtFile(`${name}.js`);

/** The files from which the threads executor starts its workers. */
export function nodeThreadFiles(): { readonly supervisor: URL; readonly program: URL } {
	return { supervisor: threadEntry("supervisor-thread"), program: builtFile("node-program/parts.json") };
}

export function builtFile(name: string): URL {
	const directory = import.meta.dirname;
	const candidates = [join(directory, name), join(directory, "..", name), join(directory, "../../../out/main", name)];
	const path = candidates.find((candidate) => existsSync(candidate));
	assert(path !== undefined, `${name} is part of the program`);
	return pathToFileURL(path);
}
