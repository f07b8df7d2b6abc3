/** Renders plain data as a tree and marks the differences from `before`. */
import type { ReactElement } from "react";
import { strings } from "../../../../strings.ts";
import { buildDataRows, type DataRow, formatLeaf, isContainer } from "./data-rows.ts";

const labels = strings.inspect;

export function DataTree({ value, before }: { readonly value: unknown; readonly before?: unknown }): ReactElement {
	if (!isContainer(value)) return <p className="tree">{formatLeaf(value)}</p>;
	const { rows, hidden } = buildDataRows(value, before);
	if (rows.length === 0) return <p className="tree soft">{labels.emptyValue}</p>;
	return <Rows rows={rows} hidden={hidden} />;
}

function Rows({ rows, hidden }: { readonly rows: readonly DataRow[]; readonly hidden: number }): ReactElement {
	return (
		<div className="tree">
			{rows.map(({ name, text, rows: childRows, hidden: hiddenChildren, change, isIndex }) => (
				<div key={`${name} ${change === "gone"}`}>
					<div className={`tree-row ${change ?? ""}`}>
						<span className={isIndex ? "tree-place" : "soft"}>{name}</span>
						{text !== null && <span className="tree-value">{text}</span>}
						{change !== null && <span className="tree-mark">{change === "gone" ? labels.gone : labels.changed}</span>}
					</div>
					{text === null && <Rows rows={childRows} hidden={hiddenChildren} />}
				</div>
			))}
			{hidden > 0 && <p className="soft">{labels.more(hidden)}</p>}
		</div>
	);
}
