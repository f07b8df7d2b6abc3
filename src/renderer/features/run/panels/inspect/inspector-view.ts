/** How the user has arranged the node inspector. It applies to every node and run, until the window closes. */
import { Store } from "../../../../state/store.ts";

export const inspectorView = new Store({
	isMemoryOpen: false,
	isDiskOpen: false,
	/** The user has asked for the thread, which has not been scrolled into view yet. */
	isThreadWanted: false,
});
