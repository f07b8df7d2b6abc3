/**
 * Deterministically orders a multiple-choice question's options, or an ordering question's items, for display. Each
 * function returns indices into the original list. Answers store those indices, so they do not depend on the display
 * order. Pure.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import {
	type LabelStyle,
	labelStyleOf,
	namesPositions,
	type OptionList,
	refersToOtherOptions,
} from "./option-references.ts";
import { readTypedNumber } from "./text/typed-number.ts";

/** A hash below 2^48. It must never change, because students' seeds are derived from it. */
export function stableHash(text: string): number {
	return sha256(utf8ToBytes(text))
		.subarray(0, 6)
		.reduce((hash, byte) => hash * 256 + byte, 0);
}

/** Sorts by a hash of the content, so that knowing the salt does not reveal the original order. */
function shuffledIndices(texts: readonly string[], salt: string): readonly number[] {
	const ranked = texts.map((text, index) => ({ index, rank: stableHash(`${salt}\n${text}`) }));
	return ranked.sort((a, b) => a.rank - b.rank).map(({ index }) => index);
}

export function shuffledOptions(options: readonly { readonly text: string }[], salt: string): readonly number[] {
	const texts = options.map(({ text }) => text);
	const isLast = options.map(refersToOtherOptions);
	return shuffledIndices(texts, salt).toSorted((a, b) => Number(isLast[a]) - Number(isLast[b]));
}

export const keepsAuthorsOrder = (question: OptionList): boolean =>
	question.hasFixedOrder === true || namesPositions(question);

/** Ascending, and then "None of these". Undefined unless all other options are numbers with comparable units. */
export function sortedNumbers(options: OptionList["options"]): readonly number[] | undefined {
	const { numbers = [], last = [] } = Object.groupBy(options.entries(), ([, option]) =>
		refersToOtherOptions(option) ? "last" : "numbers",
	);
	const texts = numbers.map(([, { text }]) => text.replaceAll(/[*`$]/g, ""));
	// A unit such as `kB` or `per second` can be read only if it is known.
	const unit = texts.map((text) => /^[^\p{L}%]*\d ?([\p{L}%][\p{L}/ ]*)$/u.exec(text)?.[1]).find(Boolean) ?? "";
	const values = texts.flatMap((text) => {
		const number = readTypedNumber(text, unit);
		return "value" in number ? number.value : [];
	});
	if (values.length < Math.max(2, numbers.length)) return undefined;
	const ranked = numbers.map(([index], position) => ({ index, value: values[position] ?? 0 }));
	return [...ranked.toSorted((a, b) => a.value - b.value).map(({ index }) => index), ...last.map(([index]) => index)];
}

export interface OptionOrder {
	readonly order: readonly number[];
	readonly labelStyle: LabelStyle | null;
}

/** For a question as its author wrote it. Undefined if its options can be shuffled. */
export function meaningfulOrder(question: OptionList): OptionOrder | undefined {
	if (keepsAuthorsOrder(question)) return { order: [...question.options.keys()], labelStyle: labelStyleOf(question) };
	const order = sortedNumbers(question.options);
	return order && { order, labelStyle: null };
}

/** An assignment's file has its own order. If that has no meaning, as in many files of earlier releases, none is added. */
export function shownOrder(
	question: OptionList,
	{ salt, isAssigned }: { readonly salt: string; readonly isAssigned: boolean },
): OptionOrder {
	const isAscending = sortedNumbers(question.options)?.every((index, position) => index === position) === true;
	const isInAuthorsOrder = !isAssigned || question.hasFixedOrder === true || isAscending;
	const meaningful = isInAuthorsOrder ? meaningfulOrder(question) : undefined;
	return meaningful ?? { order: shuffledOptions(question.options, salt), labelStyle: null };
}

/** Returns a permutation of the indices that is never the correct order. */
export function shuffledItems(items: readonly string[], salt: string): readonly number[] {
	const order = shuffledIndices(items, salt);
	return order.every((itemIndex, position) => items[itemIndex] === items[position])
		? [...order.slice(1), ...order.slice(0, 1)]
		: order;
}

/** The initial item order of the legacy progress format 1, which stored no order if the student left it unchanged. */
export function format1Order(count: number): readonly number[] {
	const items = Array.from({ length: count }, (_, item) => item);
	return [...items.filter((item) => item % 2 === 1), ...items.filter((item) => item % 2 === 0).reverse()];
}
