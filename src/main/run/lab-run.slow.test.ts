/** Runs on a real thread that depend on the wall clock. */

import { afterAll, describe, expect, test } from "vitest";
import { RunObserver, referenceDigest } from "../../../test/support/kernel/run-observer.ts";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { registry } from "../../os/registry.ts";
import { openSession } from "../session-store/reader.ts";
import { defaultTask, newSession, prepareLab } from "./options.ts";

/** The timeout is far longer than a healthy handler can be delayed. */
const inlineExecutor = { name: "inline", watchdogMs: 3_000, heapMb: 256 } as const;

test("a run stops even while it waits to keep its pace", async () => {
	const { plan } = prepareLab({ lab: "ping" }, registry);
	const { run } = new RunObserver({ ...defaultTask({ plan, seed: 1, executor: inlineExecutor }), speed: 0.01 });
	run.send({ kind: "stop" });
	const outcome = await run.outcome;
	expect(outcome.finished).toBe(false);
	expect(outcome.virtualUs).toBeLessThan(1_000_000);
});

describe("a node that hangs under the inline executor", () => {
	const folder = new TempFolder();
	afterAll(() => folder.remove());

	test("the run is replayed and continues, keeping a command sent during the restart and a complete file", async () => {
		const lab = prepareLab({ lab: "misbehaving", variant: "loops" }, registry);
		const path = folder.file("hung.quorate");
		const session = newSession({
			plan: lab.plan,
			seed: 1,
			labText: lab.lab.text,
			detail: "full",
			executor: "inline",
			createdMs: 0,
		});
		const observer = new RunObserver(
			{
				...defaultTask({ plan: lab.plan, seed: 1, executor: inlineExecutor }),
				recording: { kind: "at-once", target: { kind: "create", path, session } },
			},
			(run) => run.command("slow good 2x"),
		);
		const outcome = await observer.run.outcome;
		expect(observer.watchdogCommands).toEqual(["halt bad incarnation 1 step 2 hung"]);
		expect(outcome.commands.map(({ line, origin }) => [line, origin])).toEqual([
			["halt bad incarnation 1 step 2 hung", "watchdog"],
			["slow good 2x", "user"],
		]);
		expect(outcome.commands[1]?.atUs).toBeGreaterThanOrEqual(3_000_000);
		expect(outcome.digest).toBe(referenceDigest(lab, outcome.commands));
		const file = openSession(path);
		expect(file.head()).toMatchObject({ eventCount: outcome.events, finished: true });
		expect(file.branches).toHaveLength(1);
		file.close();
	});

	test("the restarted run keeps the latest speed and play state, not the initial ones", async () => {
		const { plan } = prepareLab({ lab: "misbehaving", variant: "loops" }, registry);
		const { run } = new RunObserver({
			...defaultTask({ plan, seed: 1, executor: inlineExecutor }),
			startPaused: true,
			speed: 0.01,
		});
		run.send({ kind: "speed", speed: "max" });
		run.send({ kind: "resume" });
		expect(await run.outcome).toMatchObject({ finished: true, virtualUs: plan.untilUs });
	});
});
