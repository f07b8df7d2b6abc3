/** Aligns the tables that commands print. Pure. */
import { textOfLines } from "../call.ts";

/** @param alignment `l` or `r` for each column. By default, all but the last one are aligned to the right */
export function formatTable(rows: readonly (readonly string[])[], alignment?: string): string {
	const columns = rows[0]?.length ?? 0;
	const sides = alignment ?? `${"r".repeat(Math.max(0, columns - 1))}l`;
	const widths = Array.from({ length: columns }, (_, column) =>
		rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0),
	);
	const pad = (cell: string, column: number): string => {
		const width = widths[column] as number;
		if (sides[column] === "r") return cell.padStart(width);
		return column === columns - 1 ? cell : cell.padEnd(width);
	};
	return textOfLines(rows.map((row) => row.map(pad).join("  ")));
}
