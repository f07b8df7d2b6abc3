/** Records the fields that programs pass to `node.show`, and chooses the one that names the bands of their lanes. */
import type { TimeSpan } from "../../drawing/state-timeline/timeline-data.ts";
import { oneLine } from "../../shared/events/preview.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { spellingOf } from "../../shared/projection/program-nodes.ts";
import type { NodeState, StateRecorder } from "../run/state-history.ts";
import { inForceDuring, type ProgramWords } from "./node-histories.ts";

type Value = string | number | boolean | null;

interface Field {
	readonly name: string;
	/** Numbered in the order of their first use. */
	readonly values: Map<Value, number>;
	/** The value is undefined while the node is down or does not show the field. */
	readonly changesByNode: Map<number, { readonly atUs: number; readonly value: Value | undefined }[]>;
	changeCount: number;
}

const fieldsMax = 32;
const charsMax = 40;
/** A field that changes more often is no state, and is given up. */
const changesMax = 10_000;

/** A list or a map counts by its size. */
function flatten(value: unknown): unknown {
	if (typeof value === "string") return oneLine(value, charsMax);
	return typeof value === "object" && value !== null ? Object.keys(value).length : value;
}

/** The form in which `ShownFields` takes a program's state. */
export function encodeShown(shown: unknown): string {
	const isRecord = typeof shown === "object" && !Array.isArray(shown);
	const entries = Object.entries(isRecord ? (shown ?? {}) : { state: shown }).slice(0, fieldsMax);
	return JSON.stringify(entries.map(([name, value]) => [oneLine(name, charsMax), flatten(value)]));
}

/** It has one period, which covers the run from its start. */
export class ShownFields implements StateRecorder {
	readonly #plan: Plan;
	readonly #fields = new Map<string, Field>();
	#untilUs = 0;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	canExtendAt(atUs: number): boolean {
		return atUs === this.#untilUs;
	}

	beginPeriod(fromUs: number, states: ReadonlyMap<number, NodeState>): void {
		for (const [node, state] of states) this.add(node, { atUs: fromUs }, state);
	}

	extendTo(untilUs: number): void {
		this.#untilUs = untilUs;
	}

	covers(atUs: number): boolean {
		return atUs < this.#untilUs;
	}

	add(node: number, { atUs }: { readonly atUs: number }, state: NodeState): void {
		const shown = new Map(state === null ? [] : (JSON.parse(state) as [string, Value][]));
		for (const name of shown.keys())
			if (!this.#fields.has(name) && this.#fields.size < fieldsMax)
				this.#fields.set(name, { name, values: new Map(), changesByNode: new Map(), changeCount: 0 });
		for (const field of this.#fields.values()) {
			const value = shown.get(field.name);
			const changes = field.changesByNode.get(node) ?? [];
			if (changes.at(-1)?.value === value || ++field.changeCount > changesMax) continue;
			changes.push({ atUs, value });
			field.changesByNode.set(node, changes);
			if (value !== undefined && !field.values.has(value)) field.values.set(value, field.values.size);
		}
	}

	/** Each node gets the field with the fewest values among those that it shows, words before numbers. */
	wordsDuring(range: TimeSpan): ProgramWords {
		const ranked = [...this.#fields.values()]
			.filter(({ values, changeCount }) => values.size > 1 && changeCount <= changesMax)
			.map((field) => ({ ...field, isWord: this.#isWord(field) }))
			.sort((a, b) => Number(b.isWord) - Number(a.isWord) || a.values.size - b.values.size);
		const entries = this.#plan.nodes.flatMap((nodePlan, node) => {
			const field = ranked.find(({ changesByNode }) => changesByNode.has(node));
			if (field === undefined) return [];
			const spell = spellingOf(nodePlan);
			const words = inForceDuring(field.changesByNode.get(node) ?? [], range).map(({ atUs, value }) => {
				if (value === undefined) return { atUs, text: "" };
				const text = typeof value === "boolean" || value === null ? spell(value) : String(value);
				const shade = field.values.get(value) as number;
				return field.isWord ? { atUs, text, ...(shade > 0 && { shade }) } : { atUs, text: `${field.name} ${text}` };
			});
			return [[node, words] as const];
		});
		return new Map(entries);
	}

	/** A node's name says nothing without the name of its field: "leader node-3". */
	#isWord({ values }: Field): boolean {
		const areStrings = [...values.keys()].every((value) => typeof value === "string");
		return areStrings && !this.#plan.nodes.some(({ name }) => values.has(name));
	}
}
