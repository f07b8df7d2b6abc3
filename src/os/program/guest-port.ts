/** What the parts of the service may do with the running program. */
import type { MaelstromBody } from "../../shared/program/message.ts";
import type { Cause, Failure } from "./failure.ts";
import type { GuestEvent } from "./protocol.ts";

export const timerName = "program.timer";
export const timeoutName = "program.timeout";

export interface GuestPort {
	/** The cause of the current step, which errors name. */
	cause: Cause;
	/** Runs one step of the program and applies its effects. Must not be called while effects are being applied. */
	step(event: GuestEvent, cause: Cause): void;
	/** Sends a message on behalf of the program, within its limits. */
	send(to: string, body: MaelstromBody, src?: string): void;
	/** Stops the node with an error of the program. */
	fail(failure: Failure, cause?: Cause): never;
}

/** A message from another program or service. */
export interface Incoming {
	readonly from: string;
	/** The original sender, if a Maelstrom program forwarded the message. Only other Maelstrom programs believe it. */
	readonly src?: string | undefined;
	/** Counts the messages of `from`, from 1. */
	readonly sequence: number;
	readonly json: string;
	/** Parsed from `json`. */
	readonly body: { readonly [field: string]: unknown };
	readonly cause: Cause;
}
