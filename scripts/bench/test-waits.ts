/** How long users wait for `quorate test`: for a failing Go program, a failing exercise, and passing Go programs. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mistakeOf, starterOf } from "../../test/programs/exercises/exercise-cases.ts";
import { buildGoProgram } from "../../test/support/programs/go.ts";
import { type BenchOptions, compareWithBaseline, type Measurements } from "./baseline.ts";
import { timeCommand } from "./command-line.ts";
import { withGo } from "./go-programs.ts";
import { runProgram, withTempFolder } from "./lab-child.ts";
import type { BenchResult } from "./result.ts";

const load = "--concurrency 2n --rate 1000";
const challenge5a = `-w kafka --node-count 1 ${load}`;
const challenge6c = `-w txn-rw-register --node-count 2 ${load} --availability total --consistency-models read-committed --nemesis partition`;
const smallTest = "--time-limit 6 --rate 20 --seeds 2";
const failedCode = 1;

/** The first line of the report of a failure. */
const failurePattern = /^Seed \d+ fails/m;

const goSource = (name: string): string => readFileSync(join(import.meta.dirname, "go", name), "utf8");

/** A later option replaces an earlier one. */
const sized = (options: string, { isSmall }: BenchOptions): readonly string[] =>
	(isSmall ? `${options} ${smallTest}` : options).split(" ");

async function timeFailure(checkout: string, args: readonly string[]): Promise<readonly [number, number]> {
	const { failureMs, totalMs, output } = await timeCommand(checkout, ["test", ...args], {
		exitCode: failedCode,
		failurePattern,
	});
	if (Number.isNaN(failureMs)) throw new Error(`${checkout} reported no failed seed:\n${output}`);
	return [failureMs, totalMs];
}

export function benchFailingGo(options: BenchOptions): Promise<BenchResult> {
	const name = "failing-go";
	return withGo(name, (folder) => {
		const main = goSource("txn.go").replace("refusesWhenCutOff = false", "refusesWhenCutOff = true");
		const test = [buildGoProgram(folder, { main }), ...sized(`${challenge6c} --time-limit 20`, options)];
		const measure = async (checkout: string): Promise<Measurements> => {
			const [firstReportMs, endMs] = await timeFailure(checkout, test);
			return { firstReportMs, endMs };
		};
		return compareWithBaseline({ name, measure }, options);
	});
}

export function benchFailingExercise(options: BenchOptions): Promise<BenchResult> {
	const exercise = "load-balancer";
	const mistakes = ["has no health checks", "checks only the dead backends while there are any"];
	const sources = [
		starterOf(exercise),
		...(options.isSmall ? [] : mistakes.map((title) => mistakeOf(exercise, title))),
	];
	return withTempFolder((folder) => {
		const file = join(folder, `${exercise}.js`);
		const timeProgram = (checkout: string, source: string): ReturnType<typeof timeFailure> => {
			writeFileSync(file, source);
			return timeFailure(checkout, [file, "--exercise", exercise]);
		};
		const measure = async (checkout: string): Promise<Measurements> => {
			// Fills Node's cache of compiled code, as a user's earlier tests would.
			await timeProgram(checkout, starterOf(exercise));
			const sums = { firstVerdictMs: 0, endMs: 0 };
			for (const source of sources) {
				const [firstVerdictMs, endMs] = await timeProgram(checkout, source);
				sums.firstVerdictMs += firstVerdictMs;
				sums.endMs += endMs;
			}
			return sums;
		};
		return compareWithBaseline({ name: "failing-exercise", measure }, options);
	});
}

/** The fuel of one short run. It is a count, so a longer run would only cost time. */
async function countFuel(checkout: string, test: readonly string[]): Promise<number> {
	const script = join(import.meta.dirname, "module-fuel.ts");
	const { code, lastLine } = await runProgram(script, [checkout, ...test, "--time-limit", "2", "--seeds", "1"]);
	if (code !== 0 || !(Number(lastLine) > 0)) throw new Error(`no fuel was counted in ${checkout}: ${lastLine}`);
	return Number(lastLine);
}

export function benchPassingGo(options: BenchOptions): Promise<BenchResult> {
	const name = "passing-go";
	return withGo(name, async (folder) => {
		const build = (file: string): string => buildGoProgram(join(folder, file), { main: goSource(file) });
		const tests = {
			challenge5aMs: [build("kafka.go"), ...sized(`${challenge5a} --time-limit 20`, options)],
			challenge6cMs: [build("txn.go"), ...sized(`${challenge6c} --time-limit 5`, options)],
		};
		/** The digests and the fuel of this checkout, and then of the baseline. */
		const outcomes: string[] = [];
		const measure = async (checkout: string): Promise<Measurements> => {
			const times: [string, number][] = [];
			const counts: string[] = [];
			for (const [metric, test] of Object.entries(tests)) {
				const { totalMs, output } = await timeCommand(checkout, ["test", ...test, "--json"]);
				const { digest } = JSON.parse(output) as { readonly digest: string };
				times.push([metric, totalMs]);
				counts.push(`digest ${digest.slice(0, 16)}, fuel ${await countFuel(checkout, test)}`);
			}
			outcomes.push(counts.join("; "));
			return Object.fromEntries(times);
		};
		const result = await compareWithBaseline({ name, measure }, options);
		if (options.baseline === null) return result;
		const isEqual = new Set(outcomes).size === 1;
		return {
			...result,
			target: `${result.target}; equal digests and fuel`,
			isTargetMet: result.isTargetMet && isEqual,
			note: `${result.note}. ${isEqual ? "Equal" : "DIFFERENT"}: ${[...new Set(outcomes)].join(" / baseline: ")}`,
		};
	});
}
