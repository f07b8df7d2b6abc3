import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { registry } from "../../os/registry.ts";
import { openSession } from "../session-store/reader.ts";
import type { FromCluster, RunOutcome, RunTask } from "../simulation/cluster-protocol.ts";
import { LabRun } from "./lab-run.ts";
import { defaultTask, newSession, type PreparedLab, prepareLab } from "./options.ts";

/** Starts a run on a real thread, collects its messages and lets tests wait for them. */
class RunObserver {
	readonly messages: FromCluster[] = [];
	readonly watchdogCommands: string[] = [];
	readonly run: LabRun;
	#waiters: {
		readonly matches: (message: FromCluster) => boolean;
		readonly resolve: (message: FromCluster) => void;
	}[] = [];

	/** @param onHalt called during a watchdog restart, between the old thread's exit and the new one's start */
	constructor(task: RunTask, onHalt: (run: LabRun) => void = () => {}) {
		this.run = new LabRun(task, {
			onWatchdogHalt: (line) => {
				this.watchdogCommands.push(line);
				onHalt(this.run);
			},
			onMessage: (message) => {
				this.messages.push(message);
				const matched = this.#waiters.filter(({ matches }) => matches(message));
				this.#waiters = this.#waiters.filter((waiter) => !matched.includes(waiter));
				for (const { resolve } of matched) resolve(message);
			},
		});
	}

	/** The next message of a kind. */
	next<K extends FromCluster["kind"]>(kind: K): Promise<Extract<FromCluster, { readonly kind: K }>> {
		return new Promise((resolve) => {
			this.#waiters.push({
				matches: (message) => message.kind === kind,
				resolve: (message) => resolve(message as Extract<FromCluster, { readonly kind: K }>),
			});
		});
	}
}

const inlineExecutor = { name: "inline", watchdogMs: 500, heapMb: 256 } as const;

function referenceDigest({ plan }: PreparedLab, commands: RunOutcome["commands"], untilUs = plan.untilUs): string {
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry), commands });
	kernel.advance({ untilUs });
	return kernel.log.digest();
}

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

	test("stops promptly even while waiting to keep its pace", async () => {
		const observer = new RunObserver(task({ speed: 0.01 }));
		observer.run.send({ kind: "stop" });
		const outcome = await observer.run.outcome;
		expect(outcome.finished).toBe(false);
		expect(outcome.virtualUs).toBeLessThan(1_000_000);
	});

	test("a fork replays its parent's commands and then diverges", async () => {
		const parent = new RunObserver(task({ commands: [{ atUs: 1_000_000, line: "pause server-1", origin: "user" }] }));
		const outcome = await parent.run.outcome;
		const fork = new RunObserver(parent.run.forkTask(4_000_000, [{ atUs: 5_000_000, line: "resume server-1" }]));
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
