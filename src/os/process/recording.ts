/**
 * What a real process did in a run, as the config of its node. Property names and positions are part of the session
 * format. Pure.
 */
import type { Message, NodeContext } from "../../core/node-api.ts";
import { programMessageName } from "../../shared/program/message.ts";

export const processService = "process";
export const outputTimerName = "process.output";

/** A `ProgramMessage`, with its `src` if that is not the sender. */
export type ProcessMessage = readonly [type: string, json: string, src?: string];

export type ProcessOutput =
	| readonly [kind: "send", to: string, message: ProcessMessage]
	| readonly [kind: "log", text: string]
	/** The process broke the protocol or a limit, or exited. */
	| readonly [kind: "fail", text: string];

/**
 * The output that the node passed on at one time of its monotonic clock, and the hash of what it had received by then.
 */
export type OutputBatch = readonly [localUs: number, inputHash: number, outputs: readonly ProcessOutput[]];

export interface ProcessBoot {
	readonly incarnation: number;
	readonly batches: readonly OutputBatch[];
	/** When the recording ended, on the node's monotonic clock. */
	readonly endLocalUs: number;
}

export interface ProcessConfig {
	/** One for each start of the node. */
	readonly boots: readonly ProcessBoot[];
}

/** Folds a delivery into the hash of a node's input. @source 32-bit FNV-1a, over UTF-16 code units */
export function hashInput(
	hash: number,
	localUs: number,
	{ from, body }: Pick<Message<ProcessMessage>, "from" | "body">,
): number {
	const text = `${localUs} ${from} ${body[1]} ${body[2] ?? ""}`;
	let result = hash;
	for (let index = 0; index < text.length; index++) result = Math.imul(result ^ text.charCodeAt(index), 16_777_619);
	return result;
}

export function applyOutputs(ctx: NodeContext, outputs: readonly ProcessOutput[]): void {
	for (const output of outputs) {
		if (output[0] === "send") ctx.send(output[1], programMessageName, output[2] as readonly string[]);
		else if (output[0] === "log") ctx.log(output[1]);
		else ctx.crash(output[1]);
	}
}
