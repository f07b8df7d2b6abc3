/** The term's table for a spreadsheet. A cell without points has a word or nothing, never a number. Pure. */
import type { TypedTable } from "./gradebooks.ts";
import type { TermCell } from "./term-cell.ts";
import type { TermColumn, TermRow, TermTable } from "./term-table.ts";

export const cellWords = {
	toMark: "to mark",
	missing: "no submission",
	forfeited: "no submission",
	unreadable: "unreadable",
	partner: "unconfirmed partner",
	empty: "",
} as const satisfies { readonly [state in Exclude<TermCell["state"], "marked">]: string };

/** Why the cells of a column are empty. */
export const columnWords = {
	shown: "",
	noHandIns: "no hand-ins yet",
	anonymous: "anonymous",
	outdated: "not marked yet",
	unavailable: "not available",
} as const satisfies { readonly [state in TermColumn["state"]]: string };

function describeState(cell: TermCell, { state }: TermColumn): readonly string[] {
	if (cell.state === "marked") return cell.penalty > 0 ? [`after a late penalty of ${cell.penalty}.`] : [];
	if (cell.state === "forfeited") return ["no submission, which gives no points by your rule."];
	return [`${cell.state === "empty" ? columnWords[state] : cellWords[cell.state]}.`];
}

function remarksOf({ cells, isUnmatched }: TermRow, columns: readonly TermColumn[]): string {
	const remarks = columns.flatMap((column, index) => {
		const cell = cells[index];
		const sentences = cell === undefined ? [] : [...describeState(cell, column), ...cell.notes];
		return sentences.length === 0 ? [] : `${column.title}: ${sentences.join(" ")}`;
	});
	return [...(isUnmatched ? ["Unmatched: check who this student is."] : []), ...remarks].join(" ");
}

/** `total` is filled in only when it is final. */
export function termSheet({ columns, rows }: TermTable): TypedTable {
	const titles = columns.map(({ title, pointsMax }) => (pointsMax === null ? title : `${title} (of ${pointsMax})`));
	const header = ["name", "number", "group", ...titles, "total", "points so far", "of", "remarks"];
	const body = rows.map((row) => {
		const { name, number, group, cells, total } = row;
		return [
			name,
			number,
			group,
			...cells.map((cell) => (cell.state === "marked" ? cell.points : cellWords[cell.state])),
			total?.isFinal === true ? total.points : "",
			total?.points ?? "",
			total?.pointsMax ?? "",
			remarksOf(row, columns),
		];
	});
	return [header, ...body];
}
