/** Messages between a `WorkerClient` and the thread that answers it. Replies can come in any order. */
import { QuorateError, type SerialisedError } from "../../shared/errors.ts";

export interface WorkerRequest {
	readonly id: number;
	readonly name: string;
	readonly params: unknown;
}

export type ToWorker =
	({ readonly kind: "request" } & WorkerRequest) | { readonly kind: "cancel"; readonly id: number };

/** Errors are plain data, because a cloned `Error` loses its code. */
export type FromWorker =
	| { readonly kind: "result"; readonly id: number; readonly result: unknown }
	| { readonly kind: "error"; readonly id: number; readonly error: SerialisedError }
	| {
			readonly kind: "progress";
			readonly id: number;
			readonly done: number;
			readonly total: number;
			readonly partial?: unknown;
	  };

/** Called periodically during a long request. `partial` is its result so far, if it has one. */
export type ProgressListener = (done: number, total: number, partial?: unknown) => void;

export const cancelledError = (): QuorateError => new QuorateError("cancelled", "Cancelled");

/** A pool task that does no work. Its reply shows that the thread has loaded its code. */
export const warmUpTask = "warmUp";
