/** What the imports of a module may use. Nothing here leads to a file, a socket, the environment or a real clock. */
import type { SandboxObstacle } from "../../../shared/events/recorded-texts.ts";
import type { WasiFunction } from "../wasm/wasi-signatures.ts";
import type { GuestMemory } from "./guest-memory.ts";
import type { LineQueue } from "./streams.ts";
import type { VirtualClocks } from "./virtual-clocks.ts";

/** Arguments of 32 bits arrive unsigned. No implemented function reads one of 64 bits. */
export type Import = (...values: number[]) => number;
export type Imports = { readonly [name in WasiFunction]?: Import };

/** All log files share one descriptor: see log-files.ts. */
export const descriptors = { stdin: 0, stdout: 1, stderr: 2, root: 3, logFile: 4 } as const;

export interface System {
	readonly memory: GuestMemory;
	readonly clocks: VirtualClocks;
	readonly stdin: LineQueue;
	/** Of this step. They explain a step that does not end. */
	readonly counts: { clockReads: number; yields: number; emptyReads: number };
	/** A feature of real processes that the module has missed in this step. */
	obstacle: SandboxObstacle | undefined;
	/** Uses fuel, and unwinds the module if none is left. An item is a call, a buffer, a subscription or a line. */
	charge(itemCount: number, byteCount?: number): void;
	write(descriptor: number, bytes: Buffer): void;
	fillRandom(bytes: Buffer): void;
	/**
	 * Ends the step, and returns in the next one, which a line of input or the deadline starts.
	 * @param deadlineUs on the node's monotonic clock; Infinity for none
	 */
	wait(deadlineUs: number): void;
	exit(status: number): never;
}
