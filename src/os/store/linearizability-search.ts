/**
 * Searches for an order of a history's calls. It passes over the history once and keeps every configuration that the
 * single copy can be in. A change is applied only when an answer forces it (just-in-time linearization). Pure.
 *
 * @source Lowe, Testing for Linearizability (2016)
 */
import {
	type Approximation,
	type Budget,
	type Configuration,
	Frontier,
	type FrontierContext,
} from "./linearizability-frontier.ts";
import { type Effect, isAnswered } from "./linearizability-model.ts";
import { type Group, type Problem, prepare, type Step } from "./linearizability-problem.ts";

export type SearchResult =
	| { readonly kind: "explained" }
	/** No order explains the answers to the calls that began up to `untilUs`. */
	| { readonly kind: "impossible"; readonly untilUs: number }
	| { readonly kind: "undecided" };

/** A call that waits for its answer, and its bit in the masks of a configuration. */
interface Pending {
	readonly step: Step;
	readonly bit: bigint;
}

function accepts({ requires, excludes }: Step, value: number): boolean {
	return (requires === undefined || requires === value) && excludes !== value;
}

/** One pass over the history. */
class Pass {
	readonly #problem: Problem;
	readonly #context: FrontierContext;
	readonly #pending = new Map<Step, Pending>();
	readonly #freeBits: bigint[] = [];
	/** The number of unanswered changes called so far, by group. */
	readonly #calledCounts = new Map<number, number>();
	/** Values that an unanswered swap expects. */
	readonly #expectedValues = new Set<number>();
	#configurations: readonly Configuration[];
	/** The latest call that has ruled out a configuration in advance. */
	#lookaheadUs = 0;

	constructor(problem: Problem, budget: Budget, approximation: Approximation) {
		this.#problem = problem;
		this.#context = { budget, approximation, writeGroups: problem.writeGroups };
		this.#configurations = [{ value: problem.initialValue, satisfied: 0n, applied: 0n, used: [] }];
	}

	run(): SearchResult {
		for (const { step, isCall, atUs } of this.#problem.edges) {
			this.#context.budget.steps -= this.#configurations.length;
			if (isCall) this.#call(step);
			else this.#answer(this.#pending.get(step) as Pending);
			if (this.#context.budget.steps < 0) return { kind: "undecided" };
			if (this.#configurations.length === 0) return { kind: "impossible", untilUs: Math.max(atUs, this.#lookaheadUs) };
		}
		return { kind: "explained" };
	}

	#call(step: Step): void {
		const group = this.#problem.groupOf.get(step);
		if (group !== undefined) {
			this.#calledCounts.set(group, (this.#calledCounts.get(group) ?? 0) + 1);
			if (step.requires !== undefined) this.#expectedValues.add(step.requires);
			return;
		}
		const bit = this.#freeBits.pop() ?? 1n << BigInt(this.#pending.size);
		this.#pending.set(step, { step, bit });
		this.#configurations = this.#configurations.map((configuration) => {
			const isSatisfied = step.isOptional || (step.writes === undefined && accepts(step, configuration.value));
			return isSatisfied ? { ...configuration, satisfied: configuration.satisfied | bit } : configuration;
		});
	}

	/**
	 * Extends each configuration by the sequences of changes that end with the answered call. Any other change can wait.
	 */
	#answer(answered: Pending): void {
		const { step, bit } = answered;
		const survivors = new Frontier(this.#context);
		const visited = new Frontier(this.#context);
		const queue: Configuration[] = [];
		const survive = ({ value, satisfied, applied, used }: Configuration): void =>
			void survivors.add({ value, satisfied: satisfied & ~bit, applied: applied & ~bit, used });
		const isFinished = ({ satisfied, applied }: Configuration): boolean =>
			((step.writes === undefined ? satisfied : applied) & bit) !== 0n;
		const visit = (configuration: Configuration): void => {
			if (isFinished(configuration)) survive(configuration);
			else {
				const added = visited.add(configuration);
				if (added !== null) queue.push(added);
			}
		};
		for (const configuration of this.#configurations) {
			if ((configuration.satisfied & bit) !== 0n && !isFinished(configuration)) survive(configuration);
			visit(configuration);
		}
		for (const configuration of queue) {
			if (this.#context.budget.steps < 0) return;
			if (visited.has(configuration)) this.#expand(configuration, answered, visit);
		}
		this.#pending.delete(step);
		this.#freeBits.push(bit);
		this.#configurations = survivors.configurations;
	}

	/** Visits the configurations that one more change leads to. */
	#expand(from: Configuration, answered: Pending, visit: (configuration: Configuration) => void): void {
		const nowUs = answered.step.answeredUs;
		if (this.#isNeededLater(from.value, nowUs)) return;
		this.#context.budget.steps -= this.#pending.size + this.#calledCounts.size;
		const isWanted = this.#wantedValues(from);
		for (const { step, bit } of this.#pending.values()) {
			if (step.writes === undefined || (from.applied & bit) !== 0n || !accepts(step, from.value)) continue;
			if (bit !== answered.bit && step.requires === undefined && !isWanted(step.writes)) continue;
			visit({
				value: step.writes,
				satisfied: from.satisfied | bit | this.#satisfiedBy(step, nowUs),
				applied: from.applied | bit,
				used: from.used,
			});
		}
		for (const [group, calledCount] of this.#calledCounts) {
			const change = this.#problem.groups[group] as Group;
			if (
				(change.requires !== undefined && change.requires !== from.value) ||
				change.writes === from.value ||
				!isWanted(change.writes)
			)
				continue;
			const first = from.used.indexOf(group);
			if (first >= 0 && from.used[first + calledCount - 1] === group) continue;
			const used = [
				...from.used.filter((other) => other <= group),
				group,
				...from.used.filter((other) => other > group),
			];
			visit({
				value: change.writes,
				satisfied: from.satisfied | this.#satisfiedBy(change, nowUs),
				applied: from.applied,
				used,
			});
		}
	}

	/** Whether a call that has not begun yet requires a value that is written only once. Replacing it is a dead end. */
	#isNeededLater(value: number, nowUs: number): boolean {
		const untilUs = this.#problem.neededUntilUs.get(value) ?? nowUs;
		if (untilUs > nowUs) this.#lookaheadUs = Math.max(this.#lookaheadUs, untilUs);
		return untilUs > nowUs;
	}

	/** Tests whether a value lets another call take effect. */
	#wantedValues({ satisfied, applied }: Configuration): (value: number) => boolean {
		const required = new Set<number>();
		const excluded = new Set<number>();
		for (const { step, bit } of this.#pending.values()) {
			if (((step.writes === undefined ? satisfied : applied) & bit) !== 0n) continue;
			if (step.requires !== undefined) required.add(step.requires);
			else if (step.excludes !== undefined) excluded.add(step.excludes);
		}
		return (value) =>
			required.has(value) || this.#expectedValues.has(value) || excluded.size > (excluded.has(value) ? 1 : 0);
	}

	/**
	 * The pending calls that a change satisfies: those that only observe its value and, if it is unconditional, all
	 * unconditional writes, which may have happened unseen just before it. Those writes can still be applied later
	 * instead.
	 */
	#satisfiedBy(change: Pick<Step, "requires" | "writes">, nowUs: number): bigint {
		this.#context.budget.steps -= this.#pending.size >>> 2;
		let mask = 0n;
		for (const { step, bit } of this.#pending.values()) {
			if (
				step.writes === undefined
					? accepts(step, change.writes as number)
					: step.requires === undefined && change.requires === undefined && !this.#isNeededLater(step.writes, nowUs)
			)
				mask |= bit;
		}
		return mask;
	}
}

/**
 * Concurrent and unanswered changes can explain an answer in exponentially many ways, so the passes keep only a few of
 * them, and more in each round. An order found while dropping the rest is real, and so is a failure while merging them.
 */
export function search(effects: readonly Effect[], budget: Budget): SearchResult {
	const problem = prepare(effects);
	let unconditional: Problem | undefined;
	for (let width = 1; ; width *= 4) {
		const dropping: Approximation = { mode: "drop", width, wasApplied: false };
		const result = new Pass(problem, budget, dropping).run();
		if (result.kind !== "impossible" || !dropping.wasApplied) return result;
		// As plain writes, the unanswered swaps form fewer groups. That quickly shows when too few are left to explain the
		// answers.
		unconditional ??= prepare(
			effects.map((effect) => (isAnswered(effect) ? effect : { ...effect, requires: undefined })),
		);
		const counted = new Pass(unconditional, budget, { mode: "merge", width, wasApplied: false }).run();
		if (counted.kind !== "explained") return counted;
		const merging: Approximation = { mode: "merge", width, wasApplied: false };
		const relaxed = new Pass(problem, budget, merging).run();
		if (relaxed.kind !== "explained" || !merging.wasApplied) return relaxed;
	}
}
