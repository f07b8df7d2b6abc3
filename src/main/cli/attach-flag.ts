/** `--attach FILE`, with which a line of a run, a sweep or a search can say `save FILE`. */
import { basename } from "node:path";
import type { LabText } from "../../engine/run/lab-text.ts";
import { attachmentIdOf } from "../../shared/command/attachment-clause.ts";
import { QuorateError } from "../../shared/errors.ts";
import { listAttachmentFiles, toAttachmentText } from "../../shared/lab/attachment-files.ts";
import { ScenarioAttachments } from "../../shared/lab/scenario-attachments.ts";
import { attachmentBytesMax, requireAttachmentSize, requireWithinLimits } from "../../shared/plan/attachments.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import { attachFiles, type SourceFiles } from "../../shared/program/attached-files.ts";
import { attachmentPathOf } from "../../shared/program/source-path.ts";
import { sha256Hex } from "../files/hash.ts";
import { joinLocalWords } from "../files/local-shell.ts";
import { statIfExists } from "../files/stat.ts";
import { readBytes } from "../files/text-file.ts";
import { collect } from "./run-flags.ts";

export interface AttachFlag {
	readonly attach: readonly string[];
}

export const attachOption = [
	"--attach <file>",
	'a file for "save FILE" in the Unix shell; repeatable',
	collect,
	[] as readonly string[],
] as const;

export const attachArguments = ({ attach }: AttachFlag): readonly string[] =>
	attach.flatMap((path) => ["--attach", path]);

function readAttachment(path: string): Uint8Array {
	const stat = statIfExists(path);
	if (stat === undefined) throw new QuorateError("usage", `File not found: ${path}`);
	if (!stat.isFile())
		throw new QuorateError(
			"usage",
			`--attach needs a file, but ${path} is ${stat.isDirectory() ? "a folder" : "not one"}`,
		);
	requireAttachmentSize(path, stat.size);
	return readBytes(path, { fileName: path, bytesMax: attachmentBytesMax });
}

/** The files as a lab carries them. @throws QuorateError `usage` */
export function readAttachFlag({ attach }: AttachFlag): SourceFiles {
	const files = new Map<string, string>();
	const givenPaths = new Map<string, string>();
	const attachments = new Map<string, Uint8Array>();
	for (const path of attach) {
		const bytes = readAttachment(path);
		const id = sha256Hex(bytes);
		const [key, text] = [attachmentPathOf(basename(path)), toAttachmentText(id, bytes)];
		if (files.has(key) && files.get(key) !== text)
			throw new QuorateError("usage", `${givenPaths.get(key)} and ${path} have the same name`, {
				advice: "A line chooses its file by name, so rename one of them.",
			});
		requireWithinLimits(attachments.set(id, bytes));
		files.set(key, text);
		givenPaths.set(key, path);
	}
	return files;
}

/** They replace the lab's own files of the same names. */
export const withAttachedFiles = (lab: LabText, files: SourceFiles): LabText =>
	files.size === 0 ? lab : { ...lab, text: attachFiles(lab.text, files) };

/** Warns of a `save` without its file, and of a file without its `save`. */
export function attachWarnings(
	files: SourceFiles,
	commands: readonly ScheduledCommand[],
	plan: Plan,
): readonly string[] {
	const attachments = new ScenarioAttachments(files, plan);
	const lacking = new Set(commands.flatMap(({ line }) => attachments.findLackingFile(line) ?? []));
	const ids = new Set(commands.map(({ line }) => attachmentIdOf(line)));
	const unused = [...listAttachmentFiles(files)].filter(([, { sha256 }]) => !ids.has(sha256));
	return [
		...[...lacking].map((name) => `a line saves ${name}, which needs ${joinLocalWords(["--attach", name])}`),
		...unused.map(([name]) => `${name} is attached, but no line says "save ${name}"`),
	];
}
