import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { plainDisk, registryOf, service, type TinyPlan, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import type { DiskPlan } from "../../shared/plan/plan.ts";
import { InlineExecutor } from "../inline-executor.ts";
import { Kernel } from "../kernel.ts";
import type { DiskResult, Drive, NodeContext, Task } from "../node-api.ts";

/** Runs one node that executes `script` at every boot, and returns the events. */
function runDriveScript(
	script: (drive: Drive, ctx: NodeContext) => Task,
	options: { readonly disk?: Partial<DiskPlan>; readonly story?: TinyPlan["story"] } = {},
): EventList {
	const scripted = service("scripted", ["scripted.wait"], (ctx) => ({
		boot: () => script(ctx.drives[0] as Drive, ctx),
	}));
	const registry = registryOf(scripted);
	const plan = tinyPlan(
		{
			nodes: { a: { services: ["scripted"], disk: { ...plainDisk, ...options.disk } } },
			links: [],
			story: options.story ?? [],
		},
		registry,
	);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	kernel.log.observe(events);
	kernel.advance({ untilUs: plan.untilUs });
	return events;
}

const formatResult = (result: DiskResult<unknown>): string =>
	result.ok ? JSON.stringify(result.value ?? "done") : result.error;
const logLines = (events: EventList): unknown[] => events.of("logLine").map(({ body }) => body);

describe("a drive", () => {
	test("supports put, append, list and remove, and reports a missing file as notFound", () => {
		const events = runDriveScript(function* (drive, ctx) {
			yield* drive.put("page", 1);
			yield* drive.put("page", 2);
			yield* drive.append("log", "a");
			yield* drive.append("log", "b");
			ctx.log(formatResult(yield* drive.get("page")));
			ctx.log(formatResult(yield* drive.records("log")));
			ctx.log(drive.list("").join());
			yield* drive.remove("page");
			ctx.log(formatResult(yield* drive.get("page")));
		});
		expect(logLines(events)).toEqual(["2", '["a","b"]', "log,page", "notFound"]);
	});

	test("executes operations sequentially, each taking its latency plus transfer time", () => {
		const events = runDriveScript(
			function* (drive, ctx) {
				ctx.spawn(drive.append("log", new Uint8Array(997))); // 1,000 bytes encoded
				ctx.spawn(drive.append("log", new Uint8Array(997)));
				yield* drive.sync();
			},
			{ disk: { bytesPerSecond: 1_000_000 } },
		);
		expect(events.of("diskWritten").map(({ atUs }) => atUs)).toEqual([1_100, 2_200]);
		expect(events.of("diskSynced").map(({ atUs }) => atUs)).toEqual([4_200]);
	});

	test("rejects a write beyond its capacity and keeps existing files", () => {
		const events = runDriveScript(
			function* (drive, ctx) {
				ctx.log(formatResult(yield* drive.put("small", "x")));
				ctx.log(formatResult(yield* drive.put("large", new Uint8Array(5_000))));
				ctx.log(formatResult(yield* drive.get("small")));
				ctx.log(formatResult(yield* drive.get("large")));
			},
			{ disk: { capacityBytes: 1_000 } },
		);
		expect(logLines(events)).toEqual(['"done"', "full", '"x"', "notFound"]);
		expect(events.of("diskFailed").map(({ fields }) => fields.reason)).toEqual(["full", "notFound"]);
	});

	test("reserves space for a pending write", () => {
		const events = runDriveScript(
			function* (drive, ctx) {
				ctx.spawn(drive.put("one", new Uint8Array(400)));
				ctx.log(formatResult(yield* drive.put("two", new Uint8Array(400))));
			},
			{ disk: { capacityBytes: 600 } },
		);
		expect(logLines(events)).toEqual(["full"]);
		expect(events.of("diskWritten").length).toBe(1);
	});

	test("reports transient read errors without changing the file", () => {
		const events = runDriveScript(
			function* (drive, ctx) {
				yield* drive.put("page", 7);
				for (let i = 0; i < 40; i++) ctx.log(formatResult(yield* drive.get("page")));
			},
			{ disk: { readErrorRatio: 0.5 } },
		);
		expect(new Set(logLines(events))).toEqual(new Set(["readError", "7"]));
	});

	test("loses or tears only unsynced writes in a crash", () => {
		const events = runDriveScript(
			function* (drive, ctx) {
				if (ctx.incarnation === 1) {
					yield* drive.append("log", "kept");
					yield* drive.put("page", "kept");
					yield* drive.sync();
					yield* drive.append("log", "torn");
					yield* drive.put("page", "torn");
					return;
				}
				ctx.log(formatResult(yield* drive.records("log")));
				ctx.log(formatResult(yield* drive.get("page")));
			},
			{
				disk: { tornRatio: 1 },
				story: [
					[100_000, "crash a"],
					[200_000, "restart a"],
					[300_000, "crash a"],
				],
			},
		);
		expect(events.of("diskLost").map(({ fields }) => fields)).toEqual([{ lost: 0, torn: 2 }]);
		expect(logLines(events)).toEqual(['["kept"]', "corrupt"]);
	});

	test("persists or loses each unsynced write independently", () => {
		const count = 200;
		const events = runDriveScript(
			function* (drive, ctx) {
				if (ctx.incarnation === 1) for (let i = 0; i < count; i++) yield* drive.put(`page-${i}`, i);
				else ctx.measure("scripted.wait", drive.list("page-").length);
			},
			{
				story: [
					[500_000, "crash a"],
					[600_000, "restart a"],
				],
			},
		);
		const persisted = Number(events.of("measured")[0]?.fields.value);
		expect(persisted + Number(events.of("diskLost")[0]?.fields.lost)).toBe(count);
		// With equal odds, 200 draws fall outside 60 .. 140 for about one seed in 10^8.
		expect(persisted).toBeGreaterThan(60);
		expect(persisted).toBeLessThan(140);
	});

	test("discards a write that is still pending at a crash", () => {
		const events = runDriveScript(
			function* (drive, ctx) {
				if (ctx.incarnation > 1) ctx.log(drive.list("").join() || "empty");
				else yield* drive.put("page", 1);
			},
			{
				story: [
					[50, "crash a"],
					[100_000, "restart a"],
				],
			},
		);
		expect(events.of("diskWritten")).toEqual([]);
		expect(logLines(events)).toEqual(["empty"]);
	});

	test("is empty after a wipe, also after a restart", () => {
		const events = runDriveScript(
			function* (drive, ctx) {
				if (ctx.incarnation === 1) {
					yield* drive.put("page", 1);
					yield* drive.sync();
					yield* ctx.sleep(200_000, "scripted.wait");
				}
				ctx.log(drive.list("").join() || "empty");
			},
			{
				story: [
					[100_000, "wipe a"],
					[300_000, "restart a"],
				],
			},
		);
		expect(logLines(events)).toEqual(["empty", "empty"]);
	});

	test("makes no progress while its node is paused", () => {
		const events = runDriveScript(
			function* (drive) {
				yield* drive.put("page", 1);
			},
			{
				story: [
					[40, "pause a"],
					[10_040, "resume a"],
				],
			},
		);
		expect(events.of("diskWritten").map(({ atUs }) => atUs)).toEqual([10_100]);
	});

	test("fails all pending and later operations after a failure, also after a restart", () => {
		const events = runDriveScript(
			function* (drive, ctx) {
				if (ctx.incarnation === 1) {
					yield* drive.put("page", 1);
					yield* drive.sync();
					ctx.log(formatResult(yield* drive.put("page", 2)));
				}
				ctx.log(
					`${drive.isDead} ${drive.list("").length} ${formatResult(yield* drive.get("page"))} ${formatResult(yield* drive.sync())}`,
				);
			},
			{
				story: [
					[2_150, "fail drive a 0"],
					[2_300, "fail drive a 0"],
					[100_000, "restart a"],
					[105_000, "wipe a"],
				],
			},
		);
		expect(logLines(events)).toEqual(["dead", "true 0 dead dead", "true 0 dead dead"]);
		expect(events.of("driveFailed").map(({ atUs, fields }) => [atUs, fields.drive])).toEqual([[2_150, 0]]);
		expect(events.of("commandRefused").map(({ body }) => body)).toEqual([
			"fail drive a 0: drive 0 of a is dead already",
		]);
	});
});

describe("drive wear-out", () => {
	const yearUs = 365 * 86_400_000_000;
	const createNodePlan = (disk: Partial<DiskPlan>, bootDelayUs = 10_000) => ({
		services: ["idle"],
		disk: { ...plainDisk, ...disk },
		bootDelayUs,
	});
	const idle = service("idle", [], () => ({}));

	function runFailures(
		nodes: { readonly [name: string]: Partial<DiskPlan> },
		seed: number,
		options: Partial<TinyPlan> = {},
	) {
		const registry = registryOf(idle);
		const plan = tinyPlan(
			{
				nodes: Object.fromEntries(Object.entries(nodes).map(([name, disk]) => [name, createNodePlan(disk)])),
				untilUs: yearUs,
				...options,
			},
			registry,
		);
		const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
		const events = new EventList(plan);
		kernel.log.observe(events);
		kernel.advance({ untilUs: plan.untilUs });
		return events
			.of("driveFailed")
			.map(({ atUs, node, fields }) => ({ atUs, node, drive: fields.drive, cause: fields.cause }));
	}

	test("about 393 of 1,000 drives fail in a year at 0.5 annual failures", () => {
		const failures = runFailures({ a: { drives: 1_000, annualFailures: 0.5 } }, 3);
		// Expected: 1,000 * (1 - e^-0.5). Tolerance: four standard deviations, 4 * sqrt(1,000 * 0.393 * 0.607).
		expect(Math.abs(failures.length - 393)).toBeLessThan(62);
		expect(new Set(failures.map(({ drive }) => drive)).size).toBe(failures.length);
		const firstHalfYearCount = failures.filter(({ atUs }) => atUs < yearUs / 2).length;
		expect(Math.abs(firstHalfYearCount - 221)).toBeLessThan(53);
	});

	test("failure times do not depend on other nodes or on commands", () => {
		const alone = runFailures({ a: { drives: 50, annualFailures: 0.5 } }, 4);
		const withOtherNode = runFailures(
			{ a: { drives: 50, annualFailures: 0.5 }, b: { drives: 50, annualFailures: 2 } },
			4,
			{
				story: [[yearUs / 2, "crash a"]],
			},
		);
		expect(alone.length).toBeGreaterThan(10);
		expect(withOtherNode.filter(({ node }) => node === "a")).toEqual(alone);
	});

	test("drives fail to start after a power loss, independently at each boot", () => {
		const failures = runFailures({ a: { drives: 1_000, startFailureRatio: 0.1 } }, 5, {
			untilUs: 1_000_000,
			story: [
				[100_000, "restart a"],
				[500_000, "restart a"],
			],
		});
		const [first, second] = [110_000, 510_000].map(
			(us) => failures.filter(({ atUs, cause }) => atUs === us && cause === "start").length,
		) as [number, number];
		expect(first + second).toBe(failures.length);
		expect(Math.abs(first - 100)).toBeLessThan(38);
		expect(Math.abs(second - 90)).toBeLessThan(38);
	});
});
