/** Captions for tickets: each client's latest ticket. Pure. */

import type { CaptionSource } from "../../shared/view/view.ts";
import { ticketGiven, ticketReceived } from "./fact-names.ts";
import { captionClients } from "./view/lesson-captions.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	services: ["ticket-client"],
	factNames: [ticketGiven, ticketReceived],
	read: (props) => ({ byNode: captionClients(props) }),
};
