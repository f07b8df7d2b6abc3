/** The states of nodes over some periods of a run. Memory is bounded by dropping the oldest periods. Pure. */
import type { LogPoint } from "../session-store/log-location.ts";

/** JSON text; null while the node is down. */
export type NodeState = string | null;

interface StateChange extends LogPoint {
	readonly state: NodeState;
}

interface Period {
	readonly fromUs: number;
	/** Exclusive. */
	untilUs: number;
	/** Each list starts with the state before the period. */
	readonly changesByNode: ReadonlyMap<number, StateChange[]>;
	chars: number;
}

/** The approximate memory of a change without its text. */
const changeOverheadChars = 64;
const periodsMax = 8;
export const historyCharsMaxDefault = 32_000_000;

/** What a replay tells of the states that it inspects. */
export type StateRecorder = Pick<StateHistory, "canExtendAt" | "beginPeriod" | "add" | "extendTo" | "covers">;

export class StateHistory {
	readonly #periodCharsMax: number;
	#periods: Period[] = [];

	constructor(charsMax: number) {
		this.#periodCharsMax = charsMax / periodsMax;
	}

	/** Whether the latest period ends at `atUs` and has room for more changes. */
	canExtendAt(atUs: number): boolean {
		const period = this.#periods.at(-1);
		return period !== undefined && period.untilUs === atUs && period.chars < this.#periodCharsMax;
	}

	/** @param states of all nodes, before any event at `fromUs` */
	beginPeriod(fromUs: number, states: ReadonlyMap<number, NodeState>): void {
		const changesByNode = new Map([...states].map(([node, state]) => [node, [{ atUs: -1, index: -1, state }]]));
		this.#periods = [...this.#periods.slice(1 - periodsMax), { fromUs, untilUs: fromUs, changesByNode, chars: 0 }];
	}

	/** Adds a node's state after the event at `point` to the latest period. */
	add(node: number, point: LogPoint, state: NodeState): void {
		const period = this.#periods.at(-1);
		const changes = period?.changesByNode.get(node);
		if (period === undefined || changes === undefined || changes.at(-1)?.state === state) return;
		changes.push({ ...point, state });
		period.chars += changeOverheadChars + (state?.length ?? 0);
	}

	/** Declares the latest period complete before `untilUs`. */
	extendTo(untilUs: number): void {
		const period = this.#periods.at(-1);
		if (period !== undefined) period.untilUs = untilUs;
	}

	covers(atUs: number): boolean {
		return this.#periodAt(atUs) !== undefined;
	}

	/** Null also if the time is not covered. */
	stateAt(node: number, { atUs, index }: LogPoint): NodeState {
		const changes = this.#periodAt(atUs)?.changesByNode.get(node);
		return (
			changes?.findLast((change) => change.atUs < atUs || (change.atUs === atUs && change.index <= index))?.state ??
			null
		);
	}

	#periodAt(atUs: number): Period | undefined {
		return this.#periods.find(({ fromUs, untilUs }) => fromUs <= atUs && atUs < untilUs);
	}
}
