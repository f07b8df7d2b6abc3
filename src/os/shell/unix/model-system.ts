/** The `System` of one ordinary computer: a map of whole files, without blocks, tasks, messages or faults. Pure. */
import type { Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import type { FactValue } from "../../../shared/fact.ts";
import { textOfBytes } from "../../common/byte-text.ts";
import { type Filter, type Tally, tallyText } from "../../jobs/filters.ts";
import type { resultObserved } from "../fact-names.ts";
import { versionOf } from "../file-version.ts";
import { applyChange, type FileChange, type Files, withChanges } from "./file-change.ts";
import { expectedAnswer } from "./model-programs.ts";
import { ShellError } from "./shell-error.ts";
import type { Download, EditedFile, FileEntry, Process, ProgramRun, PythonResult, System } from "./system.ts";

export type Observation = FactValue<typeof resultObserved>;

/** What the model takes from the real shell, because it cannot know it. */
export interface Hints {
	/**
	 * In order. The line stops where they run out, because the real one got no further. Without any, a process succeeds,
	 * and only a report stops the line.
	 */
	readonly observations?: readonly Observation[];
	readonly attachment?: Uint8Array | undefined;
	/** In order. */
	readonly programChanges?: readonly ProgramChange[];
}

/** A change that a program has made while the line ran. */
export interface ProgramChange {
	/** The number of the line's requests for files before it. */
	readonly position: number;
	/** Null: it was in doubt, and has not taken place. */
	readonly change: FileChange | null;
}

const success: Observation = { output: [], status: 0 };

function finished<Value>(value: Value): Task<Value> {
	return {
		next: () => ({ done: true, value }),
		[Symbol.iterator]() {
			return this;
		},
	};
}

export class ModelSystem implements System {
	readonly #filesBefore: Files;
	readonly #files: Map<string, Uint8Array>;
	/** `number` counts the line's own changes from 1, and is 0 for a program's. */
	readonly #log: { readonly number: number; readonly change: FileChange }[] = [];
	readonly #attachment: Uint8Array | null;
	readonly #programChanges: readonly ProgramChange[];
	/** Null once no more are needed. */
	#observations: Iterator<Observation, undefined> | null;
	#appliedCount = 0;
	#requestCount = 0;
	ownChangeCount = 0;
	downloaded: Download | null = null;
	editedVersion: string | undefined;

	constructor(files: Files, { observations, attachment, programChanges = [] }: Hints) {
		this.#filesBefore = files;
		this.#files = new Map(files);
		this.#observations = observations?.values() ?? null;
		this.#attachment = attachment ?? null;
		this.#programChanges = programChanges;
	}

	/** Ends the line. Its processes in the background go on. */
	finish(): void {
		this.#observations = null;
		this.#applyProgramChanges(Number.POSITIVE_INFINITY);
	}

	/** @returns the files if the line had stopped after this many of its own changes */
	filesAfter(count: number): Files {
		if (count >= this.ownChangeCount && this.#log.length > 0) return this.#files;
		const made = this.#log.filter(({ number }) => number <= count).map(({ change }) => change);
		return withChanges(this.#filesBefore, made);
	}

	beginCommand(): Task {
		return finished(undefined);
	}

	// The model has no time, no screen, no list of processes and no I/O errors.
	readonly sleep = this.beginCommand;
	readonly computeLocally = this.beginCommand;
	readonly monoUs = (): number => 0;
	readonly nameCommand = (): void => undefined;
	readonly print = this.nameCommand;
	readonly detach = this.nameCommand;
	readonly focus = this.nameCommand;

	/** Applies those that took place before the request with this number, from 0. */
	#applyProgramChanges(request: number): void {
		for (; this.#appliedCount < this.#programChanges.length; this.#appliedCount++) {
			const { position, change } = required(this.#programChanges[this.#appliedCount], "a program's change");
			if (position > request) return;
			if (change !== null) this.#apply(0, change);
		}
	}

	#apply(number: number, change: FileChange): void {
		this.#log.push({ number, change });
		applyChange(this.#files, change);
	}

	#beginRequest(): void {
		this.#applyProgramChanges(this.#requestCount++);
	}

	stat(path: string): Task<FileEntry | null> {
		this.#beginRequest();
		return finished(this.#files.has(path) ? this.#entryOf(path) : null);
	}

	list(prefix: string, limit?: number): Task<readonly FileEntry[]> {
		this.#beginRequest();
		const paths = [...this.#files.keys()].filter((path) => path.startsWith(prefix)).sort();
		return finished(paths.slice(0, limit).map((path) => this.#entryOf(path)));
	}

	read(path: string): Task<Uint8Array> {
		this.#beginRequest();
		return finished(this.#contentOf(path));
	}

	write(path: string, content: Uint8Array): Task {
		return this.#change([{ kind: "write", path, content }]);
	}

	remove(paths: readonly string[]): Task {
		return this.#change(paths.map((path) => ({ kind: "remove", path })));
	}

	rename({ from, to }: { readonly from: string; readonly to: string }): Task {
		return this.#change([{ kind: "rename", path: from, to }]);
	}

	changeCount(): Task<number> {
		this.#beginRequest();
		return finished(this.ownChangeCount + this.#appliedCount);
	}

	attachment(): Uint8Array | null {
		return this.#attachment;
	}

	showInEditor({ content }: EditedFile): void {
		this.editedVersion = versionOf(content);
	}

	download(file: Download): void {
		this.downloaded = file;
	}

	recordSource(): void {
		// Only the report needs it.
	}

	/** The model does not run Python. */
	startPython(): Task<Process<PythonResult>> {
		return this.#process(({ output, status }) => ({
			captured: output.map(({ stream, content }) => ({ stream, text: textOfBytes(content) })),
			status,
		}));
	}

	startMapReduce(): Task<Process<PythonResult>> {
		this.#beginRequest();
		return this.startPython();
	}

	startFilter(filter: Filter, files: readonly FileEntry[]): Task<Process<readonly Tally[]>> {
		this.#beginRequest();
		const contents = files.map(({ path }) => this.#contentOf(path));
		return this.#process(() => contents.map((content) => tallyText(filter, textOfBytes(content))));
	}

	startProgram(run: ProgramRun): Task<Process<string>> {
		return this.#process(() => expectedAnswer(run));
	}

	report(): Task<string> {
		const { output, status } = this.#observe();
		const text = output.map(({ content }) => textOfBytes(content)).join("");
		if (status !== 0) throw new ShellError("refused", text, status);
		return finished(text);
	}

	#observe(): Observation {
		const observation = this.#observations?.next().value;
		if (observation === undefined) throw new ShellError("interrupted", "[the model cannot predict the rest]");
		return observation;
	}

	#process<Result>(resultOf: (observation: Observation) => Result): Task<Process<Result>> {
		const result = (): Task<Result> => finished(resultOf(this.#observations === null ? success : this.#observe()));
		return finished({ pid: 0, ended: () => finished(undefined), result });
	}

	#contentOf(path: string): Uint8Array {
		return required(this.#files.get(path), "a file that the command has found");
	}

	#entryOf(path: string): FileEntry {
		return { path, bytes: this.#contentOf(path).length, savedUs: 0 };
	}

	#change(changes: readonly FileChange[]): Task {
		this.#beginRequest();
		this.ownChangeCount++;
		for (const change of changes) this.#apply(this.ownChangeCount, change);
		return finished(undefined);
	}
}
