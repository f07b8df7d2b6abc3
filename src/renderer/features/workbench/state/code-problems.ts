/**
 * The problems that the editor marks: those of the compiler, and the errors that stopped a node in the run shown. Pure.
 */
import { toEditorText } from "../../../../shared/lab-editor/code-mirror-text.ts";
import type { SourceFiles } from "../../../../shared/program/attached-files.ts";
import { findProblems } from "../../../../shared/program/bundle.ts";
import type { Program } from "../../../../shared/program/program.ts";
import { strings } from "../../../strings.ts";
import type { NodeError } from "./workbench-run.ts";

export interface CodeProblem {
	readonly kind: "compile" | "run";
	readonly path: string;
	/** From 1; null if no line is at fault. */
	readonly line: number | null;
	/** Offsets into the text with line feeds only. */
	readonly from: number;
	readonly to: number;
	readonly message: string;
}

/**
 * @param lab.files all files, against which imports are resolved
 * @param lab.programs as last compiled, which tells the entry that a file belongs to
 */
export function compileProblems(
	texts: SourceFiles,
	lab: { readonly files: SourceFiles; readonly programs: readonly Program[] },
): readonly CodeProblem[] {
	return [...texts].flatMap(([path, source]) => {
		const entry = lab.programs.find(({ modules }) => modules.some((module) => module.path === path))?.entry ?? path;
		return findProblems({ path, source, files: lab.files, entry }).map(
			({ line, from, to, message }): CodeProblem => ({ kind: "compile", path, line, from, to, message }),
		);
	});
}

/** The index that a line has after an edit; null if the edit may have changed it. */
function indexAfterEdit(index: number, before: readonly string[], after: readonly string[]): number | null {
	const candidates = [index, index + after.length - before.length];
	return candidates.find((candidate) => after[candidate] !== undefined && after[candidate] === before[index]) ?? null;
}

/**
 * An error stays at its line until the line is edited.
 * @param texts the editable files as they were run, and as they are
 */
export function runProblems(
	errors: readonly NodeError[],
	texts: { readonly run: SourceFiles; readonly current: SourceFiles },
): readonly CodeProblem[] {
	return errors.flatMap((error): CodeProblem[] => {
		const { path, line } = error;
		const problem = { kind: "run", path, message: strings.workbench.nodeError(error) } as const;
		const [before, after] = [texts.run.get(path), texts.current.get(path)].map((text) =>
			text === undefined ? undefined : toEditorText(text).split("\n"),
		);
		if (line === null || before === undefined || after === undefined) return [{ ...problem, line, from: 0, to: 0 }];
		const index = indexAfterEdit(line - 1, before, after);
		if (index === null) return [];
		const start = after.slice(0, index).reduce((offset, text) => offset + text.length + 1, 0);
		const text = after[index] ?? "";
		return [
			{ ...problem, line: index + 1, from: start + text.length - text.trimStart().length, to: start + text.length },
		];
	});
}
