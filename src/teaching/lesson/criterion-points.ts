/** Reads the points that a teacher states in the criteria of a written question, such as `(2 points)`. Pure. */

const amount = String.raw`([+\-\u2212\u2013]?(?:\d{1,2}(?:[.,]\d{1,2})?|[.,]\d{1,2})) ?(?:point|pt|mark)s?`;
/** Matches `(2 points)` or `[1 mark]` anywhere, and `2 points:` at the start, with any emphasis around them. */
const statedPoints = new RegExp(
	String.raw` ?([*_]{0,2})(?:[([]${amount}\.?[)\]](?!\()|(?<=^[*_]{0,2})${amount}:)\1`,
	"gi",
);
/** Such as `(1 point each)` or `(1-2 points)`. */
const unclearPoints = /(?:^[+\-−–]?[\d.,]*|[([][^()[\]]*)[\d½] ?(?:point|pt|mark)s?\b(?! of\b)/i;

/** `points` is null, and the text unchanged, unless the criterion states points exactly once. */
export function splitPoints(criterion: string): { readonly text: string; readonly points: number | null } {
	const [match, ...others] = criterion.matchAll(statedPoints);
	const text = criterion.replace(statedPoints, "").trim();
	if (match === undefined || others.length > 0 || text === "") return { text: criterion, points: null };
	const number = (match[2] ?? match[3] ?? "").replace(",", ".").replace(/[−–]/, "-");
	return { text, points: Number(number) };
}

/** @returns null for a criterion that has an equal share of the question's points */
export function readCriteriaPoints(criteria: readonly string[]): readonly (number | null)[] {
	const stated = criteria.map((criterion) => splitPoints(criterion).points);
	return stated.some((points) => (points ?? 0) > 0) ? stated.map((points) => points ?? 1) : stated;
}

/** @param points the criterion's entry of `readCriteriaPoints` */
export function findPointsWarning(criterion: string, points: number | null): string | undefined {
	if (splitPoints(criterion).points !== null) return undefined;
	if (unclearPoints.test(criterion)) return "these points are only text; state one number, such as (2 points)";
	return points === null ? undefined : "other criteria state their points, so this one counts 1 point; add (1 point)";
}
