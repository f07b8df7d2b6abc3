/** Decides which of one student's attempts counts, and which others still can. Pure. */
import type { Attempt, Mark } from "./attempts.ts";
import type { Lateness, PlatformReport } from "./lateness.ts";
import { compareText } from "./names.ts";
import type { AttemptRule } from "./records.ts";
import { compareHandInOrders, contentHashOf } from "./uploads.ts";

/** An attempt with its lateness for one student, because the members of a group can have different extensions. */
export interface TimedAttempt {
	readonly attempt: Attempt;
	readonly report: PlatformReport;
	readonly lateness: Lateness | null;
}

export interface Ranking {
	/** The first one counts. */
	readonly ranked: readonly TimedAttempt[];
	/** The attempt that counts, and those that can take its place when the teacher has marked their answers. */
	readonly contenders: readonly Attempt[];
	/** Warnings for the teacher. */
	readonly notes: readonly string[];
}

const afterPenalty = (points: number, { lateness }: TimedAttempt): number =>
	Number(Math.max(0, points - (lateness?.penalty ?? 0)).toFixed(6));

/** The attempt's points after the late penalty; null if it could not be marked. */
export function netPoints(timed: TimedAttempt): number | null {
	const { points } = timed.attempt.total;
	return points === null ? null : afterPenalty(points, timed);
}

/** Attempts without points rank last, in this order. */
const problemScores = { waiting: -1, unreadable: -2, skipped: -3 } as const;
const sortScore = (timed: TimedAttempt): number =>
	netPoints(timed) ?? problemScores[timed.attempt.problem?.kind ?? "skipped"];
const potentialPoints = ({ attempt, lateness }: TimedAttempt): number =>
	attempt.marks.reduce((sum, { points, pointsMax }) => sum + (points ?? pointsMax), 0) - (lateness?.penalty ?? 0);
const bestFirst = (a: TimedAttempt, b: TimedAttempt): number =>
	sortScore(b) - sortScore(a) ||
	potentialPoints(b) - potentialPoints(a) ||
	compareText(contentHashOf(a.attempt.id), contentHashOf(b.attempt.id));

/** An unmarked answer that both attempts share gets the same points in both, so it is not counted. */
function canOvertake(other: TimedAttempt, best: TimedAttempt): boolean {
	const isShared = ({ name, answer }: Mark): boolean =>
		other.attempt.submission === best.attempt.submission &&
		best.attempt.marks.some((mark) => mark.name === name && mark.answer === answer && mark.points === null);
	const reachable = other.attempt.marks.reduce(
		(sum, mark) => sum + (mark.points ?? (isShared(mark) ? 0 : mark.pointsMax)),
		0,
	);
	// Compared before the floor of 0, because the shared answers can lift both attempts above it.
	const margin = ({ lateness }: TimedAttempt, points: number): number => points - (lateness?.penalty ?? 0);
	return (
		other.attempt.problem === null && margin(other, reachable) > margin(best, best.attempt.total.points ?? 0) + 1e-6
	);
}

const answersOf = ({ attempt }: TimedAttempt): string => JSON.stringify(attempt.marks.map(({ answer }) => answer));

/** Points out files with different answers, since a student can hand in one file for each guess. */
function severalFilesNotes(
	readable: readonly TimedAttempt[],
	eligible: readonly TimedAttempt[],
	rule: AttemptRule,
): readonly string[] {
	const count = new Set(readable.map(answersOf)).size;
	if (count < 2) return [];
	const isOrderUnknown = rule === "latest" && new Set(eligible.map(answersOf)).size > 1;
	const outcome = isOrderUnknown
		? "No platform says which is the latest, so the best of the newest counts."
		: `The ${rule} counts.`;
	return [`Handed in ${count} files with different answers. ${outcome}`];
}

/** The teacher may have given points for a question that the student had not seen, before its answer arrived. */
function outdatedFileNotes({ attempt }: TimedAttempt, readable: readonly TimedAttempt[]): readonly string[] {
	const seen = readable.flatMap((other) => other.attempt.marks.flatMap(({ name, isUnseen }) => (isUnseen ? [] : name)));
	const names = attempt.marks.flatMap(({ name, isUnseen }) => (isUnseen && seen.includes(name) ? name : []));
	if (names.length === 0) return [];
	return [
		`The file that counts is from before you added ${names.join(", ")}. A newer file has it, so check your points.`,
	];
}

export function rankAttempts(attempts: readonly TimedAttempt[], rule: AttemptRule): Ranking {
	const byPoints = attempts.toSorted(bestFirst);
	const readable = byPoints.filter(({ attempt }) => attempt.problem === null);
	const isLatest = ({ attempt }: TimedAttempt): boolean =>
		readable.every((other) => compareHandInOrders(attempt.order, other.attempt.order) >= 0);
	const eligible = rule === "best" ? readable : readable.filter(isLatest);
	const ranked = [...eligible, ...byPoints.filter((timed) => !eligible.includes(timed))];
	const [counted] = ranked;
	if (counted === undefined) return { ranked, contenders: [], notes: [] };
	const rivals = eligible.slice(1).filter((other) => canOvertake(other, counted));
	return {
		ranked,
		contenders: [counted, ...rivals].map(({ attempt }) => attempt),
		notes: [
			...severalFilesNotes(readable, eligible, rule),
			...outdatedFileNotes(counted, readable),
			...(rivals.length > 0 ? ["Another attempt has answers to mark, and may give more points."] : []),
		],
	};
}
