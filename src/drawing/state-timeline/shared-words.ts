/** Finds the words for a band that stands for several captions: "0–4 replicas". It never takes one for all. Pure. */
import { groupBy } from "../../shared/group-by.ts";

export interface WeightedText {
	readonly text: string;
	readonly summary?: string | undefined;
	/** How long it held. */
	readonly weight: number;
}

/** An amount, or a short id such as T8. Digits within a name such as web-3, or after a sign, stay as they are. */
const amounts = /(?<=^|[ #]|\b[A-Z])\d+(?:,\d{3})*(?:\.\d+)?/g;
/** The share of a band for which its words must hold. */
const agreementRatioMin = 0.95;
const alternativesMax = 3;

/** Equal for texts that differ only in their amounts, and in the grammatical number that follows from those. */
export const shapeOf = (text: string): string =>
	text.replace(amounts, "#").replace(/\b(is|are|has|have)\b|(?<=[a-z]{2})(y|ies|s)\b/g, "");

const totalWeight = (parts: readonly WeightedText[]): number => parts.reduce((sum, { weight }) => sum + weight, 0);
const toNumber = (digits: string): number => Number(digits.replaceAll(",", ""));

/** @param parts of one shape */
function withRanges(parts: readonly WeightedText[]): string {
	const rows = parts.map(({ text }) => ({ text, values: text.match(amounts) ?? [] }));
	const singularCount = (values: readonly string[]): number => values.filter((value) => value === "1").length;
	const plural = rows.reduce((best, row) => (singularCount(row.values) < singularCount(best.values) ? row : best));
	let position = -1;
	return plural.text.replace(amounts, (own) => {
		position++;
		const sorted = rows.map(({ values }) => values[position] ?? own).sort((a, b) => toNumber(a) - toNumber(b));
		return sorted[0] === sorted.at(-1) ? own : `${sorted[0]}–${sorted.at(-1)}`;
	});
}

/** One text for each shape, the heaviest first. */
export function mergeByShape(parts: readonly WeightedText[]): readonly WeightedText[] {
	const distinct = groupBy(parts, ({ text }) => text).map((same) => ({
		text: same[0].text,
		weight: totalWeight(same),
	}));
	return groupBy(distinct, ({ text }) => shapeOf(text))
		.map((same) => ({ text: withRanges(same), weight: totalWeight(same) }))
		.sort((a, b) => b.weight - a.weight);
}

/** The fewest texts that together hold for nearly the whole band. */
function listAlternatives(parts: readonly WeightedText[]): readonly string[] {
	const texts: string[] = [];
	let missingWeight = totalWeight(parts) * agreementRatioMin;
	for (const { text, weight } of mergeByShape(parts)) {
		texts.push(text);
		missingWeight -= weight;
		if (missingWeight <= 0) break;
	}
	return texts;
}

/** From the best wording to the shortest. Empty if the captions have too little in common. */
export function findSharedWords(parts: readonly WeightedText[]): readonly string[] {
	const named = parts.filter(({ text }) => text !== "");
	if (named.length === 0 || totalWeight(named) < totalWeight(parts) / 2) return [];
	const firstClauses = (text: string, count: number): string => text.split(", ", count).join(", ");
	const shortenings: readonly ((part: WeightedText) => string)[] = [
		({ text }) => text,
		({ text, summary = text }) => summary,
		({ text, summary = text }) => firstClauses(summary, 2),
		({ text, summary = text }) => firstClauses(summary, 1),
	];
	const candidates = shortenings.map((shorten) =>
		listAlternatives(named.map((part) => ({ ...part, text: shorten(part) }))),
	);
	const shared = candidates.filter((texts) => texts.length === 1);
	const chosen = shared.length > 0 ? shared : candidates.filter((texts) => texts.length <= alternativesMax);
	return [...new Set(chosen.map((texts) => texts.join(" / ")))];
}
