/** Counts what fills the log of a run, so that a test can say why the run reached its limit of events. */
import type { EventObserver } from "../../core/log-sink.ts";
import { bodyOf, kindId, offsetOf } from "../../shared/events/event-record.ts";
import { programMessageIndex, readMessageType } from "../../shared/events/program-messages.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { pluralise } from "../../shared/plural.ts";

const sentKind = kindId("messageSent");
const nameOffset = offsetOf("messageSent", "name");
const nouns: ReadonlyMap<number, string> = new Map([
	[kindId("timerFired"), "expired timer"],
	[kindId("logLine"), "log line"],
	[kindId("diskWritten"), "disk write"],
	[kindId("diskRead"), "disk read"],
	[kindId("diskSynced"), "sync"],
]);
/** A program can invent a type for each message. */
const sourcesMax = 1_000;
const namedMax = 3;
/** Of the count of the largest source. */
const namedRatioMin = 0.25;

export class EventSources implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([sentKind, ...nouns.keys()]);
	readonly #plan: Plan;
	readonly #programName: number;
	readonly #eventsMax: number;
	readonly #counts = new Map<string, number>();

	/** @param eventsMax later events are not counted, because their number depends on how the run is driven */
	constructor(plan: Plan, eventsMax: number) {
		this.#plan = plan;
		this.#programName = programMessageIndex(plan);
		this.#eventsMax = eventsMax;
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		if (index >= this.#eventsMax) return;
		const noun = nouns.get(words[start] as number) ?? `“${this.#typeOf(words, start)}” message`;
		const count = this.#counts.get(noun) ?? 0;
		if (count > 0 || this.#counts.size < sourcesMax) this.#counts.set(noun, count + 1);
	}

	/** The largest sources with their counts, such as `2,400 “gossip” messages`. */
	largest(): readonly string[] {
		const sources = [...this.#counts].sort(([, a], [, b]) => b - a).slice(0, namedMax);
		const countMin = (sources[0]?.[1] ?? 0) * namedRatioMin;
		return sources.filter(([, count]) => count >= countMin).map(([noun, count]) => pluralise(count, noun));
	}

	#typeOf(words: Int32Array, start: number): string | undefined {
		const name = words[start + nameOffset] as number;
		return name === this.#programName ? readMessageType(bodyOf(words, start)) : this.#plan.names[name];
	}
}
