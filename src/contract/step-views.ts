/**
 * Schemas that describe the steps of users' programs. A step is one cause and everything that the program did in
 * response. Pure.
 */

import { count, type Infer, index, list, nodeIndex, text, timeUs, z } from "../shared/encoding/schema.ts";
import { dropReasons } from "../shared/events/event-schema.ts";
import { requestLimits } from "../shared/failure-text/followed-request.ts";
import { messageType, nodesMax } from "./views.ts";

/** Length limit of a state or a message body, as JSON text. */
export const stepJsonCharsMax = 16_384;
export const stepMessagesMax = 100;
export const stepLinesMax = 100;
export const stepTypesMax = 200;
export const stepTextCharsMax = 8_000;

/** Users' data travels as JSON text, which allows any field name. */
const json = text(stepJsonCharsMax);
export const eventPlace = z.strictObject({ index, atUs: timeUs });

const stepCause = z.discriminatedUnion("kind", [
	/** `sent` is null if the send event is not in the file. */
	z.strictObject({
		kind: z.literal("message"),
		from: z.int(),
		type: messageType,
		body: json,
		isDuplicate: z.boolean(),
		sent: eventPlace.nullable(),
	}),
	z.strictObject({ kind: z.literal("boot"), isRestart: z.boolean() }),
	z.strictObject({ kind: z.literal("disk"), text: text(1_024) }),
	/** `call` is null if it was not found. */
	z.strictObject({
		kind: z.literal("timeout"),
		call: z.strictObject({ to: z.int(), type: messageType, body: json, sent: eventPlace }).nullable(),
	}),
	/** `crash`: by a command. `other`: the cause is not in the file, or is a message that waited on an overloaded node. */
	z.strictObject({ kind: z.enum(["timer", "crash", "other"]) }),
]);

const sentMessage = z.strictObject({
	index,
	to: z.int(),
	type: messageType,
	body: json,
	/** `delivered` if any copy was. */
	fate: z.enum(["delivered", "lost", "underWay"]),
	reason: z.enum(dropReasons).nullable(),
	/** The first delivery, or the loss. */
	end: eventPlace.nullable(),
});

const stepView = z.strictObject({
	node: nodeIndex,
	/** Of the step's first event. */
	index,
	atUs: timeUs,
	cause: stepCause,
	/** The state that the program shows; null while the node is down, or if states are unavailable. */
	before: json.nullable(),
	after: json.nullable(),
	sent: list(sentMessage, stepMessagesMax),
	sentOmitted: count,
	lines: list(text(stepTextCharsMax), stepLinesMax),
	linesOmitted: count,
	/** Set if the node stopped in this step because of its program. */
	error: text(stepTextCharsMax).nullable(),
	/** The disk writes that a crash in this step lost or tore. */
	lostWrites: count,
});

export const stepReply = z.strictObject({
	/** Null before the first step. */
	step: stepView.nullable(),
	/** The number of `step`, from 1, and the total so far. */
	position: count,
	count,
	previous: eventPlace.nullable(),
	next: eventPlace.nullable(),
	/** The types of the messages that any step so far receives or sends. */
	messageTypes: list(messageType, stepTypesMax),
	/** Every program node that runs no WebAssembly module; empty if states are unavailable. */
	states: list(z.strictObject({ node: nodeIndex, state: json.nullable() }), nodesMax),
	/**
	 * Why states are unavailable. `process`: the programs ran as real processes. `wasm`: they are all WebAssembly modules.
	 * `mayHang`: a service of the lab needs a thread of its own. `notRepeatable`: repeating the run gave other events.
	 */
	stateProblem: z.enum(["process", "wasm", "mayHang", "notRepeatable"]).nullable(),
});

export const requestEvents = list(index, requestLimits.events);
export const followedRequestView = z.strictObject({
	lines: list(list(eventPlace.extend({ text: text(stepTextCharsMax) }), requestLimits.clauses), requestLimits.lines),
	events: requestEvents,
});

export type EventPlace = Infer<typeof eventPlace>;
export type StepCause = Infer<typeof stepCause>;
export type StepMessage = Infer<typeof sentMessage>;
export type StepView = Infer<typeof stepView>;
export type StepReply = Infer<typeof stepReply>;
