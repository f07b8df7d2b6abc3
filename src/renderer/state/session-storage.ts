/** Texts that survive a reload of the tab. Storage may be disabled or full, and a reload then forgets them. */

/** One tab can show another course next, or on a learning platform another student. */
function scoped(key: string): string {
	const scope = globalThis.window?.quorate?.storageName;
	return scope === undefined ? key : `${key} ${scope}`;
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
