/**
 * The files as one command sees and changes them. Looking up a name takes up to three round trips, so a command with many
 * arguments lists all names once, and keeps that list up to date. The line has the turn at the files meanwhile. Pure.
 */
import type { Task } from "../../../../core/node-api.ts";
import { required } from "../../../../shared/errors.ts";
import { compareCodePoints } from "../../../common/utf8.ts";
import { removalsMax } from "../../../files/client/change-names.ts";
import type { Call } from "../call.ts";
import {
	baseNameOf,
	childOf,
	Directories,
	findPathProblem,
	type Location,
	markerName,
	noSuchFile,
	parentOf,
} from "../directories.ts";
import { shown } from "../shell-error.ts";
import { nullDevice } from "../streams.ts";
import type { FileEntry } from "../system.ts";

export type Reachable = Exclude<Location, { kind: "unreachable" }>;
export type Existing = Extract<Location, { kind: "file" | "directory" }>;

/** A file or a directory somewhere below another directory. */
export interface Descendant {
	/** From that directory. */
	readonly path: string;
	/** Null for a directory. */
	readonly file: FileEntry | null;
}

/** Up to this many arguments are looked up one by one. */
const fewArguments = 4;

export class FileAccess {
	readonly directories: Directories;
	readonly #call: Call;
	/** All files by path, if they were listed. */
	readonly #listed: Map<string, FileEntry> | null;
	/** No longer in the list, but still on the disk. */
	readonly #removals: string[] = [];

	private constructor(call: Call, listed: readonly FileEntry[] | null) {
		this.#call = call;
		this.#listed = listed === null ? null : new Map(listed.map((file) => [file.path, file]));
		this.directories = new Directories(this, call.directories.current);
	}

	static *open(call: Call, names: readonly string[] = call.args): Task<FileAccess> {
		return new FileAccess(call, names.length > fewArguments ? yield* call.system.list("") : null);
	}

	*stat(path: string): Task<FileEntry | null> {
		return this.#listed === null ? yield* this.#call.system.stat(path) : (this.#listed.get(path) ?? null);
	}

	/** In any order. */
	*list(prefix: string, limit?: number): Task<readonly FileEntry[]> {
		if (this.#listed === null) return yield* this.#call.system.list(prefix, limit);
		const found: FileEntry[] = [];
		for (const file of this.#listed.values()) {
			if (file.path.startsWith(prefix)) found.push(file);
			if (found.length === limit) break;
		}
		return found;
	}

	*locate(argument: string): Task<Location> {
		if (argument === nullDevice) this.#call.decline(`${nullDevice} can only be read, or stand after >`);
		return yield* this.#call.lookUp(argument, this.directories);
	}

	/** Complains of an argument whose directory does not exist. */
	*find(argument: string): Task<Reachable | null> {
		const location = yield* this.locate(argument);
		if (location.kind !== "unreachable") return location;
		this.#call.complain(argument, location.reason);
		return null;
	}

	*findExisting(argument: string): Task<Existing | null> {
		const location = yield* this.find(argument);
		if (location?.kind !== "new") return location;
		this.#call.complain(argument, noSuchFile);
		return null;
	}

	/** Ends the line if no file can have this path, which the argument needs. */
	checkPath(argument: string, path: string): void {
		const problem = findPathProblem(path);
		if (problem !== null) this.#call.decline(`${shown(argument)}: ${problem}`);
	}

	*isEmpty(directory: string): Task<boolean> {
		const marker = childOf(directory, markerName);
		return (yield* this.list(childOf(directory, ""), 2)).every(({ path }) => path === marker);
	}

	/** In the order of their names, with each directory just before its contents. */
	*descendantsOf(directory: string): Task<readonly Descendant[]> {
		const prefix = childOf(directory, "");
		const found = new Map<string, FileEntry | null>();
		for (const file of yield* this.list(prefix)) {
			const path = file.path.slice(prefix.length);
			if (baseNameOf(path) !== markerName) found.set(path, file);
			for (let above = parentOf(path); above !== "" && !found.has(above); above = parentOf(above))
				found.set(above, null);
		}
		return [...found]
			.map(([path, file]) => ({ path, file, key: path.replaceAll("/", "\0") }))
			.sort((a, b) => compareCodePoints(a.key, b.key));
	}

	*read({ path, bytes }: FileEntry): Task<Uint8Array> {
		return bytes === 0 ? new Uint8Array() : yield* this.#call.system.read(path);
	}

	*write(path: string, content: Uint8Array): Task {
		yield* this.finishRemovals();
		yield* this.#call.system.write(path, content);
		this.#listed?.set(path, { path, bytes: content.length, savedUs: 0 });
	}

	makeDirectory(path: string): Task {
		return this.write(childOf(path, markerName), new Uint8Array());
	}

	*rename({ from, to }: { readonly from: string; readonly to: string }): Task {
		yield* this.finishRemovals();
		yield* this.#call.system.rename({ from, to });
		this.#listed?.set(to, { ...required(this.#listed.get(from), "the renamed file"), path: to });
		this.#listed?.delete(from);
	}

	/** The command must end with `finishRemovals`. */
	*remove(paths: readonly string[]): Task {
		for (const path of paths) {
			this.#removals.push(path);
			this.#listed?.delete(path);
		}
		if (this.#listed === null) yield* this.finishRemovals();
	}

	/** A directory's marker goes after everything below it, so an interruption leaves a whole tree. */
	*removeTree(directory: string): Task {
		const paths = (yield* this.list(`${directory}/`)).map(({ path }) => path);
		const rankOf = (path: string): number => 2 * path.split("/").length - Number(baseNameOf(path) === markerName);
		yield* this.remove(paths.sort((a, b) => rankOf(b) - rankOf(a) || compareCodePoints(a, b)));
	}

	*finishRemovals(): Task {
		while (this.#removals.length > 0) yield* this.#call.system.remove(this.#removals.splice(0, removalsMax));
	}
}
