/** Captions for atomic commit: each node's state in the latest transaction. Pure. */

import { formatCoarseTime } from "../../shared/time-text.ts";
import { bad, captionEach, plain } from "../../shared/view/captions.ts";
import type { Caption, CaptionProps, CaptionSource, Captions, ServiceConclusion } from "../../shared/view/view.ts";
import { lessonCommitStrings as labels } from "./view/lesson-strings.ts";
import { type CommitCell, type CommitModel, commitFacts, readCommit, summariseCommit } from "./view/model.ts";
import { drawTransactions, outline } from "./view/shelves.ts";
import { commitCaptionStrings, commitStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

/** Shorter waits for a decision are normal and not shown. */
const longWaitUs = 1_000_000;

export function readForLesson(props: CaptionProps): Captions {
	const model = readCommit(props);
	const { members, transactions } = model;
	const cells = transactions[0]?.cells ?? [];
	const lines = members.flatMap(({ node }, memberIndex): readonly [number, Caption][] => {
		const caption =
			memberIndex === 0
				? coordinatorCaption(cells[0])
				: participantCaption(cells[memberIndex], labels.bookingItem(memberIndex - 1));
		return caption === null ? [] : [[node, caption]];
	});
	const { shelves, arrows } = drawTransactions(props, model);
	// Earlier arrows would tell the student what the participants do without a decision.
	const showsWaits = summariseCommit(model).blockedUs >= longWaitUs;
	return { byNode: new Map(lines), shelves, arrows: showsWaits ? arrows : [] };
}

function coordinatorCaption(cell: CommitCell | undefined): Caption | null {
	if (cell?.state === "commit" || cell?.state === "abort")
		return { text: labels.decided[cell.state], tone: cell.state === "commit" ? "good" : "bad" };
	return cell === undefined || cell.state === "none" ? null : { text: labels.voteRequest, tone: "plain" };
}

function participantCaption(cell: CommitCell | undefined, item: string): Caption {
	switch (cell?.state) {
		case "commit":
			return { text: labels.outcome.commit(item), tone: "good" };
		case "abort":
			return { text: labels.outcome.abort(item), tone: "bad" };
		case "votedNo":
			return { text: labels.votedNo(item), tone: "plain" };
		case "votedYes":
		case "precommitted":
			if (cell.inDoubtUs !== null && cell.inDoubtUs >= longWaitUs)
				return { text: labels.inDoubt(item, formatCoarseTime(cell.inDoubtUs)), tone: "bad" };
			return { text: labels.votedYes(item), tone: "plain" };
		default:
			return { text: item, tone: "plain" };
	}
}

function conclude(model: CommitModel): ServiceConclusion | undefined {
	const texts = commitCaptionStrings;
	const { blockedCount, nonAtomic } = summariseCommit(model);
	if (nonAtomic.length > 0) return { text: texts.notAtomic(nonAtomic.length), isProblem: true };
	if (blockedCount > 0) return { text: texts.blocked(blockedCount), isProblem: true };
	const [coordinator] = model.members;
	if (coordinator?.status === "down" || coordinator?.status === "paused")
		return { text: texts.stopped, isProblem: true };
	return undefined;
}

/** Each node's latest transaction, unless an earlier one blocks it. */
function read(props: CaptionProps): Captions {
	const model = readCommit(props);
	const { state: describeState } = commitCaptionStrings;
	const byNode = captionEach(model.members, (_, index) => {
		const blocking = model.transactions.find(({ cells }) => cells[index]?.isBlocked);
		if (blocking !== undefined) return bad(describeState(blocking.number, commitStrings.blockedState));
		const latest = model.transactions.find(({ cells }) => cells[index]?.state !== "none");
		const state = latest?.cells[index]?.state;
		return latest && state ? plain(describeState(latest.number, commitStrings.states[state])) : null;
	});
	return { byNode, ...drawTransactions(props, model), conclusion: conclude(model) };
}

export const captions: CaptionSource = {
	services: ["commit"],
	factNames: commitFacts,
	outline,
	read,
	readForLesson,
};
