/**
 * Brings the desktop's window back to its screen and its unfinished notes after its page has crashed. The history's state
 * is lost with the page's process, but session storage is not.
 */
import type { NoteDrafts } from "../features/run/state/notes/note-drafts.ts";
import type { NavigationDependencies } from "../shell/navigation.ts";
import { readStored, writeStored } from "../state/session-storage.ts";

const storageKeys = {
	route: "quorate.route",
	recoveredMs: "quorate.recoveredMs",
	drafts: "quorate.noteDrafts",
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

export function keepNoteDrafts(noteDrafts: NoteDrafts): void {
	const { store } = noteDrafts;
	const drafts = JSON.parse(readStored(storageKeys.drafts) ?? "[]") as ReturnType<typeof store.get>["drafts"];
	for (const { session, subject, text } of drafts) noteDrafts.set(session, subject, text);
	store.subscribe(() => writeStored(storageKeys.drafts, JSON.stringify(store.get().drafts)));
	// A page that unloads normally has asked before it discards anything.
	window.addEventListener("pagehide", () => {
		for (const key of Object.values(storageKeys)) writeStored(key, null);
	});
}
