/**
 * Runs shell commands from two laptops, Anna's and Ben's, on a cluster with files and jobs. A canary file is saved
 * before the commands and opened after them, and must be unchanged.
 */
import { expect } from "vitest";
import { registry as builtInServices } from "../../../src/os/registry.ts";
import { EventList } from "../kernel/event-list.ts";
import { type TinyNode, tinyPlan } from "../kernel/tiny-plan.ts";
import { runWithInvariants } from "../runs/checked-run.ts";
import { fastFilesConfig, type Scenario } from "./files-run.ts";
import { type ProbeEntries, parseProbeAnswer, probeDefinition } from "./probe.ts";

const second = 1_000_000;
const canaryFile = "precious.txt";
const registry = new Map([...builtInServices, ["probe", probeDefinition]]);

export interface LaptopOptions {
	readonly story?: Scenario;
	readonly capacityBytes?: number;
	readonly untilUs?: number;
	readonly seed?: number;
	readonly machines?: number;
}

export interface LaptopRun {
	/** Answers in command order. */
	readonly answers: readonly string[];
	/** All file system metadata at the end: names, blocks and usage. */
	readonly entries: ProbeEntries;
	/** Total number of block replicas at the end. */
	readonly copies: number;
}

/**
 * Types each line at Anna's laptop, or at Ben's if it starts with `ben: `. Asserts that no service crashes, no
 * invariant is violated and the canary file is intact.
 */
export function typeAtLaptops(
	lines: Scenario,
	{ story = [], capacityBytes = 1_000_000, untilUs = 9 * second, seed = 3, machines = 3 }: LaptopOptions = {},
): LaptopRun {
	const disk = {
		drives: 1,
		capacityBytes,
		writeUs: 20,
		readUs: 50,
		syncUs: 1_000,
		bytesPerSecond: 0,
		readErrorRatio: 0,
		tornRatio: 0,
	};
	const metadataNode: TinyNode = {
		services: [
			{ service: "files-steward", config: fastFilesConfig.steward },
			{ service: "store", config: fastFilesConfig.store },
		],
	};
	const machine: TinyNode = {
		services: [
			{ service: "files-blocks", config: fastFilesConfig.blocks },
			{ service: "jobs", config: {} },
		],
		disk,
	};
	const laptop: TinyNode = { services: [{ service: "shell", config: fastFilesConfig.shell }] };
	const names = Array.from({ length: machines }, (_, index) => `m${index + 1}`);
	const commands = lines.map(([atUs, line]) => {
		const isBens = line.startsWith("ben: ");
		return [atUs, `ask ${isBens ? "ben" : "anna"} ${JSON.stringify(isBens ? line.slice(5) : line)}`] as const;
	});
	const saveCanary = [1.5 * second, `ask anna "save ${canaryFile} 6KB"`] as const;
	const finalChecks = [
		[untilUs - second, `ask anna "open ${canaryFile}"`],
		[untilUs - second, 'ask probe "files/"'],
	] as const;
	const plan = tinyPlan(
		{
			nodes: {
				...{ k1: metadataNode, k2: metadataNode, k3: metadataNode },
				...Object.fromEntries(names.map((name) => [name, machine])),
				...{ anna: laptop, ben: laptop, probe: { services: ["probe"] } },
			},
			story: [saveCanary, ...commands, ...story, ...finalChecks].sort(([a], [b]) => a - b),
			untilUs,
		},
		registry,
	);
	const list = new EventList(plan);
	const { kernel, invariants } = runWithInvariants({ plan, registry, seed }, list);
	const answerById = new Map(
		list.of("answered").map(({ node, fields, body }) => [`${node} ${fields.askSequence}`, String(body)]),
	);
	const requests = list.of("asked").filter(({ node }) => node === "anna" || node === "ben");
	const answers = requests.map(({ node, fields }) => answerById.get(`${node} ${fields.askSequence}`) ?? "(no answer)");
	expect(list.of("nodeCrashed").filter(({ fields }) => fields.reason !== "command")).toEqual([]);
	expect(invariants.verdicts().flatMap(({ violation }) => (violation === null ? [] : [violation.description]))).toEqual(
		[],
	);
	expect(answers.at(-1)).toBe(
		answers[0]?.replace(
			/ is saved \((.*), 3 of 3 copies, checksum (.*)\)/,
			": $1, exactly as it was saved (checksum $2)",
		),
	);
	const replicaCounts = names.map((name) => {
		const blocks = kernel.inspect(plan.nodes.findIndex((node) => node.name === name))?.["files-blocks"] as
			| { readonly copies?: readonly unknown[] }
			| undefined;
		return blocks?.copies?.length ?? 0;
	});
	const entries = parseProbeAnswer(list.of("answered", "probe").map(({ body }) => String(body))[0] ?? "");
	return {
		answers: answers.slice(1, -1),
		entries: entries ?? {},
		copies: replicaCounts.reduce((sum, count) => sum + count, 0),
	};
}
