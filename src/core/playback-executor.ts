/**
 * Verifies a run in which some services have changed since recording: their nodes are played back from the recorded
 * events, and all other nodes are re-executed. The kernel simulates network, faults and disks as usual, so the log is
 * byte-identical if the re-executed nodes still behave the same.
 *
 * Deliveries to a played-back node are logged as actually sent, not as recorded, so a mismatch changes the digest.
 */
import { decode } from "../shared/codec.ts";
import {
	bodyOf,
	kindId,
	offsetOf,
	offsetsOf,
	RecordBuffer,
	readUs,
	recordAtWord,
	recordKindWord,
	recordLamportWord,
	recordLengthWord,
	recordNodeWord,
	writeUs,
} from "../shared/events/event-record.ts";
import { crashReasons, eventKindById, eventSchema } from "../shared/events/event-schema.ts";
import type { Plan } from "../shared/plan/plan.ts";
import type {
	BootInput,
	Delivery,
	Executor,
	NodeControl,
	NodeFailure,
	NodeInspection,
	WindowResult,
} from "./executor.ts";

export interface PlaybackRecording {
	/** Node indices, ascending. */
	readonly nodes: readonly number[];
	/** The records selected by `isNeededForPlayback`, in log order, in chunks of whole records. */
	readonly records: readonly Int32Array[];
}

const sentId = kindId("messageSent");
const deliveredId = kindId("messageDelivered");
const crashedId = kindId("nodeCrashed");
const crashReasonOffset = offsetOf("nodeCrashed", "reason");
const commandCrashReason = crashReasons.indexOf("command");
const deliveredOffsets = offsetsOf("messageDelivered");

/** By kind id: whether nodes, not the kernel, write this kind. */
const isWrittenByNode = eventKindById.map(
	(kind, id) => (kind !== undefined && eventSchema[kind].class === "node") || id === sentId || id === deliveredId,
);

/** Whether playback needs this record: an event written by the node, or a crash that its services caused. */
export function isNeededForPlayback(words: Int32Array, start: number): boolean {
	const kind = words[start + recordKindWord] as number;
	return (
		isWrittenByNode[kind] === true || (kind === crashedId && words[start + crashReasonOffset] !== commandCrashReason)
	);
}

class PlaybackNode {
	readonly out = new RecordBuffer();
	readonly result: WindowResult;
	/** Unhandled messages from other nodes, in arrival order. */
	readonly inbox: Delivery[] = [];
	readonly #boot: BootInput;

	constructor(boot: BootInput) {
		this.#boot = boot;
		this.result = {
			nextUs: boot.atUs,
			handlerCount: 0,
			failure: null,
			sequences: boot.sequences,
			lamport: boot.lamport,
		};
	}

	play(words: Int32Array, start: number): void {
		const kind = words[start + recordKindWord];
		if (kind === crashedId) this.result.failure = this.#readFailure(words, start);
		else if (kind === deliveredId && words[start + deliveredOffsets.from] !== this.#boot.node)
			this.#receive(words, start);
		else this.#append(words, start);
		this.result.lamport = words[start + recordLamportWord] as number;
	}

	#append(words: Int32Array, start: number): number {
		const outStart = this.out.length;
		this.out.append(words, start, words[start + recordLengthWord] as number);
		return outStart;
	}

	/** Logs a recorded delivery with the fields of the message that actually arrived; omits it if none did. */
	#receive(words: Int32Array, start: number): void {
		const delivery = this.inbox[0];
		if (delivery === undefined || delivery.atUs > readUs(words, start + recordAtWord)) return;
		this.inbox.shift();
		const outStart = this.#append(words, start);
		const out = this.out.words;
		for (const field of ["from", "sequence", "copy", "name", "inReplyTo"] as const)
			out[outStart + deliveredOffsets[field]] = delivery[field];
		writeUs(out, outStart + deliveredOffsets.sentUs, delivery.sentUs);
	}

	#readFailure(words: Int32Array, start: number): NodeFailure {
		const reason = crashReasons[words[start + crashReasonOffset] as number] as NodeFailure["reason"];
		const detail = String(decode(bodyOf(words, start)));
		return { reason, atUs: readUs(words, start + recordAtWord), step: this.#boot.haltAtStep, detail };
	}
}

export class PlaybackExecutor implements Executor {
	readonly #inner: Executor;
	readonly #playbackNodeIndices: ReadonlySet<number>;
	readonly #playbackNodes = new Map<number, PlaybackNode>();
	readonly #chunks: readonly Int32Array[];
	#chunkIndex = 0;
	#offset = 0;

	constructor(inner: Executor, { nodes, records }: PlaybackRecording) {
		this.#inner = inner;
		this.#playbackNodeIndices = new Set(nodes);
		this.#chunks = records.filter(({ length }) => length > 0);
	}

	get name(): Executor["name"] {
		return this.#inner.name;
	}

	open(plan: Plan, seed: number): void {
		this.#inner.open(plan, seed);
	}

	boot(input: BootInput): void {
		if (this.#playbackNodeIndices.has(input.node)) this.#playbackNodes.set(input.node, new PlaybackNode(input));
		else this.#inner.boot(input);
	}

	stop(node: number): void {
		if (!this.#playbackNodes.delete(node)) this.#inner.stop(node);
	}

	deliver(node: number, delivery: Delivery): void {
		const playbackNode = this.#playbackNodes.get(node);
		if (playbackNode === undefined) this.#inner.deliver(node, delivery);
		else playbackNode.inbox.push(delivery);
	}

	control(node: number, control: NodeControl): void {
		if (!this.#playbackNodeIndices.has(node)) this.#inner.control(node, control);
	}

	runWindow(nodes: readonly number[], endUs: number, handlersMax: number): void {
		const executedNodes = nodes.filter((node) => !this.#playbackNodeIndices.has(node));
		if (executedNodes.length > 0) this.#inner.runWindow(executedNodes, endUs, handlersMax);
		for (const { out } of this.#playbackNodes.values()) out.clear();
		for (let words = this.#currentChunk; words !== undefined && this.#nextUs < endUs; words = this.#currentChunk) {
			// If the node is down here but was up in the recording, its records are skipped and the logs differ.
			this.#playbackNodes.get(words[this.#offset + recordNodeWord] as number)?.play(words, this.#offset);
			this.#offset += words[this.#offset + recordLengthWord] as number;
			if (this.#offset < words.length) continue;
			this.#chunkIndex++;
			this.#offset = 0;
		}
		// Report the next record of any played-back node; waking a node early is harmless.
		for (const { result } of this.#playbackNodes.values()) result.nextUs = this.#nextUs;
	}

	records(node: number): RecordBuffer {
		return this.#playbackNodes.get(node)?.out ?? this.#inner.records(node);
	}

	result(node: number): WindowResult {
		return this.#playbackNodes.get(node)?.result ?? this.#inner.result(node);
	}

	inspect(node: number): NodeInspection | null {
		return this.#playbackNodeIndices.has(node) ? null : this.#inner.inspect(node);
	}

	close(): void {
		this.#inner.close();
	}

	get #currentChunk(): Int32Array | undefined {
		return this.#chunks[this.#chunkIndex];
	}

	get #nextUs(): number {
		const words = this.#currentChunk;
		return words === undefined ? Number.POSITIVE_INFINITY : readUs(words, this.#offset + recordAtWord);
	}
}
