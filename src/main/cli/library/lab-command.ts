/** `quorate lab new` and `quorate lab check`. */

import { existsSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { LabText } from "../../../engine/run/lab-text.ts";
import { checkLab } from "../../../lab-editor/advice/check-lab.ts";
import type { LabProblem } from "../../../lab-editor/model.ts";
import { labTemplates, newLabText } from "../../../lab-editor/palette/templates.ts";
import { registry } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { labFormatPage } from "../../../shared/lab/problems.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { attachFiles, detachFiles } from "../../../shared/program/attached-files.ts";
import { languageOf } from "../../../shared/program/language.ts";
import { diskPathOf, isPythonPath, isScriptPath } from "../../../shared/program/source-path.ts";
import { guideFile } from "../../../shared/session/session.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { labFile, readLab, resolveLabName } from "../../catalog/lab-catalog.ts";
import { makeFolderSync } from "../../files/durable-folder.ts";
import { labIdFor } from "../../lab-service/editor/lab-files.ts";
import { editorSupportFiles } from "../../programs/editor-support.ts";
import { programFileBytes } from "../../programs/wasm-files.ts";
import { citeManual } from "../errors.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { printable } from "../format.ts";
import { type LibraryFlag, libraryOf } from "../library-flag.ts";
import { ownCommand } from "../own-command.ts";
import type { Terminal } from "../terminal.ts";

export const defaultTemplate = "web-service";

export interface NewLabFlags extends LibraryFlag {
	readonly template?: string;
	readonly from?: string;
}

export interface CheckLabFlags extends LibraryFlag {
	readonly json?: boolean;
}

/**
 * A bare name means a folder in the current one if that has a lab, because `quorate lab new my-lab` creates such a
 * folder.
 */
function findLab(name: string, flags: LibraryFlag): LabText {
	const isLocalFolder = name === basename(name) && existsSync(join(name, labFile));
	return readLab(isLocalFolder ? `./${name}` : resolveLabName(name, libraryOf(flags)));
}

function findTemplate(name: string): Omit<LabText, "fileName"> {
	const template = labTemplates.find(({ id }) => id === name);
	if (template !== undefined) return { text: attachFiles(template.text, template.files), guide: "" };
	const ids = labTemplates.map(({ id }) => id);
	throw new QuorateError("usage", `Template not found: "${name}"${suggestionHint(name, ids)}`, {
		advice: `The templates are ${ids.join(", ")}.`,
	});
}

function createFiles(files: readonly (readonly [path: string, content: string | Uint8Array])[]): void {
	for (const [path] of files) {
		if (existsSync(path))
			throw new QuorateError("usage", `${path} already exists`, {
				kept: "It was not changed.",
				advice: "Use another folder.",
			});
	}
	for (const [path, content] of files) {
		try {
			makeFolderSync(dirname(path), { isPrivate: false });
			writeFileSync(path, content, { flag: "wx" });
		} catch (error) {
			const isFile = existsSync(dirname(path)) && statSync(dirname(path)).isFile();
			const reason = isFile ? `${dirname(path)} is a file` : (error as Error).message;
			throw new QuorateError("usage", `${path} cannot be written: ${reason}`, {
				advice: "Use another folder.",
				cause: error,
			});
		}
	}
}

export function newLabCommand(folder: string, flags: NewLabFlags, terminal: Terminal): ExitCode {
	const { text: labText, guide } =
		flags.from === undefined ? findTemplate(flags.template ?? defaultTemplate) : findLab(flags.from, flags);
	const { text, files } = detachFiles(labText);
	const path = join(folder, labFile);
	const lab = newLabText(text, { id: labIdFor(basename(resolve(folder))) });
	const sources = [...files.keys()].filter((name) => isScriptPath(name) || isPythonPath(name));
	const support = [...new Set(sources.map(languageOf))]
		.flatMap((language) => [...editorSupportFiles(language)])
		.filter(([name]) => !files.has(name) && !existsSync(join(folder, name)));
	const contents = new Map<string, string | Uint8Array>([
		[labFile, lab],
		...(guide === "" ? [] : [[guideFile, guide] as const]),
		...[...files].map(([name, source]) => [diskPathOf(name), programFileBytes({ path: name, text: source })] as const),
		...support,
	]);
	createFiles([...contents].map(([name, content]) => [join(folder, name), content]));
	terminal.line(
		`Created ${path}${files.size === 0 ? "" : `, and beside it ${[...files.keys()].map(diskPathOf).join(", ")}`}`,
	);
	terminal.line(`  To check it: ${ownCommand(["lab", "check", path])}`);
	terminal.line(`  To run it:   ${ownCommand(["run", path])}`);
	return exitCodes.ok;
}

/** `file` is set for a problem in a program. */
type FileProblem = Omit<LabProblem, "from" | "to"> & { readonly file?: string };

async function checkPrograms({ text, fileName }: LabText, plan: Plan | undefined): Promise<readonly FileProblem[]> {
	if (plan?.programs === undefined) return [];
	const { findProgramWarnings } = await import("../../programs/program-warnings.ts");
	return findProgramWarnings(detachFiles(text).files, plan, dirname(fileName)).map(
		({ path, line, column, message }) => ({
			severity: "warning",
			file: path,
			line,
			column,
			variant: "",
			message: printable(message),
		}),
	);
}

function formatProblem(
	{ severity, file, line, column, message, variant, cause }: FileProblem,
	fileName: string,
): string {
	const scope = variant === "" ? "" : `in the variant ${variant}: `;
	const code = severity === "warning" && cause !== undefined ? ` [${cause.code}]` : "";
	return `${file ?? fileName}:${line}:${column}: ${severity}: ${scope}${message}${code}`;
}

/** Warnings do not change the exit code, because the lab runs. */
export async function checkLabCommand(name: string, flags: CheckLabFlags, terminal: Terminal): Promise<ExitCode> {
	const lab = findLab(name, flags);
	const { text, fileName } = lab;
	const { problems: labProblems, plan } = checkLab({ text, services: registry.values() });
	const problems: readonly FileProblem[] = [...labProblems, ...(await checkPrograms(lab, plan))];
	const errorCount = problems.filter(({ severity }) => severity === "error").length;
	if (flags.json === true) {
		const listed = problems.map(({ severity, file, line, column, variant, message, cause }) => ({
			severity,
			code: cause?.code,
			file,
			line,
			column,
			variant,
			message,
		}));
		terminal.line(JSON.stringify({ file: fileName, ok: errorCount === 0, problems: listed }));
	} else {
		for (const problem of problems) terminal.line(formatProblem(problem, fileName));
		terminal.line(
			`${fileName}: ${pluraliseUngrouped(errorCount, "error")}, ${pluraliseUngrouped(problems.length - errorCount, "warning")}`,
		);
		if (errorCount > 0) terminal.note(citeManual(labFormatPage));
	}
	return errorCount === 0 ? exitCodes.ok : exitCodes.usage;
}
