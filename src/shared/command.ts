/**
 * Commands that a user or a scenario can apply to a running cluster. `parseCommand` and `formatCommand` (command-grammar.ts) convert
 * from and to text; only the canonical line is recorded.
 *
 * Targets are indices into the plan, so a command is meaningless without its plan.
 */
export type LinkDirection = "both" | "forward" | "backward";

/** Link properties that `set link` can change at run time; see `LinkModel` for the units. */
export const linkProperties = ["floorUs", "jitterUs", "lossRatio", "duplicateRatio", "corruptRatio", "reorderRatio", "bitsPerSecond"] as const;
export type LinkProperty = (typeof linkProperties)[number];

export type Command =
	| { readonly kind: "crash" | "restart" | "pause" | "resume" | "wipe"; readonly nodes: readonly number[] }
	/** Permanently fails the drive with this zero-based index on each node. */
	| { readonly kind: "failDrive"; readonly nodes: readonly number[]; readonly drive: number }
	/** CPU work takes `factorMilli / 1000` times as long. 1000 is normal speed. */
	| { readonly kind: "slow"; readonly nodes: readonly number[]; readonly factorMilli: number }
	/** `clog` makes the link buffer its messages until it is healed; users type `hold`. */
	| { readonly kind: "cut" | "clog" | "heal"; readonly link: number; readonly direction: LinkDirection }
	| { readonly kind: "healAll" }
	/** Nodes in different groups cannot reach each other; ungrouped nodes reach all nodes. */
	| { readonly kind: "partition"; readonly groups: readonly (readonly number[])[] }
	/** `jitterUs` is a uniform jitter of 0 to value. */
	| { readonly kind: "setLink"; readonly link: number; readonly direction: LinkDirection; readonly property: LinkProperty; readonly value: number }
	| { readonly kind: "clockStep"; readonly nodes: readonly number[]; readonly deltaUs: number }
	| { readonly kind: "clockDrift"; readonly nodes: readonly number[]; readonly driftPpm: number }
	/** Sends a user request to the node's service. */
	| { readonly kind: "ask"; readonly node: number; readonly line: string }
	/** Drops an in-flight message, identified by its sender and sequence number. */
	| { readonly kind: "drop"; readonly from: number; readonly sequence: number }
	/** Delays an in-flight message. */
	| { readonly kind: "delay"; readonly from: number; readonly sequence: number; readonly byUs: number }
	/** Internal: records a watchdog decision, so that a replay stops the node at the same handler. */
	| { readonly kind: "halt"; readonly node: number; readonly incarnation: number; readonly step: number; readonly reason: "hung" | "outOfMemory" };
