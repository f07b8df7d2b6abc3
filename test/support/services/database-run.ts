/** Runs a small cluster of the database with a primary, and reads what its clients saw. */
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { collectInvariants, InvariantMonitor, type InvariantResult } from "../../../src/core/invariants.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { ServiceDefinition } from "../../../src/core/node-api.ts";
import { keysAudited, roleChanged } from "../../../src/os/database/fact-names.ts";
import { registry } from "../../../src/os/registry.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { tryParseDurationUs } from "../../../src/shared/units.ts";
import { EventList } from "../kernel/event-list.ts";
import { plainDisk, type TinyNode, tinyPlan } from "../kernel/tiny-plan.ts";

export type Config = { readonly [key: string]: PlainValue };

export interface DatabaseSetup {
	/** The number of servers by shard. Those of the shard A are a1, a2 and so on. Default: three. */
	readonly shards?: { readonly [shard: string]: number };
	readonly server?: Config;
	/** Null: the lab has no monitor. */
	readonly monitor?: Config | null;
	/** The settings of `db-client`, by node. */
	readonly clients?: { readonly [node: string]: Config };
	/** Runs on a node of its name. */
	readonly extra?: ServiceDefinition;
	readonly otherNodes?: { readonly [node: string]: TinyNode };
	/** Lines such as `3s crash a1`. */
	readonly scenario?: readonly string[];
	readonly seconds: number;
	readonly seed?: number;
}

/** For `otherNodes`. */
export const nodeWith = (service: string, config: Config = {}): TinyNode => ({ services: [{ service, config }] });

export const safeSettings = { server: { acknowledge: "in-sync" }, monitor: { promote: "in-sync" } } as const;

const registryWith = ({ extra }: DatabaseSetup) => (extra ? new Map([...registry, [extra.name, extra]]) : registry);

/** Every link has a latency of 2 ms. */
export function databasePlan(setup: DatabaseSetup): Plan {
	const { shards = { A: 3 }, server, monitor = {}, clients = {}, extra, scenario = [], seconds } = setup;
	const disk = { ...plainDisk, capacityBytes: 100_000_000 };
	const nodes: { [name: string]: TinyNode } = { ...setup.otherNodes };
	for (const [shard, count] of Object.entries(shards))
		for (let number = 1; number <= count; number++)
			nodes[`${shard.toLowerCase()}${number}`] = {
				services: [{ service: "db-server", config: { shard, ...server } }],
				disk,
			};
	if (monitor !== null) nodes.monitor = { services: [{ service: "db-monitor", config: monitor }] };
	for (const [name, config] of Object.entries(clients)) nodes[name] = { services: [{ service: "db-client", config }] };
	if (extra !== undefined) nodes[extra.name] = { services: [extra.name] };
	const story = scenario.map((line) => {
		const [time = "", ...words] = line.split(" ");
		return [tryParseDurationUs(time) as number, words.join(" ")] as const;
	});
	const physics = { floorUs: 2_000, fifo: true };
	return tinyPlan({ nodes, story, physics, untilUs: seconds * 1_000_000 }, registryWith(setup));
}

export class DatabaseRun {
	readonly events: EventList;
	readonly #results: readonly InvariantResult[];

	constructor(setup: DatabaseSetup) {
		const plan = databasePlan(setup);
		const services = registryWith(setup);
		const kernel = new Kernel({ plan, seed: setup.seed ?? 1, executor: new InlineExecutor(services) });
		const invariants = new InvariantMonitor(plan, collectInvariants(plan, services));
		this.events = new EventList(plan);
		kernel.log.observe(this.events);
		kernel.log.observe(invariants);
		kernel.advance({ untilUs: plan.untilUs });
		this.#results = invariants.verdicts();
		kernel.close();
		const failure = this.events.of("nodeCrashed").find(({ fields }) => fields.reason !== "command");
		if (failure !== undefined) throw new Error(`${failure.node} stopped: ${JSON.stringify(failure)}`);
	}

	resultOf(invariant: string): InvariantResult {
		return this.#results.find(({ name }) => name === invariant) as InvariantResult;
	}

	get violated(): readonly string[] {
		return this.#results.filter(({ violation }) => violation !== null).map(({ name }) => name);
	}

	/** As the invariant counts them, from the servers' logs. */
	get lostCount(): number {
		const { finding } = this.resultOf("db.noLostWrite");
		// A violation has no count if a later primary has brought the writes back.
		return finding?.code === "number" ? finding.value : 0;
	}

	/** The sum of all audits: what the clients found when they read their keys back. */
	get audit(): FactValue<typeof keysAudited> {
		const sum = (field: "written" | "missing" | "unreadable"): number =>
			this.events.facts(keysAudited).reduce((total, { body }) => total + body[field], 0);
		return { written: sum("written"), missing: sum("missing"), unreadable: sum("unreadable") };
	}

	/** The servers that became the primary, in order. */
	get primaries(): readonly string[] {
		const claims = this.events.facts(roleChanged).filter(({ body }) => body.role === "primary");
		return [...new Map(claims.map(({ node, body }) => [`${body.shard} ${body.epoch}`, node])).values()];
	}

	/** The times at which a node received requests with this name, or all nodes did. */
	receivedUs(name: string, node?: string): readonly number[] {
		const delivered = this.events.of("messageDelivered", node);
		return delivered.filter(({ fields }) => fields.name === name && fields.inReplyTo === 0).map(({ atUs }) => atUs);
	}

	/** The spans of this name that have ended, with their attributes. */
	spans(name: string): readonly { readonly startedUs: number; readonly isOk: boolean; readonly attributes: Config }[] {
		return this.events
			.of("spanFinished")
			.filter(({ fields }) => fields.name === name)
			.map(({ fields, body }) => ({
				startedUs: Number(fields.startedUs),
				isOk: fields.status === "ok",
				attributes: body as Config,
			}));
	}

	/** The answers to `ask`, in order. */
	get answers(): readonly PlainValue[] {
		return this.events.of("answered").map(({ body }) => body);
	}
}
