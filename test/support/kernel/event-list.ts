/** Collects a run's events as plain objects, with names instead of indices. */

import type { EventObserver } from "../../../src/core/log-sink.ts";
import { decode, type PlainValue } from "../../../src/shared/codec.ts";
import { type DecodedEvent, decodeRecord, layoutOf } from "../../../src/shared/events/event-record.ts";
import type { EventKind } from "../../../src/shared/events/event-schema.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";

export interface ListedEvent {
	readonly kind: EventKind;
	readonly atUs: number;
	readonly node: string;
	readonly fields: { readonly [field: string]: number | string };
	readonly body: PlainValue;
	readonly lamport: number;
}

/** A fact, with the type of its value if its name declares one. */
export type ListedFact<Name extends string> = Omit<ListedEvent, "body"> & { readonly body: FactValue<Name> };

export function toListedEvent(event: DecodedEvent, plan: Plan): ListedEvent {
	const fields = { ...event.fields };
	for (const { name, type } of layoutOf(event.kind).fields) {
		if (type === "node") fields[name] = plan.nodes[fields[name] as number]?.name ?? "";
		else if (type === "name") fields[name] = plan.names[fields[name] as number] ?? "";
		else if (type === "link") fields[name] = plan.links[fields[name] as number]?.name ?? "";
	}
	return {
		kind: event.kind,
		atUs: event.atUs,
		node: plan.nodes[event.node]?.name ?? "",
		fields,
		body: event.body.length === 0 ? null : decode(event.body),
		lamport: event.lamport,
	};
}

export class EventList implements EventObserver {
	readonly events: ListedEvent[] = [];
	readonly #plan: Plan;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	onEvent(words: Int32Array, start: number): void {
		const event = decodeRecord(words, start);
		if (typeof event === "string") throw new Error(event);
		this.events.push(toListedEvent(event, this.#plan));
	}

	of(kind: EventKind, node?: string): ListedEvent[] {
		return this.events.filter((event) => event.kind === kind && (node === undefined || event.node === node));
	}

	facts<Name extends string>(name: Name, node?: string): ListedFact<Name>[] {
		return this.of("factStated", node).filter(
			(event): event is ListedEvent & ListedFact<Name> => event.fields.name === name,
		);
	}
}
