/** Texts of the quorum store view. */
import { plural } from "../words.ts";

export const quorumStrings = {
	title: "Quorum",
	description: "Several nodes store each key. Each box is a version that a node stores.",
	copies: (key: string) => `Replicas of ${key}`,
	columns: { node: "Node", versions: "Versions", items: "Items", state: "State" },
	version: (by: string, items: number) => `${by} · ${items}`,
	versionHint: (by: string, items: number, vector: string) => `written by ${by}; ${plural(items, "item")}; vector clock ${vector}`,
	same: "same as others",
	behind: (missing: number) => (missing === 0 ? "other versions" : `${plural(missing, "item")} missing`),
	siblings: (count: number) => `${count} concurrent`,
	hint: (key: string, owner: string, items: number) => `${key} for ${owner}: ${plural(items, "item")}`,
	hints: "Stored for nodes that are not reachable",
	equal: "All replicas are equal",
	different: (keys: number) => `${plural(keys, "key")} with different replicas`,
	lost: (items: number) => `${plural(items, "item")} lost in ${items === 1 ? "a conflict" : "conflicts"}`,
	losses: "Items lost in conflicts",
	loss: (of: string, winner: string) => `from ${of}; the write of ${winner} was kept`,
	acknowledged: "acknowledged",
} as const;
