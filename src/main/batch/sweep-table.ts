/** Writes the results of a sweep as RFC 4180 CSV, with one row for each run. */
import { createHash } from "node:crypto";
import { rowResult, rowResultLabels, type SweepLayout, type SweepRow } from "../../shared/batch/sweep-row.ts";
import { combinationAt, runAt, runCount } from "../../shared/batch/sweep-spec.ts";
import { SweepSummary } from "../../shared/batch/sweep-summary.ts";
import { QuorateError } from "../../shared/errors.ts";
import { csvTextCell } from "../export/csv-cells.ts";
import { hashFile } from "../files/hash.ts";
import { writeOutputFile } from "../files/output-file.ts";

type Cell = string | number | null | undefined;

const runColumns = ["seed", "digest", "events", "result"];
const noteColumn = "note";
const unitSuffixes: { readonly [unit: string]: string } = { us: " (us)", perSecond: " (per second)" };

/** A negative number is a number, not a formula. */
const formatCell = (cell: Cell): string =>
	typeof cell === "number" || /^-\d+(\.\d+)?(e-?\d+)?$/.test(cell ?? "") ? String(cell) : csvTextCell(cell ?? "");

const formatLine = (cells: readonly Cell[]): string => `${cells.map(formatCell).join(",")}\r\n`;

function headerLine({ parameters, checks, measures }: SweepLayout): string {
	return formatLine([
		...parameters.map(({ name }) => ([...runColumns, noteColumn].includes(name) ? `parameter ${name}` : name)),
		...runColumns,
		...checks.map((id) => `check ${id}`),
		...measures.map(({ expression, unit }) => `${expression}${unitSuffixes[unit] ?? ""}`),
		noteColumn,
	]);
}

function rowLine({ grid, parameters, checks, measures }: SweepLayout, row: SweepRow, index: number): string {
	const { combination, seed } = runAt(grid, index);
	const values = new Map(Object.entries(combinationAt(grid, combination)));
	const finished = row.status === "finished" ? row : undefined;
	return formatLine([
		...parameters.map(({ name, value }) => values.get(name) ?? value),
		seed,
		finished?.digest,
		finished?.events,
		rowResultLabels[rowResult(row)],
		...checks.map((_, position) => finished?.checks[position]).map((result) => result && rowResultLabels[result]),
		...measures.map((_, position) => finished?.measures[position]),
		row.status === "finished" ? "" : row.reason,
	]);
}

const writeCharsMin = 65_536;

/**
 * Writes the file atomically, replacing an existing one.
 * @param rows all rows of the sweep, in order
 * @throws QuorateError `usage`, `disk-full`
 */
export async function writeSweepCsv(
	path: string,
	layout: SweepLayout,
	rows: Iterable<SweepRow>,
): Promise<SweepSummary> {
	const summary = new SweepSummary(layout);
	const total = runCount(layout.grid);
	await writeOutputFile(path, async (sink) => {
		let text = headerLine(layout);
		let index = 0;
		for (const row of rows) {
			if (index === total) break;
			summary.add(row, index);
			text += rowLine(layout, row, index++);
			if (text.length < writeCharsMin) continue;
			await sink.write(Buffer.from(text));
			text = "";
		}
		if (index < total)
			throw new QuorateError("usage", `${path} was not written: its saved runs were changed`, {
				advice: "Give the same command again.",
			});
		await sink.write(Buffer.from(text));
	});
	return summary;
}

/** Whether the file has exactly the bytes that `writeSweepCsv` writes for these rows. */
export async function isSweepCsvOf(path: string, layout: SweepLayout, rows: Iterable<SweepRow>): Promise<boolean> {
	const hash = createHash("sha256").update(headerLine(layout));
	let index = 0;
	for (const row of rows) hash.update(rowLine(layout, row, index++));
	return hash.digest("hex") === (await hashFile(path));
}
