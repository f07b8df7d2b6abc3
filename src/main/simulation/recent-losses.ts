/**
 * Log observer that retains the latest lost messages, so that a window can show where they were lost. The log does not record how
 * far a message got, so that is taken from the previous in-flight report. Runs on the cluster thread.
 */
import type { InFlightSummary } from "../../core/network/network.ts";
import { kindId, offsetOf, readUs, recordAtWord, recordKindWord, recordNodeWord } from "../../shared/event-record.ts";
import type { Plan } from "../../shared/plan.ts";

export interface LostMessage extends InFlightSummary {
	/** Between `enteredUs` and `arrivesUs`, the time at which it would have reached the end of its link. */
	readonly lostUs: number;
}

interface Loss {
	readonly flight: LostMessage;
	/** Link of the drop event, or -1. */
	readonly link: number;
}

const retainedMax = 64;

const linkHealed = kindId("linkHealed");
const networkHealed = kindId("networkHealed");
const healedWord = offsetOf("linkHealed", "link");
const sequenceWord = offsetOf("messageDropped", "sequence");
const copyWord = offsetOf("messageDropped", "copy");
const toWord = offsetOf("messageDropped", "to");
const nameWord = offsetOf("messageDropped", "name");
const linkWord = offsetOf("messageDropped", "link");

const keyOf = ({ from, sequence, copy }: { readonly from: number; readonly sequence: number; readonly copy: number }): string => `${from}:${sequence}:${copy}`;

export class RecentLosses {
	readonly kindIds: ReadonlySet<number> = new Set([kindId("messageDropped"), linkHealed, networkHealed]);
	readonly #plan: Plan;
	#lost: Loss[] = [];
	/** Number of latest losses that were not yet matched with in-flight messages. */
	#unmatchedCount = 0;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	onEvent(words: Int32Array, start: number): void {
		const kind = words[start + recordKindWord];
		if (kind === networkHealed) this.#remove(() => true);
		else if (kind === linkHealed) this.#remove(({ link }) => link === words[start + healedWord]);
		else this.#add(words, start);
	}

	/** Losses are hidden once their fault is healed. */
	#remove(isHealed: (loss: Loss) => boolean): void {
		this.#lost = this.#lost.filter((loss) => !isHealed(loss));
		this.#unmatchedCount = Math.min(this.#unmatchedCount, this.#lost.length);
	}

	#add(words: Int32Array, start: number): void {
		const from = words[start + recordNodeWord] as number;
		const to = words[start + toWord] as number;
		const link = words[start + linkWord] as number;
		const lostUs = readUs(words, start + recordAtWord);
		const flight: LostMessage = {
			...this.#crossing({ from, to, link }),
			from,
			to,
			sequence: words[start + sequenceWord] as number,
			copy: words[start + copyWord] as number,
			name: words[start + nameWord] as number,
			isReply: false, // not recorded in the drop event
			enteredUs: lostUs,
			arrivesUs: lostUs,
			lostUs,
		};
		this.#lost.push({ flight, link });
		this.#unmatchedCount++;
		if (this.#lost.length >= 2 * retainedMax) this.#lost = this.#lost.slice(-retainedMax);
	}

	/** @param inFlight the in-flight messages at the previous call */
	since(fromUs: number, inFlight: readonly InFlightSummary[]): readonly LostMessage[] {
		this.#lost = this.#lost.filter(({ flight: { lostUs } }) => lostUs >= fromUs).slice(-retainedMax);
		const first = Math.max(0, this.#lost.length - this.#unmatchedCount);
		this.#unmatchedCount = 0;
		if (first < this.#lost.length && inFlight.length > 0) this.#matchFlights(first, inFlight);
		return this.#lost.map(({ flight }) => flight);
	}

	#matchFlights(first: number, inFlight: readonly InFlightSummary[]): void {
		const flightsByKey = new Map(inFlight.map((flight) => [keyOf(flight), flight]));
		for (let i = first; i < this.#lost.length; i++) {
			const { flight, link } = this.#lost[i] as Loss;
			const lastSeen = flightsByKey.get(keyOf(flight));
			// A message that has moved to another link is no longer where it was seen.
			if (lastSeen === undefined || lastSeen.link !== link) continue;
			const { direction, enteredUs, isReply } = lastSeen;
			const arrivesUs = Number.isFinite(lastSeen.arrivesUs) ? Math.max(lastSeen.arrivesUs, flight.lostUs) : flight.lostUs;
			this.#lost[i] = { link, flight: { ...flight, link, direction, enteredUs, arrivesUs, isReply } };
		}
	}

	/** Infers the direction from the link's ends. Gives link -1 for a link between two switches. */
	#crossing({ from, to, link }: { readonly from: number; readonly to: number; readonly link: number }): Pick<InFlightSummary, "link" | "direction"> {
		const ends = this.#plan.links[link];
		if (ends === undefined) return { link: -1, direction: "forward" };
		if (ends.a === from || ends.b === to) return { link, direction: "forward" };
		if (ends.b === from || ends.a === to) return { link, direction: "backward" };
		return { link: -1, direction: "forward" };
	}
}
