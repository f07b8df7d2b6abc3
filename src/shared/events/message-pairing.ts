/**
 * Pairs a message's send event with the events that end it. A link can duplicate a message, so each copy has its own
 * delivery or drop. Those events name the message only by its sender and sequence number. Pure.
 */
import { type DecodedEvent, kindId, offsetsOf, recordKindWord, recordNodeWord } from "./event-record.ts";
import { type DropReason, dropReasons } from "./event-schema.ts";

/** Unique within a run, because sequence numbers are not reset on restart. */
export const messageKey = (from: number, sequence: number): string => `${from}:${sequence}`;

/** An event in the life of one copy of a message. */
export interface MessageStep {
	readonly kind: "sent" | "duplicated" | "held" | "delivered" | "lost";
	/** The result of `messageKey`. */
	readonly key: string;
	/** 0 is the original. */
	readonly copy: number;
	/** Null unless the copy is lost. */
	readonly reason: DropReason | null;
}

const stepKinds: { readonly [eventKind: string]: MessageStep["kind"] } = {
	messageSent: "sent",
	messageDuplicated: "duplicated",
	messageHeld: "held",
	messageDelivered: "delivered",
	messageDropped: "lost",
};

/** Undefined for any other event. */
export function messageStepOf({ kind: eventKind, node, fields }: DecodedEvent): MessageStep | undefined {
	const kind = stepKinds[eventKind];
	if (kind === undefined) return undefined;
	return {
		kind,
		// A delivery is logged at the receiver, and every other step at the sender.
		key: messageKey(kind === "delivered" ? Number(fields.from) : node, Number(fields.sequence)),
		copy: Number(fields.copy ?? 0),
		reason: kind === "lost" ? (fields.reason as DropReason) : null,
	};
}

type RecordOffsets = { readonly sequence: number } & { readonly [field in "from" | "copy" | "reason"]?: number };

const recordLayouts = new Map<number, readonly [MessageStep["kind"], RecordOffsets]>([
	[kindId("messageSent"), ["sent", offsetsOf("messageSent")]],
	[kindId("messageDuplicated"), ["duplicated", offsetsOf("messageDuplicated")]],
	[kindId("messageHeld"), ["held", offsetsOf("messageHeld")]],
	[kindId("messageDelivered"), ["delivered", offsetsOf("messageDelivered")]],
	[kindId("messageDropped"), ["lost", offsetsOf("messageDropped")]],
]);

/** As `messageStepOf`, for scans that cannot afford to decode each record. */
export function readMessageStep({
	words,
	start,
}: {
	readonly words: Int32Array;
	readonly start: number;
}): MessageStep | undefined {
	const word = (offset: number): number => words[start + offset] as number;
	const layout = recordLayouts.get(word(recordKindWord));
	if (layout === undefined) return undefined;
	const [kind, { from = recordNodeWord, sequence, copy, reason }] = layout;
	return {
		kind,
		key: messageKey(word(from), word(sequence)),
		copy: copy === undefined ? 0 : word(copy),
		reason: reason === undefined ? null : (dropReasons[word(reason)] ?? null),
	};
}

/**
 * Whether a step decides the fate of the message as a whole: the first delivered copy counts, and a message is lost
 * only while no copy is delivered.
 * @param fate so far; any value but `delivered` and `lost` means that no copy has ended
 */
export const decidesFate = ({ kind }: MessageStep, fate: string): boolean =>
	(kind === "delivered" || kind === "lost") && fate !== "delivered" && fate !== kind;

export interface InFlight<Message> {
	readonly message: Message;
	readonly copies: readonly number[];
}

/** Both limits withstand forged files. Links can duplicate a duplicate, but never this often. */
const trackedMessagesMax = 262_144;
const copiesMax = 1_024;

/** Keeps what the caller notes about a send event until all copies of the message have ended. */
export class InFlightMessages<Message> {
	readonly #messages = new Map<string, { readonly message: Message; readonly copies: number[] }>();

	get size(): number {
		return this.#messages.size;
	}

	/** Oldest first. */
	get remaining(): Iterable<InFlight<Message>> {
		return this.#messages.values();
	}

	get(key: string): Message | undefined {
		return this.#messages.get(key)?.message;
	}

	/**
	 * @param describe called for a send
	 * @returns the message, if the step delivers or drops a copy and its send was applied
	 */
	apply({ kind, key, copy }: MessageStep, describe: () => Message): Message | undefined {
		if (kind === "sent") {
			this.#add(key, describe());
			return undefined;
		}
		const inFlight = this.#messages.get(key);
		if (inFlight === undefined || kind === "held") return undefined;
		const { message, copies } = inFlight;
		if (kind === "duplicated") {
			if (copies.length < copiesMax) copies.push(copy);
			return undefined;
		}
		// An unknown copy number, as in a forged file, ends the first copy.
		copies.splice(Math.max(0, copies.indexOf(copy)), 1);
		if (copies.length === 0) this.#messages.delete(key);
		return message;
	}

	#add(key: string, message: Message): void {
		this.#messages.set(key, { message, copies: [0] });
		if (this.#messages.size <= trackedMessagesMax) return;
		const [oldest = key] = this.#messages.keys();
		this.#messages.delete(oldest);
	}
}
