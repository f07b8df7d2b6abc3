/**
 * The programs of jobs. A program is a series of steps. Each step computes a new state from the previous one, and
 * depends only on this state, its number and the argument. So another node can repeat it with the same result. Pure.
 */
import type { PlainValue } from "../../core/node-api.ts";

export interface Program {
	readonly name: string;
	/** The meaning of the argument, for `help`. */
	readonly usage: string;
	readonly argumentMin: number;
	readonly argumentMax: number;
	/** Infinity: the program never ends. */
	steps(argument: number): number;
	/** CPU time of a step at normal speed. */
	stepUs(step: number, argument: number): number;
	readonly initial: PlainValue;
	run(step: number, argument: number, state: PlainValue): PlainValue;
	answer(state: PlainValue, argument: number): string;
	/** Only if ranges of its steps can run at the same time, each from `initial`: combines their last states. */
	merge?(states: readonly PlainValue[]): PlainValue;
}

const candidatesPerStep = 50_000;
const candidateUs = 1;

/** Number of primes from `from` to `to`, without `to` (a segment of the sieve of Eratosthenes). */
export function countPrimes(from: number, to: number): number {
	const start = Math.max(2, from);
	if (to <= start) return 0;
	const crossed = new Uint8Array(to - start);
	for (const prime of primesUpTo(Math.floor(Math.sqrt(to)))) {
		for (let multiple = Math.max(prime * prime, Math.ceil(start / prime) * prime); multiple < to; multiple += prime)
			crossed[multiple - start] = 1;
	}
	let count = 0;
	// An iterator would take longer than the sieve itself.
	for (let index = 0; index < crossed.length; index++) count += 1 - (crossed[index] as number);
	return count;
}

function primesUpTo(last: number): number[] {
	const crossed = new Uint8Array(last + 1);
	const primes: number[] = [];
	for (let number = 2; number <= last; number++) {
		if (crossed[number] === 1) continue;
		primes.push(number);
		for (let multiple = number * number; multiple <= last; multiple += number) crossed[multiple] = 1;
	}
	return primes;
}

const primes: Program = {
	name: "primes",
	usage: "primes N: how many primes there are up to N",
	argumentMin: 1,
	argumentMax: 20_000_000,
	steps: (argument) => Math.ceil((argument + 1) / candidatesPerStep),
	stepUs: (step, argument) => candidateUs * Math.min(candidatesPerStep, argument + 1 - step * candidatesPerStep),
	initial: 0,
	run: (step, argument, state) =>
		(state as number) + countPrimes(step * candidatesPerStep, Math.min(argument + 1, (step + 1) * candidatesPerStep)),
	answer: (state, argument) => `there are ${state as number} primes up to ${argument}`,
	merge: (states) => (states as readonly number[]).reduce((sum, count) => sum + count, 0),
};

/** The longest chain of the Collatz rule that starts below N. The steps need different times. */
function longestChain(
	from: number,
	to: number,
	best: readonly [start: number, length: number],
): readonly [number, number] {
	let [start, longest] = best;
	for (let number = Math.max(1, from); number < to; number++) {
		let length = 1;
		for (let value = number; value !== 1; value = value % 2 === 0 ? value / 2 : 3 * value + 1) length++;
		if (length > longest) {
			start = number;
			longest = length;
		}
	}
	return [start, longest];
}

const startsPerStep = 2_000;

const collatz: Program = {
	name: "collatz",
	usage: "collatz N: the longest chain of the 3n+1 rule that starts below N",
	argumentMin: 2,
	argumentMax: 1_000_000,
	steps: (argument) => Math.ceil(argument / startsPerStep),
	stepUs: () => 40_000,
	initial: [1, 1],
	run: (step, argument, state) =>
		longestChain(
			step * startsPerStep,
			Math.min(argument, (step + 1) * startsPerStep),
			state as readonly [number, number],
		),
	answer: (state, argument) => {
		const [start, length] = state as readonly [number, number];
		return `the longest chain below ${argument} starts at ${start} and has ${length} numbers`;
	},
};

/** Shows what happens to a program that never ends. */
const forever: Program = {
	name: "forever",
	usage: "forever: never ends",
	argumentMin: 0,
	argumentMax: 1_000_000,
	steps: () => Number.POSITIVE_INFINITY,
	stepUs: () => 50_000,
	initial: 0,
	run: (step) => step,
	answer: () => "",
};

export const programs: ReadonlyMap<string, Program> = new Map(
	[primes, collatz, forever].map((program) => [program.name, program]),
);

/** Runs all steps at once. */
export function answerOf({ steps, initial, run, answer }: Program, argument: number): string {
	let state = initial;
	for (let step = 0; step < steps(argument); step++) state = run(step, argument, state);
	return answer(state, argument);
}
