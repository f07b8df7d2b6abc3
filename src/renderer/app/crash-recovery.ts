/**
 * Brings the desktop's window back to its screen and its unfinished notes after its page has crashed. The history's state
 * is lost with the page's process, but session storage is not.
 */
import { type NoteDrafts, noteDraftsKey } from "../features/run/state/notes/note-drafts.ts";
import type { NavigationDependencies } from "../shell/navigation.ts";
import { readStored, writeStored } from "../state/session-storage.ts";

const storageKeys = {
	route: "quorate.route",
	recoveredMs: "quorate.recoveredMs",
	drafts: noteDraftsKey,
} as const;
/** After a second crash within this time, the screen itself may be the cause, so the start page opens. */
const crashLoopMs = 60_000;

function recoverRoute(): void {
	const route = readStored(storageKeys.route);
	if (route === null || history.state !== null) return;
	if (Date.now() - Number(readStored(storageKeys.recoveredMs)) < crashLoopMs) return;
	writeStored(storageKeys.recoveredMs, String(Date.now()));
	history.replaceState(JSON.parse(route), "");
}

/** The browser's history, with a copy of its current entry. */
export function createRecoverableHistory(): NavigationDependencies["history"] {
	recoverRoute();
	const storeRoute = (): void => writeStored(storageKeys.route, JSON.stringify(history.state));
	storeRoute();
	window.addEventListener("popstate", storeRoute);
	return {
		get state(): unknown {
			return history.state;
		},
		pushState(route) {
			history.pushState(route, "");
			storeRoute();
		},
		replaceState(route) {
			history.replaceState(route, "");
			storeRoute();
		},
	};
}

/** Before the desktop's page unloads normally, the user has chosen to discard its unsaved work. */
export function forgetRecoveryOnUnload(noteDrafts: NoteDrafts): void {
	window.addEventListener("pagehide", () => {
		for (const key of Object.values(storageKeys)) writeStored(key, null);
		noteDrafts.discardBackup();
	});
}
