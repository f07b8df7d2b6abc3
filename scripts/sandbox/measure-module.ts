/**
 * `node scripts/sandbox/measure-module.ts TEST FILE.wasm...` runs WebAssembly programs under one of the tests in
 * challenges.ts, with seed 1, and prints the most that a node used of each limit. The figures are counts, so they are the same on
 * every computer. docs/development/sandbox.md derives the limits from them.
 */
import { basename } from "node:path";
import { installModuleEngine, type ModuleEngine } from "../../src/core/sandbox/sandbox-engine.ts";
import { parseSpecOverrides, parseWorkloadOptions, type TestFlags } from "../../src/main/cli/test/test-flags.ts";
import { testInTurn } from "../../src/main/maelstrom/test-run.ts";
import { prepareWorkloadTest } from "../../src/main/maelstrom/workload-lab.ts";
import { readProgram } from "../../src/main/programs/program-files.ts";
import { WasiEngine } from "../../src/main/sandbox/module-engine.ts";
import { hostLimits } from "../../src/main/sandbox/wasi/host-limits.ts";
import { workOf } from "../../src/main/sandbox/work-budget.ts";
import { testVerdict } from "../../src/shared/batch/test-verdict.ts";
import { formatThousands, usPerSecond } from "../../src/shared/units.ts";
import { challenges } from "./challenges.ts";

const quantities = [
	"fuel to load",
	"fuel in a step",
	"work per second",
	"memory bytes",
	"outputs in a step",
	"output bytes in a step",
] as const;
type Quantity = (typeof quantities)[number];

const engine = new WasiEngine({ entry: new URL("../../src/main/sandbox/module-thread.ts", import.meta.url) });
const peaks = new Map<Quantity, number>();

function recordPeak(quantity: Quantity, amount: number): void {
	peaks.set(quantity, Math.max(amount, peaks.get(quantity) ?? 0));
}

const openMeasured: ModuleEngine["open"] = (module, options) => {
	const sandbox = engine.open(module, options);
	const workBySecond: number[] = [];
	let isLoaded = false;
	const call: typeof sandbox.call = (input) => {
		const result = sandbox.call(input);
		if (!("outputBytes" in result)) return result;
		const second = Math.floor(options.nowUs() / usPerSecond);
		workBySecond[second] = (workBySecond[second] ?? 0) + workOf(hostLimits, result);
		recordPeak(isLoaded ? "fuel in a step" : "fuel to load", result.fuel);
		recordPeak("work per second", workBySecond[second]);
		recordPeak("memory bytes", result.memoryBytes);
		recordPeak("outputs in a step", result.output.length);
		recordPeak("output bytes in a step", result.outputBytes);
		isLoaded = true;
		return result;
	};
	return { call, peek: () => sandbox.peek(), close: () => sandbox.close() };
};

const printRow = (cells: readonly string[]): void => void process.stdout.write(`| ${cells.join(" | ")} |\n`);

const [testName = "", ...paths] = process.argv.slice(2);
const given = challenges[testName];
if (given === undefined) {
	process.stderr.write(`Name a test (${Object.keys(challenges).join(", ")}), and then the modules.\n`);
	process.exit(2);
}
installModuleEngine(() => ({ open: openMeasured }));
printRow(["program", "result", ...quantities]);
for (const path of paths) {
	const flags: TestFlags = { ...given, seeds: "1", at: [] };
	const { entry, files } = readProgram(path);
	const program = { service: `./${entry}`, files };
	const setup = prepareWorkloadTest(parseWorkloadOptions(flags), program, parseSpecOverrides(flags));
	peaks.clear();
	const { status, explanation } = testVerdict((await testInTurn(setup)).result, setup.spec);
	const counts = quantities.map((name) => formatThousands(peaks.get(name) ?? 0));
	printRow([basename(path), status === "passed" ? status : `${status}: ${explanation}`, ...counts]);
}
