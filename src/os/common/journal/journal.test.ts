import { expect, test } from "vitest";
import { plainDisk, service } from "../../../../test/support/kernel/tiny-plan.ts";
import { runCluster } from "../../../../test/support/runs/cluster-run.ts";
import type { NodeContext, PlainValue, Service, Task } from "../../../core/node-api.ts";
import { Journal } from "./journal.ts";

/** A persistent counter: each start loads it and continues, with one record per step and occasional compactions. */
function counter(ctx: NodeContext, states: { synced: number }): Service {
	const journal = new Journal(ctx, "counter");
	function* count(): Task {
		const records: readonly PlainValue[] = yield* journal.load();
		let value = records.reduce<number>((highest, record) => Math.max(highest, record as number), 0);
		ctx.fact("counter.loaded", value);
		for (;;) {
			yield* ctx.sleep(1_000, "counter.tick");
			if (!(yield* journal.write(++value))) return;
			states.synced = value;
			ctx.fact("counter.counted", value);
			if (journal.needsCompaction(1)) yield* journal.compact([value]);
		}
	}
	return { boot: count };
}

const names = ["counter.loaded", "counter.counted", "counter.tick"];

test("synced records survive any number of crashes and compactions", () => {
	for (let seed = 1; seed <= 3; seed++) {
		const states = { synced: 0 };
		const story = Array.from({ length: 20 }, (_, index): [number, string] => [
			200_000 + (index >> 1) * 300_000 + ((seed * 7_919 + index * 104_729) % 90_000) + (index % 2) * 100_000,
			`${index % 2 === 0 ? "crash" : "restart"} n1`,
		]);
		const disk = { ...plainDisk, writeUs: 50, syncUs: 300, tornRatio: 0.7 };
		const definition = service("counter", names, (ctx) => counter(ctx, states));
		const result = runCluster(
			[definition],
			{ nodes: { n1: { services: ["counter"], disk } }, story, untilUs: 4_000_000 },
			seed,
		);
		expect(result.exceptions).toEqual([]);
		const counts = [...result.facts("counter.counted"), ...result.facts("counter.loaded")]
			.sort((a, b) => a.atUs - b.atUs)
			.map(({ body }) => body as number);
		expect(counts, `seed ${seed}`).toEqual(counts.toSorted((a, b) => a - b));
		expect(counts.at(-1)).toBeGreaterThan(500);
	}
});

test("a full drive is reported", () => {
	const states = { synced: 0 };
	const disk = { ...plainDisk, capacityBytes: 100, syncUs: 100, writeUs: 10 };
	const definition = service("counter", names, (ctx) => counter(ctx, states));
	const result = runCluster([definition], { nodes: { n1: { services: ["counter"], disk } }, untilUs: 400_000 }, 1);
	expect(result.exceptions).toEqual([]);
	expect(states.synced).toBeGreaterThan(10);
	expect(states.synced).toBeLessThan(60);
});
