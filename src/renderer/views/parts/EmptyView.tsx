/** Placeholder for a view that has no data yet. */
import type { ReactElement } from "react";
import { viewStrings } from "./strings.ts";

export function EmptyView({
	title = viewStrings.noData,
	hint = viewStrings.noDataHint,
}: {
	readonly title?: string;
	readonly hint?: string;
}): ReactElement {
	return (
		<div className="empty">
			<p className="empty-title">{title}</p>
			<p>{hint}</p>
		</div>
	);
}
