/** UI strings for the captions and shelves of the quorum store. */

import { pluralise } from "../../../shared/plural.ts";
import type { Hint, Loss, VersionView } from "./model.ts";

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const quorumCaptionStrings = {
	namedKeys: (keys: readonly string[]) => `stores ${keys.join(" and ")}`,
	noQuorum: (key: string) => `${key}: no quorum`,
	missing: (count: number) => `lacks ${pluralise(count, "item")}`,
	hints: (count: number) => `holds ${pluralise(count, "hint")}`,
	keys: (count: number) => `stores ${pluralise(count, "key")}`,
} as const;

export const quorumShelfStrings = {
	latestChange: "The event below is the latest change to a replica that has this item.",
	noun: ["item", "items"],
	lostTitle: "Latest losses",
	legend: { held: "latest items in a cart", missing: "missing here", lost: "lost in a conflict" },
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
