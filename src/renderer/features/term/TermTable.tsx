/** One row for each student of a course: the points of each assignment, and the total. */
import { TriangleAlert } from "lucide-react";
import { memo, type ReactElement } from "react";
import type { TermCell } from "../../../teaching/marking/term-cell.ts";
import { cellWords, columnWords } from "../../../teaching/marking/term-sheet.ts";
import type { TermColumn, TermRow } from "../../../teaching/marking/term-table.ts";
import { SortHeader, type TableView, useTableView } from "../../parts/TableView.tsx";
import type { SortValue } from "../../state/table-view.ts";
import { strings } from "../../strings.ts";

const labels = strings.term;

export function useTermView(rows: readonly TermRow[], columns: readonly TermColumn[]): TableView<TermRow> {
	const sortValueOf = ({ name, number, total, cells }: TermRow, column: string): SortValue => {
		if (column === "name") return name;
		if (column === "number") return number || null;
		if (column === "total") return total?.points ?? null;
		const cell = cells[columns.findIndex(({ id }) => id === column)];
		return cell?.state === "marked" ? cell.points : null;
	};
	return useTableView({
		rows,
		firstColumn: "name",
		scope: columns.flatMap(({ id, state }) => (state === "anonymous" ? id : [])).join(),
		idOf: ({ id }) => id,
		searchTextOf: ({ name, number, group }) => `${name} ${number} ${group}`,
		sortValueOf,
	});
}

interface TermTableProps {
	readonly columns: readonly TermColumn[];
	readonly view: TableView<TermRow>;
	onMark(assignment: string): void;
}

export function TermTable({ columns, view, onMark }: TermTableProps): ReactElement {
	return (
		<div className="marking-scroll">
			<table className="marking-table term-table">
				<thead>
					<tr>
						<SortHeader view={view} column="name">
							{strings.marking.student}
						</SortHeader>
						<SortHeader view={view} column="number">
							{labels.number}
						</SortHeader>
						{columns.map((column) => (
							<SortHeader key={column.id} view={view} column={column.id} title={column.title}>
								<span className="term-assignment">{column.title}</span>
								<small>{describeColumn(column)}</small>
							</SortHeader>
						))}
						<SortHeader view={view} column="total">
							{labels.total}
						</SortHeader>
					</tr>
				</thead>
				<tbody>
					{view.rows.map((row) => (
						<MemoisedRow key={row.id} row={row} />
					))}
				</tbody>
				<tfoot>
					<tr>
						<td />
						<td />
						{columns.map(({ id, title, pointsMax }) => (
							<td key={id}>
								{pointsMax !== null && (
									<button
										type="button"
										className="button"
										aria-label={labels.markAssignment(title)}
										onClick={() => onMark(id)}
									>
										{strings.teaching.mark}
									</button>
								)}
							</td>
						))}
						<td />
					</tr>
				</tfoot>
			</table>
		</div>
	);
}

function describeColumn({ state, pointsMax, hasOwnList, hasOwnLateRule }: TermColumn): string {
	return [
		...(pointsMax === null ? [] : [labels.outOf(pointsMax)]),
		...(state === "shown" ? [] : [columnWords[state]]),
		...(hasOwnList ? [labels.ownList] : []),
		...(hasOwnLateRule ? [labels.ownLateRule] : []),
	].join(" · ");
}

function Row({ row: { name, number, isUnmatched, cells, total } }: { readonly row: TermRow }): ReactElement {
	return (
		<tr>
			<th scope="row">
				{name} {isUnmatched && <span className="chip warning">{labels.unmatched}</span>}
			</th>
			<td className="soft">{number}</td>
			{cells.map((cell, index) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: a cell has no state, and its position is its column
				<Cell key={index} cell={cell} />
			))}
			<td className={total?.isFinal === true ? "marking-sum" : "term-open"}>
				{total === null ? "–" : strings.marking.pointsOutOf(String(total.points), String(total.pointsMax))}
				{total?.isFinal === false && ` ${labels.soFar}`}
			</td>
		</tr>
	);
}

const MemoisedRow = memo(Row);

function Cell({ cell }: { readonly cell: TermCell }): ReactElement {
	if (cell.state === "marked")
		return (
			<td>
				{cell.points}
				{cell.penalty > 0 && <small title={strings.marking.penalty(cell.penalty)}>{strings.marking.late}</small>}
				<Flag notes={cell.notes} />
			</td>
		);
	if (cell.state === "forfeited")
		return (
			<td className="soft">
				{cellWords.forfeited}
				<small>{labels.forfeited}</small>
				<Flag notes={cell.notes} />
			</td>
		);
	return (
		<td className="tone-warning">
			{cellWords[cell.state]}
			<Flag notes={cell.notes} />
		</td>
	);
}

/** The notes themselves stand above the table. */
function Flag({ notes }: Pick<TermCell, "notes">): ReactElement | null {
	if (notes.length === 0) return null;
	return (
		<small className="term-flag" title={notes.join(" ")}>
			<TriangleAlert aria-hidden="true" /> {strings.marking.needsReview}
		</small>
	);
}
