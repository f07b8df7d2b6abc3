/** In-memory LRU cache of the user's topology viewport per session, so that it survives switching views or branches. */
import type { KeptView } from "./graph.ts";

const sessionsMax = 32;
const viewports = new Map<string, KeptView>();

/** Undefined if the user has not panned or zoomed. */
export function keptView(session: string): KeptView | undefined {
	return viewports.get(session);
}

/** @param viewport null removes the entry */
export function keepView(session: string, viewport: KeptView | null): void {
	viewports.delete(session);
	if (viewport !== null) viewports.set(session, viewport);
	const [oldest] = viewports.keys();
	if (viewports.size > sessionsMax && oldest !== undefined) viewports.delete(oldest);
}
