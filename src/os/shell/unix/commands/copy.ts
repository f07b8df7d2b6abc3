/**
 * cp and mv. The file system has no directories, so both handle a directory file by file. An interrupted `mv` leaves each
 * file in one of the two places. Pure.
 */
import type { Task } from "../../../../core/node-api.ts";
import { required } from "../../../../shared/errors.ts";
import { formatThousands } from "../../../../shared/units.ts";
import { type Call, type UnixCommand, unlimited } from "../call.ts";
import { baseNameOf, childOf, isADirectory, notADirectory, parentOf } from "../directories.ts";
import { shown } from "../shell-error.ts";
import { findRemovalProblem, notEmpty } from "./directories.ts";
import { type Descendant, type Existing, FileAccess, type Reachable } from "./file-access.ts";

/** Below all directories of one command. */
const descendantsMax = 1_000;

const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(childOf(directory, ""));

/** One source, and the place that it gets. */
interface Transfer {
	readonly argument: string;
	readonly source: Existing;
	readonly target: Reachable;
}

class Transfers {
	readonly #call: Call;
	readonly #files: FileAccess;
	readonly #isMoving: boolean;
	/** The source of each file that an earlier argument has become. */
	readonly #origins = new Map<string, string>();
	#descendantCount = 0;

	constructor(call: Call, files: FileAccess, kind: "copy" | "move") {
		this.#call = call;
		this.#files = files;
		this.#isMoving = kind === "move";
	}

	*run(): Task {
		const call = this.#call;
		const sources = call.args.slice(0, -1);
		const lastName = required(call.args.at(-1), "the last argument");
		const last = yield* this.#files.find(lastName);
		if (last === null) return;
		if (sources.length > 1 && last.kind !== "directory") call.refuseArgument(lastName, notADirectory);
		for (const argument of sources) {
			const source = yield* this.#files.findExisting(argument);
			if (source === null) continue;
			if (source.kind === "file" && last.kind === "new" && lastName.endsWith("/"))
				call.refuseArgument(lastName, notADirectory);
			const target = last.kind === "directory" ? yield* this.#placeIn(last.path, argument) : last;
			const problem = yield* this.#findProblem({ argument, source, target });
			if (problem === null) yield* this.#transfer({ argument, source, target });
			else call.complain(argument, problem);
		}
	}

	/** `cp -r docs/. old` copies the contents. */
	*#placeIn(directory: string, argument: string): Task<Reachable> {
		const name = baseNameOf(argument.replace(/(?<!\/)\/+$/, ""));
		if (["", ".", ".."].includes(name)) return { kind: "directory", path: directory };
		return yield* this.#locateChild(argument, childOf(directory, name));
	}

	/** For a path whose directory exists. */
	*#locateChild(argument: string, path: string): Task<Reachable> {
		this.#files.checkPath(argument, path);
		const location = yield* this.#files.directories.locatePath(path);
		return location.kind === "unreachable" ? this.#call.refuseArgument(argument, location.reason) : location;
	}

	*#findProblem({ argument, source, target }: Transfer): Task<string | null> {
		const call = this.#call;
		const targetName = `/${shown(target.path)}`;
		if (source.kind === "directory" && !this.#isMoving && !call.has("r") && !call.has("R"))
			return `${isADirectory}; cp -r copies it`;
		if (source.path === target.path) return "the source and the target are the same";
		if (source.kind === "file") {
			if (target.kind === "directory") return `${targetName} is a directory`;
			const isTaken = (this.#origins.get(target.path) ?? source.path) !== source.path;
			return isTaken ? "two files would get the same name" : null;
		}
		if (target.kind === "file") return `${targetName} is not a directory`;
		if (isWithin(target.path, source.path)) return "a directory cannot go into itself";
		if (!this.#isMoving) return null;
		const isInTheWay = target.kind === "directory" && !(yield* this.#files.isEmpty(target.path));
		return findRemovalProblem(argument, source.path) ?? (isInTheWay ? `${targetName}: ${notEmpty}` : null);
	}

	*#transfer(transfer: Transfer): Task {
		const { argument, source, target } = transfer;
		if (source.kind === "directory") return yield* this.#transferTree(transfer);
		if (this.#origins.has(target.path)) return this.#call.warn(argument, "it is named twice");
		this.#origins.set(target.path, source.path);
		yield* this.#transferFile(argument, source.file, target.path);
	}

	*#transferFile(argument: string, file: NonNullable<Descendant["file"]>, to: string): Task {
		this.#call.focus(argument);
		if (this.#isMoving) return yield* this.#files.rename({ from: file.path, to });
		const content = yield* this.#files.read(file);
		this.#call.focus(to);
		yield* this.#files.write(to, content);
	}

	*#transferTree({ argument, source, target }: Transfer): Task {
		const [call, files] = [this.#call, this.#files];
		const descendants = yield* files.descendantsOf(source.path);
		this.#descendantCount += descendants.length;
		if (this.#descendantCount > descendantsMax)
			call.decline(`${shown(argument)}: too many files; the maximum is ${formatThousands(descendantsMax)} at a time`);
		for (const { path } of descendants) files.checkPath(argument, childOf(target.path, path));
		const existing = target.kind === "new" ? [] : yield* files.descendantsOf(target.path);
		const isDirectoryAt = new Map(existing.map(({ path, file }) => [path, file === null]));
		const skipped = new Set<string>();
		if (target.kind === "new") yield* files.makeDirectory(target.path);
		for (const { path, file } of descendants) {
			const to = childOf(target.path, path);
			const isOtherKind = isDirectoryAt.get(path) === (file !== null);
			if (isOtherKind) call.complain(`/${to}`, file === null ? notADirectory : isADirectory);
			if (isOtherKind || skipped.has(parentOf(path))) skipped.add(path);
			else if (file !== null) yield* this.#transferFile(argument, file, to);
			else if (!isDirectoryAt.has(path)) yield* files.makeDirectory(to);
		}
		if (!this.#isMoving) return;
		yield* files.removeTree(source.path);
		yield* files.finishRemovals();
		// As in Unix, the working directory moves along.
		for (const directories of [call.directories, files.directories])
			if (isWithin(directories.current, source.path))
				directories.current = target.path + directories.current.slice(source.path.length);
	}
}

function transferCommand(kind: "copy" | "move"): Pick<UnixCommand, "argumentsMin" | "argumentsMax" | "run"> {
	return {
		argumentsMin: 2,
		argumentsMax: unlimited,
		*run(call) {
			yield* new Transfers(call, yield* FileAccess.open(call), kind).run();
			return "";
		},
	};
}

export const cp: UnixCommand = {
	...transferCommand("copy"),
	word: "cp",
	usage: "[-r] FILE... TARGET",
	means: "Copies a file to another name, or files into a directory.",
	options: { r: "also directories and their contents", R: "the same as -r" },
};

export const mv: UnixCommand = {
	...transferCommand("move"),
	word: "mv",
	usage: "PATH... TARGET",
	means: "Renames a file or a directory, or moves them into a directory.",
};
