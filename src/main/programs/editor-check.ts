/** Checks the text of the lab editor with its programs, which are partly on disk and partly unsaved. */

import type { CallReply, CallRequest } from "../../contract/calls.ts";
import { labProblemsMax, type ProgramFile } from "../../contract/editor-calls.ts";
import { checkLab } from "../../lab-editor/advice/check-lab.ts";
import type { LabProblem } from "../../lab-editor/model.ts";
import type { ProblemContent } from "../../shared/lab/problem-cause.ts";
import { findProgramEntries } from "../../shared/lab/program-references.ts";
import type { ServiceInfo } from "../../shared/lab/services.ts";
import { attachFiles } from "../../shared/program/attached-files.ts";
import { measuresOf } from "../../shared/program/measures.ts";
import { mapFileModules, toReference } from "../../shared/program/module-references.ts";
import type { FindSource } from "../../shared/program/resolve-import.ts";
import { isPackedPath, normaliseSource } from "../../shared/program/source-path.ts";
import { parseWasmText } from "../../shared/program/wasm-text.ts";
import { sha256Hex } from "../files/hash.ts";
import { collectProgramFiles, findOnDisk } from "./program-files.ts";

const textCharsMax = 4_000;

export type EditorCheck = Omit<CallRequest<"editor.check">, "place"> & {
	/** Of the lab's file, if it has one on this computer. */
	readonly folder?: string | undefined;
};

/** Independent of the encoding and the line ends, and of how a module is packed. */
export const sourceVersion = ({ path, text }: Pick<ProgramFile, "path" | "text">): string =>
	isPackedPath(path) ? parseWasmText(text).sha256 : sha256Hex(normaliseSource(text));

const isMissingFile = ({ cause }: LabProblem): boolean =>
	cause?.code === "program-not-found" || cause?.code === "import-not-found";

/** The compiler takes a refused file for a missing one. */
function withRefusals(problems: readonly LabProblem[], refusals: readonly ProblemContent[]): readonly LabProblem[] {
	if (refusals.length === 0) return problems;
	const { from = 0, to = 0, line = 1, column = 1, variant = "" } = problems.find(isMissingFile) ?? {};
	return [
		...refusals.map((refusal): LabProblem => ({ ...refusal, severity: "error", from, to, line, column, variant })),
		...problems.filter((problem) => !isMissingFile(problem)),
	];
}

/** Every text of a problem can quote the lab, so none has a bounded length. */
function truncateTexts<Fields extends object>(fields: Fields): Fields {
	const entries = Object.entries(fields).map(([key, value]) => [
		key,
		typeof value === "string" ? value.slice(0, textCharsMax) : value,
	]);
	return Object.fromEntries(entries);
}

/** Limits the problems to what the contract carries. */
export function checkEditedLab(
	{ text, files: unsaved = [], folder }: EditorCheck,
	services: Iterable<ServiceInfo>,
): CallReply<"editor.check"> {
	const findSaved: FindSource = folder === undefined ? () => undefined : findOnDisk(folder);
	const find: FindSource = (path, programFolder) =>
		unsaved.find((file) => file.path === path)?.text ?? findSaved(path, programFolder);
	const { files, refusals } = collectProgramFiles(text, find);
	const labText = attachFiles(text, mapFileModules(files, toReference));
	const { problems: found, plan } = checkLab({ text: labText, services });
	const problems = withRefusals(found, refusals)
		.slice(0, labProblemsMax)
		.map((problem) => ({
			...truncateTexts(problem),
			cause: problem.cause && truncateTexts(problem.cause),
			variant: problem.variant.slice(0, 1_024),
		}));
	const entries = findProgramEntries(text);
	if (entries.length + unsaved.length + files.size === 0) return { problems };
	const saved = [...new Set([...files.keys(), ...unsaved.map(({ path }) => path)])].flatMap((path) => {
		const source = findSaved(path, "");
		if (typeof source !== "string") return [];
		const file = { path, text: isPackedPath(path) ? source : normaliseSource(source) };
		return [{ ...file, version: sourceVersion(file) }];
	});
	const missing = entries.filter((entry) => find(entry, "") === undefined);
	const measures = plan && { measures: [...measuresOf(plan.programs)] };
	return { problems, programs: { used: [...files.keys()], missing, saved, ...measures } };
}
