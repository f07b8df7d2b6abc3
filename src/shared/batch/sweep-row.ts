/** The results of a sweep: the layout that all runs share, and one row for each run. Pure. */
import { checkResults } from "../check/result.ts";
import { count, type Infer, z } from "../encoding/schema.ts";
import { sweepGrid } from "./sweep-spec.ts";

export const sweepLayout = z.strictObject({
	grid: sweepGrid,
	/** All parameters of the lab, with the values that they have unless the grid sets them. */
	parameters: z.array(z.strictObject({ name: z.string(), value: z.string() })),
	/** Check ids, including that of the built-in check for program errors. */
	checks: z.array(z.string()),
	measures: z.array(
		z.strictObject({ expression: z.string(), unit: z.enum(["count", "ratio", "us", "perSecond", "number"]) }),
	),
});
export type SweepLayout = Infer<typeof sweepLayout>;

/** A row's parameters and seed follow from its index: see `runAt`. */
export const sweepRow = z.discriminatedUnion("status", [
	z.strictObject({
		status: z.literal("finished"),
		digest: z.string(),
		events: count,
		/** In the order of the layout's checks. */
		checks: z.array(z.enum(checkResults)),
		/** In the order and units of the layout's measures. A comparison gives 1 or 0; null means no data. */
		measures: z.array(z.union([z.number(), z.string(), z.null()])),
	}),
	/** `error` is a bug in Quorate. A failure of a lab's program is a failed check instead. */
	z.strictObject({ status: z.enum(["overLimit", "error"]), reason: z.string() }),
]);
export type SweepRow = Infer<typeof sweepRow>;

export type RowResult = (typeof checkResults)[number] | Exclude<SweepRow["status"], "finished">;

/** The results of runs that neither passed nor failed. */
export const inconclusiveResults = ["undecided", "overLimit", "error"] as const;

export const rowResultLabels: { readonly [result in RowResult]: string } = {
	passed: "passed",
	failed: "failed",
	undecided: "not decided",
	overLimit: "over limit",
	error: "error",
};

/** A run has failed if any check has, and has passed only if all have. */
export function rowResult(row: SweepRow): RowResult {
	if (row.status !== "finished") return row.status;
	return row.checks.includes("failed") ? "failed" : row.checks.includes("undecided") ? "undecided" : "passed";
}
