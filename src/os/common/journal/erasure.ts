/** Tells invariants when a node has lost its journal. Pure. */
import type { NodeEvent } from "../../../core/node-api.ts";

/** Whether the event destroys the node's first drive, on which journals are stored. */
export function erasesJournal({ kind, drive }: NodeEvent): boolean {
	return kind === "wiped" || (kind === "driveFailed" && drive === 0);
}
