/** Captions for atomic commit: each node's state in the latest transaction. Pure. */

import { bad, captionEach, plain, summarised } from "../../shared/view/captions.ts";
import { latestByNode, selectMemoryFacts } from "../../shared/view/members.ts";
import type { CaptionProps, CaptionSource, Captions, ServiceConclusion } from "../../shared/view/view.ts";
import { transactionBegun } from "./fact-names.ts";
import { type CommitModel, commitFacts, readCommit, summariseCommit } from "./view/model.ts";
import { drawTransactions, outline } from "./view/shelves.ts";
import { commitCaptionStrings, commitStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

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
	const asking = latestByNode(selectMemoryFacts(props, transactionBegun));
	const byNode = captionEach(model.members, ({ node }, index) => {
		const blocking = model.transactions.find(({ cells }) => cells[index]?.isBlocked);
		if (blocking !== undefined)
			return summarised(bad(describeState(blocking.number, commitStrings.blockedState)), commitStrings.blockedState);
		const latest = model.transactions.find(({ cells }) => cells[index]?.state !== "none");
		const cell = latest?.cells[index];
		if (latest === undefined || cell === undefined) return null;
		// A restart ends the coordinator's round of votes.
		const isForgotten = cell.state === "asking" && !asking.has(node);
		const state = isForgotten ? commitCaptionStrings.recovering : commitStrings.states[cell.state];
		return summarised(plain(describeState(latest.number, state)), commitCaptionStrings.work(index === 0));
	});
	return { byNode, ...drawTransactions(props, model), conclusion: conclude(model) };
}

export const captions: CaptionSource = {
	services: ["commit"],
	factNames: commitFacts,
	outline,
	read,
};
