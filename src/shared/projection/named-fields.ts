/** Resolves the indices in event fields to the plan's names, for exports and the inspector. Pure. */

import type { DecodedEvent } from "../events/event-record.ts";
import { eventSchema, type FieldType } from "../events/event-schema.ts";
import { eventName } from "../events/program-messages.ts";
import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";

/** A resolved field value; null for the index -1. */
export type NamedValue = string | number | null;

export class NameResolver {
	readonly #plan: Plan;
	readonly #vertices: readonly string[];

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#vertices = planIndexOf(plan).vertexNames;
	}

	node(index: number): string | null {
		return this.#nameOrFallback(this.#plan.nodes[index]?.name, index);
	}

	field(type: FieldType, value: string | number): NamedValue {
		if (typeof value === "string" || type === "int" || type === "us") return value;
		switch (type) {
			case "node":
				return this.node(value);
			case "link":
				return this.#nameOrFallback(this.#plan.links[value]?.name, value);
			case "vertex":
				return this.#nameOrFallback(this.#vertices[value], value);
			case "name":
				return this.#nameOrFallback(this.#plan.names[value], value);
			default:
				return value;
		}
	}

	/** The `name` field of an event; for a program message, its type. */
	name(event: DecodedEvent): string | null {
		return this.#nameOrFallback(eventName(event, this.#plan), Number(event.fields.name ?? -1));
	}

	/** All fields of an event, resolved, in schema order. */
	fields(event: DecodedEvent): { readonly [field: string]: NamedValue } {
		const named: { [field: string]: NamedValue } = {};
		for (const [field, type] of Object.entries<FieldType>(eventSchema[event.kind].fields))
			named[field] = type === "name" ? this.name(event) : this.field(type, event.fields[field] ?? 0);
		return named;
	}

	#nameOrFallback(name: string | undefined, index: number): string | null {
		if (name !== undefined) return name;
		return index === -1 ? null : `#${index}`;
	}
}
