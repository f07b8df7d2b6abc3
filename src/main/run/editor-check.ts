/** Checks the text of the lab editor with its programs, which are partly on disk and partly unsaved. */

import type { CallReply, CallRequest } from "../../shared/contract/calls.ts";
import { labProblemsMax } from "../../shared/contract/editor-calls.ts";
import { findProgramEntries } from "../../shared/lab/program-references.ts";
import type { ServiceInfo } from "../../shared/lab/services.ts";
import { checkLab } from "../../shared/lab-editor/check-lab.ts";
import type { LabProblem } from "../../shared/lab-editor/model.ts";
import { attachFiles } from "../../shared/program/attached-files.ts";
import type { FindSource } from "../../shared/program/resolve-import.ts";
import { normaliseSource } from "../../shared/program/source-path.ts";
import { sha256Hex } from "../files/hash.ts";
import { collectProgramFiles, findOnDisk } from "./program-files.ts";

const messageCharsMax = 4_000;

export type EditorCheck = Omit<CallRequest<"editor.check">, "place"> & {
	/** Of the lab's file, if it has one on this computer. */
	readonly folder?: string | undefined;
};

/** Independent of the encoding and the line ends. */
export const sourceVersion = (source: string): string => sha256Hex(normaliseSource(source));

/** The compiler takes a refused file for a missing one. */
function withRefusals(problems: readonly LabProblem[], refusals: readonly string[]): readonly LabProblem[] {
	if (refusals.length === 0) return problems;
	const isMissingFile = ({ message }: LabProblem): boolean => message.includes("file not found");
	const position = problems.find(isMissingFile) ?? {
		severity: "error",
		from: 0,
		to: 0,
		line: 1,
		column: 1,
		variant: "",
	};
	return [
		...refusals.map((message) => ({ ...position, message })),
		...problems.filter((problem) => !isMissingFile(problem)),
	];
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
	const problems = withRefusals(checkLab({ text: attachFiles(text, files), services }).problems, refusals)
		.slice(0, labProblemsMax)
		.map((problem) => ({
			...problem,
			message: problem.message.slice(0, messageCharsMax),
			variant: problem.variant.slice(0, 1_024),
		}));
	const entries = findProgramEntries(text);
	if (entries.length + unsaved.length === 0) return { problems };
	const saved = [...new Set([...files.keys(), ...unsaved.map(({ path }) => path)])].flatMap((path) => {
		const source = findSaved(path, "");
		return typeof source === "string" ? [{ path, text: normaliseSource(source), version: sourceVersion(source) }] : [];
	});
	const missing = entries.filter((entry) => find(entry, "") === undefined);
	return { problems, programs: { used: [...files.keys()], missing, saved } };
}
