/** The names that a client of either store uses in the log. */
import { backoffTimer } from "./connection.ts";
import { openMessage, readMessage, runMessage } from "./contract.ts";
import { openSpan } from "./raft-connection.ts";

export const writeSpan = "store.write";
export const readSpan = "store.query";

/** To add to the `names` of every service with a client. */
export const storeClientNames: readonly string[] = [
	openMessage,
	runMessage,
	readMessage,
	backoffTimer,
	openSpan,
	writeSpan,
	readSpan,
];
