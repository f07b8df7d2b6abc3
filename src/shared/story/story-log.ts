/** The log of a run, as a story reads it. Nodes are given by name. Pure. */
import type { PlainValue } from "../codec.ts";
import type { DropReason, EventKind } from "../events/event-schema.ts";
import type { ValidatedFactName } from "../fact.ts";
import type { NetworkObstacle, NodeStop } from "../narration/reachability.ts";

/** Both ends are included. */
export interface TimeRange {
	readonly fromUs: number;
	readonly toUs: number;
}

export interface Logged {
	/** Log index of the event: the send of a message, the start of a span. */
	readonly index: number;
	readonly atUs: number;
}

export interface LoggedMessage extends Logged {
	readonly from: string;
	readonly to: string;
	readonly sequence: number;
	/** A reply has the name of its call. A program's message has its type. */
	readonly name: string;
	readonly expectsReply: boolean;
	readonly isReply: boolean;
	/** The `id` of the span that was current when it was sent; null outside a trace. */
	readonly spanId: string | null;
	/** Of its first delivered copy, or else of its loss. A paused node has no deliveries. */
	readonly fate: "delivered" | "lost" | "held" | "inTransit";
	readonly loss: DropReason | null;
	/** When it arrived or was lost. */
	readonly endUs: number | null;
	/** The first reply that was sent, whatever became of it. */
	readonly reply: LoggedMessage | null;
	/** The message that it answers, if that was read too. */
	readonly call: LoggedMessage | null;
	/** Decodes the body, which is not validated. */
	body(): PlainValue;
}

export interface LoggedSpan extends Logged {
	readonly id: string;
	readonly parentId: string | null;
	readonly node: string;
	readonly sequence: number;
	readonly name: string;
	/** `open` also if its node has crashed since. */
	readonly status: "ok" | "error" | "open";
	readonly endUs: number | null;
	readonly endIndex: number | null;
	/** Not validated. Empty while it is open. */
	readonly attributes: { readonly [name: string]: PlainValue | undefined };
}

export interface LoggedFact<Value> extends Logged {
	readonly node: string;
	readonly value: Value;
}

export interface LoggedEvent extends Logged {
	/** Empty for an event of the network. */
	readonly node: string;
	readonly fields: { readonly [field: string]: number | string };
	body(): PlainValue;
}

/**
 * Results are in log order, and end at the time that the story is about. Each query reads its range once, so ask for
 * short ranges. Equal messages and spans are the same object.
 */
export interface StoryLog {
	/** Those that were sent in the range, replies included. Fates and replies are looked up beyond it. */
	messages(range: TimeRange, name?: string): readonly LoggedMessage[];
	/** Those that started in the range. Their ends are looked up beyond it. */
	spans(range: TimeRange, name?: string): readonly LoggedSpan[];
	/** The messages of a span and of its children, up to its end or to `untilUs`, with their replies. */
	pathOf(span: LoggedSpan, untilUs?: number): readonly LoggedMessage[];
	/** Malformed facts are skipped. */
	facts<Value extends PlainValue>(range: TimeRange, name: ValidatedFactName<Value>): readonly LoggedFact<Value>[];
	events(range: TimeRange, kind: EventKind): readonly LoggedEvent[];
	stopOf(node: string, atUs: number): NodeStop | null;
	/** The fault that stops all messages in this direction at that time. */
	obstacleOf(way: { readonly from: string; readonly to: string }, atUs: number): NetworkObstacle | null;
}
