/** Which fields of a program's state changed at which event. Keeps only each node's latest state. Pure. */
import type { PlainValue } from "../../../shared/codec.ts";
import { hasFields } from "../../../shared/events/program-messages.ts";
import type { NodeState, StateRecorder } from "../../run/state-history.ts";
import type { LogPoint } from "../../session-store/log-location.ts";

export interface FieldsChanged extends LogPoint {
	readonly node: number;
	/** Empty for a crash or a start of a program that shows no fields. */
	readonly fields: readonly string[];
}

/** The JSON text of each field. As in the window, a value that is no object is one field without a name. */
function fieldTexts(state: NodeState): ReadonlyMap<string, string> {
	const value = state === null ? null : (JSON.parse(state) as PlainValue);
	const fields = hasFields(value) ? value : value === null ? {} : { "": value };
	return new Map(Object.entries(fields).map(([name, item]) => [name, JSON.stringify(item)]));
}

export class StateChanges implements StateRecorder {
	/** In log order. */
	readonly changes: FieldsChanged[] = [];
	/** Null until the first period begins. */
	#states: Map<number, NodeState> | null = null;
	/** Most changes have the same few lists of fields, so they share them. */
	readonly #fieldLists = new Map<string, readonly string[]>();

	canExtendAt(): boolean {
		return this.#states !== null;
	}

	beginPeriod(_fromUs: number, states: ReadonlyMap<number, NodeState>): void {
		this.#states = new Map(states);
	}

	add(node: number, point: LogPoint, state: NodeState): void {
		const previous = this.#states?.get(node) ?? null;
		if (state === previous) return;
		this.#states?.set(node, state);
		const before = fieldTexts(previous);
		const after = fieldTexts(state);
		const names = [...new Set([...before.keys(), ...after.keys()])];
		const changed = names.filter((name) => before.get(name) !== after.get(name));
		// A handler that logs nothing is no step, and a new order of the fields is no change.
		if (point.index < 0 || (changed.length === 0 && previous !== null && state !== null)) return;
		const key = JSON.stringify(changed);
		const fields = this.#fieldLists.get(key) ?? changed;
		this.#fieldLists.set(key, fields);
		this.changes.push({ ...point, node, fields });
	}

	extendTo(): void {}

	covers(): boolean {
		return true;
	}
}
