/** Measures, in one run, the quantities that the services' descriptors name, and the final losses. Pure. */

import type { EventObserver } from "../../core/log-sink.ts";
import type { PlainValue } from "../../shared/codec.ts";
import {
	bodyOf,
	kindId,
	offsetOf,
	readUs,
	recordAtWord,
	recordKindWord,
	recordNodeWord,
} from "../../shared/events/event-record.ts";
import { type EventKind, spanStatuses } from "../../shared/events/event-schema.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import { programMessageIndex } from "../../shared/events/program-messages.ts";
import { isMalformedFact } from "../../shared/fact.ts";
import { quoted } from "../../shared/overview/turning-point-text.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { isPeak, type Signal } from "../../shared/service/quantity.ts";
import type { ServiceTables } from "../context.ts";

/** The count or the peak of one node within one step of time. */
export interface Sample {
	/** By name, because a changed lab can have other nodes. */
	readonly node: string;
	/** The first event of a count, or the time of a peak. */
	atUs: number;
	value: number;
	/** Describes the first event of a count. */
	readonly detail: string | undefined;
}

/** A lost message after which its sender sent no other of that name to that receiver. */
export interface FinalLoss {
	readonly atUs: number;
	readonly from: number;
	readonly to: number;
	readonly name: string;
	readonly isFromProgram: boolean;
}

export interface Measurements {
	/** The samples of all runs of one explanation have the same step. */
	readonly stepUs: number;
	/** The times of the saved run's commands, ascending. Each also begins a step, so that counts can begin at a fault. */
	readonly commandsUs: readonly number[];
	/** For each of the services' `allQuantities`, the samples by the pattern of a log line. Other signals have the pattern "". */
	readonly series: readonly ReadonlyMap<string, readonly Sample[]>[];
	readonly finalLosses: readonly FinalLoss[];
}

const patternsMax = 200;
const patternCharsMax = 80;
const finalLossesMax = 100;

type Read = (words: Int32Array, start: number, node: number) => void;
type Add = (node: number, value?: number, describe?: () => string) => void;
type NamedKind =
	| "timerFired"
	| "messageSent"
	| "messageDelivered"
	| "messageDropped"
	| "spanFinished"
	| "measured"
	| "factStated";

const offsets = {
	status: offsetOf("spanFinished", "status"),
	spanStart: offsetOf("spanFinished", "startedUs"),
	measured: offsetOf("measured", "value"),
	sent: {
		name: offsetOf("messageSent", "name"),
		to: offsetOf("messageSent", "to"),
		sequence: offsetOf("messageSent", "sequence"),
		inReplyTo: offsetOf("messageSent", "inReplyTo"),
	},
	delivered: {
		from: offsetOf("messageDelivered", "from"),
		sequence: offsetOf("messageDelivered", "sequence"),
		copy: offsetOf("messageDelivered", "copy"),
		inReplyTo: offsetOf("messageDelivered", "inReplyTo"),
	},
	dropped: {
		name: offsetOf("messageDropped", "name"),
		to: offsetOf("messageDropped", "to"),
		sequence: offsetOf("messageDropped", "sequence"),
	},
} as const;

/** The time of the event that is being read. */
interface Clock {
	readonly plan: Plan;
	atUs: number;
	/** The first event of the present step. */
	stepStartUs: number;
}

/** Joins the values of one node and step, so that its size does not depend on the number of events. */
class Series {
	readonly samples: Sample[] = [];
	/** By node. */
	readonly #latest: (Sample | undefined)[];
	readonly #clock: Clock;
	readonly #isPeak: boolean;

	constructor(clock: Clock, isPeakSeries: boolean) {
		this.#latest = clock.plan.nodes.map(() => undefined);
		this.#clock = clock;
		this.#isPeak = isPeakSeries;
	}

	/** @param describe is called only for the first event of a sample */
	add(node: number, value: number, describe?: () => string): void {
		const { plan, atUs, stepStartUs } = this.#clock;
		const latest = this.#latest[node];
		if (latest === undefined || latest.atUs < stepStartUs) {
			const sample = { node: plan.nodes[node]?.name ?? "", atUs, value, detail: describe?.() };
			this.#latest[node] = sample;
			this.samples.push(sample);
		} else if (!this.#isPeak) latest.value += value;
		else if (value > latest.value) {
			latest.value = value;
			latest.atUs = atUs;
		}
	}
}

export class QuantityRecorder implements EventObserver {
	readonly kindIds = new Set<number>();
	readonly #plan: Plan;
	readonly #stepUs: number;
	readonly #commandsUs: readonly number[];
	#nextCommand = 0;
	#stepEndUs = 0;
	/** By event kind id. */
	readonly #readers: (Read[] | undefined)[] = [];
	readonly #series: readonly Map<string, Series>[];
	readonly #finalLosses = new Map<number, FinalLoss>();
	readonly #clock: Clock;

	constructor({ quantities, allQuantities }: ServiceTables, plan: Plan, stepUs: number, commandsUs: readonly number[]) {
		this.#series = allQuantities.map(() => new Map());
		this.#plan = plan;
		this.#stepUs = stepUs;
		this.#commandsUs = commandsUs;
		this.#clock = { plan, atUs: 0, stepStartUs: 0 };
		this.#watchFinalLosses();
		for (const [index, quantity] of allQuantities.entries()) {
			const isMeasured = plan.nodes.map(({ services }) =>
				services.some(({ service }) => quantities.get(service)?.includes(quantity)),
			);
			if (isMeasured.includes(true)) this.#watch(index, quantity.signal, isMeasured);
		}
	}

	get measurements(): Measurements {
		return {
			stepUs: this.#stepUs,
			commandsUs: this.#commandsUs,
			series: this.#series.map((own) => new Map([...own].map(([pattern, { samples }]) => [pattern, samples]))),
			finalLosses: [...this.#finalLosses.values()].slice(0, finalLossesMax),
		};
	}

	onEvent(words: Int32Array, start: number): void {
		const readers = this.#readers[words[start + recordKindWord] as number];
		if (readers === undefined) return;
		const clock = this.#clock;
		clock.atUs = readUs(words, start + recordAtWord);
		if (clock.atUs >= this.#stepEndUs) this.#beginStep(clock.atUs);
		for (const read of readers) read(words, start, words[start + recordNodeWord] as number);
	}

	#beginStep(atUs: number): void {
		const nextCommandUs = (): number => this.#commandsUs[this.#nextCommand] ?? Number.POSITIVE_INFINITY;
		while (nextCommandUs() <= atUs) this.#nextCommand++;
		this.#clock.stepStartUs = atUs;
		this.#stepEndUs = Math.min(atUs - (atUs % this.#stepUs) + this.#stepUs, nextCommandUs());
	}

	#on(kind: EventKind, read: Read): void {
		this.kindIds.add(kindId(kind));
		this.#readers[kindId(kind)] = [...(this.#readers[kindId(kind)] ?? []), read];
	}

	#nameOf(node: number): string {
		return this.#plan.nodes[node]?.name ?? "";
	}

	#watch(index: number, signal: Signal, isMeasured: readonly boolean[]): void {
		const byPattern = this.#series[index] as Map<string, Series>;
		if (signal.kind === "logLines") {
			this.#watchLog(byPattern, isMeasured);
			return;
		}
		const series = new Series(this.#clock, isPeak(signal));
		byPattern.set("", series);
		const add: Add = (node, value = 1, describe = undefined) => series.add(node, value, describe);
		const name = this.#plan.names.indexOf(signal.name);
		const on = (kind: NamedKind, read: Read): void => {
			const nameOffset = offsetOf(kind, "name");
			this.#on(kind, (words, start, node) => {
				if (words[start + nameOffset] === name && isMeasured[node]) read(words, start, node);
			});
		};
		if (name >= 0) this.#subscribe(signal, on, add);
	}

	#subscribe(signal: Signal, on: (kind: NamedKind, read: Read) => void, add: Add): void {
		const count: Read = (_words, _start, node) => add(node);
		switch (signal.kind) {
			case "timers":
				on("timerFired", count);
				break;
			case "sentMessages":
				on("messageSent", (words, start, node) => {
					if (words[start + offsets.sent.inReplyTo] === 0) add(node);
				});
				break;
			case "replies":
				on("messageSent", (words, start, node) => {
					if (words[start + offsets.sent.inReplyTo] !== 0) add(node);
				});
				break;
			case "lostRequests":
				this.#watchLostRequests(on, add);
				break;
			case "spans":
				on("spanFinished", count);
				break;
			case "failedSpans":
				on("spanFinished", (words, start, node) => {
					if (spanStatuses[words[start + offsets.status] as number] === "error") add(node);
				});
				break;
			case "spanDuration":
				on("spanFinished", (words, start, node) =>
					add(node, this.#clock.atUs - readUs(words, start + offsets.spanStart)),
				);
				break;
			case "measurement":
				on("measured", (words, start, node) => add(node, readUs(words, start + offsets.measured)));
				break;
			case "facts":
				on("factStated", signal.counts === undefined ? count : factReader(signal, add));
				break;
			case "backlog":
			case "responseTime":
				this.#watchRequests(signal.kind, on, add);
				break;
			case "logLines":
				// They have no name to subscribe to; see `#watchLog`.
				break;
		}
	}

	#watchLostRequests(on: (kind: NamedKind, read: Read) => void, add: Add): void {
		const { sent, dropped } = offsets;
		/** For each node, the sequence numbers of its requests. The event of a loss does not tell them from replies. */
		const requests = this.#plan.nodes.map(() => new Set<number | undefined>());
		on("messageSent", (words, start, node) => {
			if (words[start + sent.inReplyTo] === 0) requests[node]?.add(words[start + sent.sequence]);
		});
		on("messageDropped", (words, start, node) => {
			const wasRequest = requests[node]?.delete(words[start + dropped.sequence]);
			if (wasRequest) add(node, 1, () => `one to ${this.#nameOf(words[start + dropped.to] as number)}`);
		});
	}

	#watchRequests(
		kind: "backlog" | "responseTime",
		on: (kind: NamedKind, read: Read) => void,
		add: (node: number, value: number) => void,
	): void {
		const { delivered, sent } = offsets;
		/** For each node, the arrival times of its unanswered requests. */
		const arrivals = this.#plan.nodes.map(() => new Map<number, number>());
		const keyOf = (sequence: number | undefined, sender: number | undefined): number =>
			(sequence as number) * arrivals.length + (sender as number);
		on("messageDelivered", (words, start, node) => {
			if (words[start + delivered.copy] !== 0 || words[start + delivered.inReplyTo] !== 0) return;
			const own = arrivals[node] as Map<number, number>;
			own.set(keyOf(words[start + delivered.sequence], words[start + delivered.from]), this.#clock.atUs);
			if (kind === "backlog") add(node, own.size);
		});
		on("messageSent", (words, start, node) => {
			const key = keyOf(words[start + sent.inReplyTo], words[start + sent.to]);
			const arrivedUs = arrivals[node]?.get(key);
			arrivals[node]?.delete(key);
			if (kind === "responseTime" && arrivedUs !== undefined) add(node, this.#clock.atUs - arrivedUs);
		});
		this.#on("nodeCrashed", (_words, _start, node) => arrivals[node]?.clear());
	}

	#watchLog(byPattern: Map<string, Series>, isMeasured: readonly boolean[]): void {
		this.#on("logLine", (words, start, node) => {
			const line = isMeasured[node] ? decodeOrNull(bodyOf(words, start)) : null;
			if (typeof line !== "string") return;
			const pattern = line.slice(0, patternCharsMax).replaceAll(/\d+/g, "0");
			if (!byPattern.has(pattern) && byPattern.size < patternsMax)
				byPattern.set(pattern, new Series(this.#clock, false));
			byPattern.get(pattern)?.add(node, 1, () => quoted(line));
		});
	}

	#watchFinalLosses(): void {
		const { sent, dropped } = offsets;
		const { nodes, names } = this.#plan;
		const programMessage = programMessageIndex(this.#plan);
		const routeOf = (name: number, from: number, to: number): number =>
			(name * nodes.length + from) * nodes.length + to;
		const latestSequences = new Map<number, number | undefined>();
		this.#on("messageSent", (words, start, from) => {
			const route = routeOf(words[start + sent.name] as number, from, words[start + sent.to] as number);
			latestSequences.set(route, words[start + sent.sequence]);
			if (this.#finalLosses.size > 0) this.#finalLosses.delete(route);
		});
		this.#on("messageDropped", (words, start, from) => {
			const nameIndex = words[start + dropped.name] as number;
			const to = words[start + dropped.to] as number;
			const name = nameIndex === programMessage ? "message" : `“${names[nameIndex]}”`;
			const route = routeOf(nameIndex, from, to);
			if (latestSequences.get(route) === words[start + dropped.sequence])
				this.#finalLosses.set(route, {
					atUs: this.#clock.atUs,
					from,
					to,
					name,
					isFromProgram: nameIndex === programMessage,
				});
		});
	}
}

function factReader({ name, counts }: Extract<Signal, { kind: "facts" }>, add: (node: number) => void): Read {
	const previous = new Map<number, PlainValue>();
	return (words, start, node) => {
		const value = decodeOrNull(bodyOf(words, start));
		if (isMalformedFact(name, value)) return;
		if (counts?.(value, previous.get(node))) add(node);
		previous.set(node, value);
	};
}
