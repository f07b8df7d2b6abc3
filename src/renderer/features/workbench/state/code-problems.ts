/**
 * The problems that the editor marks: those of the compiler, the errors and the waiting handler of the run shown, and
 * warnings about likely mistakes. Pure.
 */

import { toEditorText } from "../../../../lab-editor/text/code-mirror-text.ts";
import { messageWithCallers, type WaitNote } from "../../../../shared/check/wait-note.ts";
import type { SourceFiles } from "../../../../shared/program/attached-files.ts";
import { findProblems, type ProgramProblem } from "../../../../shared/program/bundle.ts";
import type { Program } from "../../../../shared/program/program.ts";
import type { ProgramApi } from "../../../../teaching/program-check/program-api.ts";
import { findPythonSyntaxErrors } from "../../../../teaching/program-check/python-syntax.ts";
import { findWarnings, mainPathsOf } from "../../../../teaching/program-check/warnings.ts";
import { strings } from "../../../strings.ts";
import type { NodeError } from "./workbench-run.ts";

export interface CodeProblem {
	readonly kind: "compile" | "run" | "warning";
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
		return [
			...findProblems({ path, source, files: lab.files, entry }),
			...findPythonSyntaxErrors({ path, source }),
		].map(({ line, from, to, message }): CodeProblem => ({ kind: "compile", path, line, from, to, message }));
	});
}

export interface CodeWarnings {
	readonly warnings: readonly CodeProblem[];
	/** The first statement that could not be checked. */
	readonly unchecked: ProgramProblem | undefined;
}

/** Only for the editable files, which must compile. @param lab as for `compileProblems` */
export function codeWarnings(
	texts: SourceFiles,
	lab: Parameters<typeof compileProblems>[1] & { readonly services: readonly string[] },
	api: ProgramApi,
): CodeWarnings {
	const { warnings, unchecked } = findWarnings(lab.files, {
		api,
		mainPaths: mainPathsOf(lab.programs),
		services: lab.services,
	});
	const isEditable = ({ path }: ProgramProblem): boolean => texts.has(path);
	return {
		warnings: warnings.filter(isEditable).map((warning) => ({ ...warning, kind: "warning" })),
		unchecked: unchecked.find(isEditable),
	};
}

export interface CodeChecks {
	/** Null for Python, and until the warnings are known. */
	readonly review: CodeWarnings | null;
	/** The code in the editor has run without an error. */
	readonly hasRun: boolean;
	readonly isTested: boolean;
}

/** For code without a known problem. The editor's parsers accept some invalid code, so only a run proves the syntax. */
export function allClearText({ review, hasRun, isTested }: CodeChecks): string {
	const labels = strings.workbench;
	const unchecked = review?.unchecked;
	if (!hasRun) return unchecked === undefined ? labels.unchecked : labels.unreadable(unchecked.path, unchecked.line);
	if (review === null) return labels.noRunErrors;
	if (unchecked !== undefined) return labels.partlyChecked(unchecked.path, unchecked.line);
	return isTested ? labels.noWarnings : labels.untested;
}

/** The problems to show one after the other. A warning joins an error at its line, which it probably explains. */
export function problemPages(
	errors: readonly CodeProblem[],
	warnings: readonly CodeProblem[],
): readonly (readonly CodeProblem[])[] {
	const pages = errors.map((error) => [
		error,
		...warnings.filter(({ path, line }) => path === error.path && line === error.line),
	]);
	return [
		...pages,
		...warnings.filter((warning) => !pages.some((page) => page.includes(warning))).map((warning) => [warning]),
	];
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
	{ errors, waits }: { readonly errors: readonly NodeError[]; readonly waits: readonly WaitNote[] },
	texts: { readonly run: SourceFiles; readonly current: SourceFiles },
): readonly CodeProblem[] {
	const linesOf = (path: string): readonly (readonly string[] | undefined)[] =>
		[texts.run.get(path), texts.current.get(path)].map((text) =>
			text === undefined ? undefined : toEditorText(text).split("\n"),
		);
	const moveCaller = ({ path, line }: WaitNote["callers"][number]): WaitNote["callers"] => {
		const [before, after] = linesOf(path);
		const index = before === undefined || after === undefined ? line - 1 : indexAfterEdit(line - 1, before, after);
		return index === null ? [] : [{ path, line: index + 1 }];
	};
	const findings = [
		...errors.map((error) => ({ ...error, message: strings.workbench.nodeError(error) })),
		...waits
			.filter(({ kind }) => kind !== "other")
			.map((note) => ({
				...note,
				message: messageWithCallers({ ...note, callers: note.callers.flatMap(moveCaller) }),
			})),
	];
	return findings.flatMap(({ path, line, message }): CodeProblem[] => {
		const problem = { kind: "run", path, message } as const;
		const [before, after] = linesOf(path);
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
