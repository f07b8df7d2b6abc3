/** Captions for coupling: how each architecture exchanges data. Pure. */

import { captionEach, plain } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { partDone, partUnanswered } from "./fact-names.ts";
import { couplingFacts } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { readShelves } from "./view/shelves.ts";
import { couplingCaptionStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	services: ["coupling-box", "coupling-lead"],
	factNames: [...couplingFacts, partDone, partUnanswered],
	outline,
	read(props) {
		const boxes = captionEach(listMembers(props, "coupling-box"), () => plain(labels.box));
		const leads = captionEach(listMembers(props, "coupling-lead"), () => plain(labels.lead));
		return { byNode: new Map([...boxes, ...leads]), shelves: readShelves(props) };
	},
};
