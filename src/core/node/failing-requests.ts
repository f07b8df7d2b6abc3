/**
 * The fault `fail requests`: a node answers a share of its requests with its services' `errorReplies`, without running
 * their handlers.
 */
import { ignoredErrorRateText } from "../../shared/events/recorded-texts.ts";
import type { Delivery } from "../executor.ts";
import type { PlainValue, ServiceDefinition } from "../node-api.ts";
import { purposes, wordToRatio } from "../random.ts";
import type { Machine } from "./machine.ts";

export class FailingRequests {
	readonly #machine: Machine;
	/** By the request's index in the plan's names. */
	readonly #replies = new Map<number, PlainValue>();

	constructor(machine: Machine) {
		this.#machine = machine;
	}

	register({ errorReplies = {} }: ServiceDefinition): void {
		for (const [name, reply] of Object.entries(errorReplies))
			this.#replies.set(this.#machine.plan.names.indexOf(name), reply);
	}

	/** The error for this request, or undefined if it is served. All copies of a request have the same outcome. */
	replyTo({ name, from, sequence }: Delivery): PlainValue | undefined {
		const { faults, philox, node } = this.#machine;
		if (faults.errorPpm === 0 || !this.#replies.has(name)) return undefined;
		philox.draw(purposes.requestError, node, from, sequence);
		return wordToRatio(philox.w0) * 1_000_000 < faults.errorPpm ? this.#replies.get(name) : undefined;
	}

	/** Only the node knows its services, so it reports a fault that they do not support. */
	warnIfIneffective(): void {
		if (this.#machine.faults.errorPpm === 0 || this.#replies.size > 0) return;
		this.#machine.recorder.logLine("warn", ignoredErrorRateText);
	}
}
