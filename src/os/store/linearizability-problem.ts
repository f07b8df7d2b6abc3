/**
 * Prepares a history for the linearizability search: numbers its values, orders its calls and groups the unanswered
 * ones. Pure.
 */
import { type Effect, isAnswered } from "./linearizability-model.ts";

export type Step = Effect<number>;

/**
 * Unanswered changes with the same condition and value. Once called they are interchangeable, so only their number
 * matters.
 */
export interface Group {
	readonly requires: number | undefined;
	readonly writes: number;
}

export interface Problem {
	/** Calls and answers in order of time. At equal times calls come first. */
	readonly edges: readonly { readonly step: Step; readonly isCall: boolean; readonly atUs: number }[];
	readonly groups: readonly Group[];
	readonly groupOf: ReadonlyMap<Step, number>;
	readonly writeGroups: readonly number[];
	readonly initialValue: number;
	/** For each value that cannot return once it is replaced: when the last call that requires it begins. */
	readonly neededUntilUs: ReadonlyMap<number, number>;
}

/** The number of all values that no call tests for: the search need not tell them apart. */
const untested = 0;

export function prepare(effects: readonly Effect[]): Problem {
	const numbers = new Map<string | null, number>();
	for (const { requires, excludes } of effects) {
		for (const value of [requires, excludes])
			if (value !== undefined && !numbers.has(value)) numbers.set(value, numbers.size + 1);
	}
	const numberOf = (value: Effect["writes"]): number | undefined =>
		value === undefined ? undefined : (numbers.get(value) ?? untested);
	const steps = effects.map(
		(effect): Step => ({
			...effect,
			requires: numberOf(effect.requires),
			excludes: numberOf(effect.excludes),
			writes: numberOf(effect.writes),
		}),
	);
	const answered = steps.filter(isAnswered);
	const edges = [
		...steps.map((step) => ({ step, isCall: true, atUs: step.calledUs })),
		...answered.map((step) => ({ step, isCall: false, atUs: step.answeredUs })),
	].sort((a, b) => a.atUs - b.atUs);
	const initialValue = numberOf(null) as number;
	return {
		edges,
		initialValue,
		neededUntilUs: findNeededUntilUs(steps, initialValue),
		...groupUnanswered(steps.filter((step) => !isAnswered(step))),
	};
}

/** Numbers the groups by value, with each value's unconditional writes after its swaps, as `Frontier` expects. */
function groupUnanswered(steps: readonly Step[]): Pick<Problem, "groups" | "groupOf" | "writeGroups"> {
	const conditionsByValue = new Map<number, Set<number>>();
	for (const { requires, writes = untested } of steps) {
		const conditions = conditionsByValue.get(writes) ?? new Set();
		conditionsByValue.set(writes, requires === undefined ? conditions : conditions.add(requires));
	}
	const groups = [...conditionsByValue].flatMap(([writes, conditions]) =>
		[...conditions, undefined].map((requires): Group => ({ requires, writes })),
	);
	const numbers = new Map(groups.map(({ requires, writes }, group) => [`${requires} ${writes}`, group]));
	return {
		groups,
		groupOf: new Map(steps.map((step) => [step, numbers.get(`${step.requires} ${step.writes}`) as number])),
		writeGroups: groups.map(({ writes }) => numbers.get(`${undefined} ${writes}`) as number),
	};
}

function findNeededUntilUs(steps: readonly Step[], initialValue: number): ReadonlyMap<number, number> {
	const sourceCounts = new Map([[initialValue, 1]]);
	for (const { writes } of steps)
		if (writes !== undefined) sourceCounts.set(writes, (sourceCounts.get(writes) ?? 0) + 1);
	const untilUs = new Map<number, number>();
	for (const { requires, isOptional, calledUs } of steps) {
		if (requires !== undefined && !isOptional && sourceCounts.get(requires) === 1)
			untilUs.set(requires, Math.max(calledUs, untilUs.get(requires) ?? calledUs));
	}
	return untilUs;
}
