/** Finds the learning platform that shows this page. Runs on the page. @source ADL, SCORM 2004 Run-Time Environment, 3.3 */
import type { ScormApi } from "../../teaching/platform/scorm.ts";

/** @returns the API of this window or of an ancestor that the page may read */
function findInAncestors(start: Window | null): ScormApi | null {
	for (let view = start; view !== null; view = view.parent === view ? null : view.parent) {
		try {
			const { API_1484_11: api } = view as { readonly API_1484_11?: ScormApi | null };
			if (api != null) return api;
		} catch {
			// This window has another origin. An ancestor of it may still have ours.
		}
	}
	return null;
}

export const findPlatformApi = (): ScormApi | null =>
	findInAncestors(window) ?? findInAncestors(window.top?.opener ?? null);
