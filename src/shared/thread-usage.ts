/** Measurements of the real thread that runs a node. They describe this computer, and are never part of a run. Pure. */
import { count, type Infer, z } from "./encoding/schema.ts";

const ringUsage = z.strictObject({
	/** Written, but not yet read. */
	usedBytes: count,
	/** The largest `usedBytes` since the node started. */
	peakBytes: count,
	capacityBytes: count,
});
export type RingUsage = Infer<typeof ringUsage>;

export const threadUsage = z.strictObject({
	/** Unique in the process. */
	threadId: count,
	/** User and system time since the thread started. Null in the one-file page, which cannot measure it. */
	cpuUs: count.nullable(),
	/** Null if all nodes share the kernel's thread. */
	rings: z.strictObject({ inbox: ringUsage, outbox: ringUsage }).nullable(),
});
export type ThreadUsage = Infer<typeof threadUsage>;

/**
 * Why all nodes of a run share one thread.
 * - `chosen`: the user or the host asked for the executor `inline`
 * - `fullSpeed`: the run began at full speed
 * - `manyNodes`: there are too many nodes for this computer's cores
 * - `memory`: the nodes' programs cannot all have a memory of their own
 * - `longReplay`: the run began by repeating many events
 * - `behind`: the node threads did not keep up with the run's speed
 */
export const inlineReason = z.enum(["chosen", "fullSpeed", "manyNodes", "memory", "longReplay", "behind"]);
export type InlineReason = Infer<typeof inlineReason>;
