/** Tests output commit as observed by a service and its peers. */
import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { plainDisk, registryOf, service, type TinyPlan, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../inline-executor.ts";
import { Kernel } from "../kernel.ts";
import type { Drive, Message, NodeContext, Service } from "../node-api.ts";

const names = ["p.fact", "p.ask", "p.later"];
const { writeUs, syncUs } = plainDisk;

/** Runs the service on `a`; `b` calls it after 10 ms. */
function runService(
	start: (ctx: NodeContext) => Service,
	options: { readonly outputCommit?: boolean; readonly story?: TinyPlan["story"]; readonly drives?: number } = {},
) {
	const client = service("q", names, (ctx) => ({
		*boot() {
			yield* ctx.sleep(10_000, "p.later");
			const result = yield* ctx.call("a", "p.ask", null, { timeoutUs: 50_000 });
			ctx.log(result.ok ? String(result.body) : result.error);
		},
	}));
	const registry = registryOf({ ...service("p", names, start), outputCommit: options.outputCommit ?? true }, client);
	const disk = { ...plainDisk, drives: options.drives ?? 1 };
	const plan = tinyPlan(
		{ nodes: { a: { services: ["p"], disk }, b: { services: ["q"] } }, untilUs: 100_000, story: options.story ?? [] },
		registry,
	);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	kernel.log.observe(list);
	kernel.advance({ untilUs: plan.untilUs });
	return list;
}

const firstDrive = (ctx: NodeContext): Drive => ctx.drives[0] as Drive;
const outputEventKinds = (list: EventList): string[] =>
	list.events
		.filter(({ node, kind }) => node === "a" && /disk|factStated|messageSent/.test(kind))
		.map(({ kind }) => kind);

/** Writes, publishes a fact and replies within one handler. */
function writeAndReply(ctx: NodeContext): Service {
	return {
		on: {
			"p.ask"(message: Message) {
				ctx.spawn(firstDrive(ctx).append("log", "promise"));
				ctx.fact("p.fact", "promised");
				ctx.reply(message, "yes");
			},
		},
	};
}

describe("a service with output commit", () => {
	test("releases its output in order after a single sync", () => {
		const list = runService(writeAndReply);
		expect(outputEventKinds(list)).toEqual(["diskWritten", "diskSynced", "factStated", "messageSent"]);
		const requestAtUs = list.of("messageDelivered", "a")[0]?.atUs ?? 0;
		expect(list.of("messageSent", "a")[0]?.atUs).toBe(requestAtUs + writeUs + syncUs);
	});

	test("emits nothing if its node crashes before the sync", () => {
		const requestAtUs = runService(writeAndReply).of("messageDelivered", "a")[0]?.atUs ?? 0;
		const list = runService(writeAndReply, { story: [[requestAtUs + writeUs + 1, "crash a"]] });
		expect(outputEventKinds(list)).toEqual(["diskWritten"]);
		expect(list.of("logLine", "b").map(({ body }) => body)).toEqual(["timeout"]);
	});

	test("also holds the output of other handlers until the sync", () => {
		let votedFor = "nobody";
		const list = runService((ctx) => ({
			boot() {
				// The vote is written just before the request arrives.
				ctx.after(10_900, "p.later", () => {
					votedFor = "c";
					ctx.spawn(firstDrive(ctx).append("log", votedFor));
				});
			},
			on: { "p.ask": (message: Message) => ctx.reply(message, votedFor) },
		}));
		expect(outputEventKinds(list)).toEqual(["diskWritten", "diskSynced", "messageSent"]);
		expect(list.of("logLine", "b").map(({ body }) => body)).toEqual(["c"]);
	});

	test("publishes a held fact with its value at the time of the call", () => {
		const list = runService((ctx) => ({
			boot() {
				const value = [1];
				ctx.spawn(firstDrive(ctx).put("file", value));
				ctx.fact("p.fact", value);
				value.push(2);
			},
		}));
		expect(list.of("factStated").map(({ body }) => body)).toEqual([[1]]);
	});

	test("waits for every drive it has written to", () => {
		const list = runService(
			(ctx) => ({
				boot() {
					for (const nodeDrive of ctx.drives) ctx.spawn(nodeDrive.put("file", 1));
					ctx.fact("p.fact", "both");
				},
			}),
			{ drives: 2 },
		);
		expect(outputEventKinds(list)).toEqual(["diskWritten", "diskWritten", "diskSynced", "diskSynced", "factStated"]);
	});

	test("needs no extra sync after an explicit one", () => {
		const list = runService((ctx) => ({
			*boot() {
				yield* firstDrive(ctx).put("file", 1);
				yield* firstDrive(ctx).sync();
				ctx.fact("p.fact", "synced");
			},
		}));
		expect(outputEventKinds(list)).toEqual(["diskWritten", "diskSynced", "factStated"]);
	});

	test("starts a call's timeout when the request is released", () => {
		const list = runService((ctx) => ({
			*boot() {
				ctx.spawn(firstDrive(ctx).put("file", 1));
				const result = yield* ctx.call("b", "p.ask", null, { timeoutUs: 1_000 });
				ctx.log(result.ok ? "answered" : result.error);
			},
		}));
		expect(list.of("messageSent", "a").map(({ atUs }) => atUs)).toEqual([writeUs + syncUs]);
		expect(list.of("logLine", "a")[0]).toMatchObject({ atUs: writeUs + syncUs + 1_000, body: "timeout" });
	});

	test("holds its response to ask until the sync", () => {
		const list = runService(
			(ctx) => ({
				ask() {
					ctx.spawn(firstDrive(ctx).put("file", 1));
					return "done";
				},
			}),
			{ story: [[20_000, "ask a do it"]] },
		);
		expect(list.of("answered").map(({ atUs, body }) => [atUs, body])).toEqual([[20_000 + writeUs + syncUs, "done"]]);
	});

	test("crashes its node if the drive fails while output is held", () => {
		const list = runService(writeAndReply, { story: [[11_050, "fail drive a 0"]] });
		expect(list.of("messageSent", "a")).toEqual([]);
		expect(list.of("nodeCrashed", "a").map(({ fields }) => fields.reason)).toEqual(["exception"]);
	});
});

test("a service without output commit emits its output immediately", () => {
	expect(outputEventKinds(runService(writeAndReply, { outputCommit: false }))).toEqual([
		"factStated",
		"messageSent",
		"diskWritten",
	]);
});
