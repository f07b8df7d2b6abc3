/**
 * The kernel-side proxy of a threaded node: holds its thread, the output of its last window, and the state needed to
 * construct a failure if the thread stops responding.
 */
import type { BootInput, NodeFailure, NodeInspection } from "../../../core/executor.ts";
import { assert } from "../../../shared/errors.ts";
import { RecordBuffer, recordLamportWord, recordLengthWord } from "../../../shared/events/event-record.ts";
import type { ThreadUsage } from "../../../shared/thread-usage.ts";
import {
	appendRecords,
	messageTags,
	type ReusableResult,
	readInspection,
	readRecordsStep,
	readResult,
} from "./node-protocol.ts";
import { RingGauge } from "./ring-gauge.ts";
import { reportedStep, sealed } from "./thread-memory.ts";
import type { NodeThread } from "./thread-pool.ts";

type ThreadFailureReason = Exclude<NodeFailure["reason"], "exception">;

export class NodeProxy {
	readonly node: number;
	/** Records of the last window. */
	readonly records = new RecordBuffer();
	/** Result of the last window; the object is reused. */
	readonly result: ReusableResult = {
		nextUs: Number.POSITIVE_INFINITY,
		handlerCount: 0,
		failure: null,
		sequences: { message: 0, timer: 0, span: 0, disk: 0, draw: 0, step: 0 },
		lamport: 0,
	};
	/** True once the current request has been answered or abandoned. */
	isAnswered = true;
	/** Why the thread was abandoned; null while it is usable. */
	failureReason: ThreadFailureReason | null = null;
	#thread: NodeThread | null = null;
	/** Time of the earliest input staged since the last window. */
	#stagedUs = Number.POSITIVE_INFINITY;
	/** Time of the last resume; a failure cannot be earlier. */
	#resumedAtUs = 0;
	/** Step of the latest records received in this window, and the buffer length before them, for rollback. */
	#lastStep = -1;
	#lengthBeforeLast = 0;
	#isInspecting = false;
	#inspection: NodeInspection | null = null;
	#inboxGauge = new RingGauge(0);
	#outboxGauge = new RingGauge(0);

	constructor(node: number) {
		this.node = node;
	}

	get hasThread(): boolean {
		return this.#thread !== null;
	}

	get thread(): NodeThread {
		assert(this.#thread !== null, `node ${this.node} is running`);
		return this.#thread;
	}

	attach(thread: NodeThread, boot: BootInput): NodeThread {
		assert(this.#thread === null, "a node is stopped before it boots again");
		this.#thread = thread;
		this.#inboxGauge = new RingGauge(thread.memory.inbox.dataBytes);
		this.#outboxGauge = new RingGauge(thread.memory.outbox.dataBytes);
		this.failureReason = null;
		this.records.clear();
		this.result.nextUs = boot.atUs;
		this.result.handlerCount = 0;
		this.result.failure = null;
		this.result.sequences = { ...boot.sequences };
		this.result.lamport = boot.lamport;
		this.#stagedUs = boot.atUs;
		this.#resumedAtUs = 0;
		return thread;
	}

	/** Returns the thread for the caller to shut down; null if there is none or it was already abandoned. */
	detach(): NodeThread | null {
		const thread = this.failureReason === null ? this.#thread : null;
		this.#thread = null;
		this.failureReason = null;
		return thread;
	}

	/** Notes the time of a staged input. */
	noteInput(atUs: number): void {
		if (atUs < this.#stagedUs) this.#stagedUs = atUs;
	}

	/** Notes a resume. Inputs that arrived during the pause are due from `atUs`. */
	resume(atUs: number): void {
		this.#resumedAtUs = atUs;
		this.noteInput(atUs);
	}

	startWindow(): void {
		this.records.clear();
		this.result.failure = null;
		this.#lastStep = -1;
	}

	endWindow(): void {
		this.#stagedUs = Number.POSITIVE_INFINITY;
	}

	/**
	 * Flushes the inbox backlog and reads the outbox.
	 * @returns whether the response has arrived and the node has marked the request as complete
	 */
	exchange(): boolean {
		const { inbox, outbox, memory } = this.thread;
		if (inbox.hasBacklog) inbox.flush();
		// The inspector would otherwise see its own traffic as the peak.
		if (!this.#isInspecting) this.#outboxGauge.sample(outbox.unreadBytes);
		while (!this.isAnswered && outbox.receive()) this.#handleMessage();
		return this.isAnswered && memory.pendingRequests === 0;
	}

	/** Call before the inbox is flushed, when it is at its fullest. */
	sampleInbox(): void {
		this.#inboxGauge.sample(this.thread.inbox.unflushedBytes);
	}

	/** As of the start of the last inspection. */
	get threadUsage(): ThreadUsage | null {
		if (this.#thread === null || this.failureReason !== null) return null;
		const rings = { inbox: this.#inboxGauge.usage, outbox: this.#outboxGauge.usage };
		return { ...this.#thread.memory.readSample(), rings };
	}

	startInspection(): void {
		this.sampleInbox();
		this.#outboxGauge.sample(this.thread.outbox.unreadBytes);
		this.#isInspecting = true;
	}

	takeInspection(): NodeInspection | null {
		const inspection = this.#inspection;
		this.#inspection = null;
		this.#isInspecting = false;
		return inspection;
	}

	/**
	 * Abandons the thread and fails the node at its current handler. Records of earlier handlers remain.
	 * @returns false if the thread made progress in the meantime
	 */
	abandon(reason: ThreadFailureReason): boolean {
		const { memory } = this.thread;
		const progress = memory.progress;
		if (!memory.moveProgress(progress, sealed)) return false;
		this.exchange();
		this.failureReason = reason;
		const step = progress > 0 ? progress : reportedStep(progress);
		if (step > 0) this.#failInHandler(reason, step);
		else if (!this.isAnswered && !this.#isInspecting) this.failBeforeHandlers(reason);
		this.isAnswered = true;
		return true;
	}

	/** Fails a node that died between handlers, at the next step. */
	failBeforeHandlers(reason: ThreadFailureReason): void {
		const { result } = this;
		const step = result.sequences.step + 1;
		result.sequences = { ...result.sequences, step };
		result.handlerCount = 1;
		result.failure = {
			reason,
			atUs: Math.max(this.#resumedAtUs, Math.min(this.#stagedUs, result.nextUs)),
			step,
			detail: "",
		};
		result.nextUs = Number.POSITIVE_INFINITY;
	}

	#failInHandler(reason: ThreadFailureReason, step: number): void {
		const { result, records } = this;
		const { atUs, sequences } = this.thread.memory.readCheckpoint(step);
		// Discard any records of the failed handler.
		if (this.#lastStep >= step) records.length = this.#lengthBeforeLast;
		result.handlerCount = step - result.sequences.step;
		result.sequences = sequences;
		result.lamport = lastLamport(records, result.lamport);
		result.failure = { reason, atUs, step, detail: "" };
		result.nextUs = Number.POSITIVE_INFINITY;
	}

	#handleMessage(): void {
		const { outbox } = this.thread;
		switch (outbox.words[outbox.start]) {
			case messageTags.records:
				this.#lastStep = readRecordsStep(outbox);
				this.#lengthBeforeLast = this.records.length;
				appendRecords(outbox, this.records);
				return;
			case messageTags.result:
				readResult(outbox, this.result);
				this.isAnswered = true;
				return;
			case messageTags.inspection: {
				const response = readInspection(outbox);
				this.#inspection =
					"thrown" in response
						? { services: { error: { thrown: response.thrown } }, timers: [], timersOmitted: 0 }
						: response;
				this.isAnswered = true;
				return;
			}
			default:
				assert(false, "unknown message from a node");
		}
	}
}

/** The Lamport timestamp of the last record, or `fallback` if there is none. */
function lastLamport({ words, length }: RecordBuffer, fallback: number): number {
	let lamport = fallback;
	for (let start = 0; start < length; start += words[start + recordLengthWord] as number)
		lamport = words[start + recordLamportWord] as number;
	return lamport;
}
