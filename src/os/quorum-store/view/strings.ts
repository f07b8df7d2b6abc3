/** UI strings for the quorum store view. */

import { pluralise } from "../../../shared/plural.ts";
import type { Hint, Loss, VersionView } from "./model.ts";

export const quorumStrings = {
	title: "Quorum",
	description: "Several nodes store each key. Each box is a version that a node stores.",
	replicasTitle: (key: string) => `Replicas of ${key}`,
	columns: { node: "Node", versions: "Versions", items: "Items", state: "State" },
	version: (writer: string, items: number) => `${writer} · ${items}`,
	versionHint: (writer: string, items: number, vector: string) =>
		`written by ${writer}; ${pluralise(items, "item")}; vector clock ${vector}`,
	available: (count: number, total: number) => `${count} of ${total} available`,
	standings: {
		alone: "the only one available",
		same: "same as others",
		complete: "has all items",
		different: "versions differ",
	},
	behind: (missing: number) => `${pluralise(missing, "item")} missing`,
	siblings: (count: number) => `${count} concurrent`,
	hint: (key: string, owner: string, items: number) => `${key} for ${owner}: ${pluralise(items, "item")}`,
	hints: "Stored for other nodes, not handed over yet",
	allInSync: "All replicas are equal",
	incompleteKeys: (keys: number) => `${pluralise(keys, "key")} with missing replicas`,
	divergentKeys: (keys: number) => `${pluralise(keys, "key")} with different replicas`,
	lost: (items: number) => `${pluralise(items, "item")} lost in ${items === 1 ? "a conflict" : "conflicts"}`,
	losses: "Items lost in conflicts",
	loss: (key: string, winner: string) => `from ${key}; the write of ${winner} was kept`,
	acknowledged: "acknowledged",
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const quorumCaptionStrings = {
	missing: (count: number) => `lacks ${pluralise(count, "item")}`,
	hints: (count: number) => `holds ${pluralise(count, "hint")}`,
	keys: (count: number) => `stores ${pluralise(count, "key")}`,
} as const;

export const quorumShelfStrings = {
	noun: ["item", "items"],
	lostTitle: "Lost in conflicts",
	legend: { held: "latest cart items, by shopper", missing: "missing on this replica", lost: "lost item" },
	item: {
		held: (item: string, key: string) => `has item ${item} of ${key}`,
		missing: (item: string, key: string) => `lacks item ${item} of ${key}`,
	},
	lost: ({ item, key, winner, wasAcknowledged }: Loss) =>
		`${wasAcknowledged ? "acknowledged item" : "item"} ${item} of ${key} was lost; the write of ${winner} was kept`,
	sibling: (key: string, number: number) => `${key}, concurrent version ${number}`,
	version: ({ writer, items, vector }: VersionView) =>
		`${items.length > 0 ? `${pluralise(items.length, "item")}, ` : ""}written by ${writer}; vector clock ${vector}`,
	hint: ({ key, owner }: Hint) => `${key} for ${owner}`,
	hintedItems: (count: number) => `${pluralise(count, "item")}, not handed over yet`,
} as const;
