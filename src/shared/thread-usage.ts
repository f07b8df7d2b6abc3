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
	/** User and system time since the thread started. Null before Node 22.19, which cannot measure it. */
	cpuUs: count.nullable(),
	/** Null if all nodes share the kernel's thread. */
	rings: z.strictObject({ inbox: ringUsage, outbox: ringUsage }).nullable(),
});
export type ThreadUsage = Infer<typeof threadUsage>;
