/** Captions for atomic commit: each node's state in the latest transaction. Pure. */

import { timeText } from "../../parts/time-text.ts";
import type { Caption, CaptionProps, CaptionSource, Captions } from "../view.ts";
import { lessonCommitStrings as labels } from "./lesson-strings.ts";
import { type CommitCell, commitFacts, readCommit } from "./model.ts";

/** Shorter waits for a decision are normal and not shown. */
const longWaitUs = 1_000_000;

export function readForLesson(props: CaptionProps): Captions {
	const { members, transactions } = readCommit(props);
	const cells = transactions[0]?.cells ?? [];
	const lines = members.flatMap(({ node }, memberIndex): readonly [number, Caption][] => {
		const caption =
			memberIndex === 0
				? coordinatorCaption(cells[0])
				: participantCaption(cells[memberIndex], labels.bookingItem(memberIndex - 1));
		return caption === null ? [] : [[node, caption]];
	});
	return { byNode: new Map(lines) };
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
				return { text: labels.inDoubt(item, timeText(cell.inDoubtUs)), tone: "bad" };
			return { text: labels.votedYes(item), tone: "plain" };
		default:
			return { text: item, tone: "plain" };
	}
}

export const captions: CaptionSource = {
	services: ["commit"],
	factNames: commitFacts,
	read: readForLesson,
	readForLesson,
};
