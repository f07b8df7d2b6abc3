/** The client library with real servers: it finds the leader, works despite faults, and makes no change twice. */

import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { registryOf, service, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import type { NodeContext, PlainValue, Task } from "../../core/node-api.ts";
import { storeClientNames } from "../store/client-names.ts";
import type { StoreReply } from "../store/contract.ts";
import { storeDefinition } from "../store/store.ts";
import { StoreClient, type StoreClientOptions } from "./store-client.ts";

type Story = readonly (readonly [number, string])[];

/** Three servers and a program with a client. The program logs its results. */
function run(
	program: (store: StoreClient, ctx: NodeContext) => Task,
	{
		story = [],
		lossRatio = 0,
		floorUs = 1_000,
		options = {},
		store = {},
		untilUs = 10_000_000,
	}: {
		story?: Story;
		lossRatio?: number;
		floorUs?: number;
		options?: StoreClientOptions;
		store?: { readonly [key: string]: PlainValue };
		untilUs?: number;
	} = {},
) {
	const user = service("user", [...storeClientNames, "user.wait"], (ctx) => ({
		boot: () => program(new StoreClient(ctx, options), ctx),
	}));
	const registry = registryOf(storeDefinition, user);
	const server = { services: [{ service: "store", config: store }] };
	const physics = { floorUs, lossRatio, duplicateRatio: lossRatio, reorderRatio: lossRatio, reorderUs: 20_000 };
	const plan = tinyPlan(
		{ nodes: { s1: server, s2: server, s3: server, user: { services: ["user"] } }, physics, story, untilUs },
		registry,
	);
	const kernel = new Kernel({ plan, seed: 11, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	kernel.log.observe(list);
	kernel.advance({ untilUs });
	const view = (name: string) => kernel.inspect(plan.nodes.findIndex((node) => node.name === name))?.store ?? {};
	return { said: list.of("logLine", "user").map(({ body }) => JSON.parse(String(body)) as unknown), list, view };
}

describe("a client", () => {
	test("can use all operations, even before there is a leader", () => {
		const { said } = run(function* (store, ctx) {
			const results: unknown[] = [
				yield* store.put("a", 1),
				yield* store.get("a"),
				yield* store.compareAndSet({ key: "a", is: "value", value: 1 }, 2),
				yield* store.compareAndSet({ key: "a", is: "value", value: 1 }, 3),
				yield* store.compareAndSet({ key: "b", is: "absent" }, "new"),
				yield* store.range("a", "z"),
				yield* store.delete("a"),
				yield* store.delete("a"),
				yield* store.get("a"),
				yield* store.transact({
					when: [{ key: "b", is: "version", version: 3 }],
					run: [{ do: "get", key: "b" }],
					otherwise: [],
				}),
			];
			ctx.log(JSON.stringify(results.map((result) => (result as { readonly value: unknown }).value)));
		});
		expect(said).toEqual([
			[
				1,
				{ key: "a", value: 1, version: 1 },
				true,
				false,
				true,
				[
					{ key: "a", value: 2, version: 2 },
					{ key: "b", value: "new", version: 3 },
				],
				true,
				false,
				null,
				{ kind: "ran", held: true, version: 5, results: [[{ key: "b", value: "new", version: 3 }]] },
			],
		]);
	});

	test("learns how far away the leader is, and does not consider it dead at each request", () => {
		const { said, list } = run(
			function* (store, ctx) {
				yield* store.put("first", 0);
				const fromUs = ctx.monoUs();
				for (let i = 1; i <= 10; i++) yield* store.put("again", i);
				ctx.log(JSON.stringify([fromUs, ctx.monoUs()]));
			},
			{
				floorUs: 200_000,
				store: { electionTimeout: "4s", heartbeat: "700ms" },
				options: { patienceUs: 60_000_000 },
				untilUs: 60_000_000,
			},
		);
		const [[fromUs, toUs] = []] = said as [number, number][];
		const asked = list
			.of("messageSent", "user")
			.filter(({ atUs, fields }) => fields.name === "store.run" && atUs >= (fromUs ?? 0) && atUs < (toUs ?? 0));
		expect(asked).toHaveLength(10);
		expect((toUs ?? 0) - (fromUs ?? 0)).toBeLessThan(10_000_000);
	});

	test("adds 1 a hundred times despite lost and duplicated messages and two crashes, and the result is 100", () => {
		const { said } = run(
			function* (store, ctx) {
				for (let i = 1; i <= 100;) {
					const now = yield* store.get("count");
					if (!now.ok) continue;
					const condition =
						now.value === null
							? ({ key: "count", is: "absent" } as const)
							: ({ key: "count", is: "version", version: now.value.version } as const);
					const before = now.value === null ? 0 : (now.value.value as number);
					const swapped = yield* store.compareAndSet(condition, before + 1);
					if (swapped.ok && swapped.value) i++;
					else ctx.log(JSON.stringify("it was changed under the only one who changes it"));
				}
				const end = yield* store.get("count");
				ctx.log(JSON.stringify(end.ok ? end.value?.value : end.error));
			},
			{
				lossRatio: 0.1,
				untilUs: 60_000_000,
				story: [
					[1_000_000, "crash s1"],
					[3_000_000, "restart s1"],
					[5_000_000, "crash s2"],
					[8_000_000, "restart s2"],
				],
			},
		);
		expect(said).toEqual([100]);
	});

	test("makes concurrent changes in one session, each once", () => {
		const { said, view } = run(function* (store, ctx) {
			const done: boolean[] = [];
			for (let i = 0; i < 50; i++) {
				ctx.spawn(
					(function* () {
						done.push((yield* store.put(`key-${String(i).padStart(2, "0")}`, i)).ok);
					})(),
				);
			}
			while (done.length < 50) yield* ctx.sleep(10_000, "user.wait");
			const range = yield* store.range("key-", "key-~");
			ctx.log(JSON.stringify([done.every(Boolean), range.ok ? range.value.map(({ value }) => value) : null]));
		});
		expect(said).toEqual([[true, Array.from({ length: 50 }, (_, i) => i)]]);
		expect(view("s1")).toMatchObject({ sessions: 1, version: 50 });
	});

	test("reports in time that no server answers, that the store is full, or that it refuses", () => {
		const { said } = run(
			function* (store, ctx) {
				const tell = (result: { readonly ok: boolean; readonly error?: string }) =>
					ctx.log(JSON.stringify([result.ok ? "ok" : result.error, ctx.monoUs() > 4_000_000]));
				tell(yield* store.put("a", "x".repeat(50)));
				tell(yield* store.put("b", "x".repeat(50)));
				tell(yield* store.put("", 1));
				yield* ctx.sleep(3_000_000, "user.wait");
				tell(yield* store.put("c", 1));
			},
			{
				store: { capacityBytes: 80 },
				options: { patienceUs: 1_500_000 },
				story: [
					[2_000_000, "crash s1"],
					[2_000_000, "crash s2"],
				],
			},
		);
		expect(said).toEqual([
			["ok", false],
			["full", false],
			["refused", false],
			["unavailable", true],
		]);
	});

	test("can reach the leader through another server", () => {
		for (const far of ["s1", "s2", "s3"]) {
			const { said } = run(
				function* (store, ctx) {
					yield* ctx.sleep(2_000_000, "user.wait");
					const put = yield* store.put("a", 1);
					const get = yield* store.get("a");
					ctx.log(JSON.stringify([put.ok, get.ok]));
				},
				{ story: [[1_000_000, `cut user ${far}`]] },
			);
			expect(said).toEqual([[true, true]]);
		}
	});
});

test("a client opens a new session if a store that lost its log has given its number to another client", () => {
	const story: Story = ["s1", "s2", "s3"].flatMap((server) => [
		[1_000_000, `crash ${server}`],
		[1_100_000, `restart ${server}`],
	]);
	const { said, list } = run(
		function* (store, ctx) {
			yield* store.put("a", 1);
			yield* ctx.sleep(1_000_000, "user.wait");
			const other = new StoreClient(ctx);
			for (let value = 0; value < 4; value++) yield* other.put("b", value);
			// Finds the leader, so that the next change needs only one try.
			yield* store.get("a");
			ctx.log(JSON.stringify([yield* store.put("a", 2), yield* store.get("a")]));
		},
		{ story, store: { sync: "off" }, untilUs: 3_000_000 },
	);
	const sessions = list
		.of("messageSent")
		.flatMap(({ body }) => ((body as StoreReply | null)?.kind === "opened" ? [body] : []));
	expect(sessions[1]).toEqual(sessions[0]);
	expect(said).toMatchObject([[{ ok: true }, { value: { value: 2 } }]]);
});

test.each(["s1", "s2", "s3"])(
	"a client that needs Raft and has time for one try is served without a link to %s",
	(server) => {
		const { said } = run(
			function* (store, ctx) {
				yield* store.waitForLeader();
				for (let request = 0; request < 10; request++) ctx.log(JSON.stringify((yield* store.get("a")).ok));
			},
			{ story: [[0, `cut user ${server}`]], options: { patienceUs: 300_000, needsRaft: true }, untilUs: 5_000_000 },
		);
		expect(said.slice(5)).toEqual(Array(5).fill(true));
	},
);
