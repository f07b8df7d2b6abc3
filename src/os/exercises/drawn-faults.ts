/**
 * The faults that a judge draws during a run. A service cannot give commands, so the judge publishes a fact, and a
 * `whenever` line of the lab's scenario carries it out. Programs cannot read facts.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { type FaultRequest, faultWanted } from "./fact-names.ts";
import { judgeTimer, ms } from "./judging.ts";

/** Longer than the delay of the scenario's triggers. */
export const triggerUs = 2 * ms;
/** Longer than any wait that the exercises' deadlines allow. */
export const longLagUs = 3_500 * ms;

export class DrawnFaults {
	readonly #ctx: NodeContext;
	#current: FaultRequest | null = null;

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
	}

	/** The requested fault that has not been repaired yet. A search may have added or ended others. */
	get current(): FaultRequest | null {
		return this.#current;
	}

	crash(node: string): void {
		this.#begin({ action: "crash", target: node });
	}

	/** The backend answers health checks until it gets work. The caller must restart it. */
	crashAtWork(backend: string): void {
		this.#ctx.fact(faultWanted, { action: "crash-at-work", target: backend });
	}

	/** Also isolates the node. Otherwise the waiting messages of its peers would tell it first what it has missed. */
	pause(node: string): void {
		this.#ctx.fact(faultWanted, { action: "isolate", target: node });
		this.#begin({ action: "pause", target: node });
	}

	/** The node stays isolated until the repair. */
	resume(node: string): void {
		this.#ctx.fact(faultWanted, { action: "resume", target: node });
		this.#current = { action: "isolate", target: node };
	}

	isolate(node: string): void {
		this.#begin({ action: "isolate", target: node });
	}

	/** The node still hears the others, so only a missing reply tells it that they do not hear it. */
	mute(node: string): void {
		this.#begin({ action: "mute", target: node });
	}

	/**
	 * Keeps messages in transit for long, where a partition can lose them. A repair ends it.
	 * @param target the sender, or `all`
	 */
	delay(target: string): void {
		this.#begin({ action: "delay", target });
	}

	/** The node keeps hearing the others, but their news is old. A repair ends it. It waits like `filter`. */
	*lag(node: string, latencyUs: number): Task {
		this.#begin({ action: "lag", target: node, value: latencyUs });
		yield* this.#ctx.sleep(triggerUs, judgeTimer);
	}

	/**
	 * Drops just the messages with this value, so no ping and no number of copies can replace an acknowledgement. It waits
	 * until the filter is in force, because the scenario takes the value from the latest fact.
	 * @param target the receiver, or `all`
	 */
	*filter(target: string, value: number): Task {
		this.#begin({ action: "filter", target, value });
		yield* this.#ctx.sleep(triggerUs, judgeTimer);
	}

	/** The other nodes still reach both ends, so each end can take the other for crashed. */
	cut(ends: readonly string[]): void {
		this.#begin({ action: "cut", target: ends.toSorted().join("-") });
	}

	/** Keeps the node's syncs from ending. The scenario ends this fault by itself, so it needs no repair. */
	stallDisk(node: string): void {
		this.#ctx.fact(faultWanted, { action: "stall", target: node });
	}

	/**
	 * Like `stallDisk`, but it begins between a write and the end of its sync, so no earlier operation gives it away.
	 * @param write which of the node's next writes, from 1
	 */
	stallDiskAtWrite(node: string, write: number): void {
		this.#ctx.fact(faultWanted, { action: "stall-at-write", target: node, value: write });
	}

	/** Like `stallDisk`, but a request can outlast it. */
	stallDiskBriefly(node: string): void {
		this.#ctx.fact(faultWanted, { action: "short-stall", target: node });
	}

	/** Lets messages arrive during a sync. The scenario ends this fault by itself. */
	slowSyncs(): void {
		this.#ctx.fact(faultWanted, { action: "slow-sync", target: "all" });
	}

	restart(node: string): void {
		this.#ctx.fact(faultWanted, { action: "restart", target: node });
	}

	/** Only the disks survive: with a clock that sometimes jumps back, even the time does not order two boots. */
	restartAll(): void {
		this.restart("all");
		if (this.#ctx.random.chance(0.5)) this.setClockBack("all");
	}

	/**
	 * A program could undo a jump that always has the same size.
	 * @param target a node, or `all`
	 */
	setClockBack(target: string): void {
		this.#ctx.fact(faultWanted, { action: "clock", target, size: this.#ctx.random.pick(["small", "large"] as const) });
	}

	repair(): void {
		if (this.#current === null) return;
		const { action, target } = this.#current;
		if (action === "pause") this.#ctx.fact(faultWanted, { action: "resume", target });
		this.#ctx.fact(faultWanted, action === "crash" ? { action: "restart", target } : { action: "heal", target: "all" });
		this.#current = null;
	}

	#begin(fault: FaultRequest): void {
		this.#ctx.fact(faultWanted, fault);
		this.#current = fault;
	}
}
