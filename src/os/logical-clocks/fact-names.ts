/** What members publish about writes of the shared note. The invariants, the view and lessons read it. */
import { factName } from "../../shared/fact.ts";

/** Identifies a write. */
export type WriteId = readonly [writer: number, sequence: number];

/** A member has written the note. `key` is the sequence number, so that a view has all writes. */
export const noteWritten = factName<{
	readonly key: string;
	readonly id: WriteId;
	/** Writes received since the writer's last one. */
	readonly heard: readonly WriteId[];
	/** What decides which write is the last. */
	readonly stamp: readonly [high: number, low: number, writer: number];
	readonly lamport: number;
	readonly vector: readonly number[];
	readonly text: string;
	readonly wallUs: number;
	readonly hybrid: readonly [physicalUs: number, count: number];
}>("clock.write");

/**
 * A member knows two writes and keeps one of them. `key` is the other one, so that a view has what happened to each
 * write.
 */
export const noteKept = factName<{ readonly key: string; readonly winner: WriteId; readonly loser: WriteId }>(
	"clock.kept",
);
