/** Test harness for `RunDriver`: a fake wall clock, an in-memory recorder, and a log of the driver's messages. */

import type { Executor } from "../../../src/core/executor.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../../src/core/kernel.ts";
import type { LogBlock } from "../../../src/core/log-sink.ts";
import type { Message, NodeContext } from "../../../src/core/node-api.ts";
import { defaultTask } from "../../../src/main/run/options.ts";
import type { RecordingEnd, RecordingTarget, SessionRecorder } from "../../../src/main/session-store/recording.ts";
import type { FromCluster, RunOutcome, RunTask, ToCluster } from "../../../src/main/simulation/cluster-protocol.ts";
import { RunDriver } from "../../../src/main/simulation/run-driver.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import type { RecordedCommand as StoredCommand } from "../../../src/shared/session/session.ts";
import { registryOf, service, tinyPlan } from "./tiny-plan.ts";

const echo = service("echo", ["say"], (ctx: NodeContext) => ({
	on: { say: (message: Message) => ctx.reply(message, null) },
	inspect: () => ({ well: true }),
}));
const caller = service("caller", ["say", "tick"], (ctx: NodeContext) => ({
	boot: () =>
		void ctx.every(10_000, "tick", function* () {
			const span = ctx.startSpan("say");
			const reply = yield* ctx.call("b", "say", ctx.random.below(100), { timeoutUs: 5_000 });
			span.finish(reply.ok ? "ok" : "error");
			if (!reply.ok) ctx.log("no answer", "warn");
		}),
}));
export const driverRegistry = registryOf(echo, caller);
export const driverPlan = tinyPlan(
	{
		nodes: { a: { services: ["caller"] }, b: { services: ["echo"] } },
		physics: { jitter: { kind: "uniform", maxUs: 300 } },
		untilUs: 2_000_000,
		checks: [{ id: "answered", expression: "errors of say == 0", shows: "Every call is answered." }],
	},
	driverRegistry,
);
export const driverTask: RunTask = defaultTask({
	plan: driverPlan,
	seed: 1,
	executor: { name: "inline", watchdogMs: 5_000, heapMb: 512 },
});

/** Digest of the same run on a bare kernel, without a driver. */
export function referenceDigest(commands: readonly RecordedCommand[] = [], untilUs = driverPlan.untilUs): string {
	const kernel = new Kernel({ plan: driverPlan, seed: 1, executor: new InlineExecutor(driverRegistry), commands });
	kernel.advance({ untilUs });
	return kernel.log.digest();
}

/** In-memory recorder. Fails with "disk-full" from block number `failsAtBlock` on. */
class MemoryRecorder implements SessionRecorder {
	path = "memory";
	readonly branch = 0;
	readonly target: RecordingTarget;
	readonly commands: StoredCommand[] = [];
	readonly blocks = new Map<number, { readonly eventCount: number; readonly complete: boolean }>();
	failure: QuorateError | null = null;
	end: RecordingEnd | undefined;
	closed = false;
	commits = 0;
	/** While set, `committedEvents` does not advance, as with a stalled disk. */
	isStuck = false;
	#committed = 0;
	readonly #failsAtBlock: number;

	constructor(target: RecordingTarget, failsAtBlock: number) {
		this.target = target;
		this.#failsAtBlock = failsAtBlock;
	}

	get committedEvents(): number {
		if (!this.isStuck) this.#committed = [...this.blocks.values()].reduce((sum, { eventCount }) => sum + eventCount, 0);
		return this.#committed;
	}

	onBlock({ block, eventCount, complete }: LogBlock): void {
		if (block >= this.#failsAtBlock) this.failure = new QuorateError("disk-full", "no room");
		else this.blocks.set(block, { eventCount, complete });
	}

	onNote(): void {}

	moveTo(path: string): void {
		if (path === "taken") throw new QuorateError("session-exists", "there is one");
		this.path = path;
	}

	onCommand(command: StoredCommand): void {
		this.commands.push(command);
	}

	commit(): void {
		this.commits++;
	}

	close(end?: RecordingEnd): void {
		this.closed = true;
		this.end = end;
	}
}

interface HarnessOptions {
	readonly task?: Partial<RunTask>;
	/** Called each time the driver sleeps. Tests send requests and check state here. */
	readonly onSleep?: (harness: DriverHarness) => void;
	/** The block at which the recorder fails. */
	readonly recorderFailsAt?: number;
	readonly createExecutor?: (harness: DriverHarness) => Executor;
}

/** Runs a driver on a fake wall clock, which advances by the length of each sleep and by 0.01 ms per reading. */
export class DriverHarness {
	readonly posted: FromCluster[] = [];
	readonly driver: RunDriver;
	recorder: MemoryRecorder | null = null;
	wallMs = 0;
	sleepCount = 0;

	constructor({
		task: taskOverrides,
		onSleep,
		createExecutor,
		recorderFailsAt = Number.POSITIVE_INFINITY,
	}: HarnessOptions) {
		this.driver = new RunDriver({
			task: { ...driverTask, ...taskOverrides },
			executor: createExecutor?.(this) ?? new InlineExecutor(driverRegistry),
			services: driverRegistry,
			openRecorder: (target) => {
				this.recorder = new MemoryRecorder(target, recorderFailsAt);
				return this.recorder;
			},
			post: (message) => void this.posted.push(structuredClone(message)),
			nowMs: () => {
				this.wallMs += 0.01;
				return this.wallMs;
			},
			sleep: async (ms) => {
				this.wallMs += ms;
				this.sleepCount++;
				if (this.sleepCount > 100_000) throw new Error("the driver never ends");
				onSleep?.(this);
			},
		});
	}

	/** The messages of this kind that the driver has posted. */
	of<K extends FromCluster["kind"]>(kind: K): Extract<FromCluster, { readonly kind: K }>[] {
		return this.posted.filter(
			(message): message is Extract<FromCluster, { readonly kind: K }> => message.kind === kind,
		);
	}

	send(request: ToCluster): void {
		this.driver.enqueue(request);
	}
}

export async function runDriver(
	options: HarnessOptions = {},
): Promise<{ readonly harness: DriverHarness; readonly outcome: RunOutcome }> {
	const harness = new DriverHarness(options);
	return { harness, outcome: await harness.driver.run() };
}

interface Step {
	when(harness: DriverHarness): boolean;
	act(harness: DriverHarness): void;
}

/** Runs the steps in order, each at the first sleep at which its condition holds. */
export function script(...steps: readonly Step[]): (harness: DriverHarness) => void {
	let next = 0;
	return (harness) => {
		for (let step = steps[next]; step?.when(harness) === true; step = steps[++next]) step.act(harness);
	};
}

export const send =
	(...requests: readonly ToCluster[]) =>
	(harness: DriverHarness): void => {
		for (const request of requests) harness.send(request);
	};
export const hasPaused =
	(count: number) =>
	(harness: DriverHarness): boolean =>
		harness.of("paused").length === count;
export const isPast =
	(virtualUs: number) =>
	({ driver }: DriverHarness): boolean =>
		driver.nowUs > virtualUs;
