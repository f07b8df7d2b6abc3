/** In-memory LRU cache of the user's topology viewport per session, so that it survives switching views or branches. */
import type { SavedViewport } from "./graph.ts";

const sessionsMax = 32;
const viewports = new Map<string, SavedViewport>();

/** Undefined if the user has not panned or zoomed. */
export function savedViewport(session: string): SavedViewport | undefined {
	return viewports.get(session);
}

/** @param viewport null removes the entry */
export function saveViewport(session: string, viewport: SavedViewport | null): void {
	viewports.delete(session);
	if (viewport !== null) viewports.set(session, viewport);
	const [oldest] = viewports.keys();
	if (viewports.size > sessionsMax && oldest !== undefined) viewports.delete(oldest);
}
