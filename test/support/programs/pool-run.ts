/** A Python pool on the one computer, for the tests of each way to install Quorate. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

const fixtures = join(import.meta.dirname, "../../fixtures/python-programs");

export const poolProgramPath = join(fixtures, "pool-primes/main.py");

/** What CPython prints. */
export const poolOutput: string = JSON.parse(readFileSync(join(fixtures, "expected.json"), "utf8")).results[
	"pool-primes"
].stdout;

export const readPoolOutput = (folder: string): string => readFileSync(join(folder, "primes.txt"), "utf8");

/** The arguments of `quorate` that run the program, and download its output into `folder`. */
export function poolArguments(programPath: string, folder: string): readonly string[] {
	const lines = ["save main.py", "python main.py > primes.txt", "download primes.txt"];
	return [
		...["run", "one-computer", "--no-scenario", "--until", "12s", "--attach", programPath, "--downloads", folder],
		...lines.flatMap((line, position) => ["--at", `${3 + position}s ask laptop ${line}`]),
	];
}
