/** Which values are chosen, from what the acceptors have accepted. No node knows this much. Pure. */
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { majorityOf } from "./fact-names.ts";

export interface Choice {
	readonly ballot: number;
	readonly value: string;
}

export class Choices {
	/** Each chosen value once, with the first ballot in which a majority accepted it. */
	readonly chosen: Choice[] = [];
	readonly #majority: number;
	/** By ballot and value: after a forgotten promise, one ballot can have two values. */
	readonly #acceptors = new RecentMap<string, Set<string | number>>();

	constructor(acceptorCount: number) {
		this.#majority = majorityOf(acceptorCount);
	}

	/** @returns whether this acceptance chooses a new value */
	add(acceptor: string | number, { ballot, value }: Choice): boolean {
		if (this.chosen.some((choice) => choice.value === value)) return false;
		const key = `${ballot} ${value}`;
		const acceptors = (this.#acceptors.get(key) ?? new Set()).add(acceptor);
		this.#acceptors.set(key, acceptors);
		if (acceptors.size < this.#majority) return false;
		this.chosen.push({ ballot, value });
		return true;
	}
}
