/**
 * The messages between clients, block servers and stewards. Each receiver checks the bodies (validate.ts), because they
 * can contain anything. Plain data. Pure.
 */
import type { PartsOf } from "../../shared/plan/body-shape.ts";

/** Client or block server to block server: one packet of a part, and the next nodes. */
export const writeMessage = "files.write";
/** Client to block server: asks how many packets of a part it has. */
export const haveMessage = "files.have";
/** Requests a whole part. */
export const readMessage = "files.read";
/** Client to block server: the received data was corrupted; check it. */
export const doubtMessage = "files.doubt";
/** Block server to every steward: a heartbeat with its free space, sometimes with all its copies. */
export const beatMessage = "files.beat";
/** Steward to block server: send a complete report. */
export const tellMessage = "files.tell";
/** Steward to block server: get this part from other nodes and store it. */
export const makeMessage = "files.make";
/** Steward to block server: this copy will be added to the record; keep it. */
export const keepMessage = "files.keep";
/** Steward to block server: these copies are no longer needed. */
export const dropMessage = "files.drop";

export type LastPacket = { readonly packets: number; readonly bytes: number; readonly sum: number };
export type WriteRequest = {
	readonly part: string;
	/** From 0. */
	readonly packet: number;
	readonly bytes: Uint8Array;
	readonly chunkBytes: number;
	/** CRC-32C of each chunk of the packet. */
	readonly sums: readonly number[];
	/** With the last packet. */
	readonly last: LastPacket | null;
	/** The next nodes of the pipeline. */
	readonly rest: readonly string[];
	/** How long to wait for each of them. */
	readonly hopUs: number;
};
export type WriteStatus =
	/** The packet has arrived and is correct. */
	| { readonly kind: "taken" }
	/** The whole part is on a synced drive. */
	| { readonly kind: "held"; readonly drive: number; readonly copy: number }
	/** `silent`: no answer from this node or an earlier one. `broken`: its drive failed. */
	| { readonly kind: "full" | "corrupt" | "silent" | "broken" | "refused" };
/** One result for each node of the pipeline, starting with the receiver. */
export type WriteReply = { readonly fates: readonly WriteStatus[] };

export type HaveRequest = { readonly part: string };
/** `packets`: number of packets from the first one on, without a gap. */
export type HaveReply = {
	readonly packets: number;
	readonly held: { readonly drive: number; readonly copy: number } | null;
};

export type ReadRequest = { readonly part: string };
export type ReadReply =
	| { readonly kind: "bytes"; readonly bytes: Uint8Array; readonly copy: number }
	| { readonly kind: "missing" | "corrupt" | "unreadable" | "refused" };

export type DoubtRequest = { readonly part: string; readonly copy: number };

/** Copies that are being received are included with `isPartial`. So a copy that is not in the report does not exist. */
export type ReportedCopy = readonly [part: string, copy: number, drive: number, isPartial: 0 | 1];
export const reportedCopyParts: PartsOf<ReportedCopy> = ["part", "copy", "drive", "isPartial"];
export type Report = {
	/** Larger than the numbers of all copies that this node has ever started. */
	readonly next: number;
	readonly copies: readonly ReportedCopy[];
	/** Why some copies were removed. */
	readonly losses: readonly (readonly [part: string, copy: number, why: string])[];
};
export const lossParts: PartsOf<Report["losses"][number]> = ["part", "copy", "why"];
export type Heartbeat = {
	readonly incarnation: number;
	/** Number of the heartbeat since the start of the node. */
	readonly number: number;
	readonly rack: string;
	/** Only with `cores: on`. */
	readonly cores?: number;
	readonly drives: readonly { readonly used: number; readonly capacity: number }[];
	readonly report: Report | null;
};

/** Shows whether an order is outdated. */
export type Order = {
	readonly term: number;
	readonly number: number;
	/** Number of starts of the block server. */
	readonly incarnation: number;
};
export type MakeRequest = Order & {
	readonly part: string;
	readonly bytes: number;
	readonly sum: number;
	readonly chunkBytes: number;
	/**
	 * The shards to use, each with the nodes that have it, nearest first. If only the requested one is listed, it is
	 * copied.
	 */
	readonly sources: readonly {
		readonly shard: number;
		readonly bytes: number;
		readonly sum: number;
		readonly machines: readonly string[];
	}[];
	readonly needed: number;
	/** 0: no limit. */
	readonly bytesPerSecond: number;
	readonly waitUs: number;
};
export type MakeReply =
	| { readonly kind: "held"; readonly drive: number; readonly copy: number }
	| { readonly kind: "failed"; readonly why: string };

export type KeepRequest = Order & { readonly part: string; readonly copy: number };
export type KeepReply = { readonly kept: boolean; readonly drive: number };
export type DropRequest = Order & { readonly copies: readonly (readonly [part: string, copy: number])[] };
export const droppedCopyParts: PartsOf<DropRequest["copies"][number]> = ["part", "copy"];
