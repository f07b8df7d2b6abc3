/** View model for the quorum store: replicas per key, hinted handoffs and lost items. Pure. */

import type { PlainValue } from "../../../shared/codec.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { isInMemory, isWipedSince, selectFacts } from "../../../shared/view/members.ts";
import { readNumber } from "../../../shared/view/values.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import {
	hintStored,
	itemAdded,
	itemsDropped,
	quorumDefaults,
	type Vector,
	type Version,
	versionsStored,
} from "../fact-names.ts";

export const quorumFacts: readonly string[] = [versionsStored, hintStored, itemsDropped, itemAdded];

export const storeService = "quorum-store";

export interface VersionView {
	readonly writer: string;
	readonly items: readonly string[];
	/** Version vector as sorted "writer: count" pairs. */
	readonly vector: string;
	readonly counts: Vector;
}

export interface Replica {
	readonly node: number;
	readonly name: string;
	readonly versions: readonly VersionView[];
	/** Number of items that it lacks, of the versions that no replica has replaced. */
	readonly missingCount: number;
	readonly eventIndex: number;
}

export interface KeyReplicas {
	readonly key: string;
	/** Those that have stored the key. A node that has been down since the first write has none. */
	readonly replicas: readonly Replica[];
	/** The items of the versions that no replica has replaced. */
	readonly items: readonly string[];
}

export interface Hint {
	readonly node: string;
	readonly key: string;
	readonly owner: string;
	readonly itemCount: number;
	readonly eventIndex: number;
}

export interface Loss {
	readonly item: string;
	readonly key: string;
	readonly winner: string;
	/** Whether the write was acknowledged to a client. */
	readonly wasAcknowledged: boolean;
	/** Indexes of the events that dropped and acknowledged the item. */
	readonly eventIndexes: readonly number[];
}

export interface QuorumModel {
	readonly keys: readonly KeyReplicas[];
	readonly hints: readonly Hint[];
	/** Dropped items that no replica has. */
	readonly losses: readonly Loss[];
}

/** A replica before it is compared with the others. */
type StoredReplica = Omit<Replica, "missingCount">;
type Dropped = Omit<Loss, "wasAcknowledged" | "eventIndexes"> & { readonly eventIndex: number };
type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

function describeVersion({ by: writer, items, vector }: Version): VersionView {
	const pairs = Object.entries(vector).map(([name, count]) => `${name}: ${count}`);
	return { writer, items, vector: pairs.sort().join(", "), counts: vector };
}

export function configOf(plan: Plan, service: string): PlainValue | undefined {
	return plan.nodes.flatMap(({ services }) => services).find((used) => used.service === service)?.config;
}

/** N, and the number of replicas that a read and a write need. */
export function readQuorums(plan: Plan): { readonly [setting in keyof typeof quorumDefaults]: number } {
	const config = configOf(plan, storeService);
	return {
		replicas: readNumber(config, "replicas", quorumDefaults.replicas),
		read: readNumber(config, "read", quorumDefaults.read),
		write: readNumber(config, "write", quorumDefaults.write),
	};
}

export function readQuorum(props: ModelInput): QuorumModel {
	const { plan } = props;
	const nodeName = (node: number): string => plan.nodes[node]?.name ?? "";
	const byKey = new Map<string, StoredReplica[]>();
	for (const entry of selectFacts(props, versionsStored)) {
		const { node, key, value, index: eventIndex } = entry;
		const isErased = isWipedSince(props, entry) && !isInMemory(props, entry);
		const replica: StoredReplica = {
			node,
			name: nodeName(node),
			versions: isErased ? [] : value.versions.map(describeVersion),
			eventIndex,
		};
		byKey.set(key, [...(byKey.get(key) ?? []), replica]);
	}
	const hints = selectFacts(props, hintStored).map(
		({ node, value, index: eventIndex }): Hint => ({
			node: nodeName(node),
			key: value.of,
			owner: value.owner,
			itemCount: value.items.length,
			eventIndex,
		}),
	);
	const dropped = selectFacts(props, itemsDropped).flatMap(({ value, index: eventIndex }) =>
		value.items.map((item): Dropped => ({ item, key: value.of, winner: value.winner, eventIndex })),
	);
	const added = new Map(selectFacts(props, itemAdded).map(({ key, index }) => [key, index]));
	const keys = [...byKey.keys()].sort().map((key) => compareReplicas(key, byKey.get(key) ?? []));
	return { keys, hints, losses: findLosses(keys, dropped, added) };
}

/** Whether the writer of one version had seen all of another. */
function replaces(newer: VersionView, older: VersionView): boolean {
	const hasSeenAll = Object.entries(older.counts).every(([writer, count]) => (newer.counts[writer] ?? 0) >= count);
	return hasSeenAll && newer.vector !== older.vector;
}

function compareReplicas(key: string, stored: readonly StoredReplica[]): KeyReplicas {
	const allVersions = stored.flatMap(({ versions }) => versions);
	// A shopper can take an item out of the cart, and then only outdated replicas have it.
	const latestVersions = allVersions.filter((version) => !allVersions.some((other) => replaces(other, version)));
	const allItems = new Set(latestVersions.flatMap(({ items }) => items));
	const replicas = stored
		.toSorted((a, b) => a.node - b.node)
		.map((replica): Replica => {
			const ownItems = new Set(replica.versions.flatMap(({ items }) => items));
			const missingCount = [...allItems].filter((item) => !ownItems.has(item)).length;
			return { ...replica, missingCount };
		});
	return { key, replicas, items: [...allItems] };
}

function findLosses(
	keys: readonly KeyReplicas[],
	dropped: readonly Dropped[],
	added: ReadonlyMap<string, number>,
): readonly Loss[] {
	const stored = new Set(
		keys.flatMap(({ key, replicas }) =>
			replicas.flatMap(({ versions }) => versions.flatMap(({ items }) => items.map((item) => `${key} ${item}`))),
		),
	);
	const lost = new Map(
		dropped.filter(({ key, item }) => !stored.has(`${key} ${item}`)).map((loss) => [`${loss.key} ${loss.item}`, loss]),
	);
	return [...lost.values()].map(({ eventIndex, ...loss }): Loss => {
		const ackIndex = added.get(loss.item);
		return {
			...loss,
			wasAcknowledged: ackIndex !== undefined,
			eventIndexes: ackIndex === undefined ? [eventIndex] : [eventIndex, ackIndex],
		};
	});
}
