/** Asks Vitest which files the paths of a test command select, before anything is built. */
import { rootDirectory } from "./build-state.mjs";

/** Vitest projects that can run without out/. */
export const unbuiltProjects = ["pure", "web", "web-isolated"];

export interface TestSelection {
	readonly needsBuild: boolean;
	readonly unmatchedPaths: readonly string[];
}

/** Among the files of the tiers in `QUORATE_TIER`. */
export async function selectTests(paths: readonly string[]): Promise<TestSelection> {
	if (paths.length === 0) return { needsBuild: true, unmatchedPaths: [] };
	const { createVitest } = await import("vitest/node");
	const vitest = await createVitest("test", { root: rootDirectory, watch: false });
	try {
		const matches = await Promise.all(paths.map((path) => vitest.globTestSpecifications([path])));
		return {
			needsBuild: matches.flat().some(({ project }) => !unbuiltProjects.includes(project.name)),
			unmatchedPaths: paths.filter((_, index) => matches[index]?.length === 0),
		};
	} finally {
		await vitest.close();
	}
}
