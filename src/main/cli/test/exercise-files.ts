/**
 * The files of a programming exercise: the starter files that `quorate exercise` writes, and the lab with the student's
 * program that `quorate test --exercise` runs. The exercise's lab has one program for the student; its other programs
 * are the judge.
 */

import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { compile } from "../../../engine/run/lab-text.ts";
import { prepareSearch, type SearchSetup } from "../../../engine/search/search-setup.ts";
import { registry } from "../../../os/registry.ts";
import { testSpec } from "../../../shared/batch/test-spec.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { CompiledLab } from "../../../shared/lab/compile.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { attachFiles, detachFiles, type SourceFiles } from "../../../shared/program/attached-files.ts";
import { languageOf } from "../../../shared/program/language.ts";
import { folderOf, isWasmPath } from "../../../shared/program/source-path.ts";
import type { SearchSpec } from "../../../shared/search/search-spec.ts";
import { encodeSource } from "../../../shared/text/python-encoding.ts";
import { renameProgram } from "../../../teaching/lesson/parsing/alternative-lab.ts";
import { makeFolderSync } from "../../files/durable-folder.ts";
import { editorSupportFiles } from "../../programs/editor-support.ts";
import { readProgram } from "../../programs/program-files.ts";
import { engineContext } from "../../run/engine-context.ts";
import type { Exercise } from "../../teaching/lesson-catalog/lesson-exercise.ts";

const isTypeScript = (path: string): boolean => /\.[cm]?ts$/.test(path);

function compileStarterLab({ lab, variant, parameters }: Exercise): CompiledLab {
	return compile(lab, registry, { variant: variant ?? undefined, parameters });
}

/** The paths of the source files that the student's program and the judge use. A file can be in both lists. */
function listSourcePaths(plan: Plan, studentEntry: string): { readonly student: string[]; readonly judge: string[] } {
	const student: string[] = [];
	const judge: string[] = [];
	for (const { entry, modules } of plan.programs ?? []) {
		const paths = modules.map(({ path }) => path);
		if (entry === studentEntry) student.push(...paths);
		else judge.push(...paths);
	}
	return { student, judge };
}

/** Reads the student's program and its imports, under the paths that they get in the lab. */
function readStudentFiles({ file }: Exercise, programPath: string): SourceFiles {
	const labFolder = folderOf(file);
	const { files } = readProgram(programPath, { as: file.slice(labFolder.length) });
	return new Map([...files].map(([path, source]) => [labFolder + path, source]));
}

/** The student's imported files that the lab does not have, or has with other content. */
function listChangedImports({ lab, file }: Exercise, studentFiles: SourceFiles): readonly string[] {
	const labFiles = detachFiles(lab.text).files;
	return [...studentFiles.keys()].filter((path) => path !== file && studentFiles.get(path) !== labFiles.get(path));
}

/** The exercise's lab, with a WebAssembly module on the nodes that run the student's file. */
function labWithModule(exercise: Exercise, programPath: string): Exercise["lab"] {
	const { lab, file } = exercise;
	const modulePath = file.replace(/\.\w+$/, ".wasm");
	const withFiles = renameProgram(lab.text, { from: file, to: modulePath });
	const moduleLab = { ...lab, text: attachFiles(withFiles, readProgram(programPath, { as: modulePath }).files) };
	const { programs = [] } = compileStarterLab({ ...exercise, lab: moduleLab }).plan;
	if (programs.some(({ entry }) => entry === modulePath) && programs.every(({ entry }) => entry !== file))
		return moduleLab;
	throw new QuorateError("usage", `The lab of this exercise cannot run a WebAssembly module in place of ${file}`, {
		advice: `Solve the exercise in the language of ${file}.`,
	});
}

function prepareTest(exercise: Exercise, lab: Exercise["lab"], overrides: Partial<SearchSpec>): SearchSetup {
	const { variant, parameters } = exercise;
	const { search } = compileStarterLab(exercise);
	const settings = Object.entries(parameters).map(([name, value]) => ({ name, value }));
	return prepareSearch(engineContext, lab, testSpec(search, { variant: variant ?? "", settings, ...overrides }));
}

/**
 * Prepares the test of the program at `programPath`, in place of the exercise's starter code.
 * @throws QuorateError `lab-not-found`, `lab-invalid`, or `usage` if an import would replace a file of the judge
 */
export function prepareExerciseTest(
	exercise: Exercise,
	programPath: string,
	overrides: Partial<SearchSpec>,
): SearchSetup {
	const { lab, file } = exercise;
	if (isWasmPath(programPath)) {
		const setup = prepareTest(exercise, labWithModule(exercise, programPath), overrides);
		const warning = `a hand-in holds only ${file}, so a WebAssembly module can be tested, but not handed in.`;
		return { ...setup, warnings: [...setup.warnings, warning] };
	}
	const studentFiles = readStudentFiles(exercise, programPath);
	const changedImports = listChangedImports(exercise, studentFiles);
	const { plan } = compileStarterLab(exercise);

	const conflict = listSourcePaths(plan, file).judge.find((path) => changedImports.includes(path));
	if (conflict !== undefined) {
		const message = `${programPath} imports ${conflict}, but the exercise's own nodes use another file with this name`;
		throw new QuorateError("usage", message, { advice: `Rename your ${conflict}.` });
	}

	const setup = prepareTest(exercise, { ...lab, text: attachFiles(lab.text, studentFiles) }, overrides);

	const isOtherLanguage = isTypeScript(programPath) && !isTypeScript(file);
	const canBeHandedIn = changedImports.length === 0 && !isOtherLanguage;
	if (canBeHandedIn) return setup;
	const warning = `a hand-in holds only ${file}, in that file's language. To hand this program in, put all your code into that file.`;
	return { ...setup, warnings: [...setup.warnings, warning] };
}

/** Whether a test with these overrides is the exercise's own, apart from other or more seeds. */
export function isCompleteTest(exercise: Exercise, { seeds, story = [], testEventsMax }: Partial<SearchSpec>): boolean {
	if (story.length > 0 || testEventsMax !== undefined) return false;
	return seeds === undefined || seeds >= testSpec(compileStarterLab(exercise).search).seeds;
}

/** The starter code with its imports, the task as a README, and the editor's support files. Omits the judge. */
export function starterFiles(exercise: Exercise): SourceFiles {
	const { lab, file, title, description } = exercise;
	const labFiles = detachFiles(lab.text).files;
	const { plan } = compileStarterLab(exercise);
	const files = new Map<string, string>();
	for (const path of listSourcePaths(plan, file).student) files.set(path, labFiles.get(path) ?? "");
	files.set("README.md", `# ${title}\n\n${description}\n`);
	for (const [path, text] of editorSupportFiles(languageOf(file))) files.set(path, text);
	return files;
}

/** @returns false if the file already exists @throws QuorateError `usage` */
function createFile(path: string, text: string): boolean {
	try {
		makeFolderSync(dirname(path), { isPrivate: false });
		writeFileSync(path, encodeSource(text, path), { flag: "wx" });
		return true;
	} catch (error) {
		const { code, syscall } = error as NodeJS.ErrnoException;
		// From `mkdir`, EEXIST means that a file is in the place of a folder.
		if (code === "EEXIST" && syscall === "open") return false;
		throw new QuorateError("usage", `${path} cannot be written (${code})`, {
			kept: "No file was replaced.",
			advice: "Select another folder.",
		});
	}
}

/**
 * Writes the files into `folder` without replacing any.
 * @returns the paths of those that already existed
 * @throws QuorateError `usage`
 */
export function writeNewFiles(folder: string, files: SourceFiles): readonly string[] {
	const existingPaths: string[] = [];
	for (const [path, text] of files) {
		if (!createFile(join(folder, path), text)) existingPaths.push(path);
	}
	return existingPaths;
}
