/** Messages between the lab service and a progress thread. Replies come in the order of the requests. */
import type { SerialisedError } from "../../shared/errors.ts";
import type { ProgressStore } from "./progress-store.ts";
import type { ProgressTransfer } from "./progress-transfer.ts";

export interface ProgressTargets {
	readonly store: ProgressStore;
	readonly transfer: ProgressTransfer;
}

export interface ProgressThreadData {
	readonly libraryFolder: string;
	readonly target: keyof ProgressTargets;
}

export interface ProgressRequest {
	readonly method: string;
	readonly args: readonly unknown[];
}

/** `bug` is an unexpected error, passed on with its stack for the error log. */
export type ProgressReply =
	| { readonly result: unknown }
	| { readonly error: SerialisedError }
	| { readonly bug: Error };
