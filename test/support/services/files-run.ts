/**
 * Runs the distributed file system on a small cluster: three nodes with the store and the stewards (metadata servers),
 * block servers in three regions, and a user node.
 */
import type { InvariantResult } from "../../../src/core/invariants.ts";
import type { Kernel } from "../../../src/core/kernel.ts";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import type { ServiceDefinition } from "../../../src/core/node-api.ts";
import { blocksDefinition } from "../../../src/os/files/blocks/block-server.ts";
import { stewardDefinition } from "../../../src/os/files/steward/steward.ts";
import { filesUserDefinition } from "../../../src/os/files/user.ts";
import { shellDefinition } from "../../../src/os/shell/definition.ts";
import { storeDefinition } from "../../../src/os/store/store.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { lossyLinkModel } from "../kernel/lossy-links.ts";
import { registryOf, type TinyNode, tinyPlan } from "../kernel/tiny-plan.ts";
import { runWithInvariants } from "../runs/checked-run.ts";
import { probeDefinition } from "./probe.ts";

type Config = { readonly [key: string]: PlainValue };
/** Timed simulator commands, such as `crash m1`. */
export type Scenario = readonly (readonly [atUs: number, line: string])[];

export interface FilesLab {
	/** Number of block servers, distributed over three regions. */
	readonly machines?: number;
	/** Drives per block server. */
	readonly drives?: number;
	readonly capacityBytes?: number;
	/** Config overrides for the block servers. */
	readonly blocks?: Config;
	/** Config overrides for the stewards. */
	readonly steward?: Config;
	/** Config overrides for the store. */
	readonly store?: Config;
	/** Config of the simulated users. If omitted, there are none. */
	readonly user?: Config;
	/** Fault schedule and other timed commands. */
	readonly story?: Scenario;
	readonly untilUs?: number;
	readonly lossRatio?: number;
	/** Probability that a crash leaves an unsynced write half written. */
	readonly tornRatio?: number;
	readonly readErrorRatio?: number;
	/** A test service to run on the node `user` instead of the shell and the simulated users. */
	readonly program?: ServiceDefinition;
	/** An additional node that reads the database for the test. */
	readonly hasProbe?: boolean;
}

const regions = ["texas", "ireland", "tokyo"] as const;

/**
 * Service configs with short timeouts for fast tests; src/os/files/config.ts explains the keys. `FilesLab` can override
 * `blocks`, `steward` and `store`.
 */
export const fastFilesConfig = {
	blocks: { beat: "150ms", report: "600ms", scrub: "150ms", idle: "1s" },
	steward: {
		round: "150ms",
		chair: "600ms",
		silent: "400ms",
		dead: "900ms",
		hop: "100ms",
		writeLease: "1500ms",
		trash: "500ms",
		blockBytes: 4_096,
		packetBytes: 2_048,
	},
	shell: { patience: "5s" },
	store: { electionTimeout: "240ms", heartbeat: "80ms", compactEntries: 200 },
} as const;

export function filesPlan(lab: FilesLab): { readonly plan: Plan; readonly registry: ReturnType<typeof registryOf> } {
	const { machines = 6, drives = 2, capacityBytes = 1_000_000, lossRatio = 0, tornRatio = 0, readErrorRatio = 0 } = lab;
	const registry = registryOf(
		storeDefinition,
		stewardDefinition,
		blocksDefinition,
		filesUserDefinition,
		shellDefinition,
		probeDefinition,
		...(lab.program === undefined ? [] : [lab.program]),
	);
	const disk = {
		drives,
		capacityBytes,
		writeUs: 20,
		readUs: 50,
		syncUs: 1_000,
		bytesPerSecond: 0,
		readErrorRatio,
		tornRatio,
	};
	const metadataNode = (region: number): TinyNode => ({
		region,
		services: [
			{ service: "files-steward", config: { ...fastFilesConfig.steward, ...lab.steward } },
			{ service: "store", config: { ...fastFilesConfig.store, ...lab.store } },
		],
		disk: { ...disk, drives: 1, capacityBytes: 64_000_000, readErrorRatio: 0 },
		bootDelayUs: 20_000,
	});
	const blockServer = (index: number): TinyNode => ({
		region: index % 3,
		services: [
			{ service: "files-blocks", config: { ...fastFilesConfig.blocks, rack: `rack-${index % 2}`, ...lab.blocks } },
		],
		disk,
		bootDelayUs: 20_000,
	});
	const nodes = Object.fromEntries<TinyNode>([
		...[0, 1, 2].map((region) => [`k${region + 1}`, metadataNode(region)] as const),
		...Array.from({ length: machines }, (_, index) => [`m${index + 1}`, blockServer(index)] as const),
		["user", { region: 0, services: lab.program === undefined ? userServices(lab) : [lab.program.name] }],
		...(lab.hasProbe === true ? [["probe", { region: 0, services: ["probe"] }] as const] : []),
	]);
	const physics = lossyLinkModel(lossRatio);
	return {
		plan: tinyPlan({ nodes, physics, regions, story: lab.story ?? [], untilUs: lab.untilUs ?? 5_000_000 }, registry),
		registry,
	};
}

function userServices({ user }: FilesLab): TinyNode["services"] {
	const shell = { service: "shell", config: fastFilesConfig.shell };
	return user === undefined ? [shell] : [shell, { service: "files-user", config: user }];
}

export interface FilesRun {
	readonly kernel: Kernel;
	readonly plan: Plan;
	/** Results of the invariants. */
	readonly verdicts: readonly InvariantResult[];
	/** A service's inspector state. */
	inspect(node: string, service: string): { readonly [field: string]: PlainValue };
}

export function runFiles(
	lab: FilesLab,
	seed: number,
	...observers: readonly ((plan: Plan) => EventObserver)[]
): FilesRun {
	const { plan, registry } = filesPlan(lab);
	const { kernel, invariants } = runWithInvariants({ plan, registry, seed }, ...observers.map((make) => make(plan)));
	return {
		kernel,
		plan,
		verdicts: invariants.verdicts(),
		inspect: (node, service) =>
			(kernel.inspect(plan.nodes.findIndex(({ name }) => name === node))?.[service] ?? {}) as {
				readonly [field: string]: PlainValue;
			},
	};
}

export function violationsOf({ verdicts }: FilesRun): readonly string[] {
	return verdicts.flatMap(({ name, violation }) => (violation === null ? [] : [`${name}: ${violation.description}`]));
}
