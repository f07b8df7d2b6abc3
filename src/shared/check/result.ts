/** Check results as stored in files, and check statuses as displayed. Pure. */
import { count, durationUs, timeUs, z } from "../encoding/schema.ts";
import { type Finding, parseFinding } from "../events/recorded-texts.ts";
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
	readonly observed?: unknown;
	readonly finding?: unknown;
	readonly anomaly?: unknown;
}

/** Reads a stored result, falling back to `ok` for older sessions. */
export function readStoredResult({ ok, result, final }: StoredResult, hasRunEnded: boolean): CheckResult {
	const parsed = checkResults.find((candidate) => candidate === result);
	if (parsed !== undefined) return parsed;
	if (ok) return "passed";
	return hasRunEnded || final === true ? "failed" : "undecided";
}

export const findingSchema = z.discriminatedUnion("code", [
	z.strictObject({ code: z.literal("number"), value: z.number() }),
	z.strictObject({ code: z.literal("state"), value: z.number(), atUs: timeUs }),
	z.strictObject({ code: z.literal("rate"), perSecond: z.number() }),
	z.strictObject({ code: z.literal("mean"), value: z.number(), count }),
	z.strictObject({ code: z.literal("duration"), durationUs, count }),
	z.strictObject({ code: z.literal("late"), value: count, count }),
	z.strictObject({ code: z.literal("time"), atUs: timeUs }),
	z.strictObject({ code: z.literal("anomaly"), headline: z.string() }),
	z.strictObject({ code: z.literal("searchStopped") }),
]) satisfies z.ZodType<Finding>;

/** Reads a stored finding, falling back to the sentences for older sessions. */
export function readStoredFinding({ finding, observed, reason, anomaly }: StoredResult): Finding | undefined {
	const parsed = findingSchema.safeParse(finding);
	if (parsed.success) return parsed.data;
	return (
		parseFinding({ observed: String(observed), reason: String(reason), hasAnomaly: anomaly !== undefined }) ?? undefined
	);
}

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
		const wasStopped = stored.result === "undecided" && readStoredFinding(stored)?.code === "searchStopped";
		const isSame =
			result === readStoredResult(stored, true) ||
			(wasStopped && result !== undefined) ||
			(isLegacy && result === "undecided");
		return isSame ? [] : [stored.id];
	});
	const knownIds = new Set([...recorded.map(({ id }) => id), programErrorsCheck.id]);
	return [...differing, ...rerun.flatMap(({ id }) => (knownIds.has(id) ? [] : [id]))];
}
