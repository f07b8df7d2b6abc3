/** Maelstrom's challenge 3d in the sandbox, with a program whose nodes send each other their whole sets of integers. */
import { join } from "node:path";
import { type BenchOptions, cliOf, compareWithBaseline, type Measurements } from "./baseline.ts";
import { runProgram } from "./lab-child.ts";
import type { BenchResult } from "./result.ts";

const program = join(import.meta.dirname, "whole-sets-program.js");
const challenge3d = "--workload broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100".split(" ");

async function measure(checkout: string): Promise<Measurements> {
	const startMs = performance.now();
	const { code, lastLine, cpuMs } = await runProgram(cliOf(checkout), ["test", program, ...challenge3d]);
	// A program that is stopped early would look fast.
	if (code !== 0) throw new Error(`the test ended with ${code} in ${checkout}: ${lastLine}`);
	return { seconds: (performance.now() - startMs) / 1_000, cpuSeconds: cpuMs / 1_000 };
}

export function benchWholeSets(options: BenchOptions): Promise<BenchResult> {
	return compareWithBaseline({ name: "whole-sets", measure }, options);
}
