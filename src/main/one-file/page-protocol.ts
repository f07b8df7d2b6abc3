/** The messages between the page and its workers. Frames of the lab service travel as bare bytes. */
import type { FileContents, PagePayload } from "../files/page-html.ts";

/** The program's folder on each worker's disk. */
export const programRoot = "/quorate";

export const windowFolder = "out/renderer/";
/** A chunk of the window with such a name runs only when one of its exports is read. */
export const deferredPrefix = "deferred-";

/** Paths in the archive that the installed program does not have. */
export const pageFiles = {
	windowStyle: "out/renderer/window.css",
	workerScript: "worker.js",
	sqlite: "sqlite.wasm",
	zstd: "zstd.wasm",
} as const;

export const isForWorkers = (path: string): boolean =>
	!path.startsWith(windowFolder) && path !== pageFiles.workerScript;

/** The build also reads this module, and Node's types declare only the constructor. */
type Port = InstanceType<typeof MessagePort>;

export interface ThreadStart {
	readonly kind: "thread";
	readonly name: string;
	readonly data: unknown;
	/** The thread posts null when it has ended. */
	readonly port: Port;
}

export interface ServiceStart {
	readonly kind: "service";
	readonly port: Port;
	readonly barePage: Uint8Array;
	readonly payload: PagePayload | null;
	/** Of the browser's database, which is also the lock. */
	readonly storageName: string;
}

/** The first message to a worker itself. */
export interface WorkerStart {
	readonly files: FileContents;
	readonly role: ThreadStart | ServiceStart;
}

/** A worker asks the page to start a thread on another worker, or with null to end it. */
export interface ChildRequest {
	readonly id: number;
	readonly thread: ThreadStart | null;
}

/** The page's only answer to a `ChildRequest`. */
export interface ChildFailure {
	readonly id: number;
	readonly message: string;
}

/** `slow`: the storage has not opened yet, because the disk is busy or a second tab is already waiting for the first. */
export type StorageProblem = "unavailable" | "full" | "otherTab" | "slow";

export interface StorageState {
	readonly problem: StorageProblem | null;
	/** Closing the page would lose changes. */
	readonly hasUnsaved: boolean;
}

export type FromService =
	| Uint8Array
	| { readonly kind: "ready" }
	| { readonly kind: "webAssemblyForbidden" }
	| ({ readonly kind: "storage" } & StorageState)
	| { readonly kind: "download"; readonly name: string; readonly mediaType: string; readonly bytes: Uint8Array };
