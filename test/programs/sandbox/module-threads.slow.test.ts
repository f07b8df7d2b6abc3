/** The threads of WebAssembly programs: reuse, exit, and failures that must not become a verdict. */
import { readdirSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { installModuleEngine, SandboxFailure } from "../../../src/core/sandbox/sandbox-engine.ts";
import { ModuleThreadPool } from "../../../src/main/sandbox/module-client.ts";
import { WasiEngine, type WasiEngineOptions } from "../../../src/main/sandbox/module-engine.ts";
import { packModule } from "../../../src/main/sandbox/packed-module.ts";
import { hostLimits } from "../../../src/main/sandbox/wasi/host-limits.ts";
import { HandlerProgress } from "../../../src/main/threads/handler-progress.ts";
import { ThreadsExecutor } from "../../../src/main/threads/nodes/threads-executor.ts";
import { WatchedExecutor } from "../../../src/main/threads/watched-executor.ts";
import { registry } from "../../../src/os/registry.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { toWasmText } from "../../../src/shared/program/wasm-text.ts";
import { echoModule } from "../../support/programs/wasm-echo.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { builtThreads } from "../../support/threads/built-threads.ts";

const entry = new URL("../../../src/main/sandbox/module-thread.ts", import.meta.url);
const install = (options: Partial<WasiEngineOptions> = {}): void =>
	installModuleEngine(() => new WasiEngine({ entry, ...options }));
afterEach(() => install());

function planOf(bytes: Uint8Array, story: readonly string[] = []) {
	const nodes = ["n1", "n2"].map((name) => ({ name, services: [{ service: "./node.wasm" }] }));
	const links = [{ between: ["n1", "n2"], latency: "10ms" }];
	const lab = { format: 1, id: "test", title: "Test", shows: "Test.", duration: "1s", nodes, links, story };
	return labPlan("test", {}, attachFiles(JSON.stringify(lab), new Map([["node.wasm", toWasmText(packModule(bytes))]])));
}

test("crashes, errors and the ends of runs return their threads for reuse", () => {
	install({ idleMsMax: 600_000 });
	const acquire = vi.spyOn(ModuleThreadPool.prototype, "acquire");
	runPlan(planOf(echoModule(), ["100ms crash n1", "200ms restart n1"]), 1);
	runPlan(planOf(echoModule({ beforeReply: "unreachable" })), 1);
	runPlan(planOf(echoModule()), 1);
	const threads = acquire.mock.results.map(({ value }) => value);
	expect([threads.length, new Set(threads).size]).toEqual([7, 2]);
	acquire.mockRestore();
});

test.runIf(process.platform === "linux")("idle threads exit, and a later run starts new ones", async () => {
	install({ idleMsMax: 300 });
	const plan = planOf(echoModule());
	const before = new Set(readdirSync("/proc/self/task"));
	const { fingerprint } = runPlan(plan, 1);
	await expect
		.poll(() => readdirSync("/proc/self/task").filter((id) => !before.has(id)), { timeout: 30_000 })
		.toEqual([]);
	expect(runPlan(plan, 1).fingerprint).toBe(fingerprint);
});

test("a thread that never answers ends the run instead of crashing the node", () => {
	install({ entry: new URL("./missing.ts", import.meta.url), replyMsMax: 500 });
	expect(() => runPlan(planOf(echoModule()), 1)).toThrow(SandboxFailure);
});

test("so does the end of the real stack", () => {
	install({ limits: { ...hostLimits, frameBytes: 2_000_000_000 } });
	expect(() => runPlan(planOf(echoModule({ beforeReply: "call $beforeReply" })), 1)).toThrow(SandboxFailure);
});

test("no watchdog stops a module, however slowly it starts", async () => {
	const plan = planOf(echoModule());
	const progress = new HandlerProgress();
	const enter = vi.spyOn(progress, "enter");
	const { fingerprint } = runPlan(plan, 1, { executor: new WatchedExecutor(registry, progress) });
	expect(enter).not.toHaveBeenCalled();
	const executor = new ThreadsExecutor({ files: builtThreads, handlerMsMax: 5 });
	expect(runPlan(plan, 1, { executor }).fingerprint).toBe(fingerprint);
	await executor.closed;
});

test("a damaged module in a plan gets the same refusal under both executors", async () => {
	const sound = planOf(echoModule());
	const wasm = packModule(echoModule().slice(0, -5));
	const plan = { ...sound, programs: sound.programs!.map((program) => ({ ...program, wasm })) };
	const refusal = expect.objectContaining({ code: "lab-invalid", message: expect.stringContaining("damaged") });
	expect(() => runPlan(plan, 1)).toThrow(refusal);
	const executor = new ThreadsExecutor({ files: builtThreads });
	expect(() => runPlan(plan, 1, { executor })).toThrow(refusal);
	executor.close();
	await executor.closed;
});
