/**
 * The main thread's handle on a run: starts the cluster thread, relays requests and messages, and acts as watchdog for
 * nodes that share that thread. Never blocks.
 * A handler that hangs or exhausts the heap takes the whole thread down. The watchdog then terminates the thread,
 * records a `halt` command, and starts a new thread that replays the run and halts the node at that handler. This is
 * correct because a run is a function of lab, seed and commands.
 */

import type { RecordedCommand } from "../../core/kernel.ts";
import { formatCommand } from "../../shared/command/command-grammar.ts";
import { deserialiseError, QuorateError } from "../../shared/errors.ts";
import { type Attachments, withAttachments } from "../../shared/plan/attachments.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { ClusterClient, type ClusterDeath } from "../simulation/cluster-client.ts";
import type {
	EventLine,
	ExecutorOptions,
	FromCluster,
	RunOutcome,
	RunStatus,
	RunTask,
	ToCluster,
} from "../simulation/cluster-protocol.ts";
import { type HandlerFailure, watchInlineHandlers } from "../simulation/inline-watchdog.ts";
import type { RunningHandler } from "../threads/handler-progress.ts";

/** More restarts than this indicate a problem common to all nodes. */
const restartsMax = 16;

export interface RunListener {
	onStatus?(status: RunStatus): void;
	onLines?(lines: readonly EventLine[], omitted: number): void;
	/** The watchdog halted a node and restarts the run. `line` is the `halt` command. */
	onWatchdogHalt?(line: string): void;
	/** The run has switched to its fallback executor. */
	onExecutorChanged?(): void;
	onMessage?(message: FromCluster): void;
}

export class LabRun {
	/** Rejects with a QuorateError if the run fails. */
	readonly outcome: Promise<RunOutcome>;
	#task: RunTask;
	readonly #listener: RunListener;
	readonly #commands: RecordedCommand[];
	/** Unanswered requests, resent after a watchdog restart. */
	readonly #pendingRequests = new Map<number, ToCluster>();
	#settle: { resolve(outcome: RunOutcome): void; reject(error: Error): void } = { resolve: () => {}, reject: () => {} };
	#client: ClusterClient;
	#executor: ExecutorOptions;
	#stopWatchdog: (() => void) | null = null;
	#reachedUs = 0;
	/**
	 * Latest control request of each kind (speed, CPU share, breakpoint, play/pause), resent after a watchdog restart.
	 */
	readonly #controlRequests = new Map<string, ToCluster>();
	#nextLineIndex: number;
	#recordingTarget: { readonly path: string; readonly branch: number } | null = null;
	#restartCount = 0;
	#isStopRequested = false;
	#areInitialCommandsAccepted = false;
	#hasSettled = false;
	#lastRequestId = 0;

	constructor(task: RunTask, listener: RunListener = {}) {
		this.#task = task;
		this.#executor = task.executor;
		this.#listener = listener;
		this.#commands = [...task.commands];
		this.#nextLineIndex = task.linesFromIndex;
		this.outcome = new Promise((resolve, reject) => {
			this.#settle = { resolve, reject };
		});
		this.outcome.then(this.#markSettled, this.#markSettled);
		this.#client = this.#start(task);
	}

	/** The task's executor, or its fallback once the run has switched. */
	get executor(): ExecutorOptions {
		return this.#executor;
	}

	/** Null until the recording has begun. */
	get recordingTarget(): { readonly path: string; readonly branch: number } | null {
		return this.#recordingTarget;
	}

	/** Sends a request that has no reply. */
	send(request: Exclude<ToCluster, { readonly id: number }>): void {
		if (request.kind === "stop") this.#isStopRequested = true;
		this.#rememberControl(request);
		this.#client.send(request);
	}

	#rememberControl(request: ToCluster): void {
		const { kind } = request;
		if (kind === "speed" || kind === "share" || kind === "pauseWhen") this.#controlRequests.set(kind, request);
		if (kind === "pause" || kind === "resume" || kind === "runUntil") this.#controlRequests.set("move", request);
		if (kind === "step") this.#controlRequests.set("move", { ...request, kind: "pause" });
	}

	/** The task's plan, with the attachments that were added since. */
	get plan(): Plan {
		return this.#task.plan;
	}

	/** Lets later commands name these attachments. @throws as `withAttachments` */
	attach(attachments: Attachments): void {
		const plan = withAttachments(this.plan, attachments);
		if (plan === this.plan) return;
		this.#task = { ...this.#task, plan };
		this.#client.send({ kind: "attach", attachments });
	}

	/** Sends a user command. `onMessage` reports its acceptance and its result. @returns the request id */
	command(line: string, atUs = 0): number {
		const id = ++this.#lastRequestId;
		const request: ToCluster = { kind: "command", id, line, atUs };
		this.#pendingRequests.set(id, request);
		this.#client.send(request);
		return id;
	}

	/** @returns the request id */
	inspect(node: number): number {
		const id = ++this.#lastRequestId;
		this.#client.send({ kind: "inspect", id, node });
		return id;
	}

	/**
	 * Requests the latest published facts.
	 * @param nameIndices indices into the plan's names
	 * @returns the request id
	 */
	requestFacts(nameIndices: readonly number[], withTraffic: boolean): number {
		const id = ++this.#lastRequestId;
		this.#client.send({ kind: "facts", id, names: nameIndices, withTraffic });
		return id;
	}

	/** Renames the session file. @returns the request id */
	moveFile(path: string): number {
		const id = ++this.#lastRequestId;
		this.#client.send({ kind: "moveFile", id, path });
		return id;
	}

	/** Requests a reply once all events so far are in the session file. @returns the request id */
	requestFlush(): number {
		const id = ++this.#lastRequestId;
		const request: ToCluster = { kind: "flush", id };
		this.#pendingRequests.set(id, request);
		this.#client.send(request);
		return id;
	}

	#start(task: RunTask): ClusterClient {
		const client = new ClusterClient(
			{ kind: "run", task },
			{
				onMessage: (message) => this.#handleMessage(message),
				onDeath: (death) => this.#handleThreadDeath(death),
			},
		);
		this.#startWatchdog(client);
		return client;
	}

	#handleMessage(message: FromCluster): void {
		this.#listener.onMessage?.(message);
		switch (message.kind) {
			case "status":
				this.#reachedUs = Math.max(this.#reachedUs, message.status.virtualUs);
				this.#listener.onStatus?.(message.status);
				return;
			case "lines":
				this.#nextLineIndex = Math.max(this.#nextLineIndex, (message.lines.at(-1)?.index ?? -1) + 1);
				this.#listener.onLines?.(message.lines, message.omitted);
				return;
			case "commandAccepted":
				this.#pendingRequests.delete(message.id);
				this.#commands.push(message.command);
				return;
			case "commandRefused":
			case "flushed":
				this.#pendingRequests.delete(message.id);
				return;
			case "initialCommandsAccepted":
				this.#areInitialCommandsAccepted = true;
				this.#commands.push(...message.commands);
				return;
			case "recording":
				this.#recordingTarget = message;
				return;
			case "fileMoved":
				if (message.error === null && this.#recordingTarget !== null)
					this.#recordingTarget = { ...this.#recordingTarget, path: message.path };
				return;
			case "executorChanged":
				this.#executor = message.executor;
				this.#startWatchdog(this.#client);
				this.#listener.onExecutorChanged?.();
				return;
			case "ended":
				this.#cancelWatchdog();
				this.#settle.resolve(message.outcome);
				return;
			case "failed":
				this.#cancelWatchdog();
				this.#settle.reject(withRunPosition(deserialiseError(message.error), message));
				return;
			case "commandDone":
			case "download":
			case "shellLine":
			case "paused":
			case "inspected":
			case "facts":
			case "replayProgress":
			case "verifyProgress":
			case "verified":
				return; // handled by the listener
		}
	}

	#markSettled = (): void => {
		this.#hasSettled = true;
	};

	// --- watchdog for nodes that share the cluster thread

	#startWatchdog(client: ClusterClient): void {
		if (this.#executor.name !== "inline") return;
		this.#stopWatchdog = watchInlineHandlers(
			client,
			this.#executor,
			(handler, failure) => void this.#restartWithHalt(handler, failure),
		);
	}

	#cancelWatchdog(): void {
		this.#stopWatchdog?.();
		this.#stopWatchdog = null;
	}

	#handleThreadDeath(death: ClusterDeath): void {
		this.#cancelWatchdog();
		const handler = this.#client.progress.read();
		if (death.reason === "outOfMemory" && handler !== null) {
			void this.#restartWithHalt(handler, "outOfMemory");
			return;
		}
		this.#settle.reject(
			death.reason === "outOfMemory"
				? new QuorateError("internal", "The simulation ran out of memory", {
						advice: "Use more memory with --heap-mb, or run with --executor threads.",
					})
				: new QuorateError("internal", `The simulation thread failed: ${death.error.message}`),
		);
	}

	/** Terminates the thread and replays the run on a new one, with the node halted at the offending handler. */
	async #restartWithHalt(handler: RunningHandler, reason: HandlerFailure): Promise<void> {
		this.#cancelWatchdog();
		await this.#client.terminate();
		if (this.#hasSettled) return; // the run finished meanwhile
		if (++this.#restartCount > restartsMax) {
			this.#settle.reject(
				new QuorateError("internal", `${restartsMax} nodes were stopped one after another (${reason})`, {
					advice: "Run with --executor threads, so that every node has its own thread and memory.",
				}),
			);
			return;
		}
		const { node, incarnation, step, atUs } = handler;
		const line = formatCommand({ kind: "halt", node, incarnation, step, reason }, this.#task.plan);
		this.#commands.push({ atUs, line, origin: "watchdog" });
		this.#listener.onWatchdogHalt?.(line);
		this.#client = this.#start({
			...this.#task,
			executor: this.#executor,
			commands: this.#commands,
			initialCommands: this.#areInitialCommandsAccepted ? [] : this.#task.initialCommands,
			fork: this.#recordingTarget === null ? this.#task.fork : null,
			catchUpUs: Math.max(this.#task.catchUpUs, this.#reachedUs, atUs),
			linesFromIndex: this.#nextLineIndex,
			recording: this.#continuedRecording(),
		});
		for (const request of [...this.#controlRequests.values(), ...this.#pendingRequests.values()])
			this.#client.send(request);
		if (this.#isStopRequested) this.#client.send({ kind: "stop" });
	}

	/** The file already has the start of the run, which the new thread verifies and then appends to. */
	#continuedRecording(): RunTask["recording"] {
		if (this.#recordingTarget === null) return this.#task.recording;
		return { kind: "at-once", target: { kind: "continue", ...this.#recordingTarget } };
	}
}

function withRunPosition(
	error: QuorateError,
	{ virtualUs, events }: { readonly virtualUs: number; readonly events: number },
): QuorateError {
	const annotated = new QuorateError(error.code, error.message, error);
	annotated.stack = `${error.stack}\n    at ${virtualUs} us of the run, after ${events} events`;
	return annotated;
}
