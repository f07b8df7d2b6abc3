/**
 * `node scripts/sandbox/measure-limits.ts [TEST:SOLUTION...]` runs the programs in `solutions` under the tests in
 * challenges.ts, over the default seeds of `quorate test`, and prints the most that a node used of each limit. Fuel is a
 * count, so the table is the same on every computer. docs/development/sandbox.md derives the limits from it.
 */
import { resolve } from "node:path";
import type { EventObserver } from "../../src/core/log-sink.ts";
import type { SandboxScript } from "../../src/core/sandbox/sandbox-api.ts";
import { installSandboxEngine, type OpenSandbox, type SandboxOptions } from "../../src/core/sandbox/sandbox-engine.ts";
import { parseSpecOverrides, parseWorkloadOptions, type TestFlags } from "../../src/main/cli/test/test-flags.ts";
import { testInTurn } from "../../src/main/maelstrom/test-run.ts";
import { prepareWorkloadTest } from "../../src/main/maelstrom/workload-lab.ts";
import { readProgram } from "../../src/main/programs/program-files.ts";
import { sandboxLimits } from "../../src/main/sandbox/limits.ts";
import { QuickJsEngine } from "../../src/main/sandbox/quickjs-engine.ts";
import { workOf } from "../../src/main/sandbox/work-budget.ts";
import { testVerdict } from "../../src/shared/batch/test-verdict.ts";
import { formatThousands, usPerSecond } from "../../src/shared/units.ts";
import { challenges } from "./challenges.ts";
import { instrumentedQuickJs } from "./instrument.ts";

const defaultRows = `1:echo 2:unique-ids 3a:flood 3b:flood 3c:flood 3d:flood 3d:union 3e:hub-sets 3e:hub-lists
	3d-partition:deltas 3d-partition:flood 4:counter 5a:kafka-memory 5b:kafka-store 5c:kafka-owners 6a:txn-loop
	6b:txn-loop 6c:txn-chain lin-kv:raft`.split(/\s+/);

const quantities = [
	"fuel in a step",
	"work per second",
	"heap bytes",
	"outputs in a step",
	"output bytes in a step",
	"message characters",
	"messages per second",
	"characters per second",
	"events",
] as const;
type Quantity = (typeof quantities)[number];

const limits = sandboxLimits;
const engine = new QuickJsEngine(instrumentedQuickJs(), limits);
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
		const { output, fuel = 0, memoryBytes = 0 } = result;
		const outputBytes = output.reduce((sum, { length }) => sum + length, 0);
		recordPeak("fuel in a step", fuel);
		recordPeak("heap bytes", memoryBytes);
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

function countEvents(): EventObserver {
	let count = 0;
	return { onEvent: () => recordPeak("events", ++count) };
}

const printRow = (cells: readonly string[]): void => void process.stdout.write(`| ${cells.join(" | ")} |\n`);

installSandboxEngine(() => ({ open: openMeasured }));
printRow(["test", "solution", "result", ...quantities, "limit of events"]);
for (const row of process.argv.length > 2 ? process.argv.slice(2) : defaultRows) {
	const [name = "", solution = ""] = row.split(":");
	const flags: TestFlags = { ...challenges[name], at: [] };
	const { entry, files } = readProgram(resolve(import.meta.dirname, "solutions", `${solution}.js`));
	const program = { service: `./${entry}`, files };
	const setup = prepareWorkloadTest(parseWorkloadOptions(flags), program, parseSpecOverrides(flags));
	peaks.clear();
	const { result } = await testInTurn(setup, { watch: countEvents });
	const { status, summary, explanation } = testVerdict(result, setup.spec);
	const counts = [...quantities.map((quantity) => peaks.get(quantity) ?? 0), setup.limits.eventsMax];
	printRow([
		name,
		solution,
		status === "passed" ? summary : `${summary} ${explanation}`,
		...counts.map(formatThousands),
	]);
}
