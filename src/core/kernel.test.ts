import { describe, expect, test } from "vitest";
import { EventList } from "../../test/support/kernel/event-list.ts";
import { registryOf, service, type TinyPlan, tinyPlan } from "../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "./inline-executor.ts";
import { Kernel, type RecordedCommand } from "./kernel.ts";
import type { Message, NodeContext } from "./node-api.ts";

const echo = service("echo", ["echo.say"], (ctx: NodeContext) => ({
	on: { "echo.say": (message: Message) => ctx.reply(message, message.body) },
}));

/** Calls the echo service every 10 ms and logs the result. */
const caller = service("caller", ["echo.say", "caller.tick"], (ctx: NodeContext) => ({
	boot() {
		ctx.every(10_000, "caller.tick", function* () {
			const span = ctx.startSpan("caller.tick");
			const result = yield* ctx.call("b", "echo.say", { n: ctx.random.below(100) }, { timeoutUs: 5_000 });
			span.finish(result.ok ? "ok" : "error");
			ctx.log(result.ok ? `got ${JSON.stringify(result.body)}` : result.error);
		});
	},
}));

const worker = service("worker", ["worker.work"], (ctx: NodeContext) => ({
	on: {
		*"worker.work"(message: Message<number>) {
			yield* ctx.compute(message.body);
			ctx.reply(message, ctx.monoUs());
		},
	},
}));

/** Logs the file's contents at boot, appends its incarnation and syncs, then appends again without syncing. */
const journalService = service("diary", [], (ctx: NodeContext) => ({
	*boot() {
		const drive = ctx.drives[0];
		if (drive === undefined) return;
		const records = yield* drive.records("diary");
		ctx.log(records.ok ? `held ${JSON.stringify(records.value)}` : records.error);
		yield* drive.append("diary", ctx.incarnation);
		yield* drive.sync();
		yield* drive.append("diary", -ctx.incarnation);
		ctx.log("written");
	},
}));

const throwingService = service("bomb", ["bomb.tick"], (ctx: NodeContext) => ({
	boot() {
		ctx.after(7_000, "bomb.tick", () => {
			ctx.log("never in the log");
			throw new Error("no such luck");
		});
	},
}));

const registry = registryOf(echo, caller, worker, journalService, throwingService);

function run(
	planOptions: TinyPlan,
	options: {
		readonly seed?: number;
		readonly commands?: readonly RecordedCommand[];
		readonly untilUs?: number;
		readonly drive?: (kernel: Kernel) => void;
	} = {},
) {
	const plan = tinyPlan(planOptions, registry);
	const kernel = new Kernel({
		plan,
		seed: options.seed ?? 1,
		executor: new InlineExecutor(registry),
		commands: options.commands ?? [],
	});
	const events = new EventList(plan);
	kernel.log.observe(events);
	if (options.drive) options.drive(kernel);
	else kernel.advance({ untilUs: options.untilUs ?? plan.untilUs });
	return { kernel, events, digest: kernel.log.digest() };
}

const callerAndEcho: TinyPlan = {
	nodes: { a: { services: ["caller"] }, b: { services: ["echo"] } },
	physics: { jitter: { kind: "uniform", maxUs: 500 }, lossRatio: 0.05 },
};

describe("a run", () => {
	test("delivers calls, replies and timeouts to services", () => {
		const { events } = run(callerAndEcho);
		const logLines = events.of("logLine", "a").map(({ body }) => body);
		expect(logLines.length).toBe(99);
		expect(logLines.filter((text) => text === "timeout").length).toBeGreaterThan(0);
		expect(logLines.filter((text) => String(text).startsWith('got {"n":')).length).toBeGreaterThan(80);
	});

	test("has the same digest for the same seed and a different one for another seed", () => {
		expect(run(callerAndEcho).digest).toBe(run(callerAndEcho).digest);
		expect(run(callerAndEcho, { seed: 2 }).digest).not.toBe(run(callerAndEcho).digest);
	});

	test("has the same digest when advanced at once, by window, by time slice or by single step", () => {
		const singleAdvance = run(callerAndEcho, { untilUs: 200_000 }).digest;
		const byWindows = run(callerAndEcho, {
			drive(kernel) {
				while (kernel.advance({ untilUs: 200_000, windowsMax: 1 }) !== "until");
			},
		}).digest;
		const byTimeSlices = run(callerAndEcho, {
			drive(kernel) {
				for (let us = 0; us <= 200_000; us += 37) kernel.advance({ untilUs: us });
				kernel.advance({ untilUs: 200_000 });
			},
		}).digest;
		const bySteps = run(callerAndEcho, {
			drive(kernel) {
				while (kernel.step(200_000));
			},
		}).digest;
		expect([byWindows, byTimeSlices, bySteps]).toEqual([singleAdvance, singleAdvance, singleAdvance]);
	});

	test("rejects a command between two microseconds", () => {
		const drive = (kernel: Kernel): void => void kernel.command("restart a", 1_000.5);
		expect(() => run(callerAndEcho, { drive })).toThrow("whole number of microseconds");
	});

	test("accounts for every message: sent = delivered + dropped + in flight", () => {
		const { events, kernel } = run({
			...callerAndEcho,
			physics: { ...callerAndEcho.physics, duplicateRatio: 0.1, corruptRatio: 0.1 },
			story: [
				[300_000, "crash b"],
				[500_000, "restart b"],
			],
		});
		const sent = events.of("messageSent").length + events.of("messageDuplicated").length;
		expect(sent).toBe(
			events.of("messageDelivered").length + events.of("messageDropped").length + kernel.inFlight().length,
		);
		expect(new Set(events.of("messageDropped").map(({ fields }) => fields.reason))).toEqual(
			new Set(["loss", "corruption", "nodeDown"]),
		);
	});

	test("gives every delivery a higher Lamport timestamp than its send", () => {
		const { events } = run(callerAndEcho);
		const lamportByMessage = new Map(
			events.of("messageSent").map(({ node, fields, lamport }) => [`${node}#${fields.sequence}`, lamport]),
		);
		for (const { fields, lamport } of events.of("messageDelivered"))
			expect(lamport).toBeGreaterThan(lamportByMessage.get(`${fields.from}#${fields.sequence}`) ?? Number.NaN);
	});
});

describe("commands", () => {
	test("a crash stops the node, and a restart boots the next incarnation after the boot delay", () => {
		const { events } = run({
			...callerAndEcho,
			story: [
				[100_000, "crash b"],
				[200_000, "restart b"],
			],
		});
		expect(events.of("nodeCrashed").map(({ atUs, node }) => [atUs, node])).toEqual([[100_000, "b"]]);
		expect(events.of("nodeBooted", "b").map(({ atUs, fields }) => [atUs, fields.incarnation])).toEqual([
			[0, 1],
			[210_000, 2],
		]);
		expect(events.of("messageDelivered", "b").some(({ atUs }) => atUs >= 100_000 && atUs < 210_000)).toBe(false);
	});

	test("an inapplicable command is rejected with a reason and has no effect", () => {
		const { events } = run({ ...callerAndEcho, story: [[100_000, "resume b"]] });
		expect(events.of("commandRefused").map(({ body }) => body)).toEqual(["resume b: b is up, not paused"]);
		expect(events.of("nodeResumed")).toEqual([]);
	});

	test("interactive commands are recorded, and replaying them reproduces the run", () => {
		const first = run(callerAndEcho, {
			drive(kernel) {
				kernel.advance({ untilUs: 123_456 });
				kernel.command("crash b");
				kernel.advance({ untilUs: 300_000 });
				kernel.command("restart b");
				kernel.advance({ untilUs: 1_000_000 });
			},
		});
		expect(first.kernel.commands.map(({ atUs, line }) => [atUs, line])).toEqual([
			[123_456, "crash b"],
			[300_000, "restart b"],
		]);
		expect(run(callerAndEcho, { commands: first.kernel.commands }).digest).toBe(first.digest);
	});

	test("commands issued while single-stepping replay to the same digest", () => {
		const first = run(callerAndEcho, {
			drive(kernel) {
				kernel.advance({ untilUs: 100_000 });
				for (let i = 0; i < 7; i++) kernel.step();
				kernel.command("crash b");
				kernel.command("ask a hello");
				kernel.advance({ untilUs: 1_000_000 });
			},
		});
		expect(run(callerAndEcho, { commands: first.kernel.commands }).digest).toBe(first.digest);
	});

	test("a paused node handles all queued messages when it resumes", () => {
		const { events } = run({
			...callerAndEcho,
			physics: {},
			story: [
				[100_000, "pause b"],
				[150_000, "resume b"],
			],
		});
		const deliveredAtResume = events.of("messageDelivered", "b").filter(({ atUs }) => atUs === 150_000);
		expect(deliveredAtResume.length).toBe(5);
		expect(events.of("messageDelivered", "b").some(({ atUs }) => atUs >= 100_000 && atUs < 150_000)).toBe(false);
		expect(events.of("messageDropped")).toEqual([]);
	});

	test("messages queued at a paused node are dropped when it crashes", () => {
		const { events, kernel } = run({
			...callerAndEcho,
			physics: {},
			story: [
				[100_000, "pause b"],
				[150_000, "crash b"],
			],
		});
		expect(
			events.of("messageDropped").filter(({ atUs, fields }) => atUs === 150_000 && fields.reason === "nodeDown").length,
		).toBe(5);
		expect(events.of("messageSent").length).toBe(
			events.of("messageDelivered").length + events.of("messageDropped").length + kernel.inFlight().length,
		);
	});
});

describe("a node", () => {
	const requester = service("asker", ["worker.work"], (ctx: NodeContext) => ({
		boot() {
			for (let i = 0; i < 3; i++) ctx.send("b", "worker.work", 10_000);
		},
	}));
	const workRegistry = registryOf(requester, worker);
	const finishTimes = (cores: number, story: TinyPlan["story"] = []): number[] => {
		const plan = tinyPlan(
			{ nodes: { a: { services: ["asker"] }, b: { services: ["worker"], cores } }, story },
			workRegistry,
		);
		const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(workRegistry) });
		const events = new EventList(plan);
		kernel.log.observe(events);
		kernel.advance({ untilUs: plan.untilUs });
		return events.of("computeFinished", "b").map(({ atUs }) => atUs);
	};

	test("runs one computation per core and queues the rest", () => {
		expect(finishTimes(1)).toEqual([11_000, 21_000, 31_000]);
		expect(finishTimes(2)).toEqual([11_000, 11_000, 21_000]);
	});

	test("takes four times as long for its remaining work after slow 4x", () => {
		expect(finishTimes(1, [[6_000, "slow b 4x"]])).toEqual([6_000 + 4 * 5_000, 26_000 + 40_000, 66_000 + 40_000]);
	});

	test("finishes its work later by the length of a pause", () => {
		expect(
			finishTimes(1, [
				[6_000, "pause b"],
				[106_000, "resume b"],
			]),
		).toEqual([111_000, 121_000, 131_000]);
	});

	test("keeps synced writes across a crash, and discards torn ones", () => {
		const disk = {
			drives: 1,
			capacityBytes: 10_000,
			writeUs: 100,
			readUs: 100,
			syncUs: 1_000,
			bytesPerSecond: 0,
			readErrorRatio: 0,
			tornRatio: 1,
		};
		const { events } = run({
			nodes: { a: { services: ["diary"], disk } },
			links: [],
			story: [
				[100_000, "restart a"],
				[200_000, "restart a"],
			],
		});
		expect(events.of("logLine").map(({ body }) => body)).toEqual([
			"notFound",
			"written",
			"held [1]",
			"written",
			"held [1]",
			"written",
		]);
		expect(events.of("diskLost").map(({ fields }) => fields)).toEqual([
			{ lost: 0, torn: 1 },
			{ lost: 0, torn: 1 },
		]);
	});

	test("can send to itself while handling its own message", () => {
		const counter = service("counter", ["counter.next"], (ctx: NodeContext) => ({
			boot() {
				ctx.startSpan("counter.next");
				ctx.send("a", "counter.next", 1);
			},
			on: {
				"counter.next"(message: Message<number>) {
					ctx.log(String(message.body));
					if (message.body < 3) ctx.send("a", "counter.next", message.body + 1);
				},
			},
		}));
		const counterRegistry = registryOf(counter);
		const plan = tinyPlan({ nodes: { a: { services: ["counter"] } }, links: [] }, counterRegistry);
		const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(counterRegistry) });
		const events = new EventList(plan);
		kernel.log.observe(events);
		kernel.advance({ untilUs: 1_000 });
		expect(events.of("logLine").map(({ body }) => body)).toEqual(["1", "2", "3"]);
		expect(events.of("messageDelivered").map(({ fields }) => fields.sequence)).toEqual([1, 2, 3]);
	});

	test("crashes when a handler throws, and that handler's effects are discarded", () => {
		const { events } = run({ nodes: { a: { services: ["bomb"] } }, links: [] });
		expect(events.of("logLine")).toEqual([]);
		expect(events.of("nodeCrashed").map(({ atUs, fields, body }) => [atUs, fields.reason, body])).toEqual([
			[7_000, "exception", "Error: no such luck"],
		]);
	});

	test("crashes at the step named by a recorded halt command", () => {
		const commands: RecordedCommand[] = [{ atUs: 0, line: "halt b incarnation 1 step 4 hung", origin: "watchdog" }];
		const { events } = run({ ...callerAndEcho, physics: {} }, { commands });
		expect(events.of("messageDelivered", "b").length).toBe(2);
		expect(events.of("nodeCrashed").map(({ node, fields, atUs }) => [node, fields.reason, atUs])).toEqual([
			["b", "hung", 31_000],
		]);
		expect(events.of("messageDropped", "a")[0]).toMatchObject({ atUs: 31_000, fields: { reason: "nodeDown" } });
	});
});
