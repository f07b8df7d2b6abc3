/** How a query on a reader thread cooperates with the scheduler. */
import type { ProgressListener } from "../threads/worker-protocol.ts";

export interface QueryHooks {
	readonly onProgress: ProgressListener;
	/** Called between slices to let other queries run. @throws QuorateError `cancelled` if the query was cancelled */
	yieldControl(): Promise<void>;
}

/** A handler's parameter and result are the types of its query. Both must be plain data. */
export type QueryHandlers = { readonly [name: string]: (params: never, hooks: QueryHooks) => unknown };
