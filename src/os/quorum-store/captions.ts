/** Captions for the quorum store: the quorum or the items that each replica lacks, and its hints. Pure. */

import { bad, captionEach, plain, warning } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { cartFacts } from "./view/lesson-captions.ts";
import { readQuorum } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { findCartsWithoutQuorum } from "./view/quorums.ts";
import { listDetails, readShelves } from "./view/shelves.ts";
import { quorumCaptionStrings } from "./view/strings.ts";
import { readForTimeline } from "./view/timeline-captions.ts";

export { profiles } from "./profile.ts";

const labels = quorumCaptionStrings;

export const captions: CaptionSource = {
	services: ["quorum-store"],
	factNames: cartFacts,
	outline,
	readForTimeline,
	read(props) {
		const model = readQuorum(props);
		const { keys, hints } = model;
		const stranded = findCartsWithoutQuorum(props);
		const byNode = captionEach(listMembers(props, "quorum-store"), ({ node, name }) => {
			const cart = stranded.get(node);
			if (cart !== undefined) return bad(labels.noQuorum(cart));
			const own = keys.flatMap(({ replicas }) => replicas.filter((replica) => replica.node === node));
			const missing = own.reduce((sum, { missingCount }) => sum + missingCount, 0);
			const hintCount = hints.filter((hint) => hint.node === name).length;
			if (missing > 0) return warning(labels.missing(missing));
			return plain(hintCount > 0 ? labels.hints(hintCount) : labels.keys(own.length));
		});
		return {
			byNode,
			shelves: readShelves(props.plan, model),
			detailsOf: (node) => listDetails(props.plan, model, node),
		};
	},
};
