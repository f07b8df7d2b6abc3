/** Finds the facts of a run that violate their schemas. Views would leave them out. */
import type { EventObserver } from "../../../src/core/log-sink.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import { bodyOf, kindId, offsetOf } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import { isMalformedFact } from "../../../src/shared/fact.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";

const nameOffset = offsetOf("factStated", "name");

export class MalformedFactFinder implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([kindId("factStated")]);
	/** The last malformed value of each fact name. */
	readonly found: { [name: string]: PlainValue } = {};
	readonly #plan: Plan;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	onEvent(words: Int32Array, start: number): void {
		const name = this.#plan.names[words[start + nameOffset] as number] as string;
		const value = decodeOrNull(bodyOf(words, start));
		if (isMalformedFact(name, value)) this.found[name] = value;
	}
}
