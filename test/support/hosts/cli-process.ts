/** Runs the built CLI as a child process, for tests of signals, pipes, limits and the environment. */
import { type ChildProcess, spawn } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { CliOutput } from "./command-line.ts";

const cliPath = join(import.meta.dirname, "../../../out/main/cli.js");

export interface CliResult extends CliOutput {
	readonly signal: NodeJS.Signals | null;
}

export interface RunOptions {
	readonly cwd?: string;
	readonly env?: { readonly [name: string]: string };
	/** File size limit in KiB (`ulimit -f`). */
	readonly fileKbMax?: number;
	/** Address space limit in KiB (`ulimit -v`). */
	readonly addressKbMax?: number;
}

function childEnvironment(extra: RunOptions["env"]): NodeJS.ProcessEnv {
	// Do not pass colour settings or npm's script variables to the child.
	const { NO_COLOR: _, FORCE_COLOR: __, npm_lifecycle_event: ___, INIT_CWD: ____, ...rest } = process.env;
	return { ...rest, ...extra };
}

/** A running CLI child process. */
export class CliProcess {
	readonly child: ChildProcess;
	readonly finished: Promise<CliResult>;
	#out = "";
	#err = "";
	readonly #waiters = new Set<() => void>();

	constructor(args: readonly string[], { cwd = tmpdir(), env, fileKbMax, addressKbMax }: RunOptions = {}) {
		const command = [process.execPath, cliPath, ...args];
		const limits = Object.entries({ f: fileKbMax, v: addressKbMax })
			.filter(([, limit]) => limit !== undefined)
			.map(([flag, limit]) => `ulimit -${flag} ${limit};`);
		const [file = "", ...rest] =
			limits.length === 0 ? command : ["bash", "-c", `${limits.join(" ")} exec "$0" "$@"`, ...command];
		this.child = spawn(file, rest, { cwd, env: childEnvironment(env), stdio: ["ignore", "pipe", "pipe"] });
		this.child.stdout?.setEncoding("utf8").on("data", (text: string) => {
			this.#out += text;
			this.#wakeWaiters();
		});
		this.child.stderr?.setEncoding("utf8").on("data", (text: string) => {
			this.#err += text;
			this.#wakeWaiters();
		});
		this.finished = new Promise((resolve, reject) => {
			this.child.once("error", reject);
			this.child.once("close", (code, signal) => {
				resolve({ code, signal, out: this.#out, err: this.#err });
				this.#wakeWaiters();
			});
		});
	}

	/** Resolves when stdout or stderr matches the pattern. Rejects if the child exits first. */
	async waitForOutput(pattern: RegExp): Promise<void> {
		let result: CliResult | undefined;
		void this.finished.then((finished) => {
			result = finished;
		});
		while (!pattern.test(this.#out) && !pattern.test(this.#err)) {
			if (result !== undefined)
				throw new Error(`exited with ${result.code} before printing ${pattern}:\n${result.out}\n${result.err}`);
			await new Promise<void>((resolve) => this.#waiters.add(resolve));
		}
	}

	/** The login address that `quorate serve` prints. */
	async address(): Promise<string> {
		await this.waitForOutput(/token=\S+\n/);
		return this.#out.trim();
	}

	#wakeWaiters(): void {
		for (const wake of this.#waiters) wake();
		this.#waiters.clear();
	}
}

export function quorate(args: readonly string[], options: RunOptions = {}): Promise<CliResult> {
	return new CliProcess(args, options).finished;
}
