/**
 * Runs the nodes in groups, at most one per core: one on the kernel's thread and the others on worker threads. A window
 * then costs one wake-up per thread instead of one per node. Nodes in a group share a heap; threads-executor.ts
 * isolates them. Heap exhaustion on a worker is detected by timeout, like a hang.
 */
import { Worker } from "node:worker_threads";
import type {
	BootInput,
	Delivery,
	Executor,
	NodeControl,
	NodeInspection,
	WindowResult,
} from "../../../core/executor.ts";
import { type RingRegion, ringFootprintBytes } from "../../../core/ring-buffer.ts";
import { RingReceiver, RingSender } from "../../../core/ring-channel.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { RecordBuffer } from "../../../shared/events/event-record.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { HandlerProgress } from "../handler-progress.ts";
import type { GroupThreadData } from "./group-thread.ts";
import {
	appendRecords,
	encodeBoot,
	encodeControl,
	encodeDeliver,
	encodeInspect,
	encodeNode,
	encodeRun,
	encodeTag,
	messageTags,
	type ReusableResult,
	readInspection,
	readNode,
	readResult,
} from "./node-protocol.ts";

export interface GroupsExecutorOptions {
	/** Executor for the group on the kernel's thread. */
	readonly localExecutor: Executor;
	/** Usually the number of cores. */
	readonly groupsMax: number;
	/** Entry file of a group's thread. */
	readonly thread: URL;
	/** Shared memory for `HandlerProgress`, with one slot per group. */
	readonly progressMemory: SharedArrayBuffer;
	readonly heapMb: number;
	/** Size of each ring, a power of two. Affects only speed. */
	readonly ringBytes?: number | undefined;
	/** A thread that runs no handler and does not respond for this long is considered dead. */
	readonly responseTimeoutMs?: number | undefined;
}

const ringBytesDefault = 1_048_576;
/** A busy computer may need some seconds to start a thread. */
const responseTimeoutMsDefault = 60_000;
const youngHeapMb = 32;
/** Spin iterations before sleeping on a ring; the groups finish a window at about the same time. */
const spinCount = 2_000;
/** Polling interval for ring space while the inbox has a backlog. */
const backlogPollMs = 1;

/** The last window's output of a node on another thread. */
class NodeOutput {
	readonly records = new RecordBuffer();
	readonly result: ReusableResult = {
		nextUs: Number.POSITIVE_INFINITY,
		handlerCount: 0,
		failure: null,
		sequences: { message: 0, timer: 0, span: 0, disk: 0, draw: 0, step: 0 },
		lamport: 0,
	};
}

/** The kernel's handle for one group's thread. */
class RemoteGroup {
	readonly #worker: Worker;
	readonly #inbox: RingSender;
	readonly #outbox: RingReceiver;
	readonly #outputs = new Map<number, NodeOutput>();
	readonly #progress: HandlerProgress;
	readonly #responseTimeoutMs: number;
	/** The node addressed by the last message. */
	#node = -1;
	#hasPendingRequest = false;
	#inspection: NodeInspection | null = null;

	constructor(
		{
			thread,
			heapMb,
			ringBytes = ringBytesDefault,
			responseTimeoutMs = responseTimeoutMsDefault,
		}: GroupsExecutorOptions,
		data: Omit<GroupThreadData, "inbox" | "outbox">,
	) {
		this.#progress = new HandlerProgress(data.progressMemory, data.slot);
		this.#responseTimeoutMs = responseTimeoutMs;
		const createRegion = (): RingRegion => ({
			memory: new SharedArrayBuffer(ringFootprintBytes(ringBytes)),
			offsetBytes: 0,
			dataBytes: ringBytes,
		});
		const rings = { inbox: createRegion(), outbox: createRegion() };
		this.#inbox = new RingSender(rings.inbox);
		this.#outbox = new RingReceiver(rings.outbox);
		this.#worker = new Worker(thread, {
			name: `group-${data.slot}`,
			workerData: { ...data, ...rings } satisfies GroupThreadData,
			resourceLimits: { maxOldGenerationSizeMb: heapMb, maxYoungGenerationSizeMb: youngHeapMb },
		});
		this.#worker.unref();
	}

	outputOf(node: number): NodeOutput {
		const existing = this.#outputs.get(node);
		if (existing !== undefined) return existing;
		const output = new NodeOutput();
		this.#outputs.set(node, output);
		return output;
	}

	/** Addresses the following messages to `node` and returns the inbox. */
	inboxOf(node: number): RingSender {
		if (node !== this.#node) encodeNode(this.#inbox, node);
		this.#node = node;
		return this.#inbox;
	}

	run(node: number, endUs: number, handlersMax: number): void {
		this.outputOf(node).records.clear();
		encodeRun(this.inboxOf(node), endUs, handlersMax);
		this.#hasPendingRequest = true;
	}

	/** Ends the batch of requests and publishes it. */
	start(): void {
		if (!this.#hasPendingRequest) return;
		encodeTag(this.#inbox, messageTags.end);
		this.#inbox.flush();
	}

	/** Blocks until the thread has responded, and reads its output. */
	finish(): void {
		if (!this.#hasPendingRequest) return;
		const outbox = this.#outbox;
		for (let output: NodeOutput | null = null; this.#hasPendingRequest; ) {
			if (!outbox.receive()) {
				this.#inbox.flush();
				if (this.#inbox.hasBacklog) outbox.waitForFrame(spinCount, backlogPollMs);
				else if (!outbox.waitForFrame(spinCount, this.#responseTimeoutMs) && this.#progress.read() === null)
					throw new QuorateError("internal", "A thread of the simulation has ended", {
						advice: "Run with --executor inline.",
					});
				continue;
			}
			const tag = outbox.words[outbox.start];
			if (tag === messageTags.node) output = this.outputOf(readNode(outbox));
			else if (tag === messageTags.records) appendRecords(outbox, (output as NodeOutput).records);
			else if (tag === messageTags.result) readResult(outbox, (output as NodeOutput).result);
			else if (tag === messageTags.inspection) this.#readInspection();
			else this.#hasPendingRequest = false;
		}
	}

	inspect(node: number): NodeInspection | null {
		encodeInspect(this.inboxOf(node));
		this.#hasPendingRequest = true;
		this.start();
		this.finish();
		return this.#inspection;
	}

	terminate(): void {
		void this.#worker.terminate();
	}

	#readInspection(): void {
		const response = readInspection(this.#outbox);
		this.#inspection =
			"thrown" in response
				? { services: { error: { thrown: response.thrown } }, timers: [], timersOmitted: 0 }
				: response;
	}
}

export class GroupsExecutor implements Executor {
	readonly name = "groups";
	readonly #options: GroupsExecutorOptions;
	#groups: readonly RemoteGroup[] = [];
	readonly #runningNodes = new Set<number>();

	constructor(options: GroupsExecutorOptions) {
		this.#options = options;
	}

	open(plan: Plan, seed: number): void {
		const { localExecutor, groupsMax, progressMemory } = this.#options;
		const groupCount = Math.min(groupsMax, plan.nodes.length);
		this.#groups = Array.from(
			{ length: groupCount - 1 },
			(_, index) => new RemoteGroup(this.#options, { plan, seed, progressMemory, slot: index + 1 }),
		);
		localExecutor.open(plan, seed);
	}

	boot(input: BootInput): void {
		this.#runningNodes.add(input.node);
		const group = this.#groupOf(input.node);
		if (group === null) this.#options.localExecutor.boot(input);
		else encodeBoot(group.inboxOf(input.node), input);
	}

	stop(node: number): void {
		this.#runningNodes.delete(node);
		const group = this.#groupOf(node);
		if (group === null) this.#options.localExecutor.stop(node);
		else encodeTag(group.inboxOf(node), messageTags.stop);
	}

	deliver(node: number, delivery: Delivery): void {
		const group = this.#groupOf(node);
		if (group === null) this.#options.localExecutor.deliver(node, delivery);
		else encodeDeliver(group.inboxOf(node), delivery);
	}

	control(node: number, control: NodeControl): void {
		const group = this.#groupOf(node);
		if (group === null) this.#options.localExecutor.control(node, control);
		else encodeControl(group.inboxOf(node), control);
	}

	runWindow(nodes: readonly number[], endUs: number, handlersMax: number): void {
		const localNodes: number[] = [];
		for (const node of nodes) {
			const group = this.#groupOf(node);
			if (group === null) localNodes.push(node);
			else group.run(node, endUs, handlersMax);
		}
		for (const group of this.#groups) group.start();
		if (localNodes.length > 0) this.#options.localExecutor.runWindow(localNodes, endUs, handlersMax);
		for (const group of this.#groups) group.finish();
	}

	records(node: number): RecordBuffer {
		return this.#groupOf(node)?.outputOf(node).records ?? this.#options.localExecutor.records(node);
	}

	result(node: number): WindowResult {
		return this.#groupOf(node)?.outputOf(node).result ?? this.#options.localExecutor.result(node);
	}

	inspect(node: number): NodeInspection | null {
		if (!this.#runningNodes.has(node)) return null;
		const group = this.#groupOf(node);
		return group === null ? this.#options.localExecutor.inspect(node) : group.inspect(node);
	}

	close(): void {
		this.#options.localExecutor.close();
		for (const group of this.#groups) group.terminate();
	}

	/** Null for the local group. Assigned round-robin, because adjacent nodes in a plan often have similar load. */
	#groupOf(node: number): RemoteGroup | null {
		const groupCount = this.#groups.length + 1;
		return this.#groups[(node % groupCount) - 1] ?? null;
	}
}
