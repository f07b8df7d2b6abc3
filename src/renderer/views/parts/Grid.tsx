/**
 * A table with row headers. Rows can be emphasised, dimmed or marked bad. A row with source events links to them and is
 * highlighted by the selection.
 */
import type { ReactElement, ReactNode } from "react";
import { FactLink, highlightClass, useHighlight } from "./FactLink.tsx";
import type { SourceEvents } from "./highlight.ts";
import { memoRow } from "./memo-row.ts";
import "./grid.css";

export interface GridColumn {
	readonly id: string;
	readonly title: string;
	/** Right-aligns the column. */
	readonly isNumber?: boolean;
	/** Takes the remaining width. */
	readonly isWide?: boolean;
}

export interface GridRow {
	readonly id: string;
	readonly title: ReactNode;
	/** By column id. Missing cells stay empty. */
	readonly cells: { readonly [column: string]: ReactNode };
	/** Sets the class `is-<variant>`: emphasised (`lit`), dimmed or marked as an error. */
	readonly variant?: "lit" | "dim" | "bad";
	readonly sourceEvents?: SourceEvents;
}

export interface GridProps {
	/** Accessible name. */
	readonly label: string;
	/** The heading of the first column. */
	readonly rowHeaderTitle: string;
	/** The most important one first: in a narrow view, it alone stays next to the row's title. */
	readonly columns: readonly GridColumn[];
	readonly rows: readonly GridRow[];
	/** Whether a narrow view stacks each row's cells. By default it does if there are many columns. */
	readonly isStackable?: boolean;
}

/** More columns than this, besides the row titles, do not fit a narrow view. */
const unstackedColumnsMax = 3;

const columnClass = ({ isNumber, isWide }: GridColumn): string =>
	`${isNumber ? "right number" : ""} ${isWide ? "wide" : ""}`.trim();

export function Grid({
	label,
	rowHeaderTitle,
	columns,
	rows,
	isStackable = columns.length > unstackedColumnsMax,
}: GridProps): ReactElement {
	return (
		<table className={`view-grid ${isStackable ? "is-stackable" : ""}`} aria-label={label}>
			<thead>
				<tr>
					<th scope="col">{rowHeaderTitle}</th>
					{columns.map((column) => (
						<th key={column.id} scope="col" className={columnClass(column)}>
							{column.title}
						</th>
					))}
				</tr>
			</thead>
			<tbody>
				{rows.map((row) => (
					<Row key={row.id} row={row} columns={columns} />
				))}
			</tbody>
		</table>
	);
}

const noEvents: SourceEvents = [];

const Row = memoRow(function Row({
	row: { title, cells, variant, sourceEvents = noEvents },
	columns,
}: {
	readonly row: GridRow;
	readonly columns: readonly GridColumn[];
}): ReactElement {
	const highlight = useHighlight(sourceEvents);
	return (
		<tr className={`${variant === undefined ? "" : `is-${variant}`} ${highlightClass(highlight)}`.trim()}>
			<th scope="row">
				<FactLink sourceEvents={sourceEvents} className="view-link">
					{title}
				</FactLink>
			</th>
			{columns.map((column) => (
				<td key={column.id} className={columnClass(column)} data-title={column.title}>
					{cells[column.id]}
				</td>
			))}
		</tr>
	);
});
