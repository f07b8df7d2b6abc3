/** Helpers to list the nodes that run a service and select their facts. Pure. */
import { type Gone, isMalformedFact, type ValidatedFactName } from "../fact.ts";
import type { FactEntry } from "../projection/latest-facts.ts";
import type { ViewProps } from "./view.ts";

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

/** An entry whose value has the type of the fact's schema, if there is one. Never a tombstone. */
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
		(entry): entry is TypedEntry<Name> =>
			nameOf(entry) === fact && !isTombstone(entry) && !isMalformedFact(fact, entry.value),
	);
}

/** Like `selectFacts`, for state in a node's memory: without the facts of a node that has crashed since. */
export function selectMemoryFacts<Name extends string>(
	props: Pick<ViewProps, "facts" | "nameOf" | "statusOf" | "cluster">,
	fact: Name,
): readonly TypedEntry<Name>[] {
	return selectFacts(props, fact).filter((entry) => isInMemory(props, entry));
}

/** Whether the node has been running ever since it published the fact. */
export function isInMemory(
	{ statusOf, cluster }: Pick<ViewProps, "statusOf" | "cluster">,
	{ node, atUs }: Pick<FactEntry, "node" | "atUs">,
): boolean {
	const status = statusOf(node);
	return (status === "up" || status === "paused") && atUs >= (cluster?.nodes[node]?.restartedUs ?? 0);
}

/** Whether the node's disks have been wiped since it published the fact. */
export function isWipedSince(
	{ cluster }: Pick<ViewProps, "cluster">,
	{ node, atUs }: Pick<FactEntry, "node" | "atUs">,
): boolean {
	return atUs <= (cluster?.nodes[node]?.hardware?.wiped?.lastUs ?? -1);
}

/** The removals of a fact that `LatestFacts` has kept. */
export function selectTombstones(
	{ facts, nameOf }: Pick<ViewProps, "facts" | "nameOf">,
	fact: string,
): readonly FactEntry[] {
	return facts.filter((entry) => nameOf(entry) === fact && isTombstone(entry));
}

/** The last few facts with this name that were removed without a reason, in the order of their removal. */
export function selectRemovedFacts<Name extends string>(
	props: Pick<ViewProps, "facts" | "nameOf">,
	fact: Name,
): readonly { readonly entry: TypedEntry<Name>; readonly tombstone: FactEntry }[] {
	return selectTombstones(props, fact).flatMap(({ removed, ...tombstone }) =>
		selectFacts({ ...props, facts: [{ ...tombstone, ...removed }] }, fact).map((entry) => ({ entry, tombstone })),
	);
}

function isTombstone({ value }: FactEntry): boolean {
	return typeof value === "object" && value !== null && "gone" in value && value.gone === true;
}

/** The latest entry of each node. */
export function latestByNode<Entry extends FactEntry>(entries: readonly Entry[]): ReadonlyMap<number, Entry> {
	return new Map(entries.map((entry) => [entry.node, entry]));
}
