/** Runs the methods of a ProgressStore or a ProgressTransfer, which wait for the disk and for other processes. */
import { workerData } from "node:worker_threads";
import { serveMethods } from "../../threads/serve-requests.ts";
import type { ProgressThreadData } from "./progress-protocol.ts";
import { ProgressStore } from "./progress-store.ts";

const { libraryFolder, target } = workerData as ProgressThreadData;
// Imported lazily: transfers need the session reader, and loading it would delay the store's start.
const instance = new (target === "store" ? ProgressStore : (await import("./progress-transfer.ts")).ProgressTransfer)(
	libraryFolder,
);

serveMethods(instance);
