/** Checks the installed Python interpreter. Running a program is not enough, because it reads only a part of it. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { processImageName } from "../sandbox/process/process-engine.ts";
import { interpreterHash, pythonFileNames } from "../sandbox/python/python-engine.ts";

const advice = "Install Quorate again.";

/** @throws QuorateError `not-here` if a file in `folder` is missing or differs from the one that was built */
export async function checkPythonFiles(folder: string): Promise<void> {
	const hash = createHash("sha256");
	for (const name of [pythonFileNames.module, pythonFileNames.library, pythonFileNames.image, processImageName]) {
		const path = join(folder, name);
		if (!existsSync(path)) throw new QuorateError("not-here", `Python's file ${path} is missing.`, { advice });
		// The image of processes changes with their runtime, so it has no pinned hash.
		if (name !== processImageName) hash.update(await readFile(path));
	}
	if (hash.digest("hex") !== interpreterHash)
		throw new QuorateError("not-here", `Python's files in ${folder} are damaged.`, { advice });
}
