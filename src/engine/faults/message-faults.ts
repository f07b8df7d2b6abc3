/**
 * Long delays and losses of single messages. They find mistakes that need an old message to arrive in a later round.
 * Each seed draws its own ratios. Each affected message gets a `delay` or `drop` command instead of a link setting, so
 * that it can be shrunk away.
 */

import type { EventObserver } from "../../core/log-sink.ts";
import { kindId, offsetOf, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import type { Choices } from "./choices.ts";
import type { MessageCommand } from "./fault.ts";
import { durationUsMax, type FaultSpace, isExposed, vertexName } from "./fault-space.ts";

const toOffset = offsetOf("messageSent", "to");
const sequenceOffset = offsetOf("messageSent", "sequence");

export class MessageFaults implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([kindId("messageSent")]);
	readonly #space: FaultSpace;
	readonly #choices: Choices;
	readonly #onFault: (command: MessageCommand) => void;
	readonly #fromUs: number;
	readonly #latePercent: number;
	readonly #lostPercent: number;
	readonly #delayMsMax: number;
	/** All targets, or one, so that the faults of a run last longer in a busy cluster. */
	readonly #nodes: ReadonlySet<string>;

	/** @param onFault called while the message is sent; its command must take effect at the end of the current window */
	constructor(space: FaultSpace, choices: Choices, onFault: (command: MessageCommand) => void) {
		const { kinds, nodes, fromUs, healUs } = space;
		this.#space = space;
		this.#choices = choices;
		this.#onFault = onFault;
		this.#fromUs = choices.oneIn(4) ? fromUs : fromUs + choices.below(healUs - fromUs);
		this.#latePercent = kinds.includes("delay") ? 10 + choices.below(41) : 0;
		this.#lostPercent = kinds.includes("drop") ? (this.#latePercent === 0 ? 5 : 0) + choices.below(26) : 0;
		// The timeouts of the programs are unknown, so the longest delay varies widely.
		this.#delayMsMax = durationUsMax(space) / 1_000 / choices.pick([1, 1, 3, 10]);
		this.#nodes = new Set(choices.oneIn(2) ? nodes : [choices.pick(nodes)]);
	}

	onEvent(words: Int32Array, start: number): void {
		const atUs = readUs(words, start + recordAtWord);
		if (atUs < this.#fromUs || atUs >= this.#space.healUs) return;
		const sender = words[start + recordNodeWord] as number;
		const from = vertexName(this.#space, sender);
		const to = vertexName(this.#space, words[start + toOffset] as number);
		if (from === to || !(this.#nodes.has(from) || this.#nodes.has(to)) || !isExposed(this.#space, [from, to])) return;
		const message = { from: sender, sequence: words[start + sequenceOffset] as number };
		const percent = this.#choices.below(100);
		if (percent < this.#latePercent)
			this.#onFault({ kind: "delay", ...message, byUs: (1 + this.#choices.below(this.#delayMsMax)) * 1_000 });
		else if (percent < this.#latePercent + this.#lostPercent) this.#onFault({ kind: "drop", ...message });
	}
}
