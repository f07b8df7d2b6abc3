/**
 * `npm run faults -- raft --seeds 2000` searches for random faults that make a service violate an invariant. Prints a
 * minimal set of faults and a command that reproduces the failure. Without arguments, lists the services.
 */
import { type ChildProcess, fork } from "node:child_process";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { type Fault, parseFault } from "../src/engine/faults/fault.ts";
import { replayOf } from "../src/engine/faults/seed-runs.ts";
import type { Plan } from "../src/shared/plan/plan.ts";
import { tryParseDurationUs } from "../src/shared/units.ts";
import type { ServiceUnderTest } from "../test/simulator/faults/cluster.ts";
import { runUnderFaults } from "../test/simulator/faults/run.ts";
import { type Failure, problemKind, reproCommand, search, shrink } from "../test/simulator/faults/search.ts";
import { servicesNotTested, servicesUnderTest } from "../test/simulator/faults/services.ts";

const usage = `npm run faults -- SERVICE... [--seeds 2000] [--from 1] [--parts 1]
npm run faults -- SERVICE --seed 7 [--at "120ms crash n1 for 1s"]...
SERVICE is all, or one of these. Excluded faults are outside its fault model: the search skips them or waives the affected invariants.`;

interface Settings {
	readonly services: readonly ServiceUnderTest[];
	readonly from: number;
	readonly seeds: number;
	/** Number of worker processes (`--parts`). */
	readonly parts: number;
	/** Zero-based index of this worker (`--part`); null in the parent. */
	readonly part: number | null;
	/** The only seed to run; null for a search. */
	readonly seed: number | null;
	/** Faults to replay, from `--at`. */
	readonly at: readonly string[] | undefined;
}

function readSettings(): Settings {
	const { values, positionals } = parseArgs({
		allowPositionals: true,
		options: {
			seeds: { type: "string", default: "200" },
			from: { type: "string", default: "1" },
			parts: { type: "string", default: String(availableParallelism()) },
			part: { type: "string" },
			seed: { type: "string" },
			at: { type: "string", multiple: true },
		},
	});
	return {
		services: positionals.includes("all") ? servicesUnderTest : positionals.map(findService),
		from: parseCount(values.from, "from"),
		seeds: parseCount(values.seeds, "seeds", 1),
		parts: parseCount(values.parts, "parts", 1),
		part: values.part === undefined ? null : parseCount(values.part, "part"),
		seed: values.seed === undefined ? null : parseCount(values.seed, "seed"),
		at: values.at,
	};
}

function findService(name: string): ServiceUnderTest {
	const service = servicesUnderTest.find((candidate) => candidate.name === name);
	if (service === undefined)
		throw new Error(
			`Service not found: "${name}". Services: ${servicesUnderTest.map((known) => known.name).join(", ")}`,
		);
	return service;
}

function parseCount(text: string, option: string, min = 0): number {
	const count = Number(text);
	if (Number.isSafeInteger(count) && count >= min) return count;
	throw new Error(`--${option} takes a whole number from ${min}, not "${text}"`);
}

/** Sent from a worker to the parent. */
interface FailureReport {
	readonly service: string;
	readonly failure: Failure;
}

const print = (line: string): boolean => process.stdout.write(`${line}\n`);

function readFault(text: string, plan: Plan): Fault {
	const [time = "", ...words] = text.trim().split(" ");
	const atUs = tryParseDurationUs(time);
	if (atUs === undefined || words.length === 0)
		throw new Error(`--at takes a time and a command, such as '120ms crash n1', not "${text}"`);
	return parseFault({ kind: null, atUs, line: words.join(" "), durationUs: 0 }, plan);
}

/** Runs one seed. @returns true if no problem was found */
function runSeed(service: ServiceUnderTest, seed: number, faultTexts: readonly string[] | undefined): boolean {
	if (faultTexts === undefined) {
		const failure = search(service, seed);
		if (failure !== null) printFailure({ service: service.name, failure: shrink(service, failure) });
		else print("No problem found");
		return failure === null;
	}
	const cluster = service.cluster(seed);
	const { problems } = runUnderFaults({
		cluster,
		seed,
		planned: replayOf(faultTexts.map((text) => readFault(text, cluster.plan))),
	});
	for (const problem of problems.length === 0 ? ["No problem found"] : problems) print(problem);
	return problems.length === 0;
}

function printFailure({ service, failure }: FailureReport): void {
	print(`FAIL ${service}, seed ${failure.seed}`);
	for (const problem of failure.problems) print(`  ${problem}`);
	print(`  To repeat it: ${reproCommand(service, failure)}`);
}

/** Searches one worker's share of the seeds. Shrinks the first failure of each kind. */
function searchAsWorker({ services, from, seeds, parts }: Settings, part: number): void {
	const seenKinds = new Set<string>();
	for (const service of services) {
		for (let seed = from + part; seed < from + seeds; seed += parts) {
			const failure = search(service, seed);
			if (failure === null) continue;
			const kind = `${service.name} ${problemKind(failure.problems[0] ?? "")}`;
			const report: FailureReport = {
				service: service.name,
				failure: seenKinds.has(kind) ? failure : shrink(service, failure),
			};
			seenKinds.add(kind);
			process.send?.(report);
		}
	}
	process.disconnect?.();
}

/** @returns the number of failed seeds */
async function searchInParallel(service: ServiceUnderTest, { from, seeds, parts }: Settings): Promise<number> {
	const startMs = performance.now();
	const seedsByKind = new Map<string, number[]>();
	const children = Array.from({ length: parts }, (_, part): ChildProcess => {
		const options = Object.entries({ part, parts, seeds, from }).flatMap(([name, value]) => [
			`--${name}`,
			String(value),
		]);
		return fork(fileURLToPath(import.meta.url), [service.name, ...options]);
	});
	for (const child of children) {
		child.on("message", (message) => {
			const report = message as FailureReport;
			const kind = problemKind(report.failure.problems[0] ?? "");
			const failedSeeds = seedsByKind.get(kind) ?? [];
			if (failedSeeds.length === 0) printFailure(report);
			seedsByKind.set(kind, [...failedSeeds, report.failure.seed]);
		});
	}
	const exitCodes = await Promise.all(children.map((child) => new Promise((resolve) => child.once("close", resolve))));
	if (exitCodes.some((status) => status !== 0))
		throw new Error(`A worker that searched ${service.name} exited early. Not all of its seeds were tried.`);
	const failedCount = [...seedsByKind.values()].reduce((sum, list) => sum + list.length, 0);
	print(
		`${failedCount === 0 ? "ok  " : "FAIL"} ${service.name}: ${seeds} seeds, ${failedCount} failed, ${((performance.now() - startMs) / 1_000).toFixed(0)} s`,
	);
	for (const [kind, list] of seedsByKind) print(`  ${kind}: seeds ${list.sort((a, b) => a - b).join(" ")}`);
	return failedCount;
}

function printUsage(): void {
	print(usage);
	for (const { name, excludedFaults } of servicesUnderTest) print(`  ${name.padEnd(18)} excluded: ${excludedFaults}`);
	print("Not tested:");
	for (const [name, reason] of Object.entries(servicesNotTested)) print(`  ${name.padEnd(18)} ${reason}`);
}

async function main(): Promise<void> {
	const settings = readSettings();
	const [firstService] = settings.services;
	if (firstService === undefined) printUsage();
	else if (settings.part !== null) searchAsWorker(settings, settings.part);
	else if (settings.seed !== null) process.exitCode = runSeed(firstService, settings.seed, settings.at) ? 0 : 1;
	else {
		let failedCount = 0;
		for (const service of settings.services) failedCount += await searchInParallel(service, settings);
		process.exitCode = failedCount === 0 ? 0 : 1;
	}
}

try {
	await main();
} catch (error) {
	process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
	process.exitCode = 2;
}
