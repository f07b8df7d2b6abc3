/** The options of `quorate test`. Those of a workload have Maelstrom's names, units and defaults. */
import { type Command, Option } from "commander";
import { rateMax, type WorkloadName, workloadNames } from "../../../os/maelstrom/config.ts";
import { topologyNames } from "../../../os/maelstrom/topology.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { type SearchSpec, searchLimits } from "../../../shared/search/search-spec.ts";
import { closestMatch } from "../../../shared/text/nearest.ts";
import { usPerSecond } from "../../../shared/units.ts";
import type { TraceFlags } from "../../maelstrom/run-trace.ts";
import { latencyDistributions, type WorkloadOptions } from "../../maelstrom/workload-lab.ts";
import { parseSeed } from "../../run/options.ts";
import { type LibraryFlag, libraryOption } from "../library-flag.ts";
import { collect, parseChoice, parseWholeNumber } from "../run-flags.ts";
import { type DataFlags, parseDataSettings, unusedDataOptions } from "./data-flags.ts";
import { hourUs, parseNumber, parseTime } from "./flag-numbers.ts";
import { type NemesisFlags, nemesisNames, parseNemesis, stopsNodes } from "./nemesis-flags.ts";
import { type NodeFlags, parseClientCount, parseNodes } from "./node-flags.ts";

/** The options that describe the generated lab, by their property in the flags. */
const labOptions = {
	workload: ["-w, --workload <name>", workloadNames.join(", ")],
	nodeCount: ["--node-count <n>", "nodes that run the program (default: 5)"],
	nodes: ["--nodes <names>", "the names of the nodes instead, with commas (default: n0, n1 and so on)"],
	node: ["-n, --node <name>", "the name of one node; repeatable"],
	nodesFile: ["--nodes-file <file>", "a file with the name of a node on each line"],
	concurrency: ["--concurrency <n>", "clients: a number, or 2n for two per node (default: 1n, for lin-kv 2n)"],
	timeLimit: ["--time-limit <seconds>", "how long the clients send requests, in simulation time (default: 60)"],
	rate: ["--rate <n>", "requests per second, of all clients together (default: 5)"],
	latency: ["--latency <ms>", "mean latency between nodes (default: 0)"],
	latencyDist: ["--latency-dist <name>", `${latencyDistributions.join(", ")} (default: constant)`],
	topology: ["--topology <name>", `neighbours for broadcast: ${topologyNames.join(", ")} (default: grid)`],
	availability: ["--availability <share>", "share of requests that must succeed: 0 to 1, or total"],
	consistencyModels: [
		"--consistency-models <names>",
		"for transactions, such as read-committed or serializable (default: strict-serializable)",
	],
	keyCount: ["--key-count <n>", "for transactions and kafka: keys in use at a time (default: 10)"],
	maxTxnLength: ["--max-txn-length <n>", "most reads and writes in a transaction (default: 4)"],
	maxWritesPerKey: ["--max-writes-per-key <n>", "for transactions and kafka: mean writes to a key (default: 16)"],
} as const;

const nemesisOptions = {
	nemesis: ["--nemesis <faults>", `random faults: ${nemesisNames.join(", ")}, or several with commas`],
	nemesisInterval: ["--nemesis-interval <seconds>", "mean time between a fault and its end (default: 10)"],
} as const;

/** Maelstrom inherits these from Jepsen, which logs in to real computers. They are accepted, so that scripts work. */
const ignoredOptions = {
	username: "--username <name>",
	password: "--password <text>",
	sshPrivateKey: "--ssh-private-key <file>",
	strictHostKeyChecking: "--strict-host-key-checking",
	ssh: "--no-ssh",
	leaveDbRunning: "--leave-db-running",
	loggingJson: "--logging-json",
} as const;

type IgnoredFlags = { readonly [key in keyof typeof ignoredOptions]?: string | boolean };
type LabFlags = { readonly [key in Exclude<keyof typeof labOptions, keyof NodeFlags | keyof DataFlags>]?: string };

export interface TestFlags extends LabFlags, NodeFlags, DataFlags, NemesisFlags, TraceFlags, IgnoredFlags, LibraryFlag {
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
	readonly picture?: string;
	readonly force?: boolean;
	readonly json?: boolean;
	readonly watch?: boolean;
}

const seedsWithNemesis = 10;

export function addTestOptions(command: Command): Command {
	for (const [flags, help] of [...Object.values(labOptions), ...Object.values(nemesisOptions)])
		if (flags === labOptions.node[0])
			command.option(flags, help, (name, names: readonly string[] = []) => collect(name, names));
		else command.option(flags, help);
	for (const flags of Object.values(ignoredOptions)) command.addOption(new Option(flags).hideHelp());
	return command
		.option("--exercise <name>", "an exercise's name or lesson file, instead of a workload")
		.option("--level <id>", "with --exercise: test only this level")
		.option(
			"--bin <command>",
			"run this program as real processes, in real time and outside the sandbox; a .wasm file runs in the sandbox",
		)
		.addOption(
			new Option("--root <folder>", "the folder that imports must stay in (default: the program's)").conflicts([
				"bin",
				"exercise",
			]),
		)
		.option(
			"--seeds <n>",
			`number of seeds (default: that of the exercise, ${seedsWithNemesis} with --nemesis in the sandbox, otherwise 1)`,
		)
		.addOption(new Option("--test-count <n>").hideHelp().conflicts("seeds"))
		.option("--seed <n>", "first seed: a whole number or random (default: 1)")
		.option("--at <line>", 'add a command to every run, such as "6s crash n1 for 2s"; repeatable', collect, [])
		.option("--max-events <n>", "events for each run (default: depends on the size of the test)")
		.option("--threads <n>", "seeds at once (default: one for each core)")
		.option("--log-stderr", "print the log lines of the nodes")
		.option("--log-net-send", "print each sent message")
		.option("--log-net-recv", "print each received message")
		.option("--picture <file>", "draw the anomaly of failed transactions as an SVG file")
		.option("--save <file>", "save the failing run as a session, or else the last run")
		.option("--force", "replace an existing file")
		.option("--watch", "test again whenever one of the program's files is saved")
		.option("--json", "print the result as JSON")
		.option(...libraryOption);
}

const longName = (flags: string): string => /--[a-z-]+/.exec(flags)?.[0] ?? flags;

function givenOptions(
	flags: TestFlags,
	options: { readonly [key: string]: readonly [string, string] },
): readonly string[] {
	return Object.entries(options).flatMap(([key, [name]]) => {
		const values = [flags[key as keyof typeof labOptions | keyof typeof nemesisOptions] ?? []].flat();
		return values.flatMap((value) => [longName(name), value]);
	});
}

/** The given options of the lab and of the nemesis, as arguments. */
export const labArguments = (flags: TestFlags): readonly string[] => givenOptions(flags, labOptions);
export const nemesisArguments = (flags: TestFlags): readonly string[] => givenOptions(flags, nemesisOptions);

function parseWorkload(text: string | undefined): WorkloadName {
	const advice = `The workloads are ${workloadNames.join(", ")}.`;
	if (text === undefined)
		throw new QuorateError("usage", "Give --workload NAME or --exercise NAME", {
			advice: `${advice} To list the exercises: quorate exercise.`,
		});
	const workload = workloadNames.find((name) => name === text);
	if (workload !== undefined) return workload;
	const near = closestMatch(text, workloadNames);
	throw new QuorateError("usage", `Unknown workload: "${text}"${near === undefined ? "" : `; did you mean ${near}?`}`, {
		advice,
	});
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
	const nodes = parseNodes(flags);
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
		nodes,
		clientCount: parseClientCount(flags, workload, nodes.length),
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
		dataSettings: parseDataSettings(flags, workload),
		nemesis: parseNemesis(flags, { nodes, timeLimitUs, ratePerSecond }),
	};
}

/**
 * By default every request of `echo` must succeed, which is impossible while nodes are stopped. The implied option
 * becomes part of the command that repeats a failure without the nemesis.
 */
export const withImpliedFlags = (flags: TestFlags): TestFlags =>
	flags.workload === "echo" && stopsNodes(flags) ? { availability: "0", ...flags } : flags;

/** Remarks on options that were accepted, but do not do what the user may expect. */
export function optionNotes(flags: TestFlags, { workload, availabilityRatio }: WorkloadOptions): readonly string[] {
	// Commander sets a negated option to true if it is not given.
	const ignored = Object.entries(ignoredOptions).flatMap(([key, name]) =>
		(key === "ssh" ? flags.ssh === false : key in flags) ? [longName(name)] : [],
	);
	const hasOverriddenNames =
		flags.nodeCount !== undefined && (flags.nodes ?? flags.node ?? flags.nodesFile) !== undefined;
	return [
		...ignored.map((name) => `${name} has no effect in Quorate.`),
		...unusedDataOptions(flags, workload).map((name) => `${name} has no effect with the workload ${workload}.`),
		...(hasOverriddenNames ? ["--node-count overrides the given names: the nodes are n0, n1 and so on."] : []),
		...(availabilityRatio === 1 && stopsNodes(flags)
			? ["a killed or paused node cannot answer, so no program is sure to reach total availability."]
			: []),
	];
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
