/** The answers of programs for the model, computed at once and by other methods than the tasks use. Pure. */
import { required } from "../../../shared/errors.ts";
import { programs } from "../../jobs/programs.ts";
import type { ProgramRun } from "./system.ts";

/**
 * Counts the numbers that no smaller prime divides, for each value of `limit / k`. It takes about limit^(3/4) steps.
 * @source Legendre's formula; Lagarias, Miller and Odlyzko, Computing π(x): the Meissel-Lehmer method (1985), section 1
 */
function countPrimesUpTo(limit: number): number {
	const root = Math.floor(Math.sqrt(limit));
	/** The candidates up to `index`, and up to `limit / index`. */
	const small = Array.from({ length: root + 1 }, (_, index) => index - 1);
	const large = Array.from({ length: root + 1 }, (_, index) => (index === 0 ? 0 : Math.floor(limit / index) - 1));
	const countUpTo = (value: number): number =>
		(value <= root ? small[value] : large[Math.floor(limit / value)]) as number;
	for (let prime = 2; prime <= root; prime++) {
		const smallerPrimes = countUpTo(prime - 1);
		if (countUpTo(prime) === smallerPrimes) continue;
		const afterSieving = (value: number): number =>
			countUpTo(value) - countUpTo(Math.floor(value / prime)) + smallerPrimes;
		for (let index = 1; index <= root && limit / index >= prime * prime; index++) {
			const value = Math.floor(limit / index);
			large[index] = afterSieving(value);
		}
		for (let value = root; value >= prime * prime; value--) small[value] = afterSieving(value);
	}
	return countUpTo(limit);
}

/** Each chain is followed only until it falls below its start. */
function longestChainBelow(limit: number): readonly [start: number, length: number] {
	const lengths = new Uint16Array(limit);
	lengths[1] = 1;
	let best = 1;
	for (let start = 2; start < limit; start++) {
		let steps = 0;
		let value = start;
		for (; value >= start; steps++) value = value % 2 === 0 ? value / 2 : 3 * value + 1;
		lengths[start] = steps + (lengths[value] as number);
		if ((lengths[start] as number) > (lengths[best] as number)) best = start;
	}
	return [best, lengths[best] as number];
}

export function expectedAnswer({ program, argument }: ProgramRun): string {
	const state = program === "primes" ? countPrimesUpTo(argument) : longestChainBelow(argument);
	return required(programs.get(program), "a program of the shell").answer(state, argument);
}
