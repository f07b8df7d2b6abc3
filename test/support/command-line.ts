/** Runs the built CLI as a child process. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const cliPath = join(import.meta.dirname, "../../out/main/cli.js");

export interface CliResult {
	readonly code: number | null;
	readonly signal: NodeJS.Signals | null;
	readonly out: string;
	readonly err: string;
}

export interface RunOptions {
	readonly cwd?: string;
	readonly env?: { readonly [name: string]: string };
	/** File size limit in KiB (`ulimit -f`). */
	readonly fileKbMax?: number;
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

	constructor(args: readonly string[], { cwd = tmpdir(), env, fileKbMax }: RunOptions = {}) {
		const command = [process.execPath, cliPath, ...args];
		const [file = "", ...rest] =
			fileKbMax === undefined ? command : ["bash", "-c", `ulimit -f ${fileKbMax}; exec "$0" "$@"`, ...command];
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

/** Exit codes of a completed run, whatever the results of its checks. */
export const completedRunCodes: readonly number[] = [0, 1, 4, 5];

/**
 * Records a run to a session file. Failed checks are accepted, because a shortened run may fail checks meant for the
 * full one.
 */
export async function record(path: string, args: readonly string[]): Promise<void> {
	const { code, err } = await quorate(["run", ...args, "--executor", "inline", "--save", path]);
	if (!completedRunCodes.includes(code ?? -1)) throw new Error(`${args.join(" ")}: ${code} ${err}`);
}

/** Parses the last line of `--json` output. */
export function parseLastJson<Shape>({ out, err }: CliResult): Shape {
	const line = out.trimEnd().split("\n").at(-1) ?? "";
	try {
		return JSON.parse(line) as Shape;
	} catch {
		throw new Error(`the last output line is not JSON:\n${out}\n${err}`);
	}
}

/** A temporary directory for one test. */
export class TempFolder {
	readonly path = mkdtempSync(join(tmpdir(), "quorate-cli-"));

	file(name: string): string {
		return join(this.path, name);
	}

	remove(): void {
		rmSync(this.path, { recursive: true, force: true });
	}
}

/** The `--json` summary of `quorate run`. */
export interface RunJson {
	readonly lab: string;
	readonly variant: string;
	readonly seed: number;
	readonly executor: string;
	readonly finished: boolean;
	readonly virtualUs: number;
	readonly wallMs: number;
	readonly events: number;
	readonly messages: {
		readonly sent: number;
		readonly delivered: number;
		readonly dropped: { readonly [reason: string]: number };
	};
	readonly digest: string;
	readonly checks: readonly {
		readonly id: string;
		readonly ok: boolean;
		readonly result: string;
		readonly reason: string;
		readonly evidence: readonly unknown[];
	}[];
	readonly nodes: readonly {
		readonly name: string;
		readonly status: string;
		readonly incarnation: number;
		readonly lastError: string;
	}[];
	readonly saved: string | null;
}
