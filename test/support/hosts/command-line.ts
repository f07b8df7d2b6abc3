/** Runs the CLI in the test's own process. cli-process.ts starts the built one, which costs half a second more. */
import { Writable } from "node:stream";
import type { WriteStream } from "node:tty";
import { executeCommandLine } from "../../../src/main/cli/program.ts";
import { StandbyPool } from "../../../src/main/cli/standby-pool.ts";
import { Terminal } from "../../../src/main/cli/terminal.ts";

export interface CliOutput {
	/** The exit code; null if a signal ended the process. */
	readonly code: number | null;
	readonly out: string;
	readonly err: string;
}

function streamInto(chunks: Buffer[]): WriteStream {
	const stream = new Writable({
		write(chunk: Buffer, _, done) {
			chunks.push(Buffer.from(chunk));
			done();
		},
	});
	return stream as unknown as WriteStream;
}

export async function runCli(args: readonly string[]): Promise<CliOutput> {
	const out: Buffer[] = [];
	const err: Buffer[] = [];
	const code = await executeCommandLine(
		args,
		new StandbyPool(null),
		new Terminal(streamInto(out), streamInto(err), {}),
	);
	return { code, out: Buffer.concat(out).toString(), err: Buffer.concat(err).toString() };
}

/** Changes the working directory for `runCli`. @returns a function that changes it back, as a hook may return */
export function enterFolder(path: string): () => void {
	const previous = process.cwd();
	process.chdir(path);
	return () => process.chdir(previous);
}

/** Exit codes of a completed run, whatever the results of its checks. */
export const completedRunCodes: readonly number[] = [0, 1, 4, 5];

/**
 * Records a run to a session file. Failed checks are accepted, because a shortened run may fail checks meant for the
 * full one.
 */
export async function record(path: string, args: readonly string[]): Promise<void> {
	const { code, err } = await runCli(["run", ...args, "--executor", "inline", "--save", path]);
	if (!completedRunCodes.includes(code ?? -1)) throw new Error(`${args.join(" ")}: ${code} ${err}`);
}

/** Parses the last line of `--json` output. */
export function parseLastJson<Shape>({ out, err }: CliOutput): Shape {
	const line = out.trimEnd().split("\n").at(-1) ?? "";
	try {
		return JSON.parse(line) as Shape;
	} catch {
		throw new Error(`the last output line is not JSON:\n${out}\n${err}`);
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
