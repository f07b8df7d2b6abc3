/** "Did you mean web-3?" suggestions for mistyped words. Pure. */

/** Longer words are skipped, because the distance table is quadratic in size. */
const comparedCharsMax = 64;
const candidatesMax = 4_096;

/** Damerau-Levenshtein distance (optimal string alignment): insertions, deletions, substitutions and transpositions. */
function editDistance(a: string, b: string): number {
	const width = b.length + 1;
	const table = new Uint16Array((a.length + 1) * width);
	const cell = (row: number, column: number): number => table[row * width + column] as number;
	for (let row = 0; row <= a.length; row++) table[row * width] = row;
	for (let column = 0; column <= b.length; column++) table[column] = column;
	for (let row = 1; row <= a.length; row++) {
		for (let column = 1; column <= b.length; column++) {
			const substitutionCost = a[row - 1] === b[column - 1] ? 0 : 1;
			let minCost = Math.min(
				cell(row - 1, column) + 1,
				cell(row, column - 1) + 1,
				cell(row - 1, column - 1) + substitutionCost,
			);
			const isTransposed = row > 1 && column > 1 && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
			if (isTransposed) minCost = Math.min(minCost, cell(row - 2, column - 2) + 1);
			table[row * width + column] = minCost;
		}
	}
	return cell(a.length, b.length);
}

/** Returns the closest candidate, or undefined if none is close. Ties go to the earlier candidate. */
export function closestMatch(word: string, candidates: readonly string[]): string | undefined {
	if (word.length === 0 || word.length > comparedCharsMax) return undefined;
	const lowerWord = word.toLowerCase();
	// Very short words must match except for case, because one edit would match almost anything.
	const distanceMax = lowerWord.length < 3 ? 0 : Math.max(1, Math.floor(lowerWord.length / 3));
	let best: string | undefined;
	let bestDistance = distanceMax + 1;
	for (const candidate of candidates.slice(0, candidatesMax)) {
		if (candidate.length > comparedCharsMax || Math.abs(candidate.length - lowerWord.length) >= bestDistance) continue;
		const distance = editDistance(lowerWord, candidate.toLowerCase());
		if (distance < bestDistance) {
			best = candidate;
			bestDistance = distance;
		}
	}
	return best ?? candidates.find((candidate) => lowerWord.length >= 3 && candidate.toLowerCase().startsWith(lowerWord));
}

/** The candidate that equals `word`, or else the only one that differs from it just in case. */
export function findIgnoringCase(word: string, candidates: readonly string[]): string | undefined {
	if (candidates.includes(word)) return word;
	const lowerWord = word.toLowerCase();
	const matches = candidates.filter(
		(candidate) => candidate.length === word.length && candidate.toLowerCase() === lowerWord,
	);
	return matches.length === 1 ? matches[0] : undefined;
}

/** Abbreviated list for error messages: `a, b, c and 4 more`. */
export function abbreviateList(words: readonly string[], shownMax = 8): string {
	if (words.length <= shownMax) return words.join(", ");
	return `${words.slice(0, shownMax).join(", ")} and ${words.length - shownMax} more`;
}

/** Like `suggestionHint`, for case-sensitive map keys: points out a difference in case. */
export function unknownKeyHint(key: string, known: readonly string[]): string {
	const caseMatch = known.find((candidate) => candidate.toLowerCase() === key.toLowerCase());
	if (caseMatch !== undefined) return `; type ${caseMatch}: capital letters are different from small ones`;
	const suggestion = closestMatch(key, known);
	return suggestion === undefined ? `; expected ${abbreviateList(known, 20)}` : `; did you mean ${suggestion}?`;
}

/** Suffix for an error message: the closest candidate if there is one, else a list of candidates, else empty. */
export function suggestionHint(word: string, candidates: readonly string[]): string {
	const suggestion = closestMatch(word, candidates);
	if (suggestion !== undefined) return `; did you mean ${suggestion}?`;
	return candidates.length === 0 ? "" : `; there is ${abbreviateList(candidates)}`;
}
