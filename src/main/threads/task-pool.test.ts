import { expect, onTestFinished, test, vi } from "vitest";
import type { TestTasks } from "../../../test/support/threads/task-thread.ts";
import { TaskPool, type WorkLimits } from "./task-pool.ts";

function createPool(limits: WorkLimits): TaskPool<TestTasks> {
	const pool = new TaskPool<TestTasks>(
		new URL("../../../test/support/threads/task-thread.ts", import.meta.url),
		limits,
	);
	onTestFinished(() => pool.close());
	return pool;
}

test("tasks share the pool's threads, and an error keeps its code and advice", async () => {
	const pool = createPool({ threads: 2 });
	pool.startThreads(4);
	const busyTasks = Array.from({ length: 6 }, () => pool.run("threadId", null));
	expect(new Set(await Promise.all(busyTasks)).size).toBeLessThanOrEqual(2);
	await expect(pool.run("fail", "No.")).rejects.toMatchObject({ code: "usage", message: "No.", advice: "Ask again." });
});

test("a thread that exits or exceeds a limit fails only its own task", async () => {
	vi.useFakeTimers();
	onTestFinished(() => void vi.useRealTimers());
	const pool = createPool({ threads: 1, heapMb: 48, timeMs: 8_000 });
	const results = Promise.allSettled([
		pool.run("hang", null),
		pool.run("exit", null),
		pool.run("allocate", null),
		pool.run("echo", "last"),
	]);
	vi.advanceTimersByTime(8_000);
	expect(await results).toMatchObject([
		{ reason: { code: "too-busy", message: "It takes longer than 8 s" } },
		{ reason: { message: "A thread of the pool exited" } },
		{ reason: { code: "too-busy", message: "It needs more than 48 MB of memory" } },
		{ value: "last" },
	]);
});

test("closing cancels running, queued and later tasks", async () => {
	const pool = createPool({ threads: 1 });
	await pool.run("echo", null);
	const results = Promise.allSettled([pool.run("hang", null), pool.run("echo", null)]);
	await pool.close();
	expect(await results).toMatchObject([{ reason: { code: "cancelled" } }, { reason: { code: "cancelled" } }]);
	await expect(pool.run("echo", null)).rejects.toMatchObject({ code: "cancelled" });
});

const refusals = (count: number): Int32Array => new Int32Array(new SharedArrayBuffer(4)).fill(count);

test("a task that is refused a memory starts again on fewer threads, until the pool is idle", async () => {
	const pool = createPool({ threads: 2 });
	const refusalsLeft = refusals(2);
	const crowded = await Promise.all([1, 2].map(() => pool.run("needMemory", refusalsLeft)));
	expect(new Set(crowded).size).toBe(1);
	const later = await Promise.all([1, 2].map(() => pool.run("threadId", null)));
	expect(new Set(later).size).toBe(2);
});

test("a task that is refused a memory even on its own fails", async () => {
	const pool = createPool({ threads: 2 });
	await expect(pool.run("needMemory", refusals(2))).rejects.toMatchObject({ code: "sandbox-full" });
});
