/** What the lesson drawing says about each node, with a transaction presented as the booking of a trip. Pure. */

import { formatCoarseTime } from "../../../shared/time-text.ts";
import type { Caption, CaptionProps, Captions } from "../../../shared/view/view.ts";
import { lessonCommitStrings as labels } from "./lesson-strings.ts";
import { type CommitCell, readCommit, summariseCommit } from "./model.ts";
import { drawTransactions } from "./shelves.ts";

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
