/** The options of `quorate test`. Those of a workload have Maelstrom's names, units and defaults. */
import { type Command, Option } from "commander";
import { rateMax, type WorkloadName, workloadNames } from "../../os/maelstrom/config.ts";
import { topologyNames } from "../../os/maelstrom/topology.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type SearchSpec, searchLimits } from "../../shared/search/search-spec.ts";
import { closestMatch } from "../../shared/text/nearest.ts";
import { formatDurationUs, tryParseDurationUs, usPerSecond } from "../../shared/units.ts";
import { latencyDistributions, type WorkloadOptions } from "../maelstrom/workload-lab.ts";
import { parseSeed } from "../run/options.ts";
import { type LibraryFlag, libraryOption } from "./library-flag.ts";
import { collect, parseChoice, parseWholeNumber } from "./run-flags.ts";

/** The options that describe the generated lab, by their property in the flags. */
const labOptions = {
	workload: ["-w, --workload <name>", workloadNames.join(", ")],
	nodeCount: ["--node-count <n>", "nodes that run the program (default: 5)"],
	concurrency: ["--concurrency <n>", "clients: a number, or 2n for two per node (default: 1n, for lin-kv 2n)"],
	timeLimit: ["--time-limit <seconds>", "how long the clients send requests, in simulation time (default: 60)"],
	rate: ["--rate <n>", "requests per second, of all clients together (default: 5)"],
	latency: ["--latency <ms>", "mean latency between nodes (default: 0)"],
	latencyDist: ["--latency-dist <name>", `${latencyDistributions.join(", ")} (default: constant)`],
	topology: ["--topology <name>", `neighbours for broadcast: ${topologyNames.join(", ")} (default: grid)`],
	availability: ["--availability <share>", "share of requests that must succeed: 0 to 1, or total"],
} as const;

const nemesisOptions = {
	nemesis: ["--nemesis <faults>", "partition: split and heal the network at random"],
	nemesisInterval: ["--nemesis-interval <seconds>", "mean time between splitting and healing (default: 10)"],
} as const;

type WorkloadFlags = { readonly [key in keyof typeof labOptions | keyof typeof nemesisOptions]?: string };

export interface TestFlags extends WorkloadFlags, LibraryFlag {
	readonly exercise?: string;
	readonly level?: string;
	readonly bin?: string;
	readonly root?: string;
	readonly seeds?: string;
	readonly testCount?: string;
	readonly seed?: string;
	readonly at: readonly string[];
	readonly maxEvents?: string;
	readonly threads?: string;
	readonly save?: string;
	readonly force?: boolean;
	readonly json?: boolean;
}

const logAdvice = "Save the run with --save FILE, and list its messages and log lines with quorate replay FILE.";
const nodesAdvice = "Use --node-count. The nodes are named n0, n1 and so on.";
const workloadAdvice = `It belongs to a workload that Quorate does not have. The workloads are ${workloadNames.join(", ")}.`;

/** Maelstrom's other options, with what to do instead. */
const refusedOptions: { readonly [name: string]: string } = {
	"log-stderr": logAdvice,
	"log-net-send": logAdvice,
	"log-net-recv": logAdvice,
	node: nodesAdvice,
	nodes: nodesAdvice,
	"nodes-file": nodesAdvice,
	"consistency-models": workloadAdvice,
	"key-count": workloadAdvice,
	"max-txn-length": workloadAdvice,
	"max-writes-per-key": workloadAdvice,
};

const seedsWithNemesis = 10;

export function addTestOptions(command: Command): Command {
	for (const [flags, help] of [...Object.values(labOptions), ...Object.values(nemesisOptions)])
		command.option(flags, help);
	for (const [name, advice] of Object.entries(refusedOptions)) {
		command.addOption(new Option(`--${name} [value]`).hideHelp()).on(`option:${name}`, () => {
			// An unsupported workload is the more useful answer.
			const { workload } = command.opts<WorkloadFlags>();
			if (workload !== undefined) parseWorkload(workload);
			throw new QuorateError("usage", `Maelstrom's option --${name} is not supported`, { advice });
		});
	}
	return command
		.option("--exercise <name>", "run the test of an exercise instead of a workload: its name, or a lesson file")
		.option("--level <id>", "with --exercise: test only this level")
		.option("--bin <command>", "run this program as real processes, in real time and outside the sandbox")
		.addOption(
			new Option(
				"--root <folder>",
				"the folder that the program's imports must stay in (default: that of the program)",
			).conflicts(["bin", "exercise"]),
		)
		.option(
			"--seeds <n>",
			`number of seeds (default: that of the exercise, ${seedsWithNemesis} with --nemesis in the sandbox, otherwise 1)`,
		)
		.addOption(new Option("--test-count <n>").hideHelp().conflicts("seeds"))
		.option("--seed <n>", "first seed: a whole number or random (default: 1)")
		.option("--at <line>", 'add a command to every run, such as "6s crash n1 for 2s"; can be repeated', collect, [])
		.option("--max-events <n>", "events for each run (default: depends on the size of the test)")
		.option("--threads <n>", "seeds at once (default: one for each core)")
		.option("--save <file>", "save the failing run as a session, or else the last run")
		.option("--force", "replace an existing session")
		.option("--json", "print the result as JSON")
		.option(...libraryOption);
}

const longName = (flags: string): string => /--[a-z-]+/.exec(flags)?.[0] ?? flags;

function givenOptions(
	flags: WorkloadFlags,
	options: { readonly [key: string]: readonly [string, string] },
): readonly string[] {
	return Object.entries(options).flatMap(([key, [name]]) => {
		const value = flags[key as keyof WorkloadFlags];
		return value === undefined ? [] : [longName(name), value];
	});
}

/** The given options of the lab and of the nemesis, as arguments. */
export const labArguments = (flags: TestFlags): readonly string[] => givenOptions(flags, labOptions);
export const nemesisArguments = (flags: TestFlags): readonly string[] => givenOptions(flags, nemesisOptions);

const decimal = /^(\d+\.?\d*|\.\d+)$/;

function parseNumber(
	name: string,
	text: string,
	{ max, expected }: { readonly max: number; readonly expected: string },
): number {
	if (decimal.test(text) && Number(text) <= max) return Number(text);
	throw new QuorateError("usage", `${name} must be ${expected}; found "${text}"`);
}

/** A number has Maelstrom's unit for the option. A duration such as `500ms` has its own. */
function parseTime(
	name: string,
	text: string,
	{ unit, minUs, maxUs }: { readonly unit: "seconds" | "milliseconds"; readonly minUs: number; readonly maxUs: number },
): number {
	const us = decimal.test(text)
		? Math.round(Number(text) * (unit === "seconds" ? usPerSecond : 1_000))
		: tryParseDurationUs(text);
	if (us !== undefined && us >= minUs && us <= maxUs) return us;
	const range = `from ${minUs === 0 ? 0 : formatDurationUs(minUs)} to ${formatDurationUs(maxUs)}`;
	throw new QuorateError(
		"usage",
		`${name} must be a number of ${unit}, or a duration with a unit, ${range}; found "${text}"`,
	);
}

const otherWorkloads = ["kafka", "txn-list-append", "txn-rw-register"];

function parseWorkload(text: string | undefined): WorkloadName {
	const advice = `The workloads are ${workloadNames.join(", ")}.`;
	if (text === undefined)
		throw new QuorateError("usage", "Give --workload NAME or --exercise NAME", {
			advice: `${advice} To list the exercises: quorate exercise.`,
		});
	const workload = workloadNames.find((name) => name === text);
	if (workload !== undefined) return workload;
	if (otherWorkloads.includes(text))
		throw new QuorateError("usage", `Maelstrom's workload ${text} is not supported`, { advice });
	const near = closestMatch(text, workloadNames);
	throw new QuorateError("usage", `Unknown workload: "${text}"${near === undefined ? "" : `; did you mean ${near}?`}`, {
		advice,
	});
}

/** With these, the generated lab stays below the limit of links. */
const nodeCountMax = 100;
const clientLinksMax = 10_000;
const clientCountMax = 500;

function parseConcurrency(text: string, nodeCount: number): number {
	const [, digits, perNode] = /^(\d{1,9})(n?)$/.exec(text) ?? [];
	const count = Number(digits) * (perNode === "n" ? nodeCount : 1);
	const max = Math.min(clientCountMax, Math.floor(clientLinksMax / nodeCount));
	if (count >= 1 && count <= max) return count;
	throw new QuorateError(
		"usage",
		`--concurrency must be a number such as 10, or 2n for two per node, and give 1 to ${max} clients; found "${text}"`,
	);
}

const hourUs = 3_600 * usPerSecond;

function parsePartitionInterval(
	{ nemesis, nemesisInterval }: TestFlags,
	{ nodeCount, timeLimitUs, ratePerSecond }: Pick<WorkloadOptions, "nodeCount" | "timeLimitUs" | "ratePerSecond">,
): number | null {
	if (nemesis === undefined) {
		if (nemesisInterval !== undefined) throw new QuorateError("usage", "--nemesis-interval needs --nemesis partition");
		return null;
	}
	const other = nemesis.split(",").find((name) => name.trim() !== "partition");
	if (other !== undefined)
		throw new QuorateError("usage", `The nemesis "${other.trim()}" is not supported`, {
			advice: 'The only nemesis is partition. For other faults use --at, such as --at "6s crash n1 for 2s".',
		});
	if (nodeCount < 2) throw new QuorateError("usage", "--nemesis partition needs at least 2 nodes");
	if (ratePerSecond === 0)
		throw new QuorateError("usage", "--nemesis partition needs requests during its partitions, but --rate is 0");
	// A run has a limited number of faults, and they must last until the time limit.
	const minUs = Math.max(1_000, 1_000 * Math.ceil(timeLimitUs / searchLimits.faults / 1_000));
	if (nemesisInterval === undefined) return Math.max(minUs, 10 * usPerSecond);
	return parseTime("--nemesis-interval", nemesisInterval, { unit: "seconds", minUs, maxUs: hourUs });
}

function parseAvailability(text: string | undefined): number | null {
	if (text === undefined) return null;
	return text === "total"
		? 1
		: parseNumber("--availability", text, { max: 1, expected: "a number from 0 to 1, or total" });
}

/** @throws QuorateError `usage` */
export function parseWorkloadOptions(flags: TestFlags): WorkloadOptions {
	const workload = parseWorkload(flags.workload);
	const nodeCount = parseWholeNumber("--node-count", flags.nodeCount ?? "5", { min: 1, max: nodeCountMax });
	const timeLimitUs = parseTime("--time-limit", flags.timeLimit ?? "60", {
		unit: "seconds",
		minUs: 10_000,
		maxUs: hourUs,
	});
	const ratePerSecond = parseNumber("--rate", flags.rate ?? "5", {
		max: rateMax,
		expected: `a number from 0 to ${rateMax}`,
	});
	return {
		workload,
		nodeCount,
		clientCount: parseConcurrency(
			flags.concurrency ?? (workload === "lin-kv" && 2 * nodeCount * nodeCount <= clientLinksMax ? "2n" : "1n"),
			nodeCount,
		),
		timeLimitUs,
		ratePerSecond,
		latencyUs: parseTime("--latency", flags.latency ?? "0", {
			unit: "milliseconds",
			minUs: 0,
			maxUs: 60 * usPerSecond,
		}),
		latencyDistribution: parseChoice("latency-dist", flags.latencyDist ?? "constant", latencyDistributions),
		topology: parseChoice("topology", flags.topology ?? "grid", topologyNames),
		availabilityRatio: parseAvailability(flags.availability),
		partitionIntervalUs: parsePartitionInterval(flags, { nodeCount, timeLimitUs, ratePerSecond }),
	};
}

/** The options that workloads and exercises share. @throws QuorateError `usage` */
export function parseSpecOverrides(flags: TestFlags): Partial<SearchSpec> {
	const workloadSeeds = flags.nemesis !== undefined && flags.bin === undefined ? seedsWithNemesis : 1;
	const seeds = flags.seeds ?? flags.testCount ?? (flags.exercise === undefined ? String(workloadSeeds) : undefined);
	return {
		firstSeed: parseSeed(flags.seed),
		story: [...flags.at],
		...(seeds !== undefined && {
			seeds: parseWholeNumber(flags.testCount === undefined ? "--seeds" : "--test-count", seeds, {
				min: 1,
				max: searchLimits.seeds,
			}),
		}),
		...(flags.maxEvents !== undefined && {
			testEventsMax: parseWholeNumber("--max-events", flags.maxEvents, { min: 1 }),
		}),
	};
}
