/**
 * Reads why a module ended from what it wrote to stderr in its last step: the report of a panic or fatal error in Go
 * or Rust, or else its last line. Pure.
 */
import type { SandboxStop } from "../../../core/sandbox/sandbox-api.ts";
import type { SandboxObstacle } from "../../../shared/events/recorded-texts.ts";
import { isGoLibraryFunction } from "./go-libraries.ts";
import { restrictions } from "./limit-messages.ts";

const reportLinesMax = 200;
const rustTextLengthMax = 2_000;
const reportStart = /^(?:panic: |fatal error: |thread '.*panicked at |memory allocation of \d+ bytes failed)/;

const dependencyPath = /@v\d|\/vendor\/|^\/rustc\/|\blibrary\/(?:std|core|alloc)\/src\/|\/\.cargo\/|\/rustlib\//;

const goLogPrefix = /^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d(?:\.\d+)? /;

/** The errors of Go's and Rust's libraries that only the sandbox causes. Most involve no call of the host. */
const advice: readonly (readonly [error: RegExp, sentences: string, obstacle: SandboxObstacle])[] = [
	[
		/failed to spawn thread|can't spawn (?:a new )?worker thread|condvar wait not supported/,
		restrictions.threads,
		"threads",
	],
	[/Bad file (?:number|descriptor)|(?:Illegal|Invalid) seek|Not implemented on wasip1/, restrictions.files, "files"],
	[/\$\w+ (?:is not|are) defined|\bNotPresent\b/, restrictions.environment, "environment"],
	[/not supported on this platform|kind: Unsupported/, restrictions.systemCalls, "threads"],
];

/** The sandbox's format of a frame. The folders are those of the computer that built the module, and are left out. */
const formatFrame = (path: string, line: string): string => `    at ${path.split(/[\\/]/).at(-1)}:${line}`;

const isGoLibrary = (functionLine: string, path: string): boolean =>
	isGoLibraryFunction(functionLine.replace(/^created by /, "")) || dependencyPath.test(path);

/** The program's own frames in the first goroutine, which is the one that failed. */
function findGoFrames(lines: readonly string[]): readonly string[] {
	const start = lines.findIndex((line) => /^goroutine \d+ /.test(line));
	const frames: string[] = [];
	for (let index = start + 1; start >= 0 && index < lines.length && lines[index] !== ""; index++) {
		const [, path, line] = /^\t(.+\.go):(\d{1,9})\b/.exec(lines[index] as string) ?? [];
		if (path !== undefined && line !== undefined && !isGoLibrary(lines[index - 1] as string, path))
			frames.push(formatFrame(path, line));
	}
	return frames;
}

/** Rust 1.73 moved the message from before the position to the next line. */
function describeRustPanic(lines: readonly string[]): Omit<SandboxStop, "reason"> {
	const end = lines.findIndex((line) => line.startsWith("note: "));
	const text = lines
		.slice(0, end < 0 ? undefined : end)
		.join(" ")
		.slice(0, rustTextLengthMax)
		.replace(/^thread '.*?panicked at /, "");
	const position = /(?:^|', )([^']{1,300}?\.rs):(\d{1,9}):\d+(?:: |$)/.exec(text);
	const [whole = "", path = "", line = ""] = position ?? [];
	const message = text.replace(whole, "").replace(/^'/, "");
	return {
		message: `panic: ${message}`,
		stack: position === null || dependencyPath.test(path) ? "" : formatFrame(path, line),
	};
}

export class CrashReport {
	/** From the start of the latest report. */
	#lines: string[] = [];
	#lastLine = "";

	clear(): void {
		this.#lines = [];
		this.#lastLine = "";
	}

	add(line: string): void {
		if (line.trim() !== "") this.#lastLine = line;
		if (reportStart.test(line)) this.#lines = [line];
		else if (this.#lines.length > 0 && this.#lines.length < reportLinesMax) this.#lines.push(line);
	}

	/** @param ending how the module ended, for when it wrote no report: `the program exited with status 1` */
	describe(ending: string): SandboxStop & { readonly obstacle?: SandboxObstacle } {
		const { message, stack } = this.#findCause(ending);
		const [, sentences, obstacle] = advice.find(([error]) => error.test(message)) ?? [];
		if (obstacle === undefined) return { reason: "exception", message, stack };
		return { reason: "exception", message: `${message}. ${sentences}`, stack, obstacle };
	}

	#findCause(ending: string): Omit<SandboxStop, "reason"> {
		const [first] = this.#lines;
		if (first === undefined) {
			const lastLine = this.#lastLine.replace(goLogPrefix, "");
			return { message: lastLine === "" ? ending : `${ending}. Its last line on stderr was: ${lastLine}`, stack: "" };
		}
		if (first.startsWith("thread '")) return describeRustPanic(this.#lines);
		return { message: first, stack: findGoFrames(this.#lines).join("\n") };
	}
}
