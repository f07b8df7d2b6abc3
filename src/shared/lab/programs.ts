/** Compiles the programs that a lab's nodes run, and reports their problems at the lab's references to them. Pure. */
import type { NodePlan } from "../plan/plan.ts";
import type { SourceFiles } from "../program/attached-files.ts";
import { bundleProgram, findExceededLimit, formatProgramProblem } from "../program/bundle.ts";
import { assignMeasures } from "../program/measures.ts";
import { type Program, type ProgramConfig, programService } from "../program/program.ts";
import { findIn } from "../program/resolve-import.ts";
import { sandboxVersionOf } from "../program/sandbox-version.ts";
import { programLimits } from "../program/source-path.ts";
import type { ProblemCause } from "./problem-cause.ts";
import type { Path } from "./problems.ts";
import { parseProgramReference, unusableProgram } from "./program-references.ts";
import type { FileSource } from "./source.ts";

/** The plan has a copy of a shared module for each program that imports it. */
const codeCharsMax = 16 * programLimits.chars;

export class LabPrograms {
	readonly #source: FileSource;
	readonly #files: SourceFiles;
	/** Undefined for a program with problems. */
	readonly #programs = new Map<string, Program | undefined>();
	#codeChars = 0;

	constructor(source: FileSource, files: SourceFiles) {
		this.#source = source;
		this.#files = files;
	}

	/**
	 * @param path of the reference in the lab
	 * @returns the program's entry, or undefined if the reference is invalid
	 */
	add(written: string, path: Path): string | undefined {
		const reference = parseProgramReference(written);
		if ("problem" in reference) {
			this.#source.report(path, reference.problem);
			return undefined;
		}
		if (!this.#programs.has(reference.entry)) this.#programs.set(reference.entry, this.#compile(reference.entry, path));
		return reference.entry;
	}

	/**
	 * Sorted by entry.
	 * @param taken the names of the lab's services
	 */
	list(nodes: readonly NodePlan[], taken: readonly string[]): readonly Program[] {
		const programs = [...this.#programs.values()]
			.flatMap((program) => program ?? [])
			.sort((a, b) => (a.entry < b.entry ? -1 : 1));
		const configs = nodes
			.flatMap(({ services }) => services.filter(({ service }) => service === programService))
			.map(({ config }) => config as unknown as ProgramConfig);
		return assignMeasures(programs, { files: this.#files, configs, taken });
	}

	#compile(entry: string, path: Path): Program | undefined {
		const find = findIn(this.#files);
		const source = find(entry, "");
		const exceededLimit = findExceededLimit(this.#files);
		if (exceededLimit !== undefined) {
			this.#source.report(path, exceededLimit);
			return undefined;
		}
		if (typeof source !== "string") {
			const { message, cause } = unusableProgram(entry, source);
			this.#source.report(path, message, cause);
			return undefined;
		}
		const { program, problems } = bundleProgram({ path: entry, source }, find);
		const range = this.#source.locate(path);
		for (const problem of problems) {
			const cause: ProblemCause | undefined = problem.isMissing ? { code: "import-not-found" } : undefined;
			this.#source.problems.addInProgram(range, formatProgramProblem(problem), cause);
		}
		this.#codeChars += (program?.modules ?? []).reduce((sum, { code }) => sum + code.length, 0);
		if (this.#codeChars > codeCharsMax)
			this.#source.report(path, "the lab has too many programs that import the same large files");
		return program && { ...program, sandboxVersion: sandboxVersionOf(entry) };
	}
}
