/**
 * What the balancer knows about one server: its health, the CPU time that it can still get, and the requests that wait
 * for its answer. The real state of the server can be different.
 */

import type { PeerInfo } from "../../core/node-api.ts";
import { selectsNode } from "../../shared/plan/plan-index.ts";
import type { Inspected } from "../common/inspection.ts";
import { type BalancerConfig, balancerService } from "./config.ts";
import { CpuBudget } from "./cpu-budget.ts";
import type { backendInspection } from "./fact-names.ts";
import { Health, type HealthState } from "./health.ts";
import { OpenTries } from "./open-tries.ts";
import { SlowStart } from "./slow-start.ts";
import type { Candidate } from "./strategies/strategy.ts";

/** `draining`: the server asks for no new requests. `drained`: and none waits for its answer any more. */
type DrainState = "off" | "draining" | "drained";

export class Backend implements Candidate {
	readonly name: string;
	/** True if it is a balancer of a lower tier. */
	readonly isBalancer: boolean;
	readonly budget: CpuBudget;
	readonly health: Health;
	/** Tries that wait for an answer of this server. */
	readonly tries = new OpenTries();
	readonly tally = { sent: 0, answered: 0, timedOut: 0, abandoned: 0, wentDown: 0 };
	readonly weight: number;
	/** Set while too few servers are up to trust the health checks. */
	ignoresHealth = false;
	drain: DrainState = "off";
	readonly #slowStart: SlowStart;
	readonly #warming: Set<Backend>;
	#warmRatio = 1;

	/** @param warming the servers in their slow start, shared by all; each server adds and removes itself */
	constructor({ name, services }: Pick<PeerInfo, "name" | "services">, config: BalancerConfig, warming: Set<Backend>) {
		this.#warming = warming;
		this.name = name;
		this.isBalancer = services.includes(balancerService);
		this.weight = config.weights.find(([server]) => server === name)?.[1] ?? 1;
		this.#slowStart = new SlowStart({ durationUs: config.slowStartUs, fromRatio: config.slowStartFrom });
		this.budget = new CpuBudget(config.budget, this.#slowStart);
		this.health = new Health(config.healthRule);
	}

	get warmRatio(): number {
		return this.#warmRatio;
	}

	get outstanding(): number {
		return this.tries.size;
	}

	get isUp(): boolean {
		return this.health.state === "up";
	}

	/** Whether it can get requests. */
	get isUsable(): boolean {
		return this.drain === "off" && (this.isUp || this.ignoresHealth);
	}

	/** The state that users see. */
	get state(): HealthState | Exclude<DrainState, "off"> {
		return this.isUp && this.drain !== "off" ? this.drain : this.health.state;
	}

	/** Begins the slow start of a recovered server. */
	beginSlowStart(nowUs: number): void {
		this.budget.charge(nowUs, 0); // until now the bucket filled at the old rate
		this.#slowStart.begin(nowUs);
		this.warmUp(nowUs);
	}

	/** Updates `warmRatio`. @returns whether the slow start continues */
	warmUp(nowUs: number): boolean {
		this.#warmRatio = this.#slowStart.ratioAt(nowUs);
		if (this.#warmRatio < 1) this.#warming.add(this);
		else this.#warming.delete(this);
		return this.#warmRatio < 1;
	}

	inspect(nowUs: number): Inspected<typeof backendInspection> {
		const { budget, health } = this;
		return {
			state: this.state,
			streak: health.streak,
			outstanding: this.outstanding,
			sharePercent: Math.round(100 * this.#warmRatio),
			cores: budget.cores,
			tokensUs: Math.round(budget.tokensUs(nowUs)),
			expectedUs: Math.round(budget.expectedUs),
			largestUs: Math.round(budget.largestUs),
			inFlightUs: Math.round(budget.inFlightUs),
			utilisationCeilingPercent: Math.round(1_000 * budget.sustainedUtilisation) / 10,
			...this.tally,
		};
	}
}

/**
 * The servers that match the `servers` of a lab, in the order of the plan.
 * @throws Error if a pattern or role matches no node
 */
export function selectServers(peers: readonly PeerInfo[], patterns: readonly string[]): readonly PeerInfo[] {
	for (const pattern of patterns) {
		if (!peers.some((peer) => selectsNode(pattern, peer)))
			throw new Error(`balancer: servers ${JSON.stringify(pattern)} matches no other node of this lab`);
	}
	return peers.filter((peer) => patterns.some((pattern) => selectsNode(pattern, peer)));
}
