/** How the run driver records to its file. */
import { describe, expect, test } from "vitest";
import {
	type DriverHarness,
	driverPlan,
	driverRegistry,
	driverTask,
	isPast,
	referenceDigest,
	runDriver,
	script,
	send,
} from "../../../test/support/kernel/driver-harness.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../core/kernel.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { RunTask } from "./cluster-protocol.ts";
import { RunDriver } from "./run-driver.ts";

describe("recording", () => {
	const recording: RunTask["recording"] = { kind: "at-once", target: { kind: "continue", path: "memory", branch: 0 } };

	test("writes every block, every command in order, and the end", async () => {
		const { harness, outcome } = await runDriver({
			task: {
				recording,
				initialCommands: [
					{ atUs: 500_000, line: "pause b" },
					{ atUs: 600_000, line: "pause b" },
					{ atUs: 700_000, line: "resume b" },
				],
			},
		});
		const { recorder } = harness;
		expect(recorder?.committedEvents).toBe(outcome.events);
		expect(recorder?.commands).toEqual([
			{ sequence: 1, atUs: 500_000, origin: "user", line: "pause b" },
			{ sequence: 2, atUs: 600_000, origin: "user", line: "pause b" },
			{ sequence: 3, atUs: 700_000, origin: "user", line: "resume b" },
		]);
		expect(recorder?.end).toMatchObject({ untilUs: 2_000_000, finished: true });
		expect(outcome.digest).toBe(referenceDigest(outcome.commands));
	});

	test("commits periodically, even when little happens", async () => {
		const { harness } = await runDriver({ task: { recording, speed: 0.5 } });
		expect(harness.recorder?.commits).toBeGreaterThanOrEqual(6);
	});

	test("of a paused run is reported at once if the commit finishes before the driver sleeps", async () => {
		const { harness } = await runDriver({
			task: { recording, catchUpUs: 500_000, startPaused: true, statusEveryMs: 100 },
			onSleep: script({ when: ({ wallMs }) => wallMs > 1_000, act: send({ kind: "stop" }) }),
		});
		const status = harness.of("status")[0]?.status;
		expect(status?.committedEvents).toBe(harness.driver.events);
		expect(status?.wallMs).toBeLessThan(10);
		expect(harness.sleepCount).toBeLessThan(20);
	});

	test("that fails ends the run and reports the error", async () => {
		const { outcome, harness } = await runDriver({ task: { recording, speed: 10 }, recorderFailsAt: 0 });
		expect(outcome.finished).toBe(false);
		expect(outcome.recordingFailure).toMatchObject({ code: "disk-full" });
		expect(outcome.virtualUs).toBeLessThan(driverPlan.untilUs);
		expect(harness.recorder?.closed).toBe(true);
	});

	test("that cannot be opened prevents the run from starting", () => {
		const failToOpen = (): never => {
			throw new QuorateError("session-exists", "there is one");
		};
		const dependencies = {
			task: { ...driverTask, recording },
			executor: new InlineExecutor(driverRegistry),
			services: driverRegistry,
			openRecorder: failToOpen,
			post: () => {},
			nowMs: () => 0,
			sleep: async () => {},
		};
		expect(() => new RunDriver(dependencies)).toThrow("there is one");
	});
});

describe("a flush request", () => {
	const recording: RunTask["recording"] = { kind: "at-once", target: { kind: "continue", path: "memory", branch: 0 } };
	const flushRequest = (id: number) => ({ kind: "flush", id }) as const;

	test("is acknowledged only after its events are committed, and concurrent requests share one commit", async () => {
		const eventsAtRequest = new Map<number, number>();
		const commitCounts: number[] = [];
		const requestFlush =
			(...ids: readonly number[]) =>
			(driving: DriverHarness): void => {
				for (const id of ids) {
					eventsAtRequest.set(id, driving.driver.events);
					driving.send(flushRequest(id));
				}
			};
		const { harness } = await runDriver({
			task: { recording, speed: 0.1 },
			onSleep: script(
				{
					when: isPast(300_000),
					act: (harness) => {
						if (harness.recorder !== null) harness.recorder.isStuck = true;
						requestFlush(1)(harness);
					},
				},
				{ when: isPast(305_000), act: requestFlush(2, 3, 4) },
				{
					when: isPast(310_000),
					act: (harness) => {
						expect(harness.of("flushed")).toEqual([]);
						if (harness.recorder !== null) harness.recorder.isStuck = false;
						commitCounts.push(harness.recorder?.commits ?? 0);
					},
				},
				{
					when: ({ posted }) => posted.filter(({ kind }) => kind === "flushed").length === 4,
					act: (harness) => void commitCounts.push(harness.recorder?.commits ?? 0),
				},
			),
		});
		const replies = harness.of("flushed");
		expect(replies.map(({ id }) => id)).toEqual([1, 2, 3, 4]);
		for (const { id, committedEvents } of replies)
			expect(committedEvents).toBeGreaterThanOrEqual(eventsAtRequest.get(id) ?? Number.POSITIVE_INFINITY);
		expect((commitCounts[1] ?? 0) - (commitCounts[0] ?? 0)).toBe(1);
	});

	test("covers the effects of earlier requests, including steps", async () => {
		let eventsAtFlush = 0;
		const { harness } = await runDriver({
			task: { recording, startPaused: true },
			onSleep: script(
				{
					when: ({ sleepCount }) => sleepCount >= 5,
					act: send({ kind: "step" }, { kind: "step" }, { kind: "step" }, flushRequest(7)),
				},
				{
					when: ({ posted }) => posted.some(({ kind }) => kind === "flushed"),
					act: (harness) => {
						eventsAtFlush = harness.driver.events;
						harness.send({ kind: "resume" });
					},
				},
			),
		});
		expect(eventsAtFlush).toBeGreaterThanOrEqual(3);
		expect(harness.of("flushed")).toMatchObject([{ kind: "flushed", id: 7, committedEvents: eventsAtFlush }]);
	});

	test("is acknowledged immediately if the run is not recorded", async () => {
		const { harness } = await runDriver({
			task: { speed: 1 },
			onSleep: script({ when: isPast(300_000), act: send(flushRequest(1)) }),
		});
		expect(harness.of("flushed")).toMatchObject([{ kind: "flushed", id: 1, committedEvents: 0 }]);
	});
});

describe("a branch", () => {
	const parentCommands: readonly RecordedCommand[] = [{ atUs: 300_000, line: "pause b", origin: "user" }];
	const fork: Partial<RunTask> = {
		commands: parentCommands,
		fork: { atUs: 1_000_000, expected: null },
		initialCommands: [{ atUs: 1_200_000, line: "resume b" }],
		recording: { kind: "from-fork", path: "memory", parent: 0, name: "mine" },
	};

	test("replays its parent unpaced, then diverges at the branch point", async () => {
		const { outcome, harness } = await runDriver({ task: { ...fork, speed: 1 } });
		expect(outcome.digest).toBe(
			referenceDigest([...parentCommands, { atUs: 1_200_000, line: "resume b", origin: "user" }]),
		);
		expect(outcome.wallMs).toBeGreaterThan(990);
		expect(outcome.wallMs).toBeLessThan(1_100);
		expect(harness.of("initialCommandsAccepted")[0]?.commands).toEqual([
			{ atUs: 1_200_000, line: "resume b", origin: "user" },
		]);
	});

	test("records from the branch point, including earlier commands", async () => {
		const parentKernel = new Kernel({
			plan: driverPlan,
			seed: 1,
			executor: new InlineExecutor(driverRegistry),
			commands: parentCommands,
		});
		parentKernel.advance({ untilUs: 1_000_000 });
		const { harness } = await runDriver({ task: fork });
		expect(harness.recorder?.target).toEqual({
			kind: "fork",
			path: "memory",
			branch: { parent: 0, forkIndex: parentKernel.log.eventCount, forkUs: 1_000_000, name: "mine" },
		});
		expect(harness.recorder?.commands.map(({ line }) => line)).toEqual(["pause b", "resume b"]);
	});

	test("is rejected if its replay differs from the recording", async () => {
		const expected = { block: 0, digest: new Uint8Array(32) };
		await expect(runDriver({ task: { ...fork, fork: { atUs: 1_900_000, expected } } })).rejects.toThrow(
			/cannot be continued/,
		);
	});
});
