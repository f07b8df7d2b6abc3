/** The commands that make and remove files: touch, rm, chmod. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { type Call, type UnixCommand, unlimited } from "../call.ts";
import { isADirectory, noSuchFile } from "../directories.ts";
import { shown } from "../shell-error.ts";
import { findRemovalProblem } from "./directories.ts";
import { FileAccess } from "./file-access.ts";

export const touch: UnixCommand = {
	word: "touch",
	usage: "FILE...",
	means: "Makes an empty file, or gives an existing file the present time.",
	argumentsMin: 1,
	argumentsMax: unlimited,
	*run(call) {
		const files = yield* FileAccess.open(call);
		for (const argument of call.args) {
			const location = yield* files.find(argument);
			if (location?.kind === "file") yield* files.write(location.path, yield* files.read(location.file));
			if (location?.kind !== "new") continue;
			if (argument.endsWith("/")) call.complain(argument, noSuchFile);
			else yield* files.write(location.path, new Uint8Array());
		}
		return "";
	},
};

function* removeArgument(call: Call, files: FileAccess, argument: string): Task {
	const location = yield* files.locate(argument);
	if (location.kind === "file") return yield* files.remove([location.path]);
	if (location.kind !== "directory") {
		if (!call.has("f")) call.complain(argument, location.kind === "new" ? noSuchFile : location.reason);
		return;
	}
	if (!call.has("r") && !call.has("R")) return call.complain(argument, `${isADirectory}; rm -r removes it`);
	const problem = findRemovalProblem(argument, location.path);
	if (problem === null) yield* files.removeTree(location.path);
	else call.complain(argument, problem);
}

export const rm: UnixCommand = {
	word: "rm",
	usage: "[-r] [-f] FILE...",
	means: "Removes files.",
	options: { r: "also directories and their contents", R: "the same as -r", f: "a missing file is no error" },
	argumentsMax: unlimited,
	*run(call) {
		if (call.args.length === 0 && !call.has("f")) call.refuseWithUsage("an argument is missing");
		const files = yield* FileAccess.open(call);
		for (const argument of call.args) yield* removeArgument(call, files, argument);
		yield* files.finishRemovals();
		return "";
	},
};

export const chmod: UnixCommand = {
	word: "chmod",
	usage: "+x FILE...",
	means: "Changes nothing, because every script can run here without it.",
	options: "raw",
	argumentsMin: 2,
	argumentsMax: unlimited,
	check(call) {
		const [mode = "", ...names] = call.args;
		const other = /^([ugoa]*\+x|0?7[0-7]{2})$/.test(mode) ? names.find((name) => name.startsWith("-")) : mode;
		if (other !== undefined) call.unsupported(`${shown(other)} is not supported; files have no permissions here`);
	},
	*run(call) {
		const files = yield* FileAccess.open(call);
		for (const argument of call.args.slice(1)) yield* files.findExisting(argument);
		return "";
	},
};
