/** The objects whose methods a progress thread can run. A request names a method and carries its arguments. */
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
