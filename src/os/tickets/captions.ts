/** Captions for tickets: each client's latest ticket. Pure. */

import type { CaptionSource } from "../../shared/view/view.ts";
import { ticketGiven, ticketReceived } from "./fact-names.ts";
import { captionClients } from "./view/lesson-captions.ts";
import { outline, readShelves } from "./view/shelves.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	services: ["ticket-client"],
	factNames: [ticketGiven, ticketReceived],
	outline,
	read: (props) => ({ byNode: captionClients(props), besideGauges: new Map(), shelves: readShelves(props) }),
};
