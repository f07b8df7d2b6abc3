/** How the user has arranged the inspectors. It applies to every selection and run, until the window closes. */
import { Store } from "../../../../state/store.ts";

export const inspectorView = new Store({
	isMemoryOpen: false,
	isDiskOpen: false,
	isDetailsOpen: false,
	areCausesOpen: false,
	areEffectsOpen: false,
	isContentOpen: false,
	/** The user has asked for the thread, which has not been scrolled into view yet. */
	isThreadWanted: false,
});
