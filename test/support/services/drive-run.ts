/**
 * Runs drive nodes and their coordinator on the real kernel, and reads the actual contents of the drives. Data is
 * stored in stripes, each made of several units (replicas or erasure-coded fragments).
 */
import type { InvariantMonitor, InvariantResult } from "../../../src/core/invariants.ts";
import type { Kernel } from "../../../src/core/kernel.ts";
import type { PlainValue } from "../../../src/core/node-api.ts";
import { coordinatorDefinition } from "../../../src/os/drives/coordinator.ts";
import { driveNodeDefinition } from "../../../src/os/drives/drive-node.ts";
import { type CodeName, codes } from "../../../src/os/drives/redundancy.ts";
import { EventList } from "../kernel/event-list.ts";
import { plainDisk, registryOf, type TinyNode, tinyPlan } from "../kernel/tiny-plan.ts";
import { runWithInvariants } from "../runs/checked-run.ts";

export const dayUs = 86_400_000_000;
const registry = registryOf(coordinatorDefinition, driveNodeDefinition);

export interface DriveRunOptions {
	/** Number of drive nodes, named m1, m2 and so on. */
	readonly machines?: number;
	/** Drives per node. */
	readonly drives?: number;
	/** Redundancy scheme: a replica count such as "3", or an erasure code such as "6+3". */
	readonly copies?: CodeName;
	/** Expected failures per drive-year. */
	readonly annualFailures?: number;
	/** Fraction of drives that fail to start after their node was down. */
	readonly startFailureRatio?: number;
	readonly untilUs?: number;
	readonly seed?: number;
	/** Config overrides for the coordinator. */
	readonly coordinator?: { readonly [key: string]: PlainValue };
	/** Config overrides for each drive node. */
	readonly node?: { readonly [key: string]: PlainValue };
	/** Fault schedule: timed simulator commands. */
	readonly story?: readonly (readonly [atUs: number, line: string])[];
	/** Link model overrides. */
	readonly physics?: {
		readonly lossRatio?: number;
		readonly duplicateRatio?: number;
		readonly bitsPerSecond?: number;
		readonly queueBytes?: number;
	};
	/** Collects all events in `list`. */
	readonly collectEvents?: boolean;
}

/** A completed run. Node 0, `boss`, is the coordinator. */
export class DriveRun {
	readonly kernel: Kernel;
	readonly list: EventList;
	readonly #copies: CodeName;
	readonly #invariants: InvariantMonitor;

	constructor({
		machines = 5,
		drives = 4,
		copies = "3",
		annualFailures,
		startFailureRatio,
		untilUs = 20 * dayUs,
		seed = 1,
		collectEvents = false,
		...options
	}: DriveRunOptions) {
		this.#copies = copies;
		const disk = {
			...plainDisk,
			drives,
			...(annualFailures === undefined ? {} : { annualFailures }),
			...(startFailureRatio === undefined ? {} : { startFailureRatio }),
		};
		const nodes: { [name: string]: TinyNode } = {
			boss: {
				services: [
					{
						service: "drives-coordinator",
						config: { copies, unitsPerDrive: 6, spread: "node", ...options.coordinator },
					},
				],
			},
		};
		for (let i = 1; i <= machines; i++) {
			const config = {
				coordinator: "boss",
				heartbeat: "6h",
				unitGigabytes: 36,
				pieces: 1,
				repairMegabytesPerSecond: 10,
				...options.node,
			};
			nodes[`m${i}`] = { services: [{ service: "drives", config }], disk };
		}
		const plan = tinyPlan({ nodes, untilUs, story: options.story ?? [], physics: options.physics ?? {} }, registry);
		this.list = new EventList(plan);
		const { kernel, invariants } = runWithInvariants({ plan, registry, seed }, ...(collectEvents ? [this.list] : []));
		this.kernel = kernel;
		this.#invariants = invariants;
	}

	get coordinatorState(): { readonly [field: string]: PlainValue } {
		return this.kernel.inspect(0)?.["drives-coordinator"] as { readonly [field: string]: PlainValue };
	}

	get verdicts(): readonly InvariantResult[] {
		return this.#invariants.verdicts();
	}

	get invariantsHold(): boolean {
		return this.verdicts.every(({ violation }) => violation === null);
	}

	/** The units stored on each drive, according to its synced catalogue file. */
	catalogues(): { readonly machine: string; readonly drive: number; readonly units: ReadonlySet<number> }[] {
		return this.kernel.plan.nodes.flatMap(({ name }, node) => {
			if (node === 0) return [];
			const drives = this.kernel.inspectDisks(node) as unknown as {
				drive: number;
				files: { path: string; records: { put?: number[]; drop?: number[] }[] }[];
			}[];
			return drives.flatMap(({ drive, files }) =>
				files
					.filter(({ path }) => path === "units")
					.map(({ records }) => {
						const units = new Set<number>();
						for (const { put = [], drop = [] } of records) {
							for (const unit of put) units.add(unit);
							for (const unit of drop) units.delete(unit);
						}
						return { machine: name, drive, units };
					}),
			);
		});
	}

	/**
	 * Counts from the actual drive contents. `lost`: stripes with too few units to be read; `missing`: stripes that lack
	 * any unit; `duplicated`: surplus copies of units.
	 */
	actualCounts(): { readonly lost: number; readonly missing: number; readonly duplicated: number } {
		const { units, needed } = codes[this.#copies];
		const storedUnits = this.catalogues().flatMap((drive) => [...drive.units]);
		const unitCountByStripe = new Map<number, number>();
		for (const unit of new Set(storedUnits))
			unitCountByStripe.set(Math.floor(unit / units), (unitCountByStripe.get(Math.floor(unit / units)) ?? 0) + 1);
		const stripeCount = this.coordinatorState.stripes as number;
		const counts = Array.from({ length: stripeCount }, (_, stripe) => unitCountByStripe.get(stripe) ?? 0);
		return {
			lost: counts.filter((count) => count < needed).length,
			missing: counts.filter((count) => count < units).length,
			duplicated: storedUnits.length - new Set(storedUnits).size,
		};
	}

	/** Exceptions that crashed a node; there should be none. */
	get exceptions(): PlainValue[] {
		return this.list.of("nodeCrashed").flatMap(({ fields, body }) => (fields.reason === "exception" ? [body] : []));
	}
}
