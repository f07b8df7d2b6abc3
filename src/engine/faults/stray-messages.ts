/**
 * A `drop` or `delay` names its message by the sender's count. Once other faults are removed or moved, that can be a
 * message to another node, which the search may have to spare. This observer detects such a hit.
 */

import type { EventObserver } from "../../core/log-sink.ts";
import { decode } from "../../shared/codec.ts";
import { parseLoggedCommand } from "../../shared/command/logged-command.ts";
import { bodyOf, kindId, offsetOf, recordNodeWord } from "../../shared/events/event-record.ts";
import { type Fault, isMessageFault, type MessageCommand } from "./fault.ts";
import { type FaultSpace, isExposed, vertexName } from "./fault-space.ts";

const sentId = kindId("messageSent");
const toOffset = offsetOf("messageSent", "to");
const sequenceOffset = offsetOf("messageSent", "sequence");

const keyOf = ({ from, sequence }: Pick<MessageCommand, "from" | "sequence">): string => `${from} ${sequence}`;

export class StrayMessages implements EventObserver {
	readonly kindIds: ReadonlySet<number>;
	/** Whether one of the faults has hit a message that the search must not touch. */
	hasHit = false;
	readonly #space: FaultSpace;
	readonly #named: ReadonlySet<string>;
	readonly #protected = new Set<string>();

	constructor(space: FaultSpace, faults: readonly Fault[]) {
		this.#space = space;
		this.#named = new Set(faults.filter(isMessageFault).map(({ command }) => keyOf(command)));
		this.kindIds = new Set(this.#named.size === 0 ? [] : [sentId, kindId("commandApplied")]);
	}

	onEvent(words: Int32Array, start: number): void {
		if (words[start] !== sentId) {
			const command = parseLoggedCommand(String(decode(bodyOf(words, start))), this.#space.plan, ["drop", "delay"]);
			this.hasHit ||= command !== null && this.#protected.has(keyOf(command));
			return;
		}
		const sender = words[start + recordNodeWord] as number;
		const message = keyOf({ from: sender, sequence: words[start + sequenceOffset] as number });
		if (!this.#named.has(message)) return;
		const from = vertexName(this.#space, sender);
		const to = vertexName(this.#space, words[start + toOffset] as number);
		if (isExposed(this.#space, [from, to])) this.#protected.delete(message);
		else this.#protected.add(message);
	}
}
