/** Finds Go, and builds programs with it, for slow tests and benchmarks. Builds never use the network. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { rootDirectory } from "../../architecture/files.ts";
import { skipReasonUnless } from "../other-programs.ts";

/** The first version with `GOOS=wasip1` is 1.21. */
const minorVersionMin = 21;

/** A broadcast that never retries. Its `node.go` implements the protocol for any `main.go`. */
export const goExampleFolder = join(rootDirectory, "resources/programs/examples/go");

const goCommand = process.env.QUORATE_GO ?? "go";
const environment = { ...process.env, GOPROXY: "off", GOTOOLCHAIN: "local", GOWORK: "off", CGO_ENABLED: "0" };

function findSkipReason(): string | null {
	const { stdout } = spawnSync(goCommand, ["version"], { encoding: "utf8", env: environment });
	const minorVersion = Number(/ go1\.(\d+)/.exec(stdout ?? "")?.[1] ?? 0);
	const isInstalled = minorVersion >= minorVersionMin;
	const reason = `needs Go 1.${minorVersionMin} or newer, on the path or in QUORATE_GO`;
	if (!isInstalled && process.env.QUORATE_GO !== undefined)
		throw new Error(`${goCommand} does not work: the test ${reason}`);
	return skipReasonUnless(isInstalled, reason);
}

/** Null if Go can build WebAssembly programs. */
export const goSkipReason = findSkipReason();

export interface GoBuildOptions {
	/** Replaces the example's `main.go`. */
	readonly main?: string;
	/** Builds an executable for `--bin` instead of a module. */
	readonly isNative?: boolean;
}

/**
 * Copies the example into `folder`, and builds it there.
 * @returns the path of `node.wasm`, or of the executable
 */
export function buildGoProgram(folder: string, { main, isNative = false }: GoBuildOptions = {}): string {
	mkdirSync(folder, { recursive: true });
	cpSync(goExampleFolder, folder, { recursive: true });
	if (main !== undefined) writeFileSync(join(folder, "main.go"), main);
	const output = join(folder, isNative ? "node.exe" : "node.wasm");
	const target = isNative ? {} : { GOOS: "wasip1", GOARCH: "wasm" };
	execFileSync(goCommand, ["build", "-buildvcs=false", "-o", output, "."], {
		cwd: folder,
		env: { ...environment, ...target },
		stdio: "pipe",
	});
	return output;
}
