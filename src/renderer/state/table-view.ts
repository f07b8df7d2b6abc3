/**
 * The search and the order of a table's rows. The order is fixed when the user sorts, so that a row stays in place
 * while its values are edited. Renders nothing.
 */

import { createWordFilter } from "../../shared/text/word-filter.ts";
import { compareText, nameSortKey } from "../../teaching/marking/names.ts";

/** Null is an empty cell, which comes last in both directions. */
export type SortValue = string | number | null;

export interface TableSort {
	readonly column: string;
	readonly direction: "ascending" | "descending";
}

export interface TableSource<Row> {
	/** Rows with equal values keep this order. */
	readonly rows: readonly Row[];
	/** The column that is sorted at first, ascending. */
	readonly firstColumn: string;
	/**
	 * The search and the order start afresh when this changes. It must change when names are hidden, because the earlier
	 * order would reveal them.
	 */
	readonly scope: string;
	idOf(row: Row): string;
	/** The text that the search reads. It must contain nothing that is hidden from the user. */
	searchTextOf(row: Row): string;
	sortValueOf(row: Row, column: string): SortValue;
}

export interface TableViewState {
	readonly scope: string;
	readonly query: string;
	readonly sort: TableSort;
	/** The ids of all rows, as they were last sorted. */
	readonly order: readonly string[];
}

function compareValues(a: string | number, b: string | number): number {
	if (typeof a === "string" || typeof b === "string") return compareText(String(a), String(b));
	return a < b ? -1 : Number(a > b);
}

function sortedIds<Row>(source: TableSource<Row>, { column, direction }: TableSort): readonly string[] {
	const sign = direction === "ascending" ? 1 : -1;
	return source.rows
		.map((row) => {
			const value = source.sortValueOf(row, column);
			return { id: source.idOf(row), value: typeof value === "string" ? nameSortKey(value) : value };
		})
		.sort(({ value: a }, { value: b }) =>
			a === null || b === null ? Number(a === null) - Number(b === null) : sign * compareValues(a, b),
		)
		.map(({ id }) => id);
}

export function initialView<Row>(source: TableSource<Row>): TableViewState {
	const sort: TableSort = { column: source.firstColumn, direction: "ascending" };
	return { scope: source.scope, query: "", sort, order: sortedIds(source, sort) };
}

export function sortAgain<Row>(view: TableViewState, source: TableSource<Row>): TableViewState {
	return { ...view, order: sortedIds(source, view.sort) };
}

/** Sorts ascending, or reverses the direction if the table is already sorted by this column. */
export function sortByColumn<Row>(view: TableViewState, source: TableSource<Row>, column: string): TableViewState {
	const isReversed = view.sort.column === column && view.sort.direction === "ascending";
	return sortAgain({ ...view, sort: { column, direction: isReversed ? "descending" : "ascending" } }, source);
}

/** Sorts again only if rows were added or removed. @returns the same object if the view still fits the source */
export function followSource<Row>(view: TableViewState, source: TableSource<Row>): TableViewState {
	if (view.scope !== source.scope) return initialView(source);
	const knownIds = new Set(view.order);
	const hasSameRows =
		view.order.length === source.rows.length && source.rows.every((row) => knownIds.has(source.idOf(row)));
	return hasSameRows ? view : sortAgain(view, source);
}

/** Whether values have changed since the rows were sorted, so that sorting again would move a row. */
export function isOutOfOrder<Row>(view: TableViewState, source: TableSource<Row>): boolean {
	return sortedIds(source, view.sort).some((id, index) => id !== view.order[index]);
}

/** The rows that the search finds, in the view's order. */
export function visibleRows<Row>(view: TableViewState, source: TableSource<Row>): readonly Row[] {
	const matches = createWordFilter(view.query);
	const found = source.rows.filter((row) => matches(source.searchTextOf(row)));
	const rowsById = new Map(found.map((row) => [source.idOf(row), row]));
	return view.order.map((id) => rowsById.get(id)).filter((row) => row !== undefined);
}
