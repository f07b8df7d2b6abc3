/** How the run driver accepts and acknowledges commands. */
import { describe, expect, test } from "vitest";
import {
	driverPlan,
	hasPaused,
	isPast,
	referenceDigest,
	runDriver,
	script,
	send,
} from "../../../test/support/kernel/driver-harness.ts";
import type { RunTask, ToCluster } from "./cluster-protocol.ts";

describe("commands", () => {
	test("sent to a running run are acknowledged with their time, and replay to the same digest", async () => {
		const { harness, outcome } = await runDriver({
			task: { speed: 10 },
			onSleep: script(
				{ when: isPast(600_000), act: send({ kind: "command", id: 7, line: "crash b", atUs: 0 }) },
				{ when: isPast(700_000), act: send({ kind: "command", id: 8, line: "restart b", atUs: 1_500_000 }) },
			),
		});
		const accepted = harness.of("commandAccepted");
		expect(accepted.map(({ id, command }) => [id, command.line])).toEqual([
			[7, "crash b"],
			[8, "restart b"],
		]);
		expect(accepted[1]?.command.atUs).toBe(1_500_000);
		expect(outcome.commands).toEqual(accepted.map(({ command }) => command));
		expect(outcome.digest).toBe(referenceDigest(outcome.commands));
		expect(outcome.digest).not.toBe(referenceDigest());
	});

	test("that do not parse are rejected and change nothing", async () => {
		const { harness, outcome } = await runDriver({
			onSleep: script({ when: isPast(-1), act: send({ kind: "command", id: 1, line: "crash c", atUs: 0 }) }),
		});
		expect(harness.of("commandRefused").map(({ id, error }) => [id, error.code])).toEqual([[1, "command-invalid"]]);
		expect(outcome.digest).toBe(referenceDigest());
	});

	test("after the end of the run are rejected", async () => {
		const act = send({ kind: "command", id: 1, line: "crash b", atUs: driverPlan.untilUs });
		const { harness, outcome } = await runDriver({ onSleep: script({ when: isPast(-1), act }) });
		expect(harness.of("commandRefused").map(({ error }) => error.message)).toEqual([
			expect.stringContaining("The run ends at"),
		]);
		expect(outcome.digest).toBe(referenceDigest());
	});

	test("are reported as lines, with their effects and warnings", async () => {
		const { harness } = await runDriver({
			task: {
				reportsLines: true,
				initialCommands: [
					{ atUs: 500_000, line: "pause b" },
					{ atUs: 512_000, line: "resume b" },
					{ atUs: 600_000, line: "resume b" },
				],
			},
		});
		const lines = harness.of("lines").flatMap(({ lines: batch }) => batch.map(({ tone, text }) => [tone, text]));
		expect(lines).toEqual([
			["fault", "b paused"],
			["warning", "a logged (warn): no answer"],
			["note", "b resumed"],
			["warning", "command without effect: resume b: b is up, not paused (user)"],
		]);
	});

	test("an inspect request returns a node's state, or null for an unknown node", async () => {
		const { harness } = await runDriver({
			task: { speed: 10 },
			onSleep: script({
				when: isPast(100_000),
				act: send({ kind: "inspect", id: 3, node: 1 }, { kind: "inspect", id: 4, node: 99 }),
			}),
		});
		expect(harness.of("inspected").map(({ id, services }) => [id, services])).toEqual([
			[3, { echo: { well: true } }],
			[4, null],
		]);
	});
});

describe("a command to a paused run", () => {
	const recording: RunTask["recording"] = { kind: "at-once", target: { kind: "continue", path: "memory", branch: 0 } };
	const command = (id: number, line: string): ToCluster => ({ kind: "command", id, line, atUs: 0 });

	test("shows immediately in the status, lines and file, and gives the same run as without the pause", async () => {
		let whilePaused: {
			readonly status: unknown;
			readonly recorded: number;
			readonly events: number;
			readonly lines: readonly string[];
		} | null = null;
		const { harness, outcome } = await runDriver({
			task: { speed: 1, statusEveryMs: 10, reportsLines: true, recording },
			onSleep: script(
				{ when: isPast(333_333), act: send({ kind: "pause" }) },
				{ when: hasPaused(1), act: send(command(1, "crash b"), command(2, "crash b")) },
				{
					when: ({ posted }) =>
						posted.some(({ kind }) => kind === "commandAccepted") && posted.at(-1)?.kind === "status",
					act: (driving) => {
						const { status } = driving.of("status").at(-1) as {
							readonly status: {
								readonly view: { readonly nodes: readonly { readonly status: string }[]; readonly events: number };
							};
						};
						const lines = driving.of("lines").flatMap(({ lines: batch }) => batch.map(({ text }) => text));
						whilePaused = {
							status: status.view.nodes[1]?.status,
							recorded: driving.recorder?.committedEvents ?? 0,
							events: status.view.events,
							lines,
						};
						driving.send({ kind: "resume" });
					},
				},
			),
		});
		const acceptedAtUs = harness.of("commandAccepted").map(({ command: { atUs } }) => atUs);
		expect(acceptedAtUs[0]).toBe(acceptedAtUs[1]);
		expect(whilePaused).toMatchObject({
			status: "down",
			lines: ["b crashed", "command without effect: crash b: b is already down (user)"],
		});
		expect((whilePaused as unknown as { recorded: number }).recorded).toBe(
			(whilePaused as unknown as { events: number }).events,
		);
		expect(outcome.digest).toBe(referenceDigest(outcome.commands));
		expect(harness.of("paused")).toHaveLength(1);
	});

	test("between steps applies after all events of that time, and replays to the same digest", async () => {
		const { harness, outcome } = await runDriver({
			task: { speed: "max" },
			onSleep: script(
				{ when: ({ sleepCount }) => sleepCount === 1, act: send({ kind: "pause" }) },
				{
					when: hasPaused(1),
					act: send(
						{ kind: "step" },
						{ kind: "step" },
						command(1, "pause b"),
						{ kind: "step" },
						command(2, "resume b"),
					),
				},
				{ when: hasPaused(4), act: send({ kind: "runUntil", untilUs: driverPlan.untilUs - 1 }) },
				{ when: hasPaused(5), act: send({ kind: "resume" }) },
			),
		});
		expect(harness.of("commandAccepted")).toHaveLength(2);
		expect(outcome.finished).toBe(true);
		expect(outcome.digest).toBe(referenceDigest(outcome.commands));
	});

	test("is applied before the first status of a branch that starts paused", async () => {
		const { harness } = await runDriver({
			task: {
				statusEveryMs: 10,
				startPaused: true,
				fork: { atUs: 500_000, expected: null },
				initialCommands: [{ atUs: 500_000, line: "crash b" }],
			},
			onSleep: script({ when: ({ sleepCount }) => sleepCount > 1_000, act: send({ kind: "stop" }) }),
		});
		expect(harness.of("status")[0]?.status).toMatchObject({
			mode: "paused",
			virtualUs: 500_000,
			view: { nodes: [{ status: "up" }, { status: "down" }] },
		});
	});

	test("is already applied when the run is continued from that time", async () => {
		const commands = [
			{ atUs: 400_000, line: "crash a", origin: "user" },
			{ atUs: 500_000, line: "crash b", origin: "user" },
			{ atUs: 500_001, line: "restart b", origin: "user" },
		] as const;
		const { harness } = await runDriver({
			task: { statusEveryMs: 10, startPaused: true, commands, catchUpUs: 500_000 },
			onSleep: script({ when: ({ sleepCount }) => sleepCount > 1_000, act: send({ kind: "stop" }) }),
		});
		expect(harness.of("status")[0]?.status).toMatchObject({
			mode: "paused",
			virtualUs: 500_000,
			view: { nodes: [{ status: "down" }, { status: "down" }] },
		});
	});

	test("for a later time waits and does not advance the run", async () => {
		const { harness } = await runDriver({
			task: { statusEveryMs: 10, startPaused: true },
			onSleep: script(
				{
					when: ({ posted }) => posted.some(({ kind }) => kind === "status"),
					act: send({ ...command(1, "crash b"), atUs: 1_000 } as ToCluster),
				},
				{ when: ({ sleepCount }) => sleepCount > 100, act: send({ kind: "stop" }) },
			),
		});
		expect(harness.of("status").at(-1)?.status).toMatchObject({ virtualUs: 0, view: { events: 0 } });
	});
});
