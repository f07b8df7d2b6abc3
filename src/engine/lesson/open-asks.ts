/** Tracks the `ask` commands of a run that have no answer yet, such as lines that were typed into a terminal. */
import type { EventObserver } from "../../core/log-sink.ts";
import { kindId, recordKindWord, recordNodeWord } from "../../shared/events/event-record.ts";

const askedId = kindId("asked");
const answeredId = kindId("answered");

export class OpenAsks implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([askedId, answeredId, kindId("nodeCrashed")]);
	readonly #countsByNode = new Map<number, number>();

	get isEmpty(): boolean {
		return this.#countsByNode.size === 0;
	}

	onEvent(words: Int32Array, start: number): void {
		const kind = words[start + recordKindWord];
		const node = words[start + recordNodeWord] as number;
		const count = this.#countsByNode.get(node) ?? 0;
		if (kind === askedId) this.#countsByNode.set(node, count + 1);
		else if (kind === answeredId && count > 1) this.#countsByNode.set(node, count - 1);
		// After a crash, no answer will come.
		else this.#countsByNode.delete(node);
	}
}
