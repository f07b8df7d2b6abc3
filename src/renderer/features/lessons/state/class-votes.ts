/**
 * Tallies a class's show-of-hands votes on a multiple-choice question. There are two rounds, before and after a
 * discussion; `Votes` is indexed by round, then by option. Pure.
 */
import { logLimits, type Votes } from "../../../../teaching/lesson/progress/action-log.ts";

/** The number of votes for one option in one round. */
export interface VoteCount {
	/** The round: 0 before the discussion, 1 after it. */
	readonly vote: 0 | 1;
	/** Index of the option. */
	readonly option: number;
	/** Number of options in the question. */
	readonly options: number;
	/** Number of students who raised a hand for the option. */
	readonly hands: number;
}

/** Returns a copy of `votes` with one count replaced, clamped to the range that the action log accepts. */
export function withVoteCount(votes: Votes | undefined, { vote, option, options, hands }: VoteCount): Votes {
	const clampedCount = Math.min(logLimits.hands, Math.max(0, hands));
	return [0, 1].map((round) =>
		Array.from({ length: options }, (_, index) =>
			round === vote && index === option ? clampedCount : (votes?.[round]?.[index] ?? 0),
		),
	);
}

/** Index of the option with the most votes; null if nobody voted. */
export function mostVotedOption(countsByOption: readonly number[] = []): number | null {
	const maxCount = Math.max(0, ...countsByOption);
	return maxCount === 0 ? null : countsByOption.indexOf(maxCount);
}
