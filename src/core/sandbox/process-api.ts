/**
 * The sandbox of an ordinary Python process, re-exported by core/node-api.ts. Its steps are a pure function of its
 * inputs, so another node can repeat it. It knows the runtime of src/os/jobs/python, but not what its effects mean.
 *
 * Each input is one line of JSON, `[monoUs, wallUs, value]`, and sets the process's clocks. Between two inputs they
 * advance with its fuel and its sleeps. The first value is `["start", { seed, pid, ... }]`, and is passed to the hook
 * `sys.quorate_step`. The process reads each later input from descriptor 3. Each write to that descriptor is one effect,
 * except that `["sleep",MICROSECONDS]`, with a whole number that is not negative, ends the step instead.
 */
import type { SandboxStop } from "./sandbox-api.ts";

/** The speed of a simulated core. */
export const processFuelPerUs = 5;

export type ProcessPause =
	/** The time slice is used up. */
	| { readonly kind: "slice" }
	/** Its clocks have already advanced by this time. */
	| { readonly kind: "sleep"; readonly durationUs: number }
	/** The next step needs an input. */
	| { readonly kind: "read" }
	/** `stop` is null if the hook has returned. No step may follow. */
	| { readonly kind: "end"; readonly stop: SandboxStop | null };

export interface ProcessStep {
	/** A program can write any text here. */
	readonly effects: readonly string[];
	readonly fuel: number;
	readonly pause: ProcessPause;
}

export interface ProcessSandbox {
	/** @param input the start at first, a reply after the pause `read`, and otherwise null */
	step(input: string | null): ProcessStep;
	/** Releases the memory before the node stops. Can be repeated. */
	close(): void;
}
