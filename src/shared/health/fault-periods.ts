/** Pairs the faults of a run with their repairs, by the slots that their events change. Pure. */
import { type Command, commandKinds, descriptors } from "../command/command.ts";
import type { CommandOwner } from "../command/command-owners.ts";
import type { LinkChange } from "../command/control-marks.ts";
import type { Recount } from "../command/descriptor.ts";
import { faultEvents } from "../command/fault-events.ts";
import { settingsOf, slotsEndedBy } from "../command/fault-slots.ts";
import { parseLinkProperty } from "../command/link-properties.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import { decodeOrNull } from "../events/preview.ts";
import type { Source, Telling } from "../narration/narration.ts";
import { who } from "../narration/turning-point.ts";
import { listText } from "../narration/turning-point-text.ts";
import { type NodeNoun, plainNodeNoun } from "../plan/node-noun.ts";
import { pluralise } from "../plural.ts";
import { countUntil } from "./count-until.ts";
import type { FaultPeriod } from "./health.ts";

/** The command that caused a fault. */
export interface FaultOrigin {
	readonly line: string;
	readonly owner: CommandOwner | null;
	/** The same object for all events of one line. */
	readonly outcome: object;
}

/** `linkName` tells the faults of different links apart. */
export type FaultTelling = Telling & Pick<Recount, "title"> & { readonly linkName?: string };

export interface FaultChange {
	readonly atUs: number;
	readonly isRepair: boolean;
}

interface TroubleStart {
	/** The beginning of a unit of work that failed or was late. */
	readonly fromUs: number;
	readonly noticedUs: number;
}

interface TrackedFault {
	readonly source: Source;
	readonly kind: string;
	readonly origin: FaultOrigin | null;
	readonly telling: FaultTelling;
	readonly subjects: string[];
	readonly slots: string[];
	readonly effects: string[];
	openCount: number;
	endUs: number;
	servedUs: number | null;
}

/** Bounds the memory, because a session file can claim any number. */
const faultsMax = 20_000;
export const effectsMax = 4;
/** Bounds the time of a query. */
const repairsSearchedMax = 64;
/** A request that began at most this long before a fault was simply in transit. */
const inTransitUsMax = 250_000;
/** So was slow work that had used at most this share of its time. */
const inTransitRatioMax = 0.25;

/** By event kind. */
export const commandKindsByEvent: ReadonlyMap<string, Command["kind"]> = new Map(
	commandKinds.flatMap((kind) => Object.keys(descriptors[kind].events).map((event) => [event, kind] as const)),
);

/** As much of the event's command as its slots depend on. */
function commandOf({ kind: eventKind, node, fields, body }: DecodedEvent): Command {
	const kind = commandKindsByEvent.get(eventKind);
	// A forged event can lack its node.
	const hasNodes = node >= 0 || (kind !== undefined && descriptors[kind].target === "nodes");
	if (fields.link === undefined) return { kind, ...(hasNodes && { nodes: node < 0 ? [] : [node] }) } as Command;
	const property = parseLinkProperty((decodeOrNull(body) as LinkChange)?.property);
	return { kind, link: fields.link, direction: fields.direction, property } as Command;
}

function nounOf(kind: string): readonly [one: string, many: string] {
	const event = faultEvents.get(kind);
	return event?.role === "fault" ? event.noun : ["fault", "faults"];
}

/** Empty for a fault of links or of the network. */
function nodeNamesOf({ subjects, telling }: TrackedFault): readonly string[] {
	return telling.subjectNoun === undefined ? [...new Set(subjects)].filter((subject) => subject !== "") : [];
}

function nameOf(fault: TrackedFault, nodeNoun: NodeNoun): string {
	const { kind, subjects, telling } = fault;
	const [one, many] = nounOf(kind);
	const nodeNames = nodeNamesOf(fault);
	if (nodeNames.length > 0) return `the ${one} of ${listText(nodeNames, nodeNoun.many)}`;
	if (subjects.length > 1) return pluralise(subjects.length, one, many);
	return telling.linkName === undefined ? `the ${one}` : `the ${one} (${telling.linkName})`;
}

function toPeriod(fault: TrackedFault, nodeNoun: NodeNoun): FaultPeriod {
	const { source, kind, origin, telling, subjects, slots, effects, openCount, endUs, servedUs } = fault;
	const sentence = subjects.length > 1 ? (telling.pluralText ?? telling.text) : (telling.title ?? telling.text);
	return {
		atUs: source.atUs,
		index: source.index,
		endUs: openCount > 0 ? null : endUs,
		owner: origin?.owner ?? null,
		line: origin?.line ?? "",
		kind,
		text: sentence.replace(who, () => listText(subjects, telling.subjectNoun ?? nodeNoun.many)),
		name: nameOf(fault, nodeNoun),
		slots: [...slots],
		effects: [...effects],
		servedUs,
	};
}

export class FaultPeriods {
	readonly #faults: TrackedFault[] = [];
	/** By slot. */
	readonly #open = new Map<string, TrackedFault>();
	/** A request has succeeded after each of the faults before this position. */
	#servedCount = 0;
	/** For each fault, its time, and the time since which a request can have been waiting without any trouble. */
	readonly #timesUs: number[] = [];
	readonly #calmSinceUs: number[] = [];
	/** In log order. `faultUs` is the time of the fault that it ended, or 0 if it left no fault. */
	readonly #repairs: { readonly atUs: number; readonly faultUs: number }[] = [];
	readonly #nodeNoun: NodeNoun;

	constructor(nodeNoun = plainNodeNoun) {
		this.#nodeNoun = nodeNoun;
	}

	/** Infinite if there is none. */
	get firstFaultUs(): number {
		return this.#timesUs[0] ?? Number.POSITIVE_INFINITY;
	}

	/** The faults of commands, and all repairs, in order of time. A fault that a node causes is only a consequence. */
	get changes(): readonly FaultChange[] {
		const faults = this.#faults
			.filter(({ origin }) => origin !== null)
			.map(({ source }) => ({ atUs: source.atUs, isRepair: false }));
		const repairs = this.#repairs.map(({ atUs }) => ({ atUs, isRepair: true }));
		return [...faults, ...repairs].sort((a, b) => a.atUs - b.atUs);
	}

	get isAnyActive(): boolean {
		return this.#open.size > 0;
	}

	/** In log order. */
	get items(): readonly FaultPeriod[] {
		return this.#faults.map((fault) => toPeriod(fault, this.#nodeNoun));
	}

	/** Ends the faults that the event repairs or replaces. */
	end(event: DecodedEvent): void {
		const command = commandOf(event);
		for (const slot of [...settingsOf(command).map(({ slot }) => slot), ...slotsEndedBy(command, this.#open.keys())]) {
			const fault = this.#open.get(slot);
			if (fault === undefined) continue;
			this.#open.delete(slot);
			fault.openCount--;
			fault.endUs = event.atUs;
			this.#repairs.push({ atUs: event.atUs, faultUs: this.isAnyActive ? fault.source.atUs : 0 });
		}
	}

	begin(event: DecodedEvent, source: Source, telling: FaultTelling, origin: FaultOrigin | null): void {
		this.end(event);
		const latest = this.#faults.at(-1);
		const isSameCommand = origin !== null && latest?.origin?.outcome === origin.outcome && latest.kind === event.kind;
		if (!isSameCommand && this.#faults.length === faultsMax) return;
		const lists = { subjects: [], slots: [], effects: [] };
		const fault: TrackedFault = isSameCommand
			? latest
			: { source, kind: event.kind, origin, telling, ...lists, openCount: 0, endUs: source.atUs, servedUs: null };
		if (!isSameCommand) this.#add(fault);
		fault.subjects.push(telling.subject ?? "");
		const command = commandOf(event);
		if (descriptors[command.kind].active === undefined) return;
		for (const { slot } of settingsOf(command)) {
			fault.slots.push(slot);
			fault.openCount++;
			this.#open.set(slot, fault);
		}
	}

	/** Whether a fault began in this period, both ends included. */
	hasBegunBetween(fromUs: number, toUs: number): boolean {
		return countUntil(this.#timesUs, toUs) > countUntil(this.#timesUs, fromUs - 1);
	}

	/** The first repair from `fromUs` on that can have ended a trouble, because its fault was earlier. Infinite if none. */
	repairUsAfter({ fromUs, noticedUs }: TroubleStart): number {
		const first = countUntil(this.#repairs, fromUs - 1, ({ atUs }) => atUs);
		const repair = this.#repairs.slice(first, first + repairsSearchedMax).find(({ faultUs }) => faultUs <= noticedUs);
		return repair?.atUs ?? Number.POSITIVE_INFINITY;
	}

	/**
	 * When a trouble began. If a fault hit a request in transit, that is the time of the fault, not of the request.
	 * @param servedSinceUs the beginning of the last such request that was served, which clears the faults before it
	 */
	onsetOf({ fromUs, noticedUs }: TroubleStart, servedSinceUs: number): number {
		const next = countUntil(this.#timesUs, fromUs - 1);
		const faultUs = this.#timesUs[next];
		if (faultUs === undefined || faultUs > noticedUs) return fromUs;
		const isCleared = servedSinceUs >= (this.#timesUs[next - 1] ?? 0);
		const isYoung = faultUs - fromUs <= (noticedUs - fromUs) * inTransitRatioMax;
		return isCleared || isYoung || fromUs >= (this.#calmSinceUs[next] as number) ? faultUs : fromUs;
	}

	/** Adds to the fault that has just happened. */
	addEffect(text: string, { atUs }: Source): void {
		const fault = this.#faults.at(-1);
		if (fault?.source.atUs === atUs && fault.effects.length < effectsMax) fault.effects.push(text);
	}

	onServed({ startedUs, atUs }: { readonly startedUs: number; readonly atUs: number }): void {
		let fault = this.#faults[this.#servedCount];
		while (fault !== undefined && fault.source.atUs <= startedUs) {
			fault.servedUs = atUs;
			fault = this.#faults[++this.#servedCount];
		}
	}

	#add(fault: TrackedFault): void {
		const { atUs } = fault.source;
		const calmSinceUs = this.isAnyActive ? atUs : (this.#repairs.at(-1)?.atUs ?? Number.NEGATIVE_INFINITY);
		this.#calmSinceUs.push(Math.min(calmSinceUs, atUs - inTransitUsMax));
		this.#timesUs.push(atUs);
		this.#faults.push(fault);
	}
}
