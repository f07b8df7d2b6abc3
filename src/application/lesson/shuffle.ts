/**
 * Deterministically shuffles a multiple-choice question's options, or an ordering question's items, for display. Each
 * function returns indices into the original list. Answers store those indices, so they do not depend on the display
 * order. Pure.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";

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

/** Whether an option refers to the other options, as "None of these" does. Such an option must stay last. */
export const refersToOtherOptions = ({ text }: { readonly text: string }): boolean =>
	/^(all|none|both|neither) of (these|them|the above)\b/i.test(text);

export function shuffledOptions(options: readonly { readonly text: string }[], salt: string): readonly number[] {
	const texts = options.map(({ text }) => text);
	const isLast = options.map(refersToOtherOptions);
	return shuffledIndices(texts, salt).toSorted((a, b) => Number(isLast[a]) - Number(isLast[b]));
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
