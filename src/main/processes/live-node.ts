/** The service `process` while it is recorded: connects one start of a node to its process. */
import type { Message, NodeContext, Service } from "../../core/node-api.ts";
import {
	applyOutputs,
	hashInput,
	type OutputBatch,
	outputTimerName,
	type ProcessMessage,
	type ProcessOutput,
} from "../../os/process/recording.ts";
import { programMessageName } from "../../shared/program/message.ts";
import type { NodeProcess } from "./node-process.ts";

/**
 * Output enters the simulation from a timer, as it does in the playback, so that both order it alike among deliveries.
 */
const pollUs = 1_000;

export class LiveNode implements Service {
	readonly process: NodeProcess;
	readonly batches: OutputBatch[] = [];
	readonly #ctx: NodeContext;
	#inputHash = 0;
	/** The age of the process when the first message with a `msg_id` arrived. */
	#firstRequestAgeUs: number | null = null;
	#lastPollLocalUs = 0;

	readonly on = {
		[programMessageName]: (message: Message<ProcessMessage>): void => {
			this.#inputHash = hashInput(this.#inputHash, this.#ctx.monoUs(), message);
			if (message.body[1].includes('"msg_id"')) this.#firstRequestAgeUs ??= this.process.ageUs;
			this.process.deliver(message);
		},
	};

	constructor(ctx: NodeContext, process: NodeProcess) {
		this.#ctx = ctx;
		this.process = process;
	}

	/** The time for which the process has run since its first request, or 0. */
	get requestAgeUs(): number {
		return this.#firstRequestAgeUs === null ? 0 : this.process.ageUs - this.#firstRequestAgeUs;
	}

	/** Whether the node has passed on the failure of its process. */
	get hasFailed(): boolean {
		return this.batches.at(-1)?.[2].at(-1)?.[0] === "fail";
	}

	boot(): void {
		this.#ctx.every(pollUs, outputTimerName, () => this.#poll());
	}

	/** Ends the recording with a log line, at the time of the node's latest handler. */
	recordNote(text: string): void {
		this.#record([["log", text]]);
	}

	#poll(): void {
		const localUs = this.#ctx.monoUs();
		// A timer that a pause held back fires among the waiting messages, where the playback could not put it.
		const wasHeld = localUs - this.#lastPollLocalUs > pollUs;
		this.#lastPollLocalUs = localUs;
		if (!wasHeld) applyOutputs(this.#ctx, this.#record(this.process.takeOutputs()));
	}

	#record(outputs: readonly ProcessOutput[]): readonly ProcessOutput[] {
		if (outputs.length > 0) this.batches.push([this.#ctx.monoUs(), this.#inputHash, outputs]);
		return outputs;
	}
}
