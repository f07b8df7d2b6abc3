/**
 * `node scripts/sandbox/measure-limits.ts [SOLUTION...]` runs the solutions in `solutions` under the largest tests that
 * Maelstrom and Gossip Glomers publish, and prints the most that a node used of each limit. Fuel is a count, so the
 * table is the same on every computer. docs/development/sandbox-limits.md derives the limits from it.
 */
import { join } from "node:path";
import { testVerdict } from "../../src/application/batch/test-verdict.ts";
import type { SandboxScript } from "../../src/core/sandbox/sandbox-api.ts";
import { installSandboxEngine, type OpenSandbox, type SandboxOptions } from "../../src/core/sandbox/sandbox-engine.ts";
import { parseSpecOverrides, parseWorkloadOptions, type TestFlags } from "../../src/main/cli/test/test-flags.ts";
import { testInTurn } from "../../src/main/maelstrom/test-run.ts";
import { prepareWorkloadTest } from "../../src/main/maelstrom/workload-lab.ts";
import { readProgram } from "../../src/main/run/program-files.ts";
import { sandboxLimits } from "../../src/main/sandbox/limits.ts";
import { QuickJsEngine } from "../../src/main/sandbox/quickjs-engine.ts";
import { workOf } from "../../src/main/sandbox/work-budget.ts";
import { latestSandboxVersion } from "../../src/shared/program/sandbox-version.ts";
import { formatThousands, usPerSecond } from "../../src/shared/units.ts";
import { instrumentedQuickJs } from "./instrument.ts";

const challenge3d = { workload: "broadcast", nodeCount: "25", timeLimit: "20", rate: "100", latency: "100" };
const nemesis = { nemesis: "partition" };
const tests: readonly (readonly [solution: string, flags: Omit<TestFlags, "at">])[] = [
	["hub-sets", challenge3d],
	["hub-lists", challenge3d],
	["union", challenge3d],
	["deltas", { ...challenge3d, ...nemesis }],
	["flood", { ...challenge3d, ...nemesis }],
	["unique-ids", { workload: "unique-ids", nodeCount: "3", timeLimit: "30", rate: "1000", ...nemesis }],
	["raft", { workload: "lin-kv", nodeCount: "3", concurrency: "10n", rate: "100", nemesisInterval: "3", ...nemesis }],
];

const quantities = [
	"fuel in a step",
	"work per second",
	"heap bytes",
	"outputs in a step",
	"output bytes in a step",
	"message characters",
	"messages per second",
	"characters per second",
] as const;
type Quantity = (typeof quantities)[number];

const limits = sandboxLimits[latestSandboxVersion];
const engine = new QuickJsEngine(instrumentedQuickJs(latestSandboxVersion), limits);
const peaks = new Map<Quantity, number>();

function recordPeak(quantity: Quantity, amount: number): void {
	peaks.set(quantity, Math.max(amount, peaks.get(quantity) ?? 0));
}

function openMeasured(scripts: readonly SandboxScript[], options: SandboxOptions): OpenSandbox {
	const sandbox = engine.open(scripts, options);
	const sums = new Map<string, number>();
	const addToSecond = (quantity: Quantity, amount: number): void => {
		const key = `${quantity} ${Math.floor(options.nowUs() / usPerSecond)}`;
		const sum = amount + (sums.get(key) ?? 0);
		sums.set(key, sum);
		recordPeak(quantity, sum);
	};
	const call: OpenSandbox["call"] = (input) => {
		const result = sandbox.call(input);
		const { output } = result;
		const { fuel, heapBytes } = sandbox.usage;
		const outputBytes = output.reduce((sum, { length }) => sum + length, 0);
		recordPeak("fuel in a step", fuel);
		recordPeak("heap bytes", heapBytes);
		recordPeak("outputs in a step", output.length);
		recordPeak("output bytes in a step", outputBytes);
		addToSecond("work per second", workOf(limits, { fuel, output, outputBytes }));
		for (const { length } of output.filter((effect) => effect.startsWith('["stdout"'))) {
			recordPeak("message characters", length);
			addToSecond("messages per second", 1);
			addToSecond("characters per second", length);
		}
		return result;
	};
	return { call, peek: (input) => sandbox.peek(input), close: () => sandbox.close() };
}

const printRow = (cells: readonly string[]): void => void process.stdout.write(`| ${cells.join(" | ")} |\n`);

installSandboxEngine(() => ({ open: openMeasured }));
printRow(["solution", "result", ...quantities, "events", "limit of events"]);
const selected = process.argv.slice(2);
for (const [solution, given] of tests.filter(([name]) => selected.length === 0 || selected.includes(name))) {
	const flags: TestFlags = { ...given, seeds: "1", at: [] };
	const { entry, files } = readProgram(join(import.meta.dirname, "solutions", `${solution}.js`));
	const program = { service: `./${entry}`, files };
	const setup = prepareWorkloadTest(parseWorkloadOptions(flags), program, parseSpecOverrides(flags));
	peaks.clear();
	const { result, run } = await testInTurn(setup);
	const { status, explanation } = testVerdict(result, setup.spec);
	const counts = [
		...quantities.map((name) => peaks.get(name) ?? 0),
		run?.checked?.eventCount ?? 0,
		setup.limits.eventsMax,
	];
	printRow([solution, status === "passed" ? status : `${status}: ${explanation}`, ...counts.map(formatThousands)]);
}
