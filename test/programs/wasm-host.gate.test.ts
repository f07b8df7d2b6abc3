/** WebAssembly programs on the real kernel and their threads, with modules that need no compiler. */
import { expect, test } from "vitest";
import { WasiEngine } from "../../src/main/sandbox/module-engine.ts";
import { packModule } from "../../src/main/sandbox/packed-module.ts";
import { hostLimits } from "../../src/main/sandbox/wasi/host-limits.ts";
import { toWasmText } from "../../src/shared/program/wasm-text.ts";
import { callImport, sleepCode, startInput } from "../support/programs/module-steps.ts";
import { buildModule } from "../support/programs/wasm-builder.ts";
import { echoModule } from "../support/programs/wasm-echo.ts";
import { type ProgramRunOptions, runProgram, withNode } from "./program-run.ts";

const client = withNode(`for (;;) {
	const { ok } = await node.call("n1", "echo", {}, "100ms");
	node.log(ok ? "reply" : "timeout");
	await node.sleep(400);
}`);

const runModule = (bytes: Uint8Array, options: Omit<ProgramRunOptions, "files"> = {}) =>
	runProgram({
		duration: "2s",
		...options,
		files: { "node.wasm": toWasmText(packModule(bytes)), "client.js": client },
	});

/** Runs `code` for each message after `init`. */
const afterInit = (code: string): Uint8Array =>
	echoModule({ beforeReply: `global.get 3 if ${code} end i32.const 1 global.set 3` });

test("a module answers, misses requests while it is down or paused, and starts again", () => {
	const story = ["300ms crash n1", "600ms restart n1", "1300ms pause n1", "1600ms resume n1"];
	const run = runModule(echoModule(), { story });
	expect(run.log("c1")).toEqual(["reply", "timeout", "reply", "timeout", "reply"]);
	// Two inits and four requests.
	expect(run.log("n1")).toEqual(Array(6).fill("answered"));
	expect(runModule(echoModule(), { story }).digest).toBe(run.digest);
});

test("a sleep takes simulation time", () => {
	const { list } = runModule(afterInit(sleepCode(30_000_000)));
	expect(list.of("messageSent", "n1")[0]?.atUs).toBe(list.of("messageDelivered", "n1")[0]!.atUs + 30_000);
});

test("an error names the message, or says that it followed a sleep", () => {
	expect(runModule(afterInit("unreachable")).error).toMatchObject({
		path: "node.wasm",
		message: "the program aborted",
		context: expect.stringMatching(/^while handling echo from c1/),
	});
	expect(runModule(afterInit(`${sleepCode(1e6)} unreachable`)).error?.context).toBe("after a sleep or a timer");
});

test("an endless recursion reaches the counted limit before the end of the thread's stack", () => {
	expect(runModule(echoModule({ beforeReply: "call $beforeReply" })).error?.message).toMatch(/nested too deeply/);
});

const entry = new URL("../../src/main/sandbox/module-thread.ts", import.meta.url);

test("steps that are each within the limit are stopped if they come too fast", () => {
	const work = { ...hostLimits.work, reserveFuel: 100_000, fuelPerUs: 10 };
	const engine = new WasiEngine({ entry, limits: { ...hostLimits, work } });
	const module = packModule(buildModule({ functions: { _start: `loop ${sleepCode(1e6)} br 0 end` } }));
	const reasonAfterSteps = (periodUs: number): string | undefined => {
		let nowUs = 0;
		const sandbox = engine.open(module, { sandboxCount: 1, nowUs: () => nowUs });
		let { stop } = sandbox.call(startInput());
		for (let step = 0; step < 50; step++) {
			nowUs += periodUs;
			({ stop } = sandbox.call(JSON.stringify([nowUs, nowUs, ["timer", 1]])));
		}
		sandbox.close();
		return stop?.reason;
	};
	expect([reasonAfterSteps(1_000), reasonAfterSteps(10_000)]).toEqual(["work", undefined]);
});

test("the nodes share the lab's memory, and a module that starts with more than its share is stopped", () => {
	const engine = new WasiEngine({ entry });
	const module = packModule(buildModule({ pages: { initial: 64 }, functions: { _start: callImport("sched_yield") } }));
	const sandbox = engine.open(module, { sandboxCount: 1_024, nowUs: () => 0 });
	expect(sandbox.call(startInput()).stop?.message).toMatch(/more than 2 MiB of memory, its share of the 2048 MiB/);
});
