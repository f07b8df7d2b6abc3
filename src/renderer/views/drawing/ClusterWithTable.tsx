/** The cluster drawing with its legend, above a table of figures that do not fit into captions. */
import { type ReactElement, type ReactNode, useState } from "react";
import type { Captions, DrawingProps } from "../view.ts";
import { ClusterDrawing } from "./ClusterDrawing.tsx";
import "./cluster-with-table.css";

interface ClusterWithTableProps extends DrawingProps {
	readonly captions: Captions;
	/** The table's accessible name. */
	readonly title: string;
	readonly columns: readonly string[];
	/** The table's rows. */
	readonly children: ReactNode;
}

export function ClusterWithTable({ title, columns, children, ...props }: ClusterWithTableProps): ReactElement {
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	return (
		<div className="cluster-with-table">
			<div>
				<ClusterDrawing {...props} legendList={legendList} />
			</div>
			<ul ref={setLegendList} className="lesson-legend" />
			<table aria-label={title}>
				<thead>
					<tr>
						{columns.map((column) => (
							<th key={column} scope="col">
								{column}
							</th>
						))}
					</tr>
				</thead>
				<tbody>{children}</tbody>
			</table>
		</div>
	);
}
