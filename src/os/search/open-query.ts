/** A query that some servers have not answered yet. The first answer for each part counts. Pure. */
import { required } from "../../shared/errors.ts";

export class OpenQuery {
	readonly number: number;
	readonly startedUs: number;
	readonly #open: Set<number>;
	/** Requests in flight for each part. */
	readonly #tries: number[];
	readonly late: number[] = [];
	pages = 0;
	/** A part has no answer, and no request is in flight. */
	isFailed = false;

	constructor(number: number, { parts, startedUs }: { readonly parts: number; readonly startedUs: number }) {
		this.number = number;
		this.startedUs = startedUs;
		this.#open = new Set(Array.from({ length: parts }, (_, part) => part));
		this.#tries = Array.from({ length: parts }, () => 0);
	}

	get isOver(): boolean {
		return this.#open.size === 0 || this.isFailed;
	}

	/** Parts without an answer. */
	get open(): readonly number[] {
		return [...this.#open];
	}

	ask(part: number): void {
		this.#tries[part] = required(this.#tries[part], "the part's request count") + 1;
	}

	answer(part: number, { pages, isLate }: { readonly pages: number; readonly isLate: boolean }): void {
		if (!this.#open.delete(part)) return;
		this.pages += pages;
		if (isLate) this.late.push(part);
	}

	/** A request for this part has no answer. */
	fail(part: number): void {
		this.#tries[part] = required(this.#tries[part], "the part's request count") - 1;
		if (this.#open.has(part) && this.#tries[part] === 0) this.isFailed = true;
	}
}
