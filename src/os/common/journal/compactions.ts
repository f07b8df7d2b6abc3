/**
 * Tells invariants whether a node's drive has a compaction of its journal from after the latest wipe. No fact shows a
 * compaction, but it is the only write that begins a further file. It must consist of one record. Pure.
 */
import type { DiskEvent, NodeEvent } from "../../../core/node-api.ts";
import { erasesJournal } from "./erasure.ts";

/** `uncertain`: a crash has undone some of the unsynced writes, and the compaction was one of those. */
type Compaction = "none" | "written" | "synced" | "uncertain";

interface Writes {
	/** The journal's file that the node last appended to. */
	path: string | null;
	unsyncedCount: number;
	compaction: Compaction;
}

export class Compactions {
	readonly #folder: string;
	readonly #byNode = new Map<string, Writes>();

	constructor(folder: string) {
		this.#folder = `${folder}/`;
	}

	of(node: string): Compaction {
		return this.#byNode.get(node)?.compaction ?? "none";
	}

	onNodeEvent(event: NodeEvent): void {
		const { node, kind } = event;
		if (kind !== "booted" && !erasesJournal(event)) return;
		const path = kind === "booted" ? null : (this.#byNode.get(node)?.path ?? null);
		this.#byNode.set(node, { path, unsyncedCount: 0, compaction: "none" });
	}

	onDiskEvent(event: DiskEvent): void {
		const writes = this.#byNode.get(event.node);
		if (writes === undefined || (event.kind !== "lost" && event.drive !== 0)) return;
		if (event.kind !== "written") {
			const afterLoss = event.kind === "lost" && event.count < writes.unsyncedCount ? "uncertain" : "none";
			if (writes.compaction === "written") writes.compaction = event.kind === "synced" ? "synced" : afterLoss;
			writes.unsyncedCount = 0;
			return;
		}
		writes.unsyncedCount++;
		if (event.operation !== "append" || !event.path.startsWith(this.#folder)) return;
		if (writes.path !== null && writes.path !== event.path && writes.compaction === "none")
			writes.compaction = "written";
		writes.path = event.path;
	}
}
