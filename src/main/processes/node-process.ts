/** Speaks Maelstrom's protocol with the process of one node, and queues what it writes. */
import type { Message } from "../../core/node-api.ts";
import type { ProcessMessage, ProcessOutput } from "../../os/process/recording.ts";
import { ProgramLog, shorten } from "../../os/program/program-log.ts";
import {
	type Endpoint,
	findInitReplyProblem,
	initLine,
	initSender,
	latestProtocolVersion,
	parseStdoutLine,
	passesDuringInit,
	stdinLine,
} from "../../os/program/stdio-protocol.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import { formatThousands, usPerSecond } from "../../shared/units.ts";
import { Child, type CommandLine, lineLengthMax } from "./child.ts";

export interface ProcessLimits {
	/** Real time for the reply to `init`, without stalls of this computer. */
	readonly initMs: number;
	/** The size of a token bucket, and its refill. As in the sandbox. */
	readonly messages: number;
	readonly messagesPerSecond: number;
	/** Of all nodes. */
	readonly recordingBytes: number;
	readonly backlogBytes: number;
}

export const processLimits: ProcessLimits = {
	initMs: 10_000,
	messages: 250_000,
	messagesPerSecond: 20_000,
	recordingBytes: 256 * 1_048_576,
	backlogBytes: 16 * 1_048_576,
};

/** The recording is part of the plan, which a session limits to 64 MiB. */
export const savedRecordingBytesMax = 48 * 1_048_576;

export interface NodeProcessOptions {
	readonly commandLine: CommandLine;
	readonly name: string;
	/** The nodes that run the command. */
	readonly servers: readonly string[];
	/** All nodes. */
	readonly addresses: readonly string[];
	readonly limits: ProcessLimits;
	/** Shared by all processes of a run. */
	readonly recorded: { bytes: number };
}

const stderrLinesShown = 20;
const stderrLineLengthShown = 300;
const typeLengthMax = 100;
/** The times and brackets around an output in the plan. */
const batchBytes = 32;

export class NodeProcess {
	readonly child: Child;
	readonly #options: NodeProcessOptions;
	readonly #endpoint: Endpoint;
	#ageUs = 0;
	#isPaused = false;
	#outputs: ProcessOutput[] = [];
	/** Input that waits for `init_ok`; null after that. */
	#heldLines: string[] | null = [];
	readonly #stderrTail: string[] = [];
	readonly #log = new ProgramLog((text) => this.#queueLogLine(text), true);
	#hasLogEnded = false;
	#recentMessageCount = 0;
	#hasSent = false;
	#problem: string | null = null;
	#hasEnded = false;

	/** @throws QuorateError `usage` */
	constructor(options: NodeProcessOptions) {
		const { commandLine, name, servers, addresses } = options;
		this.#endpoint = { name, servers, addresses, version: latestProtocolVersion };
		this.#options = options;
		this.child = new Child(commandLine, {
			onLine: (stream, line) => (stream === "stdout" ? this.#readMessage(line) : this.#readLogLine(line)),
			onEnd: (cause) => {
				this.#problem ??= `the process ${cause}`;
				this.#hasEnded = true;
			},
		});
		this.child.writeLine(initLine(this.#endpoint));
	}

	get isInitialised(): boolean {
		return this.#heldLines === null;
	}

	get hasFailed(): boolean {
		return this.#problem !== null;
	}

	get hasEnded(): boolean {
		return this.#hasEnded;
	}

	get hasSent(): boolean {
		return this.#hasSent;
	}

	/** The time for which the process has been able to run. */
	get ageUs(): number {
		return this.#ageUs;
	}

	setPaused(isPaused: boolean): void {
		this.#isPaused = isPaused;
		this.child.setPaused(isPaused);
	}

	/** Lets time pass for the limits. A timer would blame the process for a stall of this computer. */
	age(stepUs: number): void {
		if (this.#isPaused) return;
		const { initMs, messagesPerSecond } = this.#options.limits;
		this.#ageUs += stepUs;
		this.#recentMessageCount = Math.max(0, this.#recentMessageCount - (messagesPerSecond * stepUs) / usPerSecond);
		if (!this.isInitialised && !this.hasFailed && this.#ageUs > initMs * 1_000)
			this.fail(`the process did not answer init within ${initMs / 1_000} s. ${this.#silenceAdvice()}`);
	}

	/** Adds a line of Quorate's to the node's log. */
	note(text: string): void {
		this.#outputs.push(["log", text]);
	}

	deliver({ from, sequence, body: [, json, src] }: Message<ProcessMessage>): void {
		this.#log.earn();
		const delivery = { from, src, sequence, json };
		const line = stdinLine(this.#endpoint, delivery);
		if (this.#heldLines !== null && !passesDuringInit(this.#endpoint, delivery)) this.#heldLines.push(line);
		else this.child.writeLine(line);
		if (this.child.backlogBytes > this.#options.limits.backlogBytes) this.fail("the process has stopped reading stdin");
	}

	/**
	 * The output since the last call. A failure comes last, once the process has ended and all of its stderr is known.
	 */
	takeOutputs(): readonly ProcessOutput[] {
		const outputs = this.#outputs;
		this.#outputs = [];
		if (!this.#hasEnded) return outputs;
		const stderr =
			this.#stderrTail.length === 0
				? ["It wrote nothing to stderr."]
				: ["Its last lines on stderr:", ...this.#stderrTail];
		return [...outputs, ["fail", [this.#problem, ...stderr].join("\n")]];
	}

	failAsSilent(): void {
		this.fail(
			`the process received requests, but no process has written a message since init_ok. ${this.#silenceAdvice()}`,
		);
	}

	fail(problem: string): void {
		this.#problem ??= problem;
		this.child.kill();
	}

	#silenceAdvice(): string {
		return this.child.hasOpenLine()
			? "Its last output has no newline: end each message with one."
			: "Does it flush stdout after each line?";
	}

	#readMessage(line: string): void {
		const { name, addresses, limits } = this.#options;
		if (this.hasFailed || line.trim() === "") return;
		const isTooLong = line.length > lineLengthMax || Buffer.byteLength(line) > lineLengthMax;
		const message = isTooLong
			? { problem: `a line on stdout has more than ${formatThousands(lineLengthMax)} bytes` }
			: parseStdoutLine(line, this.#endpoint);
		if ("problem" in message) this.fail(message.problem);
		else if (message.dest === initSender && !this.isInitialised) this.#readInitReply(message.body);
		else if (!this.#countMessage())
			this.fail(`the process sent more than ${formatThousands(limits.messages)} messages in a short time`);
		else if (addresses.includes(message.dest)) {
			const { src, dest, body } = message;
			const parts = [
				typeof body.type === "string" ? shorten(body.type, typeLengthMax) : "",
				JSON.stringify(body),
			] as const;
			this.#queue(["send", dest, src === name ? parts : [...parts, src]]);
		} else if (message.dest !== initSender)
			this.fail(`there is no node called ${shorten(JSON.stringify(message.dest), typeLengthMax)}`);
	}

	/** @returns false beyond the limit */
	#countMessage(): boolean {
		this.#hasSent = true;
		this.#log.earn();
		return ++this.#recentMessageCount <= this.#options.limits.messages;
	}

	#readInitReply(body: MaelstromBody): void {
		const problem = findInitReplyProblem(body);
		if (problem !== null) {
			this.fail(problem);
			return;
		}
		// Calls during init do not show that the process answers requests.
		this.#hasSent = false;
		for (const line of this.#heldLines ?? []) this.child.writeLine(line);
		this.#heldLines = null;
	}

	#readLogLine(line: string): void {
		if (this.#stderrTail.push(shorten(line, stderrLineLengthShown)) > stderrLinesShown) this.#stderrTail.shift();
		// A process has no steps that Quorate can see.
		this.#log.beginStep();
		this.#log.write("info", line);
	}

	/** The messages must still fit, so the log ends when the recording is half full. */
	#queueLogLine(text: string): void {
		const { recorded, limits } = this.#options;
		if (this.#hasLogEnded) return;
		this.#hasLogEnded = recorded.bytes > limits.recordingBytes / 2;
		this.#queue(["log", this.#hasLogEnded ? "The log ends here, because the processes have written so much." : text]);
	}

	#queue(output: ProcessOutput): void {
		const { recorded, limits } = this.#options;
		recorded.bytes += Buffer.byteLength(JSON.stringify(output)) + batchBytes;
		if (recorded.bytes <= limits.recordingBytes) this.#outputs.push(output);
		else
			this.fail(`the processes wrote more than ${limits.recordingBytes / 1_048_576} MiB, which is too much to record`);
	}
}
