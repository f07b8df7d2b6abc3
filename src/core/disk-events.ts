/** Reads the events of drives for the invariants that follow them. */
import { decode } from "../shared/codec.ts";
import { bodyOf, kindId, offsetOf, recordNodeWord } from "../shared/events/event-record.ts";
import { diskOperations } from "../shared/events/event-schema.ts";
import type { Plan } from "../shared/plan/plan.ts";
import type { DiskOperation } from "./node/drive-files.ts";
import type { DiskEvent } from "./node-api.ts";

const writtenId = kindId("diskWritten");
const syncedId = kindId("diskSynced");

export const diskEventKindIds: readonly number[] = [writtenId, syncedId, kindId("diskLost")];

/** Reads an event of `diskEventKindIds`. */
export function readDiskEvent(plan: Plan, words: Int32Array, start: number): DiskEvent {
	const wordAt = (offset: number): number => words[start + offset] as number;
	const node = plan.nodes[wordAt(recordNodeWord)]?.name ?? "";
	if (words[start] === syncedId) return { node, kind: "synced", drive: wordAt(offsetOf("diskSynced", "drive")) };
	if (words[start] !== writtenId)
		return { node, kind: "lost", count: wordAt(offsetOf("diskLost", "lost")) + wordAt(offsetOf("diskLost", "torn")) };
	const [path, record] = decode(bodyOf(words, start)) as readonly [string, Uint8Array];
	const operation = diskOperations[wordAt(offsetOf("diskWritten", "operation"))] as DiskOperation;
	return { node, kind: "written", drive: wordAt(offsetOf("diskWritten", "drive")), operation, path, record };
}
