import { beforeAll, describe, expect, test } from "vitest";
import { RunObserver, referenceDigest } from "../../../test/support/kernel/run-observer.ts";
import { registry } from "../../os/registry.ts";
import type { RunTask } from "../simulation/cluster-protocol.ts";
import { defaultTask, type PreparedLab, prepareLab } from "./options.ts";

const inlineExecutor = { name: "inline", watchdogMs: 60_000, heapMb: 256 } as const;

describe("a run on its own thread", () => {
	let ping: PreparedLab;
	beforeAll(() => {
		ping = prepareLab({ lab: "ping" }, registry);
	});
	const task = (overrides: Partial<RunTask> = {}): RunTask => ({
		...defaultTask({ plan: ping.plan, seed: 1, executor: inlineExecutor }),
		...overrides,
	});

	test("can be paused, inspected, given a command and resumed, and the result is reproducible", async () => {
		const observer = new RunObserver(task({ startPaused: true }));
		const paused = observer.next("paused");
		observer.run.send({ kind: "runUntil", untilUs: 2_500_000 });
		expect(await paused).toMatchObject({ virtualUs: 2_500_000, reason: "until" });
		const inspected = observer.next("inspected");
		observer.run.inspect(0);
		expect((await inspected).services).toMatchObject({ ping: { "server-1": { sent: 3, answered: 3 } } });
		const accepted = observer.next("commandAccepted");
		const id = observer.run.command("crash server-1");
		expect(await accepted).toMatchObject({ id, command: { atUs: 2_500_000, line: "crash server-1", origin: "user" } });
		observer.run.send({ kind: "resume" });
		const outcome = await observer.run.outcome;
		expect(outcome.view.nodes[1]?.status).toBe("down");
		expect(outcome.digest).toBe(referenceDigest(ping, outcome.commands));
	});

	test("a fork replays its parent's commands and then diverges", async () => {
		const parent = new RunObserver(task({ commands: [{ atUs: 1_000_000, line: "pause server-1", origin: "user" }] }));
		const outcome = await parent.run.outcome;
		const fork = new RunObserver(
			task({
				commands: outcome.commands,
				fork: { atUs: 4_000_000, expected: null },
				initialCommands: [{ atUs: 5_000_000, line: "resume server-1" }],
			}),
		);
		const forked = await fork.run.outcome;
		expect(forked.commands.map(({ line }) => line)).toEqual(["pause server-1", "resume server-1"]);
		expect(forked.digest).toBe(referenceDigest(ping, forked.commands));
		expect(forked.digest).not.toBe(outcome.digest);
	});

	test("rejects with a typed error if the plan is invalid", async () => {
		const observer = new RunObserver(
			task({ plan: { ...ping.plan, checks: [{ id: "x", expression: "nonsense", shows: "" }] } }),
		);
		await expect(observer.run.outcome).rejects.toMatchObject({ code: "check-invalid" });
	});
});
