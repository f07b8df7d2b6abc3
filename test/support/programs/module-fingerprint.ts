/**
 * What decides the events of a WebAssembly program, as a text for sandbox-fingerprint.ts: the limits and their messages,
 * the instrumenter's output, and the results and the fuel of every import.
 */
import { hostLimits } from "../../../src/main/sandbox/wasi/host-limits.ts";
import * as messages from "../../../src/main/sandbox/wasi/limit-messages.ts";
import { instrumentModule } from "../../../src/main/sandbox/wasm/instrument-module.ts";
import { wasiSignatures } from "../../../src/main/sandbox/wasm/wasi-signatures.ts";
import type { GuestInput } from "../../../src/os/program/protocol.ts";
import { callImport, runModuleSteps, sleepCode } from "./module-steps.ts";
import { echoModule } from "./wasm-echo.ts";

/** Calls each import with each small first argument, and with a clean region as its others. Keeps the results. */
function callEveryImport(): string {
	const imports = Object.entries(wasiSignatures).filter(([name]) => name !== "proc_exit" && name !== "fd_close");
	const calls = imports.flatMap(([name, signature]) =>
		[0, 1, 2, 3, 4, 5].map((first) => {
			const types = [...(signature.split(":")[0] as string)];
			const values = types.map((type, index) => (type === "I" ? 0n : index === 0 ? first : 600 + 8 * index));
			return callImport(name, ...values);
		}),
	);
	const foldMemory = (address: number): string =>
		`i32.const ${address} i32.load i32.add i32.const 608 i32.load i32.add i32.const 616 i32.load i32.add`;
	return calls
		.map((call, index) => `i32.const ${4_096 + 4 * index} ${call.replace(/drop$/, foldMemory(0))} i32.store`)
		.join("\n");
}

/** One instruction of each kind that the instrumenter changes, beside the loops and calls of the echo module. */
const instrumentedCode = `
	f64.const 0 f64.const 0 f64.div drop f32.const -1 f32.sqrt drop
	i32.const 1 memory.grow drop i32.const 700 i32.const 0 i32.const 200 memory.fill ${"i32.const 0 drop ".repeat(200)}`;

export function describeModuleHost(): string {
	const bytes = echoModule({ beforeReply: `${instrumentedCode} ${sleepCode(1)} ${callEveryImport()}` });
	const inputs: readonly GuestInput[] = [
		[1_000, 5_000, ["stdin", '{"src":"c1","dest":"n1","body":{"type":"echo","msg_id":1}}']],
		[2_000, 6_000, ["timer", 1]],
	];
	const { steps, memory } = runModuleSteps(bytes, { inputs });
	const counts = { clockReads: 0, yields: 0, emptyReads: 0 };
	const fuelMessages = ["none", ...Object.keys(counts)].map((name) => messages.fuelMessage({ ...counts, [name]: 1e6 }));
	return JSON.stringify([
		hostLimits,
		[messages, fuelMessages, messages.memoryMessage(hostLimits)],
		Buffer.from(instrumentModule(bytes).bytes).toString("hex"),
		// Only the service of later versions reads the obstacle.
		steps.map(({ obstacle: _, ...step }) => step),
		memory(0, 8_192).toString("hex"),
	]);
}
