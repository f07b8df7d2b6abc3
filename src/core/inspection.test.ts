/** Tests the inspector's view of a node's pending timers and queued messages. */
import { describe, expect, test } from "vitest";
import { registryOf, service, tinyPlan } from "../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "./inline-executor.ts";
import { Kernel } from "./kernel.ts";
import type { NodeContext, Service } from "./node-api.ts";

const names = ["p.soon", "p.late", "p.beat", "p.ask", "p.tell"];

function createKernel(
	start: (ctx: NodeContext) => Service,
	story: readonly (readonly [number, string])[] = [],
): Kernel {
	const registry = registryOf(
		service("p", names, start),
		service("q", names, (ctx: NodeContext) => ({
			boot() {
				ctx.every(1_000, "p.beat", () => {
					ctx.send("a", "p.tell", 1);
					ctx.send("a", "p.tell", 2);
				});
			},
		})),
	);
	const plan = tinyPlan(
		{ nodes: { a: { services: ["p"] }, b: { services: ["q"] } }, untilUs: 100_000, story },
		registry,
	);
	return new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
}

function pendingTimers(kernel: Kernel): readonly (readonly [string, number])[] {
	return (kernel.inspectNode(0)?.timers ?? []).map(({ name, dueUs }) => [kernel.plan.names[name] ?? "", dueUs]);
}

describe("timers", () => {
	const twoTimers = (ctx: NodeContext): Service => ({
		boot() {
			ctx.after(20_000, "p.late", () => {});
			ctx.after(5_000, "p.soon", () => {});
			ctx.after(4_000, "p.soon", () => {}).cancel();
		},
	});

	test("are listed by name, earliest first, excluding cancelled and fired ones", () => {
		const kernel = createKernel(twoTimers);
		kernel.advance({ untilUs: 1_000 });
		expect(pendingTimers(kernel)).toEqual([
			["p.soon", 5_000],
			["p.late", 20_000],
		]);
		kernel.advance({ untilUs: 6_000 });
		expect(pendingTimers(kernel)).toEqual([["p.late", 20_000]]);
	});

	test("have due times that follow drift changes", () => {
		const kernel = createKernel(twoTimers, [[10_000, "drift a 1000000ppm"]]);
		kernel.advance({ untilUs: 11_000 });
		expect(pendingTimers(kernel)).toEqual([["p.late", 15_000]]);
	});

	test("are truncated, with a count of the omitted ones", () => {
		const kernel = createKernel((ctx) => ({
			boot() {
				for (let i = 1; i <= 1_500; i++) ctx.after(10_000 + i, "p.late", () => {});
			},
		}));
		kernel.advance({ untilUs: 1_000 });
		expect(pendingTimers(kernel).at(-1)).toEqual(["p.late", 11_000]);
		expect(kernel.inspectNode(0)?.timersOmitted).toBe(500);
	});

	test("are unavailable while the node is down", () => {
		const kernel = createKernel(twoTimers, [[2_000, "crash a"]]);
		kernel.advance({ untilUs: 3_000 });
		expect(kernel.inspectNode(0)).toBeNull();
	});
});

describe("the inbox", () => {
	test("holds a paused node's messages in arrival order until it resumes", () => {
		const kernel = createKernel(
			() => ({}),
			[
				[10_500, "pause a"],
				[20_500, "resume a"],
			],
		);
		kernel.advance({ untilUs: 10_400 });
		expect(kernel.inbox(0)).toEqual([]);
		kernel.advance({ untilUs: 20_000 });
		const queued = kernel.inbox(0);
		expect(queued.length).toBeGreaterThan(5);
		expect(queued.map(({ from, atUs }) => [from, atUs > 10_500])).toEqual(queued.map(() => [1, true]));
		expect(queued.map(({ sequence }) => sequence)).toEqual(queued.map((_, i) => (queued[0]?.sequence ?? 0) + i));
		kernel.advance({ untilUs: 21_000 });
		expect(kernel.inbox(0)).toEqual([]);
	});

	test("holds undelivered messages of the current time while single-stepping", () => {
		const kernel = createKernel(() => ({}));
		kernel.advance({ untilUs: 5_000 });
		for (let steps = 0; kernel.inbox(0).length === 0 && steps < 100; steps++) kernel.step();
		expect(kernel.inbox(0)).toHaveLength(1);
		kernel.step();
		expect(kernel.inbox(0)).toEqual([]);
	});
});
