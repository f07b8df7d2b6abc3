/** Finds the periods in which some work of one kind, such as a request, has waited far longer than usual. Pure. */
import { usPerSecond } from "../units.ts";
import type { Trouble } from "./health.ts";

export interface WaitKind {
	/** A clause for the time when some is overdue: "requests are overdue". */
	readonly text: string;
	/** Shorter waits are never overdue. Default: a second. */
	readonly limitUsMin?: number;
}

/** For work whose duration depends on its size, such as saving a file. */
export const bulkLimitUsMin = 5 * usPerSecond;
/** Work is overdue after this multiple of the mean wait. */
const meanMultiple = 5;
/** Bounds the memory, because a session file can claim any number. */
const entriesMax = 100_000;

interface Wait {
	readonly node: number;
	readonly fromUs: number;
	readonly dueUs: number;
}

export class WaitList {
	readonly #kind: WaitKind;
	readonly #nowUs: () => number;
	readonly #pending = new Map<string | number, Wait>();
	/** Disjoint and ascending. */
	readonly #periods: { readonly fromUs: number; readonly endUs: number }[] = [];
	/** Of the work that was in time, so that an outage does not raise the limit. */
	#totalUs = 0;
	#count = 0;

	/** @param nowUs the time of the event that is being handled */
	constructor(kind: WaitKind, nowUs: () => number) {
		this.#nowUs = nowUs;
		this.#kind = kind;
	}

	/** Work that is already pending keeps its time. */
	begin(key: string | number, node: number): void {
		const atUs = this.#nowUs();
		if (this.#pending.has(key) || this.#pending.size === entriesMax) return;
		const usualUs = (meanMultiple * this.#totalUs) / Math.max(1, this.#count);
		const { limitUsMin = usPerSecond } = this.#kind;
		this.#pending.set(key, { node, fromUs: atUs, dueUs: atUs + Math.max(limitUsMin, Math.round(usualUs)) });
	}

	end(key: string | number): void {
		const atUs = this.#nowUs();
		const wait = this.#pending.get(key);
		if (wait === undefined) return;
		this.#pending.delete(key);
		if (atUs <= wait.dueUs) {
			this.#totalUs += atUs - wait.fromUs;
			this.#count++;
			return;
		}
		let fromUs = wait.dueUs;
		while ((this.#periods.at(-1)?.endUs ?? -1) >= fromUs) fromUs = Math.min(fromUs, this.#periods.pop()?.fromUs ?? 0);
		if (this.#periods.length < entriesMax) this.#periods.push({ fromUs, endUs: atUs });
	}

	/** Nobody waits on a node that has crashed. */
	endAllOf(node: number): void {
		for (const [key, wait] of this.#pending) if (wait.node === node) this.end(key);
	}

	/** The last one can begin after the end of the log: it is when pending work will be overdue. */
	get troubles(): readonly Trouble[] {
		let dueUs = Number.POSITIVE_INFINITY;
		for (const wait of this.#pending.values()) dueUs = Math.min(dueUs, wait.dueUs);
		const ended = this.#periods.filter(({ endUs }) => endUs < dueUs);
		const fromUs = Math.min(dueUs, this.#periods[ended.length]?.fromUs ?? dueUs);
		const periods = this.#pending.size === 0 ? ended : [...ended, { fromUs, endUs: null }];
		const { text } = this.#kind;
		return periods.map((period) => ({ kind: "overdue", id: text, ...period, lastLossUs: null, text }));
	}
}
