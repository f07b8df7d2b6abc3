/** Reads the file of a Python program or of a script. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import type { Call } from "../call.ts";
import { isADirectory, noSuchFile } from "../directories.ts";
import { notFoundStatus, ShellError, shown, unsupported } from "../shell-error.ts";

export const sourceBytesMax = 131_072;
const notRunnableStatus = 126;

export interface ProgramFile {
	readonly path: string;
	readonly content: Uint8Array;
}

/** @throws ShellError */
export function* readProgram(call: Call, name: string): Task<ProgramFile> {
	const { word, failureStatus } = call.command;
	const subject = word === name ? shown(name) : `${word}: ${shown(name)}`;
	call.focus(name);
	const location = yield* call.directories.locate(name);
	if (location.kind === "directory")
		throw new ShellError("refused", `${subject}: ${isADirectory}`, failureStatus ?? notRunnableStatus);
	if (location.kind !== "file") {
		const reason = location.kind === "new" ? noSuchFile : location.reason;
		throw new ShellError("refused", `${subject}: ${reason}`, failureStatus ?? notFoundStatus);
	}
	const { path, file } = location;
	if (file.bytes > sourceBytesMax)
		unsupported(`${subject}: a program has at most 128KB; keep its data in a file of its own`);
	const program = { path, content: yield* call.system.read(path) };
	call.system.recordSource(program);
	return program;
}
