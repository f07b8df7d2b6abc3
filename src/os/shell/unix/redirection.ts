/**
 * The redirections of one command. Unlike in bash, the targets of `>` are written when the command has ended. So it can
 * read them, and a fault or Ctrl+C leaves no half of a file. Pure.
 */
import type { Task } from "../../../core/node-api.ts";
import type { Redirect, Word } from "../../../shared/shell/tree.ts";
import { bytesOfText, textOfBytes } from "../../common/byte-text.ts";
import { joinBytes } from "../../common/utf8.ts";
import { type Directories, isADirectory, type Location, noSuchFile } from "./directories.ts";
import type { Expansion } from "./expansion.ts";
import { refuse, shown } from "./shell-error.ts";
import { type Capture, type Input, nullDevice, type Streams } from "./streams.ts";
import type { System } from "./system.ts";

interface Target {
	readonly name: string;
	readonly location: Extract<Location, { kind: "file" | "new" }>;
	/** The system's count of changes when it was located. */
	readonly changeCount: number;
	readonly isAppending: boolean;
	readonly capture: Capture;
}

function requireFile(name: string, location: Location): Target["location"] {
	if (location.kind === "unreachable") refuse(`sh: ${shown(name)}: ${location.reason}`);
	if (location.kind === "directory" || name.endsWith("/")) refuse(`sh: ${shown(name)}: ${isADirectory}`);
	return location;
}

export class Redirection {
	readonly #system: System;
	readonly #directories: Directories;
	readonly #targets = new Map<string, Target>();
	/** With the redirections that have succeeded so far. */
	streams: Streams;

	constructor(system: System, directories: Directories, streams: Streams) {
		this.#system = system;
		this.#directories = directories;
		this.streams = streams;
	}

	/** @throws ShellError */
	*open(redirects: readonly Redirect[], expansion: Expansion): Task {
		for (const redirect of redirects) this.streams = { ...this.streams, ...(yield* this.#open(redirect, expansion)) };
	}

	*#open(redirect: Redirect, expansion: Expansion): Task<Partial<Streams>> {
		switch (redirect.kind) {
			case "join":
				return { [redirect.stream]: redirect.stream === "stdout" ? this.streams.stderr : this.streams.stdout };
			case "document":
				return { input: { rest: yield* expansion.text(redirect.text), isFile: false } };
			case "read":
				return { input: yield* this.#read(yield* nameOf(redirect.file, expansion)) };
			case "write":
				return { [redirect.stream]: yield* this.#create(yield* nameOf(redirect.file, expansion), redirect) };
		}
	}

	*#read(name: string): Task<Input> {
		if (name === nullDevice) return { rest: "", isFile: false };
		this.#system.focus("sh", shown(name));
		const { kind, path } = requireFile(name, yield* this.#directories.locate(name));
		if (kind === "new") refuse(`sh: ${shown(name)}: ${noSuchFile}`);
		return { rest: textOfBytes(yield* this.#system.read(path)), isFile: true };
	}

	*#create(name: string, { isAppending }: { readonly isAppending: boolean }): Task<Capture> {
		if (name === nullDevice) return { text: "" };
		this.#system.focus("sh", shown(name));
		const changeCount = yield* this.#system.changeCount();
		const location = requireFile(name, yield* this.#directories.locate(name));
		const earlier = this.#targets.get(location.path);
		const capture = earlier?.capture ?? { text: "" };
		const keepsContent = isAppending && earlier?.isAppending !== false;
		this.#targets.set(location.path, { name, location, changeCount, isAppending: keepsContent, capture });
		return capture;
	}

	/**
	 * @param hasFailed the command has failed with a message on the terminal. If it has no output, it empties no file.
	 * @throws ShellError
	 */
	*close({ word, hasFailed }: { readonly word: string; readonly hasFailed: boolean }): Task {
		const system = this.#system;
		for (const { name, location, changeCount, isAppending, capture } of this.#targets.values()) {
			system.focus(word, shown(name));
			const isStale = (yield* system.changeCount()) !== changeCount;
			const { kind, path } = isStale ? requireFile(name, yield* this.#directories.locatePath(location.path)) : location;
			if (kind === "file" && capture.text === "" && (isAppending || hasFailed)) continue;
			const kept = isAppending && kind === "file" ? [yield* system.read(path)] : [];
			yield* system.write(path, joinBytes([...kept, bytesOfText(capture.text)]));
		}
	}
}

function* nameOf(file: Word, expansion: Expansion): Task<string> {
	const [name, ...others] = yield* expansion.words([file]);
	return name !== undefined && others.length === 0 ? name : refuse(`sh: ${shown(file.source)}: ambiguous redirect`);
}
