/** View model for the quorum store: replicas per key, hinted handoffs and lost items. Pure. */

import { isInMemory, isWipedSince, selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { hintStored, itemAdded, itemsDropped, type Version, versionsStored } from "../fact-names.ts";

export const quorumFacts: readonly string[] = [versionsStored, hintStored, itemsDropped, itemAdded];

export interface VersionView {
	readonly writer: string;
	readonly items: readonly string[];
	/** Version vector as sorted "writer: count" pairs. */
	readonly vector: string;
}

export interface Replica {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	readonly versions: readonly VersionView[];
	/** Number of items that only other replicas of this key have. */
	readonly missingCount: number;
	/** Whether it has the most common version set. */
	readonly isInSync: boolean;
	readonly eventIndex: number;
}

export interface KeyReplicas {
	readonly key: string;
	readonly replicas: readonly Replica[];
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
type StoredReplica = Omit<Replica, "missingCount" | "isInSync">;
type Dropped = Omit<Loss, "wasAcknowledged" | "eventIndexes"> & { readonly eventIndex: number };
type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

function describeVersion({ by: writer, items, vector }: Version): VersionView {
	const counts = Object.entries(vector).map(([name, count]) => `${name}: ${count}`);
	return { writer, items, vector: counts.sort().join(", ") };
}

const fingerprint = (versions: readonly VersionView[]): string => versions.map(({ vector }) => vector).join("; ");

export function readQuorum(props: ModelInput): QuorumModel {
	const { plan, statusOf } = props;
	const nodeName = (node: number): string => plan.nodes[node]?.name ?? "";
	const byKey = new Map<string, StoredReplica[]>();
	for (const entry of selectFacts(props, versionsStored)) {
		const { node, key, value, index: eventIndex } = entry;
		const isErased = isWipedSince(props, entry) && !isInMemory(props, entry);
		const replica: StoredReplica = {
			node,
			name: nodeName(node),
			status: statusOf(node),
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
	const keys = [...byKey.keys()]
		.sort()
		.map((key): KeyReplicas => ({ key, replicas: compareReplicas(byKey.get(key) ?? []) }));
	return { keys, hints, losses: findLosses(keys, dropped, added) };
}

/** Compares each replica with the most common version set. */
function compareReplicas(replicas: readonly StoredReplica[]): readonly Replica[] {
	const counts = new Map<string, number>();
	for (const { versions } of replicas) counts.set(fingerprint(versions), (counts.get(fingerprint(versions)) ?? 0) + 1);
	const [[mostCommon] = [""]] = [...counts].sort(([, a], [, b]) => b - a);
	const allItems = new Set(replicas.flatMap(({ versions }) => versions.flatMap(({ items }) => items)));
	return [...replicas]
		.sort((a, b) => a.node - b.node)
		.map((replica): Replica => {
			const ownItems = new Set(replica.versions.flatMap(({ items }) => items));
			return {
				...replica,
				missingCount: allItems.size - ownItems.size,
				isInSync: fingerprint(replica.versions) === mostCommon,
			};
		});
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
