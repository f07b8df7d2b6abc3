/** The warnings about programs, for the command line. Import it on demand, because it loads a parser. */
import { dirname, join } from "node:path";
import type { Plan } from "../../shared/plan/plan.ts";
import type { SourceFiles } from "../../shared/program/attached-files.ts";
import { bundleProgram, type ProgramProblem } from "../../shared/program/bundle.ts";
import { findIn } from "../../shared/program/resolve-import.ts";
import { serviceNamesOf } from "../../shared/projection/program-nodes.ts";
import { type ProgramApi, readProgramApi } from "../../teaching/program-check/program-api.ts";
import { findWarnings, mainPathsOf } from "../../teaching/program-check/warnings.ts";
import { readApiDefinitions } from "./editor-support.ts";
import { readProgram } from "./program-files.ts";

export const readInstalledApi = (): ProgramApi => readProgramApi(readApiDefinitions());

/** @param folder is put before the paths of the warnings */
export function findProgramWarnings(
	files: SourceFiles,
	plan: Pick<Plan, "nodes" | "programs">,
	folder: string,
): readonly ProgramProblem[] {
	const { warnings } = findWarnings(files, {
		api: readInstalledApi(),
		mainPaths: mainPathsOf(plan.programs ?? []),
		services: serviceNamesOf(plan),
	});
	return warnings.map((warning) => ({ ...warning, path: join(folder, warning.path) }));
}

/**
 * @param nodes those of the lab that tests the file
 * @throws as `readProgram`
 */
export function findFileWarnings(
	path: string,
	root: string | undefined,
	nodes: Plan["nodes"],
): readonly ProgramProblem[] {
	const { entry, files } = readProgram(path, { root });
	const { program } = bundleProgram({ path: entry, source: files.get(entry) ?? "" }, findIn(files));
	return findProgramWarnings(files, { nodes, programs: program === undefined ? [] : [program] }, root ?? dirname(path));
}
