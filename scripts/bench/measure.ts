/**
 * Times each of Measure's questions with its default values, through the CLI. The window shows its first curve after one
 * run of each point, and then adds the other seeds.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram, withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const cli = join(import.meta.dirname, "..", "..", "out", "main", "cli.js");
const targetSeconds = 15;

/** About a minute of simulation time on one core. */
const program = `from multiprocessing import Pool

def steps(n):
    count = 0
    while n > 1:
        n = 3 * n + 1 if n % 2 else n // 2
        count += 1
    return count

if __name__ == "__main__":
    with Pool() as pool:
        print(max(pool.map(steps, range(1, 40_000))))
`;

async function timeMeasure(
	args: readonly string[],
): Promise<{ readonly seconds: number; readonly cpuSeconds: number }> {
	const startMs = performance.now();
	const { code, lastLine, cpuMs } = await runProgram(cli, ["measure", ...args, "--threads", "2"]);
	if (code !== 0 || !lastLine.includes("Each point")) throw new Error(`measure ended with ${code}: ${lastLine}`);
	return { seconds: rounded((performance.now() - startMs) / 1_000), cpuSeconds: rounded(cpuMs / 1_000) };
}

export function benchMeasure(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const path = join(folder, "steps.py");
		writeFileSync(path, program);
		const questions = {
			machines: ["one-computer"],
			python: ["one-computer", "--line", "python steps.py", "--before", "save steps.py", "--attach", path],
			copies: ["one-computer", "--down", "20"],
			servers: ["front-door"],
		};
		const metrics: { [name: string]: number } = {};
		const notes: string[] = [];
		for (const [name, args] of Object.entries(questions)) {
			const first = await timeMeasure([...args, "--seeds", "1"]);
			const all = await timeMeasure(args);
			metrics[`${name}Seconds`] = first.seconds;
			notes.push(
				`${name}: ${first.cpuSeconds} s of CPU, and ${all.seconds} s (${all.cpuSeconds} s of CPU) with all seeds`,
			);
		}
		return {
			name: "measure",
			metrics,
			target: `each first curve within ${targetSeconds} s on two cores`,
			isTargetMet: Object.values(metrics).every((seconds) => seconds <= targetSeconds),
			note: notes.join("; "),
		};
	});
}
