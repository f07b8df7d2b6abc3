/** Helpers to list the nodes that run a service and select their facts. Pure. */
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import type { ViewProps } from "../view.ts";
import type { TypedEntry } from "./values.ts";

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

/** The latest facts with this name, oldest first. The name gives the type that `values.ts` checks fields against. */
export function selectFacts<Name extends string>(
	{ facts, nameOf }: Pick<ViewProps, "facts" | "nameOf">,
	fact: Name,
): readonly TypedEntry<Name>[] {
	return facts.filter((entry): entry is TypedEntry<Name> => nameOf(entry) === fact);
}

/** The latest entry of each node. */
export function latestByNode<Entry extends FactEntry>(entries: readonly Entry[]): ReadonlyMap<number, Entry> {
	return new Map(entries.map((entry) => [entry.node, entry]));
}
