/** The commands that change files: touch, cp, mv, rm. Each checks all its arguments before its first change. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { required } from "../../../../shared/errors.ts";
import { type Call, type UnixCommand, unlimited } from "../call.ts";
import {
	baseNameOf,
	childOf,
	isADirectory,
	type Location,
	markerName,
	noSuchFile,
	notADirectory,
} from "../directories.ts";
import { checkRemovable, namedTwice } from "./directories.ts";

const changesFiles = { argumentsMin: 1, argumentsMax: unlimited } as const;

export const touch: UnixCommand = {
	...changesFiles,
	word: "touch",
	usage: "FILE...",
	means: "Makes an empty file, or gives an existing file the present time.",
	*run(call) {
		const files = new Map<string, { readonly argument: string; readonly exists: boolean }>();
		for (const argument of call.args) {
			const { kind, path } = yield* call.locate(argument);
			if (kind === "new" && argument.endsWith("/")) call.refuseArgument(argument, noSuchFile);
			if (kind !== "directory") files.set(path, { argument, exists: kind === "file" });
		}
		// Only an existing file needs space, so a full disk refuses the line before it has created a file.
		const existingFirst = [...files].sort(([, a], [, b]) => Number(b.exists) - Number(a.exists));
		for (const [path, { argument, exists }] of existingFirst) {
			call.focus(argument);
			yield* call.system.write(path, exists ? yield* call.system.read(path) : new Uint8Array());
		}
		return "";
	},
};

interface Transfer {
	readonly argument: string;
	readonly from: string;
	readonly to: string;
}

/** The source and the target of each file of `cp` or `mv`. */
function* planTransfers(call: Call): Task<readonly Transfer[]> {
	const sources: { readonly argument: string; readonly from: string }[] = [];
	for (const argument of call.args.slice(0, -1)) {
		const { kind, path } = yield* call.locateExisting(argument);
		if (kind === "directory") call.refuseArgument(argument, "is a directory; only files are supported");
		sources.push({ argument, from: path });
	}
	const targetName = required(call.args.at(-1), "the last argument");
	const target = yield* call.locate(targetName);
	const needsDirectory = sources.length > 1 || targetName.endsWith("/");
	if (needsDirectory && target.kind !== "directory") call.refuseArgument(targetName, notADirectory);
	const transfers: Transfer[] = [];
	for (const { argument, from } of sources) {
		const location: Location =
			target.kind === "directory" ? yield* call.directories.locatePath(childOf(target.path, baseNameOf(from))) : target;
		if (location.kind === "unreachable") call.refuseArgument(targetName, location.reason);
		if (location.kind === "directory") call.refuseArgument(`/${location.path}`, isADirectory);
		if (location.path === from) call.refuseArgument(argument, "the source and the target are the same file");
		if (transfers.some(({ to }) => to === location.path))
			call.refuseArgument(argument, "two files would get the same name");
		transfers.push({ argument, from, to: location.path });
	}
	return transfers;
}

export const cp: UnixCommand = {
	...changesFiles,
	word: "cp",
	usage: "FILE TARGET",
	means: "Copies a file to another name, or into a directory.",
	argumentsMin: 2,
	*run(call) {
		// Otherwise a full disk could leave the line half done.
		if (call.args.length > 2) call.refuseWithUsage("can copy only one file at a time");
		for (const { argument, from, to } of yield* planTransfers(call)) {
			call.focus(argument);
			const content = yield* call.system.read(from);
			call.focus(to);
			yield* call.system.write(to, content);
		}
		return "";
	},
};

export const mv: UnixCommand = {
	...changesFiles,
	word: "mv",
	usage: "FILE... TARGET",
	means: "Renames a file, or moves files into a directory.",
	argumentsMin: 2,
	*run(call) {
		for (const transfer of yield* planTransfers(call)) {
			call.focus(transfer.argument);
			yield* call.system.rename(transfer);
		}
		return "";
	},
};

/** The files that an argument of `rm` stands for. A directory's marker comes after everything below it. */
function* planRemoval(call: Call, argument: string): Task<readonly string[]> {
	call.focus(argument);
	const location = yield* call.directories.locate(argument);
	if (location.kind === "file") return [location.path];
	if (location.kind !== "directory") {
		const isAbsent = location.kind === "new" || location.errno !== "EINVAL";
		if (isAbsent && call.has("f")) return [];
		call.refuseArgument(argument, location.kind === "new" ? noSuchFile : location.reason);
	}
	if (!call.has("r") && !call.has("R")) call.refuseArgument(argument, `${isADirectory}; rm -r removes it`);
	checkRemovable(call, argument, location.path);
	const paths = (yield* call.system.list(`${location.path}/`)).map(({ path }) => path);
	const rankOf = (path: string): number => 2 * path.split("/").length - Number(baseNameOf(path) === markerName);
	return paths.sort((a, b) => rankOf(b) - rankOf(a));
}

export const rm: UnixCommand = {
	...changesFiles,
	word: "rm",
	usage: "[-r] [-f] FILE...",
	means: "Removes files.",
	options: { r: "also directories and their contents", R: "the same as -r", f: "a missing file is no error" },
	*run(call) {
		const argumentByPath = new Map<string, string>();
		for (const argument of call.args) {
			const paths = yield* planRemoval(call, argument);
			if (!call.has("f") && paths.every((path) => argumentByPath.has(path))) call.refuseArgument(argument, namedTwice);
			for (const path of paths) argumentByPath.set(path, argument);
		}
		for (const [path, argument] of argumentByPath) {
			call.focus(argument);
			yield* call.system.remove([path]);
		}
		return "";
	},
};
