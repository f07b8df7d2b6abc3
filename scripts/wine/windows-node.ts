/** Runs Windows' Node under Wine. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeFolder, providePrefix, waitForServerExit, wineEnvironment } from "./prefix.ts";

export interface RunOptions {
	readonly cwd: string;
	readonly env?: NodeJS.ProcessEnv;
	/** Copies the output to this process's while the program runs. */
	readonly isLive?: boolean;
}

export interface RunResult {
	/** Null after a signal. */
	readonly status: number | null;
	/** Both stdout and stderr. */
	readonly output: string;
}

const pollMs = 200;
const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Wine shows Linux's root folder as drive Z. */
export const windowsPathOf = (path: string): string => `Z:${path.replaceAll("/", "\\")}`;

/** Prints what is appended to a file. @returns a function that prints the rest, and stops */
function follow(path: string): () => void {
	let printedBytes = 0;
	const print = (): void => {
		const bytes = readFileSync(path);
		process.stdout.write(bytes.subarray(printedBytes));
		printedBytes = bytes.length;
	};
	const timer = setInterval(print, pollMs);
	return () => {
		clearInterval(timer);
		print();
	};
}

export class WindowsNode {
	readonly prefix: string;
	#hasRun = false;

	private constructor(prefix: string) {
		this.prefix = prefix;
	}

	/** Exits with a message if Wine or Windows' Node cannot be had. */
	static async provide(): Promise<WindowsNode> {
		try {
			return new WindowsNode(await providePrefix());
		} catch (error) {
			const advice = "These tests need Wine and micromamba: see docs/development/testing.md#tests-under-wine";
			process.stderr.write(`${(error as Error).message}\n${advice}\n`);
			return process.exit(1);
		}
	}

	/** Runs node.exe with an empty input. Under Wine it cannot write to a pipe of Linux, so the output goes to a file. */
	async run(args: readonly string[], { cwd, env, isLive = false }: RunOptions): Promise<RunResult> {
		if (this.#hasRun) await waitForServerExit(this.prefix);
		this.#hasRun = true;
		const folder = mkdtempSync(join(tmpdir(), "quorate-wine-"));
		const outputPath = join(folder, "output");
		const output = openSync(outputPath, "a");
		const preload = JSON.stringify(windowsPathOf(join(import.meta.dirname, "creation-time.cjs")));
		const child = spawn("wine", [`${nodeFolder}\\node.exe`, ...args], {
			cwd,
			env: { ...wineEnvironment(this.prefix), NODE_OPTIONS: `--require ${preload}`, ...env },
			stdio: ["ignore", output, output],
		});
		const stopFollowing = isLive ? follow(outputPath) : undefined;
		const kill = (): boolean => child.kill();
		for (const signal of signals) process.once(signal, kill);
		try {
			const [status] = await once(child, "exit");
			return { status, output: readFileSync(outputPath, "utf8") };
		} finally {
			for (const signal of signals) process.off(signal, kill);
			stopFollowing?.();
			closeSync(output);
			rmSync(folder, { recursive: true });
		}
	}
}
