/** The files that let VS Code and other editors complete and check a program. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { SourceFiles } from "../../shared/program/attached-files.ts";
import type { ProgramLanguage } from "../../shared/program/language.ts";
import { programFolder } from "../files/program-folder.ts";

const typesFiles = { javascript: "quorate.d.ts", python: "quorate.pyi" } as const;

/** Editors apply a jsconfig.json to TypeScript files too. */
const projectConfig = {
	compilerOptions: {
		target: "ES2022",
		module: "Preserve",
		moduleResolution: "Bundler",
		moduleDetection: "force",
		allowImportingTsExtensions: true,
		checkJs: true,
		strict: false,
		strictNullChecks: true,
		noEmit: true,
	},
};

export const readApiDefinitions = (language: ProgramLanguage = "javascript"): string =>
	readFileSync(join(programFolder(), "resources", "programs", typesFiles[language]), "utf8");

export function editorSupportFiles(language: ProgramLanguage = "javascript"): SourceFiles {
	const files = new Map<string, string>([[typesFiles[language], readApiDefinitions(language)]]);
	if (language === "javascript") files.set("jsconfig.json", `${JSON.stringify(projectConfig, null, "\t")}\n`);
	return files;
}

/** Keeps files that exist, because the user may have changed them. */
export function writeEditorSupport(folder: string, language?: ProgramLanguage): void {
	for (const [name, text] of editorSupportFiles(language)) {
		try {
			writeFileSync(join(folder, name), text, { flag: "wx" });
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
		}
	}
}
