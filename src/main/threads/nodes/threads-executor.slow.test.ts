import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { EventList } from "../../../../test/support/kernel/event-list.ts";
import { type TinyPlan, tinyPlan } from "../../../../test/support/kernel/tiny-plan.ts";
import { threadFilesFor } from "../../../../test/support/threads/built-threads.ts";
import { type BundledThread, bundleThread } from "../../../../test/support/threads/bundle-thread.ts";
import { faultyRegistry } from "../../../../test/support/threads/faulty-services.ts";
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../../core/kernel.ts";
import type { ThreadUsage } from "../../../shared/thread-usage.ts";
import { ThreadsExecutor, type ThreadsExecutorOptions } from "./threads-executor.ts";

let bundle: BundledThread;
beforeAll(async () => {
	bundle = await bundleThread(new URL("../../../../test/support/threads/hard-thread.ts", import.meta.url));
});
afterAll(() => rmSync(bundle.folder, { recursive: true, force: true }));

/** Long enough that a busy computer does not make the watchdog halt a healthy node. */
const longTimeout = { handlerMsMax: 60_000 } as const;
/** For services that are meant to hang. */
const shortTimeout = { handlerMsMax: 1_000 } as const;

const openExecutors: ThreadsExecutor[] = [];
afterEach(async () => {
	for (const executor of openExecutors.splice(0)) {
		executor.close();
		await executor.closed;
	}
});

function threadsExecutor(options: Partial<ThreadsExecutorOptions> = {}): ThreadsExecutor {
	const executor = new ThreadsExecutor({ files: threadFilesFor(bundle.entry), ...longTimeout, ...options });
	openExecutors.push(executor);
	return executor;
}

function startRun(
	planSpec: TinyPlan,
	executor: ThreadsExecutor | InlineExecutor,
	commands: readonly RecordedCommand[] = [],
) {
	const plan = tinyPlan(planSpec, faultyRegistry);
	const kernel = new Kernel({ plan, seed: 5, executor, commands });
	const list = new EventList(plan);
	kernel.log.observe(list);
	return {
		kernel,
		list,
		until(untilUs: number): string {
			kernel.advance({ untilUs });
			return `${kernel.log.eventCount} ${kernel.log.digest()}`;
		},
	};
}

function logLines(list: EventList, node: string): unknown[] {
	return list.of("logLine", node).flatMap(({ body, fields }) => (fields.level === "debug" ? [] : [body]));
}

const inlineExecutor = (): InlineExecutor => new InlineExecutor(faultyRegistry);
const node = (service: string, config: number | string = 0) => ({ services: [{ service, config }] });

describe("the usage of a node's thread", () => {
	const planSpec: TinyPlan = { nodes: { quiet: node("ticker", -1), loud: node("shouter", 5_000) } };
	const measure = (executor: ThreadsExecutor, index: number): ThreadUsage | null => {
		executor.inspect(index);
		return executor.threadUsage(index);
	};

	test("has the node's own traffic and time, and measuring changes neither the peaks nor the log", () => {
		const executor = threadsExecutor();
		const run = startRun(planSpec, executor);
		expect(measure(executor, 0)).toBeNull();
		run.until(30_000);
		const [quiet, loud] = [measure(executor, 0), measure(executor, 1)];
		expect(quiet?.threadId).not.toBe(loud?.threadId);
		expect(loud?.rings?.outbox).toMatchObject({ usedBytes: 0, capacityBytes: 262_144 });
		expect(loud?.rings?.outbox.peakBytes).toBeGreaterThan(5_000);
		expect(quiet?.rings?.outbox.peakBytes).toBeLessThan(5_000);
		expect(quiet?.rings?.inbox.peakBytes).toBeGreaterThan(0);
		expect(measure(executor, 0)?.rings).toEqual(quiet?.rings);
		const { user, system } = process.cpuUsage();
		expect(quiet?.cpuUs).toBeGreaterThan(0);
		expect(quiet?.cpuUs).toBeLessThan((user + system) / 2);
		expect(run.until(60_000)).toBe(startRun(planSpec, inlineExecutor()).until(60_000));
	});

	test("is absent after a crash, and is that of a new thread after the restart", () => {
		const executor = threadsExecutor();
		const run = startRun(planSpec, executor, [
			{ atUs: 10_000, line: "crash loud", origin: "user" },
			{ atUs: 20_000, line: "restart loud", origin: "user" },
		]);
		run.until(9_000);
		const before = measure(executor, 1);
		run.until(15_000);
		expect(measure(executor, 1)).toBeNull();
		run.until(3_000_000);
		expect(measure(executor, 1)?.threadId).toBeGreaterThan(0);
		expect(measure(executor, 1)?.threadId).not.toBe(before?.threadId);
	});
});

describe("one thread per node", () => {
	test("produces the same log as the inline executor, even with minimal rings", () => {
		const planSpec: TinyPlan = {
			nodes: { a: node("twoMemories"), b: node("ticker", -1), c: node("shouter", 5_000) },
			physics: { lossRatio: 0.1 },
		};
		const expected = startRun(planSpec, inlineExecutor()).until(60_000);
		expect(startRun(planSpec, threadsExecutor()).until(60_000)).toBe(expected);
		expect(startRun(planSpec, threadsExecutor({ inboxBytes: 128, outboxBytes: 128 })).until(60_000)).toBe(expected);
	});

	test("carries messages of almost 1 MiB through 4 KiB rings", () => {
		const planSpec: TinyPlan = { nodes: { a: node("shouter", 1_048_000), b: node("shouter", 1_000_000) } };
		const threaded = startRun(planSpec, threadsExecutor({ inboxBytes: 4_096, outboxBytes: 4_096 }));
		expect(threaded.until(35_000)).toBe(startRun(planSpec, inlineExecutor()).until(35_000));
		expect(logLines(threaded.list, "b")).toEqual(
			Array.from({ length: 3 }, () => expect.stringMatching(/^1048000 bytes/)),
		);
	});

	test("loses a node's memory in a crash but keeps its disk", () => {
		const planSpec: TinyPlan = {
			nodes: { a: node("twoMemories"), b: node("ticker") },
			story: [
				[23_500, "crash a"],
				[24_000, "restart a"],
			],
		};
		const threaded = startRun(planSpec, threadsExecutor());
		const inlineRun = startRun(planSpec, inlineExecutor());
		expect(threaded.until(50_000)).toBe(inlineRun.until(50_000));
		expect(threaded.kernel.inspectNode(0)).toEqual(inlineRun.kernel.inspectNode(0));
		expect(threaded.kernel.inspectNode(0)?.timers).toHaveLength(1);
		expect(logLines(threaded.list, "a")).toEqual([
			"ram 1, disk 1",
			"ram 2, disk 2",
			"ram 3, disk 3",
			"ram 4, disk 4",
			"ram 1, disk 5",
			"ram 2, disk 6",
		]);
		expect(threaded.kernel.inspect(0)).toEqual({ twoMemories: { inRam: 3 } });
	});

	test("matches the inline executor over forty restarts", () => {
		const story = Array.from({ length: 40 }, (_, index) => [index * 20_000 + 15_000, "restart a"] as const);
		const planSpec: TinyPlan = { nodes: { a: node("ticker", -1), b: node("ticker", -1) }, story };
		expect(startRun(planSpec, threadsExecutor()).until(800_000)).toBe(
			startRun(planSpec, inlineExecutor()).until(800_000),
		);
	});

	test("returns no inspection for a crashed node", () => {
		const { kernel, until } = startRun(
			{ nodes: { a: node("ticker") }, story: [[5_000, "crash a"]] },
			threadsExecutor(),
		);
		until(4_000);
		expect(kernel.inspect(0)).toEqual({ ticker: { tick: 3 } });
		until(6_000);
		expect(kernel.inspect(0)).toBeNull();
	});

	test("reports an error thrown by an inspection and continues", () => {
		const { kernel, until, list } = startRun({ nodes: { a: node("shy", "throw") } }, threadsExecutor());
		until(3_500);
		expect(kernel.inspect(0)).toEqual({ error: { thrown: "Error: do not look" } });
		until(5_500);
		expect(logLines(list, "a")).toHaveLength(5);
	});
});

describe("a handler that never returns", () => {
	const faults = [
		{ service: "looper", reason: "hung" },
		{ service: "hoarder", reason: "outOfMemory" },
	] as const;
	/** Filling a heap takes time, so the hang timeout must not fire first. */
	const optionsByService = { looper: shortTimeout, hoarder: { ...longTimeout, heapMbMax: 24 } } as const;

	test.each(faults)(
		"($service) crashes only its node, keeps earlier records, and replays identically inline and on threads",
		({ service, reason }) => {
			const planSpec: TinyPlan = {
				nodes: { a: node(service, 7), b: node("ticker", -1) },
				story: [[12_000, "restart a"]],
			};
			const live = startRun(planSpec, threadsExecutor(optionsByService[service]));
			const digest = live.until(40_000);
			expect(logLines(live.list, "a").slice(0, 7)).toEqual([1, 2, 3, 4, 5, 6, 1].map((tick) => `tick ${tick}`));
			expect(logLines(live.list, "b")).toHaveLength(39);
			expect(live.list.of("nodeCrashed").map(({ atUs, node, fields }) => [atUs, node, fields.reason])).toEqual([
				[7_000, "a", reason],
			]);
			expect(live.kernel.commands.map(({ origin }) => origin)).toEqual(["watchdog"]);
			expect(startRun(planSpec, inlineExecutor(), live.kernel.commands).until(40_000)).toBe(digest);
			expect(startRun(planSpec, threadsExecutor(), live.kernel.commands).until(40_000)).toBe(digest);
		},
	);

	test.each(faults)("($service) is also detected in the first handler", ({ service }) => {
		const planSpec: TinyPlan = { nodes: { a: node(service, 0), b: node("ticker", -1) } };
		const live = startRun(planSpec, threadsExecutor(optionsByService[service]));
		const digest = live.until(5_000);
		expect(live.list.of("nodeCrashed", "a")).toHaveLength(1);
		expect(startRun(planSpec, inlineExecutor(), live.kernel.commands).until(5_000)).toBe(digest);
	});

	test("loses no records of earlier handlers, even if they exceeded the ring size", () => {
		const planSpec: TinyPlan = { nodes: { a: node("talker", 50), b: node("talker", 1) } };
		const live = startRun(planSpec, threadsExecutor({ ...shortTimeout, outboxBytes: 512 }));
		const digest = live.until(20_000);
		expect(logLines(live.list, "a")).toHaveLength(500);
		expect(logLines(live.list, "b")).toHaveLength(10);
		expect(startRun(planSpec, inlineExecutor(), live.kernel.commands).until(20_000)).toBe(digest);
	});

	test("is distinguished from one that throws, which records no halt", () => {
		const planSpec: TinyPlan = { nodes: { a: node("thrower", 3), b: node("ticker", -1) } };
		const live = startRun(planSpec, threadsExecutor());
		expect(live.until(9_000)).toBe(startRun(planSpec, inlineExecutor()).until(9_000));
		expect(live.kernel.commands).toEqual([]);
	});

	test("has no effect if it returns after being abandoned", () => {
		const planSpec: TinyPlan = { nodes: { a: node("slow", 3_000), b: node("ticker", -1) } };
		const live = startRun(planSpec, threadsExecutor(shortTimeout));
		const digest = live.until(30_000);
		expect(logLines(live.list, "a")).toEqual(["tick", "tick"]);
		expect(startRun(planSpec, inlineExecutor(), live.kernel.commands).until(30_000)).toBe(digest);
	});

	test("in an inspection crashes the node at its next event", () => {
		const planSpec: TinyPlan = { nodes: { a: node("shy", "hang"), b: node("ticker", -1) } };
		const live = startRun(planSpec, threadsExecutor(shortTimeout));
		live.until(3_500);
		expect(live.kernel.inspect(0)).toBeNull();
		const digest = live.until(9_000);
		expect(live.list.of("nodeCrashed").map(({ atUs, node, fields }) => [atUs, node, fields.reason])).toEqual([
			[4_000, "a", "hung"],
		]);
		expect(startRun(planSpec, inlineExecutor(), live.kernel.commands).until(9_000)).toBe(digest);
	});
});

describe("the executor", () => {
	test("leaves no thread running after close, so the process exits", () => {
		const script = fileURLToPath(new URL("../../../../test/support/threads/run-and-close.ts", import.meta.url));
		const { status, stdout, stderr } = spawnSync(process.execPath, [script, bundle.entry.href], {
			encoding: "utf8",
			timeout: 60_000,
		});
		expect({ status, stdout, stderr }).toEqual({ status: 0, stdout: "closed\n", stderr: "" });
	});

	test("throws if a thread's entry file is missing", () => {
		const executor = new ThreadsExecutor({ files: threadFilesFor(new URL("./no-such-thread.js", bundle.entry)) });
		expect(() => startRun({ nodes: { a: node("ticker") } }, executor)).toThrow(/no-such-thread.js/);
	});

	test("fails the run and names the node if a thread exits unexpectedly", () => {
		const { until } = startRun({ nodes: { a: node("ticker"), b: node("quitter") } }, threadsExecutor());
		expect(() => until(5_000)).toThrow(/the thread of node 1 failed/);
	});
});
