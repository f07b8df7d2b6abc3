/** The library's `.learners` folder, in which format 1 stored one file per learner. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { learnerId, type UnreadableFile } from "../../../contract/progress-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { removeSync } from "../../files/held-file.ts";
import type { Format1File } from "./format-1.ts";
import { readProgressFile } from "./progress-file.ts";

export const format1Folder = ".learners";

interface FolderContent {
	/** By learner id. */
	readonly files: Map<string, Format1File>;
	readonly unreadable: UnreadableFile[];
}

const isMissing = (error: unknown): boolean =>
	["ENOENT", "ENOTDIR"].includes((error as NodeJS.ErrnoException).code ?? "");

export function readFormat1Folder(libraryFolder: string): FolderContent {
	const content: FolderContent = { files: new Map(), unreadable: [] };
	let names: readonly string[] = [];
	try {
		names = readdirSync(join(libraryFolder, format1Folder)).sort();
	} catch (error) {
		if (!isMissing(error))
			content.unreadable.push({
				file: format1Folder,
				problem: `The folder cannot be read (${(error as NodeJS.ErrnoException).code}).`,
			});
	}
	for (const name of names) {
		const id = name.replace(/\.json$/, "");
		if (id === name || !learnerId.safeParse(id).success) continue;
		const file = join(format1Folder, name);
		try {
			const progressFile = readProgressFile({ path: join(libraryFolder, file), name });
			if (progressFile.version === 1) content.files.set(id, progressFile);
			else
				content.unreadable.push({
					file,
					problem: "This file does not belong here. Open it with “Continue with a file…”.",
				});
		} catch (error) {
			if (!(error instanceof QuorateError)) throw error;
			content.unreadable.push({ file, problem: error.message });
		}
	}
	return content;
}

export function deleteFormat1File(libraryFolder: string, learner: string): void {
	removeSync(join(libraryFolder, format1Folder, `${learnerId.parse(learner)}.json`));
}
