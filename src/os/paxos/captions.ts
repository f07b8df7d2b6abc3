/** Captions for Paxos: each proposer's phase, and each acceptor's latest promise or acceptance. Pure. */

import type { CaptionProps, CaptionSource, Captions } from "../../shared/view/view.ts";
import { acceptorService, proposerService } from "./fact-names.ts";
import { captionProposers, paxosFacts, readPaxos } from "./view/model.ts";
import { outline, readShelves } from "./view/shelves.ts";
import { paxosStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

function read(props: CaptionProps): Captions {
	const model = readPaxos(props);
	return {
		byNode: captionProposers(model),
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
