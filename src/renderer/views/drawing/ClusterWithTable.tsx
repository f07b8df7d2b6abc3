/** The cluster drawing with its legend, above a table of figures that do not fit into captions. */
import { type ReactElement, type ReactNode, useState } from "react";
import type { Captions } from "../../../shared/view/view.ts";
import { ClusterDrawing, type ClusterDrawingProps } from "./ClusterDrawing.tsx";
import { withOnlyNodes } from "./lesson-layout.ts";
import "./cluster-with-table.css";

interface ClusterWithTableProps extends ClusterDrawingProps {
	readonly captions: Captions;
	/** The table's accessible name. */
	readonly title: string;
	readonly columns: readonly string[];
	readonly className?: string;
	/** Beside the legend. */
	readonly summary?: ReactNode;
	readonly footer?: ReactNode;
	/** The table's rows. */
	readonly children: ReactNode;
}

export function ClusterWithTable(props: ClusterWithTableProps): ReactElement {
	const { title, columns, className = "", summary, footer, children } = props;
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	return (
		<div className={`cluster-with-table ${className}`}>
			<div>
				<ClusterDrawing
					outlineForLesson={withOnlyNodes}
					{...props}
					captions={{ arrows: [], ...props.captions }}
					legendList={legendList}
				/>
			</div>
			<div className="cluster-summary">
				{summary}
				<ul ref={setLegendList} className="lesson-legend" />
			</div>
			<table aria-label={title} data-solid>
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
			{footer}
		</div>
	);
}
