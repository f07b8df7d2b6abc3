/** Check results as stored in files, and check statuses as displayed. Pure. */
import { programErrorsCheck } from "./check.ts";

export const checkResults = ["passed", "failed", "undecided"] as const;
export type CheckResult = (typeof checkResults)[number];

/** `soFar` and `open` are the provisional forms of `passed` and `undecided` while the run is in progress. */
export const checkStatusLabels = {
	passed: "passed",
	failed: "failed",
	undecided: "not decided",
	soFar: "OK so far",
	open: "open",
} as const;
export type CheckStatus = keyof typeof checkStatusLabels;

export function checkStatusOf(
	{ result, final }: { readonly result: CheckResult; readonly final: boolean },
	hasRunEnded: boolean,
): CheckStatus {
	if (result === "failed" || final || hasRunEnded) return result;
	return result === "passed" ? "soFar" : "open";
}

/** A result as stored in sessions and `--json` output. Older sessions have only `ok`. */
export interface StoredResult {
	readonly ok: boolean;
	readonly result?: unknown;
	readonly final?: unknown;
	readonly reason?: unknown;
}

/** Reads a stored result, falling back to `ok` for older sessions. */
export function readStoredResult({ ok, result, final }: StoredResult, hasRunEnded: boolean): CheckResult {
	const parsed = checkResults.find((candidate) => candidate === result);
	if (parsed !== undefined) return parsed;
	if (ok) return "passed";
	return hasRunEnded || final === true ? "failed" : "undecided";
}

/**
 * The reason of a linearizability check whose search ran out of steps. Another version's search may decide the same
 * history.
 */
const searchStoppedReason = /^the search for an order of the requests to .* took too long/;

/**
 * Returns the ids of the checks whose results differ between a session and a rerun. Tolerates that older sessions have
 * neither undecided results nor the program errors check, and that their search for an order may have stopped earlier.
 */
export function differingResults(
	recorded: readonly (StoredResult & { readonly id: string })[],
	rerun: readonly { readonly id: string; readonly result: CheckResult }[],
): readonly string[] {
	const rerunById = new Map(rerun.map(({ id, result }) => [id, result]));
	const differing = recorded.flatMap((stored) => {
		const result = rerunById.get(stored.id);
		const isLegacy = stored.result === undefined;
		const wasStopped = stored.result === "undecided" && searchStoppedReason.test(String(stored.reason));
		const isSame =
			result === readStoredResult(stored, true) ||
			(wasStopped && result !== undefined) ||
			(isLegacy && result === "undecided");
		return isSame ? [] : [stored.id];
	});
	const knownIds = new Set([...recorded.map(({ id }) => id), programErrorsCheck.id]);
	return [...differing, ...rerun.flatMap(({ id }) => (knownIds.has(id) ? [] : [id]))];
}
