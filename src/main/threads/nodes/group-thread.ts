/**
 * Entry of a thread that runs a group of nodes: executes the kernel's messages in order and returns records and
 * results. Its nodes share a heap, and hangs are handled as for inline nodes (main/simulation/inline-watchdog.ts).
 */
import { workerData } from "node:worker_threads";
import type { Executor } from "../../../core/executor.ts";
import type { RingRegion } from "../../../core/ring-buffer.ts";
import { RingReceiver, RingSender } from "../../../core/ring-channel.ts";
import { registry } from "../../../os/registry.ts";
import { ByteArena } from "../../../shared/encoding/byte-range.ts";
import { assert } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { HandlerProgress } from "../handler-progress.ts";
import { installSandbox } from "../install-sandbox.ts";
import { WatchedExecutor } from "../watched-executor.ts";
import {
	encodeInspection,
	encodeNode,
	encodeRecords,
	encodeResult,
	encodeTag,
	type InspectionResponse,
	messageTags,
	readBoot,
	readControl,
	readDeliver,
	readNode,
	readRun,
} from "./node-protocol.ts";

export interface GroupThreadData {
	readonly plan: Plan;
	readonly seed: number;
	readonly inbox: RingRegion;
	readonly outbox: RingRegion;
	/** Shared memory for `HandlerProgress`. */
	readonly progressMemory: SharedArrayBuffer;
	readonly slot: number;
}

/** Spin iterations before sleeping on a ring; the next window usually follows soon. */
const spinCount = 2_000;

class GroupLoop {
	readonly #inbox: RingReceiver;
	readonly #outbox: RingSender;
	readonly #executor: Executor;
	readonly #bodies = new ByteArena();

	constructor({ plan, seed, inbox, outbox, progressMemory, slot }: GroupThreadData) {
		this.#inbox = new RingReceiver(inbox);
		this.#outbox = new RingSender(outbox);
		this.#executor = new WatchedExecutor(registry, new HandlerProgress(progressMemory, slot));
		this.#executor.open(plan, seed);
	}

	/** Never returns; the kernel's thread terminates this one. */
	run(): void {
		for (let node = -1; ; ) {
			while (!this.#inbox.receive()) this.#inbox.waitForFrame(spinCount, Number.POSITIVE_INFINITY);
			if (this.#inbox.words[this.#inbox.start] === messageTags.node) node = readNode(this.#inbox);
			else this.#handleMessage(node);
		}
	}

	#handleMessage(node: number): void {
		const inbox = this.#inbox;
		switch (inbox.words[inbox.start]) {
			case messageTags.deliver:
				this.#executor.deliver(node, readDeliver(inbox, this.#bodies));
				return;
			case messageTags.control:
				this.#executor.control(node, readControl(inbox));
				return;
			case messageTags.boot:
				this.#executor.boot(readBoot(inbox));
				return;
			case messageTags.stop:
				this.#executor.stop(node);
				return;
			case messageTags.run:
				this.#runNode(node);
				return;
			case messageTags.inspect:
				encodeInspection(this.#outbox, this.#inspect(node));
				return;
			case messageTags.end:
				encodeTag(this.#outbox, messageTags.end);
				this.#flush();
				return;
			default:
				assert(false, "unknown message from the kernel");
		}
	}

	#runNode(node: number): void {
		const { endUs, handlersMax } = readRun(this.#inbox);
		this.#executor.runWindow([node], endUs, handlersMax);
		encodeNode(this.#outbox, node);
		encodeRecords(this.#outbox, 0, this.#executor.records(node));
		encodeResult(this.#outbox, this.#executor.result(node));
	}

	#inspect(node: number): InspectionResponse {
		try {
			return this.#executor.inspect(node) ?? { thrown: "it is not running" };
		} catch (error) {
			return { thrown: String(error) };
		}
	}

	/** Publishes the outbox, blocking until its backlog is empty. */
	#flush(): void {
		this.#outbox.flush();
		while (this.#outbox.hasBacklog) {
			this.#outbox.waitForRoom(spinCount, Number.POSITIVE_INFINITY);
			this.#outbox.flush();
		}
	}
}

installSandbox();
new GroupLoop(workerData as GroupThreadData).run();
