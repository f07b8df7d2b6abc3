import { expect, test } from "vitest";
import { instrumentedQuickJs } from "../../../scripts/sandbox/instrument.ts";
import { countRetained, runFinalizers } from "../../../test/support/hosts/garbage-collection.ts";
import { InstancePool } from "./instance-pool.ts";
import { sandboxLimits } from "./limits.ts";
import { createSlotTable, SharedMemoryBudget } from "./memory-budget.ts";
import { QuickJsEngine } from "./quickjs-engine.ts";
import type { QuickJsInstance } from "./quickjs-instance.ts";

const sandboxFull = expect.objectContaining({ code: "sandbox-full" });
const budgetOf = (capacity: number): SharedMemoryBudget => new SharedMemoryBudget(createSlotTable(capacity), [0]);

test("spare memories get half of the slots, and needed ones the rest", () => {
	const budget = budgetOf(4);
	expect([1, 2, 3].map(() => budget.takeSpare() !== null)).toEqual([true, true, false]);
	expect([budget.hasRoomFor(1), budget.hasRoomFor(2)]).toEqual([true, false]);
	budget.take();
	budget.take();
	expect(() => budget.take()).toThrow(sandboxFull);
});

test("a second release does not free the slot of its next owner", () => {
	const budget = budgetOf(1);
	const slot = budget.take();
	slot.release();
	budget.take();
	slot.release();
	expect(budget.usedCount).toBe(1);
});

test("the exit of a thread frees its slots and those of the threads below it", () => {
	const table = createSlotTable(8);
	for (const lineage of [[0], [1], [1, 2, 3], [1, 2, 4], [5]]) new SharedMemoryBudget(table, lineage).take();
	const main = new SharedMemoryBudget(table, [0]);
	main.reclaim(3);
	expect(main.usedCount).toBe(4);
	main.reclaim(1);
	expect(main.usedCount).toBe(2);
});

test("scripts take turns with the memories that are left, and keep their state", () => {
	const memories = budgetOf(4);
	const limits = sandboxLimits;
	const engine = new QuickJsEngine(instrumentedQuickJs(), limits, { memories });
	const code = `let seen = ""; quorateHost.onCall = (input) => quorateHost.emit((seen += input));`;
	const sandboxes = [0, 1, 2, 3].map(() => engine.open([{ name: "p.js", code }], { sandboxCount: 4, nowUs: () => 0 }));
	for (const [index, sandbox] of sandboxes.entries()) sandbox.call(String(index));
	expect(sandboxes.flatMap((sandbox) => sandbox.call("!").output)).toEqual(["0!", "1!", "2!", "3!"]);
	expect(memories.usedCount).toBe(2);
});

function poolOfLargeInstances(memories: SharedMemoryBudget): InstancePool {
	return new InstancePool(() => ({ hasGrown: true }) as QuickJsInstance, { instancesMax: 32, memories });
}

function useOnce(pool: InstancePool): WeakRef<QuickJsInstance> {
	const instance = pool.acquire(() => {});
	pool.release(instance);
	return new WeakRef(instance);
}

test("a large instance keeps its slot until it is collected, and is reused if no other is spare", async () => {
	const memories = budgetOf(4);
	const pool = poolOfLargeInstances(memories);
	const [replaced, reused] = [useOnce(pool), useOnce(pool)] as const;
	expect(memories.usedCount).toBe(2);
	expect(await countRetained([replaced])).toBe(0);
	await runFinalizers();
	expect(memories.usedCount).toBe(1);
	expect(pool.acquire(() => {})).toBe(reused.deref());
});

test("a first memory that V8 refuses is a shortage, and costs no slot", () => {
	const memories = budgetOf(4);
	const refuse = (): never => {
		throw new RangeError("could not allocate memory");
	};
	expect(() => new InstancePool(refuse, { instancesMax: 32, memories }).acquire(() => {})).toThrow(sandboxFull);
	expect(memories.usedCount).toBe(0);
});
