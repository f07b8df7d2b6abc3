/** Show-of-hands counts per option, before and after the class discusses a question. Pure. */
import { logLimits, type Votes } from "../../../shared/lesson/action-log.ts";

export interface VoteCount {
	/** The round: 0 before the discussion, 1 after it. */
	readonly vote: 0 | 1;
	readonly option: number;
	/** Number of options in the question. */
	readonly options: number;
	readonly hands: number;
}

/** Returns the votes with one count replaced, clamped to the log's limit. */
export function withVoteCount(votes: Votes | undefined, { vote, option, options, hands }: VoteCount): Votes {
	const clamped = Math.min(logLimits.hands, Math.max(0, hands));
	return [0, 1].map((round) => Array.from({ length: options }, (_, index) => (round === vote && index === option ? clamped : (votes?.[round]?.[index] ?? 0))));
}

/** Index of the option with the most hands; null if nobody voted. */
export function mostChosen(hands: readonly number[] = []): number | null {
	const max = Math.max(0, ...hands);
	return max === 0 ? null : hands.indexOf(max);
}
