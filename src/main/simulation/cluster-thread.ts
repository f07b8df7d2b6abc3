/**
 * Entry of the cluster thread, which executes one run or verification. Hosts the kernel and its executor, and reports
 * to the main thread by messages.
 */
import { type MessagePort, parentPort } from "node:worker_threads";
import type { Executor } from "../../core/executor.ts";
import { Verifier } from "../../core/verify.ts";
import { registry } from "../../os/registry.ts";
import { assert, serialiseError } from "../../shared/errors.ts";
import { sha256 } from "../files/hash.ts";
import { toQuorateError } from "../files/unknown-error.ts";
import { RecorderClient, standbyRecorderThread, warmUpRecorder } from "../session-store/recorder-client.ts";
import { HandlerProgress } from "../threads/handler-progress.ts";
import { installSandbox } from "../threads/install-sandbox.ts";
import type { SupervisorCommand } from "../threads/nodes/supervisor.ts";
import { startSupervisor } from "../threads/nodes/thread-pool.ts";
import { ThreadsExecutor } from "../threads/nodes/threads-executor.ts";
import { StandbyWorker } from "../threads/standby-worker.ts";
import { nodeThreadFiles } from "../threads/thread-entry.ts";
import { WatchedExecutor } from "../threads/watched-executor.ts";
import type { ClusterJob, ExecutorOptions, FromCluster, RunTask, ToCluster } from "./cluster-protocol.ts";
import { FallbackExecutor } from "./fallback-executor.ts";
import { RunDriver } from "./run-driver.ts";

/** Asks a thread that has no job yet to start the threads that a run needs. */
export interface StandbyRequest {
	readonly nodeThreadCount: number;
}

/** The first message to the thread, apart from `StandbyRequest`s. */
export interface ClusterThreadData {
	readonly job: ClusterJob;
	/** Shared memory for `HandlerProgress`, which the main thread's watchdog reads. */
	readonly progressMemory: SharedArrayBuffer;
}

const standbySupervisor = new StandbyWorker(() => startSupervisor(nodeThreadFiles()));

function makeExecutor({ fallback, ...options }: ExecutorOptions, progressMemory: SharedArrayBuffer): Executor {
	if (fallback !== undefined)
		return new FallbackExecutor(makeExecutor(options, progressMemory), () => makeExecutor(fallback, progressMemory));
	const { name, ringBytes, watchdogMs, heapMb } = options;
	if (name === "inline") return new WatchedExecutor(registry, new HandlerProgress(progressMemory));
	const rings = ringBytes === undefined ? {} : { inboxBytes: ringBytes, outboxBytes: ringBytes };
	return new ThreadsExecutor({
		files: nodeThreadFiles(),
		standby: standbySupervisor,
		handlerMsMax: watchdogMs,
		heapMbMax: heapMb,
		...rings,
	});
}

/** A sleep that an incoming message can interrupt. */
class InterruptibleSleep {
	#wake: (() => void) | null = null;

	wake(): void {
		this.#wake?.();
	}

	sleep(ms: number): Promise<void> {
		return new Promise((resolve) => {
			if (ms < 1) {
				setImmediate(resolve);
				return;
			}
			const timer = setTimeout(() => this.wake(), ms);
			this.#wake = () => {
				this.#wake = null;
				clearTimeout(timer);
				resolve();
			};
		});
	}
}

interface ThreadContext {
	readonly port: MessagePort;
	readonly progressMemory: SharedArrayBuffer;
	post(message: FromCluster): void;
}

function reportFailure(error: unknown, driver: RunDriver | undefined, post: (message: FromCluster) => void): void {
	driver?.abandon();
	post({
		kind: "failed",
		error: serialiseError(toQuorateError(error), "thread"),
		virtualUs: driver?.nowUs ?? 0,
		events: driver?.events ?? 0,
	});
}

async function run(task: RunTask, { port, progressMemory, post }: ThreadContext): Promise<void> {
	const sleeper = new InterruptibleSleep();
	// Without a standby, the supervisor loads while the recorder opens the file.
	if (task.executor.name === "threads") standbySupervisor.prepare();
	if (task.recording?.kind === "from-fork") warmUpRecorder(task.recording.path);
	const executor = makeExecutor(task.executor, progressMemory);
	let driver: RunDriver | undefined;
	try {
		const activeDriver = new RunDriver({
			task,
			executor,
			services: registry,
			openRecorder: (target) => new RecorderClient(target),
			post,
			nowMs: () => performance.now(),
			sleep: (ms) => sleeper.sleep(ms),
		});
		driver = activeDriver;
		port.on("message", (request: ToCluster) => {
			activeDriver.enqueue(request);
			sleeper.wake();
		});
		post({ kind: "ended", outcome: await activeDriver.run() });
	} catch (error) {
		reportFailure(error, driver, post);
		executor.close();
	}
}

/** Windows per slice of a verification; progress is reported only between slices. */
const verifySliceWindows = 256;
const progressIntervalMs = 100;

function verify(
	{ recorded, executor: options }: ClusterJob & { readonly kind: "verify" },
	{ progressMemory, post }: ThreadContext,
): void {
	const executor = makeExecutor(options, progressMemory);
	try {
		const verifier = new Verifier(recorded, executor, registry, sha256);
		let lastReportMs = 0;
		for (;;) {
			const verification = verifier.advance(verifySliceWindows);
			if (verification !== null) {
				post({ kind: "verified", verification });
				return;
			}
			const nowMs = performance.now();
			if (nowMs - lastReportMs < progressIntervalMs) continue;
			lastReportMs = nowMs;
			post({ kind: "verifyProgress", events: verifier.replayedEventCount });
		}
	} catch (error) {
		reportFailure(error, undefined, post);
	} finally {
		executor.close();
	}
}

function standBy({ nodeThreadCount }: StandbyRequest): void {
	standbyRecorderThread.prepare();
	if (nodeThreadCount === 0) return;
	standbySupervisor.prepare();
	standbySupervisor.send({ order: "prepare", count: nodeThreadCount } satisfies SupervisorCommand);
}

async function execute({ job, progressMemory }: ClusterThreadData, port: MessagePort): Promise<void> {
	const context: ThreadContext = { port, progressMemory, post: (message) => port.postMessage(message) };
	if (job.kind === "run") await run(job.task, context);
	else verify(job, context);
	port.close();
}

installSandbox();
function main(): void {
	const port = parentPort;
	assert(port !== null, "the cluster runs on a thread of its own");
	const onMessage = (message: StandbyRequest | ClusterThreadData): void => {
		if (!("job" in message)) {
			standBy(message);
			return;
		}
		port.off("message", onMessage);
		void execute(message, port);
	};
	port.on("message", onMessage);
}

main();
