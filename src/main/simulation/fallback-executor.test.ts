import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
	type DriverHarness,
	driverPlan,
	driverRegistry,
	driverTask,
	referenceDigest,
	runDriver,
} from "../../../test/support/kernel/driver-harness.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { defaultTask } from "../run/options.ts";
import type { ToCluster } from "./cluster-protocol.ts";
import { FallbackExecutor } from "./fallback-executor.ts";

/** Takes `windowMs` of the harness's wall time for each window. */
class TimedExecutor extends InlineExecutor {
	isClosed = false;
	readonly #onWindow: () => void;

	constructor(harness: DriverHarness, windowMs: number) {
		super(driverRegistry);
		this.#onWindow = () => {
			harness.wallMs += windowMs;
		};
	}

	override runWindow(nodes: readonly number[], endUs: number, handlersMax: number): void {
		this.#onWindow();
		super.runWindow(nodes, endUs, handlersMax);
	}

	override close(): void {
		this.isClosed = true;
		super.close();
	}
}

const fallback = { ...driverTask.executor, inlineReason: "behind" } as const;

/** Runs two simulated seconds of about 300 windows each, in real time. */
async function runWithFallback(windowMs: number, onSleep?: (harness: DriverHarness, executorCount: number) => void) {
	const executors: TimedExecutor[] = [];
	const create = (harness: DriverHarness, ms: number): TimedExecutor => {
		executors.push(new TimedExecutor(harness, ms));
		return executors.at(-1) as TimedExecutor;
	};
	const result = await runDriver({
		task: { speed: 1, executor: { ...driverTask.executor, name: "threads", fallback } },
		createExecutor: (harness) => new FallbackExecutor(create(harness, windowMs), () => create(harness, 0.5)),
		onSleep: (harness) => onSleep?.(harness, executors.length),
	});
	return { ...result, executors };
}

test("a run that keeps up stays on its executor", async () => {
	const { harness, executors } = await runWithFallback(1.5);
	expect(harness.of("executorChanged")).toEqual([]);
	expect(executors).toHaveLength(1);
});

test("a run that falls behind switches once, reports it, catches its pace and keeps its digest", async () => {
	const { harness, outcome } = await runWithFallback(20);
	expect(harness.of("executorChanged")).toEqual([{ kind: "executorChanged", executor: fallback }]);
	expect(outcome.digest).toBe(referenceDigest());
	expect(outcome.wallMs).toBeLessThan(6_000); // 12,000 without the switch
});

test("commands and steps before and after a switch give the digest of an undisturbed replay", async () => {
	const lines = [
		"crash b",
		"restart b",
		"pause a",
		"resume a",
		"cut a b",
		"heal all",
		"clock a +1s",
		"slow b 4x",
		"cut a b for 100ms",
		"when count messageSent >= 60 pause b for 20ms",
	];
	const requests = fc.oneof(
		fc.constantFrom(...lines).map((line): readonly ToCluster[] => [{ kind: "command", id: 1, line, atUs: 0 }]),
		fc.constant<readonly ToCluster[]>([{ kind: "step" }, { kind: "resume" }]),
	);
	let switchCount = 0;
	await fc.assert(
		fc.property(
			fc.array(fc.tuple(fc.integer({ min: 1, max: 140 }), requests), { minLength: 5, maxLength: 12 }),
			async (schedule) => {
				const { harness, outcome, executors } = await runWithFallback(20, (current) => {
					for (const [sleep, due] of schedule)
						if (sleep === current.sleepCount) for (const request of due) current.send(request);
				});
				expect(outcome.digest).toBe(referenceDigest(outcome.commands));
				expect(executors.filter(({ isClosed }) => !isClosed)).toEqual([]);
				switchCount += harness.of("executorChanged").length;
			},
		),
		{ seed: 1, numRuns: 40 },
	);
	expect(switchCount).toBeGreaterThan(10); // some faults leave too little load
});

test.each<readonly [string, readonly ToCluster[]]>([
	["command", [{ kind: "command", id: 1, line: "clock a +1s", atUs: 0 }]],
	["step", [{ kind: "step" }, { kind: "resume" }]],
])("a %s during the replay cancels the switch, which succeeds later", async (_, requests) => {
	let isSent = false;
	const { harness, outcome, executors } = await runWithFallback(20, (current, executorCount) => {
		if (executorCount !== 2 || isSent) return;
		isSent = true;
		for (const request of requests) current.send(request);
	});
	expect(executors.map(({ isClosed }) => isClosed)).toEqual([true, true, true]);
	expect(harness.of("executorChanged")).toHaveLength(1);
	expect(outcome.digest).toBe(referenceDigest(outcome.commands));
});

test("a paced run starts with threads and may fall back, unless the user chose the executor", () => {
	const options = { plan: driverPlan, seed: 1, speed: 1 };
	expect(defaultTask(options).executor).toMatchObject({
		name: "threads",
		fallback: { name: "inline", inlineReason: "behind" },
	});
	expect(defaultTask({ ...options, executor: { name: "threads" } }).executor.fallback).toBeUndefined();
});

test("a paced run with too many nodes for threads starts on the fallback", () => {
	const plan = { ...driverPlan, nodes: Array(129).fill(driverPlan.nodes[0]) };
	expect(defaultTask({ plan, seed: 1, speed: 1 }).executor).toMatchObject({
		name: "inline",
		inlineReason: "manyNodes",
	});
});
