/**
 * Result of the benchmark that compares shared memory with message passing on this computer. All times are wall time;
 * the benchmark is not part of any run. Pure.
 */
import { count, type Infer, z } from "../shared/encoding/schema.ts";

const nanosecondsEach = z.number().min(0);
const milliseconds = z.number().min(0);

export const couplingReport = z.strictObject({
	threads: count,
	/** Available parallelism. */
	cores: count,
	/**
	 * All threads increment one shared counter concurrently. `counted` is the final value: plain (non-atomic) increments
	 * lose updates.
	 */
	counter: z.strictObject({
		times: count,
		atomic: z.strictObject({ counted: count, nanosecondsEach }),
		plain: z.strictObject({ counted: count, lostRatio: z.number().min(0).max(1), nanosecondsEach }),
		/** Message round trips, for comparison. */
		roundTrip: z.strictObject({ times: count, nanosecondsEach }),
	}),
	/**
	 * A parallel sum and a matrix product, timed with shared memory (`sharedMs`) and with messages (`sentMs`). `isRight`:
	 * the results are correct.
	 */
	sum: z.strictObject({ items: count, isRight: z.boolean(), sharedMs: milliseconds, sentMs: milliseconds }),
	matrix: z.strictObject({ order: count, isRight: z.boolean(), sharedMs: milliseconds, sentMs: milliseconds }),
	/** What happens to the other threads when one is killed. */
	death: z.strictObject({
		/** With shared memory: whether the dead thread's lock was released within `waitedMs`. */
		shared: z.strictObject({ waitedMs: milliseconds, isLockFree: z.boolean() }),
		/** With message passing: whether the other threads still respond. */
		messages: z.strictObject({ isAnswered: z.boolean() }),
	}),
});

export type CouplingReport = Infer<typeof couplingReport>;
