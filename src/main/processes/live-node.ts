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
	/** On the node's monotonic clock; null until a message with a `msg_id` arrives. */
	#firstRequestLocalUs: number | null = null;

	readonly on = {
		[programMessageName]: (message: Message<ProcessMessage>): void => {
			this.#inputHash = hashInput(this.#inputHash, this.#ctx.monoUs(), message);
			if (message.body[1].includes('"msg_id"')) this.#firstRequestLocalUs ??= this.#ctx.monoUs();
			this.process.deliver(message.from, message.body);
		},
	};

	constructor(ctx: NodeContext, process: NodeProcess) {
		this.#ctx = ctx;
		this.process = process;
	}

	/** Simulation time since the node's first request, or 0. */
	get requestAgeUs(): number {
		return this.#firstRequestLocalUs === null ? 0 : this.#ctx.monoUs() - this.#firstRequestLocalUs;
	}

	/** Whether the node has passed on the failure of its process. */
	get hasFailed(): boolean {
		return this.batches.at(-1)?.[2].at(-1)?.[0] === "fail";
	}

	boot(): void {
		this.#ctx.every(pollUs, outputTimerName, () => applyOutputs(this.#ctx, this.#record(this.process.takeOutputs())));
	}

	/** Ends the recording with a log line, at the time of the node's latest handler. */
	recordNote(text: string): void {
		this.#record([["log", text]]);
	}

	#record(outputs: readonly ProcessOutput[]): readonly ProcessOutput[] {
		if (outputs.length > 0) this.batches.push([this.#ctx.monoUs(), this.#inputHash, outputs]);
		return outputs;
	}
}
