/** Selects the test files of a run. A file's suffix puts it in one of the tiers fast, gate and slow. */
import { type TestFile, tierOf } from "./test-files.ts";
import { runsUnderWine } from "./wine.ts";

function isInTier(file: TestFile, tier: string): boolean {
	// Any other file would run exactly as in a full run.
	if (tier === "deep") return file.loads.has("test/support/depth.ts");
	if (tier === "wine") return runsUnderWine(file);
	return tierOf(file.path) === tier;
}

/** @returns the paths of the files that are in any of the tiers */
export function selectFiles(files: readonly TestFile[], tiers: readonly string[]): readonly string[] {
	return files.filter((file) => tiers.some((tier) => isInTier(file, tier))).map(({ path }) => path);
}
