/** Runs the programs of test/fixtures/python-programs on the one computer, to compare them with CPython's recording. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { textOfBytes } from "../../../src/os/common/byte-text.ts";
import { fileDownloaded } from "../../../src/os/shell/fact-names.ts";
import type { Answered, OneComputer } from "./one-computer.ts";

interface Case {
	readonly arguments?: readonly string[];
	readonly stdin?: string;
	/** Workers print or append at the same time, so the lines of each text are sorted. */
	readonly isUnordered?: boolean;
}

interface ProgramResult {
	readonly stdout: string;
	/** Without the frames of the standard library, whose paths and lines depend on the installation. */
	readonly stderr: string;
	readonly status: number;
	/** Of the program's directory, recursively. The path of a directory ends with a slash. */
	readonly entries: readonly string[];
	readonly changedFiles: { readonly [path: string]: string };
}

const fixtures = join(import.meta.dirname, "../../fixtures/python-programs");
const readJson = (name: string) => JSON.parse(readFileSync(join(fixtures, name), "utf8"));
const cases: { readonly [name: string]: Case } = readJson("cases.json");
const recorded: { readonly [name: string]: ProgramResult } = readJson("expected.json").results;
const libraryFramePattern = /^ {2}File "(\/lib\/python|<frozen ).*\n( {4}.*\n)*/gm;

export const programNames: readonly string[] = readdirSync(fixtures, { withFileTypes: true })
	.flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))
	.sort();

function filesOf(name: string): ReadonlyMap<string, Uint8Array> {
	const folder = join(fixtures, name);
	const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
		.flatMap((entry) => (entry.isFile() ? [join(entry.parentPath, entry.name)] : []))
		.sort();
	return new Map(paths.map((path) => [relative(folder, path).replaceAll("\\", "/"), readFileSync(path)]));
}

export class RecordedProgram {
	readonly #computer: OneComputer;
	readonly #case: Case;
	readonly #files: ReadonlyMap<string, Uint8Array>;
	readonly #recorded: ProgramResult;
	readonly #usesTerminal: boolean;

	/**
	 * Copies the program's files to the computer.
	 * @param prefersTerminal the terminal mixes both streams, so stdout goes there only if the program has no other
	 */
	constructor(computer: OneComputer, name: string, { prefersTerminal = false } = {}) {
		const result = recorded[name];
		if (result === undefined) throw new Error(`${name} is not recorded. Run record.py in ${fixtures}`);
		this.#computer = computer;
		this.#case = cases[name] ?? {};
		this.#files = filesOf(name);
		this.#recorded = result;
		this.#usesTerminal = prefersTerminal && result.stderr === "";
		const folders = new Set([...this.#files.keys()].map((path) => `course/${path}`.replace(/\/[^/]*$/, "")));
		this.#mustRun(`mkdir -p ${[...folders].join(" ")}`);
		this.#mustRun("save stdin.txt", this.#case.stdin ?? "");
		this.#mustRun("cd course");
		for (const [path, content] of this.#files) this.#mustRun(`save ${path}`, content);
	}

	get line(): string {
		const command = ["python main.py", ...(this.#case.arguments ?? [])].join(" ");
		return `cat /stdin.txt | ${command}${this.#usesTerminal ? "" : " > /stdout.txt"}`;
	}

	/** An answer of the shell has no line break at its end. */
	get expected(): ProgramResult {
		const stream = this.#usesTerminal ? "stdout" : "stderr";
		return { ...this.#recorded, [stream]: this.#recorded[stream].replace(/\n$/, "") };
	}

	/** Downloads what the program has left. */
	resultOf({ answer, status = 0 }: Answered): ProgramResult {
		const shown = this.#ordered(`${answer}\n`.replace(libraryFramePattern, "")).replace(/\n$/, "");
		const entries = this.#list("").sort();
		const files = entries.flatMap((path) => (path.endsWith("/") ? [] : [[path, this.#download(path)] as const]));
		const changed = files.filter(([path, text]) => {
			const original = this.#files.get(path);
			return original === undefined || textOfBytes(original) !== text;
		});
		return {
			stdout: this.#usesTerminal ? shown : this.#ordered(this.#download("/stdout.txt")),
			stderr: this.#usesTerminal ? "" : shown,
			status,
			entries,
			changedFiles: Object.fromEntries(changed.map(([path, text]) => [path, this.#ordered(text)])),
		};
	}

	#ordered(text: string): string {
		return this.#case.isUnordered === true
			? text
					.split(/(?<=\n)/)
					.sort()
					.join("")
			: text;
	}

	#mustRun(line: string, attachment?: Uint8Array | string): string {
		const { state, answer } = this.#computer.run(line, attachment);
		if (state !== "done") throw new Error(`${line}: ${answer}`);
		return answer;
	}

	#list(folder: string): string[] {
		const rows = this.#mustRun(`ls -l ./${folder}`).match(/\S+$/gm) ?? [];
		return rows.flatMap((name) => [folder + name, ...(name.endsWith("/") ? this.#list(folder + name) : [])]);
	}

	#download(path: string): string {
		this.#mustRun(`download ${path}`);
		return textOfBytes(this.#computer.facts.of(fileDownloaded).at(-1)!.value.content);
	}
}
