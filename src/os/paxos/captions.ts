/** Captions for Paxos: each proposer's phase, and each acceptor's latest promise or acceptance. Pure. */

import { captionEach, plain } from "../../shared/view/captions.ts";
import { latestByNode, selectMemoryFacts } from "../../shared/view/members.ts";
import type { CaptionProps, CaptionSource, Captions, ServiceConclusion } from "../../shared/view/view.ts";
import { acceptorService, proposerService, valueLearned } from "./fact-names.ts";
import { captionProposers, type PaxosModel, paxosFacts, readPaxos } from "./view/model.ts";
import { outline, readShelves } from "./view/shelves.ts";
import { paxosStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const conclude = ({ chosen }: PaxosModel): ServiceConclusion => ({
	text: labels.chosen(chosen),
	isProblem: chosen.length > 1,
});

function read(props: CaptionProps): Captions {
	const model = readPaxos(props);
	return {
		byNode: captionProposers(model),
		shelves: readShelves(props.plan, model),
		conclusion: conclude(model),
	};
}

/** A ballot passes in milliseconds, so lanes show only the values. */
function readForTimeline(props: CaptionProps): Captions {
	const model = readPaxos(props);
	const learned = latestByNode(selectMemoryFacts(props, valueLearned));
	const proposers = captionEach(model.proposers, ({ node, state }) => {
		const value = learned.get(node)?.value.value;
		if (state === undefined) return null;
		return plain(
			labels.proposerCaption[value === undefined ? "idle" : "done"]({ ...state, value: value ?? state.own }),
		);
	});
	const acceptors = captionEach(model.acceptors, ({ value }) => plain(labels.accepted(value)));
	return { byNode: new Map([...acceptors, ...proposers]), conclusion: conclude(model) };
}

export const captions: CaptionSource = {
	services: [acceptorService, proposerService],
	factNames: paxosFacts,
	outline,
	read,
	readForTimeline,
};
