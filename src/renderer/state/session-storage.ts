/** Texts that survive a reload of the tab. Storage may be disabled or full, and a reload then forgets them. */

/** One tab can show another course next, or on a learning platform another student. */
function scoped(key: string): string {
	const scope = globalThis.window?.quorate?.storageName;
	return scope === undefined ? key : `${key} ${scope}`;
}

/** Holds the id of the tab's learner, so that a reload keeps them, while a new tab asks for a name. */
export const learnerKey = "quorate.learner";

/** The key for a text that the tab's next learner must not find. */
export function keyOfLearner(key: string): string {
	const learner = readStored(learnerKey);
	return learner === null ? key : `${key} of ${learner}`;
}

/** Removes the texts that were stored with `keyOfLearner`. */
export function forgetLearnerTexts(learner: string): void {
	try {
		const suffix = scoped(` of ${learner}`);
		for (const key of Object.keys(sessionStorage)) if (key.endsWith(suffix)) sessionStorage.removeItem(key);
	} catch {
		// Without storage, there is nothing to remove.
	}
}

export function readStored(key: string): string | null {
	try {
		return sessionStorage.getItem(scoped(key));
	} catch {
		return null;
	}
}

/** @param text null removes the key */
export function writeStored(key: string, text: string | null): void {
	try {
		// Removed first, so that a failed write leaves no outdated text.
		sessionStorage.removeItem(scoped(key));
		if (text !== null) sessionStorage.setItem(scoped(key), text);
	} catch {
		// Readers handle a missing key.
	}
}
