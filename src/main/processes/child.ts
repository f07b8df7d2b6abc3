/**
 * One child process with line-based input and output, in a process group of its own so that its descendants can be
 * killed too.
 */
import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from "node:child_process";
import type { Readable } from "node:stream";
import type { QuorateError } from "../../shared/errors.ts";
import { startError } from "./command-file.ts";

export interface CommandLine {
	readonly command: string;
	readonly args: readonly string[];
}

export interface ChildListener {
	/** A line over `lineLengthMax` is reported once, with more characters than that but possibly incomplete. */
	onLine(stream: "stdout" | "stderr", line: string): void;
	/** `cause` completes the sentence "the process ...". All output has been reported. */
	onEnd(cause: string): void;
}

export const lineLengthMax = 1_000_000;
const isWindows = process.platform === "win32";
/** How long a descendant that has left the group can keep the pipes open after the process has ended. */
const drainMs = 500;

/** @returns a function that tells whether a line has begun but not ended */
function readLines(stream: Readable, onLine: (line: string) => void): () => boolean {
	let pending = "";
	let isSkipping = false;
	stream.setEncoding("utf8");
	stream.on("data", (chunk: string) => {
		const pieces = chunk.split("\n");
		for (const [index, piece] of pieces.entries()) {
			const isComplete = index < pieces.length - 1;
			if (!isSkipping) pending += piece;
			if (!isComplete && pending.length <= lineLengthMax) continue;
			if (!isSkipping) onLine(pending.endsWith("\r") ? pending.slice(0, -1) : pending);
			pending = "";
			isSkipping = !isComplete;
		}
	});
	stream.on("end", () => pending !== "" && onLine(pending));
	return () => pending !== "";
}

export class Child {
	/** Resolves when the process has ended, with an error if it could not be started. */
	readonly ended: Promise<QuorateError | null>;
	readonly #process: ChildProcessWithoutNullStreams;
	/** True while stdout has text after its last newline. */
	readonly hasOpenLine: () => boolean = () => false;
	#isKilled = false;

	/** @throws QuorateError `usage` */
	constructor({ command, args }: CommandLine, listener: ChildListener) {
		try {
			this.#process = spawn(command, args, { detached: !isWindows, windowsHide: true });
		} catch (error) {
			throw startError(command, error as NodeJS.ErrnoException);
		}
		const child = this.#process;
		this.ended = new Promise((settle) => {
			child.on("error", (error) => settle(startError(command, error)));
			child.on("close", (code, signal) => {
				if (child.pid === undefined) return;
				listener.onEnd(signal === null ? `exited with status ${code}` : `was ended by the signal ${signal}`);
				settle(null);
			});
		});
		// Without file descriptors, there are no streams.
		if (child.pid === undefined) return;
		this.hasOpenLine = readLines(child.stdout, (line) => listener.onLine("stdout", line));
		readLines(child.stderr, (line) => listener.onLine("stderr", line));
		// A closed stdin shows as an exit, or as silence.
		child.stdin.on("error", () => {});
		child.on("exit", () => {
			this.kill();
			setTimeout(() => [child.stdout.destroy(), child.stderr.destroy()], drainMs).unref();
		});
	}

	/** Bytes written that the process has not read. */
	get backlogBytes(): number {
		return this.#process.stdin?.writableLength ?? 0;
	}

	writeLine(line: string): void {
		if (this.#process.stdin?.writable === true) this.#process.stdin.write(`${line}\n`);
	}

	/** Stops or continues the process and its descendants. Not on Windows. */
	setPaused(isPaused: boolean): void {
		const { pid } = this.#process;
		if (pid === undefined || this.#isKilled) return;
		try {
			process.kill(-pid, isPaused ? "SIGSTOP" : "SIGCONT");
		} catch {
			// The group has no members left.
		}
	}

	/** Kills the process and its descendants. Synchronous, so that it works while Quorate exits. */
	kill(): void {
		const { pid } = this.#process;
		if (pid === undefined || this.#isKilled) return;
		this.#isKilled = true;
		try {
			if (!isWindows) process.kill(-pid, "SIGKILL");
			else if (this.#process.exitCode === null)
				spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"], { windowsHide: true });
		} catch {
			// The group has no members left.
		}
	}
}
