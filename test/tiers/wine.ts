/**
 * The files that `--wine` runs with Windows' Node: those of the fast tier that touch files or processes, and any other
 * that asks for it in its first line.
 */
import { importsOf, type TestFile, tierOf } from "./test-files.ts";

/** The host's code, the rules that read the repository, and the command line. */
const hostFolders = /^(src\/main|test\/architecture|test\/hosts)\//;
const fileModules = /^node:(fs|path)\b/;
/** A helper that imports `node:os` makes a temporary folder. One that only reads the built-in labs does not count. */
const writingModules = /\/node:(os|child_process)$/;

function touchesSystem({ path, loads, text }: TestFile): boolean {
	if (hostFolders.test(path) || importsOf(text).some((specifier) => fileModules.test(specifier))) return true;
	return [...loads].some((loaded) => writingModules.test(loaded));
}

export const runsUnderWine = (file: TestFile): boolean =>
	tierOf(file.path) === "fast" ? touchesSystem(file) : file.text.startsWith("// Also runs under Wine.");
