/** Captions for Paxos: each proposer's phase, and each acceptor's latest promise or acceptance. Pure. */

import { captionEach, plain } from "../../shared/view/captions.ts";
import type { Caption, CaptionProps, CaptionSource, Captions } from "../../shared/view/view.ts";
import { acceptorService, proposerService } from "./fact-names.ts";
import { type AcceptorRow, captionProposers, paxosFacts, readPaxos } from "./view/model.ts";
import { outline, readShelves } from "./view/shelves.ts";
import { paxosStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

function captionAcceptor({ promised, ballot, value }: AcceptorRow): Caption | null {
	if (value !== null && ballot === promised) return plain(labels.acceptorCaption.accepted(ballot, value));
	return promised === 0 ? null : plain(labels.acceptorCaption.promised(promised));
}

function read(props: CaptionProps): Captions {
	const model = readPaxos(props);
	return {
		byNode: new Map([...captionEach(model.acceptors, captionAcceptor), ...captionProposers(model)]),
		besideGauges: captionProposers(model),
		shelves: readShelves(props.plan, model),
		conclusion: { text: labels.chosen(model.chosen), isProblem: model.chosen.length > 1 },
	};
}

export const captions: CaptionSource = {
	services: [acceptorService, proposerService],
	factNames: paxosFacts,
	outline,
	read,
};
