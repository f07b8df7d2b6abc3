/**
 * The file in which the window keeps a lab's latest sweep or search. It is a cache: a file that cannot be used is
 * ignored.
 */
import { readFileSync, statSync } from "node:fs";
import { type SweepRow, sweepRow } from "../../shared/batch/sweep-row.ts";
import { sweepSpec } from "../../shared/batch/sweep-spec.ts";
import { windowLimits } from "../../shared/batch/window-limits.ts";
import { list, text, z } from "../../shared/encoding/schema.ts";
import {
	type SearchProgress,
	type SearchResult,
	type SeedResult,
	searchProgress,
	searchResult,
	searchSpec,
	seedResult,
} from "../../shared/search/search-spec.ts";

const savedBytesMax = 67_108_864;

export const earlierSweepsMax = 4;

const rows = list(sweepRow, windowLimits.runs);
const earlierSweep = z.strictObject({ seeds: z.int().min(1), rows });
const sweepState = z.strictObject({
	rows,
	warnings: list(text(100_000), 1_000),
	earlier: list(earlierSweep, earlierSweepsMax).default([]),
});
export interface SweepState {
	readonly rows: SweepRow[];
	warnings: readonly string[];
	/** The rows of this sweep with other numbers of seeds, until it has finished. */
	earlier: readonly { readonly seeds: number; readonly rows: readonly SweepRow[] }[];
}

const failureWithoutCause = z.looseObject({
	failure: z.looseObject({ commands: z.array(z.string()), cause: z.undefined().optional() }),
});

/** Version 0.3.0 saved no cause for a failure that was not shrunk. */
function withCause(result: unknown): unknown {
	const old = failureWithoutCause.safeParse(result).data;
	if (old === undefined) return result;
	const added = { origin: "added", repairs: [], startsCheck: false, failsWithoutSeed: null };
	const faults = old.failure.commands.map((line) => ({ line, ...added }));
	const cause = { faults, isUntested: true, unaffectedSeed: null, hasHiddenFault: false };
	return { ...old, failure: { ...old.failure, cause } };
}

const searchState = z.strictObject({
	seeds: list(seedResult, windowLimits.seeds),
	progress: searchProgress,
	result: z.preprocess(withCause, searchResult.nullable()),
});
export interface SearchState {
	readonly seeds: SeedResult[];
	progress: SearchProgress;
	result: SearchResult | null;
}

const common = { id: text(64), isDone: z.boolean() };
const savedBatch = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal(["sweep", "measurement"]), ...common, spec: sweepSpec, state: sweepState }),
	z.strictObject({ kind: z.literal("search"), ...common, spec: searchSpec, state: searchState }),
]);
export type SavedBatch = z.output<typeof savedBatch>;

/** @returns null if the file is missing, unreadable or damaged */
export function readSavedBatch(path: string): SavedBatch | null {
	try {
		const stats = statSync(path);
		return stats.isFile() && stats.size <= savedBytesMax
			? (savedBatch.safeParse(JSON.parse(readFileSync(path, "utf8"))).data ?? null)
			: null;
	} catch (error) {
		if (error instanceof SyntaxError || (error as NodeJS.ErrnoException).syscall !== undefined) return null;
		throw error;
	}
}
