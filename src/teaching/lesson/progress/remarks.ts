/**
 * Chooses the author's responses to an unsuccessful attempt: a wrong number or selection, a tested value, or the state
 * of a task. They inform the student, and never affect a verdict. Pure.
 */

import { type BlockOf, type Remark, remarksOf } from "../lesson.ts";
import { expectedNumber } from "../questions/number.ts";
import { conditionParts } from "../text/expression-syntax.ts";
import { readTypedNumber } from "../text/typed-number.ts";
import type { BlockProgress, Trial } from "./progress.ts";
import { isMet, type Simulated } from "./simulation.ts";

const comparisonPattern = /^([<>]=?)?\s*([+-]?\d+(?:\.\d+)?)$/;

/** Whether the text is a number, or comparisons that are separated by semicolons: `3`, `> 2; <= 5`. */
export const isNumberPattern = (pattern: string): boolean =>
	conditionParts(pattern).every((part) => comparisonPattern.test(part));

/** @param tolerance applies to a number without a comparison */
export function matchesNumber(pattern: string, value: number, tolerance = 0): boolean {
	return conditionParts(pattern).every((part) => {
		const [, operator, operand] = comparisonPattern.exec(part) ?? [];
		const difference = value - Number(operand);
		if (operator === undefined) return Math.abs(difference) <= tolerance + 1e-9;
		return difference === 0 ? operator.endsWith("=") : operator.startsWith(difference > 0 ? ">" : "<");
	});
}

function* matchesAnswer(pattern: string, { block, answer, before }: BlockProgress): Simulated<boolean> {
	const text = answer?.text ?? "";
	if (block.kind === "select")
		return before !== null && (yield { kind: "selection", point: before, condition: pattern, selected: text }).ok;
	if (block.kind !== "number") return false;
	const typed = readTypedNumber(text, (yield* expectedNumber(block, before))?.unit ?? block.unit);
	return !("problem" in typed) && matchesNumber(pattern, typed.value, block.tolerance);
}

/** What the student is shown for a tested value: the first remark and the first hint that apply. */
export function* responsesToTrial(
	block: BlockOf<"try">,
	{ value, point, outcome }: Trial,
): Simulated<readonly Remark[]> {
	const responses: Remark[] = [];
	for (const remark of outcome === "solved" ? [] : remarksOf(block)) {
		if (responses.some(({ isHint }) => isHint === remark.isHint)) continue;
		if (remark.answer !== undefined && !matchesNumber(remark.answer, value)) continue;
		if (remark.condition === undefined || (yield* isMet(remark.condition, point))) responses.push(remark);
	}
	return responses;
}

/** The remarks that apply to the latest attempt at an open block, in the order of the file. */
export function* findRemarks(progress: BlockProgress): Simulated<readonly Remark[]> {
	const { block, status, verdict, after, trials } = progress;
	if (status !== "open" || verdict === null || "problem" in verdict) return [];
	const trial = trials.at(-1);
	if (block.kind === "try") return trial === undefined ? [] : yield* responsesToTrial(block, trial);
	const remarks: Remark[] = [];
	for (const remark of remarksOf(block)) {
		if (remark.answer !== undefined && !(yield* matchesAnswer(remark.answer, progress))) continue;
		if (remark.condition === undefined || (yield* isMet(remark.condition, after))) remarks.push(remark);
	}
	return remarks;
}
