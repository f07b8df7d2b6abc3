/** The drawing of coupling. Its shelves show each node's progress, so it has no captions. Pure. */

import type { CaptionSource } from "../../shared/view/view.ts";
import { partDone, partUnanswered } from "./fact-names.ts";
import { couplingFacts } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { readShelves } from "./view/shelves.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	services: ["coupling-box", "coupling-lead"],
	factNames: [...couplingFacts, partDone, partUnanswered],
	outline,
	read: (props) => ({ byNode: new Map(), shelves: readShelves(props) }),
};
