import { describe, expect, test } from "vitest";
import { service } from "../../../test/support/kernel/tiny-plan.ts";
import { runCluster, type Scenario } from "../../../test/support/runs/cluster-run.ts";
import type { NodeContext, Task } from "../../core/node-api.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import { registry } from "../registry.ts";
import { RpcClient, rpcNames } from "./rpc.ts";

/** Returns the reply's `value` or `ts`, `ok`, or `error CODE`. */
type Ask = (body: MaelstromBody) => Task<unknown>;
type Script = (ask: Ask, ctx: NodeContext) => Task;

/** Runs each script on a node of its own. */
function runScripts(store: string, scripts: readonly Script[], story: Scenario = []): void {
	let finishedCount = 0;
	const client = service("script", [...rpcNames, "pause"], (ctx) => {
		const rpc = new RpcClient(ctx);
		function* ask(body: MaelstromBody): Task<unknown> {
			const result = yield* rpc.call("store", body, 100_000);
			return result.kind === "ok"
				? (result.body.value ?? result.body.ts ?? "ok")
				: result.kind === "error"
					? `error ${result.code}`
					: result.kind;
		}
		function* boot(): Task {
			yield* scripts[Number(ctx.self.name.slice(1))]!(ask, ctx);
			finishedCount++;
		}
		return { on: rpc.on, boot };
	});
	const nodes = {
		store: { services: [store] },
		...Object.fromEntries(scripts.map((_, index) => [`n${index}`, { services: ["script"] }])),
	};
	expect(runCluster([registry.get(store)!, client], { nodes, story, untilUs: 20_000_000 }, 1).exceptions).toEqual([]);
	expect(finishedCount).toBe(scripts.length);
}

describe.each(["lin-kv", "seq-kv", "lww-kv"])("%s", (store) => {
	test("reads, writes and compares JSON values by content", () => {
		runScripts(store, [
			function* (ask, ctx) {
				for (const [request, expected] of [
					[{ type: "read", key: "k" }, "error 20"],
					[{ type: "cas", key: "k", from: 1, to: 2 }, "error 20"],
					[{ type: "cas", key: "k", from: 1, to: { a: 1, b: [2] }, create_if_not_exists: true }, "ok"],
					[{ type: "cas", key: "k", from: 1, to: 2, create_if_not_exists: true }, "error 22"],
					[{ type: "cas", key: "k", from: { b: [2], a: 1 }, to: 3 }, "ok"],
					[{ type: "write", key: 1, value: "one" }, "ok"],
					[{ type: "read", key: "1" }, "error 20"],
					[{ type: "read", key: "k" }, 3],
					[{ type: "ts" }, "error 10"],
				] as const) {
					expect(yield* ask(request), JSON.stringify(request)).toEqual(expected);
					yield* ctx.sleep(500_000, "pause");
				}
			},
		]);
	});

	test("keeps its values in a crash, also after compacting its journal", () => {
		const script: Script = function* (ask, ctx) {
			for (let value = 1; value <= 100; value++) yield* ask({ type: "write", key: "often", value });
			yield* ask({ type: "write", key: "once", value: 7 });
			yield* ctx.sleep(6_000_000, "pause");
			expect(yield* ask({ type: "read", key: "once" })).toBe(7);
			expect(yield* ask({ type: "read", key: "often" })).toBeGreaterThan(store === "lww-kv" ? 80 : 99);
		};
		runScripts(store, [script], [[5_000_000, "crash store for 100ms"]]);
	});
});

/** One node writes x and then y with rising numbers; another reads y and then x. */
function observeOrder(store: string): { readonly staleCount: number; readonly reorderedCount: number } {
	const counts = { staleCount: 0, reorderedCount: 0 };
	let acknowledged = 0;
	runScripts(store, [
		function* (ask) {
			for (let value = 1; value <= 100; value++) {
				for (const key of ["x", "y"]) yield* ask({ type: "write", key, value });
				acknowledged = value;
			}
		},
		function* (ask, ctx) {
			for (let previous = 0; acknowledged < 100;) {
				yield* ctx.sleep(20_000, "pause");
				const before = acknowledged;
				const y = Number(yield* ask({ type: "read", key: "y" })) || 0;
				const x = Number(yield* ask({ type: "read", key: "x" })) || 0;
				if (y < before) counts.staleCount++;
				if (x < y || y < previous) counts.reorderedCount++;
				previous = y;
			}
		},
	]);
	return counts;
}

test("lin-kv is never stale, seq-kv is stale but keeps the order, and lww-kv does neither", () => {
	expect(observeOrder("lin-kv")).toEqual({ staleCount: 0, reorderedCount: 0 });
	const sequential = observeOrder("seq-kv");
	const eventual = observeOrder("lww-kv");
	expect(sequential.staleCount).toBeGreaterThan(3);
	expect(sequential.reorderedCount).toBe(0);
	expect(eventual.reorderedCount).toBeGreaterThan(0);
});

test("seq-kv loses no increment, and a node that has written reads the latest state", () => {
	let finishedCount = 0;
	const increment: Script = function* (ask, ctx) {
		for (let count = 0; count < 15;) {
			const from = Number(yield* ask({ type: "read", key: "sum" })) || 0;
			if ((yield* ask({ type: "cas", key: "sum", from, to: from + 1, create_if_not_exists: true })) === "ok") count++;
		}
		for (finishedCount++; finishedCount < 3;) yield* ctx.sleep(100_000, "pause");
		yield* ask({ type: "write", key: "barrier", value: ctx.self.name });
		expect(yield* ask({ type: "read", key: "sum" })).toBe(45);
	};
	runScripts("seq-kv", [increment, increment, increment]);
});

test("lin-tso counts upwards from 0, also across a crash", () => {
	const timestamps: unknown[] = [];
	const script: Script = function* (ask, ctx) {
		for (let count = 0; count < 3; count++) {
			timestamps.push(yield* ask({ type: "ts" }));
			yield* ctx.sleep(1_000_000, "pause");
		}
	};
	runScripts("lin-tso", [script, script], [[1_500_000, "crash store for 100ms"]]);
	expect(timestamps.toSorted()).toEqual([0, 1, 2, 3, 4, 5]);
});
