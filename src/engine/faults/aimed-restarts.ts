/**
 * Aims the end of a crash: the node comes up just after it has missed a message, and receives the rest of that
 * exchange. A restart begins one boot delay earlier, so the time comes from an earlier run of the same seed.
 */

import type { EventObserver } from "../../core/log-sink.ts";
import { kindId, offsetOf, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import { dropReasons } from "../../shared/events/event-schema.ts";
import type { WrittenFault } from "../../shared/search/fault-kinds.ts";
import { Choices } from "./choices.ts";
import type { FaultSpace } from "./fault-space.ts";

const deliveredId = kindId("messageDelivered");
const droppedId = kindId("messageDropped");
const deliveredNameOffset = offsetOf("messageDelivered", "name");
const deliveredReplyOffset = offsetOf("messageDelivered", "inReplyTo");
const droppedNameOffset = offsetOf("messageDropped", "name");
const droppedToOffset = offsetOf("messageDropped", "to");
const droppedReasonOffset = offsetOf("messageDropped", "reason");
const nodeDownReason = dropReasons.indexOf("nodeDown");

const samplesPerName = 32;

interface Arrival {
	readonly node: number;
	readonly atUs: number;
}

/** Samples arrivals by message name, so that a rare kind of message is aimed at as often as a heartbeat. */
export class AimedRestarts implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([deliveredId, droppedId]);
	readonly #space: FaultSpace;
	readonly #choices: Choices;
	/** By node index. */
	readonly #isTarget: readonly boolean[];
	readonly #byName = new Map<number, { seen: number; readonly samples: Arrival[] }>();

	constructor(space: FaultSpace, seed: number) {
		this.#space = space;
		this.#choices = new Choices(seed, "restarts");
		// A restart could switch a spare on.
		this.#isTarget = space.plan.nodes.map(
			({ name, startsOff }) => !startsOff && space.kinds.includes("crash") && space.nodes.includes(name),
		);
	}

	onEvent(words: Int32Array, start: number): void {
		const isDelivered = words[start] === deliveredId;
		// A restarted node waits for no reply.
		if (isDelivered ? words[start + deliveredReplyOffset] !== 0 : words[start + droppedReasonOffset] !== nodeDownReason)
			return;
		const node = words[start + (isDelivered ? recordNodeWord : droppedToOffset)] as number;
		const atUs = readUs(words, start + recordAtWord);
		const { plan, fromUs, healUs } = this.#space;
		if (this.#isTarget[node] !== true || atUs >= healUs || atUs - (plan.nodes[node]?.bootDelayUs ?? 0) < fromUs) return;
		const name = words[start + (isDelivered ? deliveredNameOffset : droppedNameOffset)] as number;
		const entry = this.#byName.get(name) ?? { seen: 0, samples: [] };
		this.#byName.set(name, entry);
		// Reservoir sampling.
		const slot = ++entry.seen <= samplesPerName ? entry.seen - 1 : this.#choices.below(entry.seen);
		if (slot < samplesPerName) entry.samples[slot] = { node, atUs };
	}

	/** @returns null if no target received a message in the observed run */
	draw(): WrittenFault | null {
		if (this.#byName.size === 0) return null;
		const { node, atUs } = this.#choices.pick(this.#choices.pick([...this.#byName.values()]).samples);
		const { name = "", bootDelayUs = 0 } = this.#space.plan.nodes[node] ?? {};
		const upUs = atUs + 1 + this.#choices.below(this.#choices.pick([100, 3_000]));
		return { kind: "crash", atUs: upUs - bootDelayUs, line: `restart ${name}`, durationUs: 0 };
	}
}
