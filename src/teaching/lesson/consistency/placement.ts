/**
 * The answer to a `history` question. `chosen` lists the placed operations in the order of their moments. `text` lists
 * these moments, after the word `none` if the student answers that no order exists. Marking reads only the order and
 * that word, so an answer sheet needs no moments. Pure.
 */
import { required } from "../../../shared/errors.ts";
import type { AnswerInput } from "../progress/action-log.ts";
import { describeOperation, formatOperation, type HistoryProblem, historyLimits } from "./history-block.ts";
import { findMistake, findValidOrder, isCompleteOrder, type Order, operationAt, orderedOperations } from "./orders.ts";

export const noOrderWord = "none";

/** A moment is the index of a slot of the time axis. Even the shortest bar has a slot for every operation. */
const slotsPerTimeUnit = historyLimits.operations / historyLimits.durationMin;

export interface Placement {
	/** The slot of each placed operation. No two share one, so the order is never ambiguous. */
	readonly moments: ReadonlyMap<number, number>;
	readonly deniesOrder: boolean;
}

/** Both ends are included. */
export interface SlotRange {
	readonly first: number;
	readonly last: number;
}

export const countSlots = ({ operations }: HistoryProblem): number =>
	Math.max(...operations.map(({ end }) => end)) * slotsPerTimeUnit;

export function barSlots(problem: HistoryProblem, operation: number): SlotRange {
	const { start, end } = operationAt(problem, operation);
	return { first: start * slotsPerTimeUnit, last: end * slotsPerTimeUnit - 1 };
}

export const allowedSlots = (problem: HistoryProblem, operation: number): SlotRange =>
	problem.model === "linearizable" ? barSlots(problem, operation) : { first: 0, last: countSlots(problem) - 1 };

export const orderOf = ({ moments }: Placement): Order =>
	[...moments].sort((a, b) => a[1] - b[1]).map(([operation]) => operation);

/** Moments for an order: each in or after its bar, and as far from the previous one as the allowed slots permit. */
export function placeInOrder(problem: HistoryProblem, order: Order): Placement {
	const moments = new Map<number, number>();
	for (let gap = slotsPerTimeUnit; gap >= 1; gap--) {
		let slot = -gap;
		for (const operation of order) {
			slot = Math.max(slot + gap, barSlots(problem, operation).first + Math.floor(gap / 2));
			moments.set(operation, slot);
		}
		if ([...moments].every(([operation, moment]) => moment <= allowedSlots(problem, operation).last)) break;
	}
	return { moments, deniesOrder: false };
}

/** Moves a moment to a slot, or to the nearest allowed one. If that is taken, it steps over the moments in its way. */
export function moveMoment(
	problem: HistoryProblem,
	{ moments }: Placement,
	{ operation, slot }: { readonly operation: number; readonly slot: number },
): Placement {
	const { first, last } = allowedSlots(problem, operation);
	const target = Math.min(last, Math.max(first, slot));
	const taken = [...moments].flatMap(([other, moment]) => (other === operation ? [] : [moment]));
	const slots = Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
	const free = slots.filter((candidate) => !taken.includes(candidate));
	const after = free.find((candidate) => candidate >= target);
	const before = free.findLast((candidate) => candidate <= target);
	const isForwards = target >= (moments.get(operation) ?? first);
	const nearest = required(isForwards ? (after ?? before) : (before ?? after), "a free slot");
	return { moments: new Map(moments).set(operation, nearest), deniesOrder: false };
}

export function writePlacement(placement: Placement): AnswerInput {
	const chosen = orderOf(placement);
	const slots = chosen.map((operation) => placement.moments.get(operation));
	return { chosen, text: [...(placement.deniesOrder ? [noOrderWord] : []), ...slots].join(" ") };
}

const wordsOf = ({ text }: AnswerInput): readonly string[] => text.split(" ").filter((word) => word !== "");
const deniesOrder = (input: AnswerInput): boolean => wordsOf(input)[0] === noOrderWord;

/** Keeps the order of an input whose moments are missing or do not fit the history. */
export function readPlacement(problem: HistoryProblem, input: AnswerInput): Placement {
	const order = [...new Set(input.chosen)].filter((index) => orderedOperations(problem).includes(index));
	const slots = wordsOf(input).flatMap((word) => (/^\d+$/.test(word) ? [Number(word)] : []));
	const stored = new Map(order.map((operation, position) => [operation, slots[position] ?? -1]));
	const isUsable = [...stored].every(([operation, slot], position) => {
		const { first, last } = allowedSlots(problem, operation);
		return slot >= first && slot <= last && slot > (slots[position - 1] ?? -1);
	});
	return { moments: isUsable ? stored : placeInOrder(problem, order).moments, deniesOrder: deniesOrder(input) };
}

export const isCompleteAnswer = (problem: HistoryProblem, input: AnswerInput): boolean =>
	deniesOrder(input) || isCompleteOrder(problem, input.chosen);

export function isRightAnswer(problem: HistoryProblem, input: AnswerInput): boolean {
	if (deniesOrder(input)) return findValidOrder(problem) === undefined;
	return isCompleteOrder(problem, input.chosen) && findMistake(problem, input.chosen) === undefined;
}

const noOrderText = "No such order exists.";

export function describeAnswer({ operations }: HistoryProblem, input: AnswerInput): string {
	if (deniesOrder(input)) return noOrderText;
	const placed = input.chosen.flatMap((index) => operations[index] ?? []);
	return placed.map(describeOperation).join(", ");
}

export function describeSolution(problem: HistoryProblem): string {
	const chosen = findValidOrder(problem);
	if (chosen === undefined) return noOrderText;
	return `Any order that fits, such as: ${describeAnswer(problem, { chosen, text: "" })}`;
}

/** The rule that an order must obey, in words that complete "the orders that …". */
export function describeOrderRule({ model }: HistoryProblem): string {
	const rules = {
		linearizable: "keep each moment inside its bar",
		sequential: "keep each client's own order",
		causal: "keep every cause before its effects",
	};
	return rules[model];
}

/** The question's rules, which the author's text need not repeat. */
export function describeTask(problem: HistoryProblem): string {
	const scope = problem.model === "causal" ? `all writes and ${problem.client}'s reads` : "all operations";
	return `Order ${scope}, and ${describeOrderRule(problem)}. Each read must return the latest write, or 0 if there is none.`;
}

/** The history and its rules, for a page that does not draw it. */
export const describeProblem = (problem: HistoryProblem): string =>
	`${problem.operations.map(formatOperation).join("; ")}. ${describeTask(problem)}`;
