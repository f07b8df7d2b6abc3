/** What the drawing shows of tickets. The shelves say it all, so no node has a caption. Pure. */

import type { CaptionSource } from "../../shared/view/view.ts";
import { ticketGiven, ticketReceived } from "./fact-names.ts";
import { outline, readShelves } from "./view/shelves.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	services: ["ticket-client"],
	factNames: [ticketGiven, ticketReceived],
	outline,
	read: (props) => ({ byNode: new Map(), shelves: readShelves(props) }),
	// Lessons quote tickets as the log has them.
	readForLesson: (props) => ({ byNode: new Map(), shelves: readShelves(props, (ticket) => ticket) }),
};
