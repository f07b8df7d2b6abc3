/** What members publish about writes of the shared note. The invariants, the view and lessons read it. */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** Identifies a write: its writer and sequence number. */
export type WriteId = SchemaType<typeof writeId>;
const writeId = is.tuple(is.number, is.number);

/** A member has written the note. `key` is the sequence number, so that a view has all writes. */
export const noteWritten = factName("clock.write", {
	key: is.string,
	id: writeId,
	/** Writes received since the writer's last one. */
	heard: is.list(writeId),
	/** What decides which write is the last: the high part, the low part and the writer. */
	stamp: is.tuple(is.number, is.number, is.number),
	lamport: is.number,
	vector: is.list(is.number),
	text: is.string,
	wallUs: is.number,
	/** Physical time in microseconds, and the counter. */
	hybrid: is.tuple(is.number, is.number),
});

/**
 * A member knows two writes and keeps one of them. `key` is the other one, so that a view has what happened to each
 * write.
 */
export const noteKept = factName("clock.kept", { key: is.string, winner: writeId, loser: writeId });
