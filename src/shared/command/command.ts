/**
 * Commands that a user or a scenario can apply to a running cluster. `parseCommand` and `formatCommand`
 * (command-grammar.ts) convert from and to text; only the canonical line is recorded.
 *
 * Targets are indices into the plan, so a command is meaningless without its plan.
 */
export type LinkDirection = "both" | "forward" | "backward";

/** Link properties that `set link` can change at run time; see `LinkModel` for the units. */
export const linkProperties = [
	"floorUs",
	"jitterUs",
	"lossRatio",
	"duplicateRatio",
	"corruptRatio",
	"reorderRatio",
	"bitsPerSecond",
] as const;
export type LinkProperty = (typeof linkProperties)[number];

/** How a command names its nodes and links. */
export interface Addressing {
	readonly node: unknown;
	readonly nodes: unknown;
	readonly link: object;
}

/** A node name, glob, `@region` or `role:NAME`, optionally narrowed by `leader of` or `followers of`. */
export interface Target {
	/** The word as typed. */
	readonly pattern: string;
	/** Ascending. Only the end of a link can include switches. */
	readonly vertices: readonly number[];
	readonly standing: "leader" | "followers" | null;
}

export interface LinkAddress {
	readonly link: number;
	readonly direction: LinkDirection;
}

/** All links between a vertex of `from` and a vertex of `to`. */
export interface LinkPattern {
	readonly from: Target;
	readonly to: Target;
	readonly isOneWay: boolean;
}

/** A command for known nodes or one link: the form that the kernel applies. */
export type Command = CommandWith<{ node: number; nodes: readonly number[]; link: LinkAddress }>;

/** A command as typed. `resolveTemplate` turns it into commands when it is due. */
export type CommandTemplate = CommandWith<{ node: Target; nodes: readonly Target[]; link: LinkPattern }>;

export type CommandWith<A extends Addressing> =
	| { readonly kind: "crash" | "restart" | "pause" | "resume" | "wipe"; readonly nodes: A["nodes"] }
	/** Permanently fails the drive with this zero-based index on each node. */
	| { readonly kind: "failDrive"; readonly nodes: A["nodes"]; readonly drive: number }
	/** The node answers this share of requests, in millionths, with an immediate error. */
	| { readonly kind: "failRequests"; readonly nodes: A["nodes"]; readonly errorPpm: number }
	/** Disk operations take `factor` times as long; a whole number. */
	| { readonly kind: "slowDisk"; readonly nodes: A["nodes"]; readonly factor: number }
	/** Other data takes, or releases, all free space of the node's drives. */
	| { readonly kind: "fillDisk" | "freeDisk"; readonly nodes: A["nodes"] }
	/** CPU work takes `factorMilli / 1000` times as long. 1000 is normal speed. */
	| { readonly kind: "slow"; readonly nodes: A["nodes"]; readonly factorMilli: number }
	/** `clog` makes the link buffer its messages until it is healed; users type `hold`. */
	| ({ readonly kind: "cut" | "clog" | "heal" } & A["link"])
	| { readonly kind: "healAll" }
	/** Ends the partition and leaves the links as they are. */
	| { readonly kind: "healPartition" }
	/** Nodes in different groups cannot reach each other; ungrouped nodes reach all nodes. */
	| { readonly kind: "partition"; readonly groups: readonly A["nodes"][] }
	/** `jitterUs` is a uniform jitter of 0 to value. A null value restores the value of the lab. */
	| ({ readonly kind: "setLink"; readonly property: LinkProperty; readonly value: number | null } & A["link"])
	| { readonly kind: "clockStep"; readonly nodes: A["nodes"]; readonly deltaUs: number }
	| { readonly kind: "clockDrift"; readonly nodes: A["nodes"]; readonly driftPpm: number }
	/** Sends a user request to the node's service. */
	| { readonly kind: "ask"; readonly node: A["node"]; readonly line: string }
	/** Drops an in-flight message, identified by its sender and sequence number. */
	| { readonly kind: "drop"; readonly from: number; readonly sequence: number }
	/** Delays an in-flight message. */
	| { readonly kind: "delay"; readonly from: number; readonly sequence: number; readonly byUs: number }
	/** Internal: records a watchdog decision, so that a replay stops the node at the same handler. */
	| {
			readonly kind: "halt";
			readonly node: number;
			readonly incarnation: number;
			readonly step: number;
			readonly reason: "hung" | "outOfMemory";
	  };
