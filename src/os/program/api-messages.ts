/**
 * Maps the messages, calls and replies of the students' API to Maelstrom bodies. Runs outside the sandbox, where it is
 * much cheaper.
 */
import type { NodeContext, Timer } from "../../core/node-api.ts";
import { type Backlog, itemBytes } from "./backlog.ts";
import type { Cause } from "./failure.ts";
import { type GuestPort, type Incoming, timeoutName } from "./guest-port.ts";
import type { MessageEffect } from "./protocol.ts";

/** Each start has its own range of `msg_id`s, so that a reply to a call from before a crash matches no later call. */
const idsPerStart = 1_000_000;
/** Maelstrom's code for an unspecified error. */
const crashCode = 13;

interface PendingCall {
	readonly to: string;
	readonly guestId: number;
	readonly timeout: Timer;
	readonly cause: Cause;
}

export class ApiMessages {
	readonly #ctx: NodeContext;
	readonly #guest: GuestPort;
	readonly #backlog: Backlog;
	/** By `msg_id`. */
	readonly #calls = new Map<unknown, PendingCall>();
	#lastMessageId: number;

	constructor(ctx: NodeContext, guest: GuestPort, backlog: Backlog) {
		this.#ctx = ctx;
		this.#guest = guest;
		this.#backlog = backlog;
		this.#lastMessageId = (ctx.incarnation - 1) * idsPerStart;
	}

	apply(effect: MessageEffect): void {
		const [, to, type, fields] = effect;
		// `type` comes first for readers, and again last so that no field replaces it.
		const body = { ...{ type }, ...fields, ...{ type } };
		if (effect[0] === "send") this.#guest.send(to, body);
		else if (effect[0] === "reply") this.#guest.send(to, Object.assign(body, { in_reply_to: effect[4] }));
		else
			this.#guest.send(
				to,
				Object.assign(body, { msg_id: this.#openCall(to, { guestId: effect[4], timeoutUs: effect[5] }) }),
			);
	}

	receive({ from, body, cause }: Incoming): void {
		const { type, msg_id: messageId, in_reply_to: inReplyTo, ...fields } = body;
		if (inReplyTo === undefined || inReplyTo === null) {
			this.#guest.step(
				[
					"message",
					from,
					typeof type === "string" ? type : "",
					Number.isSafeInteger(messageId) ? (messageId as number) : null,
					fields,
				],
				cause,
			);
			return;
		}
		const call = this.#calls.get(inReplyTo);
		if (call?.to !== from) return; // a late or duplicate reply
		this.#closeCall(inReplyTo);
		call.timeout.cancel();
		const result =
			type === "error"
				? { ok: false, error: "refused", code: fields.code ?? crashCode, text: fields.text ?? "" }
				: { ok: true, body: fields };
		this.#guest.step(["result", call.guestId, result], call.cause);
	}

	/** Returns the call's `msg_id`. */
	#openCall(to: string, { guestId, timeoutUs }: { readonly guestId: number; readonly timeoutUs: number }): number {
		this.#backlog.add("calls", itemBytes);
		const messageId = ++this.#lastMessageId;
		const { cause } = this.#guest;
		const timeout = this.#ctx.after(timeoutUs, timeoutName, () => {
			this.#closeCall(messageId);
			this.#guest.step(["result", guestId, { ok: false, error: "timeout" }], cause);
		});
		this.#calls.set(messageId, { to, guestId, timeout, cause });
		return messageId;
	}

	#closeCall(messageId: unknown): void {
		this.#calls.delete(messageId);
		this.#backlog.remove("calls", itemBytes);
	}
}
