/** Records units of work for the counters, and gives them the kernel's events. It judges nothing. */

import type { Kernel } from "../../../src/core/kernel.ts";
import { decodeRecord, kindId, recordKindWord } from "../../../src/shared/events/event-record.ts";
import type { EventKind } from "../../../src/shared/events/event-schema.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import { type ListedEvent, type ListedFact, toListedEvent } from "../../support/kernel/event-list.ts";

/** `void` proves nothing about the service: a user's mistake, an abort after a no vote, a crashed asker. */
export type Outcome = "served" | "failed" | "void";

export interface Unit {
	readonly kind: string;
	/** The name of a node, or `users` for the demand that a stopped part of the service would have met. */
	readonly asker: string;
	/** Empty if the kind has no keys, or the events have not yet told it. */
	key: string;
	readonly beganUs: number;
	/** Null while it waits. */
	endUs: number | null;
	outcome: Outcome | "waiting";
	/** Its asker was paused meanwhile, so the wait is not clearly the service's doing. */
	wasPaused: boolean;
}

export type UnitName = Pick<Unit, "kind" | "asker"> & { readonly key?: string };
type Listener = (event: ListedEvent) => void;
type NodeState = "running" | "paused" | "down";

const stateAfter = {
	nodeBooted: "running",
	nodeResumed: "running",
	nodePaused: "paused",
	nodeCrashed: "down",
} as const;

export class WorkLedger {
	readonly plan: Kernel["plan"];
	/** In the order in which they were recorded. */
	readonly units: Unit[] = [];
	readonly #waiting = new Set<Unit>();
	readonly #listeners = new Map<number, Listener[]>();
	readonly #states = new Map<string, NodeState>();
	readonly #stateListeners: ((node: string, state: NodeState) => void)[] = [];
	readonly #crashOutcomes = new Map<string, Unit["outcome"]>();
	#nowUs = 0;

	/** Create it before the kernel's first event. */
	constructor({ plan, log }: Kernel) {
		this.plan = plan;
		for (const [kind, state] of Object.entries(stateAfter))
			this.on(kind as EventKind, ({ node }) => this.#setState(node, state));
		log.observe({
			onEvent: (words, start) => {
				const listeners = this.#listeners.get(words[start + recordKindWord] as number);
				if (listeners === undefined) return;
				const decoded = decodeRecord(words, start);
				if (typeof decoded === "string") throw new Error(decoded);
				const event = toListedEvent(decoded, plan);
				this.#nowUs = event.atUs;
				for (const listener of listeners) listener(event);
			},
		});
	}

	on(kind: EventKind, listener: Listener): void {
		this.#listeners.set(kindId(kind), [...(this.#listeners.get(kindId(kind)) ?? []), listener]);
	}

	onFact<Name extends string>(name: Name, listener: (value: FactValue<Name>, node: string) => void): void {
		this.on("factStated", (event) => {
			if (event.fields.name === name) listener((event as ListedFact<Name>).body, event.node);
		});
	}

	/** What becomes of a waiting unit of this kind when its asker crashes. By default it is void. */
	setCrashOutcome(kind: string, outcome: Unit["outcome"]): void {
		this.#crashOutcomes.set(kind, outcome);
	}

	/** After a crash, the node's waiting units already have their outcome. */
	onNodeState(listener: (node: string, state: NodeState) => void): void {
		this.#stateListeners.push(listener);
	}

	stateOf(node: string): NodeState {
		return this.#states.get(node) ?? "down";
	}

	/** @param ageUs how long before the present event it began */
	begin({ kind, asker, key = "" }: UnitName, ageUs = 0): Unit {
		const wasPaused = this.stateOf(asker) === "paused";
		const unit: Unit = { kind, asker, key, beganUs: this.#nowUs - ageUs, endUs: null, outcome: "waiting", wasPaused };
		this.units.push(unit);
		this.#waiting.add(unit);
		return unit;
	}

	/** Ignores a unit that is missing or has ended. */
	end(unit: Unit | undefined, outcome: Outcome): void {
		if (unit === undefined || !this.#waiting.delete(unit)) return;
		unit.endUs = this.#nowUs;
		unit.outcome = outcome;
	}

	/** Records a unit that ends with the present event. */
	add(name: UnitName, outcome: Outcome, ageUs = 0): void {
		this.end(this.begin(name, ageUs), outcome);
	}

	/** Users do not stop wanting work because all nodes that could start it have stopped. */
	countDemand(kind: string, starters: readonly string[]): void {
		let demand: Unit | undefined;
		this.onNodeState((changed) => {
			if (!starters.includes(changed)) return;
			if (starters.some((node) => this.stateOf(node) === "running")) this.end(demand, "void");
			else if (demand?.outcome !== "waiting") demand = this.begin({ kind, asker: "users" });
		});
	}

	#setState(node: string, state: NodeState): void {
		this.#states.set(node, state);
		for (const unit of [...this.#waiting].filter(({ asker }) => asker === node)) {
			const crashOutcome = this.#crashOutcomes.get(unit.kind) ?? "void";
			if (state === "down" && crashOutcome !== "waiting") this.end(unit, crashOutcome);
			if (state === "paused") unit.wasPaused = true;
		}
		for (const listener of this.#stateListeners) listener(node, state);
	}
}

/** Subscribes to the events of one service. @param nodes the names of the nodes that run it, in the lab's order */
export type Counter = (ledger: WorkLedger, nodes: readonly string[]) => void;
