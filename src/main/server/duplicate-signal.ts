/**
 * Under npm, one Ctrl-C can arrive twice: from the terminal, and forwarded by npm. Detects the duplicate. Thread: main.
 */
import { readFileSync } from "node:fs";

const duplicateWindowMs = 1_000;

/**
 * npm runs scripts through a shell. Most shells exec the script, which then receives npm's signals; dash on Debian and
 * Ubuntu stays in between and forwards none.
 */
function receivesNpmSignals(): boolean {
	if (process.env.npm_lifecycle_event === undefined) return false;
	try {
		return readFileSync(`/proc/${process.ppid}/comm`, "utf8").startsWith("npm");
	} catch {
		return true; // not Linux
	}
}

/** @returns a function to call for each signal; it returns true for a duplicate of the previous one */
export function duplicateSignalDetector({
	isRepeated = receivesNpmSignals(),
	nowMs = () => performance.now(),
} = {}): () => boolean {
	let lastSignalMs = Number.NEGATIVE_INFINITY;
	return () => {
		const isDuplicate = isRepeated && nowMs() - lastSignalMs < duplicateWindowMs;
		// Each signal has at most one duplicate.
		lastSignalMs = isDuplicate ? Number.NEGATIVE_INFINITY : nowMs();
		return isDuplicate;
	};
}
