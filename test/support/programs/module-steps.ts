/** Runs a WebAssembly module through a list of events on the calling thread, without a kernel. */
import { type HostLimits, hostLimits } from "../../../src/main/sandbox/wasi/host-limits.ts";
import { ModuleProcess, type StepResult } from "../../../src/main/sandbox/wasi/module-process.ts";
import { instrumentModule } from "../../../src/main/sandbox/wasm/instrument-module.ts";
import { webAssembly } from "../../../src/main/sandbox/wasm/web-assembly.ts";
import type { Effect, GuestInput, StartInfo } from "../../../src/os/program/protocol.ts";

export interface ModuleStep extends StepResult {
	readonly effects: readonly Effect[];
}

export interface StepOptions {
	/** They follow the start, which is at time 0. */
	readonly inputs?: readonly GuestInput[];
	readonly limits?: Partial<HostLimits>;
	readonly info?: Partial<StartInfo>;
}

/** Fits the stack of any thread. */
const frameBytes = 131_072;
const noMoreInput = Symbol("no more input");

export function startInput(info: Partial<StartInfo> = {}): string {
	const node = { entry: "node.wasm", id: "n1", nodes: ["n1"], addresses: ["n1"], config: {}, isJudge: false };
	return JSON.stringify([0, 0, ["start", { ...node, seed: [1, 2, 3, 4], pid: 0, ...info }]] satisfies GuestInput);
}

/** `memory` reads the module's memory as its last step left it. */
export function runModuleSteps(
	bytes: Uint8Array,
	{ inputs = [], limits, info }: StepOptions = {},
): { readonly steps: readonly ModuleStep[]; readonly memory: (address: number, length: number) => Buffer } {
	const results: StepResult[] = [];
	const module = new webAssembly.Module(instrumentModule(bytes).bytes);
	const job = { module, limits: { ...hostLimits, frameBytes, ...limits }, input: startInput(info) };
	const running = new ModuleProcess(job, (result) => {
		const input = inputs[results.push(result) - 1];
		if (input === undefined) throw noMoreInput;
		return JSON.stringify(input);
	});
	try {
		results.push(running.run());
	} catch (error) {
		if (error !== noMoreInput) throw error;
	}
	const steps = results.map((result) => ({ ...result, effects: result.output.map((json) => JSON.parse(json)) }));
	return { steps, memory: (address, length) => running.memory.at(address, length) };
}

/** Code that calls an import with constants, and drops its result. A bigint is an i64. */
export const callImport = (name: string, ...values: readonly (number | bigint)[]): string =>
	`${values.map((value) => `${typeof value === "bigint" ? "i64" : "i32"}.const ${value}`).join(" ")} call $${name} drop`;

/** Code that sleeps, with the addresses from 256 to 511. */
export const sleepCode = (durationNs: number): string =>
	`i32.const 272 i32.const 1 i32.store i32.const 280 i64.const ${durationNs} i64.store
	${callImport("poll_oneoff", 256, 448, 1, 500)}`;
