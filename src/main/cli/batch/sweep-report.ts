/**
 * The summary that `quorate sweep` prints: how often each combination fails, its measures, and a command that repeats a
 * failure.
 */
import { measuredCurve } from "../../../shared/batch/measured-curve.ts";
import type { Question } from "../../../shared/batch/question.ts";
import { combinationAt, runAt, runCount } from "../../../shared/batch/sweep-spec.ts";
import { type CombinationTally, formatShare, type SweepSummary } from "../../../shared/batch/sweep-summary.ts";
import { valueText } from "../../../shared/check/value-text.ts";
import { pluralise } from "../../../shared/plural.ts";
import { curveTable } from "../../../shared/view/curve.ts";
import type { SweepDetails } from "../../batch/sweep-journals.ts";
import { runArguments } from "../../run/run-arguments.ts";
import { formatCount, printable } from "../format.ts";
import { ownCommand } from "../own-command.ts";

interface Column {
	readonly heading: string;
	cell(tally: CombinationTally, combination: number): string;
}

const roundMean = (value: number): number => Number(value.toFixed(Math.abs(value) >= 100 ? 0 : 2));

function measureColumns({ layout }: SweepSummary): readonly Column[] {
	return layout.measures.map(({ expression, unit }, position) => {
		const format = (value: number): string =>
			valueText(unit === "count" || unit === "number" ? roundMean(value) : value, unit);
		return {
			heading: `${expression}: mean (range)`,
			cell({ measures }) {
				const measure = measures[position];
				if (measure === undefined) return "-";
				const { count, missing, sum, min, max } = measure;
				const spread = count === 0 ? [] : [`${format(sum / count)} (${format(min)} to ${format(max)})`];
				const gap = missing === 0 ? [] : [`no value in ${pluralise(missing, "run")}`];
				return [...spread, ...gap].join(", ") || "-";
			},
		};
	});
}

function columnsOf(summary: SweepSummary): readonly Column[] {
	const { grid, checks } = summary.layout;
	const otherResults = [
		["undecided", "not decided"],
		["overLimit", "over limit"],
		["error", "errors"],
	] as const;
	const failedChecks = ({ failuresByCheck }: CombinationTally): string =>
		failuresByCheck.flatMap((count, check) => (count === 0 ? [] : `${checks[check]} ${formatCount(count)}`)).join(", ");
	return [
		...grid.axes.map(
			({ name }): Column => ({ heading: name, cell: (_, combination) => combinationAt(grid, combination)[name] ?? "" }),
		),
		{
			heading: "failed",
			cell: ({ runs, results: { failed } }) =>
				`${formatCount(failed)} of ${formatCount(runs)} (${formatShare(failed, runs)})`,
		},
		...otherResults.flatMap(([result, heading]): readonly Column[] =>
			summary.total(result) === 0 ? [] : [{ heading, cell: ({ results }) => formatCount(results[result]) }],
		),
		...measureColumns(summary),
		...(summary.total("failed") === 0 ? [] : [{ heading: "failed checks", cell: failedChecks }]),
	];
}

function tableLines(summary: SweepSummary): readonly string[] {
	const columns = columnsOf(summary);
	const rows = [
		columns.map(({ heading }) => heading),
		...summary.combinations.flatMap((tally, combination) =>
			tally.runs === 0 ? [] : [columns.map(({ cell }) => cell(tally, combination))],
		),
	];
	const widths = columns.map((_, column) => rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0));
	return rows.map((row) => `  ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("  ")}`.trimEnd());
}

function runCommandAt({ labName, library, attach, spec, layout }: SweepDetails, index: number): string {
	const { combination, seed } = runAt(layout.grid, index);
	const overrides = {
		...spec,
		untilUs: spec.untilUs ?? undefined,
		parameters: combinationAt(layout.grid, combination),
	};
	return ownCommand(runArguments({ lab: labName, seed, library, attach, overrides }));
}

const firstRunTexts = [
	["failed", "failed"],
	["undecided", "had a check that was not decided"],
	["overLimit", "went over a limit"],
	["error", "ended with an internal error of Quorate"],
] as const;

/** Says what the summary of an unfinished sweep rests on. */
function scopeLines({ runs, layout, combinations }: SweepSummary): readonly string[] {
	const total = runCount(layout.grid);
	if (runs === total) return [];
	const waiting = combinations.filter((tally) => tally.runs === 0).length;
	const gap =
		waiting === 0
			? ""
			: ` No runs yet for ${formatCount(waiting)} of ${formatCount(combinations.length)} combinations.`;
	return [`This summary rests on ${formatCount(runs)} of ${pluralise(total, "run")}.${gap}`];
}

export function sweepReportLines(summary: SweepSummary, details: SweepDetails): readonly string[] {
	if (summary.runs === 0) return ["No run has finished, so there is no summary."];
	const findings = firstRunTexts.flatMap(([result, text]) => {
		const first = summary.firstRuns.get(result);
		if (first === undefined) return [];
		const reason = first.row.status === "finished" ? "" : ` (${first.row.reason})`;
		return [
			`${pluralise(summary.total(result), "run")} ${text}. The first${reason}:`,
			`  ${runCommandAt(details, first.index)}`,
		];
	});
	const lines = [
		"",
		...scopeLines(summary),
		...tableLines(summary),
		"",
		...(findings.length > 0 ? findings : ["No run failed. Other seeds or faults can still fail."]),
	];
	// Labs and parts can come from strangers.
	return lines.map(printable);
}

/** The results of a measurement, in the words of the window. */
export function curveLines(question: Question, summary: SweepSummary): readonly string[] {
	const curve = measuredCurve(question, summary);
	if (curve === null) return [];
	const rows = curveTable(curve);
	const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
	const table = rows.map((row) =>
		row
			.map((cell, column) => cell.padEnd(widthOf(column)))
			.join("  ")
			.trimEnd(),
	);
	return [curve.question, "", ...table, "", curve.headline, curve.detail, curve.method].map(printable);
}
