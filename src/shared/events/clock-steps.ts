/**
 * The steps of each node's clock that are in force. Steps add up, so only the earlier ones tell a fault from a repair.
 * Pure.
 */
import type { DecodedEvent } from "./event-record.ts";

/** The measurement of the correction that clock synchronisation adds to a node's wall clock. */
export const correctionMeasure = "time.correctionUs";

/** Beyond this, the oldest steps of a node are added together. */
const stepsMax = 64;

export class ClockSteps {
	readonly #stepsByNode = new Map<number, readonly number[]>();

	/**
	 * Accepts any event, in log order.
	 * @returns whether it is a step that takes back an earlier one, or all of them
	 */
	take({ kind, node, fields }: Pick<DecodedEvent, "kind" | "node" | "fields">): boolean {
		const deltaUs = Number(fields.deltaUs);
		if (kind !== "clockStepped" || deltaUs === 0) return false;
		const steps = this.#stepsByNode.get(node) ?? [];
		if (steps.reduce((sumUs, stepUs) => sumUs + stepUs, deltaUs) === 0) {
			this.#stepsByNode.delete(node);
			return true;
		}
		const undone = steps.lastIndexOf(-deltaUs);
		const remaining = undone < 0 ? [...steps, deltaUs] : steps.toSpliced(undone, 1);
		const [oldestUs = 0, nextUs = 0, ...others] = remaining;
		this.#stepsByNode.set(node, remaining.length > stepsMax ? [oldestUs + nextUs, ...others] : remaining);
		return undone >= 0;
	}
}
