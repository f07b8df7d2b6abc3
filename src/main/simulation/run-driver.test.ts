import { describe, expect, test } from "vitest";
import {
	type DriverHarness,
	driverPlan,
	driverRegistry,
	hasPaused,
	isPast,
	referenceDigest,
	runDriver,
	script,
	send,
} from "../../../test/support/kernel/driver-harness.ts";
import type { BootInput } from "../../core/executor.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import type { RecordedCommand } from "../../core/kernel.ts";
import { countInTransit } from "../../shared/events/snapshot.ts";
import { endlessUs } from "../../shared/plan/free-play.ts";
import type { ToCluster } from "./cluster-protocol.ts";

describe("RunDriver", () => {
	test("produces the same digest at any speed", async () => {
		const digests = await Promise.all(
			(["max", 0.5, 100] as const).map(async (speed) => (await runDriver({ task: { speed } })).outcome.digest),
		);
		expect(digests).toEqual([referenceDigest(), referenceDigest(), referenceDigest()]);
	});

	test("takes the wall time that its speed implies", async () => {
		const { outcome } = await runDriver({ task: { speed: 4 } });
		expect(outcome.wallMs).toBeGreaterThan(490);
		expect(outcome.wallMs).toBeLessThan(530);
	});

	test("does not wake up for every event, which would keep a core busy", async () => {
		const { harness, outcome } = await runDriver({ task: { speed: 5 } }); // four events every two milliseconds
		expect(outcome.wallMs).toBeLessThan(430);
		expect(harness.sleepCount).toBeLessThan(outcome.wallMs / 4);
	});

	test("takes much longer with a small CPU share, and produces the same digest", async () => {
		const fullShare = await runDriver();
		const smallShare = await runDriver({
			onSleep: script({ when: () => true, act: send({ kind: "share", ratio: 0.001 }) }),
		});
		expect(smallShare.outcome.digest).toBe(referenceDigest());
		expect(smallShare.outcome.wallMs).toBeGreaterThan(fullShare.outcome.wallMs * 20);
	});

	test("finishes with check results, view and digest", async () => {
		const { outcome } = await runDriver();
		expect(outcome).toMatchObject({
			finished: true,
			virtualUs: 2_000_000,
			digest: referenceDigest(),
			commands: [],
			recordingFailure: null,
		});
		expect(outcome.verdicts.map(({ id, ok }) => [id, ok])).toEqual([["answered", true]]);
		expect(outcome.view.events).toBe(outcome.events);
		expect(outcome.view.messages.sent).toBe(outcome.view.messages.delivered);
	});

	test("reports its status at the requested interval and at the end", async () => {
		const { harness } = await runDriver({ task: { speed: 1, statusEveryMs: 100 } });
		const statuses = harness.of("status").map(({ status }) => status);
		expect(statuses.length).toBeGreaterThan(17);
		expect(statuses.length).toBeLessThan(24);
		expect(statuses.at(-1)).toMatchObject({ mode: "ended", virtualUs: 2_000_000 });
		expect(statuses.at(10)?.paceRatio).toBeCloseTo(1, 1);
	});

	test("while paused, reports each change once, and nothing in between", async () => {
		const changes: readonly ToCluster[] = [
			{ kind: "step" },
			{ kind: "inspect", id: 1, node: 0 },
			{ kind: "command", id: 2, line: "crash b", atUs: 0 },
			{ kind: "speed", speed: 5 },
			{ kind: "stop" },
		];
		const steps = changes.map((change, index) => ({
			when: ({ wallMs }: DriverHarness) => wallMs > (index + 1) * 60_000,
			act: send(change),
		}));
		const { harness } = await runDriver({
			task: { speed: 1, startPaused: true, statusEveryMs: 100 },
			onSleep: script(...steps),
		});
		expect(harness.of("status").map(({ status }) => status)).toMatchObject([
			{ mode: "paused", view: { events: 0 } },
			{ mode: "paused", view: { commandsApplied: 0 } },
			{ mode: "paused", view: { commandsApplied: 1 }, speed: 1 },
			{ mode: "paused", speed: 5 },
			{ mode: "ended" },
		]);
	});

	test("reports a pace of 0 as soon as it pauses", async () => {
		const { harness } = await runDriver({
			task: { speed: 1, statusEveryMs: 100 },
			onSleep: script(
				{ when: isPast(500_000), act: send({ kind: "pause" }) },
				{ when: ({ wallMs }) => wallMs > 60_000, act: send({ kind: "stop" }) },
			),
		});
		const paused = harness.of("status").filter(({ status }) => status.mode === "paused");
		expect(paused.map(({ status }) => status.paceRatio)).toEqual([0]);
	});

	test("does not count a pause in its pace", async () => {
		const { harness } = await runDriver({
			task: { speed: 1, statusEveryMs: 100 },
			onSleep: script(
				{ when: isPast(500_000), act: send({ kind: "pause" }) },
				{ when: ({ wallMs }) => wallMs > 900, act: send({ kind: "resume" }) },
			),
		});
		const running = harness.of("status").filter(({ status }) => status.mode === "running" && status.paceRatio > 0);
		expect(running.at(-1)?.status.virtualUs).toBeGreaterThan(1_000_000);
		for (const { status } of running) expect(status.paceRatio).toBeGreaterThan(0.8);
	});

	test("reports its status half as often while hundreds of messages are in flight", async () => {
		// The clogged link holds 100 more requests each second.
		const plan = { ...driverPlan, untilUs: 5_000_000, story: [{ atUs: 0, line: "clog a b" }] };
		const { harness } = await runDriver({ task: { plan, untilUs: plan.untilUs, speed: 1, statusEveryMs: 100 } });
		const timesUs = harness.of("status").map(({ status }) => status.virtualUs);
		const countIn = (fromUs: number): number =>
			timesUs.filter((atUs) => atUs >= fromUs && atUs < fromUs + 2_000_000).length;
		expect(countIn(0) / countIn(2_500_000)).toBeCloseTo(2, 0);
	});

	test("lists a sample of hundreds of fast messages while running, and all of them afterwards", async () => {
		// The link holds 300 requests at a time, which cross it in 30 ms at this speed.
		const plan = { ...driverPlan, untilUs: 20_000_000, story: [{ atUs: 0, line: "set link a b latency 3s" }] };
		const { harness } = await runDriver({
			task: { plan, untilUs: plan.untilUs, speed: 100, statusEveryMs: 10, tracksLiveState: true },
		});
		const statuses = harness.of("status").map(({ status }) => status);
		const running = statuses.filter(({ mode, virtualUs }) => mode === "running" && virtualUs > 7_000_000);
		expect(running.length).toBeGreaterThan(2);
		for (const { renderState, view } of running) {
			expect(renderState?.flights.length).toBeLessThanOrEqual(32);
			expect(countInTransit(view.messages)).toBeGreaterThan(500);
		}
		const { renderState, view } = statuses.at(-1)!;
		expect(renderState?.flights).toHaveLength(countInTransit(view.messages));
	});

	test("reports in-flight and lost messages only if the task tracks live state", async () => {
		const lossCommand = { atUs: 1_000_000, line: "set link a b lossRatio 1" };
		const { harness } = await runDriver({
			task: { speed: 0.1, statusEveryMs: 1, tracksLiveState: true, initialCommands: [lossCommand] },
		});
		const statuses = harness.of("status").map(({ status }) => status);
		const withFlights = statuses.filter(({ renderState }) => (renderState?.flights.length ?? 0) > 0);
		expect(withFlights.length).toBeGreaterThan(10);
		for (const { virtualUs, renderState, view } of statuses) {
			const { sent, delivered, dropped } = view.messages;
			expect(renderState?.wallClocksUs).toEqual([virtualUs, virtualUs]);
			expect(renderState?.flights).toHaveLength(sent - delivered - (dropped.loss ?? 0));
			for (const { enteredUs, arrivesUs } of renderState?.flights ?? [])
				expect([enteredUs < virtualUs, arrivesUs >= virtualUs]).toEqual([true, true]);
			for (const { lostUs } of renderState?.lost ?? [])
				expect([lostUs < virtualUs, lostUs >= virtualUs - 70_000]).toEqual([true, true]);
			expect((renderState?.lost.length ?? 0) > 0).toBe(virtualUs > lossCommand.atUs);
		}
		const headless = await runDriver({ task: { speed: 0.1, statusEveryMs: 1 } });
		expect(headless.harness.of("status").every(({ status }) => status.renderState === undefined)).toBe(true);
	});

	test("stops on request with an unfinished outcome", async () => {
		const { harness, outcome } = await runDriver({
			task: { speed: 1 },
			onSleep: script({ when: ({ wallMs }) => wallMs > 500, act: send({ kind: "stop" }) }),
		});
		expect(outcome.finished).toBe(false);
		expect(outcome.virtualUs).toBeGreaterThan(480_000);
		expect(outcome.virtualUs).toBeLessThan(520_000);
		expect(outcome.digest).toBe(referenceDigest([], outcome.virtualUs));
		expect(harness.of("ended")).toEqual([]); // the cluster thread posts `ended`, not the driver
	});

	test("when continuing a file, does not stop before reaching the file's end", async () => {
		const { outcome } = await runDriver({
			task: { speed: 1, catchUpUs: 1_500_000 },
			onSleep: script({ when: () => true, act: send({ kind: "stop" }) }),
		});
		expect(outcome).toMatchObject({ finished: false, virtualUs: 1_500_000 });
	});
});

describe("pausing", () => {
	test("allows single steps and resumes to the same digest", async () => {
		const samples: number[] = [];
		const sampleThenSend = (request: ToCluster) => (driving: DriverHarness) => {
			samples.push(driving.driver.nowUs, driving.driver.events);
			driving.send(request);
		};
		const { outcome } = await runDriver({
			task: { startPaused: true },
			onSleep: script(
				{ when: ({ sleepCount }) => sleepCount >= 5, act: send({ kind: "step" }) },
				{ when: hasPaused(1), act: sampleThenSend({ kind: "step" }) },
				{ when: hasPaused(2), act: sampleThenSend({ kind: "runUntil", untilUs: 1_000_000 }) },
				{ when: hasPaused(3), act: sampleThenSend({ kind: "resume" }) },
			),
		});
		expect(samples.slice(0, 2)).toEqual([0, 1]); // the first node boots
		expect(samples.slice(2, 4)).toEqual([0, 2]); // the second
		expect(samples[4]).toBe(1_000_000);
		expect(outcome.digest).toBe(referenceDigest());
	});

	test("happens at an event breakpoint", async () => {
		const { harness, outcome } = await runDriver({
			task: { pauseWhen: { kind: "event", event: "messageDelivered", node: "b", afterUs: 700_000 } },
			onSleep: script({ when: hasPaused(1), act: send({ kind: "pauseWhen", predicate: null }, { kind: "resume" }) }),
		});
		expect(harness.of("paused")[0]).toMatchObject({ reason: "predicate" });
		const atUs = harness.of("paused")[0]?.virtualUs ?? 0;
		expect(atUs).toBeGreaterThan(700_000);
		expect(atUs).toBeLessThan(703_000);
		expect(outcome.digest).toBe(referenceDigest());
	});

	test("happens once, when a check starts to fail", async () => {
		const { harness } = await runDriver({
			task: { pauseWhen: { kind: "checkFails" }, initialCommands: [{ atUs: 500_000, line: "crash b" }] },
			onSleep: script({ when: hasPaused(1), act: send({ kind: "resume" }) }),
		});
		expect(harness.of("paused").map(({ reason }) => reason)).toEqual(["predicate"]);
		const atUs = harness.of("paused")[0]?.virtualUs ?? 0;
		expect(atUs).toBeGreaterThan(500_000);
		expect(atUs).toBeLessThan(520_000);
	});
});

describe("a run that is replayed after a hang", () => {
	const commands: readonly RecordedCommand[] = [
		{ atUs: 500_000, line: "pause b", origin: "user" },
		{ atUs: 0, line: "halt b incarnation 1 step 5 hung", origin: "watchdog" },
	];

	test("catches up unpaced", async () => {
		const { outcome } = await runDriver({ task: { speed: 1, catchUpUs: 1_500_000, commands } });
		expect(outcome.wallMs).toBeLessThan(600);
		expect(outcome.commands.map(({ origin }) => origin)).toEqual(["user", "watchdog"]);
	});

	test("reports no line twice", async () => {
		const reportedLines = async (linesFromIndex: number) => {
			const { harness } = await runDriver({ task: { linesFromIndex, reportsLines: true, commands } });
			return harness.of("lines").flatMap(({ lines: batch }) => batch);
		};
		const allLines = await reportedLines(0);
		const haltIndex = allLines.findIndex(({ text }) => text === "b was stopped because its program did not respond");
		expect(haltIndex).toBeGreaterThanOrEqual(0);
		expect(await reportedLines((allLines[haltIndex]?.index ?? 0) + 1)).toEqual(allLines.slice(haltIndex + 1));
	});
});

test("a paced run does not catch up on the time that its nodes took to boot", async () => {
	const bootMs = 200;
	const { outcome } = await runDriver({
		task: { speed: 1 },
		createExecutor: (harness) =>
			new (class extends InlineExecutor {
				override boot(input: BootInput): void {
					if (input.node === 0 && input.atUs === 0) harness.wallMs += bootMs;
					super.boot(input);
				}
			})(driverRegistry),
	});
	expect(outcome.wallMs).toBeGreaterThan(bootMs + outcome.virtualUs / 1_000 - 1);
});

describe("free play", () => {
	const freePlay = { experiment: "", speed: 1, pauseAfterUs: 1_000_000, scenarioUs: 2_000_000, actions: [] };
	const task = { plan: { ...driverPlan, untilUs: endlessUs, freePlay }, untilUs: endlessUs };
	const pausesOf = (harness: DriverHarness) => harness.of("paused").map(({ reason, virtualUs }) => [reason, virtualUs]);

	test("pauses at its limit, which Play and each command renew", async () => {
		const { harness } = await runDriver({
			task: { ...task, speed: 10 },
			onSleep: script(
				{ when: hasPaused(1), act: send({ kind: "resume" }) },
				{ when: hasPaused(2), act: send({ kind: "resume" }) },
				{ when: isPast(2_500_000), act: send({ kind: "command", id: 1, line: "crash b", atUs: 0 }) },
				{ when: hasPaused(3), act: send({ kind: "stop" }) },
			),
		});
		const commandUs = harness.of("commandAccepted")[0]?.command.atUs ?? 0;
		expect(pausesOf(harness)).toEqual([
			["unattended", 1_000_000],
			["unattended", 2_000_000],
			["unattended", commandUs + 1_000_000],
		]);
	});

	test("runs beyond its limit to a time that the user has asked for", async () => {
		const { harness } = await runDriver({
			task: { ...task, startPaused: true },
			onSleep: script(
				{ when: () => true, act: send({ kind: "runUntil", untilUs: 3_000_000 }) },
				{ when: hasPaused(1), act: send({ kind: "stop" }) },
			),
		});
		expect(pausesOf(harness)).toEqual([["until", 3_000_000]]);
	});

	test("does not pause if it has an end", async () => {
		const { harness, outcome } = await runDriver({ task: { ...task, untilUs: 3_000_000 } });
		expect(pausesOf(harness)).toEqual([]);
		expect(outcome.finished).toBe(true);
	});
});
