/**
 * Directories on top of the file system's flat names. A directory is a prefix of paths; a hidden empty file keeps an
 * empty one in existence. Pure: it reaches files only through a `System`.
 */
import type { Task } from "../../../core/node-api.ts";
import { compareCodePoints } from "../../common/utf8.ts";
import type { FileEntry, System } from "./system.ts";

export const markerName = ".dir";
/** The file system's limit, less the room for a marker. */
const pathLengthMax = 250;

export const noSuchFile = "No such file or directory";
export const notADirectory = "Not a directory";
export const isADirectory = "Is a directory";

/** What an argument names. The top directory has the path "". */
export type Location =
	| { readonly kind: "file"; readonly path: string; readonly file: FileEntry }
	| { readonly kind: "directory"; readonly path: string }
	/** Its directory exists, so it can be created. */
	| { readonly kind: "new"; readonly path: string }
	/** `EINVAL`: no file can have this path. Otherwise one of its directories is missing, or is a file. */
	| { readonly kind: "unreachable"; readonly reason: string; readonly errno: "EINVAL" | "ENOENT" | "ENOTDIR" };

export interface DirectoryEntry {
	readonly name: string;
	/** Null for a directory. */
	readonly file: FileEntry | null;
}

export function childOf(directory: string, name: string): string {
	return directory === "" ? name : `${directory}/${name}`;
}

export function parentOf(path: string): string {
	return path.slice(0, Math.max(0, path.lastIndexOf("/")));
}

export function baseNameOf(path: string): string {
	return path.slice(path.lastIndexOf("/") + 1);
}

/** @returns why no file can have this path, or null */
export function findPathProblem(path: string): string | null {
	if (path.length > pathLengthMax) return "File name too long";
	if (/[^ -~\x80-\u{10ffff}]/u.test(path))
		return "a name cannot contain a tab, a line end or another control character";
	if (!path.isWellFormed()) return "a name must be valid UTF-8";
	return path.split("/").includes(markerName) ? `the name ${markerName} is reserved` : null;
}

function unreachable(reason: string): Location {
	return { kind: "unreachable", reason, errno: "EINVAL" };
}

const missing: Location = { kind: "unreachable", reason: noSuchFile, errno: "ENOENT" };
const belowFile: Location = { kind: "unreachable", reason: notADirectory, errno: "ENOTDIR" };

type Names = Pick<System, "stat" | "list">;

export class Directories {
	readonly #system: Names;
	/** The working directory. */
	current: string;
	/** The one before the last `cd`. */
	previous: string | null = null;

	constructor(system: Names, current: string) {
		this.#system = system;
		this.current = current;
	}

	*locate(argument: string): Task<Location> {
		if (argument === "") return missing;
		if (argument === "-") return unreachable("- in place of a file is not supported");
		let path = argument.startsWith("/") ? "" : this.current;
		let isChecked = true;
		for (const name of argument.split("/")) {
			if (name === "" || name === ".") continue;
			// As in Unix, `missing/..` is an error.
			const problem = name === ".." && !isChecked ? yield* this.#checkDirectory(path) : null;
			if (problem !== null) return problem;
			isChecked = name === "..";
			path = name === ".." ? parentOf(path) : childOf(path, name);
		}
		const location = yield* this.locatePath(path);
		if (location.kind === "file" && /\/\.?$/.test(argument)) return belowFile;
		return location.kind === "new" && /(^|\/)\.\.?\/*$/.test(argument) ? missing : location;
	}

	*locatePath(path: string): Task<Location> {
		if (path === "") return { kind: "directory", path };
		const problem = findPathProblem(path);
		if (problem !== null) return unreachable(problem);
		const file = yield* this.#system.stat(path);
		if (file !== null) return { kind: "file", path, file };
		if (yield* this.#isDirectory(path)) return { kind: "directory", path };
		return (yield* this.#checkDirectory(parentOf(path))) ?? { kind: "new", path };
	}

	*#isDirectory(path: string): Task<boolean> {
		return path === "" || (yield* this.#system.list(`${path}/`, 1)).length > 0;
	}

	/** @returns null if the path is a directory */
	*#checkDirectory(path: string): Task<Location | null> {
		const problem = findPathProblem(path);
		if (problem !== null) return unreachable(problem);
		for (let ancestor = path; !(yield* this.#isDirectory(ancestor)); ancestor = parentOf(ancestor)) {
			if ((yield* this.#system.stat(ancestor)) !== null) return belowFile;
			if (yield* this.#isDirectory(parentOf(ancestor))) return missing;
		}
		return null;
	}

	/** In the order of their bytes, with those that begin with a dot. */
	*entriesOf(directory: string): Task<readonly DirectoryEntry[]> {
		const prefix = childOf(directory, "");
		const entries = new Map<string, DirectoryEntry>();
		for (const file of yield* this.#system.list(prefix)) {
			const [name = "", ...below] = file.path.slice(prefix.length).split("/");
			if (name !== markerName) entries.set(name, { name, file: below.length === 0 ? file : null });
		}
		return [...entries.values()].sort((a, b) => compareCodePoints(a.name, b.name));
	}
}
