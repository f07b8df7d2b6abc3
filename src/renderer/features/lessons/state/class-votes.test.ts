import { expect, test } from "vitest";
import { lessonAction } from "../../../../teaching/lesson/progress/action-log.ts";
import { mostVotedOption, withVoteCount } from "./class-votes.ts";

test("a count for the second voting round leaves the first round unchanged", () => {
	const firstRound = withVoteCount(undefined, { vote: 0, option: 1, options: 3, hands: 12 });
	expect(withVoteCount(firstRound, { vote: 1, option: 2, options: 3, hands: 20 })).toEqual([
		[0, 12, 0],
		[0, 0, 20],
	]);
});

test("out-of-range vote counts are clamped to what the action log accepts", () => {
	for (const hands of [-1, 12_345_678]) {
		const votes = withVoteCount(undefined, { vote: 0, option: 0, options: 2, hands });
		expect(lessonAction.safeParse({ kind: "vote", block: "question", votes }).success).toBe(true);
	}
});

test("returns the option with the most votes, or null if nobody voted", () => {
	expect([mostVotedOption([3, 14, 9]), mostVotedOption([0, 0]), mostVotedOption()]).toEqual([1, null, null]);
});
