/**
 * A table with row headers. Rows can be emphasised, dimmed or marked bad. A row with source events links to them and is
 * highlighted by the selection.
 */
import type { ReactElement, ReactNode } from "react";
import { FactLink, highlightClass, useHighlight } from "./FactLink.tsx";
import type { SourceEvents } from "./highlight.ts";
import { memoRow } from "./memo-row.ts";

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
	readonly columns: readonly GridColumn[];
	readonly rows: readonly GridRow[];
}

const columnClass = ({ isNumber, isWide }: GridColumn): string =>
	`${isNumber ? "right number" : ""} ${isWide ? "wide" : ""}`.trim();

export function Grid({ label, rowHeaderTitle, columns, rows }: GridProps): ReactElement {
	return (
		<table className="view-grid" aria-label={label}>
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
				<FactLink sourceEvents={sourceEvents} className="row-button">
					{title}
				</FactLink>
			</th>
			{columns.map((column) => (
				<td key={column.id} className={columnClass(column)}>
					{cells[column.id]}
				</td>
			))}
		</tr>
	);
});
