/**
 * The steps of each node's clock that are in force. Steps add up, so only the earlier ones, and the time that a drift
 * has gained, tell a fault from a repair. Pure.
 */
import type { Plan } from "../plan/plan.ts";
import type { DecodedEvent } from "./event-record.ts";

/** The measurement of the correction that clock synchronisation adds to a node's wall clock. */
export const correctionMeasure = "time.correctionUs";

/** Beyond this, the oldest steps of a node are added together. */
const stepsMax = 64;
/** A clock rounds to whole microseconds, and so does its gain. */
const gainToleranceUs = 2;
const million = 1_000_000;

/** 0 for a drift that varies by itself. */
export function labDriftPpm(node: number, plan: Pick<Plan, "nodes">): number {
	const clock = plan.nodes[node]?.clock;
	return clock?.kind === "linear" ? clock.driftPpm : 0;
}

/** How far `drift` commands have moved a clock from the lab's. */
interface Gain {
	readonly gainedUs: number;
	readonly untilUs: number;
	/** From `untilUs` on. */
	readonly extraPpm: number;
}

type ClockEvent = Pick<DecodedEvent, "kind" | "node" | "atUs" | "fields">;

export class ClockSteps {
	readonly #plan: Pick<Plan, "nodes">;
	#stepsByNode = new Map<number, readonly number[]>();
	#gains = new Map<number, Gain>();

	constructor(plan: Pick<Plan, "nodes">) {
		this.#plan = plan;
	}

	clone(): ClockSteps {
		const copy = new ClockSteps(this.#plan);
		copy.#stepsByNode = new Map(this.#stepsByNode);
		copy.#gains = new Map(this.#gains);
		return copy;
	}

	/** The sum of the node's steps, without those that have made up for a drift. */
	totalUs(node: number): number {
		return (this.#stepsByNode.get(node) ?? []).reduce((sumUs, stepUs) => sumUs + stepUs, 0);
	}

	/**
	 * Accepts any event, in log order.
	 * @returns whether it is a step that takes back an earlier one, or all of them, or that puts a drifted clock right
	 */
	take({ kind, node, atUs, fields }: ClockEvent): boolean {
		if (kind === "clockDriftChanged") {
			const extraPpm = Number(fields.driftPpm) - labDriftPpm(node, this.#plan);
			this.#gains.set(node, { gainedUs: this.#gainedUs(node, atUs), untilUs: atUs, extraPpm });
		}
		const deltaUs = Number(fields.deltaUs);
		if (kind !== "clockStepped" || deltaUs === 0) return false;
		const totalUs = this.totalUs(node) + deltaUs;
		const gain = this.#gains.get(node);
		const cancelsGain = gain !== undefined && Math.abs(totalUs + this.#gainedUs(node, atUs)) <= gainToleranceUs;
		if (cancelsGain) this.#gains.set(node, { ...gain, gainedUs: 0, untilUs: atUs });
		if (totalUs === 0 || cancelsGain) {
			this.#stepsByNode.delete(node);
			return true;
		}
		const steps = this.#stepsByNode.get(node) ?? [];
		const undone = steps.lastIndexOf(-deltaUs);
		const remaining = undone < 0 ? [...steps, deltaUs] : steps.toSpliced(undone, 1);
		const [oldestUs = 0, nextUs = 0, ...others] = remaining;
		this.#stepsByNode.set(node, remaining.length > stepsMax ? [oldestUs + nextUs, ...others] : remaining);
		return undone >= 0;
	}

	#gainedUs(node: number, atUs: number): number {
		const gain = this.#gains.get(node);
		return gain === undefined ? 0 : gain.gainedUs + ((atUs - gain.untilUs) * gain.extraPpm) / million;
	}
}
