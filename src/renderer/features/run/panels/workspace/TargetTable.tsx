/**
 * A table in the nodes panel. Long tables are virtualised, because every row updates many times a second during a run.
 */
import { useVirtualizer } from "@tanstack/react-virtual";
import { type ReactElement, useLayoutEffect, useRef, useState } from "react";
import { strings } from "../../../../strings.ts";

/** Tables up to this length are not virtualised. */
const unvirtualisedRowsMax = 40;
const rowPx = 32;
const overscanRows = 12;

export interface Column {
	readonly title: string;
	readonly isRightAligned?: boolean;
	/** The title is for screen readers only. */
	readonly isHidden?: boolean;
}

export interface TargetTableProps {
	readonly title: string;
	/** Shown above the table. */
	readonly note?: string;
	readonly columns: readonly Column[];
	readonly count: number;
	readonly row: (rowIndex: number) => ReactElement | null;
}

export function TargetTable({ title, note, columns, count, row }: TargetTableProps): ReactElement {
	const table = (
		// The header counts as a row.
		<table className="grid" aria-rowcount={count + 1}>
			<caption className="hidden-visually">{title}</caption>
			<thead>
				<tr>
					{[...columns, { title: strings.workspace.openActions, isHidden: true }].map(
						({ title: head, isRightAligned, isHidden }: Column) => (
							<th key={head} scope="col" className={isRightAligned ? "label right" : "label"}>
								{isHidden ? <span className="hidden-visually">{head}</span> : head}
							</th>
						),
					)}
				</tr>
			</thead>
			{count > unvirtualisedRowsMax ? (
				<VirtualBody count={count} row={row} />
			) : (
				<tbody>{Array.from({ length: count }, (_, rowIndex) => row(rowIndex))}</tbody>
			)}
		</table>
	);
	return (
		<>
			{note !== undefined && <p className="soft table-note">{note}</p>}
			{table}
		</>
	);
}

function VirtualBody({ count, row }: Pick<TargetTableProps, "count" | "row">): ReactElement {
	const bodyRef = useRef<HTMLTableSectionElement>(null);
	const [offsetPx, setOffset] = useState(0);
	const findScrollElement = (): Element | null => bodyRef.current?.closest(".scroll") ?? null;
	// Measured on every render, because the filter changes the height of the tables above.
	useLayoutEffect(() => {
		const scrollElement = bodyRef.current?.closest(".scroll");
		if (!scrollElement || bodyRef.current === null) return;
		setOffset(
			Math.round(
				bodyRef.current.getBoundingClientRect().top -
					scrollElement.getBoundingClientRect().top +
					scrollElement.scrollTop,
			),
		);
	});
	const virtualizer = useVirtualizer({
		count,
		getScrollElement: findScrollElement,
		estimateSize: () => rowPx,
		overscan: overscanRows,
		scrollMargin: offsetPx,
	});
	const items = virtualizer.getVirtualItems();
	const first = items[0];
	const last = items.at(-1);
	return (
		<tbody ref={bodyRef}>
			<Spacer heightPx={(first?.start ?? offsetPx) - offsetPx} />
			{items.map(({ index }) => row(index))}
			<Spacer heightPx={virtualizer.getTotalSize() - ((last?.end ?? offsetPx) - offsetPx)} />
		</tbody>
	);
}

/** Stands in for the rows that are not rendered. */
function Spacer({ heightPx }: { readonly heightPx: number }): ReactElement | null {
	if (heightPx <= 0) return null;
	return (
		<tr>
			<td className="room" style={{ blockSize: heightPx }} />
		</tr>
	);
}
