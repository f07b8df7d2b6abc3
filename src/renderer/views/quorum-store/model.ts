/** View model for the quorum store: replicas per key, hinted handoffs and lost items. Pure. */
import { hintStored, itemAdded, itemsDropped, type Version, versionsStored } from "../../../os/quorum-store/fact-names.ts";
import { entriesOf } from "../parts/members.ts";
import { fieldOf, listIn, textIn, textsIn, type Unchecked } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const quorumFacts: readonly string[] = [versionsStored, hintStored, itemsDropped, itemAdded];

export interface VersionView {
	readonly by: string;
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
	readonly missing: number;
	/** Whether it has the most common version set. */
	readonly isLikeOthers: boolean;
	readonly index: number;
}

export interface KeyReplicas {
	readonly key: string;
	readonly copies: readonly Replica[];
}

export interface Hint {
	readonly node: string;
	readonly key: string;
	readonly owner: string;
	readonly items: number;
	readonly index: number;
}

export interface Loss {
	readonly item: string;
	readonly of: string;
	readonly winner: string;
	/** Whether the write was acknowledged to a client. */
	readonly wasAcknowledged: boolean;
	/** Indexes of the events that dropped and acknowledged the item. */
	readonly indexes: readonly number[];
}

export interface QuorumModel {
	readonly keys: readonly KeyReplicas[];
	readonly hints: readonly Hint[];
	/** Dropped items that no replica has. */
	readonly losses: readonly Loss[];
}

/** A replica before it is compared with the others. */
type StoredReplica = Omit<Replica, "missing" | "isLikeOthers">;
type Dropped = Omit<Loss, "wasAcknowledged" | "indexes"> & { readonly index: number };
type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

function readVersion(value: Unchecked<Version>): VersionView {
	const vector = fieldOf(value, "vector");
	const counts = typeof vector === "object" && vector !== null && !Array.isArray(vector) && !(vector instanceof Uint8Array) ? Object.entries(vector) : [];
	const text = counts
		.map(([writer, count]) => `${writer}: ${String(count)}`)
		.sort()
		.join(", ");
	return { by: textIn(value, "by"), items: textsIn(value, "items"), vector: text };
}

const fingerprint = (versions: readonly VersionView[]): string => versions.map(({ vector }) => vector).join("; ");

export function readQuorum(props: ModelInput): QuorumModel {
	const { plan, statusOf } = props;
	const nodeName = (node: number): string => plan.nodes[node]?.name ?? "";
	const byKey = new Map<string, StoredReplica[]>();
	for (const { node, key, value, index } of entriesOf(props, versionsStored)) {
		const replica: StoredReplica = { node, name: nodeName(node), status: statusOf(node), versions: listIn(value, "versions").map(readVersion), index };
		byKey.set(key, [...(byKey.get(key) ?? []), replica]);
	}
	const hints = entriesOf(props, hintStored).map(
		({ node, value, index }): Hint => ({
			node: nodeName(node),
			key: textIn(value, "of"),
			owner: textIn(value, "owner"),
			items: textsIn(value, "items").length,
			index,
		}),
	);
	const dropped = entriesOf(props, itemsDropped).flatMap(({ value, index }) =>
		textsIn(value, "items").map((item): Dropped => ({ item, of: textIn(value, "of"), winner: textIn(value, "winner"), index })),
	);
	const added = new Map(entriesOf(props, itemAdded).map(({ key, index }) => [key, index]));
	const keys = [...byKey.keys()].sort().map((key): KeyReplicas => ({ key, copies: compareReplicas(byKey.get(key) ?? []) }));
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
			return { ...replica, missing: allItems.size - ownItems.size, isLikeOthers: fingerprint(replica.versions) === mostCommon };
		});
}

function findLosses(keys: readonly KeyReplicas[], dropped: readonly Dropped[], added: ReadonlyMap<string, number>): readonly Loss[] {
	const stored = new Set(
		keys.flatMap(({ key, copies }) => copies.flatMap(({ versions }) => versions.flatMap(({ items }) => items.map((item) => `${key} ${item}`)))),
	);
	const lost = new Map(dropped.filter(({ of, item }) => !stored.has(`${of} ${item}`)).map((loss) => [`${loss.of} ${loss.item}`, loss]));
	return [...lost.values()].map(({ index, ...loss }): Loss => {
		const ackIndex = added.get(loss.item);
		return { ...loss, wasAcknowledged: ackIndex !== undefined, indexes: ackIndex === undefined ? [index] : [index, ackIndex] };
	});
}
