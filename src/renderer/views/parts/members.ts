/** Helpers to list the nodes that run a service and select their facts. Pure. */
import { type Gone, isMalformedFact, type ValidatedFactName } from "../../../shared/fact.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import type { ViewProps } from "../view.ts";

export interface Member {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	/** Up or paused, so its in-memory state exists. */
	readonly isAlive: boolean;
}

/** In plan order, which also defines the member indexes that algorithms use. */
export function listMembers(
	{ plan, statusOf }: Pick<ViewProps, "plan" | "statusOf">,
	service: string,
): readonly Member[] {
	return plan.nodes.flatMap(({ name, services }, node) => {
		if (!services.some((used) => used.service === service)) return [];
		const status = statusOf(node);
		return [{ node, name, status, isAlive: status === "up" || status === "paused" }];
	});
}

/** An entry whose value has the type of the fact's schema, if there is one. The fact table holds no tombstones. */
export type TypedEntry<Name extends string> =
	Name extends ValidatedFactName<infer Value>
		? Omit<FactEntry, "value"> & { readonly value: Exclude<Value, Gone> }
		: FactEntry;

/** The latest facts with this name, oldest first. A malformed fact is left out, as if it had not been published. */
export function selectFacts<Name extends string>(
	{ facts, nameOf }: Pick<ViewProps, "facts" | "nameOf">,
	fact: Name,
): readonly TypedEntry<Name>[] {
	return facts.filter(
		(entry): entry is TypedEntry<Name> => nameOf(entry) === fact && !isMalformedFact(fact, entry.value),
	);
}

/** The latest entry of each node. */
export function latestByNode<Entry extends FactEntry>(entries: readonly Entry[]): ReadonlyMap<number, Entry> {
	return new Map(entries.map((entry) => [entry.node, entry]));
}
