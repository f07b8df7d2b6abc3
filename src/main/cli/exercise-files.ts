/** Moves code between an exercise and the user's folder: the starter files out, and the user's program in. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { registry } from "../../os/registry.ts";
import { testSpec } from "../../shared/batch/test-spec.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { CompiledLab } from "../../shared/lab/compile.ts";
import { attachFiles, detachFiles, type SourceFiles } from "../../shared/program/attached-files.ts";
import type { Program } from "../../shared/program/program.ts";
import { folderOf } from "../../shared/program/source-path.ts";
import type { SearchSpec } from "../../shared/search/search-spec.ts";
import { prepareSearch, type SearchSetup } from "../batch/search-setup.ts";
import { editorSupportFiles } from "../run/editor-support.ts";
import { compile } from "../run/lab-catalog.ts";
import type { Exercise } from "../run/lesson-exercise.ts";
import { readProgram } from "../run/program-files.ts";

const compileStarter = ({ lab, variant, parameters }: Exercise): CompiledLab =>
	compile(lab, registry, { variant: variant ?? undefined, parameters });
const pathsOf = (programs: readonly Program[]): readonly string[] =>
	programs.flatMap(({ modules }) => modules.map(({ path }) => path));

/** @throws QuorateError `lab-not-found`, `lab-invalid`, `usage` */
export function prepareExerciseTest(exercise: Exercise, path: string, overrides: Partial<SearchSpec>): SearchSetup {
	const { lab, file, variant, parameters } = exercise;
	const folder = folderOf(file);
	const files = new Map(
		[...readProgram(path, { as: file.slice(folder.length) }).files].map(([name, source]) => [folder + name, source]),
	);
	const { plan, search } = compileStarter(exercise);
	const original = detachFiles(lab.text).files;
	const judgePaths = pathsOf((plan.programs ?? []).filter(({ entry }) => entry !== file));
	const taken = judgePaths.find((name) => name !== file && files.has(name) && files.get(name) !== original.get(name));
	if (taken !== undefined)
		throw new QuorateError(
			"usage",
			`${path} imports ${taken}, but the exercise's own nodes use another file with this name`,
			{
				advice: `Rename your ${taken}.`,
			},
		);
	const settings = Object.entries(parameters).map(([name, value]) => ({ name, value }));
	const setup = prepareSearch(
		{ ...lab, text: attachFiles(lab.text, files) },
		testSpec(search, { variant: variant ?? "", settings, ...overrides }),
	);
	const needsTypeScript = /\.[cm]?ts$/.test(path) && !/\.[cm]?ts$/.test(file);
	if (!needsTypeScript && [...files].every(([name, source]) => name === file || original.get(name) === source))
		return setup;
	const warning = `a hand-in holds only ${file}, in that file's language. To hand this program in, put all your code into that file.`;
	return { ...setup, warnings: [...setup.warnings, warning] };
}

/**
 * The starter code with its imports, the task, and what an editor needs for completion. The judge's files are left out.
 */
export function starterFiles(exercise: Exercise): SourceFiles {
	const { lab, file, title, description } = exercise;
	const { files } = detachFiles(lab.text);
	const paths = pathsOf((compileStarter(exercise).plan.programs ?? []).filter(({ entry }) => entry === file));
	return new Map([
		...paths.map((path) => [path, files.get(path) ?? ""] as const),
		["README.md", `# ${title}\n\n${description}\n`],
		...editorSupportFiles(),
	]);
}

/** @returns the paths of the files that existed, and were kept @throws QuorateError `usage` */
export function writeNewFiles(folder: string, files: SourceFiles): readonly string[] {
	const kept: string[] = [];
	for (const [name, text] of files) {
		const path = join(folder, name);
		try {
			mkdirSync(dirname(path), { recursive: true });
			writeFileSync(path, text, { flag: "wx" });
		} catch (error) {
			const { code, syscall } = error as NodeJS.ErrnoException;
			if (code !== "EEXIST" || syscall !== "open")
				throw new QuorateError("usage", `${path} cannot be written (${code})`, {
					kept: "No file was replaced.",
					advice: "Select another folder.",
				});
			kept.push(name);
		}
	}
	return kept;
}
